/**
 * Checks liveness after GST (TMI10). Every honest message arrives before its timeout, but the adversary chooses the
 * order and controls one replica of four. In each round it completes the proof of lock at one replica only, which is not
 * the next proposer. Unless the others learn of that lock in time, its holder refuses the next proposal, and the
 * adversary can do the same again.
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { TestHarness } from '#protocols/shared/checking/harness.ts';
import { findLasso } from '#protocols/shared/checking/lasso.ts';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { clientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event, Replica } from '#protocols/shared/contract/replica.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import type { TendermintNote } from '../events.ts';
import type { TendermintMessage } from '../messages.ts';
import { prevoteFor } from '../rules.ts';
import type { Step, TendermintState } from '../state.ts';

type ReplicaFactory = TestHarness<TendermintMessage, TendermintState, TendermintNote>['create'];

interface Packet {
  readonly from: number;
  readonly to: number;
  readonly message: TendermintMessage;
}

const voters = [0, 1, 2, 3].map((i) => i.toString(16).padStart(32, '0') as ReplicaId);
const liarSeat = 3;
const honestSeats = [0, 1, 2];

/** The request that must be decided. All replicas know it from the start. */
const request: SignedRequest = {
  client: clientId(voters[0] as ReplicaId, '00000001'),
  seq: 1,
  ackedBelow: 1,
  command: { op: 'put', key: 'x', value: '1' },
  proof: { key: '', signature: '' },
};

/** The most rounds to play. A livelock repeats after one rotation of proposers, or a few. */
const roundsMax = 64;

/** Whether the adversary can stop replicas made by `create` from ever deciding. */
export function findLivelock(create: ReplicaFactory): Violation | null {
  const adversary = new Adversary(create);
  const lasso = findLasso(() => adversary.playRound(), roundsMax);
  if (!lasso) return null;
  const text = `after ${lasso.stem} rounds the same ${lasso.loop} repeat for ever: every honest message arrives in time, but a request stays undecided`;
  return { id: 'TMI10', text };
}

export class Adversary {
  /** The rounds played. */
  round = 0;
  readonly #replicas: readonly Replica<TendermintMessage, TendermintState, TendermintNote>[];
  /** The packets in flight, oldest first. */
  readonly #packets: Packet[] = [];

  constructor(create: ReplicaFactory) {
    this.#replicas = voters.map((self) =>
      create(
        { self, voters, timing: profiles.fast, service: new Service() },
        { every: 0, kept: 0 },
      ),
    );
    for (const i of voters.keys()) {
      this.#step(i, { type: 'start', durable: new Map(), incarnation: 1 });
      this.#step(i, { type: 'request', requests: [request] });
    }
  }

  /** Plays one round. Returns the resulting state as text, to detect a loop; `null` if an honest replica has decided. */
  playRound(): string | null {
    const round = this.round++;
    const proposer = round % voters.length;
    const witness = (proposer + 2) % honestSeats.length;
    const hasType = ({ message }: Packet, kind: string): boolean => message.type === kind;
    // One replica gets the proposal too late: in round 0, and whenever the liar proposes.
    let lateReceiver: number | null = null;
    if (round === 0) lateReceiver = 1;
    if (proposer === liarSeat) lateReceiver = 0;
    const isLate = (packet: Packet): boolean =>
      hasType(packet, 'PROPOSAL') && packet.to === lateReceiver;
    this.#deliver((packet) => !hasType(packet, 'PRECOMMIT') && !isLate(packet));
    this.#expireTimers('propose', round);
    this.#deliver((packet) => !hasType(packet, 'PRECOMMIT'));

    const self = voters[liarSeat] as ReplicaId;
    const proposal = this.#stateOf(witness).currentHeight.rounds.get(round)?.proposal?.body;
    if (proposal) {
      const message = {
        type: 'PREVOTE',
        statement: toBeSigned(self, prevoteFor(proposal)),
      } as const;
      this.#packets.push(
        { from: liarSeat, to: witness, message },
        { from: liarSeat, to: liarSeat, message },
      );
    }
    this.#deliver((packet) => !hasType(packet, 'PRECOMMIT'));
    this.#expireTimers('prevote', round);

    const statement = toBeSigned(self, {
      kind: 'PRECOMMIT',
      height: 1,
      round,
      digest: null,
    } as const);
    for (const to of voters.keys()) {
      this.#packets.push({
        from: liarSeat,
        to,
        message: { type: 'PRECOMMIT', statement, proof: [] },
      });
    }
    // The witness's messages arrive last. Messages of the next round are held back until that round.
    const isDue = ({ message }: Packet): boolean => {
      if (!('statement' in message) || message.type === 'CHECKPOINT') return true;
      return message.statement.body.round <= round;
    };
    this.#deliver((packet) => isDue(packet) && packet.from !== witness);
    this.#deliver(isDue);
    this.#expireTimers('precommit', round);
    return honestSeats.some((i) => this.#stateOf(i).executed > 0) ? null : this.#fingerprint();
  }

  #expireTimers(timer: Step, round: number): void {
    for (const i of voters.keys()) {
      if (this.#stateOf(i).timerRounds[timer] === round) this.#step(i, { type: 'timeout', timer });
    }
  }

  #stateOf(i: number): Readonly<TendermintState> {
    return this.#replicas[i]?.state as TendermintState;
  }

  /** Delivers all packets that match the filter, including those sent in response. */
  #deliver(filter: (packet: Packet) => boolean): void {
    for (;;) {
      const next = this.#packets.findIndex(filter);
      if (next < 0) return;
      const [{ from, to, message }] = this.#packets.splice(next, 1) as [Packet];
      this.#step(to, { type: 'receive', from: voters[from] as ReplicaId, message });
    }
  }

  /** The liar's replica only proposes: the adversary casts its votes. */
  #step(from: number, event: Event<TendermintMessage>): void {
    for (const effect of this.#replicas[from]?.step(event) ?? []) {
      if (effect.type !== 'send') continue;
      const { message } = effect;
      if (from === liarSeat && message.type !== 'PROPOSAL') continue;
      for (const id of effect.to) this.#packets.push({ from, to: voters.indexOf(id), message });
    }
  }

  /** The cluster's state as text, with rounds relative to the current one, so that a repetition can be detected. */
  #fingerprint(): string {
    const replicaStates = [...voters.keys()].map((i) => {
      const { round, locked, valid, said } = this.#stateOf(i).currentHeight;
      const rounds = [round, locked?.round, valid?.round, said.PROPOSAL?.validRound];
      return rounds.map((absolute) =>
        typeof absolute === 'number' ? absolute - this.round : null,
      );
    });
    return JSON.stringify([this.round % voters.length, replicaStates]);
  }
}
