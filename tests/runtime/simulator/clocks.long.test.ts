/** Clocks that people set (CK1 to CK5), in whole clusters, and what the forecasts of the choice *Clock* say about them. */
import { describe, expect, test } from 'vitest';
import { stepsAt, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { ClockRate, ClockSetting } from '#protocols/shared/contract/device-clock.ts';
import { profiles, type ProfileName } from '#protocols/shared/contract/timing.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { workerMessageRules } from '#runtime/room/guard/message-table.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { parseScript } from '#runtime/simulator/scripts/script-check.ts';
import { parseScriptLink, scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { healAllActions, unfreezeActions } from '#ui/screens/alone/script/script-actions.ts';
import { timelineFrameDigest } from '#ui/screens/alone/frames/timeline-frame.ts';
import { clusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import type { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import { clockForecast } from '#ui/panels/controls/device/clock-forecast.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { applyActions, playTimeline, putAction } from '../../ui/screens/alone/timeline-helpers.ts';

const seeds = Array.from(
  { length: bySuiteSize({ quick: 1, full: 4, release: 10 }) },
  (_, i) => i + 1,
);

const clock = (
  machine: number,
  rate: ClockRate,
  offsetMs: ClockSetting['offsetMs'] = 0,
): ScriptAction => ({
  type: 'clock',
  machine,
  clock: { rate, offsetMs },
});
const cut = (machine: number, ...peers: number[]): ScriptAction => ({
  type: 'link',
  machine,
  peers,
  cut: 'both',
  faults: null,
});
const isSafe = (name: ProtocolName, rate: ClockRate): boolean =>
  clockForecast(rate, protocolNamed(name), []).isSafe;

/** A cluster in which nothing happens yet. */
function idle(name: ProtocolName, seed: number, profile: ProfileName, nodes?: number) {
  const { script } = clusterSetup(name, { profile, entries: [], ...(nodes && { nodes }) }).scenario;
  return { ...script, world: { ...script.world, seed }, steps: [] };
}

function pass(timeline: SimulationTimeline, ticks: number): void {
  timeline.advance(timeline.now + ticks);
}

const leaderOf = ({ last }: SimulationTimeline): number =>
  last.replicas.findIndex(({ summary }) => summary?.role === 'leader');
const termsOf = ({ last }: SimulationTimeline) => last.replicas.map(({ summary }) => summary?.term);

/** Three replicas with the timing profile *Wi-Fi*, which have committed x = old. */
async function three(name: ProtocolName, seed = 1) {
  const timeline = await playTimeline(idle(name, seed, 'wifi', 3));
  applyActions(timeline, putAction(0, 'old'));
  pass(timeline, 8_000);
  const leader = leaderOf(timeline);
  return { timeline, leader, one: (leader + 1) % 3, other: (leader + 2) % 3 };
}

/** The value that a read at `client` gets within 500 ticks; `null` if it gets none. */
function read(timeline: SimulationTimeline, client: number, way: 'lease' | 'index'): string | null {
  applyActions(timeline, { type: 'query', client, key: 'x', read: way });
  const call = present(timeline.simulation.clients.history.at(-1));
  timeline.advance(timeline.now + 500, () => call.answeredAt !== null);
  return call.result?.value ?? null;
}

const withLeases = protocolNames.filter((name) =>
  protocolNamed(name).readModes([]).includes('lease'),
);

describe.each(withLeases)('a lease of %s', (name) => {
  /** The leader sets its clock, takes a lease and cuts its links. The others write. Then 10 s are over. */
  async function deposed(seed: number, rate: ClockRate) {
    const { timeline, leader, one, other } = await three(name, seed);
    applyActions(timeline, clock(leader, rate));
    expect(read(timeline, leader, 'lease')).toBe('old');
    applyActions(timeline, cut(leader, one, other), putAction(one, 'new'));
    pass(timeline, 10_000);
    expect(timeline.last.replicas[one]?.store.entries).toEqual([{ key: 'x', value: 'new' }]);
    return { timeline, leader };
  }

  test.each(seeds)(
    '[LKS6] at rate 1/100, a read by lease is stale, and one by index waits: %i',
    async (seed) => {
      const { timeline, leader } = await deposed(seed, 0.01);
      expect(read(timeline, leader, 'lease')).toBe('old');
      expect(timeline.observer.violation?.id).toBe('I16');
      expect(read(timeline, leader, 'index')).toBeNull();
      expect(isSafe(name, 0.01)).toBe(false);
    },
  );

  test.each(seeds)('[LKS6] at rate 1/2, the lease is over by then: %i', async (seed) => {
    const { timeline, leader } = await deposed(seed, 0.5);
    expect(read(timeline, leader, 'lease')).toBeNull();
  });

  test('[LKS6, K13] a pause ends the lease, also under a slow clock', async () => {
    const { timeline, leader } = await deposed(1, 0.01);
    applyActions(timeline, { type: 'pause', machine: leader });
    pass(timeline, 3_000);
    applyActions(timeline, { type: 'wake', machine: leader });
    expect(read(timeline, leader, 'lease')).toBeNull();
  });

  test('a follower with a fast clock helps to elect another leader during the lease', async () => {
    const { timeline, leader, one, other } = await three(name);
    applyActions(timeline, cut(leader, other));
    pass(timeline, 4_000);
    expect(read(timeline, leader, 'lease')).toBe('old');
    applyActions(timeline, clock(one, 10), cut(leader, one), putAction(one, 'new'));
    pass(timeline, 600);
    expect(read(timeline, leader, 'lease')).toBe('old');
    expect(timeline.observer.violation?.id).toBe('I16');
    expect(isSafe(name, 10)).toBe(false);
  });
});

test.each(seeds)(
  '[LKS7] a follower with a fast clock asks for pre-votes, and is refused: %i',
  async (seed) => {
    const { timeline, leader, one } = await three('raft', seed);
    const terms = termsOf(timeline);
    let timeouts = 0;
    timeline.onEvent = ({ cause }) => {
      if (cause.type === 'timeout' && cause.timer === 'election') timeouts++;
    };
    applyActions(timeline, clock(one, 10));
    pass(timeline, 10_000);
    expect(timeouts).toBeGreaterThan(10);
    expect([leaderOf(timeline), termsOf(timeline)]).toEqual([leader, terms]);
  },
);

const mayBeReplaced = protocolNames.filter((name) =>
  clockForecast(0.01, protocolNamed(name), []).effect.includes('may replace you'),
);

test.each(sampleProtocols(mayBeReplaced))(
  '%s replaces a leader at rate 1/100, but not at 1/2',
  async (name) => {
    const { timeline, leader } = await three(name);
    const terms = termsOf(timeline);
    applyActions(timeline, clock(leader, 0.5));
    pass(timeline, 8_000);
    expect(termsOf(timeline)).toEqual(terms);
    applyActions(timeline, clock(leader, 0.01));
    pass(timeline, 8_000);
    expect(leaderOf(timeline)).not.toBe(leader);
  },
);

const withWrongClocks = protocolNames.filter(
  (name) =>
    sampleProtocols(protocolNames).includes(name) || protocolNamed(name).timing === 'synchronous',
);

describe.each(withWrongClocks)('%s with wrong clocks', (name) => {
  const { instances, timing } = protocolNamed(name);
  const { electionTicksMax } = profiles.fast;

  /** Work for all machines, or for their clients. */
  const work = (nodes: number, value: string): ScriptAction[] =>
    Array.from({ length: instances?.inputs === 'first' ? 1 : nodes }, (_, machine) =>
      instances
        ? { type: 'propose', machine, value: machine % 2 === 0 ? 1 : 0 }
        : putAction(machine, value),
    );

  if (timing === 'synchronous') {
    test('one liar and one fast clock split the honest generals, as the forecast warns', async () => {
      const twoOrders = { what: 'GL1', to: [2], with: [], when: null };
      const late = { delay: 400, jitter: 0, loss: 0, duplicate: 0, reorder: 0 };
      const violationAt = async (rate: ClockRate) => {
        const steps = stepsAt(
          0,
          clock(1, rate),
          { type: 'turn', machine: 0, behaviour: twoOrders },
          { type: 'link', machine: 3, peers: [1], cut: null, faults: late },
          { type: 'propose', machine: 0, value: 1 },
        );
        const { observer } = await playTimeline({ ...idle(name, 1, 'wifi'), steps, until: 10_000 });
        return observer.violation?.id ?? 'none';
      };
      expect(await violationAt(1)).toBe('none');
      expect(await violationAt(10)).toMatch(/^BGI/);
      expect(isSafe(name, 10)).toBe(false);
    });
    return;
  }

  test.each(seeds.slice(0, 4))(
    'stays safe, decides, and keeps to the rates of the guard: %i',
    (seed) => {
      const script = idle(name, seed, 'fast');
      const { nodes } = script.world;
      const all = Array.from({ length: nodes }, (_, machine) => machine);
      const rates = [10, 0.01, 10, 0.5, 1] as const;
      const phases = [0, 1, 2].flatMap((phase) =>
        stepsAt(
          phase * electionTicksMax,
          ...all.map((i) => clock(i, present(rates[(i + seed + 2 * phase) % rates.length]))),
          ...work(nodes, `${phase}`),
        ),
      );
      const until = 3 * electionTicksMax;
      const steps = [...phases, ...stepsAt(until, { type: 'heal', core: all })];
      /** Steps that send something, by replica and second. */
      const sendings = new Map<string, number>();
      const { violation, commits, faults } = runScript(
        {
          harness: harnessOf(name),
          trace: ({ replica, at, effects }) => {
            const key = `${replica} ${Math.floor(at / 1_000)}`;
            if (effects.some(({ type }) => type === 'send'))
              sendings.set(key, (sendings.get(key) ?? 0) + 1);
          },
        },
        { ...script, steps, until },
      );
      expect(violation).toBeNull();
      expect(commits).toBeGreaterThan(0);
      expect(faults.F14).toBeGreaterThan(nodes);
      expect(Math.max(...sendings.values())).toBeLessThan(workerMessageRules.consensus.rate[0] / 2);
    },
  );
});

describe('a clock that a person has set', () => {
  const slow = { rate: 0.01, offsetMs: -10_000 } as const;
  const electionTicksOf = ({ last }: SimulationTimeline, machine: number): number =>
    present(last.replicas[machine]?.timers.find(({ name }) => name === 'election')).ticks;

  test('[CK3, CK5] survives a crash and a freeze, and ends with the other faults', async () => {
    const { timeline, one } = await three('raft');
    applyActions(timeline, clock(one, slow.rate, slow.offsetMs), {
      type: 'crash',
      machine: one,
      write: 'lost',
    });
    applyActions(timeline, { type: 'restart', machine: one }, { type: 'freeze' });
    applyActions(timeline, ...unfreezeActions(timeline.last));
    expect(timeline.last.replicas[one]?.clock).toEqual(slow);
    expect(electionTicksOf(timeline, one)).toBeGreaterThanOrEqual(150_000);
    applyActions(timeline, ...healAllActions(timeline.last, timeline.script));
    expect(timeline.last.replicas[one]?.clock).toEqual({ rate: 1, offsetMs: 0 });
    expect(electionTicksOf(timeline, one)).toBeLessThanOrEqual(3_000);
  });

  test('[CK5] does not start when it is set during a freeze', async () => {
    const { timeline, one } = await three('raft');
    const { timers } = present(
      applyActions(timeline, { type: 'freeze' }, clock(one, 10)).replicas[one],
    );
    pass(timeline, 10_000);
    expect(timers.length).toBeGreaterThan(0);
    expect(timeline.simulation.machines[one]?.timers).toEqual(timers);
  });

  test('[CK2] changes no timer and no message by its offset', async () => {
    const digests = [];
    for (const offsetMs of [0, 10_000] as const) {
      const { timeline, leader } = await three('raft');
      applyActions(timeline, clock(leader, 1, offsetMs), putAction(leader, 'new'));
      pass(timeline, 3_000);
      digests.push(timelineFrameDigest(timeline.last));
    }
    expect(digests[1]).toBe(digests[0]);
  });

  test('[CK2, CK4] makes its client ask again later, and leaves the history in true time', async () => {
    const waited = async (rate: ClockRate): Promise<number> => {
      const { timeline, leader, one, other } = await three('raft');
      applyActions(timeline, cut(one, leader, other), {
        type: 'crash',
        machine: one,
        write: 'lost',
      });
      applyActions(timeline, putAction(one, 'new'), clock(one, rate));
      pass(timeline, 100);
      applyActions(timeline, {
        type: 'link',
        machine: one,
        peers: [leader, other],
        cut: null,
        faults: null,
      });
      pass(timeline, 10_000);
      const { calledAt, answeredAt } = present(timeline.simulation.clients.history.at(-1));
      return present(answeredAt) - calledAt;
    };
    const usual = await waited(1);
    expect(await waited(0.5)).toBeGreaterThan(1.5 * usual);
    expect(await waited(10)).toBeLessThan(usual / 2);
  });

  test('[CK1] travels in a link, which plays the same run', async () => {
    const { timeline, leader } = await three('raft');
    applyActions(timeline, clock(leader, slow.rate, slow.offsetMs));
    pass(timeline, 5_000);
    const [version = '', code = ''] = present(scriptLinkOf(timeline.script)).split('/').slice(2);
    const again = await playTimeline(parseScriptLink(version, code).script);
    expect(timelineFrameDigest(again.last)).toBe(timelineFrameDigest(timeline.last));
    expect(again.last.replicas[leader]?.clock).toEqual(slow);
  });

  test.each([{ rate: 0 }, { rate: 1e9 }, { offsetMs: 1e15 }])(
    'cannot have %j in a script',
    (wild) => {
      const steps = [{ type: 'clock', at: 0, machine: 0, clock: { ...slow, ...wild } }];
      const read = parseScript(JSON.stringify({ ...idle('raft', 1, 'wifi'), steps }));
      expect(read).toMatchObject({ ok: false, error: expect.stringContaining('steps[0].clock') });
    },
  );
});
