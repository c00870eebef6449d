/** What convicts a liar in a binary agreement. Two BVALs do not: CC2 makes honest replicas send both. */
import type { EvidenceKind } from '../evidence/evidence.ts';
import { sayTheSame, type Statement } from '../signatures/signed.ts';
import type { AgreementStatement } from './messages.ts';

const isOfAgreement = (body: Statement): body is AgreementStatement =>
  ['BVAL', 'AUX', 'CONF', 'COIN', 'DECIDED'].includes(body.kind);

/** An honest replica makes one statement on each topic. */
export function topicOf(body: AgreementStatement): string {
  const topic = `${body.kind} ${body.instance}`;
  if (body.kind === 'DECIDED') return topic;
  if (body.kind === 'BVAL') return `${topic} ${body.round} ${body.value}`;
  return `${topic} ${body.round}`;
}

/** E2: CC4, CC6 and CC9 allow one of each, and it is durable before it leaves. */
export const doubleVote: EvidenceKind<Statement> = {
  id: 'E2',
  title: 'two votes in one step',
  convicts(parts) {
    const [a, b] = parts.map(({ body }) => body);
    if (!a || !b) return null;
    if (!isOfAgreement(a) || !isOfAgreement(b)) return null;
    if (topicOf(a) !== topicOf(b) || sayTheSame(a, b)) return null;
    const where = a.kind === 'DECIDED' ? '' : `round ${a.round} of `;
    return `signed two different ${a.kind} messages in ${where}agreement ${a.instance}`;
  },
};

/**
 * E17: the signature covers the share, and a host uses its secret only if it matches the key in the genesis. Checking a
 * share is slow, so no watch does it: the replica that combines shares finds the false ones.
 */
export const falseShare: EvidenceKind<Statement> = {
  id: 'E17',
  title: 'a false share',
  convicts(parts, { falseShares }) {
    const [part] = parts;
    if (parts.length !== 1 || part?.share === undefined) return null;
    if (falseShares([part]).length === 0) return null;
    return `signed a ${part.body.kind} message with a share that is none of its key`;
  },
};
