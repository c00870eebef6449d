/** The code that only members need, but for their page. A guest in the hall loads it when a hand goes up, or a seat is given. */
export { TabSession, chooseGroup } from '#runtime/room/entry/tab-session.ts';
export { studentDraft } from '#features/own-code/ui/own-file/draft.ts';
export { activities } from '#app/room/activities.ts';
export { RoomScreen } from '#app/room/room-screen.svelte.ts';
