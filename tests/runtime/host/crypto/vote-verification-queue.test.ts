/**
 * Votes in the `InboundVerifier`: only as many are verified as the replica needs, and a false vote never blocks a true
 * one.
 */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type {
  Signed,
  Statement,
  SignatureStatus,
} from '#protocols/shared/kit/signatures/signed.ts';
import type { ReplicaInput } from '#runtime/host/environment.ts';
import { InboundVerifier } from '#runtime/host/inbound-verifier.ts';
import { replicaIdOf } from '../test-environment.ts';

interface Ballot extends Statement {
  readonly on: string;
}
interface Message {
  readonly vote: Signed<Ballot>;
}

const vote = (i: number, on = 'a', signature = 'good'): Message => ({
  vote: { body: { kind: 'VOTE', on }, signer: replicaIdOf(i), signature },
});
const envelope = (from: MemberId, ...messages: unknown[]): ReplicaInput<unknown> => ({
  type: 'envelope',
  from,
  envelope: { cluster: 'c', incarnation: 1, lamport: 1, clock: [], steps: [], messages },
});

/** A replica that needs `quorum` votes for each decision, behind its host's checks. */
class QuorumFixture {
  readonly asked: MemberId[] = [];
  readonly heard: [MemberId, SignatureStatus][] = [];
  readonly refusals: MemberId[] = [];
  /** The voters that the replica has counted, by decision. */
  readonly counted = new Map<string, Set<MemberId>>();
  readonly unverified: MemberId[] = [];
  readonly inbound: InboundVerifier<unknown>;
  quorum = 2;
  /** Whether the replica is busy, for example because its disk writes. */
  isBusy = false;
  #inbox: ReplicaInput<unknown>[] = [];
  #open: (() => void)[] = [];
  readonly speed: 'slow' | 'at once';

  constructor(speed: 'slow' | 'at once') {
    this.speed = speed;
    this.inbound = new InboundVerifier<unknown>({
      verifier: {
        verify: ({ signer, signature }) => {
          this.asked.push(signer);
          if (speed === 'at once') return signature === 'good';
          return new Promise((resolve) => this.#open.push(() => resolve(signature === 'good')));
        },
        verifyRequest: () => true,
      },
      deliver: (arrival) => {
        this.#inbox.push(arrival);
        if (!this.isBusy) this.turn();
      },
      refused: (from) => this.refusals.push(from),
      relevanceOf: (message) => {
        const { on } = (message as Message).vote.body;
        if (on === 'anything') return 'needed';
        const votesNeeded = this.quorum - (this.counted.get(on)?.size ?? 0);
        return votesNeeded > 0 ? { tallyKey: on, votesNeeded } : 'settled';
      },
      onStatement: (statement, status) => this.heard.push([statement.signer, status]),
    });
  }

  come(...messages: Message[]): void {
    for (const message of messages) {
      const from = message.vote.signer;
      this.inbound.receive(from, envelope(from, message));
    }
  }

  turn(): void {
    for (const arrival of this.#inbox.splice(0)) this.#count(arrival);
    this.inbound.turnEnded();
  }

  /** Finishes all verifications, including new ones. */
  async decide(): Promise<void> {
    do {
      for (const answer of this.#open.splice(0)) answer();
      await new Promise((resolve) => setTimeout(resolve));
    } while (this.#open.length > 0);
  }

  #count(arrival: ReplicaInput<unknown>): void {
    if (!('envelope' in arrival)) return;
    for (const message of arrival.envelope.messages) {
      const { body, signer } = (message as Message).vote;
      if (arrival.type === 'unverified') this.unverified.push(signer);
      else this.counted.set(body.on, (this.counted.get(body.on) ?? new Set()).add(signer));
    }
  }
}

const speeds = ['slow', 'at once'] as const;

describe.each(speeds)('of equal votes (%s)', (speed) => {
  test('only as many are verified as needed; the rest is delivered as unverified', async () => {
    const fixture = new QuorumFixture(speed);
    fixture.come(...[1, 2, 3, 4].map((i) => vote(i)));
    await fixture.decide();
    expect(fixture.asked).toEqual([replicaIdOf(1), replicaIdOf(2)]);
    expect([...(fixture.counted.get('a') ?? [])]).toEqual([replicaIdOf(1), replicaIdOf(2)]);
    expect(fixture.unverified).toEqual([replicaIdOf(3), replicaIdOf(4)]);
    expect(fixture.heard).toEqual([
      [replicaIdOf(1), 'verified'],
      [replicaIdOf(2), 'verified'],
      [replicaIdOf(3), 'unverified'],
      [replicaIdOf(4), 'unverified'],
    ]);
    fixture.come(vote(5));
    await fixture.decide();
    expect(fixture.asked).toHaveLength(2);
    expect(fixture.unverified).toEqual([replicaIdOf(3), replicaIdOf(4), replicaIdOf(5)]);
  });

  test('votes for other decisions are counted separately', async () => {
    const fixture = new QuorumFixture(speed);
    fixture.come(vote(1, 'a'), vote(2, 'b'), vote(3, 'a'), vote(4, 'b'), vote(5, 'a'));
    await fixture.decide();
    expect(fixture.asked).toEqual([1, 2, 3, 4].map(replicaIdOf));
    expect(fixture.unverified).toEqual([replicaIdOf(5)]);
  });

  test('a false vote is replaced by the next, until there are enough', async () => {
    const fixture = new QuorumFixture(speed);
    fixture.come(vote(1, 'a', 'bad'), vote(2), vote(3, 'a', 'bad'), vote(4), vote(5), vote(6));
    await fixture.decide();
    expect(fixture.counted.get('a')).toEqual(new Set([replicaIdOf(2), replicaIdOf(4)]));
    expect(fixture.refusals).toEqual([replicaIdOf(1), replicaIdOf(3)]);
    expect(fixture.unverified).toEqual([replicaIdOf(5), replicaIdOf(6)]);
  });

  test('[K11] liars with endless false votes cannot prevent a quorum', async () => {
    const fixture = new QuorumFixture(speed);
    fixture.quorum = 5;
    for (let round = 0; round < 20; round++) {
      for (let k = 0; k < 10; k++) fixture.come(vote(6, 'a', 'bad'), vote(7, 'a', 'bad'));
      if (round < 5) fixture.come(vote(round + 1));
      await fixture.decide();
    }
    expect(fixture.counted.get('a')).toEqual(new Set([1, 2, 3, 4, 5].map(replicaIdOf)));
    expect(new Set(fixture.refusals)).toEqual(new Set([replicaIdOf(6), replicaIdOf(7)]));
  });

  test('not all votes are verified while the replica is busy', async () => {
    const fixture = new QuorumFixture(speed);
    fixture.isBusy = true;
    fixture.come(...[1, 2, 3, 4].map((i) => vote(i)));
    await fixture.decide();
    expect(fixture.asked).toEqual([replicaIdOf(1), replicaIdOf(2)]);
    fixture.turn();
    await fixture.decide();
    fixture.turn();
    expect(fixture.unverified).toEqual([replicaIdOf(3), replicaIdOf(4)]);
  });

  test('waiting votes are verified if the replica needs more', async () => {
    const fixture = new QuorumFixture(speed);
    fixture.isBusy = true;
    fixture.come(...[1, 2, 3, 4].map((i) => vote(i)));
    await fixture.decide();
    fixture.quorum = 3;
    fixture.turn();
    await fixture.decide();
    expect(fixture.asked).toEqual([1, 2, 3].map(replicaIdOf));
  });

  test('a repeated vote is counted once', async () => {
    const fixture = new QuorumFixture(speed);
    fixture.isBusy = true;
    fixture.come(vote(1), vote(1), vote(1), vote(2));
    await fixture.decide();
    fixture.turn();
    expect(fixture.counted.get('a')).toEqual(new Set([replicaIdOf(1), replicaIdOf(2)]));
  });

  test('[K9] votes that another replica passes on are always verified', async () => {
    const fixture = new QuorumFixture(speed);
    fixture.come(vote(1), vote(2));
    await fixture.decide();
    fixture.inbound.receive(replicaIdOf(3), envelope(replicaIdOf(3), vote(4)));
    await fixture.decide();
    expect(fixture.asked).toEqual([1, 2, 4].map(replicaIdOf));
    expect(fixture.unverified).toEqual([]);
  });
});

describe('votes in one envelope', () => {
  test('overtake its other messages, and earlier ones of their sender', async () => {
    const fixture = new QuorumFixture('slow');
    fixture.come(vote(1, 'anything'));
    fixture.inbound.receive(replicaIdOf(1), envelope(replicaIdOf(1), vote(1, 'anything'), vote(1)));
    expect(fixture.asked).toHaveLength(2);
    await fixture.decide();
    expect(fixture.counted.get('a')).toEqual(new Set([replicaIdOf(1)]));
    expect(fixture.asked).toHaveLength(3);
  });

  test('[K11] are verified a few at a time; a sender of more has to wait', async () => {
    const fixture = new QuorumFixture('slow');
    const many = Array.from({ length: 100 }, (_, k) => vote(1, `thing ${k}`));
    fixture.inbound.receive(replicaIdOf(1), envelope(replicaIdOf(1), ...many));
    expect(fixture.asked.length).toBeLessThanOrEqual(2 * limits.verifyingAtOnceMax);
    await fixture.decide();
    expect(fixture.counted.size).toBe(100);
  });
});
