/** What the conductor of a lesson and its participants tell each other. Cut links do not stop these messages. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/contract/client.ts';
import { textSchema, type Frozen } from '#protocols/contract/summary.ts';
import { digestSchema } from '#protocols/kit/digest.ts';

/** The seats in the order of the ring, and the newcomer. */
export const roles = ['L', 'A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'Z'] as const;
export type Role = (typeof roles)[number];

/** No list in these messages is longer. */
export const listMax = 100;
const list = <S extends v.GenericSchema>(item: S) => v.pipe(v.array(item), v.maxLength(listMax));
const text = textSchema(2_000);
type Of<S extends v.GenericSchema> = Frozen<v.InferOutput<S>>;

const resultSchema = v.strictObject({
  step: integerSchema,
  text,
  isExpected: v.boolean(),
  figure: v.exactOptional(integerSchema),
  /** In a room: ms since 1970, by the conductor's clock. */
  at: integerSchema,
});

const runSchema = v.strictObject({
  lesson: text,
  /** Grows whenever a step begins, also across lessons. */
  turn: integerSchema,
  step: integerSchema,
  /** People vote; they open their seals; the cluster starts; they act; the step waits; it is over; all steps are. */
  phase: v.picklist(['ask', 'open', 'setup', 'act', 'watch', 'result', 'verdict']),
  /** The epoch of this step's cluster; 0: it has yet to be started. */
  epoch: integerSchema,
  cast: list(
    v.strictObject({
      role: v.picklist(roles),
      id: replicaIdSchema,
      name: text,
      isBot: v.boolean(),
    }),
  ),
  /** After *Back*, bots play the steps before this one. */
  replayTo: integerSchema,
  /** Whether bots now act for the people who have not. */
  isLate: v.boolean(),
  votes: v.pipe(
    v.array(
      v.strictObject({
        step: integerSchema,
        id: replicaIdSchema,
        name: text,
        answer: integerSchema,
      }),
    ),
    v.maxLength(5 * listMax),
  ),
  results: list(resultSchema),
});
/** The state of one lesson. */
export type Run = Of<typeof runSchema>;
export type Player = Run['cast'][number];

const pollSchema = v.strictObject({
  step: integerSchema,
  given: text,
  text,
  /** `names` of those who chose it: only for accusations. */
  answers: list(v.strictObject({ text, count: integerSchema, names: list(text) })),
  /** `null`, and no `why`, if the run has not shown the answer. */
  right: v.nullable(integerSchema),
  why: text,
});
export type Poll = Of<typeof pollSchema>;

const recordSchema = v.strictObject({
  lesson: text,
  title: text,
  verdict: text,
  results: list(resultSchema),
  polls: list(pollSchema),
  /** Right answers, by person. */
  points: list(v.strictTuple([text, integerSchema])),
});
/** What is kept of a lesson that has reached its verdict. */
export type LessonRecord = Of<typeof recordSchema>;

export const workshopSchema = v.strictObject({
  /** `null`: the workshop is over, and screens show its summary. */
  run: v.nullable(runSchema),
  /** The minutes of the agenda; `null` for a single lesson. */
  agenda: v.nullable(integerSchema),
  isScored: v.boolean(),
  past: list(recordSchema),
});
export type Workshop = Of<typeof workshopSchema>;

const progressSchema = v.strictObject({
  /** Until the vote closes, or until bots act. */
  secondsLeft: integerSchema,
  /** Names: who has answered or acted, who has not, for whom a bot has acted, and who has a role but is gone. */
  done: list(text),
  waiting: list(text),
  helped: list(text),
  gone: list(text),
  /** Whether the step has waited for unusually long. */
  isSlow: v.boolean(),
});
export type Progress = Of<typeof progressSchema>;

/** An event of the protocol, with its fields. */
export interface Note {
  readonly note: string;
  readonly [field: string]: unknown;
}

const replicaSchema = v.strictObject({
  condition: v.picklist(['running', 'crashed', 'paused', 'starting', 'halted', 'wiped']),
  leads: v.boolean(),
  follows: v.nullable(replicaIdSchema),
  term: integerSchema,
  committed: integerSchema,
  voters: list(replicaIdSchema),
  /** The texts of its newest entries. */
  log: list(text),
  store: v.record(text, text),
  /** Without a log: the words for what it has decided in its newest instances, oldest first. */
  decisions: list(text),
  /** To each command of the lesson in this epoch; `null` while it waits. */
  answers: list(
    v.nullable(v.strictObject({ ok: v.boolean(), value: v.nullable(text), ms: integerSchema })),
  ),
  /** Of this step. */
  notes: list(v.looseObject({ note: text })),
  messages: integerSchema,
});
export type ReplicaReport = Omit<Of<typeof replicaSchema>, 'notes'> & {
  readonly notes: readonly Note[];
};

const voteSchema = v.strictObject({ answer: integerSchema, salt: textSchema(64) });
export type Vote = Of<typeof voteSchema>;

/** What a tab keeps of its part for a reload. */
export const memorySchema = v.strictObject({
  turn: integerSchema,
  votes: list(voteSchema),
  firstEntry: text,
});
export type Memory = Of<typeof memorySchema>;

const reportSchema = v.strictObject({
  turn: integerSchema,
  /** `null` without a role, and until its replica runs in the lesson's epoch. */
  replica: v.nullable(replicaSchema),
  actedBy: v.nullable(v.picklist(['person', 'bot'])),
  /** The digest of its last vote. */
  seal: v.nullable(digestSchema),
  /** Once the vote is closed: its last few, since a change may have come too late. */
  opened: list(voteSchema),
});
export type Report = Omit<Of<typeof reportSchema>, 'replica'> & {
  readonly replica: ReplicaReport | null;
};

/** `version` names the state of the workshop. The conductor sends that state to whoever reports another version. */
export const lessonMessageSchemas = [
  v.strictObject({
    type: v.literal('lesson'),
    version: integerSchema,
    workshop: v.nullable(workshopSchema),
    progress: progressSchema,
  }),
  v.strictObject({ type: v.literal('lessonReport'), version: integerSchema, report: reportSchema }),
] as const;
export type LessonMessage =
  | Of<(typeof lessonMessageSchemas)[0]>
  | { readonly type: 'lessonReport'; readonly version: number; readonly report: Report };
