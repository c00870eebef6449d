/** The lie with two words, for the protocols on the log layer: Raft, VR and Zab. */
import type { Attempt } from '#protocols/shared/byzantine/attempts.ts';
import { send } from '#protocols/shared/byzantine/edits.ts';
import { isSend } from '#protocols/shared/byzantine/liar.ts';
import { tellBothWrites, type TwoWrites } from '#protocols/shared/byzantine/two-words.ts';
import type { Lie } from '#protocols/shared/checking/behaviour.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { withoutRequestsOf } from './faults.ts';
import { lastIndexOf } from './log.ts';
import type { ReadIndex } from './messages.ts';
import type { LogState } from './state.ts';

/** Every replica answers a request for a read index, if only with a refusal. No query has this context. */
export const logProbe = (): ReadIndex => ({
  type: 'ReadIndex',
  context: { incarnation: 0, number: 0 },
  read: 'index',
});

/** For how many advances of its log a follower waits for a pause in the writes. */
const advancesMax = 8;

/** What a follower does, since only a leader may send entries. */
export interface Takeover<M, N> {
  /**
   * If these messages tell the words, the type of the message that acknowledges them. `null` if they only help the liar
   * to become the leader.
   */
  readonly ackType: string | null;
  messages(): readonly Effect<M, N>[];
}

/**
 * A leader orders the first write, and its victims find the second in that entry. A follower tries one `takeover`. It
 * waits until it hears its leader and has executed its whole log: then it knows the next free index. While people
 * write all the time, that may never happen, so it waits only for a few commits.
 */
export function tellWordsInLog<M extends { readonly type: string }, N>(
  writes: TwoWrites,
  state: Readonly<LogState>,
  takeover: Takeover<M, N>,
): Attempt<M, N> {
  const { first } = writes;
  let hasWritten = false;
  let isExecuted = false;
  let hasTakenOver = false;
  let isAcknowledged = false;
  let advances = 0;
  const lie: Lie<M, N> = (event, step) => {
    if (hasTakenOver && event.type === 'receive' && writes.victims.includes(event.from)) {
      isAcknowledged ||= event.message.type === takeover.ackType;
    }
    const { lastApplied } = state;
    const effects = [...step(event)];
    if (state.lastApplied > lastApplied) advances++;
    const isLeader = state.role.name === 'leader';
    if (isLeader && !hasWritten) {
      hasWritten = true;
      effects.push(...step({ type: 'request', requests: [first] }));
    }
    // A leader that is replaced before it has executed its write starts again, as a follower.
    isExecuted ||= effects.some((effect) => isAnswerTo(first, effect));
    const hearsLeader = !isLeader && event.type === 'receive' && event.from === state.leaderId;
    const isTime = state.lastApplied === lastIndexOf(state.log) || advances >= advancesMax;
    if (!isExecuted && !hasTakenOver && hearsLeader && isTime) {
      hasTakenOver = true;
      hasWritten ||= takeover.ackType !== null;
      effects.push(...takeover.messages());
    }
    // An honest leader that got the first write would tell it to everybody.
    const unforwarded = effects.flatMap((effect) => {
      if (!isSend(effect)) return [effect];
      const rest = withoutRequestsOf(effect.message, first.client);
      if (rest === effect.message) return [effect];
      return rest === null ? [] : send<M, N>(effect.to, rest);
    });
    return tellBothWrites(unforwarded, writes);
  };
  const check: Attempt<M, N>['check'] = () => {
    if (!hasTakenOver) return isExecuted ? 'arrived' : [];
    if (takeover.ackType !== null) return isAcknowledged ? 'arrived' : 'lost';
    if (isExecuted) return 'arrived';
    // The election is over, and the liar's write is still not executed.
    return state.leaderId === null ? [] : 'lost';
  };
  return { lie, check };
}

function isAnswerTo(
  { client, seq }: TwoWrites['first'],
  effect: Effect<unknown, unknown>,
): boolean {
  if (effect.type !== 'reply' || effect.to !== client) return false;
  return effect.reply.type === 'done' && effect.reply.seq === seq;
}
