/**
 * One Paxos replica that a test feeds by hand, also with messages that no honest replica sends. It is replica 1 of
 * three, so the ballots 1, 4 and 7 are its own, 2 and 5 are those of replica 2, and 3 and 6 those of replica 0.
 */
import * as v from 'valibot';
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Event, Json } from '#protocols/shared/contract/replica.ts';
import { paxosEvents, type PaxosNote } from '#protocols/paxos/events.ts';
import {
  messageSchema,
  type Message,
  type PaxosMessage,
  type Value,
  type Vote,
} from '#protocols/paxos/messages.ts';
import { fastPaxos, multiPaxos, type PaxosProtocol } from '#protocols/paxos/protocol.ts';
import { timers, type PaxosEffect, type PaxosState } from '#protocols/paxos/state.ts';
import { variantHarness } from '#protocols/paxos/faults/index.ts';
import { c, put, r, request } from '../fixtures/ids.ts';
import { ReplicaTestBench } from '../fixtures/replica-test-bench.ts';

/** The value with the one request `seq` of the client at `contact`. */
export const valueOf = (contact: number, seq: number, text = `v${seq}`): Value => ({
  taker: contact,
  requests: [request(seq, put('k', text), c(contact))],
});
/** Of replica 0, of the tested replica, and of replica 2. */
export const X = valueOf(0, 1, 'x');
export const ownValue = valueOf(1, 1, 'own');
export const Y = valueOf(2, 1, 'y');

const longText = 'x'.repeat(limits.valueCharactersMax);
/** Ten of these requests fill a message. */
export const longRequests = (count: number, client: number, first = 1): ClientRequest[] =>
  Array.from({ length: count }, (_, i) => request(first + i, put('k', longText), c(client)));

export const vote = (slot: number, ballot: number, value: Value, step = 0): Vote => ({
  slot,
  ballot,
  step,
  value,
});

type Rest<T extends PaxosMessage['type']> = Partial<Message<T>>;

export const prepare = (ballot: number, slot = 1): PaxosMessage => ({
  type: 'Prepare',
  ballot,
  slot,
});
export function promise(ballot: number, votes: Vote[] = [], rest: Rest<'Promise'> = {}) {
  const head = { ballot, slot: 1, decidedUpTo: 0, count: votes.length };
  return { type: 'Promise', ...head, votes, ...rest } as const;
}
export function accept(ballot: number, slot: number, values: Value[], rest: Rest<'Accept'> = {}) {
  const news = { decidedUpTo: 0, round: 0, anyFrom: 0 };
  return { type: 'Accept', ballot, slot, values, ...news, ...rest } as const;
}
export function accepted(ballot: number, slot: number, rest: Rest<'Accepted'> = {}) {
  return { type: 'Accepted', ballot, slot, count: 1, round: 0, last: 0, ...rest } as const;
}
export const refused = (ballot: number, promised: number, slot = 1): PaxosMessage => ({
  type: 'Refused',
  ballot,
  slot,
  promised,
});
export const decided = (...votes: Vote[]): PaxosMessage => ({
  type: 'Decided',
  votes,
  decidedUpTo: 0,
});

/** The effects of one step, by kind. */
export function groupEffects(effects: readonly PaxosEffect[]) {
  const sent = effects.flatMap((effect) =>
    effect.type === 'send' ? { ...effect.message, to: effect.to.map((id) => Number(id)) } : [],
  );
  const set: Record<string, readonly number[] | null> = {};
  for (const effect of effects) {
    if (effect.type === 'setTimer') set[effect.timer] = [effect.ticksMin, effect.ticksMax];
    if (effect.type === 'cancelTimer') set[effect.timer] = null;
  }
  return {
    effects,
    sent,
    names: sent.map(({ type }) => type),
    /** The bounds of each timer that was set; `null` if it was cancelled. */
    timers: set,
    notes: effects.flatMap((effect) => (effect.type === 'note' ? effect.note : [])),
    writes: effects.flatMap((effect) => (effect.type === 'persist' ? effect.writes : [])),
    replies: effects.flatMap((effect) => (effect.type === 'reply' ? effect.reply : [])),
    of: <T extends PaxosMessage['type']>(type: T) =>
      sent.filter((one) => one.type === type) as (Message<T> & { to: number[] })[],
  };
}

interface Options {
  readonly n?: number;
  readonly switches?: readonly string[];
  readonly disk?: ReadonlyMap<string, Json>;
  /** Commands between two snapshots, and slots that stay behind one. */
  readonly snapshots?: { readonly every: number; readonly kept: number };
}

export class PaxosTestBench extends ReplicaTestBench<PaxosMessage, PaxosState, PaxosNote> {
  readonly #protocol: PaxosProtocol;
  readonly #options: Options;

  constructor(protocol: PaxosProtocol, options: Options = {}) {
    const { n = 3, switches, disk, snapshots = { every: 0, kept: 0 } } = options;
    const { create } = variantHarness(protocol);
    super({ n, self: r(1), disk, switches }, (context) => create(context, snapshots));
    this.#protocol = protocol;
    this.#options = options;
  }

  /** Whatever a test does, the replica's notes and messages must pass their schemas. */
  override step(event: Event<PaxosMessage>): readonly PaxosEffect[] {
    const effects = super.step(event);
    for (const effect of effects) {
      if (effect.type === 'note') v.assert(paxosEvents.schema, effect.note);
      if (effect.type === 'send') v.assert(messageSchema, effect.message);
    }
    return effects;
  }

  restarted(): PaxosTestBench {
    return new PaxosTestBench(this.#protocol, { ...this.#options, disk: this.disk });
  }

  on(event: Event<PaxosMessage>) {
    return groupEffects(this.step(event));
  }

  receive(from: number, message: PaxosMessage) {
    return this.on({ type: 'receive', from: r(from), message });
  }

  timeout(timer: string) {
    return this.on({ type: 'timeout', timer });
  }

  write({ requests }: Pick<Value, 'requests'> = ownValue) {
    return this.on({ type: 'request', requests });
  }

  /** It begins ballot 1, with the consent of a majority. */
  stand() {
    this.timeout(timers.election);
    return this.fromMajority({ type: 'PreVoteResponse', ballot: 1, promised: 0 });
  }

  /** As many others as it needs for a majority send `message`. Returns the effects of the last one. */
  fromMajority(message: PaxosMessage) {
    const others = [0, 2, 3, 4].slice(0, Math.floor(this.state.voters.length / 2));
    return others.map((from) => this.receive(from, message)).at(-1) ?? groupEffects([]);
  }
}

/** It leads ballot 1. */
export function leaderBench(protocol = multiPaxos, options: Options = {}): PaxosTestBench {
  const bench = new PaxosTestBench(protocol, options);
  bench.stand();
  bench.fromMajority(promise(1));
  return bench;
}

/** It follows replica 2 in ballot 2. In Fast Paxos, all slots are fast. */
export function followerBench(protocol = multiPaxos, options: Options = {}): PaxosTestBench {
  const bench = new PaxosTestBench(protocol, options);
  bench.receive(2, accept(2, 1, [], { anyFrom: protocol === fastPaxos ? 1 : 0 }));
  return bench;
}
