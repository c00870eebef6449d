/**
 * PBFT's records on disk: the view, this replica's own VIEW-CHANGE and NEW-VIEW, the NEW-VIEW that installed the view,
 * and the f + 1 complaints that made it leave a view. Each slot has its pre-prepare, its batches and its prepared
 * certificate. These determine the replica's PREPARE and COMMIT, so it cannot equivocate after a restart (P22). The last
 * executed slot is stored only if read-only requests are on.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { parseDurable, readDurable, tryRecover } from '#protocols/shared/kit/corruption.ts';
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import {
  notYetSigned,
  signedSchema,
  type Signed,
} from '#protocols/shared/kit/signatures/signed.ts';
import {
  commitSchema,
  complaintsSchema,
  newViewSchema,
  preparedCertificateSchema,
  prePrepareSchema,
  viewChangeSchema,
  type Commit,
  type Complaint,
  type NewView,
  type PreparedCertificate,
  type PrePrepare,
  type ViewChange,
} from './messages.ts';
import { batchSchema, type Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import {
  zeroPadded,
  putWrite,
  readStoredSlots,
  type StoredSlotState,
} from '#protocols/shared/slots/durable.ts';

/** Prefixes of the keys for single slots. The sequence number follows. */
export const slotKeyPrefixes = ['pre/', 'batch/', 'prepared/'] as const;

export function viewWrite(view: number): Write {
  return putWrite('view', view);
}

export function viewChangeWrite(viewChange: ViewChange): Write {
  return putWrite('viewChange', viewChange);
}

export function complaintsWrite(certificate: readonly Signed<Complaint>[]): Write {
  return putWrite('complaints', certificate);
}

/** Stores only the view changes (V) of this replica's own NEW-VIEW, because its pre-prepares (O) follow from them. */
export function ownNewViewWrite({ view, viewChanges }: NewView): Write {
  return putWrite('newViewSaid', { view, viewChanges });
}

/** The NEW-VIEW that installed the view, with its signature. */
export function newViewWrite(newView: Signed<NewView>): Write {
  return putWrite('newView', newView);
}

export function prePrepareWrite(prePrepare: Signed<PrePrepare>): Write {
  return putWrite(`pre/${zeroPadded(prePrepare.body.n)}`, prePrepare);
}

export function preparedWrite(certificate: PreparedCertificate): Write {
  return putWrite(`prepared/${zeroPadded(certificate.prePrepare.body.n)}`, certificate);
}

/** Stores the last executed slot, so that read-only requests never see an older state after a restart (§5.1). */
export function executedWrite(n: number): Write {
  return putWrite('executed', n);
}

/** Why a replica stops if a NEW-VIEW contradicts a decision (P31). The number of the slot follows. */
export const forkReason = 'another batch than the committed one is proposed for slot';

/** Stores the decision of an earlier view that a NEW-VIEW has contradicted (P31). */
export function contradictedWrite(decided: Commit): Write {
  return putWrite('contradicted', decided);
}

/** A replica writes its own pre-prepare before the host signs it. */
const storedPrePrepareSchema: v.GenericSchema<unknown, Signed<PrePrepare>> = v.union([
  signedSchema(prePrepareSchema),
  v.strictObject({
    body: prePrepareSchema,
    signer: replicaIdSchema,
    signature: v.literal(notYetSigned),
  }),
]);

const ownNewViewSchema = v.strictObject({
  view: integerSchema,
  viewChanges: v.array(signedSchema(viewChangeSchema)),
});

export interface RecoveredSlot {
  readonly n: number;
  prePrepare: Signed<PrePrepare> | null;
  preparedCertificate: PreparedCertificate | null;
  readonly batches: Map<string, Batch>;
}

export interface RecoveredState extends StoredSlotState {
  readonly ok: true;
  readonly view: number;
  readonly viewChange: ViewChange | null;
  readonly complaintCertificate: readonly Signed<Complaint>[] | null;
  readonly newView: Signed<NewView> | null;
  readonly ownNewView: Pick<NewView, 'view' | 'viewChanges'> | null;
  readonly slots: ReadonlyMap<number, RecoveredSlot>;
  /** The last executed slot that was written; 0 if none was. */
  readonly lastExecuted: number;
}

/** Reads the replica's records from its disk after a restart. Returns an error if they are corrupt. */
export function recover(durable: DurableState): RecoveredState | { ok: false; error: string } {
  return tryRecover(() => readDurableState(durable));
}

function readDurableState(durable: DurableState): RecoveredState {
  const slots = new Map<number, RecoveredSlot>();
  for (const [key, value] of durable) readSlotRecord(key, value, slots);
  const stored = readStoredSlots(durable);
  // A disk of release 0.6.0 has this reason without the contradicted decision. Such a stop is void,
  // because it does not prove more than f liars (P31).
  const isStopUnfounded =
    stored.stopReason?.startsWith(forkReason) &&
    readDurable(durable, commitSchema, 'contradicted') === null;
  return {
    ok: true,
    ...stored,
    stopReason: isStopUnfounded ? null : stored.stopReason,
    view: readDurable(durable, integerSchema, 'view') ?? 0,
    viewChange: readDurable(durable, viewChangeSchema, 'viewChange'),
    complaintCertificate: readDurable(durable, complaintsSchema, 'complaints'),
    newView: readDurable(durable, signedSchema(newViewSchema), 'newView'),
    ownNewView: readDurable(durable, ownNewViewSchema, 'newViewSaid'),
    slots,
    lastExecuted: readDurable(durable, integerSchema, 'executed') ?? 0,
  };
}

function readSlotRecord(key: string, value: Json, slots: Map<number, RecoveredSlot>): void {
  const [kind = '', number = '', digest = ''] = key.split('/');
  if (!slotKeyPrefixes.some((prefix) => prefix === `${kind}/`)) return;
  const n = Number(number);
  const slot = slots.get(n) ?? {
    n,
    prePrepare: null,
    preparedCertificate: null,
    batches: new Map(),
  };
  slots.set(n, slot);
  if (kind === 'pre') slot.prePrepare = parseDurable(storedPrePrepareSchema, key, value);
  else if (kind === 'prepared')
    slot.preparedCertificate = parseDurable(preparedCertificateSchema, key, value);
  else slot.batches.set(digest, parseDurable(batchSchema, key, value));
}
