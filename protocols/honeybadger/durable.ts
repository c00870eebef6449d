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
import { damage, readAs, readBack } from '#protocols/shared/kit/damage.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { digits, putWrite, readStored, type Stored } from '#protocols/shared/slots/durable.ts';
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

type Recovered = { readonly ok: true; readonly stored: Stored };

/** Puts what is on the disk into the state. */
export function recover(
  badger: Badger,
  durable: DurableState,
): Recovered | { readonly ok: false; readonly error: string } {
  const at = ({ n, proposer }: Position) =>
    Number.isSafeInteger(n) ? slotAt(badger.state, n).proposals[proposer] : undefined;
  const damaged = (what: string) => ({ ok: false, error: damage(what) }) as const;
  return readBack(() => {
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
