/** Each guard of the generals' handlers, on one general: lieutenant 1 of four, unless a test says otherwise. */
import { describe, expect, test } from 'vitest';
import { attack, choice, instancesKept, majority, retreat } from '#protocols/generals/rules.ts';
import { r } from '../fixtures/ids.ts';
import {
  GeneralsTestBench,
  noteEffectsIn,
  oralOrder,
  sentLinesIn,
  signedOrder,
  timersIn,
  noteReasonsIn,
} from './test-bench.ts';

const ofSeven = () => new GeneralsTestBench(7, ['two-liars']);
const signing = (...more: string[]) => new GeneralsTestBench(4, ['signed', ...more]);
const commander = (...switches: string[]) => new GeneralsTestBench(4, switches, 0);
const wake = { type: 'wake', elapsedTicks: 9_000 } as const;
const upTo = (last: number, first = 1) =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

/** Lets lieutenant 1 of four decide an oral order. */
function decide(bench: GeneralsTestBench, instance: number): void {
  for (const path of ['0', '02', '03']) bench.receiveOrder(path, attack, instance);
  bench.endRound(instance);
}

describe('the commander', () => {
  test.each([
    [[], 'round 400', 1],
    [['signed'], 'round 200', 2],
    [['two-liars'], 'round 400', 2],
  ])(
    'with %j sends its order to all, and gives the next after its rounds',
    (switches, timer, rounds) => {
      const bench = commander(...switches);
      const effects = bench.command(1);
      expect(noteEffectsIn(effects)).toEqual([{ note: 'inputTaken', instance: 1, value: attack }]);
      expect([sentLinesIn(effects), timersIn(effects)]).toEqual([['0=1 to 123'], [timer]]);
      expect(noteEffectsIn(bench.command(2))).toEqual([
        { note: 'inputRefused', instance: 2, reason: 'not-open' },
      ]);
      const ends = upTo(rounds).flatMap(() => bench.endRound());
      expect(noteEffectsIn(ends)).toMatchObject([
        { note: 'instanceDecided', instance: 1, value: attack },
      ]);
      expect([1, 3, 2].flatMap((number) => noteReasonsIn(bench.command(number)))).toEqual([
        'not-open',
        'not-open',
        'inputTaken',
      ]);
    },
  );

  test('alone gives orders, and does nothing else on request', () => {
    expect(noteReasonsIn(new GeneralsTestBench().command(1))).toEqual(['not-asked']);
    expect(commander().step({ type: 'operate', operation: { type: 'toss' } })).toEqual([]);
  });

  test('[BG10] keeps only its newest orders', () => {
    const bench = commander();
    for (const number of upTo(instancesKept(4) + 2)) {
      bench.command(number);
      bench.endRound(number);
    }
    expect(bench.restarted().numbers).toEqual(upTo(instancesKept(4) + 2, 3));
  });
});

describe('who may speak', () => {
  test.each([
    [2, '2'],
    [2, '03'],
    [2, '012'],
    [2, '022'],
    [2, '072'],
    [2, '0342'],
    [0, ''],
  ])('[BG1] [BG8] from %i, the path “%s” is refused', (from, path) => {
    expect(noteEffectsIn(ofSeven().receive(oralOrder(path), from))).toEqual([
      { note: 'orderRefused', from: r(from) },
    ]);
  });

  test('[BG8] a third general on the path is refused if there are two rounds', () => {
    expect(noteReasonsIn(new GeneralsTestBench().receiveOrder('032'))).toEqual(['orderRefused']);
  });

  test('[K9] a stranger is not heard, and a general without a seat does nothing', () => {
    expect(new GeneralsTestBench().receive(oralOrder('0'), 9)).toEqual([]);
    expect(new GeneralsTestBench(4, [], 9).receiveOrder('0')).toEqual([]);
  });

  test('[BG5] a chain must cover its order, its instance and its signers', () => {
    const [first, second] = signedOrder('02').chain;
    const [byOther, afterOther] = signedOrder('32').chain;
    const chains = [
      [first, second],
      [],
      [first],
      [byOther, second],
      [first, afterOther],
      [signedOrder('0', retreat).chain[0], second],
      [first, signedOrder('02', attack, 2).chain[1]],
    ];
    const told = chains.map((chain) =>
      noteReasonsIn(signing().receive({ ...oralOrder('02'), chain: chain as never })),
    );
    expect(told.flat()).toEqual(['heard', ...Array(6).fill('orderRefused')]);
    expect(noteReasonsIn(new GeneralsTestBench().receive(signedOrder('0')))).toEqual([
      'orderRefused',
    ]);
  });
});

describe('oral orders', () => {
  test('[BG2] [K2] the commander’s order is written, and then passed on', () => {
    const effects = new GeneralsTestBench().receiveOrder('0');
    expect(noteEffectsIn(effects)).toEqual([
      { note: 'heard', instance: 1, order: attack, from: r(0), about: null },
    ]);
    expect(effects.map(({ type }) => type)).toEqual(['note', 'persist', 'send']);
    expect(effects.at(-1)).toEqual({ type: 'send', to: [r(2), r(3)], message: oralOrder('01') });
  });

  test('[BG2] a report is passed on only if a round is left, and only to those who are not on its path', () => {
    const four = new GeneralsTestBench();
    const seven = ofSeven();
    const three = new GeneralsTestBench(3, ['two-liars']);
    for (const bench of [four, seven, three]) bench.receiveOrder('0');
    expect(
      sentLinesIn([
        ...four.receiveOrder('02'),
        ...three.receiveOrder('02'),
        ...seven.receiveOrder('032'),
      ]),
    ).toEqual([]);
    const effects = seven.receiveOrder('03', retreat);
    expect(sentLinesIn(effects)).toEqual(['031=0 to 2456']);
    expect(noteEffectsIn(effects)).toEqual([
      { note: 'heard', instance: 1, order: retreat, from: r(3), about: r(0) },
    ]);
  });

  test('[K10] only the first word on a path counts, also while it waits', () => {
    const bench = new GeneralsTestBench();
    expect([...bench.receiveOrder('02', retreat), ...bench.receiveOrder('02')]).toEqual([]);
    expect(bench.general.state.bufferedOrders[2]?.get(1)).toHaveLength(1);
    expect(noteEffectsIn(bench.receiveOrder('0'))).toMatchObject([
      { order: attack },
      { order: retreat },
    ]);
    expect([...bench.receiveOrder('0', retreat), ...bench.receiveOrder('02')]).toEqual([]);
    expect(bench.general.state.bufferedOrders.map(({ size }) => size)).toEqual([0, 0, 0, 0]);
  });

  test('[BG7] m + 1 lieutenants begin an instance, and then it waits Δ for the commander', () => {
    const bench = ofSeven();
    const early = [
      bench.receiveOrder('02'),
      bench.receiveOrder('032'),
      bench.receiveOrder('03'),
      bench.receiveOrder('04', attack, 2),
    ];
    expect(early.flat()).toEqual([]);
    const effects = bench.receiveOrder('04');
    expect([noteReasonsIn(effects).length, timersIn(effects)]).toEqual([4, ['round 100']]);
    const ordered = bench.receiveOrder('0');
    expect([sentLinesIn(ordered), timersIn(ordered)]).toEqual([
      ['01=1 to 23456'],
      ['no round', 'round 400'],
    ]);
  });

  test('[BG7] the commander begins an instance, also if one report came first', () => {
    const bench = ofSeven();
    bench.receiveOrder('02');
    expect(sentLinesIn(bench.receiveOrder('0'))).toEqual(['01=1 to 23456', '021=1 to 3456']);
  });

  test('[BG7] among three, the other lieutenant is enough', () => {
    expect(timersIn(new GeneralsTestBench(3).receiveOrder('02'))).toEqual(['round 100']);
  });

  test('[BG7] round 2 is timed once, when n − m generals have spoken in the first two rounds', () => {
    const bench = ofSeven();
    const timers = ['0', '02', '03', '032', '04', '05'].map((path) =>
      timersIn(bench.receiveOrder(path)).join(),
    );
    expect(timers).toEqual(['', '', '', '', 'round 400', '']);
    expect(timersIn(bench.endRound())).toEqual(['no round', 'round 400']);
  });

  test('[BG3] [BG7] a silent commander counts as retreat, but not as a speaker', () => {
    const bench = new GeneralsTestBench(5);
    bench.receiveOrder('02');
    bench.receiveOrder('03');
    const effects = bench.endRound();
    expect(noteEffectsIn(effects)).toEqual([
      { note: 'silence', instance: 1, round: 1, from: [r(0)] },
    ]);
    expect([sentLinesIn(effects), timersIn(effects)]).toEqual([['01=0 to 234'], ['no round']]);
    expect(bench.receiveOrder('0')).toEqual([
      { type: 'note', note: { note: 'late', instance: 1, order: attack, from: r(0), about: null } },
    ]);
    expect(timersIn(bench.receiveOrder('04'))).toEqual(['round 400']);
  });

  test('[BG3] [BG4] the last round ends with the majority, and no further timer', () => {
    const bench = new GeneralsTestBench();
    bench.receiveOrder('0');
    bench.receiveOrder('02');
    expect(bench.step({ type: 'timeout', timer: 'round-2' })).toEqual([]);
    const effects = bench.endRound();
    expect(noteEffectsIn(effects)).toEqual([
      { note: 'silence', instance: 1, round: 2, from: [r(3)] },
      { note: 'instanceDecided', instance: 1, value: attack, phase: 2 },
    ]);
    expect([timersIn(effects), noteReasonsIn(bench.receiveOrder('03'))]).toEqual([
      ['no round'],
      ['late'],
    ]);
  });

  test('[BG4] a tie is retreat', () => {
    const place = { self: 1, n: 5, m: 1 };
    expect([majority(1, [1, 0, 0], place), majority(0, [1, 1, 1], place)]).toEqual([
      retreat,
      attack,
    ]);
  });
});

describe('signed orders', () => {
  test('[BG5] [BG7] a new order starts the clock, and is passed on with one more signature', () => {
    const bench = signing('two-liars');
    const effects = bench.receiveOrder('02');
    expect([sentLinesIn(effects), timersIn(effects)]).toEqual([['021=1 to 3'], ['round 200']]);
    const chain = signedOrder('021').chain.map(({ signer, body }) => ({ signer, body }));
    expect(effects.at(-1)).toMatchObject({ message: { chain } });
    expect(bench.receiveOrder('0')).toEqual([]);
    expect(noteReasonsIn(bench.receiveOrder('023', retreat))).toEqual(['heard']);
  });

  test('[BG5] an order with k signatures counts until round k ends', () => {
    const bench = signing();
    bench.receiveOrder('0');
    expect(noteEffectsIn(bench.endRound())).toEqual([]);
    expect(
      noteReasonsIn([...bench.receiveOrder('0', retreat), ...bench.receiveOrder('02', retreat)]),
    ).toEqual(['late', 'heard']);
    expect(noteEffectsIn(bench.endRound())).toMatchObject([
      { note: 'instanceDecided', value: retreat },
    ]);
  });

  test('[BG6] nothing counts after the decision', () => {
    const bench = signing();
    bench.receiveOrder('0');
    bench.endRound();
    expect(noteEffectsIn(bench.endRound())).toMatchObject([{ value: attack }]);
    expect(noteReasonsIn(bench.receiveOrder('02', retreat))).toEqual(['late']);
    expect(choice([])).toBe(retreat);
  });
});

describe('many orders', () => {
  test.each([3, 4])(
    '[BG9] of %i, four are open on the commander’s word; a witness adds one',
    (n) => {
      const bench = new GeneralsTestBench(n);
      for (const number of upTo(4)) bench.receiveOrder('0', attack, number);
      expect(noteEffectsIn(bench.receiveOrder('0', attack, 5))).toEqual([
        { note: 'notBegun', instance: 5, reason: 'many' },
      ]);
      expect(bench.numbers).toEqual(upTo(4));
      expect(sentLinesIn(bench.receiveOrder('02', attack, 5))).toHaveLength(1);
    },
  );

  test('[BG9] orders without speakers stop counting when a higher one is decided, or at a restart', () => {
    const bench = new GeneralsTestBench();
    for (const number of [1, 2, 7, 8]) bench.receiveOrder('0', attack, number);
    expect(noteReasonsIn(bench.restarted().receiveOrder('0', attack, 9))).toEqual(['heard']);
    decide(bench, 2);
    const told = [9, 10, 11].flatMap((number) =>
      noteReasonsIn(bench.receiveOrder('0', attack, number)),
    );
    expect(told).toEqual(['heard', 'heard', 'many']);
  });

  test('[BG9] an order counts while its clock runs, also below a decided one', () => {
    const bench = signing();
    for (const number of upTo(4)) bench.receiveOrder('0', attack, number);
    bench.endRound(4);
    bench.endRound(4);
    expect(
      [5, 6].flatMap((number) => noteReasonsIn(bench.receiveOrder('0', attack, number))),
    ).toEqual(['heard', 'many']);
  });

  test('[BG9] the commander’s word counts for nothing below an order whose clock has run', () => {
    const bench = new GeneralsTestBench();
    bench.receiveOrder('0', attack, 5);
    expect(noteReasonsIn(bench.receiveOrder('0', attack, 4))).toEqual(['heard']);
    bench.receiveOrder('02', attack, 5);
    expect(noteEffectsIn(bench.receiveOrder('0', attack, 3))).toEqual([
      { note: 'notBegun', instance: 3, reason: 'old' },
    ]);
    bench.endRound(5);
    expect(
      noteReasonsIn([
        ...bench.receiveOrder('0', attack, 2),
        ...bench.receiveOrder('02', attack, 2),
      ]),
    ).toEqual(['old']);
    bench.receiveOrder('03', attack, 2);
    expect(bench.numbers).toEqual([2, 4, 5]);
  });

  test('[BG9] signed, m = 2: each lieutenant has a share of eight, and three signatures need none', () => {
    const bench = signing('two-liars');
    for (const number of upTo(20))
      for (const path of ['0', '02']) bench.receiveOrder(path, attack, number);
    expect(bench.numbers).toEqual(upTo(12));
    bench.receiveOrder('03', attack, 13);
    for (const number of upTo(40, 14)) bench.receiveOrder('023', attack, number);
    expect(bench.numbers).toEqual(upTo(40));
  });

  test('[BG9] signed, m = 2: the more signatures, the later a lower order may come', () => {
    const bench = signing('two-liars');
    bench.receiveOrder('0', attack, 9);
    expect(
      noteReasonsIn([
        ...bench.receiveOrder('0', attack, 1),
        ...bench.receiveOrder('02', attack, 2),
      ]),
    ).toEqual(['old', 'heard']);
    for (let round = 1; round <= 3; round++) bench.endRound(9);
    expect(
      noteReasonsIn([
        ...bench.receiveOrder('02', attack, 3),
        ...bench.receiveOrder('023', attack, 4),
      ]),
    ).toEqual(['old', 'heard']);
  });

  test('[BG10] the lowest instance is forgotten for good, with its timer', () => {
    const bench = signing();
    const most = instancesKept(4);
    bench.receiveOrder('0', attack, 5);
    const timers = upTo(most + 4, 6).flatMap((number) =>
      timersIn(bench.receiveOrder('02', attack, number)),
    );
    expect(new Set(timers).size).toBe(most - 1);
    expect(timersIn(bench.receiveOrder('02', attack, most + 5))).toEqual([
      `round-${most + 1} 200`,
      'no round',
    ]);
    expect(bench.general.state.quotaPaths.size).toBe(0);
    for (const one of [bench, bench.restarted()]) {
      expect([...one.receiveOrder('02', attack, 5), ...one.receiveOrder('02', attack, 4)]).toEqual(
        [],
      );
      expect(one.numbers).toEqual(upTo(most + 5, 6));
    }
  });

  test('[BG10] ten generals have a timer for each instance', () => {
    const bench = new GeneralsTestBench(10, ['signed']);
    const all = upTo(instancesKept(10) + 1).map(
      (number) => timersIn(bench.receiveOrder('02', attack, number))[0],
    );
    expect(all.filter((timer) => !timer?.startsWith('round'))).toEqual([]);
  });

  test('[BG10] [K11] of each sender, only the highest instances wait', () => {
    const bench = new GeneralsTestBench();
    for (const number of upTo(instancesKept(4) + 1).reverse())
      bench.receiveOrder('02', attack, number);
    for (const number of [1, 2]) bench.receiveOrder('03', attack, number);
    expect(bench.numbers).toEqual([2]);
  });
});

describe('a general that was away', () => {
  function busy(): GeneralsTestBench {
    const bench = new GeneralsTestBench();
    decide(bench, 1);
    bench.receiveOrder('0', retreat, 10);
    for (const path of ['0', '02']) bench.receiveOrder(path, attack, 2);
    return bench;
  }

  test('[K2] repeats its words in the open instances after a restart, and begins their rounds again', () => {
    const bench = busy().restarted();
    expect([sentLinesIn(bench.startEffects), timersIn(bench.startEffects)]).toEqual([
      ['01=1 to 23', '01=0 to 23'],
      ['round 400'],
    ]);
    expect(noteEffectsIn(bench.endRound(2)).at(-1)).toMatchObject({ instance: 2, value: attack });
  });

  test('[K13] only begins its rounds again after a sleep', () => {
    expect(busy().step(wake)).toEqual([
      { type: 'setTimer', timer: 'round', ticksMin: 400, ticksMax: 400 },
    ]);
  });

  test('[K6] never changes a record that it has handed to its host', () => {
    const bench = new GeneralsTestBench();
    bench.receiveOrder('0');
    const [record] = bench.disk.values();
    bench.restarted().receiveOrder('02');
    bench.receiveOrder('03');
    expect(record).toMatchObject({ heard: [{ path: '0' }] });
  });
});
