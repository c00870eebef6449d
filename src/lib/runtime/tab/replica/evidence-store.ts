/** Stores the statements of a pool, so that they survive a crash of the worker. */
import type { Accountability } from '#protocols/shared/kit/evidence/evidence.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Signed, SignatureStatus } from '#protocols/shared/kit/signatures/signed.ts';
import { StatementStore } from '../storage/statement-store.ts';
import type { EvidencePool } from './evidence-pool.ts';
import type { EpochConfig } from '../worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';

/** How often new statements are flushed to disk, in ms. A crash loses at most one such interval. */
const writeMs = 1_000;

type StatementListeners = Pick<EvidencePool, 'signed' | 'accepted'>;

interface StatementStoreOptions {
  readonly rules: Accountability;
  /** Called when the disk begins to refuse the statements, and when it takes them again. */
  readonly onRefusal: (isRefused: boolean) => void;
}

/**
 * Gives `pool` the statements that earlier incarnations of its replica signed or received in `epoch`, and stores new
 * ones for the next incarnation, except unverified ones.
 */
export function persistStatements(
  platform: Platform,
  pool: EvidencePool,
  { self, epoch }: { readonly self: ReplicaId; readonly epoch: EpochConfig },
  { rules, onRefusal }: StatementStoreOptions,
): StatementListeners {
  const store = new StatementStore(platform, self, epoch.cluster, rules.statement);
  let wasStored = true;
  const flush = async (): Promise<void> => {
    const isStored = await store.flush();
    if (isStored !== wasStored) onRefusal(!isStored);
    wasStored = isStored;
  };
  void store.load().then((statements) => {
    pool.restore(statements);
    repeatOnClock(platform.clock, writeMs, () => void flush());
  });
  return {
    signed: (statement: Signed) => {
      pool.signed(statement);
      store.add(statement);
    },
    accepted: (statement: Signed, status: SignatureStatus) => {
      pool.accepted(statement, status);
      if (status === 'verified') store.add(statement);
    },
  };
}
