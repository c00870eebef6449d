/** Evidence in the signed statements of HoneyBadger. */
import * as v from 'valibot';
import * as agreement from '#protocols/shared/kit/agreement/evidence.ts';
import { statementSchema as agreementSchema } from '#protocols/shared/kit/agreement/messages.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import { simpleAccountability } from '#protocols/shared/kit/evidence/evidence-watch.ts';
import type { Accountability, EvidenceKind } from '#protocols/shared/kit/evidence/evidence.ts';
import { type Signed, signedSchema } from '#protocols/shared/kit/signatures/signed.ts';
import { decryptionShareSchema } from '#protocols/shared/kit/signatures/threshold.ts';
import { doubleCheckpoint } from '#protocols/shared/slots/evidence.ts';
import { batchContents, checkpointSchema } from '#protocols/shared/slots/messages.ts';
import {
  broadcastSchema,
  isEncrypted,
  proposalIdOf,
  type Payload,
  type BadgerStatement,
  type BroadcastStatement,
  type ProposalId,
} from './messages.ts';
import { detailOf } from './summary.ts';

const isBroadcastStatement = (body: BadgerStatement): body is BroadcastStatement =>
  body.kind === 'VAL' || body.kind === 'ECHO' || body.kind === 'READY';

const batchLabel = ({ n, proposer }: ProposalId): string => `batch ${proposer + 1} of slot ${n}`;

/** A key for detecting equivocation: an honest replica signs only one statement for each key. */
export function topicOf(body: BadgerStatement): string {
  if (isBroadcastStatement(body)) return `${body.kind} ${body.n} ${body.proposer}`;
  if (body.kind === 'DECRYPT') return `${body.kind} ${body.instance} ${body.proposer}`;
  if (body.kind === 'CHECKPOINT') return `${body.kind} ${body.n}`;
  return agreement.topicOf(body);
}

/** Two statements of one broadcast with the same kind and different digests, or `null`. */
function conflictingDigests(parts: readonly Signed<BadgerStatement>[]) {
  const [a, b] = parts.map(({ body }) => body);
  if (!a || !b) return null;
  if (!isBroadcastStatement(a) || !isBroadcastStatement(b)) return null;
  if (topicOf(a) !== topicOf(b) || a.digest === b.digest) return null;
  return { ...a, both: `${shortDigest(a.digest)} and ${shortDigest(b.digest)}` };
}

/** An honest replica stores its batch before it sends it, so it never proposes a second one (HBR13). */
const doubleProposal: EvidenceKind<BadgerStatement> = {
  id: 'E1',
  title: 'two batches for one slot',
  provenClaim(parts) {
    const conflict = conflictingDigests(parts);
    return conflict?.kind === 'VAL' ? `proposed ${conflict.both} for slot ${conflict.n}` : null;
  },
};

/** An honest replica sends one ECHO and one READY in each broadcast. These two may name different batches (HBR2). */
const doubleVote: EvidenceKind<BadgerStatement> = {
  ...agreement.doubleVote,
  provenClaim(parts, verification) {
    const conflict = conflictingDigests(parts);
    if (!conflict) return agreement.doubleVote.provenClaim(parts, verification);
    return conflict.kind === 'VAL'
      ? null
      : `sent ${conflict.kind} for ${conflict.both} as ${batchLabel(conflict)}`;
  },
};

const equivocationKinds = [doubleProposal, doubleVote, doubleCheckpoint];
const anyStatementSchema = v.union([
  broadcastSchema('VAL', 'ECHO', 'READY'),
  agreementSchema,
  decryptionShareSchema,
  signedSchema(checkpointSchema),
]);

export const accountability: Accountability<BadgerStatement> = {
  ...simpleAccountability<BadgerStatement>(
    { statement: anyStatementSchema, kinds: [...equivocationKinds, agreement.falseShare], topicOf },
    equivocationKinds,
  ),
  subjectOf(body) {
    if (!isBroadcastStatement(body)) return null;
    const act = body.kind === 'VAL' ? 'proposal' : 'vote';
    return { act, place: batchLabel(body), digest: body.digest };
  },
  describeBody(body) {
    if (body.kind !== 'AUX' && body.kind !== 'CONF' && body.kind !== 'DECIDED') return null;
    const values = body.kind === 'CONF' ? body.values : [body.value];
    const votes = values.map((value) => (value ? 'yes' : 'no')).join(' and ');
    const roundText = body.kind === 'DECIDED' ? '' : `, in round ${body.round}`;
    return `${votes} to ${batchLabel(proposalIdOf(body.instance))}${roundText}`;
  },
  contents: {
    ...batchContents,
    contentIn: ({ payload }: { readonly payload?: Payload }) =>
      payload === undefined || isEncrypted(payload) ? null : payload,
  },
  proposalsIn(summary) {
    const { n, proposals } = detailOf(summary) ?? { n: 0, proposals: [] };
    return proposals.flatMap(({ digest, batch, isReceived }, proposer) =>
      batch === null ? [] : { place: batchLabel({ n, proposer }), digest, batch, isReceived },
    );
  },
};
