/**
 * Evidence in Ben-Or: two different statements where an honest replica makes one. A decision has no certificate, so
 * there are no forks to investigate.
 */
import { StatementWatch } from '../kit/evidence-watch.ts';
import type { Accountability, EvidenceKind } from '../kit/evidence.ts';
import type { Signed } from '../kit/signed.ts';
import { statementSchema, type BenOrStatement } from './messages.ts';
import { instances } from './setting.ts';

const placeOf = (body: BenOrStatement): string =>
  `${'phase' in body ? `phase ${body.phase} of ` : ''}instance ${body.instance}`;
const topicOf = (body: BenOrStatement): string => `${body.kind} ${placeOf(body)}`;
const wordOf = ({ value }: BenOrStatement): string =>
  value === null ? 'nothing' : instances.values[value];

/** BOI5: a vote is durable before it is sent, and is repeated unchanged. */
const doubleVote: EvidenceKind<BenOrStatement> = {
  id: 'E2',
  title: 'two votes in one step',
  convicts(parts) {
    const [first, second] = parts;
    if (!first || !second || parts.length !== 2 || first.signer !== second.signer) return null;
    const [a, b] = [first.body, second.body];
    if (a.value === b.value || topicOf(a) !== topicOf(b)) return null;
    return `signed ${a.kind} for ${[a, b].map(wordOf).sort().join(' and for ')} in ${placeOf(a)}`;
  },
};

const rules = {
  kinds: [doubleVote],
  statementsIn: (statement: Signed<BenOrStatement>) => [statement],
  topicOf,
  isLarge: () => false,
  rivalsAmong: () => 'none' as const,
  areRivals: () => false,
};

const noCertificates = 'a decision of Ben-Or has no certificate';

export const accountability: Accountability<BenOrStatement> = {
  statement: statementSchema,
  kinds: rules.kinds,
  statementsIn: rules.statementsIn,
  subjectOf: () => null,
  wordsFor: (body) => `${wordOf(body)} in ${placeOf(body)}`,
  proposalsIn: () => [],
  createWatch: (verification) => new StatementWatch(rules, verification),
  decidedBy: () => null,
  decisionOf: () => [],
  certificateProblem: () => noCertificates,
  conflictOf: () => null,
  whoLied: () => ({ verdict: 'cannot tell', evidence: [], because: noCertificates }),
};
