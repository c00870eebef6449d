/** The simulator's tactics, the deep states that its runs report, and the checks that came with them. */
import { describe, expect, test } from 'vitest';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { protocolNames } from '#protocols/registry.ts';
import { searchForBug } from '#runtime/simulator/bug-search.ts';
import { runCampaign } from '#runtime/simulator/campaign.ts';
import { parseSimulateArgs } from '../../cli/parse-command-line.ts';
import { campaignStatisticsOf, formatCampaignReport } from '#cli/simulation/campaign-report.ts';
import { tacticNames, type TacticName } from '#runtime/simulator/faults/tactics/strategy.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';
import {
  runScript,
  runSeed,
  type RunOutcome,
  type SeedRunOptions,
} from '#runtime/simulator/run.ts';
import { shrinkScript } from '#runtime/simulator/shrink.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import {
  raftBugNamed,
  raftHarness,
  runRaftScript,
  putRequestSteps,
  raftScriptOf,
} from './fixtures.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';

const scriptOf = (protocol: string, { world, steps, ticks }: RunOutcome): Script => ({
  title: 'a run from a seed',
  protocol,
  bug: null,
  world,
  steps: [...steps],
  until: ticks,
});

/** The packets between Raft's machines that arrive. */
function arrivalsIn(steps: readonly ScriptStep[], until: number) {
  const all: { from: number; to: number; sentAt: number; names: string[] }[] = [];
  const arrived = ({ from, to, sentAt, packet }: PacketInTransit): void => {
    if (packet.type !== 'envelope') return;
    const names = packet.envelope.messages.map(
      (one) => raftHarness.protocol.summarizeMessage(one).name,
    );
    all.push({ from, to, sentAt, names });
  };
  runScript({ harness: raftHarness, arrived }, raftScriptOf(steps, until));
  return all;
}

describe('the steps of tactics', () => {
  const all = [0, 1, 2];

  test('an echo delivers the packets of a stretch of the past, also lost ones, and across a cut', () => {
    const cut: ScriptStep = { type: 'cut', at: 0, from: all, to: all, bothWays: true };
    expect(arrivalsIn([cut], 3_001)).toEqual([]);
    const echo: ScriptStep = { type: 'echo', at: 3_000, from: 0, to: 1, since: 700, until: 2_000 };
    const echoed = arrivalsIn([cut, echo], 3_001);
    expect(echoed.length).toBeGreaterThan(0);
    for (const { from, to, sentAt } of nonEmpty(echoed)) {
      expect([from, to, sentAt >= 700 && sentAt <= 2_000]).toEqual([0, 1, true]);
    }
  });

  test('a block loses the named messages on the named paths, until its time is over', () => {
    const messages = ['AppendEntriesResponse'];
    const block: ScriptStep = {
      type: 'block',
      at: 0,
      from: [0, 1],
      to: all,
      messages,
      ticks: 2_000,
    };
    const arrivals = arrivalsIn([block], 4_000).filter(({ from }) => from !== 2);
    const early = arrivals.filter(({ sentAt }) => sentAt < 1_990).flatMap(({ names }) => names);
    expect(early).toContain('PreVoteResponse');
    expect(early).not.toContain('AppendEntriesResponse');
    expect(arrivals.flatMap(({ names }) => names)).toContain('AppendEntriesResponse');
  });
});

const forLiars: readonly TacticName[] = ['witness', 'versatile', 'hoard', 'desk'];
const forCrashes = tacticNames.filter((tactic) => !forLiars.includes(tactic));

test.each(bySuiteSize<readonly TacticName[]>({ quick: forCrashes, full: tacticNames }))(
  'the tactic %s changes a run, and its script is the same run',
  (tactic) => {
    const protocol = forLiars.includes(tactic) ? 'pbft' : 'raft';
    const options = { harness: harnessOf(protocol) };
    const liars = protocol === 'pbft' ? 1 : 0;
    const eventsMax = bySuiteSize({ quick: 600, full: 1_500 });
    const settings: SeedRunOptions = { seed: 2, nodes: 4, mode: 'liveness', eventsMax, liars };
    const withTactic = runSeed(options, { ...settings, tactics: [tactic] });
    expect(withTactic.violation).toBeNull();
    expect(scriptOf(protocol, withTactic)).not.toEqual(
      scriptOf(protocol, runSeed(options, settings)),
    );
    expect(runScript(options, scriptOf(protocol, withTactic))).toEqual(withTactic);
  },
);

describe('the stale read of a leader that was elected twice', () => {
  const bug = raftBugNamed('old-round-confirms-a-read');

  test('default options find its cause', async () => {
    const { plan } = await parseSimulateArgs(['--seeds', '1..4']);
    const [summary] = runCampaign({ harness: raftHarness, bug }, plan, () => undefined);
    expect(summary?.failures.map(({ violation }) => violation.id)).toContain('K3');
  });

  if (isFullSize) {
    test('without the checks of causes, tactics find the stale read itself, and it shrinks to a few steps', () => {
      const options = { harness: { ...raftHarness, replyMatchRules: [], causes: {} }, bug };
      const tactics: TacticName[] = ['quiet', 'coup', 'sentry', 'aim'];
      const runOf = (seed: number) =>
        runSeed(options, { seed, nodes: 3, mode: 'safety', eventsMax: 6_000, tactics });
      // About one run in forty finds it. To save time, the search begins at a seed that does.
      let seed = 64;
      let outcome = runOf(seed);
      while (outcome.violation === null && seed < 300) outcome = runOf(++seed);
      expect(outcome.violation?.id).toBe('I16');
      const shrunk = shrinkScript(options, scriptOf('raft', outcome), { eventsMax: 1_000_000 });
      expect(shrunk.script.steps.length).toBeLessThan(outcome.steps.length / 4);
      expect(runScript(options, shrunk.script).violation?.id).toBe('I16');
    });
  }
});

describe('deep states', () => {
  const took = { cpu: 1, wall: 1 };
  async function campaignOf(...args: string[]) {
    const settings = await parseSimulateArgs([...args, '--mode', 'safety', '--nodes', '3']);
    const summaries = runCampaign({ harness: settings.harness }, settings.plan, () => undefined);
    return {
      ...campaignStatisticsOf(settings, summaries, took),
      text: formatCampaignReport(settings, summaries, took).join('\n'),
    };
  }

  test('a run without faults reaches none', () => {
    expect(runRaftScript(putRequestSteps(5), 3_000).reached).toEqual([]);
  });

  test('a campaign of runs that are too short fails, and names what it did not reach', async () => {
    const { unreached, failed, text } = await campaignOf('--seeds', '1..20', '--events', '50');
    expect(unreached).toContain('a state installed from another replica');
    expect(failed).toBe(unreached.length);
    expect(text).toContain('FAILED: no run reached "a state installed from another replica"');
  });

  test('a single run is no campaign', async () => {
    expect(await campaignOf('--seeds', '1', '--events', '50')).toMatchObject({ failed: 0 });
  });

  /** For the states that other tactics reach rarely. */
  const aimed: readonly (readonly TacticName[] | 'drawn')[] = [
    'drawn',
    ['quiet', 'exile'],
    ['quiet', 'witness', 'churn', 'visit'],
    ['quiet', 'witness'],
  ];

  if (isFullSize) {
    test.each(protocolNames)(
      '%s names some, and hunts reach them all without a violation',
      (name) => {
        const its = harnessOf(name);
        const missing = new Set(
          its.deepStates
            .filter((deep) => deep.isReachableWith?.([]) ?? true)
            .map(({ title }) => title),
        );
        expect(missing.size).toBeGreaterThan(0);
        for (let seed = 1; seed <= 200 && missing.size > 0; seed++) {
          const settings = {
            seed,
            nodes: 4,
            mode: 'safety',
            eventsMax: 4_000,
            liars: 'tolerated',
          } as const;
          const tactics = aimed[seed % aimed.length] ?? 'drawn';
          const { violation, reached } = runSeed({ harness: its }, { ...settings, tactics });
          expect(violation, `seed ${seed}`).toBeNull();
          for (const title of reached) missing.delete(title);
        }
        expect([...missing]).toEqual([]);
      },
    );
  }
});

describe('[I17] the wait for an answer after a healing', () => {
  const steps: ScriptStep[] = [
    { type: 'crash', at: 0, machine: 0, write: 'lost' },
    { type: 'crash', at: 0, machine: 1, write: 'lost' },
    ...putRequestSteps(1),
    { type: 'heal', at: 20_000, core: [0, 1, 2] },
  ];

  test('counts from the healing, not from the request', () => {
    const { violation, longestWait } = runRaftScript(steps, 20_000);
    expect(violation).toBeNull();
    expect(longestWait).toBeGreaterThan(0);
    expect(longestWait).toBeLessThan(2);
  });

  test('is a violation beyond the bound of the protocol, even if the answer comes later', () => {
    const strict: AnyHarness = { ...raftHarness, answerTimeoutsMax: () => 0.01 };
    const { violation } = runScript({ harness: strict }, raftScriptOf(steps, 20_000));
    expect(violation?.text).toContain('a client waits for more than');
  });
});

describe('the bug lab', () => {
  const bug = raftBugNamed('longer-log-wins');

  if (isFullSize) {
    test('says whether random faults found a bug, or only its schedule', () => {
      expect(searchForBug({ harness: raftHarness, bug, eventsMax: 0 }).found?.by).toBe(
        'a written schedule',
      );
      expect(searchForBug({ harness: raftHarness, bug, eventsMax: 200_000 }).found?.by).toBe(
        'random faults',
      );
    });
  }

  test('does not count a run in which the honest protocol fails too', () => {
    const broken = { ...raftHarness, create: raftBugNamed('vote-not-persisted').create };
    const options = { harness: broken, bug: raftBugNamed('term-not-persisted'), eventsMax: 50_000 };
    expect(() => searchForBug(options)).toThrow('The honest protocol fails');
  });
});
