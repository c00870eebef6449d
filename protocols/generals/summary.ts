/** What screens show of a general and of its messages. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { MessageCountSpec } from '#protocols/shared/contract/display/counts.ts';
import { bitSchema } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  textSchema,
  type DeepReadonly,
  type MessageSummary,
  type ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import { delayBoundOf } from '#protocols/shared/contract/timing.ts';
import { orderName } from './events.ts';
import { roundsMax, type OrderMessage } from './messages.ts';
import { commander, generalsOn, newestDecided, expectedPaths } from './rules.ts';
import { generalsMax, oralMessageCount } from './setting.ts';
import { nextInstance, type GeneralsState, type Instance } from './state.ts';

const pathSchema = v.pipe(textSchema(roundsMax), v.regex(/^[0-9]*$/));
const receivedOrderSchema = v.strictObject({ path: pathSchema, order: v.nullable(bitSchema) });

/** The newest instance of a general, and all that it received there. */
export const detailSchema = v.strictObject({
  /** Δ: the bound on message delay that this epoch assumes. */
  delayTicks: integerSchema,
  instance: integerSchema,
  heard: v.pipe(v.array(receivedOrderSchema), v.maxLength(generalsMax ** 2)),
});
export type GeneralsDetail = DeepReadonly<v.InferOutput<typeof detailSchema>>;

export const detailOf = (summary: ReplicaSummary | null): GeneralsDetail =>
  (summary?.detail as GeneralsDetail | undefined) ?? { delayTicks: 0, instance: 0, heard: [] };

const summarizeInstance = ({ number, heard, decision, round }: Instance) => ({
  instance: number,
  decision,
  phase: round,
  input: heard.find(({ path }) => path === '')?.order ?? null,
});

/** The generals whose oral messages of this round have not come. */
function missingSenders({ round, heard }: Instance, { general, voters }: Readonly<GeneralsState>) {
  const missing = expectedPaths(round, general)
    .filter((path) => heard.every((entry) => entry.path !== path))
    .map((path) => generalsOn(path).at(-1));
  return voters.filter((_, i) => missing.includes(i));
}

export function summarize(state: Readonly<GeneralsState>): ReplicaSummary {
  const { instances, voters, general, isSigned } = state;
  const newest = instances.at(-1);
  const current = newest?.decision === null ? newest : undefined;
  const next = Math.min(limits.integerMax, (newest?.number ?? 0) + 1);
  const open = current
    ? summarizeInstance(current)
    : { instance: next, input: null, decision: null, phase: 0 };
  const past = instances.filter((entry) => entry !== current).slice(-limits.instancesKept);
  const awaitsOrders = current && !isSigned && general.self !== commander;
  const waitsFor = awaitsOrders ? missingSenders(current, state) : [];
  const wantsInput = nextInstance(state) !== null;
  const decided = newestDecided(instances);
  const heard = newest?.heard.map(({ path, order }) => ({ path, order })) ?? [];
  return {
    role: general.self === commander ? 'leader' : 'follower',
    term: newest?.round ?? 0,
    leader: voters[commander] ?? null,
    votedFor: null,
    votes: [],
    commitIndex: decided,
    lastIndex: decided,
    log: [],
    match: {},
    snapshotIndex: 0,
    configuration: { voters, votersOld: [], learners: [] },
    assumptionBroken: null,
    instances: {
      past: past.map(summarizeInstance),
      open: { ...open, wantsInput, value: null, tallies: [], waitsFor },
    },
    detail: { delayTicks: delayBoundOf(state.timing), instance: newest?.number ?? 0, heard },
  };
}

export const summarizeMessage = ({ order, path }: OrderMessage): MessageSummary => ({
  name: orderName(order).toUpperCase(),
  term: path.length,
  shape: 'request',
  heavy: true,
});

const messageCountsUpTo = (rounds: number) => (n: number) =>
  Object.fromEntries(
    [1, 2, 3].slice(0, rounds).map((round) => [round, oralMessageCount(round, n)]),
  );

export const counts: MessageCountSpec<OrderMessage> = {
  kinds: [
    { id: '1', title: 'orders of the commander' },
    { id: '2', title: 'passed on once' },
    { id: '3', title: 'passed on twice' },
  ],
  overheadKinds: [],
  formulas: [
    { title: 'of OM(2)', text: '(n − 1)(1 + (n − 2)²)', perDecision: messageCountsUpTo(3) },
    { title: 'of OM(1) or SM', text: '(n − 1)²', perDecision: messageCountsUpTo(2) },
  ],
  decisionCount: ({ commitIndex }) => commitIndex,
  createClassifier: () => ({
    beginStep: () => undefined,
    classify: (_, { path }) => `${path.length}`,
  }),
};
