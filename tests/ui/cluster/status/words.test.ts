import { expect, it } from 'vitest';
import { screenOf } from '#ui/cluster/protocols/registry.ts';
import type { RoomHeader } from '#ui/cluster/status/header.ts';
import { outlook, vitalsSentence } from '#ui/cluster/status/words.ts';

const raft = screenOf('raft');
const pbft = screenOf('pbft');

const vitals = (voters: number, alive: number, quorum: number) =>
  ({ voters, learners: 0, alive, quorum }) as RoomHeader;

it('says how many more failures the room can take', () => {
  expect(vitalsSentence(vitals(5, 4, 3))).toBe('5 seats, 4 heard, 3 needed');
  const learning = { ...vitals(5, 4, 3), learners: 1 };
  expect(vitalsSentence(learning)).toBe('5 seats and 1 learner, 4 heard, 3 needed');
  const { terms } = raft;
  expect(outlook(vitals(5, 4, 3), terms, 0)).toEqual({
    tone: 'ok',
    text: '1 more may fail',
  });
  expect(outlook(vitals(5, 3, 3), terms, 0).tone).toBe('unknown');
  expect(outlook(vitals(5, 1, 3), terms, 0)).toEqual({
    tone: 'fail',
    text: 'cannot commit: 2 more must be heard',
  });
});

it('raises no alarm about seats that were never heard yet', () => {
  const starting = { ...vitals(5, 1, 3), unheard: 4 };
  expect(outlook(starting, raft.terms, 0)).toEqual({
    tone: 'plain',
    text: '4 not heard yet',
  });
  const lost = { ...vitals(5, 1, 3), unheard: 1 };
  expect(outlook(lost, raft.terms, 0).text).toBe('cannot commit: 2 more must be heard');
});

it('promises no more than f for PBFT, though a quorum of six would survive two crashes', () => {
  expect(outlook(vitals(6, 6, 4), pbft.terms, 0).text).toBe('1 more may fail or lie');
  expect(outlook(vitals(6, 5, 4), pbft.terms, 0).text).toBe('no more may fail or lie');
  expect(outlook(vitals(6, 3, 4), pbft.terms, 0).tone).toBe('fail');
  expect(outlook(vitals(4, 4, 3), pbft.terms, 1).text).toBe('no more may fail or lie');
  expect(outlook(vitals(4, 4, 3), pbft.terms, 2).text).toBe('no more may fail or lie');
});
