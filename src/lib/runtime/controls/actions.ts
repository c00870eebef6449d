/**
 * What a person can do to one replica and its client. Buttons, bots and lessons all express it as a {@link ReplicaAction}.
 * A tab performs it in `room/member-replica-controls.ts`, and the simulator in `ui/screens/alone/script-actions.ts`. Both switch over all
 * types, so a new action does not compile until both have it.
 */
import * as v from 'valibot';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { Served } from '#protocols/shared/contract/service/client.ts';
import type { Command, StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import { clockSchema, trueClock } from '#protocols/shared/contract/device-clock.ts';
import { diskFaultSchema } from '#protocols/shared/contract/disk-fault.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { linkFaultSchema, type LinkFaultChange } from './link-fault.ts';

/** An action without parameters. A lesson names it by its type: `{ pull: 'crash' }`. */
export type SimpleReplicaAction =
  /** Stops the program at once. The disk stays. */
  | { readonly type: 'crash' }
  /** Starts the program with what is on its disk. */
  | { readonly type: 'restart' }
  /** Deletes the disk. The seat stays empty; in a room, its person comes back with a new key. */
  | { readonly type: 'restartWiped' }
  /** Stops its clock and inbox until `wake`, like a closed laptop. */
  | { readonly type: 'pause' }
  | { readonly type: 'wake' }
  /** Cuts its links to all other replicas, both ways. */
  | { readonly type: 'cutAll' }
  /** Ends the faults of its links. The settings of its device stay. */
  | { readonly type: 'healLinks' }
  /** Takes back all its {@link ReplicaSettings}. */
  | { readonly type: 'healMine' };

export type ReplicaAction =
  | SimpleReplicaAction
  /** Replaces these faults of its link to `fault.peer`. The others stay, also those that no screen shows yet. */
  | { readonly type: 'setLink'; readonly fault: LinkFaultChange }
  /** Replaces these parts of its {@link DeviceSettings}. */
  | { readonly type: 'setDevice'; readonly device: Partial<DeviceSettings> }
  /** Makes it lie in all of these ways. With an empty list it is honest again. */
  | { readonly type: 'behave'; readonly behaviours: readonly Behaviour[] }
  /** Gives it an input, or asks it as the leader to hand over or to change who votes. */
  | { readonly type: 'operate'; readonly operation: OperatorRequest }
  /** Its client sends a command. */
  | { readonly type: 'send'; readonly command: ClientCommand };

export interface ReplicaControls {
  /** An action that does not fit the replica's condition has no effect, such as `wake` while it runs. */
  perform(action: ReplicaAction): void;
}

/** What a person may send. Orders belong to the room; a `get` chooses how it is served. */
export type ClientCommand =
  | Exclude<StoreCommand, { op: 'get' }>
  | { readonly op: 'get'; readonly key: string; readonly read: Served };

/** The command as it goes into the log. */
export function toLogCommand(command: ClientCommand): Command {
  return command.op === 'get' ? { op: 'get', key: command.key } : command;
}

// Settings

/** The settings that act in the workers of a replica and its client. They also survive a reload and a new epoch. */
export const deviceSettingsSchema = v.strictObject({
  clock: clockSchema,
  disk: diskFaultSchema,
});
export type DeviceSettings = Readonly<v.InferOutput<typeof deviceSettingsSchema>>;

/** A device without faults. */
export const faultlessDevice: DeviceSettings = { clock: trueClock, disk: null };

/**
 * What a person has set for a replica. It survives a crash, and ends with `healMine`. A tab reports it to all others,
 * so each field is a field of `SeatView` on every screen. The schema of that report bounds the length of `faults`.
 */
export const replicaSettingsSchema = v.strictObject({
  /** One for each link that has a fault. */
  faults: v.pipe(v.array(linkFaultSchema), v.readonly()),
  ...deviceSettingsSchema.entries,
});
export type ReplicaSettings = Readonly<v.InferOutput<typeof replicaSettingsSchema>>;

export const noReplicaSettings: ReplicaSettings = { faults: [], ...faultlessDevice };

/** Only the settings of something that has more fields. */
export function replicaSettingsOf({ faults, clock, disk }: ReplicaSettings): ReplicaSettings {
  return { faults, clock, disk };
}

/** Whether `healMine` would change anything. */
export function hasReplicaSettings(settings: ReplicaSettings): boolean {
  return !isSame(replicaSettingsOf(settings), noReplicaSettings);
}

/** Whether `action` gives links a fault, which `healLinks` takes back. */
export const setsLinkFault = ({ type }: ReplicaAction): boolean =>
  type === 'cutAll' || type === 'setLink';

/** The actions that make the settings which are in force after all of `actions`; none if there are no such settings. */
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
