/**
 * HoneyBadger's records on disk, beside those of the slot layer and of the agreements. For each broadcast, a replica
 * stores the batch that it echoed and the digest of its READY, so that it cannot equivocate after a restart (HBR13). For
 * each slot, it stores the executed requests, for lagging peers (HBR14). Received votes are not stored.
 */
import * as v from 'valibot';
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DurableState, Write } from '#protocols/shared/contract/replica.ts';
import { agreementKey, recoverAgreements } from '#protocols/shared/kit/agreement/agreement.ts';
import { corruptionError, parseDurable, tryRecover } from '#protocols/shared/kit/corruption.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import {
  zeroPadded,
  putWrite,
  readStoredSlots,
  type StoredSlotState,
} from '#protocols/shared/slots/durable.ts';
import { loadStableCheckpoint } from '#protocols/shared/slots/replica.ts';
import { instanceOf, payloadSchema, type ProposalId, proposalIdOf } from './messages.ts';
import { type Badger, type SignedPayload, ensureSlot } from './state.ts';

export const slotKeyPrefixes = ['echoed/', 'readied/', 'executed/'];

export const broadcastKey = (record: 'echoed' | 'readied', { n, proposer }: ProposalId): string =>
  `${record}/${zeroPadded(n)}/${proposer}`;

export const echoedWrite = (id: ProposalId, batch: SignedPayload): Write =>
  putWrite(broadcastKey('echoed', id), batch);

const signedPayloadSchema = v.strictObject({
  digest: digestSchema,
  payload: payloadSchema,
  signature: v.string(),
});

export const readyWrite = (id: ProposalId, digest: string): Write =>
  putWrite(broadcastKey('readied', id), digest);

const executedKey = (n: number): string => `executed/${zeroPadded(n)}`;

export const executedWrite = (n: number, batch: Batch): Write => putWrite(executedKey(n), batch);

/** Deletes the agreements of all slots up to `n`. */
export function deleteAgreementsWrite(n: number): Write {
  const to = agreementKey(instanceOf({ n, proposer: limits.votersMax }));
  return { type: 'deleteRange', from: agreementKey(0), to };
}

type RecoveredState = { readonly ok: true; readonly stored: StoredSlotState };

/** Restores the replica's state from its disk after a restart. */
export function recover(
  badger: Badger,
  durable: DurableState,
): RecoveredState | { readonly ok: false; readonly error: string } {
  const proposalAt = ({ n, proposer }: ProposalId) =>
    Number.isSafeInteger(n) ? ensureSlot(badger.state, n).proposals[proposer] : undefined;
  const damaged = (record: string) => ({ ok: false, error: corruptionError(record) }) as const;
  return tryRecover(() => {
    const stored = readStoredSlots(durable);
    if (!loadStableCheckpoint(badger, stored)) return damaged('stable');
    for (const [key, value] of durable) {
      const [record, n, proposer] = key.split('/');
      if (record !== 'echoed' && record !== 'readied') continue;
      const proposal = proposalAt({ n: Number(n), proposer: Number(proposer) });
      if (!proposal) return damaged(key);
      if (record === 'readied') proposal.readyDigest = parseDurable(digestSchema, key, value);
      else proposal.echoedBatch = parseDurable(signedPayloadSchema, key, value);
    }
    for (let n = badger.state.stable.n + 1; durable.has(executedKey(n)); n++) {
      const key = executedKey(n);
      badger.state.learnedBatches.set(
        n,
        parseDurable(v.array(signedRequestSchema), key, durable.get(key)),
      );
    }
    const agreements = recoverAgreements(durable);
    if (!agreements) return damaged('agreement');
    for (const agreement of agreements) {
      const proposal = proposalAt(proposalIdOf(agreement.instance));
      if (!proposal) return damaged('agreement');
      proposal.agreement = agreement;
    }
    return { ok: true, stored } as const;
  });
}
