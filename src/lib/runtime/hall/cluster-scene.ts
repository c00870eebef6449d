/**
 * The picture of a cluster at one moment, as a few kB of plain data. The presenter makes it from the same reports as a
 * result's sentence (build-scene.ts), and every screen draws it in the same way (ui/cluster/scene). Like all texts of
 * a lesson, its texts have mentions in the place of names until a screen gets them.
 */
import * as v from 'valibot';
import type { Frozen } from '#protocols/shared/contract/summary.ts';

export const sceneLimits = {
  seatsMax: 10,
  /** Of one seat. */
  entriesMax: 3,
  factsMax: 3,
  figuresMax: 4,
  paperLinesMax: 24,
  /** The scenes of a step before its result. */
  earlierMax: 4,
} as const;

const { seatsMax } = sceneLimits;
const list = <S extends v.GenericSchema>(item: S, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));
const text = v.pipe(v.string(), v.maxLength(1_000));
const number = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
/** An index into `seats`. */
const place = v.pipe(number, v.maxValue(seatsMax - 1));

const entrySchema = v.strictObject({
  /** Its index in the log. */
  index: number,
  text,
  isCommitted: v.boolean(),
  isMarked: v.boolean(),
});
export type SceneLogEntry = Frozen<v.InferOutput<typeof entrySchema>>;

const factSchema = v.strictObject({
  sign: v.picklist(['yes', 'no', 'waits', 'lock', 'told', 'coin']),
  /** The seat's name is its subject: `is locked on pizza`. */
  text,
});
export type SceneFact = Frozen<v.InferOutput<typeof factSchema>>;

const seatSchema = v.strictObject({
  id: v.pipe(v.string(), v.maxLength(32)),
  name: text,
  /** `unknown`: it has not reported, or the picture shows what another replica knows. */
  condition: v.picklist(['running', 'crashed', 'paused', 'starting', 'halted', 'wiped', 'unknown']),
  /** `claims`: only by its own report; no majority follows it. */
  lead: v.nullable(v.picklist(['leads', 'claims'])),
  /** The leader that it knows. */
  follows: v.nullable(place),
  /** Its term, view or ballot; `null` unless the scene has an `eraLabel`. */
  era: v.nullable(number),
  /** `lies`: by its own report. `convicted`: by verified evidence. */
  liar: v.nullable(v.picklist(['lies', 'convicted'])),
  /** What else is special about it, in a word or two: `cannot send`, `no seat`. */
  remarks: list(text, 6),
  /** Seats with different numbers cannot reach each other. */
  side: place,
  /** Whether the sentence names it. */
  isMarked: v.boolean(),
  /** All seats have the same places. `null`: it has no command in this one. */
  log: list(v.nullable(entrySchema), sceneLimits.entriesMax),
  facts: list(factSchema, sceneLimits.factsMax),
});
export type SceneSeat = Frozen<v.InferOutput<typeof seatSchema>>;

const figureSchema = v.strictObject({
  label: text,
  /** `24 messages`, `3 of 5`. */
  value: text,
  /** The length of its bar, from 0 to 1; `null`: it has none. */
  share: v.nullable(v.pipe(v.number(), v.minValue(0), v.maxValue(1))),
});
export type SceneStatistic = Frozen<v.InferOutput<typeof figureSchema>>;

const paperSchema = v.strictObject({
  /** The newest ones. `colour` is the same for all lines of one person. */
  lines: list(
    v.strictObject({
      place: number,
      name: text,
      colour: number,
      isMarked: v.boolean(),
      number,
      token: number,
      fate: v.picklist(['printed', 'mixed', 'refused']),
    }),
    sceneLimits.paperLinesMax,
  ),
  pages: number,
});
export type ScenePrintout = Frozen<v.InferOutput<typeof paperSchema>>;

export const clusterSceneSchema = v.strictObject({
  /** In the order of the ring. Empty while the roles are secret. */
  seats: list(seatSchema, seatsMax),
  /** Cut links between two seats of one side. */
  cuts: list(v.strictTuple([place, place]), (seatsMax * (seatsMax - 1)) / 2),
  /** Who gave or told what to whom. */
  arrows: list(v.strictObject({ from: place, to: place, text }), seatsMax),
  /** What the numbers in the circles are: `term`. Empty if there are none. */
  eraLabel: text,
  /**
   * The lesson's words for an entry that is final (`committed`), and for its place (`slot`; empty: places have no
   * numbers).
   */
  logLabels: v.nullable(v.strictObject({ final: text, place: text })),
  /** One large sentence, such as who told what to whom. It may be empty. */
  headline: text,
  figures: list(figureSchema, sceneLimits.figuresMax),
  /** The printer's paper. It is drawn in the place of the seats. */
  paper: v.exactOptional(paperSchema),
});
export type ClusterScene = Frozen<v.InferOutput<typeof clusterSceneSchema>>;

/** What a screen needs to show a result again, slowly. */
export const sceneReplaySchema = v.strictObject({
  /** From the beginning of the step, oldest first. `seconds`: how long before the result. */
  earlier: list(
    v.strictObject({ seconds: number, scene: clusterSceneSchema }),
    sceneLimits.earlierMax,
  ),
  /** How often the facilitator has shown it again on all screens. */
  shown: number,
});
export type SceneReplay = Frozen<v.InferOutput<typeof sceneReplaySchema>>;
