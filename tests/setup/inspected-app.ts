/** Screens know only a part of their session. A guest with a console reaches all of it, and so may a test. */
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import type { App } from '#app/shell/app.svelte.ts';
import type { RoomSession } from '#runtime/room/session.ts';

export type InspectedScreen = RoomScreen & { readonly session: RoomSession };
export type InspectedApp = App & { readonly screen: InspectedScreen | null };
