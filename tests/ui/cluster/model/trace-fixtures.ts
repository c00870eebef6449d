/** Small cuts for tests that need only a step or two. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { ConsistentCut } from '#runtime/cluster/causal-order.ts';
import { summaryFixture } from './fixtures.ts';

export const traceBatchOf = (over: Partial<TraceBatch<unknown>> = {}): TraceBatch<unknown> => ({
  type: 'steps',
  cluster: '',
  incarnation: 1,
  at: 0,
  lamport: 0,
  heard: {},
  summary: summaryFixture(),
  sent: {},
  events: [],
  ...over,
});

/** A cut with a single batch. */
export const singleBatchCut = (from: ReplicaId, batch: TraceBatch<unknown>): ConsistentCut => ({
  updates: [{ update: { type: 'steps', from, batch }, heardAt: batch.at }],
  steps: batch.events.map((event) => ({
    from,
    incarnation: batch.incarnation,
    event,
    isLate: false,
  })),
});
