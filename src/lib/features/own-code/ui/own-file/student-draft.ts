/** The draft of the page *Write code*, as a room reads it. Every member loads this file, and nothing else of its folder. */
import type { StudentDraft } from '#runtime/room/files/seat-file.ts';
import { readStoredDraft } from '#features/own-code/ui/editor/draft-storage.ts';

export const raftDraftName = 'raft';

export function studentDraft(): StudentDraft | null {
  const draft = readStoredDraft(raftDraftName);
  const passed = draft?.passed.filter((id) => /^\d$/.test(id)).map(Number) ?? [];
  return draft && { ...draft, passed };
}
