/** The messages between the print clients and the print server. They carry no free text, so they need no moderation. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import type { ActivityMessage } from '#runtime/room/activity.ts';
import { allowedSenders } from '#runtime/room/guard/message-rule.ts';
import { ttlMsMax } from '#features/printer/program/lock-encoding.ts';
import { linesPerPage, paperLinesMax } from '#features/printer/program/paper.ts';

export const printingLimits = {
  /** The board shows at most `believersMax` bars of `spansMax` spans each, covering the last `barMs`. */
  believersMax: 6,
  spansMax: 4,
  barMs: 40_000,
} as const;

const list = <S extends v.GenericSchema>(item: S, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));
type Of<S extends v.GenericSchema> = DeepReadonly<v.InferOutput<S>>;

/** The ways to keep pages from mixing: none, the lock, or the lock plus a check of fencing tokens (LK10). */
export const printerGuards = ['none', 'lock', 'fencing'] as const;
export type PrinterGuard = (typeof printerGuards)[number];

/** The printer's part of the room config. */
export const printerConfigSchema = v.strictObject({
  /** The facilitator in whose tab the printer is. */
  tab: replicaIdSchema,
  /** Identifies the printer. A new id starts a new printer with blank paper. */
  id: integerSchema,
  guard: v.picklist(printerGuards),
  /** Whether a waiter adds a random delay (jitter) before it tries to take the lock (LK8). */
  waitsAtRandom: v.boolean(),
});
export type PrinterConfig = Of<typeof printerConfigSchema>;
export type PrinterSwitches = Pick<PrinterConfig, 'guard' | 'waitsAtRandom'>;

const tokenSchema = v.pipe(integerSchema, v.maxValue(10 ** 12));

const lineEntries = {
  number: v.pipe(integerSchema, v.minValue(1), v.maxValue(linesPerPage)),
  token: tokenSchema,
};

const printRequestSchema = v.strictObject({
  /** The sender's epoch. It tells the printer which store issued the tokens (LK11). */
  epoch: integerSchema,
  /** Whether its sender believes that it holds the lock. */
  believes: v.boolean(),
  /** Set while the sender waits: the ms until it takes over the lock, unless the holder renews it (LK5). */
  waitsMs: v.exactOptional(v.pipe(integerSchema, v.maxValue(ttlMsMax))),
  /**
   * The sender's newest lines, with increasing `serial`. Each request repeats them, since a phone that has just woken
   * up may not be connected yet.
   */
  lines: list(v.strictObject({ serial: integerSchema, ...lineEntries }), linesPerPage),
});
/** From a print client to the print server. */
export type PrintRequest = Of<typeof printRequestSchema>;

export const printerPaperSchema = v.strictObject({
  lines: list(
    v.strictObject({
      ...lineEntries,
      from: replicaIdSchema,
      place: integerSchema,
      fate: v.picklist(['printed', 'mixed', 'refused']),
    }),
    paperLinesMax,
  ),
  pages: integerSchema,
  mixedPages: integerSchema,
  refusedLines: integerSchema,
});

const agoSchema = v.pipe(integerSchema, v.maxValue(printingLimits.barMs));

const boardSchema = v.strictObject({
  paper: printerPaperSchema,
  /** When each member believed that it held the lock, as [from, until] in ms ago. An `until` of 0 means still now. */
  beliefs: list(
    v.strictObject({
      member: replicaIdSchema,
      spans: list(v.strictTuple([agoSchema, agoSchema]), printingLimits.spansMax),
    }),
    printingLimits.believersMax,
  ),
  /** The seats with a live session. */
  here: list(replicaIdSchema, limits.votersMax),
  /** The member that has waited longest for the lock, its remaining wait, and the number of waiters. */
  waiting: v.nullable(
    v.strictObject({ first: replicaIdSchema, leftMs: integerSchema, count: integerSchema }),
  ),
  /** The latest sender that the printer is ignoring because it sent a token that the lock never issued (LK13). */
  ignored: v.nullable(v.strictObject({ member: replicaIdSchema, token: tokenSchema })),
});
/** The printer's status, which its tab broadcasts to all members. */
export type PrinterStatusBoard = Of<typeof boardSchema>;

export const emptyPrinterBoard: PrinterStatusBoard = {
  paper: { lines: [], pages: 0, mixedPages: 0, refusedLines: 0 },
  beliefs: [],
  here: [],
  waiting: null,
  ignored: null,
};

const { all, facilitators } = allowedSenders;

/**
 * The printer's message types. `printer` is the `id` in the sender's printer config. The rate limits allow for ten
 * lines a second from a client with a fast clock, and four status boards a second.
 */
export const printingMessages = [
  {
    schema: v.strictObject({
      type: v.literal('printRequest'),
      printer: integerSchema,
      request: printRequestSchema,
    }),
    rule: { from: all, kB: 0.6, rate: [30, 18], travels: 'to one' },
  },
  {
    schema: v.strictObject({
      type: v.literal('printerBoard'),
      printer: integerSchema,
      board: boardSchema,
    }),
    rule: { from: facilitators, kB: 8, rate: [10, 80], travels: 'to all' },
  },
] as const;
export type PrintingMessage = ActivityMessage<typeof printingMessages>;

/** What a person does with a print client. */
export type PrintClientCommand =
  | { readonly type: 'print' | 'cancel' | 'wake' }
  /** Pauses the program after its lease check, just before it prints line `line` or a later one (LK12). */
  | { readonly type: 'sleep'; readonly line: number }
  /** Wakes the program at the worst moment: when the next holder is in the middle of a page. */
  | { readonly type: 'wakeOnNextPage' }
  /** Opens this client's session: a key that it keeps renewing to show that it is present. */
  | { readonly type: 'openSession' };
