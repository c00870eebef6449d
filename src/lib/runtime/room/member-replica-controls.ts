/** Performs a person's actions on the replica and the client of one member of a room. */
import * as v from 'valibot';
import { protocolNamed } from '#protocols/registry.ts';
import { ownLieId, type Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import {
  deviceSettingsSchema,
  faultlessDevice,
  toLogCommand,
  type ClientCommand,
  type DeviceSettings,
  type ReplicaAction,
  type ReplicaControls,
  type ReplicaSettings,
} from '#runtime/controls/actions.ts';
import { linkFaultAfter, type LinkFault } from '#runtime/controls/link-fault.ts';
import { otherPartitionSide } from '#runtime/membership/partition.ts';
import type { RoomConfig } from './config/room-config.ts';
import type { TabValue } from './seats/member-storage.ts';
import type { RoomSession } from './session.ts';
import type { SessionOptions } from './session-options.ts';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';

export type ReplicaControlsEvent =
  /** The client has sent a command. Its answer will have this `id`; `null`: there is no epoch, and nothing was sent. */
  | { readonly type: 'sent'; readonly id: number | null; readonly command: ClientCommand }
  /** The user has set a link's fault. `fault` is the user's own setting; a partition may still cut the link. */
  | { readonly type: 'linkSet'; readonly fault: LinkFault };

const storedDeviceSchema = v.strictObject({
  device: deviceSettingsSchema,
  heals: v.nullable(integerSchema),
});

export class MemberReplicaControls implements ReplicaControls {
  /** Wipes the disk. The page sets it, because it must enter the room again with a new key; `null` if it cannot. */
  onWipe: (() => void) | null = null;
  readonly #session: RoomSession;
  readonly #group: SessionOptions['group'];
  /** Stores the {@link device} settings, so that its injected faults survive a reload. */
  readonly #stored: TabValue<v.InferOutput<typeof storedDeviceSchema> | null>;
  #device: DeviceSettings;
  /** The last value of the *Heal all* counter that this tab has applied; `null` before its first room config. */
  #heals: number | null;
  #isDeclarationDue = false;

  constructor(session: RoomSession, { group }: Pick<SessionOptions, 'group'>) {
    this.#session = session;
    this.#group = group;
    this.#stored = session.storage.inTab('device', v.nullable(storedDeviceSchema));
    const stored = this.#stored.load();
    this.#device = stored?.device ?? faultlessDevice;
    this.#heals = stored?.heals ?? null;
  }

  get device(): DeviceSettings {
    return this.#device;
  }

  /** The link faults and device settings that this tab's user has chosen, without the facilitator's partition. */
  get settings(): ReplicaSettings {
    return { faults: this.#session.mesh.ownFaults, ...this.#device };
  }

  /** Refuses all actions during an experiment, whichever button or key asks for them. */
  perform(action: ReplicaAction): void {
    if (this.#group?.order.experiment === undefined) this.performRole(action);
  }

  /** Performs an action that an experiment has dealt to this member. */
  performRole(action: ReplicaAction): void {
    const { run, forensics, desk, writer } = this.#session;
    writer.idle.noteAction(action);
    switch (action.type) {
      case 'crash':
        return run?.machine?.crash();
      case 'restart':
        return void run?.restart();
      case 'restartWiped':
        return this.onWipe?.();
      case 'pause':
        return run?.machine?.pause();
      case 'wake':
        return run?.machine?.wake();
      case 'cutAll':
        return this.#cutAll();
      case 'healLinks':
        return this.#healLinks();
      case 'healMine':
        return this.#heal();
      case 'setLink':
        return this.#setLink(linkFaultAfter(this.settings.faults, action.fault));
      case 'setDevice':
        return this.#setDevice({ ...this.#device, ...action.device });
      case 'behave':
        if (action.behaviours.length === 0) desk.perform({ type: 'unprepare' });
        return forensics.behave(this.#allowedOf(action.behaviours));
      case 'desk':
        return desk.perform(action.command);
      case 'operate':
        return run?.machine?.operate(action.operation);
      case 'send':
        return this.#send(this.#supportedOf(action.command));
      default:
        return action satisfies never;
    }
  }

  /** Heals this replica when the room config's *Heal all* counter changes, even if it changed while the tab was away. */
  followHeals(heals: number): void {
    const isMissed = this.#heals !== null && this.#heals !== heals;
    this.#heals = heals;
    if (isMissed) this.#heal();
  }

  /** Cuts the links to the other side of the facilitator's partition, and restores all others that it had cut. */
  followPartition(partition: RoomConfig['partition']): void {
    const { id, mesh, facilitators, traces } = this.#session;
    if (mesh.setOtherSide(otherPartitionSide(partition, id), facilitators))
      traces.reporter.declare();
  }

  /** Ends all lies. A disk that acknowledges writes too early counts as a lie; a slow disk does not. */
  stopLying(): void {
    this.#session.desk.perform({ type: 'unprepare' });
    if (this.#session.forensics.isLying) this.#session.forensics.behave([]);
    if (this.#device.disk?.type === 'lying') this.#setDevice({ ...this.#device, disk: null });
  }

  /** Drops a custom lie if the room forbids lies now. The room may have forbidden them during the lie's trial run. */
  #allowedOf(behaviours: readonly Behaviour[]): readonly Behaviour[] {
    if (this.#session.roomConfig?.lies) return behaviours;
    return behaviours.filter(({ what }) => what !== ownLieId && what !== deskLieId);
  }

  /** Turns a read in a mode that the protocol lacks into a read through the log. A screen may still show the last epoch. */
  #supportedOf(command: ClientCommand): ClientCommand {
    const genesis = this.#session.run?.genesis;
    if (!genesis || command.op !== 'get' || command.read === 'log') return command;
    const modes = protocolNamed(genesis.protocol).readModes(genesis.switches);
    return modes.includes(command.read) ? command : { ...command, read: 'log' };
  }

  /** Cuts the links to all other cluster members, and keeps their other faults. */
  #cutAll(): void {
    const { run, mesh, id } = this.#session;
    const { faults } = this.settings;
    const others = run?.membership.members.filter((member) => member !== id) ?? [];
    for (const peer of others) mesh.setFault(linkFaultAfter(faults, { peer, cut: 'both' }));
    this.#declare();
  }

  #healLinks(): void {
    this.#session.desk.perform({ type: 'clear' });
    this.#session.mesh.heal();
    this.#declare();
  }

  #heal(): void {
    this.#session.desk.perform({ type: 'clear' });
    this.#session.mesh.heal();
    this.#setDevice(faultlessDevice);
  }

  #setDevice(device: DeviceSettings): void {
    this.#device = device;
    this.#stored.save(device === faultlessDevice ? null : { device, heals: this.#heals });
    this.#session.run?.setDevice(device);
    this.#declare();
  }

  #setLink(fault: LinkFault): void {
    this.#session.mesh.setFault(fault);
    this.#declareSoon();
    this.#session.emit({ type: 'linkSet', fault });
  }

  #declare(): void {
    this.#session.traces.reporter.declare();
    this.#session.changed();
  }

  /** Batches changes into one broadcast, because one button may change thirty links. */
  #declareSoon(): void {
    if (this.#isDeclarationDue) return;
    this.#isDeclarationDue = true;
    queueMicrotask(() => {
      this.#isDeclarationDue = false;
      this.#declare();
    });
  }

  #send(command: ClientCommand): void {
    const { run } = this.#session;
    const id =
      command.op === 'get' && command.read !== 'log'
        ? run?.query(command.key, command.read)
        : run?.submit(toLogCommand(command));
    this.#session.emit({ type: 'sent', id: id ?? null, command });
  }
}
