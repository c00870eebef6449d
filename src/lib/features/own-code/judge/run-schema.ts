/**
 * The schema of a run, which the judge produces and a link can carry. Steps contain no timer names and no message
 * contents, so a run can be replayed after the file is edited. A step that is no longer possible is skipped.
 */
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import { paceSchema } from '#protocols/shared/contract/timing.ts';

const whole = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

export const judgedRunLimits = {
  replicasMax: limits.votersMax,
  stepsMax: 1_000,
  /** The most commands in one `request` step. */
  commandsMax: 2 * limits.entriesPerAppendMax,
  /** The most calls of the student's file in one run. A shared link must not keep a device busy for minutes. */
  callsMax: 40_000,
  /**
   * The limit on all that the file receives, sends, prints and writes in one run, as JSON. The judge keeps it in
   * memory.
   */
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
    /** Selects the last matching message that was sent up to the step with this index (-1 is the start). */
    sentBy: whole(-1, judgedRunLimits.stepsMax),
    /** The number of matching messages to go back from the one that `sentBy` selects. One step can send several. */
    earlier: v.optional(whole(1, judgedRunLimits.callsMax)),
    /** Truncates an `Append` to this number of entries, as if the leader had sent a smaller batch. */
    entriesMax: v.optional(whole(0, limits.entriesPerAppendMax)),
  }),
  /** Clients give `count` new commands to a replica that says that it leads. */
  v.strictObject({
    type: v.literal('request'),
    replica,
    count: whole(1, judgedRunLimits.commandsMax),
    /** The first command is not new: a client sends the last one again, as it does when it gets no answer. */
    isRetry: v.optional(v.literal(true)),
    /** If set, each command is padded to twice the maximum length of a value in a room. */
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
    /** If set, the messages that are still in flight are delivered. Otherwise they are lost. */
    keepsMessages: v.optional(v.literal(true)),
    /**
     * If set, the leader must keep its role for two election timeouts. From stage 3 on, all replicas must also commit
     * under constant writes.
     */
    lasts: v.optional(v.literal(true)),
    /** If set, from stage 3 on, checks that the cost per command stays about constant over a few hundred commands. */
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
  /** Sets the file's `timing`, and the network latency in a `heal` step. The default is the profile Fast. */
  pace: v.optional(paceSchema),
  /** Decides the length of each random timer, and `Math.random`. */
  seed: whole(0, 2 ** 31),
  steps: v.pipe(v.array(stepSchema), v.maxLength(judgedRunLimits.stepsMax)),
});

export type JudgedRun = v.InferOutput<typeof judgedRunSchema>;

export type JudgedRunStepOf<Type> = Extract<JudgedRunStep, { type: Type }>;
