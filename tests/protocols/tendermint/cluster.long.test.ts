/** Whole clusters in the simulator: counts, silence, faults and lies. */
import { describe, expect, test } from 'vitest';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { quietWorld, type Script, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { TendermintMessage } from '#protocols/tendermint/messages.ts';
import type { TendermintNote } from '#protocols/tendermint/events.ts';
import { messagesPer } from '#protocols/tendermint/summary.ts';
import { tendermintHarness } from '#protocols/tendermint/faults/index.ts';
import { Adversary, findLivelock } from '#protocols/tendermint/faults/livelock.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import { countByKind, sumCounts } from '../fixtures/message-counts.ts';
import { put } from '../fixtures/ids.ts';
import { runScriptExpectingLies } from '../../runtime/simulator/checked-runs.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';

const harness = tendermintHarness as AnyHarness;
const delay = 10;

function scriptOf(nodes: number, steps: ScriptStep[], until: number): Script {
  const network = { ...quietWorld.network, delayMin: delay };
  const world = {
    ...quietWorld,
    nodes,
    clients: nodes,
    network,
    disk: { ...quietWorld.disk, delayMin: 0 },
  };
  return {
    title: '',
    protocol: 'tendermint',
    bug: null,
    world,
    steps: steps.toSorted((a, b) => a.at - b.at),
    until,
  };
}

const writes = (count: number, every: number, client = 1): ScriptStep[] =>
  Array.from({ length: count }, (_, i) => ({
    type: 'request',
    at: every * (i + 1),
    client,
    command: put('x', `${i}`),
  }));
const crash = (at: number, machine: number): ScriptStep => ({
  type: 'crash',
  at,
  machine,
  write: 'lost',
});

/** Plays a script with all checkers on, and notes what the replicas did. */
function watched(script: Script) {
  const sent: TendermintMessage[] = [];
  const notes: TendermintNote[] = [];
  const applied = [] as number[];
  const steps = [] as number[];
  const playback = playbackOf(script, harness, {
    trace({ replica, effects }) {
      const { now } = playback.simulation.queue;
      steps.push(now);
      for (const effect of effects) {
        if (effect.type === 'apply') applied.push(now);
        if (effect.type === 'note') notes.push(effect.note as TendermintNote);
        if (effect.type !== 'send') continue;
        for (const to of effect.to)
          if (to !== replica) sent.push(effect.message as TendermintMessage);
      }
    },
  });
  playback.simulation.start();
  while (playback.next < script.until) playback.runNext();
  expect(playback.simulation.monitor.violation).toBeNull();
  return { sent, notes, applied, steps, simulation: playback.simulation };
}

describe.each([
  [4, 27],
  [7, 90],
  [10, 189],
])('%i replicas', (n, total) => {
  test(`[TMS1] a decision takes ${total} messages, and nothing else is sent; the idle chain is silent [TM17]`, () => {
    const { sent, steps } = watched(scriptOf(n, writes(16, 100), 60_000));
    const others = { REQUEST: 16 * (n - 1), CHECKPOINT: n * (n - 1) };
    expect(countByKind(sent)).toEqual(sumCounts([messagesPer('decision', n), 16], [others, 1]));
    expect(Object.values(messagesPer('decision', n)).reduce((a, b) => a + b)).toBe(total);
    expect(steps.at(-1)).toBeLessThan(2_000);
  });

  test('[TMS2] a round with a dead proposer takes 2(n − 1)² votes for nil', () => {
    const { sent, applied } = watched(scriptOf(n, [crash(1, 0), ...writes(1, 100)], 700));
    const nil = sent.filter(
      (message) => 'statement' in message && message.statement.body.digest === null,
    );
    expect(countByKind(nil)).toEqual(messagesPer('dead proposer', n));
    expect(applied).toHaveLength(n - 1);
  });
});

test('[TMS1] all decide three delays after the proposer got the request', () => {
  expect(watched(scriptOf(4, writes(1, 100, 0), 500)).applied).toEqual(
    Array(4).fill(100 + delay + 3 * delay),
  );
});

if (isFullSize) {
  test('[TMS17] in 200 heights, each turn of a crashed replica costs one propose timer and one precommit timer', () => {
    const { notes, applied } = watched(scriptOf(4, [crash(1, 0), ...writes(200, 600)], 121_000));
    const reasons = notes.flatMap((note) => ('reason' in note ? { type: note.reason } : []));
    expect(countByKind(reasons)).toEqual({ 'no-proposal': 150, 'quorum-nil': 150, undecided: 150 });
    const waits = applied.filter((_, i) => i % 3 === 2).map((at) => at % 600);
    expect(waits.filter((ticks) => ticks >= 300 + 150)).toHaveLength(50);
    expect(Math.max(...waits)).toBeLessThanOrEqual(300 + 150 + 7 * delay);
  });
}

test('[TM15] f dead proposers in a row cost the same time each', () => {
  const dead = [0, 1, 2].map((machine) => crash(1, machine));
  const { applied } = watched(scriptOf(10, [...dead, ...writes(1, 100, 3)], 3_000));
  expect(applied).toHaveLength(7);
  expect(Math.max(...applied)).toBeLessThanOrEqual(100 + 3 * (300 + 150 + 2 * delay) + 5 * delay);
});

test.each([
  ['decisions', 5],
  ['a state or the decisions behind checkpoints', 100],
])(
  '[TM19] a replica that was cut off gets %s although the chain is idle, and then all are silent',
  (_what, count) => {
    const ends = { from: [3], to: [0, 1, 2, 4, 5, 6] };
    const mendAt = 600 * count + 5_000;
    const faults: ScriptStep[] = [
      { type: 'cut', at: 1, ...ends, bothWays: true },
      { type: 'mend', at: mendAt, ...ends },
    ];
    const { simulation, steps } = watched(
      scriptOf(4, [...faults, ...writes(count, 600)], mendAt + 60_000),
    );
    expect(simulation.summary(3)?.commitIndex).toBe(count);
    expect(steps.at(-1)).toBeLessThan(mendAt + 3_000);
  },
);

test.each(['PROPOSAL', 'PREVOTE', 'PRECOMMIT'])(
  '[TM14] every %s is lost, and one replica is down: the others decide',
  (message) => {
    const steps: ScriptStep[] = [
      crash(1, 3),
      { type: 'filter', at: 1, from: null, to: null, message },
      ...writes(1, 100),
      { type: 'unfilter', at: 1_000 },
    ];
    expect(watched(scriptOf(4, steps, 4_000)).applied).toHaveLength(3);
  },
);

test('[TM14] [TMI10] against the worst order and a liar, a decision comes in round 2', () => {
  const adversary = new Adversary(tendermintHarness.create);
  while (adversary.playRound() !== null && adversary.round < 9);
  expect(adversary.round - 1).toBe(2);
});

test.each(['proof-not-handed-on', 'next-round-at-once', 'proposes-its-lock'])(
  '[TMI10] with %s, one liar stops the cluster for ever',
  (name) => {
    const { create } = present(tendermintHarness.bugs.find((bug) => bug.name === name));
    expect(findLivelock(create)?.id).toBe('TMI10');
  },
);

test.each([
  ['TL1', ['E1']],
  ['TL2', ['E2']],
  ['TL3', ['E2']],
  ['TL4', []],

  ['TL6', []],
  ['TL7', []],
  ['TL8', []],
  ['TL9', ['E15']],
])('one liar with %s stops nothing, and leaves the evidence %j', (what, kinds) => {
  const turn: ScriptStep = {
    type: 'turn',
    at: 0,
    machine: 0,
    behaviour: { what, to: null, with: [], when: null },
  };
  const script = scriptOf(
    4,
    [turn, ...writes(12, 70), { type: 'heal', at: 1_000, core: [1, 2, 3] }],
    1_000,
  );
  const { violation, forensics, commits } = runScriptExpectingLies({ harness, bug: null }, script);
  expect([violation, Object.keys(present(forensics).evidence), commits >= 12]).toEqual([
    null,
    kinds,
    true,
  ]);
});

if (isFullSize) {
  test('[V2] [TMS14] [TMS15] two liars of four fork, in one round and across rounds, and both are always named', () => {
    const forks = new Set<boolean>();
    for (let seed = 1; forks.size < 2 && seed < 200; seed++) {
      const options = {
        seed,
        nodes: 4,
        mode: 'safety',
        eventsMax: 300,
        liars: 2,
        switches: [],
      } as const;
      const { violation, forensics } = runSeed({ harness, bug: null }, options);
      expect(violation, `seed ${seed}`).toBeNull();
      if (forensics?.fork?.verdict === 'liars') forks.add(forensics.fork.isAcross);
    }
    expect(forks.size).toBe(2);
  });
}
