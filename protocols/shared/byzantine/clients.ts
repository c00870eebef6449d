/** Lies that harm clients: censorship, reordered requests and false replies. */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import {
  isQuery,
  type ClientMessage,
  type ClientReply,
  type Result,
} from '#protocols/shared/contract/service/client.ts';
import { isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { victimsOf, withRequests } from './edits.ts';
import { genericLie } from './lie-ids.ts';

type LieKind = BehaviourKind<unknown, unknown, unknown>;

export function clientLies(proposers: Proposers): readonly LieKind[] {
  return [censorMember(proposers), reorderRequests, answerWrongly];
}

/** A message by which a replica forwards its clients' requests. */
interface Forwarding {
  readonly type: 'REQUEST' | 'ForwardRequests';
  readonly requests: readonly ClientMessage[];
}

function isForwarding(message: unknown): message is Forwarding {
  const { type } = message as { readonly type?: unknown };
  return type === 'REQUEST' || type === 'ForwardRequests';
}

/** The event without those direct or forwarded requests that are `isDropped`; `null` if no request is left. */
function withoutRequests(
  event: Event<unknown>,
  isDropped: (request: ClientMessage) => boolean,
): Event<unknown> | null {
  const carrier = event.type === 'receive' && isForwarding(event.message) ? event.message : event;
  if (!('requests' in carrier)) return event;
  const requests = carrier.requests.filter((request) => !isDropped(request));
  if (requests.length === carrier.requests.length) return event;
  if (requests.length === 0) return null;
  return event.type === 'receive'
    ? { ...event, message: { ...carrier, requests } }
    : withRequests(event, () => requests);
}

/** Who puts a client's command into the log. That decides whose commands reach a censor, and what it achieves. */
export type Proposers = 'steady leader' | 'rotating leaders' | 'every replica';

const censorships: Readonly<Record<Proposers, Pick<LieKind, 'waitsFor' | 'forecast'>>> = {
  'steady leader': {
    waitsFor: 'command of another',
    forecast: ({ f }) =>
      f === 0
        ? 'As long as it leads, the first other person who writes gets no write done.'
        : 'As leader, it keeps the first other person who writes waiting, until the others replace it.',
  },
  'rotating leaders': {
    waitsFor: 'command of another',
    forecast: () =>
      'The first other person who writes waits longer: a later leader proposes their commands.',
  },
  'every replica': {
    waitsFor: 'command of a watcher',
    forecast: () =>
      'A person with a seat proposes through their own replica. One without a seat waits, and asks another.',
  },
};

/**
 * The victim is the first other member whose command arrives, with all its clients. A facilitator's orders pass, so that
 * the epoch can still end.
 */
const censorMember = (proposers: Proposers): LieKind => ({
  id: genericLie.censor,
  attacks: 'clients',
  title: 'Ignore the commands of one person',
  ...censorships[proposers],
  convictedBy: [],
  altersInput: true,
  begin: (behaviour, liar) => {
    const chosen = behaviour.to && victimsOf(behaviour, liar);
    let victim: MemberId | null = null;
    const isCensored = (request: ClientMessage): boolean => {
      if (isQuery(request) || isAdminCommand(request.command)) return false;
      const member = ownerOf(request.client);
      if (member !== liar.self && (chosen?.includes(member) ?? true)) victim ??= member;
      return member === victim;
    };
    return (event, step) => {
      const remaining = withoutRequests(event, isCensored);
      return remaining === null ? [] : step(remaining);
    };
  },
});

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
