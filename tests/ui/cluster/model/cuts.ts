/** Small cuts for tests that need only a step or two. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { TraceBatch } from '#runtime/host/trace-wire.ts';
import type { Cut } from '#ui/cluster/model/story/causal-order.ts';
import { summaryOf } from './fixtures.ts';

export const batchOf = (over: Partial<TraceBatch<unknown>> = {}): TraceBatch<unknown> => ({
  type: 'steps',
  cluster: '',
  incarnation: 1,
  at: 0,
  lamport: 0,
  heard: {},
  summary: summaryOf(),
  sent: {},
  events: [],
  ...over,
});

/** A cut with a single batch. */
export const cutOf = (from: ReplicaId, batch: TraceBatch<unknown>): Cut => ({
  heard: [{ news: { type: 'steps', from, batch }, heardAt: batch.at }],
  steps: batch.events.map((event) => ({
    from,
    incarnation: batch.incarnation,
    event,
    isLate: false,
  })),
});
