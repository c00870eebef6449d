/** Evidence of Byzantine faults in the signed statements of the slot layer. */
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import { bodyPairOfOneSigner, type EvidenceKind } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Statement } from '#protocols/shared/kit/signatures/signed.ts';
import type { Checkpoint } from './messages.ts';

const isCheckpoint = (body: Statement): body is Checkpoint => body.kind === 'CHECKPOINT';

/** The decided commands determine the state after a slot, so an honest replica signs one checkpoint per slot. */
export const doubleCheckpoint: EvidenceKind<Statement> = {
  id: 'E3',
  title: 'two checkpoints of one slot',
  provenClaim(parts) {
    const [a, b] = bodyPairOfOneSigner(parts) ?? [];
    if (!a || !b) return null;
    if (!isCheckpoint(a) || !isCheckpoint(b)) return null;
    if (a.n !== b.n || a.digest === b.digest) return null;
    return `claims the states ${shortDigest(a.digest)} and ${shortDigest(b.digest)} after slot ${a.n}`;
  },
};
