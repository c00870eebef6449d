/** Sample seats, summaries and faults for tests. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { EntrySummary, ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import { type LinkFault, noLinkFault } from '#runtime/controls/link-fault.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';

export const testMemberId = (n: number) => n.toString(16).padStart(32, '0') as MemberId;

export function summaryFixture(over: Partial<ReplicaSummary> = {}): ReplicaSummary {
  return {
    role: 'follower',
    term: 1,
    leader: null,
    votedFor: null,
    votes: [],
    commitIndex: 0,
    lastIndex: 0,
    log: [],
    match: {},
    snapshotIndex: 0,
    configuration: { voters: [], votersOld: [], learners: [] },
    assumptionBroken: null,
    ...over,
  };
}

export function seatFixture(n: number, over: Partial<SeatView> = {}): SeatView {
  return {
    id: testMemberId(n),
    name: ['Ana', 'Ben', 'Cleo', 'Dan'][n] ?? `Seat ${n}`,
    index: n,
    membership: 'voter',
    isInReach: false,
    mine: false,
    confirmationsNeeded: 1,
    bot: '',
    condition: 'running',
    stale: false,
    heardAgoMs: 100,
    silence: null,
    heardLaterMs: 0,
    liar: null,
    hasLied: false,
    slow: null,
    lag: null,
    summary: summaryFixture(),
    timer: null,
    link: null,
    ...noReplicaSettings,
    unstored: null,
    hasLostWrites: false,
    fork: null,
    ...over,
  };
}

export function linkFaultFixture(peer: number, over: Partial<LinkFault> = {}): LinkFault {
  return { ...noLinkFault(testMemberId(peer)), ...over };
}

export const logEntryFixture = (index: number, term: number): EntrySummary => ({
  index,
  term,
  kind: 'command',
  batch: { command: { op: 'put', key: 'x', value: String(index) } },
});
