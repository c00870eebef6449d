/** G19 to G21, the lies that need no forged signature: what they send, and that every protocol that signs survives them. */
import { describe, expect, test } from 'vitest';
import type { LiarContext } from '#protocols/shared/checking/behaviour.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { notYetSigned } from '#protocols/shared/kit/signatures/signed.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import { createReplica } from '#protocols/pbft/replica.ts';
import * as pbftRules from '#protocols/pbft/rules.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { runSeed, type SeedRunOptions } from '#runtime/simulator/run.ts';
import { harnessOf } from '../../fixtures/harnesses.ts';
import { sampleProtocols } from '../../fixtures/protocol-rows.ts';
import { r, roster } from '../../fixtures/ids.ts';
import { batch, signed } from '../../pbft/statements.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { smallestClusterForOneLiar } from '../../../runtime/simulator/checked-runs.ts';
import { harnessWithOnlyLie } from '../../../runtime/simulator/every-lie.ts';

const lies = ['G19', 'G20', 'G21'];
const vote = (by: number) => signed(r(by), { kind: 'VOTE', view: 7 });

/** Replica 0 of four tells lie `what`. Returns what it sends for an event, if an honest replica sent `honest`. */
function telling(what: string) {
  const kind = harnessOf('pbft').behaviours.find(({ id }) => id === what);
  const liar = { self: r(0), voters: roster(4) } as unknown as LiarContext<
    unknown,
    unknown,
    unknown
  >;
  const lie = kind?.begin({ what, to: null, with: [], when: null }, liar);
  return (event: Event<unknown>, ...honest: unknown[]): unknown[] => {
    const effects = honest.map((message): Effect<unknown, unknown> => {
      return { type: 'send', to: [r(1)], message };
    });
    return (lie?.(event, () => effects) ?? []).flatMap((e) =>
      e.type === 'send' ? [e.message] : [],
    );
  };
}

const tick = { type: 'timeout', timer: 'any' } as const;
const heard = (message: unknown) => ({ type: 'receive', from: r(2), message }) as const;

describe('[G19]', () => {
  const message = {
    type: 'A',
    n: 5,
    asks: true,
    inner: { votes: [vote(1), vote(2)] },
    batch: batch(1),
  };
  const tell = telling('G19');
  tell(heard({ ...message, type: 'B' }));
  tell(heard({ ...message, batch: batch(2) }));
  const sent = Array.from({ length: 80 }, () => tell(tick, message));

  test.each<[string, object]>([
    ['a number one higher', { n: 6 }],
    ['a number one lower', { n: 4 }],
    ['a flag', { asks: false }],
    ['a list that is one short', { inner: { votes: [vote(2)] } }],
    ['a list with one signer twice', { inner: { votes: [vote(1), vote(1)] } }],
    ['the batch of another message', { batch: batch(2) }],
    ['the type of a message with the same fields', { type: 'B' }],
  ])('changes one part: %s', (_what, change) => {
    expect(sent.flat()).toContainEqual({ ...message, ...change });
  });

  test('changes nothing that is signed', () => {
    const messages = sent.flat() as (typeof message)[];
    for (const one of nonEmpty(messages.flatMap(({ inner }) => inner.votes))) {
      expect([vote(1), vote(2)]).toContainEqual(one);
    }
    for (const one of nonEmpty(messages.flatMap((each) => each.batch))) {
      expect([...batch(1), ...batch(2)]).toContainEqual(one);
    }
  });

  test('sends the true message after every other false one', () => {
    expect(sent.slice(0, 2).map((all) => all.indexOf(message))).toEqual([1, -1]);
  });
});

test('[G20] passes on what it receives, as it is and changed, and stops while it has nothing to say itself', () => {
  const tell = telling('G20');
  const message = { type: 'A', statement: vote(2), n: 5 };
  const copies = [1, 2, 3].map(() => tell(heard(message)));
  expect(copies).toEqual([[message], [{ ...message, n: 6 }], []]);
  expect(tell(heard(message), 'own')).toEqual([message, 'own']);
});

test('[G21] signs the statement of another itself, and keeps its share', () => {
  const statement = { ...vote(2), share: 'theirs' };
  expect(telling('G21')(heard({ type: 'A', statement }))).toEqual([
    { type: 'A', statement: { ...statement, signer: r(0), signature: notYetSigned } },
  ]);
});

describe.each(protocolNames)('%s', (name) => {
  const harness = harnessOf(name);
  const { signed: signs } = protocolNamed(name);

  test('has these lies on its menu if it signs, and only then', () => {
    const ids = harness.behaviours.map(({ id }) => id).filter((id) => lies.includes(id));
    expect(ids).toEqual(signs ? lies : []);
  });

  test.each(signs && sampleProtocols(protocolNames).includes(name) ? lies : [])(
    '[%s] [V1] the lie is told, does no harm and frames nobody',
    (what) => {
      const { nodes, switches } = present(smallestClusterForOneLiar(harness));
      const [kind] = harnessWithOnlyLie(what, harness).behaviours;
      const toldMin = bySuiteSize({ quick: 10, full: 100 });
      let told = 0;
      for (let seed = 1; seed <= 20 && told < toldMin; seed++) {
        const options: SeedRunOptions = {
          seed,
          nodes,
          switches,
          mode: 'liveness',
          eventsMax: 800,
          liars: 1,
        };
        const {
          violation,
          forensics,
          lies: counts,
        } = runSeed({ harness: harnessWithOnlyLie(what, harness) }, options);
        expect(violation, `seed ${seed}`).toBeNull();
        expect(present(forensics).framed).toEqual([]);
        const kinds = Object.keys(present(forensics).evidence);
        expect(present(kind).convictedBy).toEqual(expect.arrayContaining(kinds));
        told += counts[what] ?? 0;
      }
      expect(told).toBeGreaterThanOrEqual(toldMin);
    },
  );
});

describe('these lies find', () => {
  function isFound(what: string, create: AnyHarness['create']): boolean {
    const harness = { ...harnessWithOnlyLie(what, harnessOf('pbft')), create };
    for (let seed = 1; seed <= 60; seed++) {
      const options: SeedRunOptions = {
        seed,
        nodes: 4,
        mode: 'safety',
        eventsMax: 1_500,
        liars: 1,
      };
      if (runSeed({ harness }, options).violation) return true;
    }
    return false;
  }

  test('[G19] a backup that does not compare the unsigned batch with the signed digest', () => {
    const reasonToRefusePrePrepare: typeof pbftRules.reasonToRefusePrePrepare = (...given) => {
      const reason = pbftRules.reasonToRefusePrePrepare(...given);
      return reason === 'wrong-digest' ? null : reason;
    };
    const rules = { ...pbftRules, reasonToRefusePrePrepare };
    expect(isFound('G19', (context) => createReplica(context, rules))).toBe(true);
  });

  test('[G20] a replica that takes the sender of a COMMIT for its signer', () => {
    const create: AnyHarness['create'] = (context) => {
      const { state, step } = createReplica(context);
      const confused = (event: Event<PbftMessage>): Event<PbftMessage> => {
        if (event.type !== 'receive' || event.message.type !== 'COMMIT') return event;
        const statement = { ...event.message.statement, signer: event.from };
        return { ...event, message: { type: 'COMMIT', statement } };
      };
      return { state, step: (event) => step(confused(event as Event<PbftMessage>)) };
    };
    expect(isFound('G20', create)).toBe(true);
  });
});
