/** The messages and timers that wait for each machine of a simulated cluster. */
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { shownMessage } from '#runtime/host/shown-message.ts';
import { wordsOf } from '#runtime/tab/message-words.ts';
import {
  clientTimer,
  messageWords,
  replicaTimer,
  type WaitingMessageView,
  type WaitingTimerView,
  type WaitingView,
} from '#ui/panels/controls/hand/waiting.ts';
import { expiryActions } from '../actions.ts';
import type { Frame, ReplicaFrame } from '../frame.ts';
import { messagesIn, type WorldCast } from '../picture.ts';

type Steps = readonly ScriptAction[];

/** Packets shown for one machine. A script can put thousands in flight. */
const packetsShownMax = 60;

/** What can happen to `machine` next, at tick `now`. */
export function waitingAtMachine(
  frame: Frame,
  machine: number,
  now: Ticks,
  cast: WorldCast,
): WaitingView<Steps> {
  return {
    messages: messagesFor(frame, machine, cast),
    total: frame.transit.filter(({ to }) => to === machine).length,
    timers: timersOf(frame, machine, now, cast),
  };
}

function messagesFor(
  frame: Frame,
  machine: number,
  { genesis, name }: WorldCast,
): readonly WaitingMessageView<Steps>[] {
  const protocol = protocolNamed(genesis.protocol);
  const isRunning = frame.replicas[machine]?.condition === 'running';
  const incoming = frame.transit.filter(({ to }) => to === machine);
  const oldest = incoming.toSorted((a, b) => a.id - b.id).slice(0, packetsShownMax);
  return oldest.map((packet) => {
    const { id, from, to, isHeld } = packet;
    const nth = incoming.filter((other) => other.from === from).indexOf(packet);
    const sender = name((frame.replicas[from] as ReplicaFrame).id);
    const messages = messagesIn(packet).map((message) => ({
      summary: shownMessage(protocol, message),
      fields: wordsOf(message, protocol.instances),
    }));
    const faults = ['drop', 'repeat', isHeld ? 'release' : 'hold'] as const;
    return {
      ...messageWords(protocol.terms, sender, messages),
      id,
      isHeld,
      deliver: isRunning ? [{ type: 'deliver', from, to, nth }] : null,
      faults: faults.map((type) => ({ type, step: [{ type, from, to, nth }] })),
    };
  });
}

/** In the order in which the protocol lists them, and then that of its client. */
function timersOf(
  frame: Frame,
  machine: number,
  now: Ticks,
  { genesis }: WorldCast,
): readonly WaitingTimerView<Steps>[] {
  const protocol = protocolNamed(genesis.protocol);
  const order = Object.keys(protocol.terms.timers);
  const { at, timers, condition } = frame.replicas[machine] as ReplicaFrame;
  const passed = frame.isFrozen ? 0 : now - at;
  const views = (condition === 'running' ? timers : [])
    .toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name))
    .map(({ name: timer, leftTicks }) => {
      const expire = expiryActions(protocol, frame.replicas.length, { machine, timer });
      return replicaTimer(protocol.terms, timer, Math.max(0, leftTicks - passed), expire);
    });
  if (!frame.waiting.includes(machine)) return views;
  return [...views, clientTimer<Steps>([{ type: 'retry', client: machine }])];
}
