/** The diagram for a saved picture, from a simulated write under each protocol. */
import { expect, test } from 'vitest';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { diagramExcerptOf, type ExcerptOptions } from '#ui/cluster/diagram/excerpt.ts';
import type { SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
import { clusterSetup, loadScenario } from '#ui/screens/alone/setups/scenarios.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { playTimeline } from '../../screens/alone/timeline-helpers.ts';

/** @param scenario the scenario to play instead of one write */
async function excerptsOf(name: ProtocolName, scenario?: string) {
  const script = scenario
    ? (await loadScenario(name, scenario)).scenario.script
    : { ...clusterSetup(name, { profile: 'fast' }).scenario.script, until: 1_500 };
  const { chart } = (await playTimeline(script)).observer.presenter.steps;
  const protocol = protocolNamed(name);
  return (routine: ExcerptOptions['routine'], until = Infinity) =>
    diagramExcerptOf(chart, { protocol, until, routine });
}

const messagesIn = ({ chart }: SpaceTimeView) =>
  chart.points.flatMap(({ sent }) => sent.map(({ message }) => message));
const namesIn = (view: SpaceTimeView) => new Set(messagesIn(view).map(({ name }) => name));

test.each(protocolNames)(
  '%s keeps each heavy message, and each arrow points down',
  async (name) => {
    const excerpt = await excerptsOf(name);
    const brief = excerpt('left out');
    const heavyIn = (view: SpaceTimeView) => messagesIn(view).filter(({ heavy }) => heavy);
    expect(heavyIn(brief)).toEqual(nonEmpty(heavyIn(excerpt('drawn'))));
    const { points } = brief.chart;
    const arrows = points.flatMap(({ row, cause }) => (cause ? row - cause.row : []));
    expect(Math.min(...nonEmpty(arrows))).toBeGreaterThan(0);
    expect(new Set(points.map(({ row }) => row)).size).toBe(brief.end);
  },
);

test('PBFT loses STATUS, but light messages that belong to a write stay', async () => {
  const pbft = await excerptsOf('pbft', 'view-change');
  expect(namesIn(pbft('drawn'))).toContain('STATUS');
  expect(namesIn(pbft('left out'))).not.toContain('STATUS');
  const lightNamesOf = async (name: ProtocolName) =>
    messagesIn((await excerptsOf(name))('left out')).flatMap((one) => (one.heavy ? [] : one.name));
  expect(await lightNamesOf('raft')).toContain('AppendEntriesResponse');
  expect(await lightNamesOf('hotstuff')).toContain('PROPOSAL');
});

test('steps after the moment lie below the end, where the messages on their way arrive', async () => {
  const excerpt = await excerptsOf('pbft');
  const { points } = excerpt('left out').chart;
  const proposal = present(points.find(({ sent }) => sent[0]?.message.name === 'PRE-PREPARE'));
  const { chart, end } = excerpt('left out', proposal.at);
  expect(chart.points.filter(({ row, at }) => row < end && at > proposal.at)).toEqual([]);
  const { sent } = present(chart.points.find(({ id }) => id === proposal.id));
  expect(Math.min(...sent.map(({ arrived }) => present(arrived).row))).toBe(end);
});
