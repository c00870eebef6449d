/**
 * A run, as the judge finds it and as a link carries it. Its steps name no timer of the file and no content of a message,
 * so the same run plays again after an edit. A step that no longer applies is left out.
 */
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import { paceSchema } from '#protocols/shared/contract/timing.ts';

const whole = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

export const judgedRunLimits = {
  replicasMax: limits.votersMax,
  stepsMax: 1_000,
  /** Commands of one step. */
  commandsMax: 2 * limits.entriesPerAppendMax,
  /** Calls of the file in one run. A link must not keep a device busy for minutes. */
  callsMax: 40_000,
  /** All that the file gets, sends, prints and writes in one run, as JSON. The judge keeps it in memory. */
  charactersMax: 32 * 2 ** 20,
} as const;

export const judgeStageSchema = v.picklist([1, 2, 3, 4, 5]);
export type StageNumber = v.InferOutput<typeof judgeStageSchema>;

const replica = whole(1, judgedRunLimits.replicasMax);

const stepSchema = v.variant('type', [
  /** Time passes at one replica, until a timer makes it send something. The other clocks stand still. */
  v.strictObject({
    type: v.literal('wait'),
    replica,
    /** The wait ends just before the replica's election timer expires. */
    isAlmost: v.optional(v.literal(true)),
  }),
  /** A message arrives. It may have arrived before. A message that no step delivers is lost. */
  v.strictObject({
    type: v.literal('deliver'),
    from: replica,
    to: replica,
    kind: v.picklist(['RequestVote', 'Vote', 'Append', 'Appended']),
    /** The index of a step, or -1 for the start. It means the last such message that was sent until then. */
    sentBy: whole(-1, judgedRunLimits.stepsMax),
    /** It means an earlier message instead, by so many. One step can send several on one link. */
    earlier: v.optional(whole(1, judgedRunLimits.callsMax)),
    /** Only so many entries of an `Append` arrive, as if the leader sent smaller batches. */
    entriesMax: v.optional(whole(0, limits.entriesPerAppendMax)),
  }),
  /** Clients give `count` new commands to a replica that says that it leads. */
  v.strictObject({
    type: v.literal('request'),
    replica,
    count: whole(1, judgedRunLimits.commandsMax),
    /** The first command is not new: a client sends the last one again, as it does when it gets no answer. */
    isRetry: v.optional(v.literal(true)),
    /** Each command is as long as two of a room's longest values. */
    isLarge: v.optional(v.literal(true)),
  }),
  /** A replica crashes, and starts again from its disk. */
  v.strictObject({ type: v.literal('restart'), replica }),
  /**
   * All clocks run, and the network works between the replicas `among`, which must be a majority. They must elect
   * a leader and, from stage 3 on, commit.
   */
  v.strictObject({
    type: v.literal('heal'),
    among: v.pipe(v.array(replica), v.maxLength(judgedRunLimits.replicasMax)),
    /** Messages that have not arrived yet do so now. Without this, they are lost. */
    keepsMessages: v.optional(v.literal(true)),
    /** The leader must then stay for two election timeouts. From stage 3 on, all must also commit under constant writes. */
    lasts: v.optional(v.literal(true)),
    /** From stage 3 on: clients then write a few hundred commands, and the last must not cost much more than earlier ones. */
    measuresCost: v.optional(v.literal(true)),
  }),
]);

export type JudgedRunStep = v.InferOutput<typeof stepSchema>;

export const judgedRunSchema = v.strictObject({
  /** The rules of this stage and of all earlier ones are checked. */
  stage: judgeStageSchema,
  replicas: whole(3, judgedRunLimits.replicasMax),
  /** These replicas run the judge's own Raft, and not the student's file. */
  neighbours: v.optional(v.pipe(v.array(replica), v.maxLength(judgedRunLimits.replicasMax))),
  /** Decides `timing`, and how long a message takes in a healing. By default it is Fast. */
  pace: v.optional(paceSchema),
  /** Decides the length of each random timer, and `Math.random`. */
  seed: whole(0, 2 ** 31),
  steps: v.pipe(v.array(stepSchema), v.maxLength(judgedRunLimits.stepsMax)),
});

export type JudgedRun = v.InferOutput<typeof judgedRunSchema>;

export type JudgedRunStepOf<Type> = Extract<JudgedRunStep, { type: Type }>;
