/** The search over the real entries of the site. The expected hits are model-labelled. */
import { expect, test } from 'vitest';
import { collectSearchEntries } from '#app/search/entries.ts';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { glossary } from '#ui/base/kit/glossary/glossary.ts';
import { mentions, SearchIndex } from '#ui/base/search/search-index.ts';
import { loadScenarioGalleries } from '#ui/screens/alone/setups/scenarios.ts';
import { nonEmpty, present } from '../../setup/present.ts';

const entries = await collectSearchEntries(listFilesUnder('src/docs'));
const index = new SearchIndex(entries);
const firstHit = (query: string) => present(index.search(query).hits[0]);

const definitions = entries.filter(({ kind }) => kind === 'Definition');
const placesFor = (query: string) =>
  index.search(query).hits.flatMap(({ entry }) => (entry.kind === 'Definition' ? [] : entry));

test.each([
  ['AppendEntries RPC', 'AppendEntries'],
  ['what is the election timeout in Raft?', 'election timeout'],
  ['election timeout range', 'election timeout'],
  ['electon timeout', 'election timeout'],
  ['committed entries', 'committed entry'],
  ['next index', 'nextIndex'],
  ['non-faulty replicas', 'non-faulty replica'],
  ['low water mark', 'watermarks'],
  ['read-only optimisation', 'read-only optimization'],
  ['3f+1 replicas', '3f + 1'],
  ['prepared', 'prepared'],
  ['prepare QC', 'prepareQC'],
  ['safeNode predicate', 'safeNode'],
  ['view change', 'view change'],
  ['sync info', 'sync info'],
  ['NFS', 'BFS'],
])('“%s” first gives the definition of %s', (query, title) => {
  expect(firstHit(query).entry).toMatchObject({ kind: 'Definition', title });
});

test.each([
  ['height', []],
  ['view number', ['Raft', 'PBFT']],
  ['precommit', ['HotStuff']],
  ['Tendermint precommit', ['Tendermint']],
  ['HotStuff height', ['HotStuff']],
  ['prepare phase of PBFT', ['PBFT']],
  ['prepare phase of HotStuff', ['HotStuff']],
])('the first definition for “%s” is about %j', (query, protocols) => {
  expect(firstHit(query).entry.protocols).toEqual(protocols);
});

test('each name of a term gives a whole definition first, unless it is the title of a page', () => {
  const missed = nonEmpty(definitions.flatMap(({ names }) => names)).filter((name) => {
    const { entry, excerpt } = firstHit(name);
    return entry.kind === 'Definition' ? excerpt !== entry.passages[0] : entry.title !== name;
  });
  expect(missed).toEqual([]);
});

test('a term leads to no place that lacks it', () => {
  expect(placesFor('fsync').map(({ href }) => href)).toContain('#/lessons/power-cut');
  // The glossary links the first to a lesson that lacks the word. A mistake's page lacks the paper's section.
  expect(placesFor('cas').map(({ href }) => href)).not.toContain('#/lessons/four-companies');
  expect(placesFor('AppendEntries RPC').filter(({ kind }) => kind === 'Mistake')).toEqual([]);
});

test('each page in the list of terms has a name of its term', () => {
  const stale = nonEmpty(definitions.slice(glossary.length)).filter(
    ({ href, names }) =>
      href !== '' &&
      !entries.some(
        (place) =>
          place.href === href &&
          place.kind !== 'Definition' &&
          names.some((name) => mentions(place, name)),
      ),
  );
  expect(stale).toEqual([]);
});

test.each([
  ['Figure 8', 'scenarios/raft/figure-8'],
  ['log matching', 'protocols/raft#R12'],
  ['split vote', 'scenarios/raft/split-vote'],
  ['joint consensus', 'protocols/raft#R31'],
  ['InstallSnapshot', 'protocols/raft#R35'],
  ['prepared', 'lessons/trust-nobody'],
  ['view change', 'scenarios/pbft/view-change'],
  ['stable checkpoint', 'protocols/pbft#P11'],
  ['low water mark', 'protocols/pbft#P11'],
  ['three-chain', 'scenarios/hotstuff/three-chain'],
  ['QC', 'lessons/collect-the-votes'],
  ['safeNode', 'protocols/hotstuff#C3'],
  ['FLP', 'network'],
  ['Multi-Paxos', 'protocols/multipaxos'],
  ['what is Raft?', 'protocols/raft'],
  ['KRaft', 'protocols/raft#uses'],
  ['NATS', 'lessons/the-disk-that-lied'],
  ['PreVote', 'protocols/raft#R23'],
  ['Docker', 'guides/hosting#in-a-docker-container'],
  ['how do I install it?', 'guides/overview#install-and-start'],
])('the first place for “%s” is %s', (query, path) => {
  expect(placesFor(query)[0]?.href).toBe(`#/${path}`);
});

test('a lesson, a lie or a page is the first hit for its title', () => {
  const titled = entries.filter(({ kind }) => ['Lesson', 'Lie', 'Page'].includes(kind));
  expect(nonEmpty(titled).filter((one) => firstHit(one.title).entry !== one)).toEqual([]);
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
  const raft = index.search('appendentries').hits.find(({ title }) => title === 'Raft');
  expect(present(raft).excerpt).toMatch(/^AppendEntries: /);
  expect(firstHit('client isolation').excerpt).toMatch(/^Client isolation\./);
  const { verdict, goal, id } = present(lessons.find((lesson) => lesson.id === 'two-are-left'));
  const hit = index.search(verdict).hits.find(({ entry }) => entry.href === `#/lessons/${id}`);
  expect(present(hit).excerpt).toBe(goal);
});

test('a term stands under the name that was typed', () => {
  expect(firstHit('3-chain').title).toBe('3-chain: see three-chain');
  expect(firstHit('termination').title).toBe('termination');
});

test('the results say whether they have every word', () => {
  expect(index.search('raft election').isExact).toBe(true);
  expect(index.search('raft zeppelin').isExact).toBe(false);
});

test.each(['', '  ', '?!', '\u{1F355}', 'zzzzqqqq', '(*['])('“%s” finds nothing', (query) => {
  expect(index.search(query).hits).toEqual([]);
});
