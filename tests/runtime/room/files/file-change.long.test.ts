/** One seat runs one file after another on the same disk. */
import { expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { OwnEntry, OwnMessage } from '#protocols/own/messages.ts';
import { readStoredLog } from '#protocols/own/records.ts';
import { RoomReplica } from '#protocols/own/room-replica.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import { correctRaftFiles } from '../../../features/own-code/judge/files/index.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import { sandbox } from '../../sandbox/sandbox-fixtures.ts';
import { numberedMemberId } from '../guard/guard-fixture.ts';
import { storeWrites } from './student-file-cluster.ts';

const voters = [0, 1, 2].map(numberedMemberId);
const entryOf = (term: number) => ({ term, command: null });

/** Starts `source` on `disk`. `tell` gives it a message of the seat at `from`, and returns its answer. */
function start(source: string, disk: Map<string, Json>) {
  const self = numberedMemberId(0);
  const context = { self, voters, timing: profiles.fast, service: new Service() };
  const errors: string[] = [];
  const reportFailure = ({ text }: { text: string }) => errors.push(text);
  const replica = new RoomReplica(context, { sandbox, source }, { reportFailure });
  const step: RoomReplica['step'] = (event) => storeWrites(disk, replica.step(event));
  step({ type: 'start', durable: new Map(disk), incarnation: 1 });
  step({ type: 'answer', answer: { type: 'flipped', value: 1 } });
  const tell = (from: number, message: OwnMessage) =>
    step({ type: 'receive', from: numberedMemberId(from), message }).find(
      (effect) => effect.type === 'send',
    )?.message;
  return { state: replica.state, errors, tell };
}

const requestIn = (term: number) =>
  ({ type: 'RequestVote', term, lastLogIndex: 9, lastLogTerm: term }) as const;

const unusual = ['placeholder', 'states', 'ticking'];
const files = correctRaftFiles.filter(({ name }) => isFullSize || unusual.includes(name));

test.each(files)('$name, the sample and $name again keep the log, and never vote twice', (file) => {
  const disk = new Map<string, Json>();
  const log: OwnEntry[] = [];
  for (const source of [file.source, sampleSource, file.source]) {
    const { state, errors, tell } = start(source, disk);
    const last = log.at(-1);
    const rival = last && tell(2, requestIn(last.term));
    expect(rival?.type === 'Vote' && rival.granted).toBe(false);
    const term = 10 * (log.length + 1);
    expect(tell(1, requestIn(term))).toMatchObject({ granted: true });
    const before = { prevLogIndex: log.length, prevLogTerm: last?.term ?? 0 };
    log.push(entryOf(term));
    const append = { type: 'Append', term, ...before, entries: log.slice(-1) } as const;
    expect(tell(1, { ...append, leaderCommit: 0 })).toMatchObject({ matchIndex: log.length });
    expect([readStoredLog(disk), errors, state.breach]).toEqual([log, [], null]);
  }
});

test('the same file keeps its term, and one without a log or with an error loses nothing', () => {
  const disk = new Map<string, Json>();
  const append = { type: 'Append', term: 3, prevLogIndex: 0, prevLogTerm: 0 } as const;
  start(sampleSource, disk).tell(1, { ...append, entries: [entryOf(3)], leaderCommit: 0 });
  expect(start('wrong (', disk).errors).toHaveLength(1);
  expect(start(sampleSource, disk).state.term).toBe(3);
  expect(start(codeSkeletonOf(1), disk).errors).toEqual([]);
  expect(start(sampleSource, disk).state.term).toBe(4);
  expect(readStoredLog(disk)).toEqual([entryOf(3)]);
});

test('[T4] an impossible Append does not reach the file', () => {
  const { state, tell } = start(sampleSource, new Map());
  const append = { type: 'Append', term: 1, prevLogIndex: 0, prevLogTerm: 0 } as const;
  tell(1, { ...append, entries: [entryOf(0)], leaderCommit: 0 });
  expect(tell(1, { ...append, prevLogTerm: 1, entries: [], leaderCommit: 0 })).toBeUndefined();
  expect(state.breach).toBeNull();
});
