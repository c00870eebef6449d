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
import type { Arrival } from '#runtime/host/environment.ts';
import { Intake } from '#runtime/host/intake.ts';
import { id } from './world.ts';

interface Ballot extends Statement {
  readonly on: string;
}
interface Message {
  readonly vote: Signed<Ballot>;
}

const vote = (i: number, on = 'a', signature = 'good'): Message => ({
  vote: { body: { kind: 'VOTE', on }, signer: id(i), signature },
});
const envelope = (from: MemberId, ...messages: unknown[]): Arrival<unknown> => ({
  type: 'envelope',
  from,
  envelope: { cluster: 'c', incarnation: 1, lamport: 1, clock: [], messages },
});

/** A replica that needs `quorum` votes for each decision, behind its host's checks. */
class Booth {
  readonly asked: MemberId[] = [];
  readonly heard: [MemberId, SignatureStatus][] = [];
  readonly refusals: MemberId[] = [];
  /** The voters that the replica has counted, by decision. */
  readonly counted = new Map<string, Set<MemberId>>();
  readonly unverified: MemberId[] = [];
  readonly intake: Intake<unknown>;
  quorum = 2;
  /** Whether the replica is busy, for example because its disk writes. */
  isBusy = false;
  #inbox: Arrival<unknown>[] = [];
  #open: (() => void)[] = [];

  constructor(readonly speed: 'slow' | 'at once') {
    this.intake = new Intake<unknown>({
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
        const wanted = this.quorum - (this.counted.get(on)?.size ?? 0);
        return wanted > 0 ? { countsFor: on, wanted } : 'settled';
      },
      watch: (statement, standing) => this.heard.push([statement.signer, standing]),
    });
  }

  come(...messages: Message[]): void {
    for (const message of messages) {
      const from = message.vote.signer;
      this.intake.receive(from, envelope(from, message));
    }
  }

  turn(): void {
    for (const arrival of this.#inbox.splice(0)) this.#count(arrival);
    this.intake.turnEnded();
  }

  /** Finishes all verifications, including new ones. */
  async decide(): Promise<void> {
    do {
      for (const answer of this.#open.splice(0)) answer();
      await new Promise((resolve) => setTimeout(resolve));
    } while (this.#open.length > 0);
  }

  #count(arrival: Arrival<unknown>): void {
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
    const booth = new Booth(speed);
    booth.come(...[1, 2, 3, 4].map((i) => vote(i)));
    await booth.decide();
    expect(booth.asked).toEqual([id(1), id(2)]);
    expect([...(booth.counted.get('a') ?? [])]).toEqual([id(1), id(2)]);
    expect(booth.unverified).toEqual([id(3), id(4)]);
    expect(booth.heard).toEqual([
      [id(1), 'verified'],
      [id(2), 'verified'],
      [id(3), 'unverified'],
      [id(4), 'unverified'],
    ]);
    booth.come(vote(5));
    await booth.decide();
    expect(booth.asked).toHaveLength(2);
    expect(booth.unverified).toEqual([id(3), id(4), id(5)]);
  });

  test('votes for other decisions are counted separately', async () => {
    const booth = new Booth(speed);
    booth.come(vote(1, 'a'), vote(2, 'b'), vote(3, 'a'), vote(4, 'b'), vote(5, 'a'));
    await booth.decide();
    expect(booth.asked).toEqual([1, 2, 3, 4].map(id));
    expect(booth.unverified).toEqual([id(5)]);
  });

  test('a false vote is replaced by the next, until there are enough', async () => {
    const booth = new Booth(speed);
    booth.come(vote(1, 'a', 'bad'), vote(2), vote(3, 'a', 'bad'), vote(4), vote(5), vote(6));
    await booth.decide();
    expect(booth.counted.get('a')).toEqual(new Set([id(2), id(4)]));
    expect(booth.refusals).toEqual([id(1), id(3)]);
    expect(booth.unverified).toEqual([id(5), id(6)]);
  });

  test('[K11] liars with endless false votes cannot prevent a quorum', async () => {
    const booth = new Booth(speed);
    booth.quorum = 5;
    for (let round = 0; round < 20; round++) {
      for (let k = 0; k < 10; k++) booth.come(vote(6, 'a', 'bad'), vote(7, 'a', 'bad'));
      if (round < 5) booth.come(vote(round + 1));
      await booth.decide();
    }
    expect(booth.counted.get('a')).toEqual(new Set([1, 2, 3, 4, 5].map(id)));
    expect(new Set(booth.refusals)).toEqual(new Set([id(6), id(7)]));
  });

  test('not all votes are verified while the replica is busy', async () => {
    const booth = new Booth(speed);
    booth.isBusy = true;
    booth.come(...[1, 2, 3, 4].map((i) => vote(i)));
    await booth.decide();
    expect(booth.asked).toEqual([id(1), id(2)]);
    booth.turn();
    await booth.decide();
    booth.turn();
    expect(booth.unverified).toEqual([id(3), id(4)]);
  });

  test('waiting votes are verified if the replica needs more', async () => {
    const booth = new Booth(speed);
    booth.isBusy = true;
    booth.come(...[1, 2, 3, 4].map((i) => vote(i)));
    await booth.decide();
    booth.quorum = 3;
    booth.turn();
    await booth.decide();
    expect(booth.asked).toEqual([1, 2, 3].map(id));
  });

  test('a repeated vote is counted once', async () => {
    const booth = new Booth(speed);
    booth.isBusy = true;
    booth.come(vote(1), vote(1), vote(1), vote(2));
    await booth.decide();
    booth.turn();
    expect(booth.counted.get('a')).toEqual(new Set([id(1), id(2)]));
  });

  test('[K9] votes that another replica passes on are always verified', async () => {
    const booth = new Booth(speed);
    booth.come(vote(1), vote(2));
    await booth.decide();
    booth.intake.receive(id(3), envelope(id(3), vote(4)));
    await booth.decide();
    expect(booth.asked).toEqual([1, 2, 4].map(id));
    expect(booth.unverified).toEqual([]);
  });
});

describe('votes in one envelope', () => {
  test('overtake its other messages, and earlier ones of their sender', async () => {
    const booth = new Booth('slow');
    booth.come(vote(1, 'anything'));
    booth.intake.receive(id(1), envelope(id(1), vote(1, 'anything'), vote(1)));
    expect(booth.asked).toHaveLength(2);
    await booth.decide();
    expect(booth.counted.get('a')).toEqual(new Set([id(1)]));
    expect(booth.asked).toHaveLength(3);
  });

  test('[K11] are verified a few at a time; a sender of more has to wait', async () => {
    const booth = new Booth('slow');
    const many = Array.from({ length: 100 }, (_, k) => vote(1, `thing ${k}`));
    booth.intake.receive(id(1), envelope(id(1), ...many));
    expect(booth.asked.length).toBeLessThanOrEqual(2 * limits.verifyingAtOnceMax);
    await booth.decide();
    expect(booth.counted.size).toBe(100);
  });
});
