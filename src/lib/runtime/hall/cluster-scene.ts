/**
 * The picture of a cluster at one moment, as a few kB of plain data: a ring of seats, and up to two panels. The presenter
 * makes it from the same reports as a result's sentence (build-scene.ts), and every screen draws it in the same way
 * (ui/cluster/scene). Like all texts of a lesson, its texts have mentions in the place of names until a screen gets them.
 */
import * as v from 'valibot';
import type { Frozen } from '#protocols/shared/contract/display/summary.ts';

export const sceneLimits = {
  seatsMax: 10,
  panelsMax: 2,
  /** Of one seat. */
  factsMax: 2,
  remarksMax: 6,
  /** Of a table, a tally or a chart of bars. */
  rowsMax: 5,
  /** In one row of a tally. */
  countedMax: 40,
  /** In one lane of a timeline. */
  spansMax: 12,
  /** Of a diagram of messages: its phases, and the fields that it shows of a message. */
  phasesMax: 8,
  carriedMax: 6,
  /** Of a chain. */
  blocksMax: 5,
  /** The scenes of a step before its result. */
  earlierMax: 4,
  /** Of a lesson's scene as JSON, before it has names. A result and its earlier scenes must fit one frame to the hall. */
  charactersMax: 16_000,
} as const;

const { seatsMax, rowsMax } = sceneLimits;
const list = <S extends v.GenericSchema>(item: S, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));
const text = v.pipe(v.string(), v.maxLength(1_000));
const number = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
/** An index into `seats`. */
const place = v.pipe(number, v.maxValue(seatsMax - 1));
type Of<S extends v.GenericSchema> = Frozen<v.InferOutput<S>>;

/**
 * Each has its own outline and icon, so that none depends on colour. `open`: not final yet. `done`: final, or well.
 * `sent`: a message. `fault`: a lie, a refusal or a wrong answer. `lost`: struck out. `missing`: a place that nothing has filled.
 * `planned`: it has not happened yet.
 */
const stateSchema = v.picklist([
  'plain',
  'open',
  'done',
  'waits',
  'locked',
  'leads',
  'sent',
  'fault',
  'lost',
  'missing',
  'planned',
]);
export type SceneCellState = Of<typeof stateSchema>;

const cellSchema = v.strictObject({
  /** One to three words; it may be empty. */
  text,
  state: stateSchema,
  /** Whether `text` is a value, such as `pizza` or `price = 10`. It then has that value's colour, and is not translated. */
  isValue: v.exactOptional(v.boolean()),
  /** With `done`: its replica takes it for final, but it is forged, or another replica contradicts it. It gets no tick. */
  isWrong: v.exactOptional(v.boolean()),
  /** What stood here before, and is lost. It is struck out. */
  was: v.exactOptional(text),
  /** A small second line, such as a time. */
  note: v.exactOptional(text),
  /** Whether the result is about it. No cell is marked while a step runs. */
  isMarked: v.exactOptional(v.boolean()),
});
/** The one building block of all pictures: an entry, a vote, an answer, a stretch of time. */
export type SceneCell = Of<typeof cellSchema>;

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
  /** A fault that it has put on its links: a delay, or a cut of all of them in one direction. */
  links: v.nullable(v.picklist(['slow', 'mute', 'deaf'])),
  /** What else is special about it, in a word or two: `slow disk`, `no seat`. */
  remarks: list(text, sceneLimits.remarksMax),
  /** Seats with different numbers cannot reach each other. In a scene with a `distance`, they are only far apart. */
  side: place,
  /** Whether the sentence names it. */
  isMarked: v.boolean(),
  /** What it or its client says, in speech bubbles: `waits for pizza`. */
  facts: list(cellSchema, sceneLimits.factsMax),
});
export type SceneSeat = Of<typeof seatSchema>;

const tableSchema = v.strictObject({
  type: v.literal('table'),
  title: text,
  /** What its states mean: `committed`. */
  key: list(cellSchema, 3),
  rows: list(
    v.strictObject({
      label: text,
      /** By seat; `null`: it has nothing here. */
      cells: list(v.nullable(cellSchema), seatsMax),
      /** Whether its cells should be equal, and are not. */
      isConflict: v.boolean(),
    }),
    rowsMax,
  ),
});
/** What each seat has: logs, stores, votes. */
export type SceneTable = Of<typeof tableSchema>;

const tallySchema = v.strictObject({
  type: v.literal('tally'),
  title: text,
  rows: list(
    v.strictObject({
      label: text,
      cells: list(cellSchema, sceneLimits.countedMax),
      /** A line after so many cells, with its word: `majority`. */
      quorum: v.exactOptional(v.strictObject({ count: number, label: text })),
    }),
    rowsMax,
  ),
});
/** Things that one can count: votes up to a quorum, the entries of a log that fills. */
export type SceneTally = Of<typeof tallySchema>;

const timelineSchema = v.strictObject({
  type: v.literal('timeline'),
  title: text,
  /** What the spans without words mean. */
  key: v.exactOptional(list(cellSchema, 3)),
  lengthMs: v.pipe(number, v.minValue(1)),
  lanes: list(
    v.strictObject({
      label: text,
      /** Oldest first, within `lengthMs`. One without a length is an event. */
      spans: list(
        v.strictObject({
          fromMs: number,
          toMs: number,
          cell: cellSchema,
          /** It has not ended: `toMs` is only the moment of the picture. */
          isOngoing: v.exactOptional(v.boolean()),
        }),
        sceneLimits.spansMax,
      ),
    }),
    seatsMax,
  ),
});
/** What happened when: leaders, pauses, waits. */
export type SceneTimeline = Of<typeof timelineSchema>;

const barsSchema = v.strictObject({
  type: v.literal('bars'),
  title: text,
  bars: list(
    v.strictObject({
      label: text,
      /** With its unit: `0.9 s`. */
      amount: text,
      /** Its length, from 0 to 1. */
      share: v.pipe(v.number(), v.minValue(0), v.maxValue(1)),
      state: stateSchema,
    }),
    rowsMax,
  ),
});
/** Amounts on one scale. */
export type SceneBars = Of<typeof barsSchema>;

const flag = v.exactOptional(v.literal(true));

const flowSchema = v.strictObject({
  type: v.literal('flow'),
  /** Whether a client has a lane before those of the seats. */
  hasClient: v.boolean(),
  /** By seat: a word under its name, or none. */
  roles: list(text, seatsMax),
  /** It keeps room for this many phases, so that it does not move while it grows. */
  columns: v.pipe(number, v.maxValue(sceneLimits.phasesMax)),
  phases: list(
    v.strictObject({
      /** Of its messages. */
      name: text,
      /** Whether the sentence is about it. */
      isNew: v.boolean(),
      /** `null` is the client. `isLost`: its receiver has not got it. */
      arrows: list(
        v.strictObject({
          from: v.nullable(place),
          to: v.nullable(place),
          isLost: flag,
          isRefusal: flag,
          isFaint: flag,
        }),
        seatsMax * seatsMax,
      ),
    }),
    sceneLimits.phasesMax,
  ),
  /** The name of a new message, and its content. */
  carrier: text,
  carries: list(cellSchema, sceneLimits.carriedMax),
  /** What each seat has after the last phase. */
  rows: list(
    v.strictObject({ label: text, cells: list(v.nullable(cellSchema), seatsMax) }),
    rowsMax,
  ),
});
/** Who sent which message to whom, phase by phase, as papers draw it. */
export type SceneFlow = Of<typeof flowSchema>;

const chainSchema = v.strictObject({
  type: v.literal('chain'),
  /** Oldest first. `link`: the label of its arrow to the block before it. */
  blocks: list(
    v.strictObject({ label: text, cell: cellSchema, link: text }),
    sceneLimits.blocksMax,
  ),
});
/** One branch of a block tree. */
export type SceneChain = Of<typeof chainSchema>;

const builtInPanelSchemas = [
  flowSchema,
  chainSchema,
  tableSchema,
  tallySchema,
  timelineSchema,
  barsSchema,
] as const;

/** The panels of features, by their `type`. Each feature adds its own with `declare module`, beside the panel's schema. */
// oxlint-disable-next-line typescript/no-empty-object-type -- features add the members
export interface FeaturePanels {}

/** The bounded parts from which a feature builds the schema of its panel. */
export const sceneSchemaParts = { list, text, number, cellSchema };

export type ScenePanel =
  | Of<(typeof builtInPanelSchemas)[number]>
  | FeaturePanels[keyof FeaturePanels];

const ringSchema = v.strictObject({
  /** In the order of the ring. Empty while the roles are secret. */
  seats: list(seatSchema, seatsMax),
  /** Without it, the panels have the whole picture. */
  hasRing: v.boolean(),
  /** Whether the seats have yet to be split, or moved, into their sides. */
  areSidesPlanned: v.exactOptional(v.boolean()),
  /** Cut links between two seats of one side. */
  cuts: list(v.strictTuple([place, place]), (seatsMax * (seatsMax - 1)) / 2),
  /** Who gave or told what to whom. */
  arrows: list(v.strictObject({ from: place, to: place, cell: cellSchema }), seatsMax),
  /** The names of the places of side 0 and side 1, and how far apart they are: `0.4 s`. */
  distance: v.nullable(v.strictObject({ sites: v.strictTuple([text, text]), label: text })),
  /** What the numbers in the circles are: `term`. Empty if there are none. */
  eraLabel: text,
  /** A sentence above the picture. A lesson leaves it empty, since its slide has the sentence. */
  headline: text,
});
export type ClusterScene = Of<typeof ringSchema> & { readonly panels: readonly ScenePanel[] };

/** The schema of a scene with the built-in panels and these. It refuses a panel of any other `type`. */
export function sceneSchemaWith<const Schemas extends v.VariantOptions<'type'>>(
  featurePanelSchemas: Schemas,
) {
  const panelSchema = v.variant('type', [...builtInPanelSchemas, ...featurePanelSchemas]);
  return v.strictObject({
    ...ringSchema.entries,
    panels: list(panelSchema, sceneLimits.panelsMax),
  });
}

export const emptyScene: ClusterScene = {
  seats: [],
  hasRing: true,
  cuts: [],
  arrows: [],
  distance: null,
  eraLabel: '',
  headline: '',
  panels: [],
};
