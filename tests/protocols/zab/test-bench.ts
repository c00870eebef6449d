/** One Zab replica fed by hand, and the messages that it gets. The timing is `fast`. */
import type { CatchUpPart } from '#protocols/shared/log/catching-up.ts';
import type { ZabNote } from '#protocols/zab/events.ts';
import type { HistorySummary, ZabMessage } from '#protocols/zab/messages.ts';
import { zab } from '#protocols/zab/protocol.ts';
import type { ZabState } from '#protocols/zab/state.ts';
import { firstAnswerSize } from '#protocols/shared/kit/answer-sizes.ts';
import { r } from '../fixtures/ids.ts';
import {
  catchUpWantedAfter,
  entriesAfter,
  LogTestBench,
  logOnDisk,
  catchUpPart,
  type LogBenchOptions,
} from '../fixtures/log-test-bench.ts';

export type ZabTestBench = LogTestBench<ZabMessage, ZabState, ZabNote>;

export const startBench = (seat: LogBenchOptions): ZabTestBench => new LogTestBench(zab, seat);

/** A replica in round 1 of its election, with transactions of the epochs `terms`. The last is its label. */
export function lookingBench(self: number, terms: number[] = [], n = 3): ZabTestBench {
  const epoch = terms.at(-1) ?? 0;
  return startBench({
    self,
    n,
    disk: { acceptedEpoch: epoch, currentEpoch: epoch, ...logOnDisk(terms) },
  });
}

/** A replica in round 2, after a round that gave no leader. Its history is empty. */
export function secondRoundBench(self: number, n = 5): ZabTestBench {
  const bench = lookingBench(self, [], n);
  bench.step({ type: 'wake', elapsedTicks: 1 });
  return bench;
}

/** Seat 0, which has asked to follow seat 2. */
export function discoveryBench(terms: number[] = []): ZabTestBench {
  const bench = lookingBench(0, terms);
  bench.receive(2, ping(3, 0));
  return bench;
}

/** The same, after it has promised epoch 3. */
export function promisedBench(terms: number[] = []): ZabTestBench {
  const bench = discoveryBench(terms);
  bench.receive(2, newEpoch(3));
  return bench;
}

/** The same in phase 3, with the history `terms`, of which nothing is known to be committed. */
export function followerBench(terms: number[] = []): ZabTestBench {
  const bench = promisedBench();
  bench.receive(2, newLeader(3, 0, catchUpPart(0, terms)));
  bench.receive(2, upToDate(3, 0));
  return bench;
}

/** Seat 2, elected. With the history `[1, 1]`, it will propose epoch 2. */
export function electedBench(n = 3): ZabTestBench {
  const bench = lookingBench(2, [1, 1], n);
  for (let seat = 0; seat < Math.floor(n / 2); seat++)
    bench.receive(seat, vote(1, 2, history(1, 2)));
  bench.timeout('quiet');
  return bench;
}

/** The same with three replicas, after seat 0 has promised. */
export function synchronisingBench(): ZabTestBench {
  const bench = electedBench();
  bench.receive(0, followerInfo(1));
  bench.loopback();
  bench.receive(0, ackEpoch(2));
  bench.loopback();
  return bench;
}

export function leaderBench(): ZabTestBench {
  const bench = synchronisingBench();
  bench.receive(0, ackNewLeader(2, 2));
  return bench;
}

export function history(currentEpoch = 0, index = 0, term = currentEpoch): HistorySummary {
  return { currentEpoch, lastZxid: { index, term } };
}

export const vote = (round: number, candidate: number, its = history(), isAnswer = false) =>
  ({ type: 'Vote', round, candidate: r(candidate), history: its, isAnswer }) as const;
export const wouldFollow = (round: number) => ({ type: 'WouldFollow', round }) as const;
export const invitation = (round: number, its = history()) =>
  ({ type: 'Invitation', round, history: its }) as const;
export const followerInfo = (acceptedEpoch: number) =>
  ({ type: 'FollowerInfo', acceptedEpoch }) as const;
export const newEpoch = (epoch: number) => ({ type: 'NewEpoch', epoch }) as const;
export const ackEpoch = (epoch: number, its = history(), isPromise = true) =>
  ({ type: 'AckEpoch', epoch, history: its, isPromise }) as const;
export const newLeader = (epoch: number, afterEpoch: number, some: CatchUpPart) =>
  ({ type: 'NewLeader', epoch, afterEpoch, part: some }) as const;
export const getHistory = (epoch: number, index: number, size = firstAnswerSize) =>
  ({ type: 'GetHistory', epoch, wanted: catchUpWantedAfter(index, size) }) as const;
export const ackNewLeader = (epoch: number, index: number) =>
  ({ type: 'AckNewLeader', epoch, index }) as const;
export const upToDate = (epoch: number, commit: number) =>
  ({ type: 'UpToDate', epoch, commit }) as const;
export const ack = (epoch: number, index: number, round = 0) =>
  ({ type: 'Ack', epoch, index, round }) as const;
export const commit = (epoch: number, index: number) =>
  ({ type: 'Commit', epoch, commit: index }) as const;
export const ping = (epoch: number, last: number, committed = 0, round = 1) =>
  ({ type: 'Ping', epoch, commit: committed, last, round }) as const;

export function propose(epoch: number, index: number, count = 1) {
  const entries = entriesAfter(index, Array<number>(count).fill(epoch));
  return { type: 'Propose', epoch, after: index, entries } as const;
}
