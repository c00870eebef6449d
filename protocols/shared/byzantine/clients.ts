/** Lies that harm clients: censorship, reordered requests and false replies. */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import type { ClientReply, Result } from '#protocols/shared/contract/service/client.ts';
import type { ClientId } from '#protocols/shared/contract/ids.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { withRequests } from './edits.ts';
import { genericLie } from './lie-ids.ts';
import type { Mutator } from './mutator.ts';

type LieKind = BehaviourKind<unknown, unknown, unknown>;

export function clientLies(mutator: Mutator<unknown>): readonly LieKind[] {
  return [censorClient(mutator), reorderRequests, answerWrongly];
}

function censorClient(mutator: Mutator<unknown>): LieKind {
  return {
    id: genericLie.censor,
    attacks: 'clients',
    title: 'Ignore the commands of one person',
    waitsFor: 'command',
    forecast: ({ f }) =>
      f === 0
        ? 'As long as it leads, that client gets nothing done.'
        : 'The client asks all replicas; they wait for the leader, then replace it.',
    convictedBy: [],
    altersInput: true,
    begin: () => {
      let victim: ClientId | null = null;
      const censorEvent = (event: Event<unknown>): Event<unknown> | null => {
        if (event.type === 'request') victim ??= event.requests[0]?.client ?? null;
        if (victim === null) return event;
        const censored = victim;
        if (event.type !== 'receive') {
          return withRequests(event, (all) => all.filter(({ client }) => client !== censored));
        }
        const message = mutator.withoutClient(event.message, censored);
        return message === null ? null : { ...event, message };
      };
      return (event, step) => {
        const remaining = censorEvent(event);
        return remaining === null ? [] : step(remaining);
      };
    },
  };
}

const reorderRequests: LieKind = {
  id: genericLie.reorder,
  attacks: 'clients',
  title: 'Reorder what clients asked for',
  waitsFor: 'two commands',
  forecast: () => 'Allowed: no protocol here promises an order among simultaneous requests.',
  convictedBy: [],
  altersInput: true,
  begin: () => (event, step) => step(withRequests(event, (requests) => [...requests].reverse())),
};

const answerWrongly: LieKind = {
  id: genericLie.falseReplies,
  attacks: 'clients',
  title: 'Give people false answers',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) => {
    if (f === 0) return 'The client believes it: one answer is all it waits for.';
    if (liarCount <= f) return `The client waits for ${f + 1} equal answers: it hears the truth.`;
    return 'Enough liars to agree on a false answer: the client believes them.';
  },
  convictedBy: [],
  begin: () => (event, step) =>
    step(event).map((effect) =>
      effect.type === 'reply' ? { ...effect, reply: falsifyReply(effect.reply) } : effect,
    ),
};

/** The reply with a false result, if it has a result. */
export function falsifyReply(reply: ClientReply): ClientReply {
  return 'result' in reply ? { ...reply, result: falseResult(reply.result) } : reply;
}

/** A wrong result. It is deterministic, so that f + 1 liars give the same false answer. */
function falseResult({ value }: Result): Result {
  return { ok: true, value: value === null ? 'a lie' : null };
}
