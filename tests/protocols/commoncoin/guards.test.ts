/** The guards around the agreements, on one replica. Those of one agreement are in `../shared/kit/agreement.test.ts`. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { CoinNote } from '#protocols/commoncoin/events.ts';
import { accountability } from '#protocols/commoncoin/evidence.ts';
import { type CoinMessage, messageSchema } from '#protocols/commoncoin/messages.ts';
import { commonCoin } from '#protocols/commoncoin/protocol.ts';
import { type CoinEffect, createReplica } from '#protocols/commoncoin/replica.ts';
import type { CoinState } from '#protocols/commoncoin/state.ts';
import {
  counts,
  detailOf,
  detailSchema,
  summarize,
  summarizeMessage,
} from '#protocols/commoncoin/summary.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json, OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { agreementKey } from '#protocols/shared/kit/agreement/agreement.ts';
import { type AgreementStatement, messageOf } from '#protocols/shared/kit/agreement/messages.ts';
import { r } from '../fixtures/ids.ts';
import { type ReplicaBenchOptions, ReplicaTestBench } from '../fixtures/replica-test-bench.ts';
import { signAll } from '../pbft/statements.ts';
import { nonEmpty } from '../../setup/present.ts';

type Effects = readonly CoinEffect[];

const kept = limits.instancesKept;
const vote = <Kind extends 'BVAL' | 'AUX' | 'DECIDED'>(
  kind: Kind,
  value: Bit,
  instance = 1,
  round = 1,
) => ({ kind, instance, round, value });
const share = (instance = 1, round = 1) => ({ kind: 'COIN', instance, round }) as const;
const from = (by: number, body: AgreementStatement) => signAll(r(by), messageOf(r(by), body));
const again = (instance: number) => ({ type: 'AGAIN', instance }) as const;

/** `BVAL 2 to 0123`: each message, its instance, and the places of its receivers. */
const sent = (effects: Effects): string[] =>
  effects.flatMap((effect) => {
    if (effect.type !== 'send') return [];
    const { message, to } = effect;
    const { instance } = message.type === 'AGAIN' ? message : message.statement.body;
    return `${message.type} ${instance} to ${to.map(Number).join('')}`;
  });
const isArmed = (effects: Effects) => effects.some(({ type }) => type === 'setTimer');

/** Replica 0 of four. */
class Bench extends ReplicaTestBench<CoinMessage, CoinState, CoinNote> {
  constructor(placed: Partial<ReplicaBenchOptions> = {}) {
    super({ n: 4, self: r(0), ...placed }, createReplica);
  }

  get summary() {
    return summarize(this.state);
  }

  get(by: number, message: CoinMessage): Effects {
    return this.step({ type: 'receive', from: r(by), message });
  }

  receive(signers: readonly number[], ...bodies: AgreementStatement[]): Effects {
    return bodies.flatMap((body) => signers.flatMap((by) => this.get(by, from(by, body))));
  }

  operate(operation: OperatorRequest): Effects {
    return this.step({ type: 'operate', operation });
  }

  propose(value: Bit, instance = this.state.open.instance): Effects {
    return this.operate({ type: 'propose', instance, value });
  }

  timeout(timer = 'again'): Effects {
    return this.step({ type: 'timeout', timer });
  }

  /** Two others vote for 1, until its share is due. */
  reachShare(instance = 1, round = 1): Effects {
    const conf = { kind: 'CONF', instance, round, values: [1] } as const;
    return this.receive(
      [1, 2],
      vote('BVAL', 1, instance, round),
      vote('AUX', 1, instance, round),
      conf,
    );
  }

  runRound(round: number, coin: Bit, instance = 1): Effects {
    const body = share(instance, round);
    this.reachShare(instance, round);
    this.receive([1, 2], body);
    return this.step({ type: 'answer', answer: { type: 'coin', body, coin } });
  }

  halt(instance: number): Effects {
    return this.receive([1, 2], vote('DECIDED', 1, instance));
  }
}

describe('what a replica hears', () => {
  test('[K9] a statement counts for its signer, if both it and the sender are voters', () => {
    const bench = new Bench();
    bench.get(9, from(1, vote('BVAL', 1)));
    bench.get(1, from(9, vote('BVAL', 1)));
    bench.get(1, from(9, vote('DECIDED', 1, 99)));
    expect([bench.state.agreements.size, bench.state.announcedDecisions.size]).toEqual([0, 0]);
    expect(sent([1, 2].flatMap((by) => bench.get(3, from(by, vote('BVAL', 1)))))).toContain(
      'BVAL 1 to 0123',
    );
  });

  test('[CC13] [K11] it runs agreements near its open instance only, and none for instance 0', () => {
    const runs = (bench: Bench, instance: number) => {
      bench.receive([3], vote('AUX', 1, instance));
      return bench.state.agreements.has(instance);
    };
    const bench = new Bench();
    expect([0, 1 + kept, 2 + kept].map((one) => runs(bench, one))).toEqual([false, true, false]);
    bench.halt(20);
    expect([19 - kept, 20 - kept].map((one) => runs(bench, one))).toEqual([false, true]);
  });

  test('[CC13] it skips to a far instance only for f + 1 equal DECIDED, and asks for that one', () => {
    const bench = new Bench();
    bench.receive([1, 2, 3], vote('AUX', 1, 20));
    bench.receive([1, 1], vote('DECIDED', 1, 20));
    bench.receive([2], vote('DECIDED', 0, 20));
    expect(bench.state.open.instance).toBe(1);
    expect(sent(bench.receive([3], vote('DECIDED', 1, 20)))).toEqual(['AGAIN 20 to 123']);
  });

  test('an answer for an unknown instance, or about no coin, changes nothing', () => {
    const answer = { type: 'coin', body: share(), coin: 1 } as const;
    expect(new Bench().step({ type: 'answer', answer })).toEqual([]);
    expect(new Bench().step({ type: 'answer', answer: { type: 'flipped', value: 1 } })).toEqual([]);
  });
});

describe('[CC13] an instance', () => {
  test('is decided once, and stays open until its agreement halts', () => {
    const bench = new Bench();
    bench.runRound(1, 0);
    const notes = [...bench.runRound(2, 1), ...bench.receive([1], vote('DECIDED', 1))].flatMap(
      (effect) =>
        effect.type === 'note' && effect.note.note === 'instanceDecided' ? effect.note : [],
    );
    expect(notes).toEqual([{ note: 'instanceDecided', instance: 1, value: 1, phase: 2 }]);
    expect(bench.state.open.instance).toBe(1);
    bench.receive([2], vote('DECIDED', 1));
    expect(bench.state).toMatchObject({ open: { instance: 2 }, roundsEnded: 2 });
  });

  test('is left without a decision when a later one halts', () => {
    const bench = new Bench();
    bench.propose(0);
    bench.halt(3);
    expect(bench.state.open.instance).toBe(4);
    expect(bench.state.past).toMatchObject([
      { instance: 1, decision: null },
      { instance: 3, decision: 1, phase: 0 },
    ]);
  });

  test('[K11] is deleted from memory and disk when it is too old', () => {
    const bench = new Bench();
    for (let instance = 1; instance <= kept + 1; instance++) bench.halt(instance);
    const instances = Array.from({ length: kept }, (_, i) => i + 2);
    expect([...bench.state.agreements.keys()]).toEqual(instances);
    const keys = [...bench.disk.keys()].filter((key) => key.startsWith('agreement'));
    expect(keys).toEqual(instances.map(agreementKey));
  });

  test('[CC1] takes one input, while it is open', () => {
    const bench = new Bench();
    expect(sent(bench.propose(1, 2))).toEqual([]);
    expect(bench.operate({ type: 'transferLeadership', to: r(1) })).toEqual([]);
    expect([sent(bench.propose(1)), sent(bench.propose(0))]).toEqual([['BVAL 1 to 0123'], []]);
  });
});

describe('[CC12] lost messages', () => {
  test('a new replica only starts its timer', () => {
    expect(new Bench().startEffects).toEqual([
      { type: 'setTimer', timer: 'again', ticksMin: 300, ticksMax: 600 },
    ]);
  });

  test('it asks the others after a period in which it has said nothing new', () => {
    const bench = new Bench();
    const quiet = bench.timeout();
    bench.propose(1);
    const busy = bench.timeout();
    bench.get(1, again(1));
    const timeouts = [quiet, busy, bench.timeout()];
    expect(timeouts.map(sent)).toEqual([['AGAIN 1 to 123'], [], ['AGAIN 1 to 123']]);
    expect(nonEmpty(timeouts).every(isArmed)).toBe(true);
    expect(bench.timeout('another')).toEqual([]);
  });

  test('[K13] it asks when it wakes, and starts its timer again', () => {
    const effects = new Bench().step({ type: 'wake', elapsedTicks: 9_000 });
    expect([sent(effects), isArmed(effects)]).toEqual([['AGAIN 1 to 123'], true]);
  });

  function inInstance3(): Bench {
    const bench = new Bench();
    bench.halt(1);
    bench.halt(2);
    bench.propose(0);
    return bench;
  }

  test('it repeats what it has said from the named instance on, to the asker', () => {
    expect(sent(inInstance3().get(3, again(2)))).toEqual(['DECIDED 2 to 3', 'BVAL 3 to 3']);
  });

  test('[K11] each voter gets a few answers in a period, and a stranger none', () => {
    const bench = inInstance3();
    const answers = (by: number) =>
      sent(Array.from({ length: 9 }).flatMap(() => bench.get(by, again(3))));
    const { statusesAnsweredMax: most } = limits;
    expect([3, 2, 9].map((by) => answers(by).length)).toEqual([most, most, 0]);
    bench.timeout();
    expect(answers(3)).toHaveLength(most);
  });

  test('after a restart it repeats the agreements that run, to itself too, and asks', () => {
    const bench = new Bench({ disk: inInstance3().disk });
    expect(sent(bench.startEffects)).toEqual(['BVAL 3 to 0123', 'AGAIN 3 to 123']);
    expect(sent(bench.get(3, again(2)))).toEqual(['DECIDED 2 to 3', 'BVAL 3 to 3']);
  });

  test('with a damaged agreement on its disk, it takes part in nothing', () => {
    const bench = new Bench({ disk: new Map<string, Json>([[agreementKey(1), 7]]) });
    expect([bench.startEffects, bench.propose(1), bench.halt(1)]).toEqual([[], [], []]);
    expect(bench.summary).toMatchObject({
      role: 'stopped',
      assumptionBroken: expect.stringContaining('agreement'),
    });
  });
});

describe('[CC7] shares by hand', () => {
  const byHand = () => new Bench({ switches: ['shares-by-hand'] });
  const toss = (bench: Bench) => sent(bench.operate({ type: 'toss' }));

  test('a toss gives the share once, and only when it is due', () => {
    const bench = byHand();
    expect(toss(bench)).toEqual([]);
    bench.propose(1);
    expect(toss(bench)).toEqual([]);
    expect(sent(bench.reachShare())).toEqual(['AUX 1 to 0123', 'CONF 1 to 0123']);
    expect(bench.summary.instances?.open.wantsToss).toBe(true);
    expect([toss(bench), toss(bench)]).toEqual([['COIN 1 to 0123'], []]);
    expect(sent(bench.get(3, again(1)))).toContain('COIN 1 to 3');
  });

  test('each round and each instance needs its own toss', () => {
    const bench = byHand();
    const next = byHand();
    for (const each of [bench, next]) {
      each.reachShare();
      toss(each);
    }
    bench.runRound(1, 0);
    expect(toss(bench)).toEqual([]);
    bench.reachShare(1, 2);
    expect(sent(bench.get(3, again(1))).filter((one) => one.startsWith('COIN'))).toHaveLength(1);
    expect(toss(bench)).toEqual(['COIN 1 to 0123']);
    next.halt(1);
    next.reachShare(2);
    expect(toss(next)).toEqual(['COIN 2 to 0123']);
  });

  test('only the open instance waits for a toss', () => {
    const bench = byHand();
    bench.reachShare();
    expect(sent(bench.reachShare(2))).toContain('COIN 2 to 0123');
  });

  test('without the switch, the share leaves at once and a toss does nothing', () => {
    const bench = new Bench();
    expect([sent(bench.reachShare()).at(-1), toss(bench)]).toEqual(['COIN 1 to 0123', []]);
  });
});

describe('the summary', () => {
  const openOf = (bench: Bench) => bench.summary.instances?.open;
  const roundsOf = (bench: Bench) => detailOf(bench.summary)?.rounds;
  const votes = (...values: (Bit | null | undefined)[]) =>
    values.flatMap((value, i) => (value === undefined ? [] : { from: r(i), value }));

  test('has no round before the replica takes part', () => {
    const bench = new Bench();
    bench.receive([1], vote('BVAL', 1));
    expect(openOf(bench)).toMatchObject({ phase: 0, value: null, tallies: [], waitsFor: [] });
    expect(openOf(bench)).not.toHaveProperty('wantsToss');
    expect(bench.summary).toMatchObject({ role: 'follower', assumptionBroken: null });
    expect(detailOf(bench.summary)).toEqual({ instance: 0, rounds: [], roundsEnded: 0 });
    expect(detailOf(null)).toBeUndefined();
  });

  test('has the votes of each step, and those that the present step still waits for', () => {
    const bench = new Bench();
    bench.propose(0);
    bench.receive([1], vote('BVAL', 1));
    expect(openOf(bench)).toMatchObject({ phase: 1, value: 0, waitsFor: [r(2), r(3)] });
    bench.receive([2, 3], vote('BVAL', 1));
    bench.receive([3], vote('AUX', 0));
    expect(openOf(bench)?.waitsFor).toEqual([r(1), r(2)]);
    bench.reachShare();
    bench.receive([2], share());
    expect(openOf(bench)?.tallies).toEqual([
      { name: 'BVAL', needed: 3, votes: votes(null, 1, 1, 1) },
      { name: 'AUX', needed: 3, votes: votes(1, 1, 1, 0) },
      { name: 'CONF', needed: 3, votes: votes(1, 1, 1) },
      { name: 'COIN', needed: 2, votes: votes(null, undefined, null) },
    ]);
  });

  test('of six needs 3 BVAL, 5 AUX, 5 CONF and 2 shares', () => {
    const bench = new Bench({ n: 6 });
    bench.propose(1);
    expect(openOf(bench)?.tallies.map(({ needed }) => needed)).toEqual([3, 5, 5, 2]);
  });

  test('never waits for the replica itself, and after a decision only for DECIDED', () => {
    const held = new Bench({ switches: ['shares-by-hand'] });
    held.reachShare();
    expect(openOf(held)?.waitsFor).toEqual([r(1), r(2), r(3)]);
    const bench = new Bench();
    bench.runRound(1, 1);
    bench.receive([3], vote('DECIDED', 1));
    expect(openOf(bench)?.waitsFor).toEqual([r(1), r(2)]);
  });

  test('follows a round from its values to its coin', () => {
    const bench = new Bench();
    bench.propose(1);
    const blank = { round: 1, left: [], alone: null, shares: [], falseShares: [], coin: null };
    expect(roundsOf(bench)).toEqual([blank]);
    bench.reachShare();
    bench.receive([1, 2], share());
    bench.step({ type: 'answer', answer: { type: 'falseShares', body: share(), signers: [r(1)] } });
    const asked = { ...blank, left: [1], alone: [1], shares: [r(0), r(2)], falseShares: [r(1)] };
    expect(roundsOf(bench)).toEqual([asked]);
    expect(openOf(bench)?.tallies.at(-1)?.votes).toEqual(votes(null, undefined, null));
    bench.runRound(1, 0);
    expect(roundsOf(bench)).toEqual([
      { ...asked, coin: 0 },
      { ...blank, round: 2 },
    ]);
    expect(openOf(bench)).toMatchObject({ phase: 2, value: 1, waitsFor: [r(1), r(2), r(3)] });
  });

  test('[CCI5] names the values that stood alone in a CONF, and none without CONF', () => {
    const bench = new Bench();
    bench.receive([1, 2], vote('BVAL', 1), vote('BVAL', 0), vote('AUX', 1));
    bench.receive([1, 2], { kind: 'CONF', instance: 1, round: 1, values: [0, 1] });
    expect(roundsOf(bench)).toMatchObject([{ left: [0, 1], alone: [1] }]);
    expect(v.is(detailSchema, bench.summary.detail)).toBe(true);
    const early = new Bench({ switches: ['without-conf'] });
    early.reachShare();
    expect(roundsOf(early)).toMatchObject([{ left: [1], alone: null }]);
  });

  test('after a restart, leaves out the rounds that it has forgotten', () => {
    const before = new Bench();
    before.runRound(1, 0);
    const disk = new Map(before.disk);
    const record = { said: [vote('BVAL', 1, 1, 2)], isHalted: false };
    disk.set(agreementKey(1), record);
    expect(roundsOf(new Bench({ disk }))?.map(({ round }) => round)).toEqual([2]);
  });

  test('keeps the last six rounds, also when the next instance has not begun', () => {
    const bench = new Bench();
    for (let round = 1; round <= 7; round++) bench.runRound(round, 0);
    expect(counts.decisionCount(bench.summary)).toBe(8);
    bench.halt(1);
    bench.receive([3], vote('BVAL', 1, 2));
    expect(detailOf(bench.summary)?.instance).toBe(1);
    expect(roundsOf(bench)?.map(({ round }) => round)).toEqual([3, 4, 5, 6, 7, 8]);
    expect(v.is(detailSchema, bench.summary.detail)).toBe(true);
    bench.propose(1);
    expect([detailOf(bench.summary)?.instance, counts.decisionCount(bench.summary)]).toEqual([
      2, 9,
    ]);
  });
});

describe('messages', () => {
  const bothValues = { kind: 'CONF', instance: 2, round: 3, values: [0, 1] } as const;

  test.each<[CoinMessage, number | null, boolean]>([
    [again(2), null, false],
    [from(1, vote('BVAL', 1, 2, 3)), 3, true],
    [from(1, vote('AUX', 1, 2, 3)), 3, true],
    [from(1, bothValues), 3, true],
    [from(1, share(2, 3)), 3, true],
    [from(1, vote('DECIDED', 1, 2, 3)), null, true],
  ])(
    'message %# passes the schema, and is shown and counted by its name',
    (message, term, heavy) => {
      const { type: name } = message;
      expect(v.is(messageSchema, message)).toBe(true);
      expect(summarizeMessage(message)).toEqual({ name, term, shape: 'request', heavy });
      expect([...counts.kinds, ...counts.overheadKinds].map(({ id }) => id)).toContain(name);
      const sorter = counts.createClassifier();
      const kinds = [null, from(1, share()), again(1)].map((cause) => {
        sorter.beginStep(cause && { from: r(1), message: cause });
        return sorter.classify(r(1), message);
      });
      expect(kinds).toEqual([name, name, 'AGAIN']);
    },
  );

  test('each kind has a letter of its own, and a title where it is counted', () => {
    const { letters = [], describeMessage } = commonCoin.terms;
    const kinds = ['BVAL', 'AUX', 'CONF', 'COIN', 'DECIDED'];
    expect(letters.map(({ messageType }) => messageType)).toEqual(kinds);
    expect(new Set(letters.map((one) => one.letters).filter(Boolean)).size).toBe(kinds.length);
    const words = [again(1), from(1, share())].map((one) =>
      describeMessage?.(summarizeMessage(one)),
    );
    expect(words).toEqual(['asks for lost messages', 'gives its share of the coin']);
    for (const { title } of nonEmpty([...counts.kinds, ...counts.overheadKinds]))
      expect(title).not.toBe('');
  });

  test('evidence knows double votes and false shares, and says statements in words', () => {
    expect(accountability.kinds.map(({ id }) => id)).toEqual(['E2', 'E17']);
    const bodies = [share(2, 3), bothValues, vote('AUX', 1, 2, 3)];
    expect(bodies.map((body) => accountability.describeBody?.(body))).toEqual([
      'a share for round 3 of instance 2',
      'tea and soup in round 3 of instance 2',
      'soup in round 3 of instance 2',
    ]);
  });
});

test('a roster that is too small is told so', () => {
  const [one, four] = [1, 4].map((n) => commonCoin.terms.faultTolerance?.(n, []));
  expect([one?.figures[0]?.meaning, four?.figures[0]?.meaning]).toEqual(['seat', 'seats']);
  expect(one?.text).toContain('tolerates no fault');
  expect(four?.text).toContain('waits for 3 replicas');
});

test('it needs n − f replicas, f + 1 shares, signatures and dealt keys', () => {
  expect([4, 5, 7].map((n) => commonCoin.quorum(n, []))).toEqual([3, 4, 5]);
  const figures = commonCoin.terms.faultTolerance?.(7, []).figures;
  expect(figures?.map(({ symbol, value }) => `${symbol} = ${value}`)).toEqual([
    'n = 7',
    'f = 2',
    'f + 1 = 3',
  ]);
  expect(commonCoin).toMatchObject({
    signed: true,
    needsDealer: true,
    operations: ['propose', 'toss'],
  });
  expect(commonCoin.readModes([])).toEqual([]);
  expect(commonCoin.switches.map(({ name }) => name)).toEqual([
    'shares-by-hand',
    'fixed-coins',
    'without-conf',
  ]);
  expect(counts.countedPer).toBe('round');
});
