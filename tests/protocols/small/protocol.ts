/**
 * A plain Multi-Paxos (Lamport, "Paxos Made Simple", 2001), as small as the contract allows: without snapshots,
 * membership changes, or reads outside the log. It shows what a new protocol needs: this folder, and a line in the
 * registry. It has neither forwarding nor PreVote, so it does not keep K14 and K16, as a protocol for rooms must.
 *
 * A ballot belongs to the voter at place `ballot mod n`. With promises from a majority, the voter leads its ballot: it
 * first proposes again whatever any of them accepted, then its clients' commands, slot by slot.
 */
import * as v from 'valibot';
import {
  type ClientRequest,
  clientRequestSchema,
  integerSchema,
  isQuery,
} from '#protocols/shared/contract/service/client.ts';
import {
  epochEnded,
  event,
  eventTable,
  number,
  type NoteOf,
} from '#protocols/shared/contract/display/events.ts';
import type { Guide } from '#protocols/shared/contract/display/guide.ts';
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Protocol, ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import { isMajority, majority } from '#protocols/shared/contract/quorum.ts';
import type { Effect, Event, Json, Replica } from '#protocols/shared/contract/replica.ts';
import {
  logTailMax,
  type ReplicaSummary,
  summarizeBatch,
} from '#protocols/shared/contract/display/summary.ts';
import { crashTerms } from '#protocols/shared/contract/display/terms.ts';
import {
  type AnswerCounts,
  rateLimitTimer,
  takeReplyQuota,
} from '#protocols/shared/kit/answers.ts';

const voteSchema = v.strictObject({
  slot: integerSchema,
  ballot: integerSchema,
  /** `null` fills a gap. */
  value: v.nullable(clientRequestSchema),
});
type Vote = v.InferOutput<typeof voteSchema>;
const votesSchema = v.pipe(v.array(voteSchema), v.maxLength(limits.entriesPerAppendMax));

const messageSchema = v.variant('type', [
  v.strictObject({ type: v.literal('Prepare'), ballot: integerSchema, above: integerSchema }),
  v.strictObject({ type: v.literal('Promise'), ballot: integerSchema, votes: votesSchema }),
  v.strictObject({ type: v.literal('Accept'), ballot: integerSchema, vote: voteSchema }),
  v.strictObject({ type: v.literal('Accepted'), ballot: integerSchema, slot: integerSchema }),
  v.strictObject({ type: v.literal('Heartbeat'), ballot: integerSchema, chosen: integerSchema }),
  v.strictObject({ type: v.literal('Lacks'), above: integerSchema }),
  v.strictObject({ type: v.literal('Chosen'), votes: votesSchema }),
]);
type Message = v.InferOutput<typeof messageSchema>;

const kinds = {
  prepares: event('election', { ballot: number }, '{who} asks for promises for ballot {ballot}'),
  leads: event('election', { ballot: number }, '{who} leads ballot {ballot}'),
  epochEnded,
};
const events = eventTable(kinds);
type Note = NoteOf<typeof kinds>;

interface State {
  readonly self: ReplicaId;
  readonly voters: readonly ReplicaId[];
  role: 'follower' | 'candidate' | 'leader';
  /** On the disk: it answers no lower ballot. */
  promised: number;
  /** On the disk: accepted votes by slot, from 1. */
  readonly accepted: Map<number, Vote>;
  /** On the disk: all slots up to here are chosen and executed. */
  chosen: number;
  /** For a candidate: the voters that promised. */
  readonly promises: Set<ReplicaId>;
  /** For a leader: by slot, the voters that accepted its proposal. */
  readonly tallies: Map<number, Set<ReplicaId>>;
  /** For a leader: the next free slot. */
  next: number;
}

/** Slots above the chosen ones that a replica accepts: a leader must fill every gap below the highest. */
const windowMax = limits.entriesPerAppendMax;

class SmallReplica implements Replica<Message, State, Note> {
  readonly state: State;
  readonly #context: ReplicaContext;
  readonly #answered: AnswerCounts = new Map();
  #effects: Effect<Message, Note>[] = [];

  constructor(context: ReplicaContext) {
    const { self, voters } = context;
    this.#context = context;
    const durable = { promised: 0, accepted: new Map(), chosen: 0 };
    const led = { promises: new Set<ReplicaId>(), tallies: new Map(), next: 1 };
    this.state = { self, voters, role: 'follower', ...durable, ...led };
  }

  step(event: Event<Message>): readonly Effect<Message, Note>[] {
    this.#effects = [];
    if (event.type === 'start') this.#recover(event);
    if (event.type === 'wake') this.#arm();
    if (event.type === 'timeout' && event.timer === 'election') this.#stand();
    if (event.type === 'timeout' && event.timer === 'heartbeat') this.#beat();
    const isNewPeriod = event.type === 'timeout' && event.timer === rateLimitTimer;
    if (isNewPeriod || event.type === 'wake') this.#answered.clear();
    if (event.type === 'request') {
      for (const request of event.requests) if (!isQuery(request)) this.#onRequest(request);
    }
    if (event.type === 'receive' && this.state.voters.includes(event.from)) {
      this.#receive(event.from, event.message);
    }
    return this.#effects;
  }

  #recover({ durable }: Extract<Event<Message>, { type: 'start' }>): void {
    const { state } = this;
    state.promised = (durable.get('promised') as number | undefined) ?? 0;
    for (const [key, vote] of durable) {
      if (key.startsWith('vote/'))
        state.accepted.set(Number(key.slice(5)), vote as unknown as Vote);
    }
    this.#execute((durable.get('chosen') as number | undefined) ?? 0);
    this.#arm();
  }

  #receive(from: ReplicaId, message: Message): void {
    if ('ballot' in message && !this.#follows(from, message)) return;
    switch (message.type) {
      case 'Prepare':
        return this.#onPrepare(from, message);
      case 'Promise':
        return this.#onPromise(from, message.votes);
      case 'Accept':
        return this.#onAccept(from, message);
      case 'Accepted':
        return this.#onAccepted(from, message.slot);
      case 'Heartbeat':
        return this.#onHeartbeat(from, message);
      case 'Lacks':
        return this.#tellChosen(from, message.above);
      case 'Chosen':
        return this.#onChosen(message.votes);
    }
  }

  /** Phase 1b: ignores older ballots, and promises a newer one if it comes from its owner. */
  #follows(from: ReplicaId, { type, ballot }: Extract<Message, { ballot: number }>): boolean {
    const { state } = this;
    if (ballot <= state.promised) return ballot === state.promised;
    const isOwners = type === 'Prepare' || type === 'Accept' || type === 'Heartbeat';
    if (!isOwners || this.#ownerOf(ballot) !== from) return false;
    state.promised = ballot;
    state.role = from === state.self ? 'candidate' : 'follower';
    this.#put('promised', ballot);
    return true;
  }

  // ── Phase 1 ───────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Phase 1a, with its own lowest ballot above all that it has seen. */
  #stand(): void {
    const { state } = this;
    const n = state.voters.length;
    const ballot = (Math.floor(state.promised / n) + 1) * n + state.voters.indexOf(state.self);
    this.#arm();
    if (state.role === 'leader' || ballot > limits.integerMax) return;
    state.role = 'candidate';
    state.promises.clear();
    this.#effects.push({ type: 'note', note: { note: 'prepares', ballot } });
    this.#send(state.voters, { type: 'Prepare', ballot, above: state.chosen });
  }

  #onPrepare(from: ReplicaId, { ballot, above }: Extract<Message, { type: 'Prepare' }>): void {
    const { accepted, chosen } = this.state;
    if (from !== this.state.self) this.#arm();
    if (above < chosen) return this.#tellChosen(from, above);
    const votes = [...accepted.values()].filter(({ slot }) => slot > above);
    this.#send([from], { type: 'Promise', ballot, votes });
  }

  /** If any of a majority accepted values for a slot, the one of the highest ballot may be chosen, so it is kept. */
  #onPromise(from: ReplicaId, votes: readonly Vote[]): void {
    const { state } = this;
    if (state.role !== 'candidate') return;
    state.promises.add(from);
    for (const vote of votes) {
      const { ballot = -1 } = state.accepted.get(vote.slot) ?? {};
      if (this.#isInWindow(vote) && vote.ballot > ballot) this.#keep(vote);
    }
    if (!isMajority(state.promises, state.voters)) return;
    state.role = 'leader';
    state.tallies.clear();
    this.#effects.push({ type: 'cancelTimer', timer: 'election' });
    this.#effects.push({ type: 'note', note: { note: 'leads', ballot: state.promised } });
    const last = Math.max(state.chosen, ...state.accepted.keys());
    state.next = state.chosen + 1;
    while (state.next <= last) this.#propose(state.accepted.get(state.next)?.value ?? null);
    this.#beat();
  }

  // ── Phase 2 ───────────────────────────────────────────────────────────────────────────────────────────────────────

  #onRequest(request: ClientRequest): void {
    const { state } = this;
    const leads = state.role === 'leader';
    if (leads && state.next - state.chosen <= windowMax / 2) return this.#propose(request);
    const owner = this.#ownerOf(state.promised);
    const leader = leads || owner !== state.self ? owner : null;
    const reason = leads ? 'overloaded' : leader ? 'not-leader' : 'no-leader';
    const reply = { type: 'refused', seq: request.seq, reason, leader } as const;
    this.#effects.push({ type: 'reply', to: request.client, reply });
  }

  /** Phase 2a. */
  #propose(value: Vote['value']): void {
    const { state } = this;
    const vote = { slot: state.next++, ballot: state.promised, value };
    state.tallies.set(vote.slot, new Set());
    this.#send(state.voters, { type: 'Accept', ballot: state.promised, vote });
  }

  /** Phase 2b. */
  #onAccept(from: ReplicaId, { ballot, vote }: Extract<Message, { type: 'Accept' }>): void {
    if (from !== this.state.self) this.#arm();
    if (vote.ballot !== ballot || vote.slot > this.state.chosen + windowMax) return;
    if (this.#isInWindow(vote)) this.#keep(vote);
    this.#send([from], { type: 'Accepted', ballot, slot: vote.slot });
  }

  #onAccepted(from: ReplicaId, slot: number): void {
    const { state } = this;
    if (state.role !== 'leader') return;
    state.tallies.get(slot)?.add(from);
    let chosen = state.chosen;
    while (isMajority(state.tallies.get(chosen + 1) ?? new Set(), state.voters)) chosen++;
    if (chosen === state.chosen) return;
    this.#execute(chosen);
    this.#sendHeartbeat();
  }

  #beat(): void {
    const { state } = this;
    if (state.role !== 'leader') return;
    this.#sendHeartbeat();
    // A proposal or its acceptance may be lost.
    for (let slot = state.chosen + 1; slot < state.next; slot++) {
      const vote = { slot, ballot: state.promised, value: state.accepted.get(slot)?.value ?? null };
      this.#send(state.voters, { type: 'Accept', ballot: state.promised, vote });
    }
    this.#arm();
  }

  // ── What is chosen ────────────────────────────────────────────────────────────────────────────────────────────────

  /** A ballot has only one value per slot, so a value accepted in the leader's ballot is the chosen one. */
  #onHeartbeat(from: ReplicaId, { ballot, chosen }: Extract<Message, { type: 'Heartbeat' }>): void {
    const { state } = this;
    this.#arm();
    let upTo = state.chosen;
    while (upTo < chosen && state.accepted.get(upTo + 1)?.ballot === ballot) upTo++;
    this.#execute(upTo);
    if (upTo < chosen) this.#send([from], { type: 'Lacks', above: upTo });
  }

  #tellChosen(to: ReplicaId, above: number): void {
    const { accepted, chosen } = this.state;
    const votes: Vote[] = [];
    for (
      let slot = above + 1;
      slot <= chosen && votes.length < limits.entriesPerAppendMax;
      slot++
    ) {
      votes.push(accepted.get(slot) as Vote);
    }
    if (votes.length > 0 && this.#mayTell(to)) this.#send([to], { type: 'Chosen', votes });
  }

  /** K11: a replica is told chosen values at most once in the time of a heartbeat. */
  #mayTell(to: ReplicaId): boolean {
    const ticks = this.#context.timing.heartbeatTicks;
    if (this.#answered.size === 0) {
      this.#effects.push({
        type: 'setTimer',
        timer: rateLimitTimer,
        ticksMin: ticks,
        ticksMax: ticks,
      });
    }
    return takeReplyQuota(this.#answered, to, 'chosen');
  }

  #onChosen(votes: readonly Vote[]): void {
    let upTo = this.state.chosen;
    for (const vote of votes) {
      if (vote.slot !== upTo + 1) continue;
      this.#keep(vote);
      upTo++;
    }
    this.#execute(upTo);
  }

  #execute(upTo: number): void {
    const { state } = this;
    const { service } = this.#context;
    if (upTo <= state.chosen) return;
    while (state.chosen < upTo) {
      const index = ++state.chosen;
      state.tallies.delete(index);
      const request = state.accepted.get(index)?.value ?? null;
      const wasStopped = service.isStopped;
      const { result, index: at } = request
        ? service.execute(request, index)
        : { result: { ok: true, value: null } as const, index };
      const command = request?.command ?? null;
      this.#effects.push({ type: 'apply', index, command, result });
      if (service.isStopped && !wasStopped) {
        const note = { note: 'epochEnded', index, digest: service.digest() } as const;
        this.#effects.push({ type: 'note', note });
      }
      if (!request || state.role !== 'leader') continue;
      const { client, seq } = request;
      const reply = { type: 'done', seq, index: at, result, leader: state.self } as const;
      this.#effects.push({ type: 'reply', to: client, reply });
    }
    this.#put('chosen', state.chosen);
  }

  // ── Small things ──────────────────────────────────────────────────────────────────────────────────────────────────

  #isInWindow({ slot }: Vote): boolean {
    const { chosen } = this.state;
    return slot > chosen && slot <= chosen + windowMax;
  }

  #ownerOf(ballot: number): ReplicaId | null {
    const { voters } = this.state;
    return ballot === 0 ? null : (voters[ballot % voters.length] ?? null);
  }

  #keep(vote: Vote): void {
    this.state.accepted.set(vote.slot, vote);
    this.#put(`vote/${vote.slot}`, vote as unknown as Json);
  }

  #put(key: string, value: Json): void {
    this.#effects.push({ type: 'persist', writes: [{ type: 'put', key, value }] });
  }

  #sendHeartbeat(): void {
    const { voters, self, promised: ballot, chosen } = this.state;
    const others = voters.filter((id) => id !== self);
    this.#send(others, { type: 'Heartbeat', ballot, chosen });
  }

  #send(to: readonly ReplicaId[], message: Message): void {
    if (to.length > 0) this.#effects.push({ type: 'send', to, message });
  }

  /** Sets the timer: a leader's next heartbeat, or the election timeout of the others. */
  #arm(): void {
    const { electionTicksMin, electionTicksMax, heartbeatTicks } = this.#context.timing;
    const [timer, ticksMin, ticksMax] =
      this.state.role === 'leader'
        ? (['heartbeat', heartbeatTicks, heartbeatTicks] as const)
        : (['election', electionTicksMin, electionTicksMax] as const);
    this.#effects.push({ type: 'setTimer', timer, ticksMin, ticksMax });
  }
}

function summarize(state: Readonly<State>): ReplicaSummary {
  const { self, voters, role, promised, accepted, chosen, promises } = state;
  const owner = promised === 0 ? null : (voters[promised % voters.length] ?? null);
  // Votes of older ballots above the chosen slots may never be proposed again.
  const isCurrent = ({ slot, ballot }: Vote): boolean => slot <= chosen || ballot === promised;
  const votes = [...accepted.values()].filter(isCurrent).sort((a, b) => a.slot - b.slot);
  return {
    role,
    term: promised,
    leader: owner === self && role !== 'leader' ? null : owner,
    votedFor: owner,
    votes: role === 'candidate' ? [...promises] : [],
    commitIndex: chosen,
    lastIndex: Math.max(chosen, votes.at(-1)?.slot ?? 0),
    log: votes.slice(-logTailMax).map(({ slot, ballot, value }) => ({
      index: slot,
      term: ballot,
      kind: value ? 'command' : 'noop',
      batch: summarizeBatch(value ? [value] : []),
    })),
    match: {},
    snapshotIndex: 0,
    configuration: { voters, votersOld: [], learners: [] },
    assumptionBroken: null,
  };
}

export const small: Protocol<Message, State, Note> = {
  name: 'small',
  folder: 'small',
  title: 'Small protocol',
  tagline: 'Multi-Paxos in one file',
  whenToChoose: 'Whoever promises a ballot answers no lower one.',
  terms: {
    ...crashTerms,
    era: 'ballot',
    eras: 'ballots',
    durableStateText: 'its promise and what it accepted',
  },
  version: 1,
  message: messageSchema,
  clientMessage: clientRequestSchema,
  events,
  signed: false,
  accountability: null,
  votersMin: 1,
  votersMax: limits.votersMax,
  quorum: majority,
  switches: [],
  repliesNeeded: () => 1,
  readModes: () => [],
  operations: [],
  create: (context) => new SmallReplica(context),
  guide: () => Promise.resolve(guide),
  harness: () => Promise.resolve(harnessOf(small, { milestoneOf, deepStates })),
  summarize,
  summarizeMessage: ({ type: name, ...message }) => ({
    name,
    term: 'ballot' in message ? message.ballot : null,
    shape: name === 'Promise' || name === 'Accepted' ? 'granted' : 'request',
    heavy: name !== 'Heartbeat',
  }),
};

const guide: Guide = {
  overview:
    'A voter that has the promises of a majority leads its ballot. It first proposes again whatever any of them has accepted, and then the commands of its clients. A value is chosen once a majority has accepted it.',
  paper: {
    title: 'Paxos Made Simple',
    authors: 'Lamport',
    year: 2001,
    url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
  },
  messages: {
    Prepare: 'a candidate asks for promises',
    Promise: 'a voter promises',
    Accept: 'the leader proposes a value',
    Accepted: 'a voter has stored it',
  },
  realWorldUses: [],
  usesRemark: 'Only tests run it.',
};

const milestoneOf = ({ note }: Note) => (note === 'leads' ? ({ type: 'leader' } as const) : null);

const deepStates = [
  {
    title: 'a leader after an earlier ballot',
    isReachedBy: (note: Note, state: State) =>
      note.note === 'leads' && note.ballot >= 2 * state.voters.length,
  },
];
