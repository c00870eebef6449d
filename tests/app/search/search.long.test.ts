/** The search over the real entries of the site. The expected hits are model-labelled. */
import { expect, test } from 'vitest';
import { collectSearchEntries } from '#app/search/entries.ts';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { SearchIndex } from '#ui/base/search/search-index.ts';
import { loadScenarioGalleries } from '#ui/screens/alone/setups/scenarios.ts';
import { nonEmpty, present } from '../../setup/present.ts';

const entries = await collectSearchEntries(listFilesUnder('src/docs'));
const index = new SearchIndex(entries);
const firstHit = (query: string) => present(index.search(query).hits[0]);

test.each([
  ['Figure 8', 'scenarios/raft/figure-8'],
  ['log matching', 'lessons/copy-and-repair'],
  ['leader completeness', 'scenarios/raft/stale-candidate'],
  ['split vote', 'scenarios/raft/split-vote'],
  ['joint consensus', 'protocols/raft#R31'],
  ['InstallSnapshot', 'protocols/raft#R35'],
  ['prepared', 'lessons/trust-nobody'],
  ['view change', 'scenarios/pbft/view-change'],
  ['stable checkpoint', 'protocols/pbft#P11'],
  ['low water mark', 'protocols/pbft#P11'],
  ['3f+1', 'lessons/two-ledgers'],
  ['three-chain', 'scenarios/hotstuff/three-chain'],
  ['certificate', 'lessons/collect-the-votes'],
  ['safeNode', 'scenarios/hotstuff/no-lock'],
  ['pacemaker', 'scenarios/hotstuff/next-leader'],
  ['FLP', 'lessons/keep-them-from-deciding'],
  ['split brain', 'lessons/always-open'],
  ['Multi-Paxos', 'protocols/multipaxos'],
  ['TrueTime', 'lessons/two-banks-order'],
  ['KRaft', 'protocols/raft#uses'],
  ['NATS', 'lessons/the-disk-that-lied'],
  ['PreVote', 'protocols/raft#R23'],
  ['prevote', 'lessons/locked-in'],
  ['Docker', 'guides/hosting#in-a-docker-container'],
  ['how do I install it?', 'guides/overview#install-and-start'],
])('“%s” leads first to %s', (query, path) => {
  expect(firstHit(query).entry.href).toBe(`#/${path}`);
});

test.each([
  'append entries',
  'APPEND-ENTRIES',
  ' appendentries ',
  'AppendEnt',
  'apendentries',
  'appendentires',
])('“%s” finds AppendEntries', (query) => {
  expect(firstHit(query).title).toBe('AppendEntries');
});

test('every lesson and scenario is among the first three hits for its title', async () => {
  const scenarios = (await loadScenarioGalleries()).flatMap((one) => [
    ...one.scenarios,
    ...one.bugs,
  ]);
  const all = [
    ...lessons.map(({ id, title }) => ({ href: `#/lessons/${id}`, title })),
    ...scenarios.filter(({ href }) => href.startsWith('#/scenarios/')),
  ];
  const missed = nonEmpty(all).filter(({ href, title }) => {
    const hits = index.search(title.slice(0, 100)).hits.slice(0, 3);
    // A mistake leads to the scenario that has captions for it, if there is one.
    return !hits.some(({ entry }) => entry.href === href || title.startsWith(entry.title));
  });
  expect(missed).toEqual([]);
});

test('a hit shows the passage with the query, but never the answer of a lesson', () => {
  expect(firstHit('client isolation').excerpt).toMatch(/^Client isolation\./);
  const { verdict, goal, id } = present(lessons.find((lesson) => lesson.id === 'two-are-left'));
  const hit = index.search(verdict).hits.find(({ entry }) => entry.href === `#/lessons/${id}`);
  expect(present(hit).excerpt).toBe(goal);
});

test('a term stands under the name that was typed', () => {
  expect(firstHit('SBFT').title).toBe('SBFT: see linear view change');
  expect(firstHit('termination').title).toBe('termination');
});

test('the results say whether they have every word', () => {
  expect(index.search('raft election').isExact).toBe(true);
  expect(index.search('raft zeppelin').isExact).toBe(false);
});

test.each(['', '  ', '?!', '\u{1F355}', 'zzzzqqqq', '(*['])('“%s” finds nothing', (query) => {
  expect(index.search(query).hits).toEqual([]);
});
