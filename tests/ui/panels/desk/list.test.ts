/** The kinds that *Stop at* offers, and the words of the desk's rows. */
import { expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { RowView } from '#runtime/tab/desk-view.ts';
import { describeMessage } from '#runtime/tab/message-description.ts';
import { rowTextOf } from '#ui/panels/desk/row-text.ts';
import { stopKindsOf } from '#ui/panels/desk/stop-kinds.ts';

const empty = { rows: [], stopAt: [] };
const peers = ['Ben', 'Cleo', 'Dan', 'Eva'] as ReplicaId[];
const row: RowView = {
  id: 'out-1',
  direction: 'out',
  kind: 'PreVote',
  summary: { name: 'PreVote', term: null, shape: 'request', heavy: true },
  description: describeMessage({ term: 3, digest: 'ab'.repeat(32), preVote: true }),
  carries: null,
  isRoutine: false,
  peers,
  heldFor: [],
  droppedFor: [],
  count: 1,
  state: 'passed',
  acts: [],
};

test.each([
  ['raft', ['AppendEntries', 'AppendEntriesResponse', 'Heartbeat']],
  ['pbft', ['PRE-PREPARE', 'PREPARE', 'COMMIT']],
  ['hotstuff', ['PROPOSAL', 'VOTE']],
  ['zab', ['Propose', 'Ack', 'Commit']],
] as const)('under %s, the messages of a decision come first', (protocol, first) => {
  expect(stopKindsOf(protocolNamed(protocol), empty).slice(0, first.length)).toEqual(first);
});

test('every protocol offers kinds before the desk has seen a message', () => {
  const without = protocolNames.filter((name) => !stopKindsOf(protocolNamed(name), empty)[0]);
  expect(without).toEqual([]);
});

test('a kind that the schema lacks is offered once it was seen, but a client’s command is not', () => {
  const raft = protocolNamed('raft');
  const rows = [row, { ...row, kind: 'requests', summary: null }];
  expect(stopKindsOf(raft, { ...empty, rows })).toEqual([...stopKindsOf(raft, empty), 'PreVote']);
});

test('a row names its receivers, or those for which it is still held', () => {
  const wording = {
    view: { peers, desk: null },
    terms: protocolNamed('raft').terms,
    nameOf: String,
  };
  const textOf = (change: Partial<RowView>) => rowTextOf({ ...row, ...change }, wording);
  expect(textOf({})).toEqual({
    title: 'PreVote',
    peers: 'to all',
    fields: 'term 3, digest abababab, preVote true',
    marks: [],
  });
  expect(textOf({ peers: peers.slice(1) }).peers).toBe('to 3 replicas');
  expect(textOf({ state: 'held', heldFor: peers.slice(2) }).peers).toBe('to Dan, Eva');
  expect(textOf({ state: 'dropped' }).marks).toEqual(['dropped']);
  const waiting = { direction: 'in', state: 'waiting', peers: peers.slice(0, 1) } as const;
  expect(textOf(waiting).title).toMatch(/^Ben asks if you would vote/);
});
