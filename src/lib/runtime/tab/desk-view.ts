/**
 * What a screen gets of a message desk, in a room and in the simulator. Only the open message is whole. The schema tells
 * a room's screen where the untrusted text is, and checks a view that comes from another tab.
 */
import * as v from 'valibot';
import {
  directedKindsSchema,
  directionSchema,
  messageKindSchema,
  rowIdSchema,
} from '#protocols/shared/checking/desk-act.ts';
import {
  batchSummarySchema,
  commandsSummarySchema,
  messageSummarySchema,
  type DeepReadonly,
} from '#protocols/shared/contract/display/summary.ts';
import { untrustedText } from '#protocols/shared/contract/display/untrusted-text.ts';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { RoomDeskCommand } from '#runtime/controls/actions.ts';
import { receiptSchema } from '#runtime/host/trace/receipts.ts';
import { messageDescriptionSchema } from './message-description.ts';

const rowViewSchema = v.strictObject({
  id: rowIdSchema,
  direction: directionSchema,
  /** A message's kind; `requests` for commands of a client, and `operation` for an order of the replica's own person. */
  kind: messageKindSchema,
  /** `null` for requests and operations. */
  summary: v.nullable(messageSummarySchema),
  description: messageDescriptionSchema,
  /** The commands that it carries, or that its digest stands for. */
  carries: v.nullable(batchSummarySchema),
  isRoutine: v.boolean(),
  /** Its sender, or all its receivers. */
  peers: v.array(replicaIdSchema),
  /** Those of `peers` for which the desk holds it, and for which it has dropped it. */
  heldFor: v.array(replicaIdSchema),
  droppedFor: v.array(replicaIdSchema),
  count: integerSchema,
  /** `waiting`: time is frozen, so it has not arrived yet. `held`: a person keeps it back. */
  state: v.picklist(['waiting', 'held', 'passed', 'edited', 'dropped', 'refused']),
  /** What a person can do with it. `edit` stands for the acts `send` and `prepare`. */
  acts: v.array(v.picklist(['deliver', 'drop', 'repeat', 'hold', 'release', 'edit'])),
});
export type RowView = DeepReadonly<v.InferOutput<typeof rowViewSchema>>;

/** A plain freeze lets nothing reach the replica. */
export const actsInPlainFreeze = ({ direction, acts }: RowView): RowView['acts'] =>
  direction === 'in' ? acts.filter((act) => act === 'edit') : acts;

const knownDigestSchema = v.strictObject({
  digest: digestSchema,
  /** What it stands for; `null` if no listed message has that. */
  batch: v.nullable(commandsSummarySchema),
  /** The newest listed message that names it, and who sent that. */
  kind: messageKindSchema,
  from: replicaIdSchema,
});
export type KnownDigest = DeepReadonly<v.InferOutput<typeof knownDigestSchema>>;

export const deskViewSchema = v.strictObject({
  /** Waiting and held rows, oldest first; then all others, newest first. */
  rows: v.array(rowViewSchema),
  /** How many waiting messages `rows` leaves out. */
  waitingOmitted: integerSchema,
  /** The message of the open row. It fits the protocol's schema, and its text has no tags yet. */
  opened: v.nullable(v.strictObject({ id: rowIdSchema, message: v.unknown() })),
  /** The newest first. */
  digests: v.array(knownDigestSchema),
  /** See `Delivery`. The notes of a receipt fit the protocol's schema, and their text has no tags yet. */
  deliveries: v.array(
    v.strictObject({
      number: integerSchema,
      baseId: rowIdSchema,
      sentId: rowIdSchema,
      to: replicaIdSchema,
      receipt: v.nullable(receiptSchema),
    }),
  ),
  stopAt: directedKindsSchema,
  preparedFor: v.nullable(messageKindSchema),
  lost: integerSchema,
  /** See `RowAct`. */
  lastAct: v.nullable(
    v.strictObject({
      act: v.picklist(['deliver', 'drop', 'repeat']),
      id: rowIdSchema,
      peers: v.array(replicaIdSchema),
      times: integerSchema,
    }),
  ),
  problem: untrustedText('words', v.string()),
  /** The replica's timers while its clock stands still, the next one first. Empty while it runs. */
  timers: v.array(
    v.strictObject({ name: untrustedText('words', v.string()), leftTicks: v.number() }),
  ),
});
export type DeskView = DeepReadonly<v.InferOutput<typeof deskViewSchema>>;

/** All that a person can press at a desk. */
export type DeskCommand =
  | RoomDeskCommand
  /** Keeps waiting messages back when time goes on, or ends that. Only the simulator's network can do it. */
  | { readonly type: 'hold' | 'release'; readonly ids: readonly string[] };

/** A screen has a desk open, so the replica lists its messages. */
export interface DeskWatch {
  /** The id of the row whose whole message the screen wants. */
  readonly opened: string | null;
  /** Set while the screen shows the desk of another replica. This one then sends no view. */
  readonly isHidden?: true;
}
