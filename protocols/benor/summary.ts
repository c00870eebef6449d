/** A Ben-Or replica and its messages as a screen shows them, and how its messages are counted. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { MessageCountSpec } from '#protocols/shared/contract/display/counts.ts';
import { bitSchema } from '#protocols/shared/contract/instances.ts';
import type {
  DeepReadonly,
  MessageSummary,
  ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import { announcersOf, summarizeSeries } from '#protocols/shared/instances/series.ts';
import type { BenOrMessage } from './messages.ts';
import { countedVotes, phaseOf, resultsKeptMax, phaseSteps, type BenOrState } from './state.ts';

const instanceResultSchema = v.strictTuple([integerSchema, v.nullable(bitSchema), integerSchema]);

export const detailSchema = v.strictObject({
  step: v.picklist(phaseSteps),
  hasFlipped: v.boolean(),
  phases: integerSchema,
  results: v.pipe(v.array(instanceResultSchema), v.maxLength(resultsKeptMax)),
});
export type BenOrDetail = DeepReadonly<v.InferOutput<typeof detailSchema>>;

export const detailOf = ({ detail }: ReplicaSummary) => detail as BenOrDetail | undefined;

export function summarize(state: Readonly<BenOrState>): ReplicaSummary {
  const { series, step, hasFlipped, thresholds, statistics, ownVotes } = state;
  const { instance, decision } = series.open;
  const tallies = (['REPORT', 'PROPOSAL'] as const).map((name) => ({
    name,
    needed: thresholds.votesToAwait,
    votes: countedVotes(state, name).map(({ signer, body }) => ({
      from: signer,
      value: body.value,
    })),
  }));
  const answered =
    decision === null
      ? tallies.find(({ name }) => name === step)?.votes.map(({ from }) => from)
      : announcersOf(series, { instance, value: decision });
  const isMissing = (id: typeof series.self) => id !== series.self && !answered?.includes(id);
  const waitsFor = answered ? series.voters.filter(isMissing) : [];
  const value = ownVotes.at(-1)?.[0] ?? null;
  const progress = { phase: phaseOf(state), value, tallies, waitsFor };
  return {
    ...summarizeSeries(series, step === 'toss' ? { ...progress, wantsToss: true } : progress),
    detail: { step, hasFlipped, ...statistics } satisfies BenOrDetail,
  };
}

export function summarizeMessage(message: BenOrMessage): MessageSummary {
  const { type: name } = message;
  if (message.type === 'STATUS') return { name, term: null, shape: 'request', heavy: false };
  const { body } = message.statement;
  return { name, term: 'phase' in body ? body.phase : null, shape: 'request', heavy: true };
}

export const counts: MessageCountSpec<BenOrMessage> = {
  countedPer: 'phase',
  kinds: [
    { id: 'REPORT', title: 'reports' },
    { id: 'PROPOSAL', title: 'proposals' },
  ],
  overheadKinds: [
    { id: 'DECIDED', title: 'announcements: n(n − 1) for each decision' },
    { id: 'STATUS', title: 'questions for lost messages, with answers' },
  ],
  formulas: [
    {
      title: 'in each phase',
      text: '2n(n − 1)',
      perDecision: (n) => ({ REPORT: n * (n - 1), PROPOSAL: n * (n - 1) }),
    },
  ],
  decisionCount: (summary) => (detailOf(summary)?.phases ?? 0) + summary.term,
  createClassifier() {
    let isAnswer = false;
    return {
      beginStep(cause) {
        isAnswer = cause?.message.type === 'STATUS';
      },
      classify: (_, { type }) => (isAnswer ? 'STATUS' : type),
    };
  },
};
