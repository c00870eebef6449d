/**
 * The commands that a lecturer sends to the presenter's tab, by buttons, keys or the remote. That tab publishes its
 * status, and a command carries the version of the status that its sender saw.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { textSchema, type DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { latestWritesMax } from '#runtime/hall/content.ts';
import { allowedSenders } from '#runtime/room/guard/message-rule.ts';
import { agendaSchema } from '../agenda/agenda.ts';

/**
 * The commands that move through a lesson:
 * - `next`: does what `PresenterStatus.next` announces; in an open vote, it starts the countdown
 * - `back`: shows the previous page on all screens, and pauses the lesson until `present`
 * - `playAgain`: plays the displayed step again, in a new cluster
 * - `tryAgain`: lets the groups do their experiment again, with a new count
 * - `skip`: ends a running step or experiment without waiting for its effect, or skips an agenda's group work
 * While the room is split into groups, `next` and `back` go to the adjacent instruction of the agenda, or else bring
 * everybody back.
 */
const stepCommands = [
  'next',
  'back',
  'present',
  'closeVote',
  'askAgain',
  'showAgain',
  'playAgain',
  'tryAgain',
  'skip',
] as const;
export type StepCommand = (typeof stepCommands)[number];

/** Whether a command only changes what is shown. Such a command need not wait for `pageDisplayMsMin`. */
export const isHarmlessStepCommand = (type: StepCommand): boolean =>
  type === 'back' || type === 'present' || type === 'showAgain';

const optionsSchema = v.strictObject({ isScored: v.boolean(), isByName: v.boolean() });
/** The lecturer's settings. They belong to the room, so they hold however a lesson is started. */
export type WorkshopOptions = DeepReadonly<v.InferOutput<typeof optionsSchema>>;

const commandSchema = v.variant('type', [
  v.strictObject({ type: v.picklist([...stepCommands, 'finish', 'leave']) }),
  v.strictObject({
    type: v.literal('setOption'),
    option: v.keyof(optionsSchema),
    isOn: v.boolean(),
  }),
  v.strictObject({
    type: v.literal('start'),
    choice: v.union([
      v.strictObject({ agenda: agendaSchema, index: integerSchema }),
      v.strictObject({ lesson: textSchema(64) }),
    ]),
    /** The member who gets the first secret card; `null` for a random one. */
    holder: v.nullable(replicaIdSchema),
  }),
]);
export type LecturerCommand = DeepReadonly<v.InferOutput<typeof commandSchema>>;

const statusVersionSchema = v.strictObject({
  /** A counter that changes with every executed command. */
  commands: integerSchema,
  /** Identifies the page on the screens. It also changes when the lesson advances without a command. */
  page: textSchema(100),
});
export type PresenterStatusVersion = DeepReadonly<v.InferOutput<typeof statusVersionSchema>>;

/** A command with the status version that its sender saw. It is sent encrypted: an agenda contains right answers. */
export const versionedCommandSchema = v.strictObject({
  version: statusVersionSchema,
  command: commandSchema,
});
export type VersionedCommand = DeepReadonly<v.InferOutput<typeof versionedCommandSchema>>;

/** Why a command was ignored. */
export const commandRefusalLabels = {
  stale: 'The lesson had just moved on, so this press did nothing.',
  early: 'That was too soon after the last change. Press again.',
  held: 'Two fast presses count as one.',
  busy: 'The lesson is starting. Wait a moment.',
  counting: 'The countdown has just begun. Give people a few seconds.',
  unanswered: 'Nobody has answered yet. The vote closes when the countdown ends.',
  running: 'The step is running. Its result comes by itself.',
  underWay: 'Some groups are not done yet. Wait for them, or choose “Skip”.',
  first: 'There is nothing earlier to show.',
  over: 'The lessons are over.',
  unchosen: 'Choose a lesson or an agenda under “Lessons” first.',
  elsewhere: 'Another device leads now. Press again.',
  silent: 'The device that leads did not answer. Check the wall before you press again.',
} as const;
export type CommandRefusal = keyof typeof commandRefusalLabels;
const refusalSchema = v.nullable(v.picklist(Object.keys(commandRefusalLabels) as CommandRefusal[]));

/** The most raised hands and writes of the hall that a status lists. */
export const presenterStatusLimits = {
  handsMax: 100,
  writtenMax: latestWritesMax,
} as const;

const hallWriteSchema = v.strictObject({
  text: textSchema(100),
  kind: v.picklist(['key', 'value']),
  writer: replicaIdSchema,
});

const presenterStatusSchema = v.strictObject({
  version: statusVersionSchema,
  options: optionsSchema,
  /** `next` is the label of the `next` command. `nextRefusal` says why that command would be ignored now, if so. */
  next: textSchema(300),
  nextRefusal: refusalSchema,
  /** The step commands, besides `next` and `back`, that are possible now. */
  available: v.pipe(v.array(v.picklist(stepCommands)), v.maxLength(stepCommands.length)),
  /** Whether the page has been shown long enough to accept the commands in `available`. */
  isSettled: v.boolean(),
  /** Whether `playAgain` would repeat the step or the whole lesson, and the estimated wait in seconds. */
  again: v.strictObject({ what: v.picklist(['step', 'lesson']), seconds: integerSchema }),
  /** The expected and remaining seconds while bots replay earlier steps. `left` stays 0 if they take longer. */
  replaying: v.nullable(v.strictObject({ seconds: integerSchema, left: integerSchema })),
  /** Whole minutes since the lessons began; `null` before that. */
  minutes: v.nullable(integerSchema),
  /** `hands` counts the raised hands in the hall. `firstHands` lists the guests who raised theirs first, in order. */
  hands: integerSchema,
  firstHands: v.pipe(v.array(replicaIdSchema), v.maxLength(presenterStatusLimits.handsMax)),
  /** The latest writes by the hall's guests, oldest first. Only the tab that forwarded them knows who wrote them. */
  written: v.pipe(v.array(hallWriteSchema), v.maxLength(presenterStatusLimits.writtenMax)),
  /** Why the last lesson did not start; empty if it did. */
  problem: textSchema(1_000),
});
export type PresenterStatus = DeepReadonly<v.InferOutput<typeof presenterStatusSchema>>;

const { facilitators } = allowedSenders;

/**
 * The messages for remote control. A command is large if it contains an agenda. The status can be sent at each tick and
 * at each command.
 */
export const lessonCommandMessages = [
  {
    schema: v.strictObject({
      type: v.literal('lessonCommand'),
      id: integerSchema,
      /** A {@link VersionedCommand}, compressed and encrypted. */
      command: v.pipe(textSchema(800_080), v.regex(/^[\da-f]*$/)),
    }),
    rule: { from: facilitators, kB: 801, rate: [10, 2_000], travels: 'to one' },
  },
  {
    schema: v.strictObject({
      type: v.literal('lessonReply'),
      id: integerSchema,
      refusal: refusalSchema,
    }),
    rule: { from: facilitators, kB: 0.1, rate: [20, 2], travels: 'to one' },
  },
  {
    // Tells the founder that the sender is a remote control.
    schema: v.strictObject({ type: v.literal('lessonRemote') }),
    rule: { from: facilitators, kB: 0.1, rate: [4, 2], travels: 'to one' },
  },
  {
    schema: v.strictObject({ type: v.literal('lessonStatus'), status: presenterStatusSchema }),
    rule: { from: facilitators, kB: 32, rate: [40, 100], travels: 'to one' },
  },
] as const;
