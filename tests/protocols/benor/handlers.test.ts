/** Each guard of Ben-Or's handlers, on one replica. Of three, it waits for two votes; of six with liars, for five. */
import { describe, expect, test } from 'vitest';
import { detailOf } from '#protocols/benor/summary.ts';
import {
  phaseToCount,
  faultsOf,
  nextValueWithoutCoin,
  outcomeOf,
  proposalOf,
  thresholdsOf,
} from '#protocols/benor/rules.ts';
import { resultsKeptMax } from '#protocols/benor/state.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { r } from '../fixtures/ids.ts';
import {
  BenOrTestBench,
  noteEffectsIn,
  signedMessage,
  sentLinesIn,
  timersIn,
  type Effects,
} from './test-bench.ts';

const withLiars = () => new BenOrTestBench(6, ['byzantine']);
const five = (value: Bit | null) => Array<Bit | null>(5).fill(value);
const asksForFlip = (effects: Effects) => effects.filter(({ type }) => type === 'ask');
const toss = { type: 'operate', operation: { type: 'toss' } } as const;
const wake = { type: 'wake', elapsedTicks: 9_000 } as const;

/** Three replicas with the input 0, after the reports 0 and 1. */
function split(switches: string[] = []): BenOrTestBench {
  const bench = new BenOrTestBench(3, switches);
  bench.input(0);
  bench.votes('REPORT', 1, 0, 1);
  return bench;
}

/** Three replicas that have adopted 1 up to the beginning of `last`. */
function inPhase(last: number): BenOrTestBench {
  const bench = new BenOrTestBench();
  bench.input(1);
  for (let phase = 1; phase < last; phase++) {
    bench.votes('REPORT', phase, 1, 1);
    bench.votes('PROPOSAL', phase, 1, null);
  }
  return bench;
}

/** Six replicas with liars, after the proposals of phase 1 have decided 1. */
function decided() {
  const bench = withLiars();
  bench.input(1);
  bench.votes('REPORT', 1, ...five(1));
  return { bench, effects: bench.votes('PROPOSAL', 1, ...five(1)) };
}

describe('the rules', () => {
  const thresholds = thresholdsOf(6, 1, 'byzantine');

  test.each<[(Bit | null)[], Bit | null, object]>([
    [[0, 0, 0, 0, 1], 0, { type: 'decide', value: 0 }],
    [[1, 1, 1, 1, 0], 1, { type: 'decide', value: 1 }],
    [[1, 1, 1, null, null], null, { type: 'adopt', value: 1 }],
    [[0, 0, 1, null, null], null, { type: 'adopt', value: 0 }],
    [[1, 0, null, null, null], null, { type: 'flip' }],
  ])(
    '[BO2] [BO3] of six, the votes %j give the proposal %s, and %j',
    (votes, proposal, outcome) => {
      expect(proposalOf(votes, thresholds)).toBe(proposal);
      expect(outcomeOf(votes, thresholds)).toEqual(outcome);
    },
  );

  test('against liars, f is below a fifth, and a skip takes 2f + 1', () => {
    expect([5, 6, 10, 11].map((n) => faultsOf(n, 'byzantine'))).toEqual([0, 1, 1, 2]);
    expect(thresholdsOf(11, 2, 'byzantine').decisionsToSkip).toBe(5);
  });

  test('[BO4] without a coin, the last report counts', () => {
    expect([nextValueWithoutCoin([0, 0, 1]), nextValueWithoutCoin([1, 1, 0])]).toEqual([1, 0]);
  });

  test('[BO5] in phase 3, the phases 3 to 67 count', () => {
    expect([2, 3, 67, 68].map((phase) => phaseToCount(phase, 3))).toEqual([null, 3, 67, null]);
  });
});

describe('a vote', () => {
  const report = { kind: 'REPORT', instance: 1, phase: 1, value: 1 } as const;

  test('[BO1] [BO7] is written, then sent to all, and starts the short timer', () => {
    const bench = new BenOrTestBench();
    expect(timersIn(bench.startEffects)).toEqual(['status 600']);
    expect(sentLinesIn(bench.startEffects)).toEqual([]);
    const effects = bench.input(1);
    expect([sentLinesIn(effects), timersIn(effects)]).toEqual([
      ['REPORT 1.1=1 to 012'],
      ['status 150'],
    ]);
    const types = effects.map(({ type }) => type);
    expect(types.lastIndexOf('persist')).toBeLessThan(types.indexOf('send'));
    expect(sentLinesIn(bench.input(0))).toEqual([]);
  });

  test('[K4] of all others is not enough before the own one has come back', () => {
    const bench = new BenOrTestBench();
    bench.input(1);
    expect([...bench.receive(1, report), ...bench.receive(2, report)]).toEqual([]);
    const effects = bench.receive(0, report);
    expect(sentLinesIn(effects)).toEqual(['PROPOSAL 1.1=1 to 012']);
    expect(noteEffectsIn(effects)).toEqual([{ note: 'proposed', instance: 1, phase: 1, value: 1 }]);
  });

  test.each([
    ['of a stranger', 9, signedMessage(9, report)],
    ['that another replica passes on', 2, signedMessage(1, report)],
    ['of an earlier instance', 1, signedMessage(1, { ...report, instance: 0 })],
    ['of the next instance', 1, signedMessage(1, { ...report, instance: 2 })],
    ['of an earlier phase', 1, signedMessage(1, { ...report, phase: 0 })],
    ['of a later phase', 1, signedMessage(1, { ...report, phase: 2 })],
    ['of the next step', 1, signedMessage(1, { ...report, kind: 'PROPOSAL' })],
  ])('[BO5] [K9] %s does not count now', (_, from, message) => {
    const bench = new BenOrTestBench();
    bench.input(1);
    bench.receive(0, report);
    expect(bench.step({ type: 'receive', from: r(from), message })).toEqual([]);
    expect(bench.open?.tallies[0]?.votes).toEqual([{ from: r(0), value: 1 }]);
  });

  test('[BO5] [K10] counts only if it is the first of its sender', () => {
    const bench = new BenOrTestBench();
    bench.receive(1, { ...report, value: 0 });
    bench.receive(1, report);
    bench.input(1);
    expect(sentLinesIn(bench.receive(0, report))).toEqual(['PROPOSAL 1.1=null to 012']);
    expect(bench.receive(2, report)).toEqual([]);
  });

  test('[BO5] of the next instance waits for it, whatever the present phase', () => {
    const bench = inPhase(3);
    bench.receive(1, { ...report, instance: 2 });
    bench.announce(1, 1, 1);
    bench.input(1);
    expect(sentLinesIn(bench.votes('REPORT', 1, 1))).toEqual(['PROPOSAL 2.1=1 to 012']);
  });

  test('[BO5] [K11] is dropped when its phase or its instance is over', () => {
    const bench = inPhase(3);
    const { tallies } = bench.replica.state;
    bench.receive(2, report);
    bench.receive(2, { ...report, phase: 3 });
    expect([...(tallies.get(1)?.keys() ?? [])]).toEqual([3]);
    bench.announce(1, 1, 1);
    bench.receive(2, report);
    bench.receive(2, { ...report, instance: 4 });
    expect(tallies.size).toBe(0);
  });

  test('[BO10] carries the votes of others that led to it, but only against liars', () => {
    const sawIn = (effects: Effects) =>
      effects.flatMap((one) =>
        one.type === 'send' && one.message.type !== 'STATUS'
          ? [one.message.saw.map(({ body, signer }) => body.kind[0] + signer.slice(-1)).join('')]
          : [],
      );
    const bench = withLiars();
    bench.receive(1, { ...report, kind: 'PROPOSAL' });
    expect(sawIn(bench.input(1))).toEqual(['']);
    expect(sawIn(bench.votes('REPORT', 1, ...five(1)))).toEqual(['R1R2R3R4']);
    expect(sawIn(bench.votes('PROPOSAL', 1, ...five(1)))).toEqual(['P1P2P3P4', 'P1P2P3P4']);
    expect(sawIn(withLiars().announce(1, 1, 1, 2))).toEqual(['', '']);
    expect(sawIn(inPhase(1).votes('REPORT', 1, 1, 1))).toEqual(['']);
  });
});

describe('the coin', () => {
  test('[BO3] is not needed after a proposal', () => {
    const effects = split().votes('PROPOSAL', 1, null, 1);
    expect(noteEffectsIn(effects)).toEqual([{ note: 'adopted', instance: 1, phase: 1, value: 1 }]);
    expect([sentLinesIn(effects), asksForFlip(effects)]).toEqual([['REPORT 1.2=1 to 012'], []]);
  });

  test('[BO4] is asked for once, and its answer counts once', () => {
    const bench = split();
    expect(bench.flipped(1)).toEqual([]);
    expect(bench.votes('PROPOSAL', 1, null, null, 1)).toEqual([
      { type: 'ask', job: { type: 'flip', below: 2 } },
    ]);
    expect(bench.step({ type: 'answer', answer: { type: 'falseShares' } as never })).toEqual([]);
    const effects = bench.flipped(1);
    expect(noteEffectsIn(effects)).toEqual([{ note: 'flipped', instance: 1, phase: 1, value: 1 }]);
    expect(sentLinesIn(effects)).toEqual(['REPORT 1.2=1 to 012']);
    expect(bench.flipped(0)).toEqual([]);
  });

  test('is named on screens only while the value comes from it', () => {
    const hasFlipped = (bench: BenOrTestBench) => detailOf(bench.summary)?.hasFlipped;
    const adopting = split();
    const leaving = split();
    expect(hasFlipped(new BenOrTestBench())).toBe(false);
    for (const bench of [adopting, leaving]) {
      bench.votes('PROPOSAL', 1, null, null);
      bench.flipped(1);
      expect(hasFlipped(bench)).toBe(true);
    }
    adopting.votes('REPORT', 2, 1, 1);
    adopting.votes('PROPOSAL', 2, 1, null);
    leaving.announce(1, 1, 1);
    expect([adopting, leaving].map(hasFlipped)).toEqual([false, false]);
  });

  test.each([toss, { type: 'timeout', timer: 'toss' } as const])(
    '[BO4] by hand, waits for %j',
    (event) => {
      const bench = split(['toss-by-hand']);
      expect(bench.step(event)).toEqual([]);
      expect(timersIn(bench.step(wake))).toEqual(['status 150']);
      const waiting = bench.votes('PROPOSAL', 1, null, null);
      expect(noteEffectsIn(waiting)).toEqual([{ note: 'tossAwaited', instance: 1, phase: 1 }]);
      expect(timersIn(waiting)).toEqual(['toss 1800', 'status 600']);
      expect(timersIn(bench.step(wake))).toEqual(['toss 1800', 'status 600']);
      expect(asksForFlip([...waiting, ...bench.timeout('status'), ...bench.input(1)])).toEqual([]);
      const effects = bench.step(event);
      expect([timersIn(effects), asksForFlip(effects).length]).toEqual([['no toss'], 1]);
      expect(bench.step(event)).toEqual([]);
    },
  );
});

describe('the end of an instance', () => {
  test('[BO6] against crashes, a replica announces its decision, and leaves at once', () => {
    const bench = inPhase(2);
    bench.votes('REPORT', 2, 1, 1);
    const effects = bench.votes('PROPOSAL', 2, 1, 1);
    expect([sentLinesIn(effects), timersIn(effects)]).toEqual([
      ['DECIDED 1=1 to 12'],
      ['status 600'],
    ]);
    expect(bench.open).toMatchObject({ instance: 2, phase: 0, wantsInput: true });
    expect(detailOf(bench.restarted().summary)).toMatchObject({ phases: 2, results: [[1, 1, 2]] });
  });

  test.each([false, true])(
    '[BO6] against liars, it votes in one more phase (restart: %s)',
    (restarts) => {
      const { bench: first, effects } = decided();
      expect(sentLinesIn(effects)).toEqual(['DECIDED 1=1 to 12345', 'REPORT 1.2=1 to 012345']);
      expect([noteEffectsIn(effects).length, timersIn(effects)]).toEqual([1, []]);
      const bench = restarts ? first.restarted() : first;
      expect(sentLinesIn(bench.votes('REPORT', 2, ...five(1)))).toEqual([
        'PROPOSAL 1.2=1 to 012345',
      ]);
      expect(bench.votes('PROPOSAL', 2, ...five(1))).toEqual([]);
      expect(bench.announce(1, 1, 1, 2, 3)).toEqual([]);
      expect(bench.open).toMatchObject({ instance: 1, waitsFor: [r(4), r(5)] });
      bench.announce(1, 1, 4);
      expect(bench.open?.instance).toBe(2);
    },
  );

  test('[BO6] the last phase of one instance does not end the next one', () => {
    const { bench } = decided();
    bench.announce(1, 1, 1, 2, 3, 4);
    bench.input(1);
    for (const phase of [1, 2]) {
      bench.votes('REPORT', phase, ...five(1));
      bench.votes('PROPOSAL', phase, 1, 1, null, null, null);
    }
    expect(bench.open).toMatchObject({ instance: 2, phase: 3 });
  });

  test('[BO6] it believes f + 1 equal announcements, and then votes with them if it has no input', () => {
    const bench = withLiars();
    expect([...bench.announce(1, 1, 1, 1), ...bench.announce(1, 0, 2)]).toEqual([]);
    const effects = bench.announce(1, 1, 3);
    expect(sentLinesIn(effects)).toEqual(['DECIDED 1=1 to 12345', 'REPORT 1.1=1 to 012345']);
    expect(timersIn(effects)).toEqual(['status 150']);
    expect(bench.announce(1, 1, 4)).toEqual([]);
  });

  test('[BO6] one that believed goes on until its own proposals decide, and for one more phase', () => {
    const bench = withLiars();
    bench.input(0);
    expect(sentLinesIn(bench.announce(1, 1, 1, 2))).toEqual(['DECIDED 1=1 to 12345']);
    const after = [[1, 1, null, null, null] as const, five(1), five(1)].map((proposals, i) => {
      bench.votes('REPORT', i + 1, ...five(1));
      return bench.votes('PROPOSAL', i + 1, ...proposals);
    });
    expect(after.map(sentLinesIn)).toEqual([
      ['REPORT 1.2=1 to 012345'],
      ['REPORT 1.3=1 to 012345'],
      [],
    ]);
    expect(after.flatMap(noteEffectsIn)).toEqual([]);
  });

  test('[BO9] it skips at 2f + 1 announcements, and ignores those of earlier instances', () => {
    const bench = withLiars();
    bench.input(0);
    expect(bench.announce(5, 1, 1, 2)).toEqual([]);
    expect(noteEffectsIn(bench.announce(5, 1, 3))).toEqual([
      { note: 'skipped', instance: 5 },
      { note: 'instanceDecided', instance: 5, value: 1, phase: 0 },
    ]);
    expect(detailOf(bench.summary)).toMatchObject({ phases: 1, results: [] });
    expect(bench.announce(4, 0, 1, 2, 3, 4, 5)).toEqual([]);
  });

  test('[K7] it never goes to an instance that no message could name', () => {
    const bench = new BenOrTestBench();
    expect(bench.announce(limits.integerMax, 1, 1)).toEqual([]);
    bench.announce(limits.integerMax - 1, 1, 1);
    expect(bench.open?.instance).toBe(limits.integerMax);
  });

  test('[K11] the histogram keeps the newest results', () => {
    const bench = new BenOrTestBench();
    for (let instance = 1; instance <= 60; instance++) bench.announce(instance, 1, 1);
    const results = detailOf(bench.summary)?.results;
    expect([results?.length, results?.at(-1)]).toEqual([resultsKeptMax, [60, null, 0]]);
  });
});

describe('a restart', () => {
  test('[BO7] after a report repeats it, and waits for reports', () => {
    const bench = inPhase(3).restarted();
    expect(noteEffectsIn(bench.startEffects)).toEqual([
      { note: 'recovered', instance: 1, phase: 3 },
    ]);
    expect(sentLinesIn(bench.startEffects)).toEqual(['REPORT 1.3=1 to 012', 'STATUS 1.3 to 12']);
    expect(sentLinesIn(bench.votes('REPORT', 3, 1, 1))).toEqual(['PROPOSAL 1.3=1 to 012']);
  });

  test('[BO7] after a proposal repeats both votes, and makes no other proposal', () => {
    const bench = split().restarted();
    expect(sentLinesIn(bench.startEffects)).toEqual([
      'REPORT 1.1=0 to 012',
      'PROPOSAL 1.1=null to 012',
      'STATUS 1.1 to 12',
    ]);
    expect(bench.votes('REPORT', 1, 0, 0)).toEqual([]);
    expect(sentLinesIn(bench.votes('PROPOSAL', 1, null, 1))).toEqual(['REPORT 1.2=1 to 012']);
  });

  test('[BO8] between two instances only asks what it has missed', () => {
    const bench = new BenOrTestBench();
    bench.announce(1, 1, 1);
    const { startEffects } = bench.restarted();
    expect([sentLinesIn(startEffects), noteEffectsIn(startEffects)]).toEqual([
      ['STATUS 2.0 to 12'],
      [],
    ]);
  });
});

describe('lost messages', () => {
  test('[BO8] [K13] a replica asks for them at its timer, and after a sleep', () => {
    const bench = inPhase(2);
    for (const effects of [bench.timeout('status'), bench.step(wake)]) {
      expect([sentLinesIn(effects), timersIn(effects)]).toEqual([
        ['STATUS 1.2 to 12'],
        ['status 150'],
      ]);
    }
    expect(bench.timeout('answers')).toEqual([]);
  });

  test('[BO8] the answer has the votes of four phases, as far as there are any', () => {
    const phasesFor = (phase: number) =>
      sentLinesIn(inPhase(7).status(1, 1, phase)).map((one) =>
        one.replace(/\w* 1\.(\d)=1 to 1$/, '$1'),
      );
    expect([0, 2, 6, 8].map((phase) => phasesFor(phase).join(''))).toEqual([
      '',
      '22334455',
      '667',
      '',
    ]);
  });

  test('[BO8] a replica in another instance gets decisions, and no votes', () => {
    const bench = new BenOrTestBench();
    bench.announce(1, 1, 1);
    bench.announce(2, 0, 1);
    bench.input(1);
    expect(sentLinesIn(bench.status(2, 1, 1))).toEqual(['DECIDED 1=1 to 2', 'DECIDED 2=0 to 2']);
    expect(sentLinesIn(bench.status(2, 1, 1))).toHaveLength(2);
    expect(bench.status(2, 4, 1)).toEqual([]);
    expect(bench.status(9, 1, 1)).toEqual([]);
  });

  test.each([wake, { type: 'timeout', timer: 'answers' } as const])(
    '[K11] each replica gets each answer twice, until %j',
    (event) => {
      const { bench } = decided();
      const answers = (from: number, phase = 1) => sentLinesIn(bench.status(from, 1, phase)).length;
      expect([answers(1, 2), answers(1, 2), answers(1, 2), answers(1), answers(2)]).toEqual([
        2, 2, 0, 2, 4,
      ]);
      bench.timeout('status');
      expect(answers(1, 2)).toBe(0);
      bench.step(event);
      expect(answers(1, 2)).toBe(2);
    },
  );
});
