/** Statements of PBFT for tests, with a cheap signature: a digest keyed by its signer's name. */
import type { VerificationContext } from '#protocols/shared/kit/evidence/evidence.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  signedText,
  type Signed,
  type SigningDomain,
  type Statement,
} from '#protocols/shared/kit/signatures/signed.ts';
import type {
  Commit,
  NewView,
  PreparedCertificate,
  PrePrepare,
  Prepare,
  ViewChange,
} from '#protocols/pbft/messages.ts';
import type { Checkpoint } from '#protocols/shared/slots/messages.ts';
import { roster } from '../fixtures/ids.ts';

const signingDomain: SigningDomain = {
  protocol: 'pbft',
  version: 1,
  cluster: 'c1'.repeat(32),
  epoch: 1,
};

function signatureOf(signer: MemberId, body: Statement, salt: string): string {
  const half = sha256Hex(`${signer} ${signedText(signingDomain, body)}`);
  return half + sha256Hex(salt);
}

/** Only the first half of a signature depends on body and signer, so one body can have many signatures. */
function isSigned({ body, signer, signature }: Signed): boolean {
  return signature.startsWith(signatureOf(signer, body, '').slice(0, 64));
}

export function verificationContextOf(n: number): VerificationContext {
  return {
    domain: signingDomain,
    voters: roster(n),
    switches: [],
    hasValidSignature: isSigned,
    findFalseShares: () => [],
  };
}

/** `body` signed by replica `i`. Each `salt` gives another signature of the same body. */
export function signedBy<B extends Statement>(i: number, body: B, salt = ''): Signed<B> {
  const signer = roster(i + 1)[i] as MemberId;
  return { body, signer, signature: signatureOf(signer, body, salt) };
}

export const digest = (name: string): string => sha256Hex(name);

export const prePrepare = (view: number, n: number, name: string): PrePrepare => ({
  kind: 'PRE-PREPARE',
  view,
  n,
  digest: digest(name),
});
export const prepare = (view: number, n: number, name: string): Prepare => ({
  kind: 'PREPARE',
  view,
  n,
  digest: digest(name),
});
export const commit = (view: number, n: number, name: string): Commit => ({
  kind: 'COMMIT',
  view,
  n,
  digest: digest(name),
});
export const checkpoint = (n: number, name: string): Checkpoint => ({
  kind: 'CHECKPOINT',
  n,
  digest: digest(name),
});
export const viewChange = (
  view: number,
  { stable = 0, checkpoints = [], prepared = [] }: Partial<ViewChange> = {},
): ViewChange => ({ kind: 'VIEW-CHANGE', view, stable, checkpoints, prepared });
export const newView = (
  view: number,
  viewChanges: NewView['viewChanges'],
  prePrepares: NewView['prePrepares'] = [],
): NewView => ({ kind: 'NEW-VIEW', view, viewChanges, prePrepares });

/** Proves that `name` prepared at `n` in `view`, signed by the first backups. By default for four replicas. */
export function certificate(view: number, n: number, name: string, size = 4): PreparedCertificate {
  const primary = view % size;
  const backups = Array.from({ length: size }, (_, i) => i).filter((i) => i !== primary);
  return {
    prePrepare: signedBy(primary, prePrepare(view, n, name)),
    prepares: backups
      .slice(0, byzantineQuorum(size) - 1)
      .map((i) => signedBy(i, prepare(view, n, name))),
  };
}

/** Equal checkpoints of a quorum. */
export function stableCheckpoints(n: number, size = 4): Signed<Checkpoint>[] {
  return Array.from({ length: byzantineQuorum(size) }, (_, i) =>
    signedBy(i, checkpoint(n, `state ${n}`)),
  );
}
