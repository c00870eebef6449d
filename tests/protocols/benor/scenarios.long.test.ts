/** The rules and scenarios of Ben-Or's README, in the simulator with its checkers on. */
import { describe, expect, test } from 'vitest';
import type { BenOrNote } from '#protocols/benor/events.ts';
import type { BenOrMessage } from '#protocols/benor/messages.ts';
import { benOr } from '#protocols/benor/protocol.ts';
import { faultsOf, thresholdsOf } from '#protocols/benor/rules.ts';
import {
  manualScript,
  deliverAll,
  presetFlips,
  deliverVotes,
  presetInputs,
  splitVotePhase,
  type TickActions,
} from '#protocols/benor/faults/schedules.ts';
import { variantNamed } from '#protocols/shared/checking/harness.ts';
import type { ScriptAction, Script } from '#protocols/shared/checking/schedule.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { MessageTally } from '#runtime/host/trace/message-tally.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import { r, roster } from '../fixtures/ids.ts';
import { expectSafeRuns, seedsUpTo } from '../../runtime/simulator/checked-runs.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { testService } from '../fixtures/service.ts';

const harness = harnessOf('benor');
const byzantine = ['byzantine'];

function play(nodes: number, moves: readonly TickActions[], switches: string[] = []) {
  const played = run(manualScript('', { nodes, switches }, moves));
  expect(played.violation).toBeNull();
  return played;
}

function run(script: Script) {
  const notes: (BenOrNote & { by: number })[] = [];
  const tally = new MessageTally(harness.protocol.messageCounts);
  const trace = (event: TraceEvent<unknown, unknown>): void => {
    tally.add(event);
    const by = parseInt(event.replica, 16);
    for (const one of event.effects) {
      if (one.type === 'note') notes.push({ ...(one.note as BenOrNote), by });
    }
  };
  const playback = playbackOf(script, harness, { trace });
  const { simulation } = playback;
  simulation.start();
  while (playback.next <= script.until) playback.runNext();
  /** The events of this name as `value@phase`, by machine. */
  const all = (name: BenOrNote['note']): string[] =>
    simulation.machines.map((_, i) =>
      notes
        .filter(({ note, by }) => note === name && by === i)
        .map((note) => ('value' in note && 'phase' in note ? `${note.value}@${note.phase}` : name))
        .join(' '),
    );
  const of = (i: number) => simulation.summary(i)?.instances;
  return { all, of, sent: tally.totals, violation: simulation.monitor.violation };
}

const crash = (...machines: number[]): ScriptAction[] =>
  machines.map((machine) => ({ type: 'crash', machine, write: 'lost' }));
const restart = (machine: number): ScriptAction => ({ type: 'restart', machine });
const ring = (timer: string, ...machines: number[]): ScriptAction[] =>
  machines.map((machine) => ({ type: 'ring', machine, timer }));
const dropAll: ScriptAction = { type: 'dropAll' };

/** All honest replicas want 0. The last replica helps the first to decide that, and tells the others 1. */
function attack(n: number): TickActions[] {
  const all = Array.from({ length: n }, (_, i) => i);
  const liar = n - 1;
  const victims = all.slice(1, -1);
  const lies = ['OL1', 'OL2'].map((what): ScriptAction => {
    return { type: 'turn', machine: liar, behaviour: { what, to: victims, with: [], when: null } };
  });
  return [
    [
      ...lies,
      ...presetFlips(...all.map((): Bit[] => [1])),
      ...presetInputs(...all.map((i): Bit => (i === liar ? 1 : 0))),
    ],
    ...[0, ...victims].map((from) => deliverVotes('REPORT', 1, Array<number>(n).fill(from))),
    ...[liar, ...victims].map((from) => deliverVotes('PROPOSAL', 1, [from])),
    [{ type: 'cut', from: [0], to: all, bothWays: false }, deliverAll],
  ];
}

describe('scenarios', () => {
  test('[BOS1] equal inputs decide in phase 1, although f are down', () => {
    const { all } = play(5, [crash(3, 4), presetInputs(1, 1, 1), deliverAll]);
    expect(all('instanceDecided')).toEqual(['1@1', '1@1', '1@1', '', '']);
  });

  test('[BOS2] [BO4] without a proposal all flip, and equal flips decide in phase 2', () => {
    const { all } = play(3, [
      presetFlips([1], [1], [1]),
      presetInputs(0, 0, 1),
      ...splitVotePhase(1),
      ...splitVotePhase(2),
    ]);
    expect(all('proposed')).toEqual(Array(3).fill('null@1 1@2'));
    expect(all('flipped')).toEqual(['1@1', '1@1', '1@1']);
    expect(all('instanceDecided')).toEqual(['1@2', '1@2', '1@2']);
  });

  test('[BOS3] [BO3] one adopts and two flip the other value: nothing is decided', () => {
    const phase = [deliverVotes('REPORT', 1, [1, 2, 0]), deliverVotes('PROPOSAL', 1, [1, 2, 1])];
    const { all, of } = play(3, [presetFlips([], [1], [1]), presetInputs(0, 0, 1), ...phase]);
    expect(all('proposed')).toEqual(['0@1', 'null@1', 'null@1']);
    expect(all('adopted')).toEqual(['0@1', '', '']);
    expect([0, 1, 2].map((i) => of(i)?.open)).toMatchObject(
      [0, 1, 1].map((value) => ({ value, phase: 2, decision: null })),
    );
  });

  test('[BOS4] [BO6] a replica that hears the proposals late decides by DECIDED', () => {
    const phase = [
      presetInputs(0, 0, 0),
      deliverVotes('REPORT', 1, [1, 0, 0]),
      deliverVotes('PROPOSAL', 1, [1, 0]),
    ];
    expect(play(3, phase).all('instanceDecided')).toEqual(['0@1', '0@1', '']);
    const where = { type: 'DECIDED' };
    const { all } = play(3, [...phase, { type: 'pick', from: 0, to: 2, where, fate: 'deliver' }]);
    expect(all('instanceDecided')).toEqual(['0@1', '0@1', '0@1']);
  });

  test('[BOS5] two of five wait, say for whom, and go on when a third returns', () => {
    const away = [
      presetInputs(1, 1, 1),
      [...crash(2, 3, 4), dropAll],
      ring('status', 0, 1),
      deliverAll,
    ];
    const waiting = play(5, away);
    expect(waiting.all('proposed')).toEqual(['', '', '', '', '']);
    expect(waiting.of(0)?.open.waitsFor.map((id) => parseInt(id, 16))).toEqual([2, 3, 4]);
    const { all } = play(5, [...away, restart(2), deliverAll]);
    expect(all('instanceDecided')).toEqual(['1@1', '1@1', '1@1', '', '']);
  });

  test('[BOS6] six replicas agree although one tells everybody something else', () => {
    expect(play(6, attack(6), byzantine).all('instanceDecided').slice(0, 5)).toEqual(
      Array(5).fill('0@1'),
    );
    const plotting = { ...harness, lieCombos: [['OL1', 'OL2']] };
    const plan = {
      nodes: 6,
      mode: 'safety',
      eventsMax: 600,
      liars: 1,
      switches: byzantine,
    } as const;
    expectSafeRuns(
      plotting,
      seedsUpTo(bySuiteSize({ quick: 3, full: 12 })).map((seed) => ({ ...plan, seed })),
    );
  });

  test('[BOS7] the same rules and the same attack split five', () => {
    const { all, violation } = run({
      ...manualScript('', { nodes: 5 }, attack(5)),
      bug: 'one-liar-at-any-size',
    });
    expect(all('instanceDecided').slice(0, 4)).toEqual(['0@1', '1@3', '1@3', '1@3']);
    expect(violation?.id).toBe('BOI4');
  });
});

describe('rules', () => {
  test('[BO2] [BO3] [BO6] the thresholds', () => {
    const row = (n: number, model: 'crash' | 'byzantine') =>
      Object.values(thresholdsOf(n, faultsOf(n, model), model)).join(' ');
    expect([3, 4, 7].map((n) => row(n, 'crash'))).toEqual([
      '2 2 1 2 1 1 1',
      '3 3 1 2 1 1 1',
      '4 4 1 4 1 1 1',
    ]);
    expect([6, 7, 11].map((n) => row(n, 'byzantine'))).toEqual([
      '5 4 2 4 2 5 3',
      '6 5 2 5 2 6 3',
      '9 7 3 7 3 9 5',
    ]);
  });

  test('[BO1] a replica without an input says nothing, and learns the decision', () => {
    const { all, of } = play(3, [presetInputs(1, 1), deliverAll]);
    expect(all('proposed')).toEqual(['1@1', '1@1', '']);
    expect(of(2)?.past).toEqual([{ instance: 1, input: null, decision: 1, phase: 0 }]);
    expect(of(2)?.open).toMatchObject({ instance: 2, wantsInput: true });
  });

  test('[BO1] a second input is refused, also after a restart', () => {
    const { all, of } = play(3, [presetInputs(1), crash(0), restart(0), presetInputs(0)]);
    expect(all('inputRefused')).toEqual(['inputRefused', '', '']);
    expect(of(0)?.open.value).toBe(1);
  });

  test('[BO2] only the first n − f reports count, even if more came before the input', () => {
    const early = [
      presetInputs(null, 1, 0),
      deliverVotes('REPORT', 1, [1]),
      deliverVotes('REPORT', 1, [2]),
      presetInputs(0),
    ];
    expect(play(3, early).all('proposed')[0]).toBe('null@1');
  });

  test('[BO4] by hand, a replica flips when its person does, or after the timeout; and only once', () => {
    const waiting = [presetFlips([1, 0], [0, 1]), presetInputs(0, 0, 1), ...splitVotePhase(1)];
    expect(play(3, waiting, ['toss-by-hand']).all('flipped')).toEqual(['', '', '']);
    const toss: ScriptAction = { type: 'toss', machine: 0 };
    const { all } = play(3, [...waiting, [toss, toss], toss, ring('toss', 1)], ['toss-by-hand']);
    expect(all('flipped')).toEqual(['1@1', '0@1', '']);
  });

  test('[BO5] [K11] a flood of phases and instances fills nothing', () => {
    const context = { self: r(0), voters: roster(6), timing: profiles.fast, switches: byzantine };
    const replica = benOr.create({ ...context, service: testService() });
    const receive = (message: BenOrMessage) =>
      replica.step({ type: 'receive', from: r(1), message });
    for (let i = 0; i < 900; i++) {
      const report = {
        kind: 'REPORT',
        instance: i % 9,
        phase: Math.floor(i / 9),
        value: 0,
      } as const;
      const decided = { kind: 'DECIDED', instance: i, value: 0 } as const;
      for (const body of [report, decided]) {
        expect(receive({ type: body.kind, statement: toBeSigned(r(1), body), saw: [] })).toEqual(
          [],
        );
      }
    }
    const { tallies, series } = replica.state;
    expect([...tallies.values()].map(({ size }) => size)).toEqual([65, 65]);
    expect(series.announcedDecisions.get(r(1))?.size).toBe(limits.instancesKept + 1);
  });

  test('[BO6] against liars, a replica stays in an instance until n − f have decided', () => {
    const lose = (from: number): ScriptAction => ({
      type: 'filter',
      from,
      to: 0,
      message: 'DECIDED',
    });
    const moves = [[lose(1), lose(2)], presetInputs(1, 1, 1, 1, 1, 1), deliverAll];
    const before = play(6, moves, byzantine).of(0)?.open;
    expect(before).toMatchObject({ instance: 1, decision: 1 });
    expect(before?.waitsFor).toHaveLength(2);
    const { of } = play(
      6,
      [...moves, { type: 'unfilter' }, ring('status', 0), deliverAll],
      byzantine,
    );
    expect(of(0)?.open.instance).toBe(2);
  });

  test('[BO6] [K11] if announcements stay away, a replica votes in one more phase, and stops', () => {
    const lose = (from: number) =>
      [0, 1, 2, 3, 4].map((to): ScriptAction => ({ type: 'filter', from, to, message: 'DECIDED' }));
    const again = [...crash(0), restart(0), ...ring('status', 1, 2, 3, 4)];
    const moves = [[...lose(3), ...lose(4), ...crash(5)], presetInputs(1, 1, 1, 1, 1), deliverAll];
    const { all, of } = play(6, [...moves, again, deliverAll], byzantine);
    expect(all('proposed').slice(0, 5)).toEqual(Array(5).fill('1@1 1@2'));
    expect(of(0)?.open).toMatchObject({ instance: 1, decision: 1 });
  });

  test('[BO7] a restart keeps the flip, and repeats the report', () => {
    const flipped = [presetFlips([1, 0], [1], [1]), presetInputs(0, 0, 1), ...splitVotePhase(1)];
    const { all } = play(3, [
      ...flipped,
      [...crash(0), dropAll],
      restart(0),
      deliverVotes('REPORT', 2, [null, 0]),
    ]);
    expect(all('flipped')[0]).toBe('1@1');
    expect(all('proposed')[1]).toBe('null@1 1@2');
  });

  test('[BO8] a replica that lost the messages of several phases gets them again', () => {
    const cut: ScriptAction = { type: 'cut', from: [2], to: [0, 1], bothWays: true };
    const differ = presetFlips([0, 0, 0, 0, 0, 0, 1], [1, 1, 1, 1, 1, 1, 1]);
    const phases = [1, 2, 3, 4, 5, 6].flatMap((k) => [
      deliverVotes('REPORT', k, [1, 0]),
      deliverVotes('PROPOSAL', k, [1, 0]),
    ]);
    const back: ScriptAction[] = [...crash(1), { type: 'mend', from: [2], to: [0, 1] }];
    const asks = [1, 2, 3].flatMap(() => [ring('status', 0, 2), deliverAll]);
    const { of } = play(3, [cut, differ, presetInputs(0, 1, 0), ...phases, back, ...asks]);
    expect(of(2)?.past).toMatchObject([{ decision: 0 }]);
    expect(of(2)?.past[0]?.phase).toBeGreaterThanOrEqual(7);
  });

  test.each([[[]], [byzantine]])('[BO9] a replica skips what nobody keeps %j', (switches) => {
    const twelve = Array.from({ length: 12 }, () => [
      presetInputs(1, 1, 1, 1, 1),
      deliverAll,
    ]).flat();
    const { of } = play(
      6,
      [crash(5), ...twelve, restart(5), ring('status', 5), deliverAll],
      switches,
    );
    expect(of(5)?.open.instance).toBe(13);
    expect(of(5)?.past.map(({ instance }) => instance)).toEqual([5, 6, 7, 8, 9, 10, 11, 12]);
  });

  test.each(['OL1', 'OL2'])('[BO10] one honest replica gets both statements of %s', (what) => {
    const turn: ScriptAction = {
      type: 'turn',
      machine: 0,
      behaviour: { what, to: null, with: [], when: null },
    };
    const script = manualScript('', { nodes: 6, switches: byzantine }, [
      turn,
      presetInputs(1, 1, 1, 1, 1, 1),
      deliverAll,
    ]);
    const values = new Set<unknown>();
    const kind = what === 'OL1' ? 'REPORT' : 'PROPOSAL';
    const playback = playbackOf(script, harness, {
      onStatement(self, { signer, body }) {
        const { phase, value } = body as { kind: string; phase?: number; value?: Bit };
        const isLie = parseInt(signer, 16) === 0 && body.kind === kind && phase === 1;
        if (isLie && parseInt(self, 16) === 1) values.add(value);
      },
    });
    playback.simulation.start();
    while (playback.next <= script.until) playback.runNext();
    expect(values).toEqual(new Set([0, 1]));
  });
});

describe('the cards', () => {
  test.each(harness.featuredLies)(
    '%s: one liar of six stops nobody, and changes no decision',
    (what) => {
      const behaviour = { what, to: null, with: [], when: null };
      const moves = [
        { type: 'turn', machine: 0, behaviour } as const,
        presetInputs(0, 1, 1, 1, 1, 1),
      ];
      const { all } = play(6, [...moves, deliverAll], byzantine);
      expect(all('instanceDecided').slice(1)).toEqual(
        Array(5).fill(expect.stringMatching(/^1@\d$/)),
      );
    },
  );
});

describe('messages', () => {
  test.each([3, 4, 6])('%i replicas send 2n(n − 1) in a phase, and n(n − 1) DECIDED', (n) => {
    const { sent } = play(n, [presetInputs(...Array<Bit>(n).fill(1)), deliverAll]);
    expect(sent).toEqual({
      ...benOr.messageCounts?.formulas[0]?.perDecision(n),
      DECIDED: n * (n - 1),
    });
    expect(sent['REPORT']).toBe(n * (n - 1));
  });

  test('three phases cost three times as many votes', () => {
    const moves = [
      presetFlips([1, 1], [1, 1], [0, 1]),
      presetInputs(0, 0, 1),
      ...[1, 2, 3].flatMap(splitVotePhase),
    ];
    expect(play(3, moves).sent).toEqual({ REPORT: 18, PROPOSAL: 18, DECIDED: 6 });
  });
});

describe('random runs', () => {
  const sizes = [
    { nodes: 3, switches: [] },
    { nodes: 4, switches: ['toss-by-hand'] },
    { nodes: 6, switches: byzantine },
  ];
  test.each(sizes)('$nodes replicas $switches agree, and decide after the healing', (cluster) => {
    for (let seed = 1; seed <= bySuiteSize({ quick: 3, full: 12 }); seed++) {
      const options = {
        ...cluster,
        seed,
        mode: 'liveness',
        eventsMax: 600,
        liars: 'tolerated',
      } as const;
      const { violation, commits } = runSeed({ harness }, options);
      expect(violation).toBeNull();
      expect(commits).toBeGreaterThan(0);
    }
  });

  test('a random run without a coin ends as unlucky or stuck', () => {
    const bug = variantNamed(harness, 'coin-is-own-value') ?? null;
    const options = { nodes: 3, mode: 'liveness', eventsMax: 100 } as const;
    let violation = null;
    for (let seed = 1; seed <= 100 && violation === null; seed++) {
      violation = runSeed({ harness, bug }, { ...options, seed }).violation;
    }
    expect(violation?.text).toContain('unlucky or stuck');
  });
});
