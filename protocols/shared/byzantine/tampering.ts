/**
 * Lies that tamper with messages without forging a signature. They know no protocol, and recognise signed parts by their
 * shape. They show whether a handler trusts an unsigned field, or confuses a message's sender with its signer.
 */
import type { BehaviourKind, Lie } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isAggregate } from '#protocols/shared/kit/signatures/aggregate.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  isSigned,
  isSignedRequest,
  notYetSigned,
} from '#protocols/shared/kit/signatures/signed.ts';
import { markMalformed, editSends, send, victimsOf } from './edits.ts';
import { isSend } from './liar.ts';
import { genericLie } from './lie-ids.ts';

/** How many earlier values of each field a liar keeps. */
const valuesPerFieldMax = 4;
/** How many messages the liar may relay for each of its own. Without a limit, two liars would relay for ever. */
const relaysPerSend = 2;

/** The lies that tamper with messages, which every protocol with signatures offers. */
export function tamperingLies<M, S, N>(): readonly BehaviourKind<M, S, N>[] {
  return untypedTamperingLies as readonly unknown[] as readonly BehaviourKind<M, S, N>[];
}

const untypedTamperingLies: readonly BehaviourKind<unknown, unknown, unknown>[] = [
  {
    id: genericLie.tamperUnsigned,
    attacks: 'identity',
    title: 'Change the parts of messages that nobody signed',
    waitsFor: 'message',
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? 'Receivers refuse what does not match the signatures. The rest counts as the word of one replica.'
        : 'More liars than the protocol tolerates: the others may wait in vain, or be misled.',
    convictedBy: [],
    begin: (behaviour, liar) => {
      const forger = new FieldMutator();
      let sentCount = 0;
      const edit = editSends<unknown, unknown>(victimsOf(behaviour, liar), (message, to) => {
        // Send the changed copy first, in case the receiver keeps only the first. Half the time, omit the original.
        const nextMutation = send(to, forger.nextMutation(message));
        return sentCount++ % 2 === 0 ? [...nextMutation, ...send(to, message)] : nextMutation;
      });
      return (event, step) => {
        if (event.type === 'receive') forger.remember(event.message);
        return edit(event, step);
      };
    },
  },
  {
    id: genericLie.relayOthers,
    attacks: 'identity',
    title: 'Pass on the messages of others as your own',
    waitsFor: 'message',
    forecast: () =>
      'A statement counts once, for its signer. A changed copy does not harm the replica that signed it.',
    convictedBy: [],
    begin: (behaviour, liar) => {
      const forger = new FieldMutator();
      let sentCount = 0;
      return relayCopies(liar.self, victimsOf(behaviour, liar), (message) => {
        forger.remember(message);
        return sentCount++ % 2 === 0 ? message : forger.nextMutation(message);
      });
    },
  },
  {
    id: genericLie.signCopies,
    attacks: 'identity',
    title: 'Copy the statements of others, and sign them yourself',
    waitsFor: 'message',
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? 'A copy counts as one vote of the liar, or is refused. It may contradict what the liar signed before.'
        : 'More liars than the protocol tolerates: their copies can complete a quorum for anything.',
    convictedBy: 'E1 E2 E3 E4 E5 E6 E7 E8 E9 E10 E11 E13 E14 E15 E17'.split(' '),
    begin: (behaviour, liar) =>
      relayCopies(liar.self, victimsOf(behaviour, liar), (message) =>
        withSigner(liar.self, message),
      ),
  },
];

/** Follows the protocol, and also sends the victims a copy of what it receives from others. */
function relayCopies(
  self: ReplicaId,
  victims: readonly ReplicaId[],
  copyOf: (message: unknown) => unknown,
): Lie<unknown, unknown> {
  let relaysLeft = relaysPerSend;
  return (event, step) => {
    const effects = step(event);
    if (effects.some(isSend)) relaysLeft = relaysPerSend;
    if (event.type !== 'receive' || event.from === self || relaysLeft === 0) return effects;
    relaysLeft--;
    return [...send(victims, copyOf(event.message)), ...effects];
  };
}

/** A copy of `value` whose outermost statements name `self` as signer, but keep the original signers' shares. */
function withSigner(self: ReplicaId, value: unknown): unknown {
  if (!isObject(value) || isSignedRequest(value) || isAggregate(value)) return value;
  if (isSigned(value)) return { ...value, signer: self, signature: notYetSigned };
  if (Array.isArray(value)) return value.map((item: unknown) => withSigner(self, item));
  const fields = Object.entries(value).map(([name, part]) => [name, withSigner(self, part)]);
  return Object.fromEntries(fields);
}

/** A field of a message, or an item of a list in it, that can be replaced without breaking a signature. */
interface MutablePart {
  /** The path of the field. Values with the same path can replace each other. */
  readonly path: string;
  readonly value: unknown;
  /** Returns a copy of the whole message, with this part replaced by `value`. */
  readonly replaceWith: (value: unknown) => unknown;
}

/** Makes copies of messages that differ in one part. It compares values by content, so that replays are deterministic. */
class FieldMutator {
  /** The values that each field had in recent messages, by the path of the field. */
  readonly #valuesByField = new Map<string, unknown[]>();
  /** How many mutated copies have been made of each message type. */
  readonly #copyCounts = new Map<unknown, number>();

  remember(message: unknown): void {
    for (const { path, value } of mutablePartsOf(message)) {
      const seen = this.#valuesByField.get(path) ?? [];
      if (seen.some((other) => isSame(other, value))) continue;
      this.#valuesByField.set(path, [...seen, value].slice(-valuesPerFieldMax));
    }
  }

  /** A copy of `message` with one field changed. The next copy of this type changes the next field. */
  nextMutation(message: unknown): unknown {
    const { type } = message as { readonly type: unknown };
    const copyCount = this.#copyCounts.get(type) ?? 0;
    this.#copyCounts.set(type, copyCount + 1);
    const choices = mutablePartsOf(message)
      .map((part) => ({ part, others: this.#alternativesFor(part) }))
      .filter(({ others }) => others.length > 0);
    this.remember(message);
    const choice = choices[copyCount % choices.length];
    if (!choice) return message;
    const { part, others } = choice;
    // The message's type may no longer match its fields, so other lies must not try to read it.
    return markMalformed(
      part.replaceWith(others[Math.floor(copyCount / choices.length) % others.length]) as object,
    );
  }

  #alternativesFor({ path, value }: MutablePart): unknown[] {
    const earlier = this.#valuesByField.get(path) ?? [];
    return [...nearbyValues(value), ...earlier].filter((other) => !isSame(other, value));
  }
}

/** Values of the same type that differ slightly from `value`. */
function nearbyValues(value: unknown): unknown[] {
  if (typeof value === 'boolean') return [!value];
  if (typeof value === 'number') return [value + 1, Math.max(0, value - 1), 0, value + 1_000];
  if (!Array.isArray(value) || value.length === 0) return [];
  const [first, ...rest] = value as unknown[];
  const repeated = value.map(() => first);
  return rest.length === 0 ? [[], [first, first]] : [[], rest, repeated, value.toReversed()];
}

/** Lists the replaceable parts of a message. Its `type` is one: it can become another type with the same fields. */
function mutablePartsOf(message: unknown): MutablePart[] {
  const { type, ...fields } = message as { readonly type: string };
  const path = `type of ${Object.keys(fields).toSorted().join(' ')}`;
  return [
    ...nestedPartsOf({
      path: type,
      value: fields,
      replaceWith: (other) => ({ type, ...(other as object) }),
    }),
    { path, value: type, replaceWith: (other) => ({ ...fields, type: other }) },
  ];
}

/** The replaceable parts inside `parent`. It enters only the last item of a list, and never a signed value. */
function nestedPartsOf(parent: MutablePart): MutablePart[] {
  const { path, value } = parent;
  if (!isObject(value)) return [];
  if (isSigned(value) || isSignedRequest(value) || isAggregate(value)) return [];
  const parts: MutablePart[] = Array.isArray(value)
    ? value.slice(-1).map((last: unknown) => ({
        path: `${path}[]`,
        value: last,
        replaceWith: (other) => parent.replaceWith(value.with(-1, other)),
      }))
    : Object.entries(value).map(([field, inner]) => ({
        path: `${path}.${field}`,
        value: inner,
        replaceWith: (other) => parent.replaceWith({ ...value, [field]: other }),
      }));
  return parts.flatMap((part) => [part, ...nestedPartsOf(part)]);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
