/** A link is refused before it plays, or ended while it plays, with one sentence. What Synod writes still opens. */
import { describe, expect, test } from 'vitest';
import { pastVersion, type Script, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { protocolNames } from '#protocols/registry.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { exceedsTimeBudget, Stopwatch } from '#runtime/budget/time-budget.ts';
import { runScript, runSeed } from '#runtime/simulator/run.ts';
import { scriptProblem, stepsValidIn } from '#runtime/simulator/scripts/script-check.ts';
import { parseScriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { playTimeline } from '../../ui/screens/alone/timeline-helpers.ts';
import { linkPayloadOf, scriptWith, repeatedStep, putStep } from './hostile-scripts.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import { noRights } from '#protocols/shared/contract/service/rights.ts';

/** Of the link's format, and of its protocol. */
const version = `${storedFormats.scriptLink.version}.3`;

const lie = (what: string): ScriptStep => {
  return { type: 'turn', at: 0, machine: 0, behaviour: { what, to: null, with: [], when: null } };
};
const flood: ScriptStep = { type: 'flood', at: 900, client: 0, texts: 1_024 };
const one = (step: ScriptStep): Script => scriptWith({ steps: [step] });

test.each<[string, string | Script, string]>([
  [
    'a bomb',
    ' '.repeat(bySuiteSize({ quick: 5_000_000, full: 70_000_000 })),
    'unpacks to more than 4 MiB',
  ],
  ['deep nesting', '['.repeat(1e6), 'incomplete or damaged'],
  [
    'a key of the prototype',
    JSON.stringify(scriptWith()).replace('{', '{"__proto__":1,'),
    'damaged',
  ],
  ['no end', scriptWith({ until: 2 ** 52 }), 'longer than 48 simulated hours'],
  ['a step after the end of time', one({ type: 'calm', at: 2 ** 52 }), 'simulated hours'],
  [
    'many steps',
    scriptWith({ steps: repeatedStep(60_000, { type: 'calm', at: 0 }) }),
    '50,000 steps',
  ],
  ['steps out of order', scriptWith({ steps: [flood, putStep] }), 'not in order'],
  ['floods', scriptWith({ steps: repeatedStep(2_000, flood) }), '100,000 commands'],
  [
    'long floods',
    scriptWith({ steps: repeatedStep(20, flood) }, { charactersMax: 16_384 }),
    '128 MiB',
  ],
  ['a racing clock', one({ type: 'drift', at: 0, machine: 0, millionths: 9e15 }), 'too fast'],
  ['a long key', one({ type: 'query', at: 0, client: 0, key: 'k'.repeat(1e6) }), 'has a key'],
  ['a long step', one({ type: 'ring', at: 0, machine: 0, timer: 't'.repeat(1e6) }), 'characters'],
  ['a pile of lies', scriptWith({ steps: repeatedStep(1_000, lie('G9')) }), 'more than 64 lies'],
  ['no such machine', one({ type: 'wake', at: 0, machine: 60 }), 'step 1 names machine 60'],
  ['no such client', one({ type: 'retry', at: 0, client: 1 }), 'names client 1'],
  ['no such core', one({ type: 'heal', at: 0, core: [0, 3] }), 'names machine 3'],
  ['no such path', one({ type: 'mend', at: 0, from: [0], to: [4] }), 'machine or client 4'],
  [
    'a past of nobody',
    scriptWith(
      {},
      {
        past: { version: pastVersion, rights: noRights, base: null, lives: [] },
      },
    ),
    'one past for each',
  ],
])('[T9] a link with %s is refused before it plays', (_, content, sentence) => {
  expect(() => parseScriptLink(version, linkPayloadOf(content))).toThrow(sentence);
});

test('[T9] a link cannot put long texts on the screen', () => {
  const long = 'x'.repeat(1e6);
  expect(
    parseScriptLink(version, linkPayloadOf(scriptWith({ title: long }))).script.title.length,
  ).toBeLessThan(400);
  expect(() => parseScriptLink(version, linkPayloadOf(scriptWith({ protocol: long })))).toThrow(
    /^.{1,200}$/,
  );
  expect(() => parseScriptLink('call 555 0100', linkPayloadOf(scriptWith()))).toThrow(/^[^5]*$/);
  expect(() => parseScriptLink(version, long)).toThrow('more than 100,000 letters');
});

describe('while it plays', () => {
  const { network, disk } = scriptWith().world;
  const instant = { network: { ...network, delayMin: 0 }, disk: { ...disk, delayMin: 0 } };
  const echo: ScriptStep = { type: 'echo', at: 60_000, from: 0, to: 1, since: 0, until: 60_000 };
  const stand: ScriptStep = { type: 'drift', at: 0, machine: 0, millionths: 9_000_000 };
  const copies = repeatedStep(9, lie('G15'));

  const busy: [string, Script, string][] = [
    [
      'one tick without an end',
      scriptWith({ steps: repeatedStep(40_000, { type: 'calm', at: 5 }) }, instant),
      'more than 30,000 events happen in one millisecond',
    ],
    [
      'echoes of echoes',
      scriptWith({ steps: [stand, ...repeatedStep(2_000, echo)], until: 60_000 }),
      'more than 200,000 events wait',
    ],
    ['lies that multiply', scriptWith({ steps: [stand, ...copies] }), 'more than 50,000 effects'],
  ];

  test.each(bySuiteSize({ quick: busy.slice(0, 1), full: busy }))(
    '[T9] a script with %s is ended',
    (_, hostile, sentence) => {
      const options = { harness: harnessOf('raft'), spend: () => undefined };
      expect(() => runScript(options, hostile)).toThrow(sentence);
    },
  );

  test('[T9] a page can do other things between the events of one tick', () => {
    const timeline = new SimulationTimeline(
      scriptWith({ steps: repeatedStep(50, { ...putStep, at: 0 }) }),
      harnessOf('raft'),
    );
    timeline.play().next();
    expect(timeline.simulation.clients.history).toHaveLength(1);
  });

  if (isFullSize) {
    test('[T9] a run that becomes too busy after it has opened ends there, and keeps its past', async () => {
      const timeline = await playTimeline(scriptWith());
      const frames = timeline.frames.length;
      timeline.act(
        1_001,
        copies.flatMap((step) => [0, 1, 2].map((machine) => ({ ...step, machine }))),
      );
      expect(timeline.advance(5_000)).toBe(false);
      expect(timeline.problem).toContain('The run is too busy');
      expect(timeline.frames.length).toBeGreaterThanOrEqual(frames);
    });
  }
});

test.each(sampleProtocols(protocolNames))(
  '[T9] the scripts of %s are within the budget',
  (name) => {
    const harness = harnessOf(name);
    const { scenarios, bugs } = harness;
    const written = [...scenarios.map((one) => one.script), ...bugs.flatMap((bug) => bug.scripts)];
    expect(written.flatMap((own) => scriptProblem(own) ?? [])).toEqual([]);
    const eventsMax = bySuiteSize({ quick: 400, full: 1_500 });
    const settings = { seed: 3, nodes: 4, mode: 'safety', eventsMax, tactics: 'drawn' } as const;
    const { world, steps, ticks, events } = runSeed(
      { harness },
      { ...settings, liars: 'tolerated' },
    );
    const found = { ...scriptWith({ protocol: name, steps: [...steps], until: ticks }), world };
    expect(scriptProblem(found)).toBeNull();
    expect(runScript({ harness, spend: () => undefined }, found).events).toBeGreaterThanOrEqual(
      events,
    );
    const shrunk = { ...world, clients: 1 };
    expect(
      scriptProblem({ ...found, world: shrunk, steps: stepsValidIn(shrunk, steps) }),
    ).toBeNull();
  },
);

test('[T9] JSON is measured before it is parsed, and signs inside texts do not count', () => {
  expect(() => parseBoundedJson(`[${'{},'.repeat(1_100_000)}0]`)).toThrow('2,000,000 values');
  expect(() => parseBoundedJson(`["\\\\",${'['.repeat(601)}`)).toThrow('600 levels');
  const harmless = [`"${'[,'.repeat(1_000)}`, '"constructor":', 'constructor'];
  expect(parseBoundedJson(JSON.stringify(harmless))).toEqual(harmless);
});

test('[T9] hopeless work is too long at once, and a sleeping device uses no budget', () => {
  expect(exceedsTimeBudget(800, 0.001, 10_000)).toBe(true);
  expect(exceedsTimeBudget(800, 0.05, 10_000)).toBe(false);
  expect(exceedsTimeBudget(10_001, 0.99, 10_000)).toBe(true);
  let now = 0;
  const spent = new Stopwatch(() => now);
  now += 3_600_000;
  expect(spent.read()).toBeLessThan(1_000);
});
