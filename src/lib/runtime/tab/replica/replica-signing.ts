/** What a replica needs only if its protocol signs: keys, and the pool of signed statements. Others do not load this. */
import type { Accountability, Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import { createKeyJobRunner } from '#runtime/host/crypto/key-jobs.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import {
  type EpochSignerOptions,
  signerForEpoch,
  sybilSignerForEpoch,
  verifierForEpoch,
} from '../epoch-keys.ts';
import { EvidencePool } from './evidence-pool.ts';
import { persistStatements } from './evidence-store.ts';
import { RecentContents } from './recent-contents.ts';
import type { FromReplicaWorker } from '../worker-messages.ts';

export type ReplicaSigning = Awaited<ReturnType<typeof createReplicaSigning>>;

/**
 * @param rules the protocol's rules of evidence; without them, `pool` and `listeners` are `null`
 * @param post gets each piece of evidence against another replica, and each content that the page has asked for
 */
export async function createReplicaSigning(
  boot: EpochSignerOptions,
  platform: Platform,
  rules: Accountability | null,
  post: (message: FromReplicaWorker) => void,
) {
  const { self, epoch } = boot;
  const verifier = await verifierForEpoch(epoch, platform);
  const signer = await signerForEpoch({ ...boot, verifier }, platform);
  const found = (evidence: Evidence): void => post({ type: 'evidence', evidence });
  const onRefusal = (isRefused: boolean): void => post({ type: 'statementsRefused', isRefused });
  const pool = rules && new EvidencePool(rules, { self, epoch, verifier, found });
  return {
    verifier,
    signer,
    pool,
    contents:
      rules?.contents &&
      new RecentContents(rules.contents, epoch.voters, (content) =>
        post({ type: 'content', content }),
      ),
    listeners: rules && pool && persistStatements(platform, pool, boot, { rules, onRefusal }),
    sybilSigner: (key: number) => sybilSignerForEpoch(key, epoch, platform),
    answer: createKeyJobRunner(verifier, (share) => void pool?.shareRefused(share)),
  };
}
