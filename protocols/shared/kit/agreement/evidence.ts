/**
 * Evidence of Byzantine faults in a binary agreement. Two BVALs prove nothing: an honest replica may relay both values
 * (CC2).
 */
import type { EvidenceKind } from '../evidence/evidence.ts';
import { isSameStatement, type Statement } from '../signatures/signed.ts';
import type { AgreementStatement } from './messages.ts';

const isAgreementBody = (body: Statement): body is AgreementStatement =>
  ['BVAL', 'AUX', 'CONF', 'COIN', 'DECIDED'].includes(body.kind);

/** The key under which statements are compared for equivocation. An honest replica signs one for each key. */
export function topicOf(body: AgreementStatement): string {
  const topic = `${body.kind} ${body.instance}`;
  if (body.kind === 'DECIDED') return topic;
  if (body.kind === 'BVAL') return `${topic} ${body.round} ${body.value}`;
  return `${topic} ${body.round}`;
}

/** An honest replica signs one AUX and one CONF per round, and one DECIDED, and persists each before it sends it. */
export const doubleVote: EvidenceKind<Statement> = {
  id: 'E2',
  title: 'two votes in one step',
  provenClaim(parts) {
    const [a, b] = parts.map(({ body }) => body);
    if (!a || !b) return null;
    if (!isAgreementBody(a) || !isAgreementBody(b)) return null;
    if (topicOf(a) !== topicOf(b) || isSameStatement(a, b)) return null;
    const roundText = a.kind === 'DECIDED' ? '' : `round ${a.round} of `;
    return `signed two different ${a.kind} messages in ${roundText}agreement ${a.instance}`;
  },
};

/**
 * An honest replica never signs an invalid share: its host uses its secret only if it matches the key in the genesis.
 * Checking a share is slow, so only the replica that combines shares finds the invalid ones.
 */
export const falseShare: EvidenceKind<Statement> = {
  id: 'E17',
  title: 'a false share',
  provenClaim(parts, { findFalseShares }) {
    const [part] = parts;
    if (parts.length !== 1 || part?.share === undefined) return null;
    if (findFalseShares([part]).length === 0) return null;
    return `signed a ${part.body.kind} message with a share that is none of its key`;
  },
};
