/** By hand, in a frozen room: the steps that a person can take next for their own replica. */
import type { Terms } from '#protocols/shared/contract/terms.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { CommandLine } from '#ui/cluster/model/story/commands.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { descriptionSchema, descriptionText } from '#runtime/tab/message-words.ts';
import type { HandStep, WaitingMessage } from '#runtime/tab/replica/waiting.ts';
import { Tagging } from '#ui/cluster/model/foreign/tagging.ts';
import { nameTag } from '#ui/cluster/model/foreign/tags.ts';
import {
  clientTimer,
  messageWords,
  replicaTimer,
  type MessageWords,
  type WaitingMessageView,
  type WaitingView,
} from './waiting.ts';

/**
 * `null` unless the room is played by hand. Nothing waits for a replica that does not run.
 *
 * @param commands those of this tab's client
 */
export function handOf(
  session: RoomSession,
  commands: readonly CommandLine[],
): WaitingView<HandStep> | null {
  const { run, freeze, machine } = session;
  if (!run || !freeze.isByHand) return null;
  const isUnanswered = commands.some(({ state }) => state === 'waiting');
  const ofClient = isUnanswered ? [clientTimer<HandStep>({ type: 'retry' })] : [];
  if (!run.waiting || machine?.condition !== 'running') {
    return { messages: [], total: 0, timers: ofClient };
  }
  const { terms } = protocolNamed(run.setting.protocol);
  const tagging = new Tagging(session.moderation);
  const messages = run.waiting.messages.map((message): WaitingMessageView<HandStep> => ({
    ...wordsFor(message, terms, tagging),
    id: message.id,
    isHeld: false,
    deliver: { type: 'deliver', ids: [message.id] },
    faults: [],
  }));
  const ofReplica = run.waiting.timers.map(({ name, leftTicks }) =>
    replicaTimer<HandStep>(terms, name, leftTicks, { type: 'expire', timer: name }),
  );
  return { messages, total: run.waiting.total, timers: [...ofReplica, ...ofClient] };
}

/** Unlike in the simulator, commands and the person's own operator requests wait too. */
function wordsFor(message: WaitingMessage, terms: Terms, tagging: Tagging): MessageWords {
  const { from, what } = message;
  const writer = what === 'requests' ? from : null;
  const text = descriptionText(tagging.data(descriptionSchema, message.description, from, writer));
  if (what === 'requests') return { title: `A command of ${nameTag(from)}`, text, era: null };
  if (what === 'operation') {
    return { title: terms.decision ? 'Your choice' : 'Your order as the leader', text, era: null };
  }
  return messageWords(terms, nameTag(from), [{ summary: what, fields: text }]);
}

/** Takes a step, and broadcasts that, so that the freeze does not lapse. */
export function stepByHand({ run, freeze, router }: RoomSession, step: HandStep): void {
  if (!freeze.isByHand) return;
  run?.step(step);
  freeze.prolong();
  router.broadcast({ type: 'stepped' });
}
