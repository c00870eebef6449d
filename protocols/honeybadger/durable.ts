/**
 * What a replica keeps on its disk, beside the records of the slot layer and of its agreements: by slot and proposer,
 * the batch that it has `echoed` and the digest that it has `readied`. So it says the same after a restart (HBR13). And
 * by slot, the requests that it has `executed`, so that it can still tell them to others (HBR14). What it has heard is
 * lost; the others repeat that.
 */
import * as v from 'valibot';
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DurableState, Write } from '#protocols/shared/contract/replica.ts';
import { agreementKey, recoverAgreements } from '#protocols/shared/kit/agreement/agreement.ts';
import { corruptionError, readAs, tryRecover } from '#protocols/shared/kit/corruption.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import {
  digits,
  putWrite,
  readStored,
  type StoredSlotState,
} from '#protocols/shared/slots/durable.ts';
import { loadStable } from '#protocols/shared/slots/replica.ts';
import { instanceOf, payloadSchema, type Position, positionOf } from './messages.ts';
import { type Badger, type Held, slotAt } from './state.ts';

export const slotPrefixes = ['echoed/', 'readied/', 'executed/'];

export const keyOf = (what: 'echoed' | 'readied', { n, proposer }: Position): string =>
  `${what}/${digits(n)}/${proposer}`;

export const echoedWrite = (at: Position, held: Held): Write => putWrite(keyOf('echoed', at), held);

const heldSchema = v.strictObject({
  digest: digestSchema,
  payload: payloadSchema,
  signature: v.string(),
});

export const readiedWrite = (at: Position, digest: string): Write =>
  putWrite(keyOf('readied', at), digest);

const executedKey = (n: number): string => `executed/${digits(n)}`;

export const executedWrite = (n: number, batch: Batch): Write => putWrite(executedKey(n), batch);

/** Deletes the agreements of all slots up to `n`. */
export function noAgreementsWrite(n: number): Write {
  const to = agreementKey(instanceOf({ n, proposer: limits.votersMax }));
  return { type: 'deleteRange', from: agreementKey(0), to };
}

type Recovered = { readonly ok: true; readonly stored: StoredSlotState };

/** Puts what is on the disk into the state. */
export function recover(
  badger: Badger,
  durable: DurableState,
): Recovered | { readonly ok: false; readonly error: string } {
  const at = ({ n, proposer }: Position) =>
    Number.isSafeInteger(n) ? slotAt(badger.state, n).proposals[proposer] : undefined;
  const damaged = (what: string) => ({ ok: false, error: corruptionError(what) }) as const;
  return tryRecover(() => {
    const stored = readStored(durable);
    if (!loadStable(badger, stored)) return damaged('stable');
    for (const [key, value] of durable) {
      const [what, n, proposer] = key.split('/');
      if (what !== 'echoed' && what !== 'readied') continue;
      const proposal = at({ n: Number(n), proposer: Number(proposer) });
      if (!proposal) return damaged(key);
      if (what === 'readied') proposal.readied = readAs(digestSchema, key, value);
      else proposal.echoed = readAs(heldSchema, key, value);
    }
    for (let n = badger.state.stable.n + 1; durable.has(executedKey(n)); n++) {
      const key = executedKey(n);
      badger.state.learned.set(n, readAs(v.array(signedRequestSchema), key, durable.get(key)));
    }
    const agreements = recoverAgreements(durable);
    if (!agreements) return damaged('agreement');
    for (const agreement of agreements) {
      const proposal = at(positionOf(agreement.instance));
      if (!proposal) return damaged('agreement');
      proposal.agreement = agreement;
    }
    return { ok: true, stored } as const;
  });
}
