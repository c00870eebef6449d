/** The options of a client under test. */
import type { ClientOptions } from '#protocols/shared/client/core.ts';
import { c, r, roster } from '../../fixtures/ids.ts';

/** The client in the tab of the first of `n` replicas, which never lie. */
export const clientOptionsFor = (n: number): ClientOptions => ({
  self: c(0),
  replicas: roster(n),
  ownReplica: r(0),
  repliesNeeded: 1,
  quorum: 1,
  retryTicks: 600,
  flightTicks: 0,
  backupsWatchRequests: false,
});
