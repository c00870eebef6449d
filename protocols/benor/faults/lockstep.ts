/** Runs real replicas in lockstep, while an adversary chooses whose votes each of them receives. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { BenOrMessage, SignedMessage } from '../messages.ts';
import type { BenOrReplica } from '../replica.ts';

/** The order of senders whose votes reach the replica at `index`. `votes` has each replica's vote of this step. */
export type DeliveryOrder = (index: number, votes: readonly (Bit | null)[]) => readonly number[];

/** An adversarial delivery order: each replica first receives a vote that differs from its own, if there is one. */
export const splitVoteOrder: DeliveryOrder = (index, votes) => {
  const others = votes.map((_, i) => i).filter((i) => i !== index);
  const differing = others.find((i) => votes[i] !== votes[index]);
  return differing === undefined ? others : [differing, ...others.filter((i) => i !== differing)];
};

export class LockstepCluster {
  /** By replica index: the decision of each replica that has made one. */
  readonly decisions = new Map<number, { readonly value: Bit; readonly phase: number }>();
  readonly #voters: readonly ReplicaId[];
  readonly #replicas: readonly BenOrReplica[];
  readonly #flipCoin: (index: number) => number;
  /** By replica index: the messages of each replica, one for each step. */
  readonly #sentMessages: readonly SignedMessage[][];

  constructor(
    create: (context: ReplicaContext) => BenOrReplica,
    inputs: readonly Bit[],
    flip: (index: number) => number,
  ) {
    const voters = inputs.map((_, i) => `${i}`.padStart(32, '0') as ReplicaId);
    this.#voters = voters;
    const service = new Service();
    this.#replicas = voters.map((self) => create({ self, voters, timing: profiles.fast, service }));
    this.#flipCoin = flip;
    this.#sentMessages = voters.map(() => []);
    inputs.forEach((value, index) => {
      this.#step(index, { type: 'start', durable: new Map(), incarnation: 1 });
      this.#step(index, { type: 'operate', operation: { type: 'propose', instance: 1, value } });
    });
  }

  /** The votes of the coming step, by replica index. */
  get votes(): (Bit | null)[] {
    return this.#sentMessages.map((sent) => (sent.at(-1) as SignedMessage).statement.body.value);
  }

  get haveAllDecided(): boolean {
    return this.decisions.size === this.#replicas.length;
  }

  /** Delivers one step's votes to all replicas in the given order. A DECIDED arrives like a vote of the next step. */
  exchangeVotes(order: DeliveryOrder): void {
    const steps = this.#sentMessages.map(({ length }) => length - 1);
    const { votes } = this;
    steps.forEach((_, index) => {
      for (const sender of [index, ...order(index, votes)]) {
        this.#deliver(index, sender, steps[sender] as number);
      }
    });
  }

  /**
   * An adversarial schedule for three replicas that disagree. Two with different values run alone until their coin
   * flips are equal. Only then does the third take its steps, and the adversary knows the pair's value by now. If the
   * third has the opposite value, it receives a report of that value and keeps it. Otherwise it receives a report that
   * differs from its own, and flips its coin.
   */
  delayOneReplica(): void {
    const other = this.votes.findIndex((vote) => vote !== this.votes[0]);
    const pair = [0, other] as const;
    const third = 3 - other;
    const stepOf = (index: number): number =>
      (this.#sentMessages[index] as SignedMessage[]).length - 1;
    const deliverFrom = (index: number, from: number, step: number): void => {
      for (const sender of [index, from]) this.#deliver(index, sender, step);
    };
    do {
      const step = stepOf(0);
      deliverFrom(0, other, step);
      deliverFrom(other, 0, step);
    } while (stepOf(0) % 2 === 1 || this.votes[0] !== this.votes[other]);
    for (let step = stepOf(third); step < stepOf(0); step++) {
      const hasPairValue = (index: number) =>
        this.#sentMessages[index]?.[step]?.statement.body.value === this.votes[0];
      deliverFrom(third, pair.find((index) => !hasPairValue(index)) ?? 0, step);
    }
  }

  #deliver(index: number, sender: number, step: number): void {
    const from = this.#voters[sender] as ReplicaId;
    const message = this.#sentMessages[sender]?.[step] as SignedMessage;
    this.#step(index, { type: 'receive', from, message });
  }

  #step(index: number, event: Event<BenOrMessage>): void {
    for (const effect of this.#replicas[index]?.step(event) ?? []) {
      if (effect.type === 'send' && effect.message.type !== 'STATUS') {
        this.#sentMessages[index]?.push(effect.message);
      } else if (effect.type === 'ask') {
        this.#step(index, {
          type: 'answer',
          answer: { type: 'flipped', value: this.#flipCoin(index) },
        });
      } else if (effect.type === 'note' && effect.note.note === 'instanceDecided') {
        this.decisions.set(index, effect.note);
      }
    }
  }
}
