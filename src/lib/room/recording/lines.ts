/**
 * The format of a saved run: text, compressed with gzip, with one JSON value per line. It begins with the run. Each life
 * of a replica follows with its head, what its worker recorded (`tab/replica/recorder.ts`), and its end.
 */
import * as v from 'valibot';
import { behaviourSchema } from '#protocols/checking/behaviour.ts';
import { integerSchema, replicaIdSchema } from '#protocols/contract/client.ts';
import { serviceSnapshotSchema } from '#protocols/contract/service.ts';
import { nameSchema } from '#signaling/names.ts';
import { codeSchema, genesisSchema } from '../epoch/genesis.ts';

/** Set by the build (`vite.config.ts`). */
declare const __CODE_VERSION__: string | undefined;
/** Names the version of the protocols' code in this page: the first digits of a digest over its files. */
export const codeVersion = typeof __CODE_VERSION__ === 'string' ? __CODE_VERSION__ : '';

/**
 * - `left`: its tab is not in the room any more
 * - `silent`: its tab did not answer
 * - `unrecorded`: its tab has no recording
 */
const whyMissing = v.picklist(['left', 'silent', 'unrecorded']);

const runSchema = v.strictObject({
  type: v.literal('run'),
  version: v.literal(1),
  room: codeSchema,
  /** Milliseconds since 1970 on the machine that saved the run. */
  savedAt: integerSchema,
  /** Whether names and values were left out. Then cores compute other digests, so the run cannot be replayed. */
  anonymous: v.boolean(),
  /** Seats of the last epoch without a recording. */
  missing: v.array(v.strictObject({ member: replicaIdSchema, name: nameSchema, why: whyMissing })),
});
export type RunLine = v.InferOutput<typeof runSchema>;

/** From the start of a replica to its crash, or to the end of its epoch. */
const lifeSchema = v.strictObject({
  type: v.literal('life'),
  member: replicaIdSchema,
  name: nameSchema,
  /** Counts the starts of this seat's replicas, in all epochs. */
  incarnation: integerSchema,
  genesis: genesisSchema,
  /** The state the epoch started from; `null`: an empty one. */
  base: v.nullable(serviceSnapshotSchema),
  /** The {@link codeVersion} of its page. */
  code: v.pipe(v.string(), v.regex(/^[0-9a-f]{0,16}$/)),
});
export type LifeLine = v.InferOutput<typeof lifeSchema>;

/**
 * Why a recording ends. `crashed`: the replica crashed, was restarted, or stopped by itself. `over`: its epoch was
 * over. `full`: there was no more space. A life without an end was still going on when the run was saved.
 */
const endSchema = v.strictObject({
  type: v.literal('end'),
  why: v.picklist(['crashed', 'over', 'full']),
});
export type LifeEnd = v.InferOutput<typeof endSchema>['why'];

/** Not copied, so that its fields keep their order. */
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
export const lineSchema = v.variant('type', [
  runSchema,
  lifeSchema,
  v.strictObject({
    type: v.literal('step'),
    at: integerSchema,
    event: typed,
    /** Of a busy replica: the checksum of each. */
    effects: v.array(v.union([typed, v.number()])),
    clock: v.optional(v.array(integerSchema)),
    ticks: v.optional(v.array(integerSchema)),
  }),
  v.strictObject({
    type: v.literal('lies'),
    at: integerSchema,
    behaviours: v.array(behaviourSchema),
  }),
  v.strictObject({
    type: v.literal('disk'),
    at: integerSchema,
    records: v.array(v.strictTuple([v.string(), v.unknown()])),
  }),
  /** Evidence or a fork that the page knew by then, as a room message. Readers must verify it. */
  v.strictObject({ type: v.literal('proof'), message: v.unknown() }),
  endSchema,
]);
export type Line = v.InferOutput<typeof lineSchema>;
