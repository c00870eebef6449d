import { expect, it } from 'vitest';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { seatSentence, storeSentence } from '#ui/cluster/stage/captions.ts';
import { testMemberId, seatFixture, summaryFixture } from '../model/fixtures.ts';

const raft = protocolUiOf('raft');
const pbft = protocolUiOf('pbft');

it('says how many keys the state has and how many are shown', () => {
  const entry = { key: 'x', value: '1' };
  const store = { entries: [entry], total: 173, holder: 'Ana' };
  expect(storeSentence(store)).toBe('173 keys, the newest first, 1 shown, as Ana holds them');
  expect(storeSentence({ ...store, total: 1 })).toBe('1 key, as Ana holds it');
});

it('describes a node to a screen reader', () => {
  const summary = summaryFixture({
    role: 'candidate',
    term: 4,
    votes: [seatFixture(0).id],
    lastIndex: 7,
  });
  expect(seatSentence(seatFixture(0, { mine: true, summary }), 3, raft)).toBe(
    'Ana (you), candidate, term 4, 1 vote, 3 needed, log to 7, committed to 0',
  );
});

it('describes a node in the terms of PBFT, with its current work', () => {
  const none = { counted: [], early: [], late: [], conflicting: [] };
  const row = { n: 5, view: 0, digest: 'ab', batch: {}, prePrepared: true };
  const slot = { ...row, prepares: { ...none, counted: [1] }, commits: none, executed: false };
  const summary = summaryFixture({
    term: 0,
    lastIndex: 5,
    commitIndex: 4,
    configuration: { voters: [0, 1, 2, 3].map(testMemberId), votersOld: [], learners: [] },
    detail: { quorum: 3, slots: [slot] },
  });
  expect(seatSentence(seatFixture(1, { summary }), 3, pbft)).toBe(
    'Ben, backup, view 0, slot 5: prepares 2 of 3, one more, slots to 5, committed to 4',
  );
});
