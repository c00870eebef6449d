import { describe, expect, test } from 'vitest';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { raft } from '#protocols/raft/protocol.ts';
import { LogicalClock } from '#runtime/host/trace/logical-clock.ts';
import { sectionOfBody } from '#runtime/room/guard/sections.ts';
import { ScreenUpdateScheduler, staggerMs } from '#runtime/tab/replica/screen-update-scheduler.ts';
import { busyMs } from '#runtime/tab/replica/trace-publisher.ts';
import { put, r } from '../../protocols/fixtures/ids.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { GuardFixture } from '../room/guard/guard-fixture.ts';

test('[T5] long values and a clock that leaps with each message get no honest replica muted', () => {
  const desk = new GuardFixture();
  const self = r(1);
  const service = new Service();
  const { state } = raft.create({ self, voters: [self], timing: profiles.fast, service });
  const now = (): number => desk.clock.now();
  let published = 0;
  const feed = new ScreenUpdateScheduler({
    self,
    protocol: raft,
    epoch: { cluster: '0'.repeat(16), voters: [self], timing: profiles.fast },
    incarnation: 1,
    state,
    service,
    host: { endInterval: () => ({ lamport: 0, heard: new Map() }) },
    clock: desk.clock,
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

describe('replicas that take their batches together', () => {
  const voters = [r(0), r(1), r(2)];

  function cluster() {
    const clock = new ManualClock();
    const posted: { seat: number; type: string; at: number }[] = [];
    const feeds = voters.map((self, seat) => {
      const service = new Service();
      const { state } = raft.create({ self, voters, timing: profiles.fast, service });
      const logical = new LogicalClock(self, voters);
      const endInterval = () => {
        logical.beginInterval();
        return { lamport: logical.lamport, heard: logical.heard };
      };
      return new ScreenUpdateScheduler({
        self,
        protocol: raft,
        epoch: { cluster: '0'.repeat(16), voters, timing: profiles.fast },
        incarnation: 1,
        state,
        service,
        host: { endInterval },
        clock,
        post: ({ type }) => posted.push({ seat, type, at: clock.now() }),
      });
    });
    const step = { replica: r(0), incarnation: 1, number: 1, at: 0, lamport: 1, clock: [] };
    const cause = { type: 'timeout', timer: 'election', silentTicks: 0 } as const;
    const result = { ok: true, value: null } as const;
    const apply = { type: 'apply', index: 1, command: put('x', '1'), result } as const;
    /** Each replica executes so many commands, and then takes a batch. */
    const execute = (commands: number): void => {
      for (const feed of feeds) {
        feed.taken('full');
        feed.add({ ...step, cause, effects: Array(commands).fill(apply) });
        feed.follow();
      }
    };
    return { clock, posted, feeds, execute };
  }

  test('post a single write at once', () => {
    const { posted, execute } = cluster();
    execute(1);
    expect(posted.filter(({ type }) => type === 'trace')).toHaveLength(3);
  });

  test('post in turn under load, each its trace before its store, and each is first sometimes', () => {
    const { clock, posted, execute } = cluster();
    const firsts = voters.map(() => {
      const start = clock.now();
      execute(40);
      clock.advance(busyMs);
      const round = posted.splice(0);
      expect(round.map(({ type, at }) => [type, at - start])).toEqual(
        [0, staggerMs / 3, (2 * staggerMs) / 3].flatMap((ms) => [
          ['trace', ms],
          ['store', ms],
        ]),
      );
      return round[0]?.seat;
    });
    expect(firsts.toSorted()).toEqual([0, 1, 2]);
  });

  test('do not wait for their turn once there is news', () => {
    const { posted, feeds, execute } = cluster();
    execute(40);
    const cause = { type: 'wake', elapsedTicks: 1 } as const;
    for (const feed of feeds) {
      feed.add({
        replica: r(0),
        incarnation: 1,
        number: 2,
        at: 0,
        lamport: 2,
        clock: [],
        cause,
        effects: [],
      });
      feed.taken('full');
      feed.publishDue();
    }
    const seats = posted.filter(({ type }) => type === 'trace').map(({ seat }) => seat);
    expect(seats.toSorted()).toEqual([0, 0, 1, 1, 2, 2]);
  });
});
