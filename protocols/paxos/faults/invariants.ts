/** The invariants of Paxos, checked from outside. "Chosen" is a fact about all disks, which no replica can see. */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import { ServiceInvariants } from '#protocols/shared/checking/service-invariants.ts';
import { isQuery } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { diskKeyOf } from '../durable.ts';
import type { PaxosNote } from '../events.ts';
import type { Message, PaxosMessage, Value, Vote } from '../messages.ts';
import type { PaxosEffect, PaxosState } from '../state.ts';

/** The slot, ballot and step of a vote, without its value. */
type VotePosition = Omit<Vote, 'value'>;

// Orders votes by ballot and step. The checker does not reuse the rules, so a bug there cannot hide itself.
const isEarlierVote = (a: VotePosition, b: VotePosition): boolean =>
  a.ballot < b.ballot || (a.ballot === b.ballot && a.step < b.step);

/** Whether `count` equal votes in the step of `vote` choose its value. */
function isQuorum(count: number, vote: Vote, { voters, setting }: Readonly<PaxosState>): boolean {
  const n = voters.length;
  const isFast = vote.step < setting.fastStepCount;
  return isFast ? 4 * count >= 3 * n : 2 * count > n;
}

/** The first vote that `message` says its sender has cast. */
function voteRevealedBy(
  message: PaxosMessage,
  { setting }: Readonly<PaxosState>,
): VotePosition | null {
  if (message.type === 'Vote') return message.vote;
  if (message.type !== 'Accepted' || message.count === 0) return null;
  return { slot: message.slot, ballot: message.ballot, step: setting.fastStepCount };
}

/** Picks an invariant's id for the running variant: the README numbers some invariants once per variant. */
function invariantId(
  { setting }: Readonly<PaxosState>,
  ids: { readonly single: string; readonly multi: string; readonly fast: string },
): string {
  if (!setting.hasLeader) return ids.single;
  return setting.fastStepCount > 0 ? ids.fast : ids.multi;
}

/** All that has ever happened in one slot. */
interface SlotHistory {
  /** The durable votes of each acceptor, in order. */
  readonly votesByAcceptor: Map<ReplicaId, Vote[]>;
  /** The values of classic steps, by ballot. */
  readonly valueByBallot: Map<number, Value>;
  chosenVote: Vote | null;
}

/** The checker's record of one replica since its last start. */
interface Incarnation {
  readonly state: Readonly<PaxosState>;
  checkedUpTo: number;
  readonly promises: Map<string, number>;
  /** Votes that may not have reached the disk yet. */
  unsavedVotes: Vote[];
}

export class PaxosInvariants implements Checker<PaxosMessage, PaxosState, PaxosNote> {
  readonly #diskOf: DiskLookup;
  readonly #serviceInvariants = new ServiceInvariants('MPI1');
  readonly #slotHistories = new Map<number, SlotHistory>();
  readonly #incarnations = new Map<ReplicaId, Incarnation>();
  readonly #requestKeys = new Set<string>();
  /** The incarnation that sent the Prepare of each ballot. */
  readonly #preparerByBallot = new Map<string, Incarnation>();
  /** Whether any replica is Byzantine. Its votes are unknown, so only the honest replicas' executions are compared. */
  #hasLiar = false;
  #violations: Violation[] = [];

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  check(state: Readonly<PaxosState>, effects: readonly PaxosEffect[], event: Event<PaxosMessage>) {
    const { self } = state;
    this.#violations = [];
    this.#countDurableVotes(self);
    let incarnation = this.#incarnations.get(self);
    if (incarnation?.state !== state) {
      incarnation = {
        state,
        checkedUpTo: state.decidedUpTo,
        promises: new Map(),
        unsavedVotes: [],
      };
      this.#incarnations.set(self, incarnation);
    }
    for (const request of event.type === 'request' ? event.requests : []) {
      if (!isQuery(request)) this.#requestKeys.add(requestKey(request));
    }
    for (const effect of effects)
      if (effect.type === 'persist') this.#checkWrites(incarnation, effect);
    this.#checkDecidedAreChosen(incarnation, effects);
    if ((state.multiProposer?.proposals.size ?? 0) > limits.slotsUndecidedMax) {
      this.#addViolation('MPI4', `${self} has too many undecided slots`);
    }
    this.#serviceInvariants.check(self, effects, this.#violations);
    return this.#violations;
  }

  checkSent(self: ReplicaId, effect: PaxosEffect) {
    const incarnation = this.#incarnations.get(self);
    if (effect.type !== 'send' || !incarnation) return [];
    this.#violations = [];
    this.#countDurableVotes(self);
    const { message } = effect;
    if (message.type === 'Prepare') this.#checkPrepare(incarnation, message);
    if (message.type === 'Accept') this.#checkAccept(incarnation, message);
    if (message.type === 'Refused' && message.promised <= message.ballot) {
      this.#addViolation(
        'SP2',
        `${self} refuses ballot ${message.ballot} without a higher promise`,
      );
    }
    if (message.type === 'Promise' && !this.#hasPromised(self, message)) {
      this.#addViolation(
        'SPI5',
        `the promise of ${self} for ballot ${message.ballot} is not on its disk`,
      );
    }
    const vote = voteRevealedBy(message, incarnation.state);
    if (vote && !this.#isDurable(self, vote)) {
      this.#addViolation('SPI5', `the vote of ${self} in slot ${vote.slot} is not on its disk`);
    }
    return this.#violations;
  }

  markCrashed(self: ReplicaId): void {
    this.#countDurableVotes(self);
  }

  markByzantine(): void {
    this.#hasLiar = true;
  }

  #addViolation(id: string, text: string): void {
    this.#violations.push({ id, text });
  }

  #historyOf(slot: number): SlotHistory {
    const history = this.#slotHistories.get(slot) ?? {
      votesByAcceptor: new Map(),
      valueByBallot: new Map(),
      chosenVote: null,
    };
    this.#slotHistories.set(slot, history);
    return history;
  }

  #checkWrites(
    incarnation: Incarnation,
    { writes }: Extract<PaxosEffect, { type: 'persist' }>,
  ): void {
    const { self, acceptedVotes, promises } = incarnation.state;
    for (const [i, write] of writes.entries()) {
      if (write.type !== 'put') continue;
      if (write.key.startsWith('promise/')) {
        const hasDecreased = (write.value as number) < (incarnation.promises.get(write.key) ?? 0);
        if (hasDecreased) this.#addViolation('SPI5', `the promise of ${self} fell`);
        incarnation.promises.set(write.key, write.value as number);
      }
      if (!write.key.startsWith('slot/')) continue;
      const vote = write.value as unknown as Vote;
      // Skip decisions. They are stored like votes, but a later write of `decided` covers their slot.
      const decidedWrite = writes.findLast(
        (other, k) => k > i && other.type === 'put' && other.key === 'decided',
      );
      if (decidedWrite?.type === 'put' && vote.slot <= (decidedWrite.value as number)) continue;
      incarnation.unsavedVotes.push(vote);
      const promised = promises.get(0) ?? promises.get(vote.slot) ?? vote.ballot;
      if (acceptedVotes.has(vote.slot) && vote.ballot !== promised) {
        this.#addViolation(
          'SPI5',
          `${self} votes in ballot ${vote.ballot}, but promised ${promised}`,
        );
      }
    }
  }

  #storedDecidedUpTo(self: ReplicaId): number {
    return (this.#diskOf(self).get('decided') ?? 0) as number;
  }

  #hasPromised(self: ReplicaId, { ballot, slot }: Message<'Promise'>): boolean {
    const disk = this.#diskOf(self);
    const promised = disk.get(diskKeyOf('promise', 0)) ?? disk.get(diskKeyOf('promise', slot)) ?? 0;
    return (promised as number) >= ballot || this.#storedDecidedUpTo(self) >= slot;
  }

  /** Whether `vote` is on the disk. Writes are ordered, so a later vote or decision there implies that it was written. */
  #isDurable(self: ReplicaId, vote: VotePosition): boolean {
    const storedVote = this.#diskOf(self).get(diskKeyOf('slot', vote.slot)) as Vote | undefined;
    return (
      (storedVote !== undefined && !isEarlierVote(storedVote, vote)) ||
      this.#storedDecidedUpTo(self) >= vote.slot
    );
  }

  /** Counts the votes of `self` that have reached its disk. */
  #countDurableVotes(self: ReplicaId): void {
    const incarnation = this.#incarnations.get(self);
    while (incarnation?.unsavedVotes[0] && this.#isDurable(self, incarnation.unsavedVotes[0])) {
      this.#countVote(incarnation.state, incarnation.unsavedVotes.shift() as Vote);
    }
  }

  /** Counts a durable vote, which may choose a value (SPI1, SPI2). It must be its acceptor's latest vote (FPI1). */
  #countVote(state: Readonly<PaxosState>, vote: Vote): void {
    const { self } = state;
    const { slot } = vote;
    const history = this.#historyOf(slot);
    const ownVotes = history.votesByAcceptor.get(self) ?? [];
    if (ownVotes.some((earlier) => !isEarlierVote(earlier, vote))) {
      this.#addViolation(
        'FPI1',
        `${self} votes twice in one step of slot ${slot}, or in an earlier one`,
      );
    }
    history.votesByAcceptor.set(self, [...ownVotes, vote]);
    const allVotes = [...history.votesByAcceptor.values()].flat();
    const equalCount = allVotes.filter((other) => isSame(other, vote)).length;
    if (isQuorum(equalCount, vote, state)) {
      if (history.chosenVote && !isSame(history.chosenVote.value, vote.value)) {
        return this.#addViolation('SPI1', `two values are chosen in slot ${slot}`);
      }
      const isInvented = vote.value.requests.some(
        (other) => !this.#requestKeys.has(requestKey(other)),
      );
      if (isInvented && !this.#hasLiar) this.#addViolation('SPI2', `nobody asked for slot ${slot}`);
      if (!history.chosenVote || isEarlierVote(vote, history.chosenVote)) history.chosenVote = vote;
    }
    if (history.chosenVote && !this.#hasLiar)
      this.#checkLaterVotes(state, history.chosenVote, allVotes);
  }

  /** The paper's P2a: every vote after the `chosen` one has its value. */
  #checkLaterVotes(state: Readonly<PaxosState>, chosen: Vote, allVotes: readonly Vote[]): void {
    const conflict = allVotes.find(
      (other) => isEarlierVote(chosen, other) && !isSame(other.value, chosen.value),
    );
    if (!conflict) return;
    const isNoop = conflict.value.requests.length === 0;
    const id = isNoop
      ? 'MPI3'
      : invariantId(state, { single: 'SPI3', multi: 'SPI3', fast: 'FPI3' });
    const text = `ballot ${conflict.ballot} has another value than the chosen one in slot ${conflict.slot}`;
    this.#addViolation(id, text);
  }

  /** A replica executes only chosen values (SPI6). */
  #checkDecidedAreChosen(incarnation: Incarnation, effects: readonly PaxosEffect[]): void {
    const { self, decisions, decidedUpTo, snapshot } = incarnation.state;
    const hasRestored = effects.some(({ type }) => type === 'restore');
    if (snapshot && hasRestored) incarnation.checkedUpTo = snapshot.slot;
    if (this.#hasLiar) return;
    while (incarnation.checkedUpTo < decidedUpTo) {
      const slot = ++incarnation.checkedUpTo;
      const { chosenVote } = this.#historyOf(slot);
      const decidedVote = decisions.get(slot);
      if (!chosenVote) {
        return this.#addViolation('SPI6', `${self} is past slot ${slot}, where nothing is chosen`);
      }
      if (decidedVote && !isSame(decidedVote.value, chosenVote.value)) {
        const text = `${self} executed a value in slot ${slot} that is not the chosen one`;
        return this.#addViolation('SPI6', text);
      }
    }
  }

  #checkPrepare(incarnation: Incarnation, { ballot, slot }: Message<'Prepare'>): void {
    const key = incarnation.state.setting.hasLeader ? `${ballot}` : `${ballot} ${slot}`;
    if ((this.#preparerByBallot.get(key) ?? incarnation) !== incarnation) {
      this.#addViolation(
        'SPI4',
        `${incarnation.state.self} uses ballot ${ballot} again after a restart`,
      );
    }
    this.#preparerByBallot.set(key, incarnation);
  }

  /** A ballot has one value in each slot, and phase 1 allows that value. */
  #checkAccept({ state }: Incarnation, accept: Message<'Accept'>): void {
    const { ballot } = accept;
    for (const [i, value] of accept.values.entries()) {
      const slot = accept.slot + i;
      const { valueByBallot } = this.#historyOf(slot);
      const previous = valueByBallot.get(ballot);
      valueByBallot.set(ballot, value);
      if (previous && !isSame(previous, value)) {
        const id = invariantId(state, { single: 'SPI4', multi: 'MPI2', fast: 'FPI2' });
        this.#addViolation(id, `ballot ${ballot} has two values in slot ${slot}`);
      }
      const isNewAndClassic = !previous && state.setting.fastStepCount === 0;
      if (isNewAndClassic && !this.#hasLiar) this.#checkSafeValue(state, { slot, ballot, value });
    }
  }

  /** The paper's P2c: some majority has no vote below this ballot, or its highest one has this value (SPI3). */
  #checkSafeValue({ voters }: Readonly<PaxosState>, proposal: Omit<Vote, 'step'>): void {
    const { slot, ballot, value } = proposal;
    const { votesByAcceptor } = this.#historyOf(slot);
    const lastVotes = voters.map((id) =>
      votesByAcceptor.get(id)?.findLast((other) => other.ballot < ballot),
    );
    let highestWithValue = 0;
    for (const vote of lastVotes) {
      if (vote && isSame(vote.value, value))
        highestWithValue = Math.max(highestWithValue, vote.ballot);
    }
    const safeVotes = lastVotes.filter((vote) => (vote?.ballot ?? 0) <= highestWithValue);
    if (2 * safeVotes.length <= voters.length) {
      this.#addViolation(
        'SPI3',
        `no majority allows the value of ballot ${ballot} in slot ${slot}`,
      );
    }
  }
}
