/** Sample seats, summaries and faults for tests. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { EntrySummary, ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import { noSettings } from '#runtime/controls/actions.ts';
import { type LinkFault, noFault } from '#runtime/controls/link-fault.ts';
import type { SeatView } from '#ui/cluster/model/seat.ts';

export const idOf = (n: number) => n.toString(16).padStart(32, '0') as MemberId;

export function summaryOf(over: Partial<ReplicaSummary> = {}): ReplicaSummary {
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

export function seatOf(n: number, over: Partial<SeatView> = {}): SeatView {
  return {
    id: idOf(n),
    name: ['Ana', 'Ben', 'Cleo', 'Dan'][n] ?? `Seat ${n}`,
    index: n,
    membership: 'voter',
    mine: false,
    witnessesNeeded: 1,
    bot: '',
    condition: 'running',
    stale: false,
    heardAgoMs: 100,
    silence: null,
    heardLaterMs: 0,
    liar: null,
    slow: null,
    pace: null,
    summary: summaryOf(),
    timer: null,
    link: null,
    ...noSettings,
    unstored: null,
    hasLostWrites: false,
    fork: null,
    ...over,
  };
}

export function faultOf(peer: number, over: Partial<LinkFault> = {}): LinkFault {
  return { ...noFault(idOf(peer)), ...over };
}

export const entryOf = (index: number, term: number): EntrySummary => ({
  index,
  term,
  kind: 'command',
  batch: { command: { op: 'put', key: 'x', value: String(index) } },
});
