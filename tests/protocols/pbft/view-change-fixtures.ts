/** Sets of proofs and view changes, for four replicas. */
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { ViewChange } from '#protocols/pbft/messages.ts';
import { settingOf } from '#protocols/pbft/setting.ts';
import { r, roster } from '../fixtures/ids.ts';
import type { PbftTestBench } from './test-bench.ts';
import { messageWith, checkpoint, viewChange } from './statements.ts';

export const fourReplicaSetting = settingOf(roster(4), {});
const checkpointDigest = 'e'.repeat(64);
export const stableCheckpointProof = (n: number, by = [0, 1, 2]) =>
  by.map((i) => checkpoint(r(i), n, checkpointDigest));
/** Empty view changes to `view`, signed by `by`. */
export const emptyViewChanges = (view: number, by: readonly number[]) =>
  by.map((i) => viewChange(r(i), view));
export const receiveViewChanges = (bench: PbftTestBench, list: readonly Signed<ViewChange>[]) =>
  list.flatMap((each) => bench.receive(messageWith(each), each.signer));
