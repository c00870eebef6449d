/** A leader tells two halves two commands. */
import { expect, test } from 'vitest';
import { quietWorld, stepsAt } from '#protocols/shared/checking/schedule.ts';
import { playTimeline, putAction } from './timeline-helpers.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { ProposalIndex, recentProposalsMax } from '#ui/cluster/model/events/proposal-index.ts';
import { convictionViewOf } from '#ui/cluster/model/events/evidence-views.ts';
import { simulatedPicture } from '#ui/screens/alone/views/simulated-picture.ts';
import type { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';

const behaviour = { to: null, with: [], when: null };

/** The first leader lies. Two clients write, `gap` ticks apart. */
function playEquivocation(protocol: 'pbft' | 'hotstuff', nodes: number, gap: number) {
  const [machine, what] = protocol === 'pbft' ? [0, 'PB1'] : [1, 'HB1'];
  const steps = [
    ...stepsAt(0, { type: 'turn', machine, behaviour: { ...behaviour, what } }),
    ...stepsAt(100, putAction(2, 'pizza')),
    ...stepsAt(100 + gap, putAction(3, 'soup')),
  ];
  const world = { ...quietWorld, nodes, clients: nodes, pace: 'wifi' } as const;
  return playTimeline({ title: '', protocol, bug: null, world, steps, until: 9_000 });
}

test.each([
  [4, 500],
  [5, 0],
  [6, 900],
  [7, 200],
])(
  '[PB1, E1] %i replicas, two commands %i ms apart: each half is told one, and both are executed',
  async (nodes, gap) => {
    const { frames, last } = await playEquivocation('pbft', nodes, gap);
    const logs = frames.map(({ replicas }) =>
      replicas.map(({ summary }) => batchText(summary?.log[0]?.batch ?? {})),
    );
    const first = logs.find((texts) => texts.every(Boolean));
    expect(first?.slice(1, 4)).toEqual(['put x = soup', 'put x = pizza', 'put x = soup']);
    // In a room, one replica alone must get both proposals.
    const stageAt = frames
      .flatMap(({ arrived }) => arrived)
      .filter(({ from, to }) => from === 2 && to === 1);
    expect(JSON.stringify(stageAt)).toContain('"type":"PRE-PREPARE"');
    expect(last.cluster.convictions).toMatchObject([{ kind: 'E1', accused: last.replicas[0]?.id }]);
    expect(last.commands).toHaveLength(2);
    expect(last.waiting).toEqual([]);
  },
);

const viewContextOf = ({ genesis, observer }: SimulationTimeline) => ({
  genesis,
  name: observer.name,
  self: null,
});
const stageAt = (timeline: SimulationTimeline, at = Infinity) =>
  simulatedPicture(timeline.frameAt(at), viewContextOf(timeline));

test.each([
  ['pbft', 'S1 told S3 and S5 “x = pizza”, and told S2 and S4 “x = soup”.'],
  // S4 fetches the other block later, but was never told it.
  ['hotstuff', 'S2 told S1, S3 and S5 “x = pizza”, and told S4 “x = soup”.'],
] as const)(
  '%s: the verdict names values and receivers, also in a later branch',
  async (protocol, story) => {
    const timeline = await playEquivocation(protocol, 5, 300);
    expect(stageAt(timeline).convictions).toMatchObject([{ story }]);
    const branch = await playTimeline(timeline.script, { of: timeline, until: 8_000 });
    branch.act(9_001, [putAction(0, 'tea')]);
    expect(stageAt(branch).convictions).toMatchObject([{ story }]);
  },
);

test('[PB1] without a second command in time, one half is told no command', async () => {
  expect(stageAt(await playEquivocation('pbft', 4, 1_200)).convictions[0]?.story).toContain(
    '“no command”',
  );
});

test('after a reload, a screen still knows the values that evidence names', async () => {
  const timeline = await playEquivocation('pbft', 4, 0);
  const {
    cluster: { convictions },
    reports,
  } = timeline.last;
  const before = new ProposalIndex('pbft');
  const after = new ProposalIndex('pbft');
  before.persistIn(browserPagePlatform.tabStorage, 'reports');
  for (const { id, summary } of timeline.frames.flatMap(({ replicas }) => replicas))
    if (summary) before.addSummary(id, summary);
  before.about(convictions, null);
  after.persistIn(browserPagePlatform.tabStorage, 'reports');
  expect(Object.keys(reports)).toHaveLength(2);
  expect(after.about(convictions, null)).toEqual(reports);
});

test('a verdict claims nothing that was not reported, and keeps what was', async () => {
  const timeline = await playEquivocation('pbft', 4, 0);
  const {
    cluster: { convictions },
    reports,
    replicas,
  } = timeline.last;
  const unknown = { text: expect.stringMatching(/^(a|another) proposal$/), to: [] };
  expect(
    convictions.map((one) => convictionViewOf(one, viewContextOf(timeline), {})),
  ).toMatchObject([{ story: '', versions: [unknown, unknown] }]);
  const { proposals } = timeline.observer.presenter;
  const slots = Array.from({ length: recentProposalsMax }, (_, n) => ({
    n,
    view: 9,
    digest: 'ab',
    batch: {},
  }));
  for (const { id, summary } of replicas)
    if (summary) proposals.addSummary(id, { ...summary, detail: { slots } });
  expect(proposals.about(convictions, null)).toEqual(reports);
});

test('the ring marks a liar as declared, then as convicted, even after it has stopped', async () => {
  const timeline = await playEquivocation('pbft', 4, 0);
  timeline.act(9_001, [{ type: 'turn', machine: 0, behaviour: null }]);
  const marks = (at: number) => stageAt(timeline, at).seats.map(({ liar }) => liar);
  expect(marks(50)).toEqual(['declared', null, null, null]);
  expect(marks(9_001)).toEqual(['convicted', null, null, null]);
});
