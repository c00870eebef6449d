/**
 * What a person does at the message desk of one replica, as data. A room names a replica by its id, and a script by
 * its machine's number; `Peer` is the one or the other.
 */
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { lieWordSchema, type Behaviour } from './behaviour.ts';

/** The id of the lie that a person tells by editing messages. No protocol has it on its menu. */
export const deskLieId = 'X2';
/** What a replica declares from its first edit on. */
export const deskLie: Behaviour = { what: deskLieId, to: null, with: [], when: null };

export const deskActLimits = { changesMax: 16, idsMax: 256, kindsMax: 64, depthMax: 16 } as const;

/** Whether a message comes to the replica, or leaves it. */
export type Direction = 'in' | 'out';

/** A kind of message in one direction. `kind` is a message's name, or `Heartbeat`. */
export interface DirectedKind {
  readonly direction: Direction;
  readonly kind: string;
}

/** Leads from a message to one of its parts, through names of fields and indices of lists. */
export type FieldPath = readonly (string | number)[];

/** One change to a message. Free text goes only into `word`, so that moderation covers it (T6). */
export type FieldChange<Peer> = { readonly path: FieldPath } & (
  | { readonly type: 'number'; readonly value: number }
  | { readonly type: 'boolean'; readonly value: boolean }
  | { readonly type: 'digest'; readonly value: string }
  /** Names another replica, for example as the signer. */
  | { readonly type: 'member'; readonly value: Peer }
  /** Replaces a request by `put lunch = value` of the person's own client. Index 0 of an empty list adds it. */
  | { readonly type: 'word'; readonly value: string }
  /** Removes an item from its list, or sets a field to `null`. */
  | { readonly type: 'omit' }
);

/** Two versions of the message in row `id`, and who gets which. A replica may be in both lists. */
export interface MessageEdit<Peer> {
  readonly id: string;
  readonly changes: readonly FieldChange<Peer>[];
  readonly original: readonly Peer[];
  readonly edited: readonly Peer[];
}

export type DeskAct<Peer> =
  /** From now on, holds the messages of these kinds. Those that are held already stay so. */
  | { readonly type: 'stopAt'; readonly kinds: readonly DirectedKind[] }
  /**
   * Lets held messages go on, loses them, or sends copies of any messages to where they went before. With `to`, only
   * these receivers of an outgoing message are affected.
   */
  | {
      readonly type: 'deliver' | 'drop' | 'repeat';
      readonly ids: readonly string[];
      readonly to?: readonly Peer[];
    }
  /** Sends both versions. A held message stays held for the receivers that get neither. */
  | ({ readonly type: 'send' } & MessageEdit<Peer>)
  /** Applies the edit to the next outgoing message of the row's kind. Receivers in neither list get nothing. */
  | ({ readonly type: 'prepare' } & MessageEdit<Peer>)
  | { readonly type: 'unprepare' }
  /** Stops at nothing, delivers all that is held, and forgets a prepared edit. */
  | { readonly type: 'clear' };

/** Whether `act` is a lie. All other acts do only what a faulty link can do. */
export const isDeskLie = ({ type }: { readonly type: string }): boolean =>
  type === 'send' || type === 'prepare';

const listOf = <T>(item: v.GenericSchema<unknown, T>, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));

const nameSchema = v.pipe(v.string(), v.maxLength(40), v.regex(/^[\w -]+$/));
export const rowIdSchema: v.GenericSchema<unknown, string> = nameSchema;
export const messageKindSchema: v.GenericSchema<unknown, string> = nameSchema;
export const directionSchema = v.picklist(['in', 'out']);
export const directedKindsSchema: v.GenericSchema<unknown, readonly DirectedKind[]> = listOf(
  v.strictObject({ direction: directionSchema, kind: messageKindSchema }),
  deskActLimits.kindsMax,
);

export function deskActSchemaOf<Peer>(
  peer: v.GenericSchema<unknown, Peer>,
): v.GenericSchema<unknown, DeskAct<Peer>> {
  const peers = listOf(peer, 2 * limits.votersMax);
  const path = listOf(v.union([nameSchema, integerSchema]), deskActLimits.depthMax);
  const change = v.variant('type', [
    v.strictObject({ type: v.literal('number'), path, value: integerSchema }),
    v.strictObject({ type: v.literal('boolean'), path, value: v.boolean() }),
    v.strictObject({ type: v.literal('digest'), path, value: digestSchema }),
    v.strictObject({ type: v.literal('member'), path, value: peer }),
    v.strictObject({ type: v.literal('word'), path, value: lieWordSchema }),
    v.strictObject({ type: v.literal('omit'), path }),
  ]);
  return v.variant('type', [
    v.strictObject({ type: v.literal('stopAt'), kinds: directedKindsSchema }),
    v.strictObject({
      type: v.picklist(['deliver', 'drop', 'repeat']),
      ids: listOf(rowIdSchema, deskActLimits.idsMax),
      to: v.exactOptional(peers),
    }),
    v.strictObject({
      type: v.picklist(['send', 'prepare']),
      id: rowIdSchema,
      changes: listOf(change, deskActLimits.changesMax),
      original: peers,
      edited: peers,
    }),
    v.strictObject({ type: v.picklist(['unprepare', 'clear']) }),
  ]) as v.GenericSchema<unknown, DeskAct<Peer>>;
}

/** `act` with each replica named in another way. */
export function mapPeers<From, To>(act: DeskAct<From>, rename: (peer: From) => To): DeskAct<To> {
  switch (act.type) {
    case 'deliver':
    case 'drop':
    case 'repeat':
      return { type: act.type, ids: act.ids, ...(act.to && { to: act.to.map(rename) }) };
    case 'send':
    case 'prepare':
      return {
        ...act,
        changes: act.changes.map((change) =>
          change.type === 'member' ? { ...change, value: rename(change.value) } : change,
        ),
        original: act.original.map(rename),
        edited: act.edited.map(rename),
      };
    default:
      return act;
  }
}
