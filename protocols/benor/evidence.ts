/**
 * Evidence in Ben-Or: equivocation, that is, two different signed statements for one step. A decision has no
 * certificate, so there are no forks to investigate.
 */
import { simpleAccountability } from '#protocols/shared/kit/evidence/evidence-watch.ts';
import {
  bodyPairOfOneSigner,
  type Accountability,
  type EvidenceKind,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { statementSchema, type BenOrStatement } from './messages.ts';
import { instances } from './setting.ts';

function positionLabel(body: BenOrStatement): string {
  if (body.kind === 'DECIDED') return `instance ${body.instance}`;
  return `phase ${body.phase} of instance ${body.instance}`;
}
const topicOf = (body: BenOrStatement): string => `${body.kind} ${positionLabel(body)}`;
const valueName = ({ value }: BenOrStatement): string =>
  value === null ? 'nothing' : instances.values[value];

/** Evidence of equivocation. An honest replica persists a vote before sending it, and never changes it (BOI5). */
const doubleVote: EvidenceKind<BenOrStatement> = {
  id: 'E2',
  title: 'two votes in one step',
  provenClaim(parts) {
    const [a, b] = bodyPairOfOneSigner(parts) ?? [];
    if (!a || !b) return null;
    if (a.value === b.value || topicOf(a) !== topicOf(b)) return null;
    return `signed ${a.kind} for ${[a, b].map(valueName).sort().join(' and for ')} in ${positionLabel(a)}`;
  },
};

export const accountability: Accountability<BenOrStatement> = {
  ...simpleAccountability({ statement: statementSchema, kinds: [doubleVote], topicOf }),
  describeBody: (body) => `${valueName(body)} in ${positionLabel(body)}`,
};
