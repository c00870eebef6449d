/** Converts the user's actions on a simulated cluster into script steps. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ScriptAction, Script } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import { otherPartitionSide, type PartitionSides } from '#runtime/membership/partition.ts';
import {
  faultlessDevice,
  toLogCommand,
  type ClientCommand,
  type DeviceSettings,
  type ReplicaAction,
} from '#runtime/controls/actions.ts';
import {
  linkFaultAfter,
  isLinkDegraded,
  type LinkFaultChange,
} from '#runtime/controls/link-fault.ts';
import type { DeskCommand } from '#runtime/tab/desk-view.ts';
import { clearDeskActions, deskActionsOf } from '../desk/desk-steps.ts';
import { protocolOfScript } from './script-text.ts';
import type { TimelineFrame } from '../frames/timeline-frame.ts';

// Actions on one replica

/** A desk of the simulator can also hold what is on its way. */
export type MachineAction =
  | ReplicaAction
  | { readonly type: 'desk'; readonly command: DeskCommand };

/** The steps that perform `action` on `machine` at the moment of `frame`. */
export function scriptActionsOf(
  action: MachineAction,
  machine: number,
  frame: TimelineFrame,
  script: Script,
): readonly ScriptAction[] {
  switch (action.type) {
    case 'crash':
      return [{ type: 'crash', machine, write: 'lost' }];
    case 'restart':
    case 'pause':
    case 'wake':
      return [{ type: action.type, machine }];
    case 'restartWiped':
      return [{ type: 'lose', machine }];
    case 'cutAll':
      return changeCuts(
        frame,
        machine,
        frame.replicas.flatMap(({ id }, i) => (i === machine ? [] : id)),
        'both',
      );
    case 'healLinks':
      return healLinks(frame, machine);
    case 'healMine':
      return heal(frame, machine);
    case 'setLink':
      return [setLink(frame, machine, action.fault)];
    case 'setDevice':
      return deviceSteps(frame, machine, action.device);
    case 'behave':
      return behave(frame, machine, action.behaviours);
    case 'operate':
      return [operate(frame, machine, action.operation)];
    case 'send':
      // A scenario may have fewer clients than machines.
      return [send(machine % script.world.clients, action.command)];
    case 'desk':
      return atDesk(action.command, machine, frame, script);
  }
}

function atDesk(
  command: DeskCommand,
  machine: number,
  frame: TimelineFrame,
  script: Script,
): readonly ScriptAction[] {
  if (command.type === 'retry') return [{ type: 'retry', client: machine % script.world.clients }];
  if (command.type !== 'expire') return deskActionsOf(command, machine, frame);
  const { timer } = command;
  return timerExpiryActions(protocolOfScript(script), frame.replicas.length, { machine, timer });
}

const machineIndexOf = ({ replicas }: TimelineFrame, id: ReplicaId): number =>
  replicas.findIndex((one) => one.id === id);

/** Cuts or restores the links to `peers`, and clears their other faults. */
function setCut(machine: number, peers: number[], cut: 'both' | null): readonly ScriptAction[] {
  return peers.length > 0 ? [{ type: 'link', machine, peers, cut, faults: null }] : [];
}

/** Cuts or restores the links to `peers`. Their other faults stay, as in a room. */
function changeCuts(
  frame: TimelineFrame,
  machine: number,
  peers: readonly ReplicaId[],
  cut: 'both' | null,
): readonly ScriptAction[] {
  const faults = frame.replicas[machine]?.faults.filter(isLinkDegraded) ?? [];
  const disturbed = faults.map(({ peer }) => peer).filter((peer) => peers.includes(peer));
  const rest = peers.filter((peer) => !disturbed.includes(peer));
  return [
    ...setCut(
      machine,
      rest.map((peer) => machineIndexOf(frame, peer)),
      cut,
    ),
    ...disturbed.map((peer) => setLink(frame, machine, { peer, cut })),
  ];
}

function heal(frame: TimelineFrame, machine: number): readonly ScriptAction[] {
  return [...healLinks(frame, machine), ...deviceSteps(frame, machine, faultlessDevice)];
}

/** Returns the script steps that set a machine's clock and disk to `wanted`. Unchanged settings get no step. */
function deviceSteps(
  { replicas }: TimelineFrame,
  machine: number,
  wanted: Partial<DeviceSettings>,
): readonly ScriptAction[] {
  const steps: ScriptAction[] = [];
  const { clock, disk } = wanted;
  if (clock && !isSame(clock, replicas[machine]?.clock))
    steps.push({ type: 'clock', machine, clock });
  if (disk !== undefined && !isSame(disk, replicas[machine]?.disk))
    steps.push({ type: 'disk', machine, disk });
  return steps;
}

function healLinks(frame: TimelineFrame, machine: number): readonly ScriptAction[] {
  const peers =
    frame.replicas[machine]?.faults.map(({ peer }) => machineIndexOf(frame, peer)) ?? [];
  return [...setCut(machine, peers, null), ...clearDeskActions(frame, machine)];
}

/**
 * Converts a link fault to a script step. The stored script format has other field names; `timeline-frame.ts` converts
 * back.
 */
function setLink(frame: TimelineFrame, machine: number, change: LinkFaultChange): ScriptAction {
  const fault = linkFaultAfter(frame.replicas[machine]?.faults ?? [], change);
  const { peer, cut, delayMs, jitterMs, loss, duplicate, reorder } = fault;
  const faults = { delay: delayMs, jitter: jitterMs, loss, duplicate, reorder };
  return {
    type: 'link',
    machine,
    peers: [machineIndexOf(frame, peer)],
    cut,
    faults: isLinkDegraded(fault) ? faults : null,
  };
}

/** A `turn` step adds one lie or ends all lies. So end the current lies first, unless `wanted` only extends them. */
function behave(
  frame: TimelineFrame,
  machine: number,
  wanted: readonly Behaviour[],
): readonly ScriptAction[] {
  const current = frame.replicas[machine]?.lying ?? [];
  const onlyAdds = isSame(current, wanted.slice(0, current.length));
  const turns = onlyAdds ? wanted.slice(current.length) : [null, ...wanted];
  return turns.map((behaviour) => ({ type: 'turn', machine, behaviour }));
}

function operate(frame: TimelineFrame, machine: number, operation: OperatorRequest): ScriptAction {
  const place = (id: ReplicaId): number => machineIndexOf(frame, id);
  switch (operation.type) {
    case 'propose':
      return { type: 'propose', machine, value: operation.value };
    case 'toss':
      return { type: 'toss', machine };
    case 'transferLeadership':
      return { type: 'transfer', machine, to: place(operation.to) };
    case 'changeMembership':
      return {
        type: 'membership',
        machine,
        voters: operation.voters.map(place),
        learners: operation.learners.map(place),
      };
  }
}

function send(client: number, command: ClientCommand): ScriptAction {
  return command.op === 'get' && command.read !== 'log'
    ? { type: 'query', client, key: command.key, read: command.read }
    : { type: 'request', client, command: toLogCommand(command) };
}

// Actions on the whole cluster

/** Starts or stops the client that keeps writing. Its pause is long enough to read a command. */
export function autoWriterAction(client: number, state: 'on' | 'off'): ScriptAction {
  return { type: 'writer', client, pauseTicks: state === 'on' ? 2_500 : null };
}

/** Lets time run again. The step `unfreeze` resets all clock drift, so further steps restore each clock's drift. */
export function unfreezeActions({ replicas }: TimelineFrame): readonly ScriptAction[] {
  const drifts = replicas.flatMap(({ driftMillionths: millionths }, machine): ScriptAction | [] =>
    millionths === 0 ? [] : { type: 'drift', machine, millionths },
  );
  return [{ type: 'unfreeze' }, ...drifts];
}

/** Ends the faults of all links, devices and desks, and the filters of `script`. */
export function healAllActions(frame: TimelineFrame, { steps }: Script): readonly ScriptAction[] {
  const heals = frame.replicas.flatMap((_, machine) => heal(frame, machine));
  const last = steps.findLast(({ at, type }) => at <= frame.at && type.endsWith('filter'));
  return last?.type === 'filter' ? [...heals, { type: 'unfilter' }] : heals;
}

/** Returns the steps that replace partition `before` with `after` (`null` for none). Other links are unchanged. */
export function partitionActions(
  frame: TimelineFrame,
  before: PartitionSides | null,
  after: PartitionSides | null,
): readonly ScriptAction[] {
  const [wasFirst = [], wasSecond = []] = before ?? [];
  const [first = [], second = []] = after ?? [];
  const restored = wasFirst.flatMap((id) => {
    const peers = wasSecond.filter((peer) => !otherPartitionSide(after, id).includes(peer));
    return changeCuts(frame, machineIndexOf(frame, id), peers, null);
  });
  const cut = first.flatMap((id) => changeCuts(frame, machineIndexOf(frame, id), second, 'both'));
  return [...restored, ...cut];
}

/** Proposes `value` at `machine`, and a random value at each other replica that waits for an input in that instance. */
export function inputScriptActions(
  { replicas }: TimelineFrame,
  machine: number,
  value: Bit,
): readonly ScriptAction[] {
  const openAt = (i: number) => replicas[i]?.summary?.instances?.open;
  return replicas.flatMap(({ condition }, i): ScriptAction | [] => {
    if (i === machine) return { type: 'propose', machine, value };
    const waits = openAt(i)?.wantsInput && openAt(i)?.instance === openAt(machine)?.instance;
    if (!waits || condition !== 'running') return [];
    return { type: 'propose', machine: i, value: Math.random() < 0.5 ? 0 : 1 };
  });
}

/** Returns the steps that fire a timer, after firing on all machines the shorter timers that would precede it. */
export function timerExpiryActions(
  { terms }: AnyOutline,
  nodes: number,
  expiry: { readonly machine: number; readonly timer: string },
): readonly ScriptAction[] {
  const earlier = (terms.timers[expiry.timer]?.precedingTimers ?? []).flatMap((timer) =>
    Array.from({ length: nodes }, (_, machine) => ({ machine, timer })),
  );
  return [...earlier, expiry].map((one) => ({ type: 'ring', ...one }));
}
