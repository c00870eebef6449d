/** Replicas on the bench in the situations that many tests begin with. By default replica 1 of four. */
import type { Status, ViewChange } from '#protocols/pbft/messages.ts';
import { r } from '../fixtures/ids.ts';
import { PbftTestBench, type PbftBenchOptions } from './test-bench.ts';
import { batch, messageWith, checkpoint, newView, viewChange } from './statements.ts';

/** K = 2 and L = 4. */
export const narrowWindowOptions = { options: { checkpointEvery: 2 } } as const;

/** The digest of a state that nobody has. */
export const unknownDigest = 'f'.repeat(64);

/** The proof of checkpoint `n`. */
export const checkpointProof = (n: number) =>
  [0, 2, 3].map((i) => checkpoint(r(i), n, unknownDigest));

/** It has executed the slots up to `last`, and checkpoint 2 is stable. */
export function benchStableAtTwo(last = 2, setup: PbftBenchOptions = {}): PbftTestBench {
  const bench = new PbftTestBench({ ...narrowWindowOptions, ...setup });
  for (let n = 1; n <= last; n++) bench.decide(n, batch(n));
  const digest = bench.state.snapshots.get(2)?.digest ?? '';
  for (const i of [0, 2]) bench.receive(messageWith(checkpoint(r(i), 2, digest)));
  return bench;
}

/** It has waited for request 99 in vain, and asks for the next view. */
export function benchInViewChange(bench = new PbftTestBench()): PbftTestBench {
  bench.request(99);
  bench.timeout('request');
  return bench;
}

/** The NEW-VIEW of `view`, from the view changes of replicas 0, 2 and 3. That of replica 0 has `shown`. */
export function newViewMessage(view: number, shown: Partial<ViewChange> = {}) {
  const viewChanges = [
    viewChange(r(0), view, shown),
    viewChange(r(2), view),
    viewChange(r(3), view),
  ];
  return messageWith(newView(view, viewChanges));
}

export function benchInView(
  view: number,
  shown: Partial<ViewChange> = {},
  bench = new PbftTestBench(),
): PbftTestBench {
  bench.receive(newViewMessage(view, shown));
  return bench;
}

/** It has stopped signing. */
export function stoppedBench(bench = new PbftTestBench(narrowWindowOptions)): PbftTestBench {
  for (const n of [1, 2]) bench.decide(n, batch(n));
  bench.receive({ type: 'STABLE', checkpoints: checkpointProof(2) });
  return bench;
}

/** The STATUS of a replica that has just begun, unless `rest` says otherwise. It asks for no STATUS back. */
export function statusMessage(rest: Partial<Status> = {}): Status {
  const nothing = { stable: 0, executed: 0, prePrepared: [], prepared: [] };
  return { type: 'STATUS', view: 0, active: true, ...nothing, reply: true, ...rest };
}
