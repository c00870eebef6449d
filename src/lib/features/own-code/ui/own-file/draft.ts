/** The draft of the page *Write code*, as a room reads it. Every member loads this file, and nothing else of its folder. */
import type { StudentDraft } from '#runtime/room/files/seat-file.ts';
import { storedDraft } from '#features/own-code/ui/editor/stored.ts';

export const raftDraftName = 'raft';

export function studentDraft(): StudentDraft | null {
  const draft = storedDraft(raftDraftName);
  const passed = draft?.passed.filter((id) => /^\d$/.test(id)).map(Number) ?? [];
  return draft && { ...draft, passed };
}
