/**
 * The format of a saved run: text, compressed with gzip, with one JSON value per line. It begins with the run and
 * its chronicle (`chronicle/chronicle-format.ts`). Each incarnation of a replica follows with its header, what its worker
 * recorded (`tab/replica/recorder.ts`), and its end.
 */
import * as v from 'valibot';
import { behaviourSchema } from '#protocols/shared/checking/behaviour.ts';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { storeSnapshotSchema } from '#protocols/shared/contract/service/state-machine.ts';
import { nameSchema } from '#signaling/rules/names.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { listOf } from '#runtime/budget/list-schema.ts';
import { describeSchemaIssue } from '#runtime/budget/schema-issue.ts';
import { deviceSettingsSchema } from '#runtime/controls/actions.ts';
import { replicaStepIdSchema } from '#runtime/host/trace/trace-wire.ts';
import {
  formatVersionProblem,
  storedFormats,
  FormatVersionError,
} from '#runtime/version/formats.ts';
import { roomCodeFieldSchema, genesisSchema } from '#runtime/membership/genesis.ts';
import { fileSourceSchema } from '../files/messages.ts';

/** Set by the build (`vite.config.ts`). */
declare const __CODE_VERSION__: string | undefined;
/** Names the version of the protocols' code in this page: the first digits of a digest over its files. */
export const codeVersion = typeof __CODE_VERSION__ === 'string' ? __CODE_VERSION__ : '';

/** Why a recording is missing, in whole or in part. */
const whyMissing = {
  left: 'is missing: the tab had left the room',
  silent: 'is missing: the tab did not answer',
  unrecorded: 'is missing: the tab had no recording',
  unasked: 'is missing: only a facilitator can save it',
  hidden: 'is left out, in whole or in part: it has a name or a value that is hidden',
  late: 'is incomplete: it took too long',
  stopped: 'is incomplete: recording was stopped',
  full: 'is incomplete: the tab had no more space for it',
  dropped: 'is incomplete: the tab has not kept every start of its replica',
  lost: 'is incomplete: the tab was closed before it had stored the last steps',
  invalid:
    'is missing or incomplete: the tab sent lines that are invalid, too large or not its own',
} as const;

const missingSchema = v.strictObject({
  member: replicaIdSchema,
  name: nameSchema,
  why: v.picklist(Object.keys(whyMissing) as (keyof typeof whyMissing)[]),
});

type MissingRecording = v.InferOutput<typeof missingSchema>;

export const describeMissingRecording = ({ name, why }: Omit<MissingRecording, 'member'>): string =>
  `The recording of ${name} ${whyMissing[why]}.`;

/** One sentence for each reason in `missing`. */
export function describeMissingRecordings(missing: readonly MissingRecording[]): string[] {
  return [...new Set(missing.map(({ why }) => why))].map((why) => {
    const names = missing.filter((one) => one.why === why).map(({ name }) => name);
    return describeMissingRecording({ name: joinNames(names), why });
  });
}

/** What a chronicle lacks, besides its gaps. */
const whatOmitted = {
  beginning: 'The run’s beginning is missing: the tab came later, or had no more space.',
  proofs: 'Proofs are left out, because they contain or sign names or values that are left out.',
} as const;

const { oldest, version } = storedFormats.savedRun;

const runSchema = v.object({
  type: v.literal('run'),
  version: v.pipe(integerSchema, v.minValue(oldest), v.maxValue(version)),
  /** The room's code; empty if the file is anonymous. */
  room: roomCodeFieldSchema,
  /** Milliseconds since 1970 on the machine that saved the run. */
  savedAt: integerSchema,
  /** Whether names and values were left out. Then cores compute other digests, so the run cannot be replayed. */
  anonymous: v.boolean(),
  /**
   * The members whose recordings are missing or incomplete: seats of any epoch, and other members whose answers
   * were truncated.
   */
  missing: listOf(missingSchema, inputBudgets.run.membersMax),
  /** The names that screens showed when the run was saved. */
  names: v.optional(
    listOf(
      v.pipe(v.strictTuple([replicaIdSchema, nameSchema]), v.readonly()),
      inputBudgets.chronicle.membersMax,
    ),
    [],
  ),
  /** The compressed size of the chronicle; 0 if the file has none. */
  recordBytes: v.optional(integerSchema, 0),
  /** The periods that the chronicle lacks, such as a reload: from and to, in ms since 1970. */
  gaps: v.optional(
    listOf(v.strictTuple([v.number(), v.number()]), inputBudgets.chronicle.piecesMax),
    [],
  ),
  omitted: v.optional(
    listOf(v.picklist(Object.keys(whatOmitted) as (keyof typeof whatOmitted)[]), 16),
    [],
  ),
});
export type SavedRunHeader = v.InferOutput<typeof runSchema>;

/** Whether the file has a chronicle. Files of formats 3 and 4 have only the recordings of the replicas. */
export const hasChronicle = (header: SavedRunHeader): boolean => header.recordBytes > 0;

/** One sentence for each thing that the chronicle lacks. */
export function describeChronicleGaps({
  omitted,
  gaps,
}: Pick<SavedRunHeader, 'omitted' | 'gaps'>): string[] {
  const seconds = Math.ceil(
    gaps.reduce((sum, [from, to]) => sum + Math.max(0, to - from), 0) / 1_000,
  );
  const places = gaps.length === 1 ? 'a gap' : `${gaps.length} gaps`;
  const ofGaps = `The chronicle has ${places} of ${seconds} s in all, while its tab was closed, could not write, or did not record.`;
  return [...omitted.map((what) => whatOmitted[what]), ...(gaps.length > 0 ? [ofGaps] : [])];
}

/** The header of one incarnation, which lasts from a replica's start to its crash or the end of its epoch. */
const incarnationSchema = v.strictObject({
  /** The stored tag of an incarnation: one run of a replica, from a start to a crash. */
  type: v.literal('life'),
  member: replicaIdSchema,
  name: nameSchema,
  /** Counts the starts of this seat's replicas, in all epochs. */
  incarnation: integerSchema,
  genesis: genesisSchema,
  /** The state the epoch started from; `null`: an empty one. */
  base: v.nullable(storeSnapshotSchema),
  /** The student's source code that the replica ran; absent under a built-in protocol and in an anonymous run. */
  source: v.exactOptional(fileSourceSchema),
  /** Set if the replica's disk lost acknowledged writes in an earlier incarnation in this epoch. */
  hasLostWrites: v.exactOptional(v.literal(true)),
  /** The {@link codeVersion} of the page that ran this incarnation. */
  code: v.pipe(v.string(), v.regex(/^[0-9a-f]{0,16}$/)),
});
export type IncarnationHeader = v.InferOutput<typeof incarnationSchema>;

/**
 * Why a recording ends. `crashed`: the replica crashed, was restarted, or stopped by itself. `over`: its epoch was
 * over. `full`: there was no more space. `stopped`: a facilitator stopped recording. `lost`: its tab ended before it had
 * stored the rest. An incarnation without an end was still going on when the run was saved.
 */
const endSchema = v.strictObject({
  type: v.literal('end'),
  why: v.picklist(['crashed', 'over', 'full', 'stopped', 'lost']),
});
export type RecordingEndReason = v.InferOutput<typeof endSchema>['why'];

/** Any object with a `type`. This schema does not copy the object, so its fields keep their order. */
const typed = v.custom<{ readonly type: string; readonly [key: string]: unknown }>(
  (value) =>
    typeof value === 'object' &&
    value !== null &&
    'type' in value &&
    typeof value.type === 'string',
);

/**
 * Any line. Events and effects are not checked in detail: the cores of a replay only read them, and a core that fails
 * is reported.
 */
const lineSchema = v.variant('type', [
  runSchema,
  incarnationSchema,
  v.strictObject({
    type: v.literal('step'),
    at: integerSchema,
    event: typed,
    /** The step's effects. A busy replica records only a checksum of each. */
    effects: listOf(v.union([typed, v.number()]), inputBudgets.simulation.effectsMax),
    clock: v.optional(listOf(integerSchema, limits.votersMax)),
    sentIn: v.optional(replicaStepIdSchema),
    ticks: v.optional(listOf(integerSchema, inputBudgets.simulation.effectsMax)),
  }),
  v.strictObject({
    type: v.literal('lies'),
    at: integerSchema,
    behaviours: listOf(behaviourSchema, inputBudgets.script.liesMax),
  }),
  v.strictObject({
    type: v.literal('disk'),
    at: integerSchema,
    records: v.array(v.strictTuple([v.string(), v.unknown()])),
  }),
  v.strictObject({ type: v.literal('device'), device: deviceSettingsSchema }),
  /** In formats 3 and 4: evidence or a fork that the page knew by then, as a room message. Readers must verify it. */
  v.strictObject({ type: v.literal('proof'), message: v.unknown() }),
  endSchema,
]);
export type SavedRunLine = v.InferOutput<typeof lineSchema>;

/**
 * Parses one line of a saved run. Its error messages quote at most a key.
 * @throws OverBudgetError, FormatVersionError, or another error if `text` is not a valid line
 */
export function parseSavedRunLine(text: string): SavedRunLine {
  const value = parseBoundedJson(text);
  const line = v.safeParse(lineSchema, value, { abortEarly: true });
  if (line.success) return line.output;
  const { type, version: found } = Object(value) as Readonly<Record<string, unknown>>;
  const problem = type === 'run' ? formatVersionProblem(storedFormats.savedRun, found) : null;
  if (problem) throw new FormatVersionError(problem);
  throw new Error(`a line has the wrong form: ${describeSchemaIssue(line.issues[0])}`);
}

/**
 * Whether a line has this `type`. Synod writes that key first, so only a line that another tool has written is parsed.
 * @throws what `parseBoundedJson` throws
 */
function hasType(text: string, type: string): boolean {
  if (text.startsWith(lineStart)) return text.startsWith(`${type}"`, lineStart.length);
  return (
    text.includes(`"${type}"`) && v.is(v.object({ type: v.literal(type) }), parseBoundedJson(text))
  );
}
const lineStart = '{"type":"';

export const isIncarnationHeader = (text: string): boolean => hasType(text, 'life');

/** Whether a line belongs to the chronicle. */
export const isChronicleLine = (text: string): boolean => hasType(text, 'event');
