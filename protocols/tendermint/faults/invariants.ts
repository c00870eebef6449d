/** The invariants of Tendermint, checked from outside the replicas. */
import { networkProbeTimer } from '#protocols/shared/kit/grown-timers.ts';
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { Violations, Incarnations } from '#protocols/shared/kit/incarnations.ts';
import { zeroPadded } from '#protocols/shared/slots/durable.ts';
import { quorumOf, weakQuorumOf } from '#protocols/shared/slots/setting.ts';
import { differsFromFirst, SlotInvariants } from '#protocols/shared/slots/faults.ts';
import type { TendermintNote } from '../events.ts';
import type { RoundStatement, Prevote, TendermintMessage } from '../messages.ts';
import { decidedProposalIdOf } from '../rounds.ts';
import { isCertificate, isInWindow, isProven, keepsRound } from '../rules.ts';
import {
  type Height,
  type Lock,
  type TendermintEffect,
  type TendermintState,
  votesIn,
  type VotingState,
} from '../state.ts';

type State = Readonly<TendermintState>;

/** The last values seen of one replica since its start. */
interface LastSeenState {
  readonly state: State;
  lastExecuted: number;
  height: number;
  round: number;
  lockedRound: number;
  validRound: number;
}

/** What honest replicas have seen of one height. */
interface HeightRecord {
  /** By round: the value that a quorum prevoted. */
  readonly provenDigests: Map<number, string>;
  /** The decision of the lowest round. */
  earliestDecision: Lock | null;
  /** For each signer, the round of the last non-nil precommit that it has sent. */
  readonly lockedRounds: Map<ReplicaId, number>;
}

export class ClusterInvariants implements Checker<
  TendermintMessage,
  TendermintState,
  TendermintNote
> {
  readonly #incarnations = new Incarnations<TendermintState, LastSeenState>((state) => {
    return { state, lastExecuted: 0, height: 0, round: 0, lockedRound: -1, validRound: -1 };
  });
  readonly #slotChecker = new SlotInvariants({
    execution: 'TMI8',
    bounds: 'K11',
    checkpoints: 'TMI8',
  });
  readonly #heightRecords = new Map<number, HeightRecord>();
  /** The statements that replicas have sent, keyed by signer, kind, height and round. */
  readonly #sentStatements = new Map<string, string>();
  /** By step and round: how long the timer runs. */
  readonly #timeoutTicks = new Map<string, number>();
  readonly #violations = new Violations();
  readonly #diskOf: DiskLookup;

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  check(
    state: State,
    effects: readonly TendermintEffect[],
    event: Event<TendermintMessage>,
  ): readonly Violation[] {
    const incarnation = this.#incarnations.getOrCreate(state);
    this.#checkProofs(state.currentHeight);
    this.#checkDecisions(incarnation);
    this.#checkMonotonicity(incarnation);
    this.#checkRetention(state, event);
    for (const effect of effects) {
      // A probe of the network may end a timer early (K28).
      const isProbe = event.type === 'timeout' && event.timer === networkProbeTimer;
      if (effect.type === 'setTimer' && !isProbe)
        this.#checkTimer(state, effect.timer, effect.ticksMin);
      const body = statementIn(effect, state.self);
      // A new statement also goes to its signer, while a retransmitted one does not.
      const isRepeated =
        event.type === 'start' ||
        event.type === 'wake' ||
        (effect.type === 'send' && !effect.to.includes(state.self));
      if (body && !isRepeated) this.#checkNewStatement(state, body);
    }
    this.#slotChecker.check(state, effects, this.#violations.list);
    return this.#violations.drain();
  }

  /** Checks that an outgoing statement does not equivocate (TMI5), respects the lock (TMI7), and is on disk (K2). */
  checkSent(self: ReplicaId, effect: TendermintEffect): readonly Violation[] {
    const body = statementIn(effect, self);
    if (!body) return this.#violations.drain();
    const { kind, height, round, digest } = body;
    const label = `${kind} in height ${height}, round ${round}`;
    if (differsFromFirst(this.#sentStatements, `${self} ${label}`, valueKeyOf(body)))
      this.#violations.fail('TMI5', `${self} signed a second ${label}`);
    if (!this.#isDurable(self, body))
      this.#violations.fail('K2', `${self} sent a ${label} that its disk does not hold`);
    const { lockedRounds } = this.#recordOf(height);
    const lockedRound = lockedRounds.get(self) ?? -1;
    if (digest === null) return this.#violations.drain();
    if (kind === 'PRECOMMIT') lockedRounds.set(self, Math.max(round, lockedRound));
    const isAfterLock = kind === 'PREVOTE' && lockedRound < round;
    if (isAfterLock && (body.validRound ?? -1) < lockedRound) {
      this.#violations.fail(
        'TMI7',
        `${self} sent a ${label} against its lock of round ${lockedRound}`,
      );
    }
    return this.#violations.drain();
  }

  markCrashed(self: ReplicaId): void {
    this.#incarnations.end(self);
  }

  markByzantine(self: ReplicaId): void {
    this.markCrashed(self);
  }

  #recordOf(n: number): HeightRecord {
    const record = this.#heightRecords.get(n) ?? {
      provenDigests: new Map(),
      earliestDecision: null,
      lockedRounds: new Map(),
    };
    this.#heightRecords.set(n, record);
    return record;
  }

  #isDurable(self: ReplicaId, body: RoundStatement): boolean {
    const disk = this.#diskOf(self) as ReadonlyMap<string, unknown>;
    const stable = disk.get('stable') as { readonly n: number } | undefined;
    if ((stable?.n ?? 0) >= body.height || disk.has(`decision/${zeroPadded(body.height)}`))
      return true;
    const voting = disk.get('voting') as VotingState | undefined;
    if (voting?.n !== body.height || voting.round < body.round) return false;
    const stored = voting.said[body.kind];
    return (
      voting.round > body.round || (stored !== null && valueKeyOf(stored) === valueKeyOf(body))
    );
  }

  /** All proofs of one round have one value (TMI2). After a decision, all proofs are for its value (TMI3). */
  #checkProofs({ n, rounds }: Height): void {
    const { provenDigests, earliestDecision } = this.#recordOf(n);
    for (const { proofOfLock } of rounds.values()) {
      if (proofOfLock && differsFromFirst(provenDigests, proofOfLock.round, proofOfLock.digest)) {
        this.#violations.fail(
          'TMI2',
          `quorums prevoted two values in height ${n}, round ${proofOfLock.round}`,
        );
      }
    }
    if (!earliestDecision) return;
    for (const [round, digest] of provenDigests) {
      if (round < earliestDecision.round || digest === earliestDecision.digest) continue;
      this.#violations.fail(
        'TMI3',
        `in height ${n}, round ${round}, a quorum prevoted another value than the decided one`,
      );
    }
  }

  /** One value is decided in each height, by a quorum (TM11; TMI1). */
  #checkDecisions(incarnation: LastSeenState): void {
    const { self, executed, decisions, previousHeight, setting } = incarnation.state;
    if (executed === incarnation.lastExecuted) return;
    for (let n = incarnation.lastExecuted + 1; n <= executed; n++) {
      const decision = decisions.get(n);
      if (!decision) continue;
      if (!isCertificate(decision.precommits, setting))
        this.#violations.fail('TM11', `${self} decided height ${n} without a quorum`);
      const decided = decidedProposalIdOf(decision);
      const record = this.#recordOf(n);
      if (record.earliestDecision && record.earliestDecision.digest !== decided.digest)
        this.#violations.fail('TMI1', `two values are decided in height ${n}`);
      if (decided.round < (record.earliestDecision?.round ?? Infinity))
        record.earliestDecision = decided;
    }
    incarnation.lastExecuted = executed;
    if (previousHeight) this.#checkProofs(previousHeight);
  }

  /** Within a height, the rounds of the replica, of its lock and of its valid value never decrease (TMI4). */
  #checkMonotonicity(incarnation: LastSeenState): void {
    const { self, currentHeight, setting } = incarnation.state;
    const { n: height, round, locked, valid, entry } = currentHeight;
    const lockedRound = locked?.round ?? -1;
    const validRound = valid?.round ?? -1;
    const isSame = height === incarnation.height;
    const isLower =
      round < incarnation.round ||
      lockedRound < incarnation.lockedRound ||
      validRound < incarnation.validRound;
    if (isSame && isLower) {
      this.#violations.fail('TMI4', `${self} went back to an earlier round, lock or valid value`);
    }
    if (lockedRound > validRound)
      this.#violations.fail('TMI4', `${self} has a lock that is newer than its valid value`);
    if (round > (isSame ? incarnation.round : 0)) {
      // Entering a round needs a quorum of precommits in the previous round, or f + 1 replicas in this one (TM10,
      // TM12).
      const isJoined = entry.some(({ body }) => body.round === round);
      const signers = new Set(entry.map(({ signer }) => signer)).size;
      if (signers < (isJoined ? weakQuorumOf(setting) : quorumOf(setting))) {
        this.#violations.fail(
          isJoined ? 'TM12' : 'TM10',
          `${self} began round ${round} because of only ${signers} replicas`,
        );
      }
    }
    Object.assign(incarnation, { height, round, lockedRound, validRound });
  }

  /** Checks that a replica proposes its valid value, and votes for a value only with its proof (TM1, TM4, TM7, TMI6). */
  #checkNewStatement(
    { self, currentHeight, previousHeight, setting }: State,
    body: RoundStatement,
  ): void {
    const height = [currentHeight, previousHeight].find(
      (candidate) => candidate?.n === body.height,
    );
    if (!height || body.digest === null) return;
    const { valid, locked, rounds, batches } = height;
    const fail = (id: string, text: string) =>
      this.#violations.fail(id, `${self} ${text} in height ${body.height}, round ${body.round}`);
    if (body.kind === 'PROPOSAL') {
      // An earlier proof may be for this very batch. Proposing the batch then makes it the valid value in the same
      // step.
      const isNew = body.validRound === null && (!valid || valid.digest === body.digest);
      if (!isNew && body.validRound !== valid?.round)
        fail('TM1', 'did not propose its valid value');
    } else if (body.kind === 'PREVOTE') {
      const proposal = rounds.get(body.round)?.proposal?.body;
      if (!proposal || !isProven(proposal, setting))
        fail('TM4', 'prevoted a value without its proof');
    } else {
      const proof = rounds.get(body.round)?.proofOfLock;
      const hasProof = proof?.digest === body.digest && isCertificate(proof.prevotes, setting);
      if (!hasProof || !batches.has(body.digest))
        fail('TMI6', 'precommitted without a proof or without the batch');
      if (locked?.round !== body.round || locked.digest !== body.digest)
        fail('TM7', 'precommitted without locking');
    }
  }

  /** Checks that a replica decides once it can (TM11), drops no vote that counts (TM16), and has bounded memory (K11). */
  #checkRetention(state: State, event: Event<TendermintMessage>): void {
    const { self, currentHeight, nextHeight, decisions, setting, stopReason } = state;
    if (stopReason !== null) return;
    if (
      currentHeight.batches.has(currentHeight.decidingPrecommits?.[0]?.body.digest ?? '') &&
      isInWindow(currentHeight.n, state)
    ) {
      this.#violations.fail(
        'TM11',
        `${self} has all that decides height ${currentHeight.n}, and does not decide`,
      );
    }
    const isBounded = [currentHeight, nextHeight].every(
      (height) =>
        [...height.rounds.keys()].every((round) => keepsRound(round, height)) &&
        height.batches.size <= 2 * height.rounds.size + 2,
    );
    if (!isBounded || decisions.size > setting.window + limits.slotsInWindowMax) {
      this.#violations.fail('K11', `${self} keeps too many rounds, batches or decisions`);
    }
    if (event.type !== 'receive') return;
    const { message } = event;
    if (message.type !== 'PREVOTE' && message.type !== 'PRECOMMIT') return;
    const { body, signer } = message.statement;
    if (body.height !== currentHeight.n || body.round > currentHeight.round) return;
    if (!setting.voters.includes(signer)) return;
    const round = currentHeight.rounds.get(body.round);
    if (round && votesIn(round, body.kind).has(signer)) return;
    this.#violations.fail('TM16', `${self} dropped a ${body.kind} of round ${body.round}`);
  }

  /** The timeout of each step must be longer than it was f + 1 rounds earlier (TM15). */
  #checkTimer(state: State, timer: string, ticks: number): void {
    const { self, timerRounds, setting } = state;
    const { round } = state.currentHeight;
    if (!(timer in timerRounds)) return;
    this.#timeoutTicks.set(`${timer} ${round}`, ticks);
    const earlierRound = round - Math.ceil(setting.voters.length / 3);
    if (ticks > (this.#timeoutTicks.get(`${timer} ${earlierRound}`) ?? 0)) return;
    this.#violations.fail(
      'TM15',
      `${self} waits no longer in round ${round} than in round ${earlierRound}`,
    );
  }
}

/** The proposal or vote signed by `self` that `effect` sends; `null` if it sends none. */
function statementIn(effect: TendermintEffect, self: ReplicaId): RoundStatement | null {
  if (effect.type !== 'send' || !('statement' in effect.message)) return null;
  const { body, signer } = effect.message.statement;
  return signer === self && body.kind !== 'CHECKPOINT' ? body : null;
}

const valueKeyOf = (body: RoundStatement): string =>
  `${body.digest} ${(body as Prevote).validRound}`;
