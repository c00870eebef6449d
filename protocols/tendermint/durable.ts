/**
 * Tendermint's records on disk, beside those of the slot layer. `voting` holds the round, the lock, the valid value and
 * the replica's own statements at the current height. Each height also has its batches and its deciding precommits.
 * After a restart, the replica replays these decisions to return to its height.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { DurableState } from '#protocols/shared/contract/replica.ts';
import { parseDurable, readDurable, tryRecover } from '#protocols/shared/kit/corruption.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { type Batch, batchSchema } from '#protocols/shared/kit/requests/signed-batch.ts';
import {
  batchWrite,
  zeroPadded,
  putWrite,
  readStoredSlots,
  type StoredSlotState,
} from '#protocols/shared/slots/durable.ts';
import {
  type Decision,
  precommitSchema,
  precommitsSchema,
  prevoteSchema,
  prevotesSchema,
  proposalSchema,
  statementsSchema,
} from './messages.ts';
import { heightAt, type Tendermint, type VotingState } from './state.ts';

export const slotKeyPrefixes = ['batch/', 'decision/'] as const;

/** Persists the round, the lock and the replica's own statements. Must be called before a statement is sent (K2). */
export function storeVotingState({ state, effects }: Tendermint): void {
  const { n, round, entry, said, locked, valid } = state.currentHeight;
  const voting: VotingState = { n, round, entry, said, locked, valid };
  effects.push({ type: 'persist', writes: [putWrite('voting', voting)] });
}

/** Writes a batch of height `n`, unless it is on the disk already. */
export function storeBatch(
  { state, effects }: Tendermint,
  n: number,
  digest: string,
  batch: Batch,
): void {
  const stored = heightAt(state, n)?.storedDigests;
  if (stored?.includes(digest)) return;
  stored?.push(digest);
  effects.push({ type: 'persist', writes: [batchWrite(n, digest, batch)] });
}

/** Writes the precommits that decide height `n`. Its batch has a record of its own. */
export function storeDecision({ effects }: Tendermint, n: number, { precommits }: Decision): void {
  effects.push({ type: 'persist', writes: [putWrite(`decision/${zeroPadded(n)}`, precommits)] });
}

const lockFields = { round: integerSchema, digest: digestSchema };
const votingSchema: v.GenericSchema<unknown, VotingState> = v.strictObject({
  n: integerSchema,
  round: integerSchema,
  entry: statementsSchema,
  said: v.strictObject({
    PROPOSAL: v.nullable(proposalSchema),
    PREVOTE: v.nullable(prevoteSchema),
    PRECOMMIT: v.nullable(precommitSchema),
  }),
  locked: v.nullable(v.strictObject(lockFields)),
  valid: v.nullable(v.strictObject({ ...lockFields, prevotes: prevotesSchema })),
});

export interface RecoveredState extends StoredSlotState {
  readonly ok: true;
  readonly decisions: ReadonlyMap<number, Decision>;
  /** The stored voting state; `null` if the stable checkpoint covers its height. */
  readonly voting: VotingState | null;
  /** By digest: the batches that `voting` names. */
  readonly batches: ReadonlyMap<string, Batch>;
}

/** Reads what the writes above left on the disk; an error if a record is damaged. */
export function recover(durable: DurableState): RecoveredState | { ok: false; error: string } {
  return tryRecover(() => readAllRecords(durable));
}

function readAllRecords(durable: DurableState): RecoveredState {
  const stored = readStoredSlots(durable);
  const batchAt = (n: number, digest: string): Batch => {
    const key = `batch/${zeroPadded(n)}/${digest}`;
    return parseDurable(batchSchema, key, durable.get(key));
  };
  const decisions = new Map<number, Decision>();
  for (const [key, value] of durable) {
    if (!key.startsWith('decision/')) continue;
    const n = Number(key.slice('decision/'.length));
    const precommits = parseDurable(precommitsSchema, key, value);
    const batch = batchAt(n, precommits[0]?.body.digest ?? '');
    decisions.set(n, { type: 'DECISION', batch, precommits });
  }
  const storedVoting = readDurable(durable, votingSchema, 'voting');
  const voting =
    storedVoting && storedVoting.n > (stored.stableCheckpoint?.n ?? 0) ? storedVoting : null;
  const batches = new Map<string, Batch>();
  for (const value of [voting?.said.PROPOSAL, voting?.locked, voting?.valid]) {
    if (voting && value) batches.set(value.digest, batchAt(voting.n, value.digest));
  }
  return { ok: true, ...stored, decisions, voting, batches };
}
