/** Statements are signed before they leave, and before the replica receives its own. */
import { describe, expect, test } from 'vitest';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import {
  notYetSigned,
  toBeSigned,
  type Signed,
  type Statement,
} from '#protocols/shared/kit/signatures/signed.ts';
import type { ReplicaInput } from '#runtime/host/environment.ts';
import type { Signer } from '#runtime/host/crypto/signer.ts';
import {
  peerId,
  selfId,
  thirdId,
  TestHostEnvironment,
  type ScriptedStep,
} from '../test-environment.ts';

interface Vote extends Statement {
  readonly of: string;
  readonly inner?: readonly Signed<Vote>[];
}
interface Message {
  readonly name: string;
  readonly statement?: Signed<Vote>;
  readonly batch?: readonly SignedRequest[];
}

const vote = (of: string, ...inner: Signed<Vote>[]): Vote => ({
  kind: 'VOTE',
  of,
  ...(inner.length > 0 ? { inner } : {}),
});
const signatureOf = (body: Vote) => `signed ${body.of}`;
const message = (name: string, statement = toBeSigned(selfId, vote(name))): Message => ({
  name,
  statement,
});
const send = (sent: Message, ...to: ReplicaId[]): Effect<Message, string> => ({
  type: 'send',
  to,
  message: sent,
});
const persist: Effect<Message, string> = {
  type: 'persist',
  writes: [{ type: 'put', key: 'a', value: 1 }],
};
const arrival = (name: string): ReplicaInput<Message> => ({
  type: 'envelope',
  from: peerId,
  envelope: {
    cluster: 'c',
    incarnation: 1,
    lamport: 1,
    clock: [],
    steps: [],
    messages: [{ name }],
  },
});

/** A world whose signer signs on command, or at once. */
class SigningFixture {
  readonly asked: string[] = [];
  readonly heard: string[] = [];
  readonly world: TestHostEnvironment<Message>;
  readonly #open: (() => void)[] = [];
  #fails = false;

  constructor(effects: readonly Effect<Message, string>[], speed: 'slow' | 'at once' = 'slow') {
    const script: ScriptedStep<Message> = (event) =>
      event.type === 'receive' && event.message.name === 'go' ? effects : [];
    const signed = <B extends Statement>(body: B): Signed<B> => ({
      body,
      signer: selfId,
      signature: signatureOf(body as unknown as Vote),
    });
    const signer: Signer = {
      self: selfId,
      sign: (body) => {
        this.asked.push((body as unknown as Vote).of);
        if (speed === 'at once') return signed(body);
        return new Promise((resolve, reject) => {
          const finish = () => (this.#fails ? reject(new Error('no key')) : resolve(signed(body)));
          this.#open.push(finish);
        });
      },
      signRequest: () => {
        throw new Error('a replica signs no requests');
      },
    };
    this.world = new TestHostEnvironment<Message>(script, {
      signer,
      onStatement: ({ body, signature }) => this.heard.push(`${(body as Vote).of}: ${signature}`),
      format: ({ name, statement }) => `${name} ${statement?.signature ?? ''}`.trim(),
    }).start();
    this.world.host.receive(arrival('go'));
  }

  /** The signer finishes all pending signatures. */
  async signed(): Promise<void> {
    for (const finish of this.#open.splice(0)) finish();
    await new Promise((resolve) => setTimeout(resolve));
  }

  fail(): Promise<void> {
    this.#fails = true;
    return this.signed();
  }

  get received(): string[] {
    return this.world.events.flatMap((event) => {
      if (event.type !== 'receive') return [];
      const { name, statement } = event.message;
      return [`${name} ${statement?.signature ?? ''}`.trim()];
    });
  }
}

describe('signing and the disk', () => {
  const effects = [send(message('early'), peerId), persist, send(message('late'), peerId)];

  test('[K2] work in parallel: early messages wait only for their signatures, late ones for both', async () => {
    const it = new SigningFixture(effects);
    expect(it.asked).toEqual(['early', 'late']);
    expect(it.world.log).toEqual(['write a']);
    await it.signed();
    expect(it.world.log).toEqual(['write a', '2: early signed early']);
    it.world.written();
    expect(it.world.log.slice(2)).toEqual(['2: late signed late']);
  });

  test('[K2] whichever finishes first, the order is kept, and nothing leaves unsigned', async () => {
    const it = new SigningFixture(effects);
    it.world.written();
    expect(it.world.log).toEqual(['write a']);
    await it.signed();
    expect(it.world.log).toEqual(['write a', '2: early signed early', '2: late signed late']);
  });

  test('a signer that takes no time changes nothing else', () => {
    const it = new SigningFixture(effects, 'at once');
    expect(it.world.log).toEqual(['2: early signed early', 'write a']);
    it.world.written();
    expect(it.world.log.slice(2)).toEqual(['2: late signed late']);
  });

  test('the next turn begins when disk and signer are done', async () => {
    const it = new SigningFixture(effects);
    it.world.host.receive(arrival('next'));
    it.world.written();
    expect(it.received).toEqual(['go']);
    await it.signed();
    expect(it.received).toEqual(['go', 'next']);
  });

  test('a signer that fails halts the replica visibly, and nothing leaves', async () => {
    const it = new SigningFixture(effects);
    it.world.written();
    await it.fail();
    it.world.host.receive(arrival('next'));
    expect(it.world.why).toContain('no key');
    expect(it.world.log).toEqual(['write a']);
    expect(it.received).toEqual(['go']);
  });
});

describe('a replica’s message to itself', () => {
  test('[K4] arrives signed, before the inbox, and after the write is durable', async () => {
    const it = new SigningFixture([persist, send(message('mine'), selfId, peerId)]);
    it.world.host.receive(arrival('next'));
    await it.signed();
    expect(it.received).toEqual(['go']);
    it.world.written();
    expect(it.received).toEqual(['go', 'mine signed mine', 'next']);
  });

  test('arrives signed and in order if there is no write', async () => {
    const plain: Message = { name: 'plain' };
    const it = new SigningFixture([send(message('mine'), selfId), send(plain, selfId)]);
    expect(it.received).toEqual(['go']);
    await it.signed();
    expect(it.received).toEqual(['go', 'mine signed mine', 'plain']);
  });

  test('arrives within the turn if signing takes no time', () => {
    const it = new SigningFixture([send(message('mine'), selfId)], 'at once');
    expect(it.received).toEqual(['go', 'mine signed mine']);
  });
});

test('[V1] the listener gets only statements that really left', async () => {
  const mine = message('mine', toBeSigned(selfId, vote('mine')));
  const it = new SigningFixture([persist, send(mine, peerId)], 'at once');
  expect(it.heard).toEqual([]);
  it.world.written();
  expect(it.heard).toEqual(['mine: signed mine']);
});

describe('signing', () => {
  test('signs inner statements first: the outer signature covers them', async () => {
    const first = toBeSigned(selfId, vote('first'));
    const second = toBeSigned(selfId, vote('second'));
    const foreign = { body: vote('foreign'), signer: thirdId, signature: 'theirs' };
    const outer = toBeSigned(selfId, vote('outer', first, foreign, second));
    const it = new SigningFixture([send(message('all', outer), peerId)]);
    expect(it.asked).toEqual(['first', 'second']);
    await it.signed();
    expect(it.asked).toEqual(['first', 'second', 'outer']);
    await it.signed();
    const signatures = it.world.sent[0]?.statement?.body.inner?.map(({ signature }) => signature);
    expect(signatures).toEqual(['signed first', 'theirs', 'signed second']);
    expect(it.heard).toEqual([
      'outer: signed outer',
      'first: signed first',
      'second: signed second',
    ]);
    // The core's own objects are unchanged.
    expect([outer, first, second].map(({ signature }) => signature)).toEqual(
      Array(3).fill(notYetSigned),
    );
    expect(outer.body.inner?.[0]).toBe(first);
  });

  test.each(['slow', 'at once'] as const)(
    'signs a statement once, even for several receivers or messages (%s)',
    async (speed) => {
      const shared = message('shared');
      const again: Message = { ...shared, name: 'again' };
      const effects = [send(shared, peerId), send(shared, thirdId), send(again, peerId, thirdId)];
      const it = new SigningFixture(effects, speed);
      await it.signed();
      expect(it.asked).toEqual(['shared']);
      expect(it.world.log).toEqual(['2+3: shared signed shared again signed shared']);
    },
  );

  test('passes on unsigned messages and statements of others as the same object', () => {
    const proof = { key: 'k', signature: 's' };
    const request = { client: 'c', seq: 1, ackedBelow: 1, command: { op: 'get', key: 'k' }, proof };
    const passedOn: Message = {
      name: 'passed on',
      statement: { body: vote('foreign'), signer: thirdId, signature: 'theirs' },
      batch: [request as unknown as SignedRequest],
    };
    const it = new SigningFixture([send(passedOn, peerId)]);
    expect(it.world.sent[0]).toBe(passedOn);
    expect(it.asked).toEqual([]);
  });

  test('never signs in the name of another replica', () => {
    const inOthersName = message('forged', toBeSigned(thirdId, vote('forged')));
    expect(() => new SigningFixture([send(inOthersName, peerId)])).toThrow(thirdId);
    const nested = message(
      'outer',
      toBeSigned(selfId, vote('outer', toBeSigned(thirdId, vote('forged')))),
    );
    expect(() => new SigningFixture([send(nested, peerId)])).toThrow(thirdId);
  });
});
