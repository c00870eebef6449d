/** What others do to a replica must not make its trace so large that honest tabs mute it. */
import { expect, test } from 'vitest';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { raft } from '#protocols/raft/protocol.ts';
import { sectionOfBody } from '#runtime/room/guard/sections.ts';
import { ScreenUpdateScheduler } from '#runtime/tab/replica/screen-update-scheduler.ts';
import { put, r } from '../../protocols/fixtures/ids.ts';
import { GuardFixture } from '../room/guard/guard-fixture.ts';

test('[T5] long values and a clock that leaps with each message get no honest replica muted', () => {
  const desk = new GuardFixture();
  const self = r(1);
  const service = new Service();
  const { state } = raft.create({ self, voters: [self], timing: profiles.fast, service });
  const now = (): number => desk.clock.now();
  let published = 0;
  const feed = new ScreenUpdateScheduler({
    protocol: raft,
    epoch: { cluster: '0'.repeat(16), voters: [self], timing: profiles.fast },
    incarnation: 1,
    state,
    service,
    host: { endInterval: () => ({ lamport: 0, heard: new Map() }) },
    environment: { now, wallClock: now },
    post: (message) => {
      if (message.type !== 'trace') return;
      published++;
      desk.send(self, sectionOfBody('steps', message.bytes));
    },
  });
  // Each of these letters has three bytes.
  const command = put('x', '語'.repeat(12_000));
  for (let number = 1; number <= 1_500; number++) {
    feed.add({
      replica: self,
      incarnation: 1,
      number,
      at: now(),
      lamport: number,
      clock: [number],
      cause: { type: 'timeout', timer: 'election', silentTicks: 0 },
      effects: [{ type: 'apply', index: number, command, result: { ok: true, value: null } }],
    });
    feed.follow();
    feed.taken('full');
    desk.clock.advance(20);
  }
  expect(desk.muted).toEqual([]);
  expect(desk.passed).toHaveLength(published);
});
