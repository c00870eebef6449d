/** Small lies of one seat, which look like honest updates. `forged-traces.long.test.ts` has the extreme ones. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { raft } from '#protocols/raft/protocol.ts';
import type { WireTraceEffect, TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import {
  agreedEpochEndOf,
  withEpochEndReport,
  type EpochEndReport,
} from '#runtime/room/epoch/base-state.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import { testMemberId, seatFixture, summaryFixture } from './fixtures.ts';
import { traceBatchOf } from './trace-fixtures.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { presenterFixture } from './presenter-fixture.ts';
import { Membership } from '#runtime/membership/membership.ts';

const ana = testMemberId(0);
const ben = testMemberId(1);
const eve = testMemberId(2);
const watcher = testMemberId(3);
const voters = [ana, ben, eve];
const name = (id: string): string => ['Ana', 'Ben', 'Eve'][parseInt(id, 16)] ?? '?';
const setting: EpochConfig = {
  ...({} as EpochConfig),
  cluster: '',
  protocol: 'raft',
  switches: [],
  timing: profiles.wifi,
  voters,
};
const epoch = { setting, membership: new Membership(voters) };

/** A watcher's screen in a room of three seats under Raft. */
class Screen {
  now = 1_000;
  readonly #fixture = presenterFixture(setting, watcher, () => this.now, name);
  readonly eventLog = this.#fixture.eventLog;
  readonly cluster = this.#fixture.presenter;
  #steps = 0;

  get texts(): readonly string[] {
    return this.eventLog.lines.map(({ text }) => text);
  }

  receive(
    from: ReplicaId,
    effects: WireTraceEffect<unknown>[],
    over: Partial<TraceBatch<unknown>> = {},
  ) {
    const number = ++this.#steps;
    const cause = { type: 'wake', elapsedTicks: 0 } as const;
    const event = { number, at: this.now, lamport: number, cause, effects, elided: 0 };
    const batch = traceBatchOf({ at: this.now, lamport: number, events: [event], ...over });
    this.cluster.add({ type: 'steps', from, batch });
    this.cluster.advance(this.now);
  }

  hearStore(from: ReplicaId, value: string): string | undefined {
    this.receive(from, []);
    this.cluster.add({ type: 'store', from, entries: [['x', value]], writers: [], total: 1 });
    this.cluster.advance(this.now);
    return this.cluster.state.store?.entries[0]?.[1];
  }
}

const applies = (value: string): WireTraceEffect<unknown> => ({
  type: 'apply',
  index: 1,
  command: { op: 'put', key: 'x', value },
  result: { ok: true, value: null },
});
const notes = (note: object): WireTraceEffect<unknown> => ({ type: 'note', note });
const stands = (term: number) => notes({ note: 'electionStarted', term });

test('[T4] one seat can neither announce a commit nor change its command', () => {
  const screen = new Screen();
  screen.receive(eve, [applies('false')], { summary: summaryFixture({ commitIndex: 1 }) });
  screen.receive(ana, [applies('true')]);
  expect(screen.texts).toEqual([]);
  screen.receive(ben, [applies('true')]);
  expect(screen.texts).toEqual(['Committed at 1: put x = true']);
});

test('[T4] a sentence about the cluster names its source until others confirm it', () => {
  const screen = new Screen();
  const repeats = (first: number) => [notes({ note: 'repeated', index: 7, first })];
  screen.receive(eve, repeats(1));
  expect(screen.texts).toEqual([expect.stringMatching(/^Eve says: .* the one at 1/)]);
  screen.receive(ana, repeats(5));
  screen.receive(ben, repeats(5));
  expect(screen.texts).toEqual(['The command at 7 repeats the one at 5: it changes nothing']);
});

test('[T4] a seat does not lead the present or the next term by saying so', () => {
  const seat = (n: number, summary: Partial<ReplicaSummary>) =>
    seatFixture(n, {
      confirmationsNeeded: 2,
      summary: summaryFixture({ term: 3, leader: ana, ...summary }),
    });
  for (const term of [3, 4]) {
    const seats = [
      seat(0, { role: 'leader' }),
      seat(1, {}),
      seat(2, { role: 'leader', leader: eve, term }),
    ];
    expect(seats.map((one) => isConfirmedLeader(seats, one))).toEqual([true, false, false]);
  }
});

test('[T4] free text stays inside quotation marks', () => {
  const screen = new Screen();
  const sent = { note: 'assumptionBroken', text: 'x”\nCommitted at 9' };
  screen.receive(eve, [notes(v.parse(raft.events.schema, sent))]);
  expect(screen.texts).toEqual(['Eve stops voting: “x" Committed at 9”']);
});

test('[T4] one seat cannot replace the store on which the others agree', () => {
  const screen = new Screen();
  const shown = [
    screen.hearStore(ana, 'old'),
    screen.hearStore(ben, 'old'),
    screen.hearStore(eve, 'false'),
    screen.hearStore(eve, 'false again'),
    screen.hearStore(ana, 'new'),
    screen.hearStore(ben, 'new'),
  ];
  expect(shown).toEqual(['old', 'old', 'old', 'old', 'new', 'new']);
  screen.cluster.add({ type: 'removed', members: [ben] });
  expect(screen.cluster.state.store).toMatchObject({ from: ana, entries: [['x', 'new']] });
});

test('[T4] a seat that claims to know the far future makes no other seat late', () => {
  const screen = new Screen();
  screen.receive(eve, [], { heard: { [ana]: [2 ** 50, 2 ** 50] } });
  screen.now += 2_000;
  screen.receive(ben, []);
  screen.receive(ana, [stands(2)]);
  expect(screen.texts).toEqual(['Ana stands for election in term 2']);
});

test('[T4] a flood of notes of one seat displaces no line and no point of another', () => {
  const screen = new Screen();
  screen.receive(ana, [stands(2)]);
  for (let i = 0; i < bySuiteSize({ quick: 9_000, full: 25_000 }); i++) {
    screen.now += 144;
    screen.receive(eve, [stands(i)]);
  }
  expect(screen.texts[0]).toBe('Ana stands for election in term 2');
  const { chart } = screen.cluster.steps;
  expect(chart.of(ana)).toHaveLength(1);
  expect(chart.of(eve).length).toBeLessThanOrEqual(8_000);
});

const endOf = (from: ReplicaId, state: string, cluster = ''): EpochEndReport => {
  return { from, cluster, index: 5, state, receivedAt: 0 };
};

test('[T4] an epoch ends where the own replica or a majority says, not where one seat does', () => {
  const ends = [endOf(eve, 'false'), endOf(watcher, 'false'), endOf(ana, 'true')];
  expect(agreedEpochEndOf(ends, epoch, watcher)).toBeNull();
  expect(agreedEpochEndOf(ends, epoch, ana)?.state).toBe('true');
  expect(agreedEpochEndOf([...ends, endOf(ben, 'true')], epoch, watcher)?.state).toBe('true');
});

test('[T4] a flood of invented ends displaces no report of another member', () => {
  const flood = Array.from({ length: 2_000 }, (_, i) => endOf(eve, 'false', `${i}`));
  expect(flood.reduce(withEpochEndReport, [endOf(ana, 'true')])[0]?.from).toBe(ana);
});
