/** A person at the message desk of a simulated cluster, while the page plays it. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { deskActLimits, type DeskAct } from '#protocols/shared/checking/desk-act.ts';
import { stepsAt, type Script } from '#protocols/shared/checking/schedule.ts';
import { parseScript } from '#runtime/simulator/scripts/script-check.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import type { DeskCommand } from '#runtime/tab/desk-view.ts';
import { branchTreeOf } from '#ui/screens/alone/branches/branch-tree.ts';
import { simulatedDeskView } from '#ui/screens/alone/desk/desk-view.ts';
import {
  clusterSetup,
  runningClusterSetup,
  setupFromLink,
} from '#ui/screens/alone/setups/scenarios.ts';
import { SimulatedCluster } from '#ui/screens/alone/simulated-cluster.svelte.ts';
import { present } from '../../../setup/present.ts';
import { playTimeline } from './timeline-helpers.ts';

let cluster: SimulatedCluster;

beforeEach(() => {
  vi.stubGlobal('document', { hidden: false });
  cluster = new SimulatedCluster();
});
afterEach(() => {
  cluster.close();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** *Try alone* with PBFT, playing, at the open desk of the primary. Only the page's timers are fake. */
async function startPlaying(): Promise<void> {
  await cluster.open({ ...runningClusterSetup('pbft'), at: 'end' });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  cluster.isDeskOpen = true;
  cluster.timeTravel.toggle();
}

const wait = (seconds: number) => vi.advanceTimersByTime(seconds * 1_000);
const press = (command: DeskCommand) => cluster.perform({ type: 'desk', command }, cluster.machine);

function view(of = cluster) {
  const { timeline, machine, timeTravel, deskPlayback, isStepping } = of;
  const { position } = timeTravel;
  return simulatedDeskView(timeline, {
    machine,
    position,
    opened: deskPlayback.opened,
    isStepping,
    seats: of.picture.seats,
  });
}
const desk = (of = cluster) => present(view(of).desk);
const proposal = () => present(desk().rows.find(({ kind }) => kind === 'PRE-PREPARE'));

async function holdProposal(): Promise<void> {
  await press({ type: 'stopAt', kinds: [{ direction: 'out', kind: 'PRE-PREPARE' }] });
  wait(10);
}

function sendBoth(id: string, word: string): Promise<void> {
  const { peers } = view();
  const changes = [{ type: 'word', path: ['batch', 0], value: word }] as const;
  return press({ type: 'send', id, changes, original: peers.slice(0, 2), edited: peers.slice(2) });
}

test('a held proposal stops the clocks; its edit gets receipts and a conviction, also in a link', async () => {
  await startPlaying();
  await holdProposal();
  const { id, state } = proposal();
  const { timers, time } = { ...desk(), ...view() };
  expect([state, time, cluster.machines[0]?.held]).toEqual(['held', 'stopped', 1]);
  wait(30);
  expect(desk().timers).toEqual(timers);
  expect(cluster.machines.map(({ timer }) => timer)).toEqual([null, null, null, null]);

  cluster.deskPlayback.open(id);
  await sendBoth(id, 'sushi');
  wait(30);
  expect(cluster.timeTravel.isPlaying).toBe(false);
  expect(desk().deliveries.map(({ receipt }) => receipt !== null)).toEqual([true, true, true]);
  expect(cluster.machines.map(({ liar }) => liar)).toEqual(['convicted', null, null, null]);
  expect(cluster.picture.lie?.liar).toBe(view().self);
  expect(
    cluster.events.map(({ text }) => text).filter((text) => /^Ana .*PRE-PREPARE/.test(text)),
  ).toEqual([
    'Ana holds PRE-PREPARE to Ben, Eva and Ida',
    'Ana sends an edited PRE-PREPARE to Ida',
    'Ana delivers PRE-PREPARE to Ben and Eva',
  ]);

  vi.useRealTimers();
  const link = present(scriptLinkOf(cluster.timeline.storedScript));
  const other = new SimulatedCluster();
  await other.open(setupFromLink(...(link.split('/').slice(2) as [string, string])));
  other.close();
  expect([other.problem, other.isDeskOpen]).toEqual(['', true]);
  expect({ ...desk(other), opened: null }).toEqual({ ...desk(), opened: null });
});

test('an open message stays in the list, and playback goes on when it is closed', async () => {
  await startPlaying();
  const { id } = proposal();
  cluster.deskPlayback.open(id);
  wait(600);
  expect(desk().opened?.id).toBe(id);
  cluster.deskPlayback.open(null);
  expect(cluster.timeTravel.isPlaying).toBe(true);

  cluster.deskPlayback.open(id);
  cluster.timeTravel.toggle();
  wait(120);
  expect([desk().opened?.id, cluster.timeTravel.isPlaying]).toEqual([id, false]);
  cluster.timeTravel.toggle();
  wait(1);
  expect(desk().opened).toBeNull();
});

test('the desk shows a past moment; an act there begins a branch, whose result plays although it was paused', async () => {
  await startPlaying();
  await holdProposal();
  const { id } = proposal();
  const heldAt = cluster.timeTravel.position;
  await sendBoth(id, 'sushi');
  wait(5);
  cluster.timeTravel.show(heldAt);
  expect([proposal().state, desk().deliveries]).toEqual(['held', []]);
  const acting = sendBoth(id, 'pizza');
  await vi.waitFor(() => expect(cluster.branch.number).toBe(2));
  await acting;
  wait(30);
  expect(cluster.timeTravel.isPlaying).toBe(false);
  expect(desk().deliveries.filter(({ receipt }) => receipt)).toHaveLength(3);
  expect(branchTreeOf(cluster.branches, '').children.map(({ name }) => name)).toEqual([
    'Ana sends “sushi” to Ida, and the original to Ben and Eva',
    'Ana sends “pizza” to Ida, and the original to Ben and Eva',
  ]);
});

test('a desk keeps what it holds when the dock moves, and lets go when it is closed', async () => {
  await startPlaying();
  await holdProposal();
  cluster.control(1);
  wait(1);
  expect(cluster.frame.holders).toEqual([0]);
  await cluster.closeDesk();
  wait(10);
  expect([cluster.frame.holders, cluster.frame.desks[0]?.stopAt]).toEqual([[], []]);
  expect(cluster.timeTravel.isPlaying).toBe(true);
});

describe('a script', () => {
  const scriptWith = (nodes: number, ...acts: readonly DeskAct<number>[]): Script => {
    const { script } = clusterSetup('pbft', { nodes }).scenario;
    const steps = acts.map((act) => ({ type: 'desk', machine: 0, act }) as const);
    return { ...script, steps: [...script.steps, ...stepsAt(500, ...steps)], until: 1_000 };
  };
  const errorOf = (script: unknown): string | null => {
    const parsed = parseScript(JSON.stringify(script));
    return parsed.ok ? null : parsed.error;
  };

  test('holds the largest acts at 31 seats', () => {
    const all = Array.from({ length: 30 }, (_, i) => i + 1);
    const changes = Array.from({ length: deskActLimits.changesMax }, (_, i) => {
      const path = ['viewChanges', i, 'prepared', 0, 'statement', 'body', 'digest'];
      return { type: 'digest', path, value: 'a'.repeat(64) } as const;
    });
    const ids = Array.from({ length: deskActLimits.idsMax }, (_, i) => `in-${1e7 + i}`);
    const script = scriptWith(
      31,
      { type: 'send', id: 'out-1', changes, original: all, edited: all },
      { type: 'deliver', ids, to: all },
    );
    expect(errorOf(script)).toBeNull();
  });

  test('is refused if an act names a machine that does not exist, or is too large', () => {
    const edit = { type: 'send', id: 'out-1', changes: [], original: [], edited: [] } as const;
    const signer = { type: 'member', path: ['signer'], value: 5 } as const;
    expect(errorOf(scriptWith(4, { ...edit, edited: [4] }))).toMatch(/names machine 4,/);
    expect(errorOf(scriptWith(4, { ...edit, changes: [signer] }))).toMatch(/names machine 5,/);
    expect(errorOf(scriptWith(4, { type: 'drop', ids: Array(257).fill('a') }))).toMatch(/ids/);
  });

  test('plays on after edits that fit no message', async () => {
    const { last } = await playTimeline(scriptWith(4, { type: 'clear' }));
    const { id } = present(last.desks[0]?.recent.find(({ kind }) => kind === 'PRE-PREPARE'));
    const paths = [
      [],
      ['__proto__', 'x'],
      ['constructor'],
      ['batch', 'length'],
      ['batch', 2 ** 30],
    ];
    const edits = paths.flatMap((path) =>
      ([{ type: 'omit' }, { type: 'number', value: 2 ** 30 }] as const).flatMap((change) =>
        (['send', 'prepare'] as const).map((type) => {
          return { type, id, changes: [{ ...change, path }], original: [0], edited: [0, 1, 1] };
        }),
      ),
    );
    const script = scriptWith(4, ...edits, { type: 'repeat', ids: ['__proto__'] });
    expect(errorOf(script)).toBeNull();
    const timeline = await playTimeline(script);
    expect([timeline.problem, timeline.observer.violation]).toEqual(['', null]);
    expect(timeline.last.desks[0]?.deliveries).toEqual([]);
  });
});
