/**
 * What a person can do to one replica and its client. Buttons, bots and lessons all express it as a {@link ReplicaAction}.
 * A tab performs it in `room/member-replica-controls.ts`, and the simulator in `ui/screens/alone/script/script-actions.ts`. Both switch over all
 * types, so a new action does not compile until both have it.
 */
import * as v from 'valibot';
import { behaviourSchema, type Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { deskActSchemaOf, type DeskAct } from '#protocols/shared/checking/desk-act.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { replicaIdSchema, type ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import type { Command, StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import { clockSchema, accurateClock } from '#protocols/shared/contract/device-clock.ts';
import { diskFaultSchema } from '#protocols/shared/contract/disk-fault.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { linkFaultChangeSchema, linkFaultSchema, type LinkFaultChange } from './link-fault.ts';

/** An action without parameters. A lesson names it by its type: `{ control: 'crash' }`. */
export type SimpleReplicaAction =
  /** Stops the replica at once. The data on its disk is kept. */
  | { readonly type: 'crash' }
  /** Starts the program with what is on its disk. */
  | { readonly type: 'restart' }
  /** Erases the replica's disk, which leaves its seat empty. In a room, the person rejoins with a new identity key. */
  | { readonly type: 'restartWiped' }
  /** Freezes the replica's clock and inbox until `wake`, like a closed laptop. */
  | { readonly type: 'pause' }
  | { readonly type: 'wake' }
  /** Cuts the replica's links to all other replicas, in both directions. */
  | { readonly type: 'cutAll' }
  /** Removes the faults of the replica's links. Its clock and disk settings stay. */
  | { readonly type: 'healLinks' }
  /** Resets all {@link ReplicaSettings} of the replica: links, clock and disk. */
  | { readonly type: 'healMine' };

/** What a person can press at the message desk of a replica in a room. */
export type RoomDeskCommand =
  | DeskAct<ReplicaId>
  /** Lets a timer expire. It has no effect while the replica's clock runs. */
  | { readonly type: 'expire'; readonly timer: string }
  /** The replica's client sends its unanswered commands again. */
  | { readonly type: 'retry' };

export type ReplicaAction =
  | SimpleReplicaAction
  /** Sets the given faults on the link to `fault.peer`. Its other faults stay, even if no screen shows them yet. */
  | { readonly type: 'setLink'; readonly fault: LinkFaultChange }
  /** Replaces these parts of the replica's {@link DeviceSettings}. */
  | { readonly type: 'setDevice'; readonly device: Partial<DeviceSettings> }
  /** Sets the replica's Byzantine behaviours. An empty list makes it honest again. */
  | { readonly type: 'behave'; readonly behaviours: readonly Behaviour[] }
  /** Acts at the replica's message desk. `healLinks` and `healMine` clear the desk. */
  | { readonly type: 'desk'; readonly command: RoomDeskCommand }
  /** Gives the replica an input, or asks a leader to transfer leadership or to change the membership. */
  | { readonly type: 'operate'; readonly operation: OperatorRequest }
  /** Sends a command through the replica's own client. */
  | { readonly type: 'send'; readonly command: ClientCommand };

/** An action that begins or ends a fault or a lie. The dock's replica card has no others. */
export type FaultAction = Exclude<ReplicaAction, { type: 'operate' | 'send' }>;

export interface ReplicaControls<Action = ReplicaAction> {
  /** Performs `action`. It is ignored if it does not apply, such as `wake` for a replica that is not paused. */
  perform(action: Action): void;
}

/** A key-value command that a person may send, with a read mode for `get`. It excludes the room's own orders. */
export type ClientCommand =
  | Exclude<StoreCommand, { op: 'get' }>
  | { readonly op: 'get'; readonly key: string; readonly read: ServedReadMode };

/** The command as it goes into the log. */
export function toLogCommand(command: ClientCommand): Command {
  return command.op === 'get' ? { op: 'get', key: command.key } : command;
}

/** A message desk that holds messages stops the clocks for at most this long, in ms. */
export const clocksStoppedMsMax = 600_000;

// Settings

/**
 * The clock and disk settings, which the workers of a replica and its client apply. They survive a reload and a new
 * epoch.
 */
export const deviceSettingsSchema = v.strictObject({
  clock: clockSchema,
  disk: diskFaultSchema,
});
export type DeviceSettings = Readonly<v.InferOutput<typeof deviceSettingsSchema>>;

/** The most lies that one action sets. No menu has that many. */
const behavioursMax = 64;

const simpleActionTypes = {
  crash: 'crash',
  restart: 'restart',
  restartWiped: 'restartWiped',
  pause: 'pause',
  wake: 'wake',
  cutAll: 'cutAll',
  healLinks: 'healLinks',
  healMine: 'healMine',
} as const satisfies { [Type in SimpleReplicaAction['type']]: Type };

/** Checks a {@link FaultAction} that another tab of this browser asks for. */
export const faultActionSchema = v.variant('type', [
  v.strictObject({ type: v.enum(simpleActionTypes) }),
  v.strictObject({
    type: v.literal('setLink'),
    fault: linkFaultChangeSchema,
  }),
  v.strictObject({
    type: v.literal('setDevice'),
    device: v.strictObject({
      clock: v.exactOptional(clockSchema),
      disk: v.exactOptional(diskFaultSchema),
    }),
  }),
  v.strictObject({
    type: v.literal('behave'),
    behaviours: v.pipe(v.array(behaviourSchema), v.maxLength(behavioursMax), v.readonly()),
  }),
  v.strictObject({
    type: v.literal('desk'),
    command: v.union([
      deskActSchemaOf(replicaIdSchema),
      v.strictObject({ type: v.literal('expire'), timer: v.pipe(v.string(), v.maxLength(64)) }),
      v.strictObject({ type: v.literal('retry') }),
    ]),
  }),
]);

/** A device without faults. */
export const faultlessDevice: DeviceSettings = { clock: accurateClock, disk: null };

/**
 * The faults that a person has set for a replica. They survive a crash, and `healMine` clears them. A tab reports them
 * to all others, so every screen has each field in `SeatView`. The schema of that report limits the length of `faults`.
 */
export const replicaSettingsSchema = v.strictObject({
  /** The replica's link faults, with one entry for each faulty link. */
  faults: v.pipe(v.array(linkFaultSchema), v.readonly()),
  ...deviceSettingsSchema.entries,
});
export type ReplicaSettings = Readonly<v.InferOutput<typeof replicaSettingsSchema>>;

export const noReplicaSettings: ReplicaSettings = { faults: [], ...faultlessDevice };

/** Copies only the settings out of a larger object. */
export function replicaSettingsOf({ faults, clock, disk }: ReplicaSettings): ReplicaSettings {
  return { faults, clock, disk };
}

/** Whether `healMine` would change anything. */
export function hasReplicaSettings(settings: ReplicaSettings): boolean {
  return !isSame(replicaSettingsOf(settings), noReplicaSettings);
}

/** Whether `action` sets a link fault, which `healLinks` would remove. */
export const setsLinkFault = ({ type }: ReplicaAction): boolean =>
  type === 'cutAll' || type === 'setLink';

/** Reduces `actions` to those that recreate the final link and device settings. Empty if no setting remains. */
export function settingActionsAfter(actions: readonly ReplicaAction[]): readonly ReplicaAction[] {
  let links: ReplicaAction[] = [];
  let device = faultlessDevice;
  for (const action of actions) {
    if (setsLinkFault(action)) links.push(action);
    if (action.type === 'setDevice') device = { ...device, ...action.device };
    if (action.type === 'healLinks' || action.type === 'healMine') links = [];
    if (action.type === 'healMine') device = faultlessDevice;
  }
  return isSame(device, faultlessDevice) ? links : [{ type: 'setDevice', device }, ...links];
}
