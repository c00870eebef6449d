/** The code that only members need, but for their page. A guest in the hall loads it when a hand goes up, or a seat is given. */
export { TabSession, chooseGroup } from '#lib/room/entry/tab-session.ts';
export { studentDraft } from '#lib/ui/own-file/draft.ts';
export { RoomScreen } from '#lib/ui/room/room-screen.svelte.ts';
