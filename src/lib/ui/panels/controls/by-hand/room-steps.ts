/** Lists and performs the manual steps that a user can take for their own replica in a frozen room. */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import { messageDescriptionSchema, descriptionText } from '#runtime/tab/message-description.ts';
import type { ManualStep, WaitingMessage } from '#runtime/tab/replica/waiting-input.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { UntrustedTextTagger } from '#ui/cluster/model/untrusted/text-tagger.ts';
import { memberNameTag } from '#ui/cluster/model/untrusted/text-tags.ts';
import {
  clientTimerView,
  describePendingMessages,
  replicaTimerView,
  type PendingMessageText,
  type PendingMessageView,
  type PendingStepsView,
} from './pending-steps.ts';

/**
 * The pending messages and timers of this tab; `null` unless the room is stepped by hand. A replica that is not running
 * has none.
 * @param commands the commands of this tab's client
 */
export function pendingStepsInRoom(
  session: ScreenSession,
  commands: readonly CommandHistoryEntry[],
): PendingStepsView<ManualStep> | null {
  const { run, freeze, machine } = session;
  if (!run || !freeze.isByHand) return null;
  const isUnanswered = commands.some(({ state }) => state === 'waiting');
  const ofClient = isUnanswered ? [clientTimerView<ManualStep>({ type: 'retry' })] : [];
  if (!run.waiting || machine?.condition !== 'running') {
    return { messages: [], total: 0, timers: ofClient };
  }
  const { terms } = protocolNamed(run.setting.protocol);
  const tagging = new UntrustedTextTagger(session.moderation);
  const messages = run.waiting.messages.map((message): PendingMessageView<ManualStep> => ({
    ...describeWaitingMessage(message, terms, tagging),
    id: message.id,
    isHeld: false,
    deliver: { type: 'deliver', ids: [message.id] },
    faults: [],
  }));
  const ofReplica = run.waiting.timers.map(({ name, leftTicks }) =>
    replicaTimerView<ManualStep>(terms, name, leftTicks, { type: 'expire', timer: name }),
  );
  return { messages, total: run.waiting.total, timers: [...ofReplica, ...ofClient] };
}

/** Describes a pending item. Unlike in the simulator, it may also be a command or the user's own operator request. */
function describeWaitingMessage(
  message: WaitingMessage,
  terms: Terms,
  tagging: UntrustedTextTagger,
): PendingMessageText {
  const { from, what } = message;
  const writer = what === 'requests' ? from : null;
  const text = descriptionText(
    tagging.data(messageDescriptionSchema, message.description, from, writer),
  );
  if (what === 'requests') return { title: `A command of ${memberNameTag(from)}`, text, era: null };
  if (what === 'operation') {
    return { title: terms.decision ? 'Your choice' : 'Your order as the leader', text, era: null };
  }
  return describePendingMessages(terms, memberNameTag(from), [{ summary: what, fields: text }]);
}

/** Takes a manual step, and tells the other tabs, so that the freeze does not expire. */
export function takeManualStep(session: ScreenSession, step: ManualStep): void {
  const { run, freeze } = session;
  if (!freeze.isByHand) return;
  run?.step(step);
  freeze.prolong();
  session.broadcast({ type: 'stepped' });
}
