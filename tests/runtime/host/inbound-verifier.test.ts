/** An `InboundVerifier` checks messages before the host gets them, and no sender waits for another's signatures. */
import { describe, expect, test } from 'vitest';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { clientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed, Statement } from '#protocols/shared/kit/signatures/signed.ts';
import type { ReplicaInput } from '#runtime/host/environment.ts';
import { InboundVerifier } from '#runtime/host/inbound-verifier.ts';
import type { Verifier } from '#runtime/host/crypto/signer.ts';
import { replicaIdOf, peerId, selfId, thirdId } from './test-environment.ts';

interface Vote extends Statement {
  readonly of: string;
  readonly inner: readonly Signed[];
}

const signed = (of: string, ...inner: Signed[]): Signed<Vote> => ({
  body: { kind: 'VOTE', of, inner },
  signer: selfId,
  signature: 'good',
});
const bad = (of: string): Signed<Vote> => ({ ...signed(of), signature: 'bad' });
const request = (seq: number, signature = 'good'): SignedRequest => ({
  client: clientId(peerId, '00000001'),
  seq,
  ackedBelow: 1,
  command: { op: 'get', key: 'k' },
  proof: { key: 'k', signature },
});
const envelope = (from: MemberId, ...messages: unknown[]): ReplicaInput<unknown> => ({
  type: 'envelope',
  from,
  envelope: { cluster: 'c', incarnation: 1, lamport: 1, clock: [], steps: [], messages },
});
const nameOf = (statement: Signed): string => (statement as Signed<Vote>).body.of;

/** An `InboundVerifier` whose verifier answers on command, or at once. */
class VerifierFixture {
  readonly asked: string[] = [];
  readonly heard: string[] = [];
  readonly delivered: ReplicaInput<unknown>[] = [];
  readonly refusals: [MemberId, string][] = [];
  readonly inbound: InboundVerifier<unknown>;
  readonly #open: { readonly name: string; readonly answer: () => void }[] = [];

  constructor(speed: 'slow' | 'at once') {
    const verdict = (name: string, signature: string): boolean | Promise<boolean> => {
      this.asked.push(name);
      const good = signature === 'good';
      if (speed === 'at once') return good;
      return new Promise((resolve) => this.#open.push({ name, answer: () => resolve(good) }));
    };
    const verifier: Verifier = {
      verify: (statement) => verdict(nameOf(statement), statement.signature),
      verifyRequest: ({ seq, proof }) => verdict(`request ${seq}`, proof.signature),
    };
    this.inbound = new InboundVerifier<unknown>({
      verifier,
      deliver: (arrival) => this.delivered.push(arrival),
      refused: (from, why) => this.refusals.push([from, why]),
      relevanceOf: () => 'needed',
      onStatement: (statement) => this.heard.push(nameOf(statement)),
    });
  }

  /** Names of the pending verifications. */
  get open(): string[] {
    return this.#open.map(({ name }) => name);
  }

  /** The verifier finishes all verifications whose name starts with `prefix`. */
  async decide(prefix = ''): Promise<void> {
    const due = this.#open.filter(({ name }) => name.startsWith(prefix));
    for (const one of due) {
      this.#open.splice(this.#open.indexOf(one), 1);
      one.answer();
    }
    await new Promise((resolve) => setTimeout(resolve));
  }
}

describe('verifying', () => {
  const nested = () =>
    envelope(peerId, { deep: [signed('outer', signed('inner'))] }, signed('next'));

  test('finds every statement and proof, also nested ones, and reports each once before the host gets it', async () => {
    const fixture = new VerifierFixture('slow');
    fixture.inbound.receive(peerId, nested());
    expect(fixture.asked).toEqual(['outer', 'inner', 'next']);
    expect([fixture.heard, fixture.delivered]).toEqual([[], []]);
    await fixture.decide();
    expect(fixture.heard).toEqual(['outer', 'inner', 'next']);
    expect(fixture.delivered).toHaveLength(1);

    fixture.inbound.receive(peerId, envelope(peerId, { batch: [request(1), request(2)] }));
    expect(fixture.open).toEqual(['request 1', 'request 2']);
  });

  test('delivers within the call if it takes no time', () => {
    const fixture = new VerifierFixture('at once');
    fixture.inbound.receive(peerId, nested());
    expect(fixture.delivered).toHaveLength(1);
    expect(fixture.heard).toEqual(['outer', 'inner', 'next']);
  });

  test.each(['slow', 'at once'] as const)(
    'one bad signature, however deep, refuses the whole message, with a reason (%s)',
    async (speed) => {
      const fixture = new VerifierFixture(speed);
      fixture.inbound.receive(
        peerId,
        envelope(peerId, signed('good'), signed('outer', bad('inner'))),
      );
      await fixture.decide();
      fixture.inbound.receive(thirdId, {
        type: 'requests',
        requests: [request(1), request(2, 'bad')],
      });
      await fixture.decide();
      expect(fixture.delivered).toEqual([]);
      expect(fixture.heard).toEqual([]);
      expect(fixture.refusals).toEqual([
        [peerId, 'signature'],
        [thirdId, 'signature'],
      ]);
    },
  );

  test('stops at the first bad signature, so a message full of lies costs little', async () => {
    const fixture = new VerifierFixture('slow');
    const many = Array.from({ length: 100 }, (_, i) => bad(`lie ${i}`));
    fixture.inbound.receive(peerId, envelope(peerId, ...many));
    await fixture.decide();
    expect(fixture.asked).toHaveLength(limits.verifyingAtOnceMax);
    expect(fixture.refusals).toHaveLength(1);
  });

  test('without signatures, everything is accepted unchecked', () => {
    const delivered: ReplicaInput<unknown>[] = [];
    const inbound = new InboundVerifier<unknown>({
      verifier: null,
      deliver: (arrival) => delivered.push(arrival),
      refused: () => undefined,
      relevanceOf: () => 'needed',
      onStatement: null,
    });
    inbound.receive(peerId, envelope(peerId, bad('x')));
    expect(delivered).toHaveLength(1);
  });
});

describe('the order of each sender', () => {
  test('is kept during a slow verification, also for requests; other senders do not wait', async () => {
    const fixture = new VerifierFixture('slow');
    const first = envelope(peerId, signed('slow 1'));
    const second = envelope(peerId, signed('quick 2'));
    const third3: ReplicaInput<unknown> = { type: 'requests', requests: [request(3)] };
    const other = envelope(thirdId, signed('quick other'));
    fixture.inbound.receive(peerId, first);
    fixture.inbound.receive(peerId, second);
    fixture.inbound.receive(peerId, third3);
    fixture.inbound.receive(thirdId, other);
    await fixture.decide('quick');
    expect(fixture.delivered).toEqual([other]);
    await fixture.decide();
    await fixture.decide();
    await fixture.decide();
    expect(fixture.delivered).toEqual([other, first, second, third3]);
  });

  test('also holds for unsigned messages', async () => {
    const fixture = new VerifierFixture('slow');
    fixture.inbound.receive(peerId, envelope(peerId, signed('slow')));
    fixture.inbound.receive(peerId, envelope(peerId, { type: 'plain' }));
    expect(fixture.delivered).toEqual([]);
    await fixture.decide();
    expect(fixture.delivered).toHaveLength(2);
    fixture.inbound.receive(peerId, envelope(peerId, { type: 'plain' }));
    expect(fixture.delivered).toHaveLength(3);
  });

  test('a refused message delays nothing', async () => {
    const fixture = new VerifierFixture('slow');
    fixture.inbound.receive(peerId, envelope(peerId, bad('lie')));
    fixture.inbound.receive(peerId, envelope(peerId, signed('truth')));
    await fixture.decide();
    await fixture.decide();
    expect(fixture.delivered).toHaveLength(1);
  });
});

describe('[K11] a flood', () => {
  const flood = (fixture: VerifierFixture, arrivals: number, signatures: number): void => {
    for (let i = 0; i < arrivals; i++) {
      const many = Array.from({ length: signatures }, (_, k) => signed(`flood ${i}/${k}`));
      fixture.inbound.receive(peerId, envelope(peerId, ...many));
    }
  };

  test('a few messages are verified at a time, and no sender starves', async () => {
    const fixture = new VerifierFixture('slow');
    flood(fixture, 50, 100);
    expect(fixture.open).toHaveLength(limits.verifyingAtOnceMax);
    const honest = [4, 5, 6].map((n) => envelope(replicaIdOf(n), signed(`honest ${n}`)));
    for (const [i, arrival] of honest.entries())
      fixture.inbound.receive(replicaIdOf(4 + i), arrival);
    expect(fixture.open).toHaveLength(limits.verifyingAtOnceMax + 3);
    await fixture.decide('honest');
    expect(fixture.delivered).toEqual(honest);
  });

  test('the queue limits messages and signatures, and refuses more with a reason', async () => {
    for (const signatures of [1, 100]) {
      const fixture = new VerifierFixture('slow');
      flood(fixture, 2_000, signatures);
      const waiting = Math.min(
        limits.arrivalsVerifyingMax,
        Math.floor(limits.signaturesVerifyingMax / signatures),
      );
      expect(fixture.refusals).toHaveLength(2_000 - waiting - 1);
      expect(fixture.refusals[0]).toEqual([peerId, 'overload']);
    }
    const fixture = new VerifierFixture('slow');
    // A single message with more signatures than the limit is still accepted.
    flood(fixture, 2, limits.signaturesVerifyingMax + 1);
    expect(fixture.refusals).toEqual([]);
  });

  test('verified messages make room for more', async () => {
    const fixture = new VerifierFixture('slow');
    const size = limits.signaturesVerifyingMax / 8;
    flood(fixture, 9, size);
    while (fixture.delivered.length < 8) await fixture.decide();
    flood(fixture, 8, size);
    expect(fixture.refusals).toEqual([]);
    flood(fixture, 1, size);
    expect(fixture.refusals).toHaveLength(1);
  });

  test('the queue is empty at the end', async () => {
    const fixture = new VerifierFixture('slow');
    flood(fixture, 3, 1);
    for (let i = 0; i < 3; i++) await fixture.decide();
    expect(fixture.delivered).toHaveLength(3);
    flood(fixture, limits.arrivalsVerifyingMax, 8);
    expect(fixture.refusals).toEqual([]);
  });
});
