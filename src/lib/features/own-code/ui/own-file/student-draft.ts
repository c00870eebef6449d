/**
 * Reads the draft of the page *Write code* for a room. This module imports the sample and the skeletons, so only rooms
 * that run students' files load it.
 */
import type { StudentDraft } from '#runtime/room/files/seat-file.ts';
import { givenStagesOf, stageOfPassId } from '#features/own-code/ui/code/course/given-stages.ts';
import { readStoredDraft } from '#features/own-code/ui/editor/draft-storage.ts';

export const raftDraftName = 'raft';

export function studentDraft(): StudentDraft | null {
  const draft = readStoredDraft(raftDraftName);
  if (!draft) return null;
  const passed = new Set(draft.passed.flatMap((id) => stageOfPassId(id) ?? []));
  return {
    ...draft,
    passed: [...passed].sort((a, b) => a - b),
    given: givenStagesOf(draft.source),
  };
}
