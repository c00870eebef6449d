/** The page of every protocol in the registry, also of the small one that only tests have. */
import { describe, expect, test } from 'vitest';
import { families, protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { setupWithLie, setupWithBug } from '#ui/screens/alone/setups/faulty-setups.ts';
import { loadScenario } from '#ui/screens/alone/setups/scenarios.ts';
import { loadProtocolArticle } from '#features/reference/protocol-pages/article.ts';
import { protocolGroups } from '#features/reference/protocol-pages/groups.ts';
import { nonEmpty, present } from '../../../setup/present.ts';

test('every family of protocols has one card', () => {
  const carded = protocolGroups.flatMap((group) => group.families);
  expect(carded).toHaveLength(families.length);
  expect(new Set(carded)).toEqual(new Set(families));
});

describe.each(protocolNames)('%s', (name) => {
  test('has an idea, a paper, and uses with sources, or says that it has none', async () => {
    const { overview, paper, realWorldUses, usesRemark = '' } = await protocolNamed(name).guide();
    expect(overview.split(' ').length).toBeGreaterThan(30);
    expect(overview.split(' ').length).toBeLessThan(100);
    for (const { url } of nonEmpty([paper, ...realWorldUses.flatMap(({ sources }) => sources)])) {
      expect(new URL(url).protocol).toBe('https:');
    }
    expect(realWorldUses.length > 0 || usesRemark !== '').toBe(true);
  });

  test('lists all its scenarios, lies and mistakes, and each mistake opens with its bug', async () => {
    const { harness, scenarios, lies, mistakes } = await loadProtocolArticle(name);
    const hrefs = scenarios.links.map(({ href }) => href);
    expect(hrefs).toEqual(
      expect.arrayContaining(harness.scenarios.map((one) => `#/scenarios/${name}/${one.name}`)),
    );
    const possible = harness.behaviours.filter(
      (lie) => harness.protocol.signed || !lie.needsSignatures,
    );
    expect(lies.links.map(({ href }) => href).toSorted()).toEqual(
      possible.map(({ id }) => `#/alone/${name}/lie/${id}`).toSorted(),
    );
    const own = mistakes.borrowedFrom === null ? mistakes.links : [];
    const opened = await Promise.all(own.map(({ href }) => open(href)));
    expect(opened.map(({ scenario }) => scenario.versions[0]?.bug).toSorted()).toEqual(
      harness.bugs.map((bug) => bug.name).toSorted(),
    );
  });
});

async function open(href: string) {
  const [, route, protocol = '', ...rest] = href.split('/');
  const last = present(rest.at(-1));
  if (route === 'scenarios') return loadScenario(protocol, last);
  return present(await setupWithBug(protocol as ProtocolName, last));
}

test.each([
  ['raft', '2f + 1 | f + 1 | 2(n − 1) | 2 | Safe, but may stop'],
  ['paxos', '2f + 1 | f + 1 | 5(n − 1) | 4 | Safe, but may stop'],
  ['fastpaxos', '2f + 1 | ⌈3n/4⌉ | (n − 1)(n + 1) | 2 | Safe, but may stop'],
  ['pbft', '3f + 1 | 2f + 1 | 2n(n − 1) | 3 | Safe, but may stop'],
  ['hotstuff', '3f + 1 | 2f + 1 | 2(n − 1) | 6 | Safe, but may stop'],
  ['jolteon', '3f + 1 | 2f + 1 | 2(n − 1) | 4 | Safe, but may stop'],
  ['generals', '3f + 1 | None | (n − 1)² | 2 | Not safe'],
  ['benor', '2f + 1 | f + 1 | 2n(n − 1) | 2 | Safe, and goes on'],
] as const)('the facts of %s are those of its paper', async (name, expected) => {
  const { keyFigures } = await loadProtocolArticle(name);
  expect(keyFigures.map(({ value }) => value).join(' | ')).toBe(expected);
});

test('lessons of the protocol’s own chapter come first, and a form without any says whose it shows', async () => {
  const pbft = await loadProtocolArticle('pbft');
  expect(pbft.lessons.links[0]?.href).toBe('#/lessons/trust-nobody');
  expect(pbft.lessons.borrowedFrom).toBeNull();
  expect((await loadProtocolArticle('jolteon')).lessons.borrowedFrom).toBe('HotStuff');
});

test.each([
  ['zab', 'half-a-write'],
  ['multipaxos', 'what-a-leader-saves'],
] as const)('%s has a lesson of its own', async (name, id) => {
  expect((await loadProtocolArticle(name)).lessons).toMatchObject({
    links: [{ href: `#/lessons/${id}` }],
    borrowedFrom: null,
  });
});

test.each([
  ['raft', 'etcd'],
  ['raft', 'Consul'],
  ['raft', 'KRaft'],
  ['raft', 'CockroachDB'],
  ['raft', 'Fabric'],
  ['multipaxos', 'Spanner'],
  ['zab', 'ZooKeeper'],
  ['pbft', 'Besu'],
  ['tendermint', 'CometBFT'],
  ['hotstuff', 'Diem'],
] as const)('the page of %s names %s', async (name, system) => {
  const { realWorldUses } = await protocolNamed(name).guide();
  expect(realWorldUses.map((use) => use.system).join()).toContain(system);
});

test('a lie goes to a replica that has the role for it', async () => {
  expect(await setupWithLie('generals', 'GL1')).toMatchObject({ machine: 0 });
  const { machine, scenario } = present(await setupWithLie('generals', 'GL2'));
  expect(machine).toBe(1);
  expect(scenario.intro).toMatch(/^Ben has the lie “As a lieutenant/);
  expect(scenario.script.steps[0]).toMatchObject({ machine, behaviour: { what: 'GL2' } });
});

test.each(['raft', 'zab'] as const)(
  '[G11] a censor of %s leads, and the automatic writer gets nothing done',
  async (name) => {
    const { machine, scenario } = present(await setupWithLie(name, 'G11'));
    const playback = playbackOf(scenario.script, await protocolNamed(name).harness());
    playback.simulation.start();
    while (playback.next < 30_000) playback.runNext();
    expect(playback.simulation.leader()).toBe(machine);
    expect(playback.simulation.clients.history).toMatchObject([{ result: null }]);
  },
);

test('an unknown lie or mistake opens nothing', async () => {
  expect(await setupWithLie('raft', 'PB1')).toBeNull();
  expect(await setupWithBug('raft', 'constructor')).toBeNull();
});

test('a mistake that breaks only a rule says so, and says why no fork follows', async () => {
  const { links } = (await loadProtocolArticle('hotstuff')).mistakes;
  const remarkOf = (bug: string) => present(links.find(({ href }) => href.endsWith(bug))).remark;
  expect(remarkOf('commits-two-chain')).toMatch(/^Breaks only a rule: no fork follows, because/);
  expect(remarkOf('votes-after-timeout')).toMatch(/^Breaks only a rule: no fork follows, because/);
  expect(remarkOf('lock-never-set')).toMatch(/^Breaks safety · /);
});
