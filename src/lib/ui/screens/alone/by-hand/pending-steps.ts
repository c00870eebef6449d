/** The messages and timers that wait for each machine of a simulated cluster. */
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { safeMessageSummary } from '#runtime/host/message-summary.ts';
import { formatMessage } from '#runtime/tab/message-description.ts';
import {
  clientTimerView,
  describePendingMessages,
  replicaTimerView,
  type PendingMessageView,
  type PendingTimerView,
  type PendingStepsView,
} from '#ui/panels/controls/by-hand/pending-steps.ts';
import { timerExpiryActions } from '../script-actions.ts';
import type { TimelineFrame, ReplicaFrame } from '../timeline-frame.ts';
import { messagesInPacket, type SimulationViewContext } from '../simulated-picture.ts';

type Steps = readonly ScriptAction[];

/** The maximum number of pending packets shown per machine, because a script can put thousands in flight. */
const packetsShownMax = 60;

/** Lists the pending messages and timers of `machine` at tick `now`. */
export function pendingStepsAtMachine(
  frame: TimelineFrame,
  machine: number,
  now: Ticks,
  viewContext: SimulationViewContext,
): PendingStepsView<Steps> {
  return {
    messages: messagesFor(frame, machine, viewContext),
    total: frame.transit.filter(({ to }) => to === machine).length,
    timers: timersOf(frame, machine, now, viewContext),
  };
}

function messagesFor(
  frame: TimelineFrame,
  machine: number,
  { genesis, name }: SimulationViewContext,
): readonly PendingMessageView<Steps>[] {
  const protocol = protocolNamed(genesis.protocol);
  const isRunning = frame.replicas[machine]?.condition === 'running';
  const incoming = frame.transit.filter(({ to }) => to === machine);
  const oldest = incoming.toSorted((a, b) => a.id - b.id).slice(0, packetsShownMax);
  return oldest.map((packet) => {
    const { id, from, to, isHeld } = packet;
    const nth = incoming.filter((other) => other.from === from).indexOf(packet);
    const sender = name((frame.replicas[from] as ReplicaFrame).id);
    const messages = messagesInPacket(packet).map((message) => ({
      summary: safeMessageSummary(protocol, message),
      fields: formatMessage(message, protocol.instances),
    }));
    const faults = ['drop', 'repeat', isHeld ? 'release' : 'hold'] as const;
    return {
      ...describePendingMessages(protocol.terms, sender, messages),
      id,
      isHeld,
      deliver: isRunning ? [{ type: 'deliver', from, to, nth }] : null,
      faults: faults.map((type) => ({ type, step: [{ type, from, to, nth }] })),
    };
  });
}

/** The pending timers of `machine`, in the protocol's order, followed by its client's retry timer. */
function timersOf(
  frame: TimelineFrame,
  machine: number,
  now: Ticks,
  { genesis }: SimulationViewContext,
): readonly PendingTimerView<Steps>[] {
  const protocol = protocolNamed(genesis.protocol);
  const order = Object.keys(protocol.terms.timers);
  const { at, timers, condition } = frame.replicas[machine] as ReplicaFrame;
  const passed = frame.isFrozen ? 0 : now - at;
  const views = (condition === 'running' ? timers : [])
    .toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name))
    .map(({ name: timer, leftTicks }) => {
      const expire = timerExpiryActions(protocol, frame.replicas.length, { machine, timer });
      return replicaTimerView(protocol.terms, timer, Math.max(0, leftTicks - passed), expire);
    });
  if (!frame.waiting.includes(machine)) return views;
  return [...views, clientTimerView<Steps>([{ type: 'retry', client: machine }])];
}
