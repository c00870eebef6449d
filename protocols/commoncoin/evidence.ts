/** Evidence: two different votes in one step, or a false share. A decision has no certificate. */
import { doubleVote, falseShare, topicOf } from '#protocols/shared/kit/agreement/evidence.ts';
import {
  statementSchema,
  type AgreementStatement,
} from '#protocols/shared/kit/agreement/messages.ts';
import { simpleAccountability } from '#protocols/shared/kit/evidence/evidence-watch.ts';
import type { Accountability } from '#protocols/shared/kit/evidence/evidence.ts';
import { instances } from './setting.ts';

const evidenceKinds = [doubleVote, falseShare];

export const accountability: Accountability<AgreementStatement> = {
  ...simpleAccountability<AgreementStatement>(
    { statement: statementSchema, kinds: evidenceKinds, topicOf },
    [doubleVote],
  ),
  describeBody(body) {
    const position = `round ${body.round} of instance ${body.instance}`;
    if (body.kind === 'COIN') return `a share for ${position}`;
    const values = body.kind === 'CONF' ? body.values : [body.value];
    return `${values.map((value) => instances.values[value]).join(' and ')} in ${position}`;
  },
};
