/** The registry of activities, which run in a room on top of its cluster. features/README.md says how to change it. */
import { banksActivity } from '#features/banks/activity.ts';
import { printerUi } from '#features/printer/ui/activity.ts';
import { lessonsActivity } from '#features/workshop/activity.ts';
import type { Activity } from '#runtime/room/activity.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import {
  ActivityController,
  type ActivityUi,
} from '#ui/screens/room/activity-controller.svelte.ts';

const uis = {
  printer: printerUi,
};

/** The activities without their UIs, for the sessions. `RoomMember` itself builds the UI of lessons and banks. */
export const activities: readonly Activity[] = [
  lessonsActivity,
  banksActivity,
  ...Object.values(uis).map(({ activity }) => activity),
];

type ControllerOf<Ui> =
  Ui extends ActivityUi<infer Config, infer Instance>
    ? ActivityController<Config, Instance>
    : never;

/** A member's activity controllers: one typed field per activity, and the list `all` for generic code. */
export type ActivityControllers = {
  readonly [Name in keyof typeof uis]: ControllerOf<(typeof uis)[Name]>;
} & { readonly all: readonly ActivityController[] };

export function openActivityControllers(handle: JoinedRoom): ActivityControllers {
  // The cast is safe: each UI gets only its own config and instance, but TypeScript cannot track that in a list.
  const named = Object.entries(uis as unknown as Record<string, ActivityController['ui']>).map(
    ([name, ui]) => [name, new ActivityController(ui, handle)] as const,
  );
  const all: ActivityControllers['all'] = named.map(([, controller]) => controller);
  return { ...Object.fromEntries(named), all } as ActivityControllers;
}
