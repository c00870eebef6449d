/** What a person has typed and ticked for one open message, and the acts that follow from it. */
import * as v from 'valibot';
import { lieWordSchema } from '#protocols/shared/checking/behaviour.ts';
import { deskActLimits, type FieldPath } from '#protocols/shared/checking/desk-act.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { notYetSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { signersInBitmap } from '#protocols/shared/kit/signatures/aggregate.ts';
import {
  digestedContentOf,
  isContainer,
  isRequest,
  previewEdit,
  type Change,
  type Editor,
} from '#runtime/desk/edit.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';
import type { DeskCommand, RowView } from '#runtime/tab/desk-view.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { LieVersion } from '#ui/cluster/lies/told/lie-versions.ts';
import { batchLabelOf, type DigestMeaning } from '#ui/cluster/message/message-text.ts';

export type Version = 'original' | 'edited';
/** Who gets which version. */
export type Receivers = Readonly<Record<Version, readonly ReplicaId[]>>;

export interface Draft {
  /** At most one for each path. A word is as typed, with any spaces around it. */
  readonly changes: readonly Change[];
  /** The versions whose receivers the person has chosen. The others follow the defaults. */
  readonly chosen: Partial<Receivers>;
  /** The number of the last delivery before the person prepared this edit; `null` if they have not. */
  readonly preparedAfter: number | null;
}

export interface OpenedMessage {
  readonly id: string;
  readonly message: unknown;
}

/** What the draft would send. */
export interface Preview {
  /** Why it cannot be sent, as a sentence; empty if it can. */
  readonly error: string;
  /** The digest of the proposal, if the changes make it another. */
  readonly digest: { readonly before: string; readonly after: string } | null;
  /** Whether the person's key signs a new statement. */
  readonly isSigned: boolean;
  /** Whether the original has a statement of the person too. */
  readonly wasSigned: boolean;
  /** The other replicas in whose names the edit has statements that they have not signed. */
  readonly forged: readonly ReplicaId[];
}

/** The search for a word's place looks at this many items of each list. */
const itemsSearchedMax = 16;

export const emptyDraft: Draft = { changes: [], chosen: {}, preparedAfter: null };

export const changeAt = ({ changes }: Draft, path: FieldPath): Change | undefined =>
  changes.find((change) => isSame(change.path, path));

/** `draft` with `change` in place of any other at `path`. `null` restores the field. */
export function withChange(draft: Draft, path: FieldPath, change: Change | null): Draft {
  const others = draft.changes.filter((one) => !isSame(one.path, path));
  return { ...draft, changes: change ? [...others, change] : others };
}

const changesOf = ({ changes }: Draft): Change[] =>
  changes.map((one) => (one.type === 'word' ? { ...one, value: one.value.trim() } : one));

/** Where a typed word goes: to the first request outside all statements, or else into an empty batch. */
export function wordPathOf(opened: OpenedMessage, editor: Editor): FieldPath | null {
  const places = [...placesIn(opened.message, [])];
  const fits = (path: FieldPath): boolean =>
    previewEdit(opened, [{ type: 'word', path, value: 'word' }], editor).ok;
  return (
    [...places.filter(({ isEmpty }) => !isEmpty), ...places].find(({ path }) => fits(path))?.path ??
    null
  );
}

function* placesIn(
  value: unknown,
  path: FieldPath,
): Generator<{ readonly path: FieldPath; readonly isEmpty: boolean }> {
  if (!isContainer(value) || 'body' in value) return;
  if (isRequest(value)) yield { path, isEmpty: false };
  else if (!Array.isArray(value)) {
    for (const [name, part] of Object.entries(value)) yield* placesIn(part, [...path, name]);
  } else if (value.length === 0) yield { path: [...path, 0], isEmpty: true };
  else {
    for (const [i, item] of value.slice(0, itemsSearchedMax).entries())
      yield* placesIn(item, [...path, i]);
  }
}

export function previewOf(opened: OpenedMessage, draft: Draft, editor: Editor): Preview {
  const changes = changesOf(draft);
  const before = signatureClaimsIn(opened.message);
  const wasSigned = before.statements.some(({ signer }) => signer === editor.self);
  const unchanged = { error: '', digest: null, isSigned: false, wasSigned, forged: [] };
  if (changes.length === 0) return unchanged;
  const error = problemOf(changes);
  if (error) return { ...unchanged, error };
  const result = previewEdit(opened, changes, editor);
  if (!result.ok) return { ...unchanged, error: result.error };
  const after = signatureClaimsIn(result.value);
  const signers = [
    ...after.statements
      .filter((statement) => statement.signature !== notYetSigned)
      .filter((statement) => !before.statements.some((one) => isSame(one, statement)))
      .map(({ signer }) => signer),
    ...after.aggregates
      .filter((aggregate) => !before.aggregates.some((one) => isSame(one, aggregate)))
      .flatMap((aggregate) => signersInBitmap(aggregate.signers, editor.voters)),
  ];
  const [was, is] = [opened.message, result.value].map(
    (one) => digestedContentOf(one, editor)?.digest,
  );
  return {
    ...unchanged,
    digest: was && is && was !== is ? { before: was, after: is } : null,
    isSigned: after.statements.some(({ signature }) => signature === notYetSigned),
    forged: [...new Set(signers)].filter((signer) => signer !== editor.self),
  };
}

/** The limits of an act, which are not those of a message. */
function problemOf(changes: readonly Change[]): string {
  if (changes.length > deskActLimits.changesMax)
    return `One edit can change at most ${deskActLimits.changesMax} fields.`;
  if (changes.some((one) => one.type === 'number' && !Number.isSafeInteger(one.value)))
    return 'Type a whole number.';
  if (changes.some((one) => one.type === 'word' && !v.is(lieWordSchema, one.value)))
    return 'This word cannot be sent.';
  return '';
}

/** Says what the person's key does for an edit. */
export function signingText(
  { isSigned, wasSigned, forged }: Preview,
  { signed, title, accountability }: Editor['protocol'],
  nameOf: (id: ReplicaId) => string,
): string {
  if (forged.length > 0) return `Your key cannot sign for ${formatShortList(forged.map(nameOf))}.`;
  if (!signed) return `${title} signs nothing, so nobody can prove a lie.`;
  if (!isSigned) return 'No signature covers this change.';
  const risk = accountability ? ' That can convict you.' : '';
  return `Your key signs ${wasSigned ? 'both' : 'the edit'}.${risk}`;
}

/** A name for each version: its word, where the words tell them apart. The edit has none until something is changed. */
export function draftLabelsOf(
  draft: Draft,
  { carries }: RowView,
  digests: readonly DigestMeaning[],
): Record<Version, Omit<LieVersion, 'to'> | null> {
  const changes = changesOf(draft);
  const [word] = changes.flatMap((change) => {
    const { type } = change;
    if (type === 'word') return { text: change.value, isVerbatim: true, value: change.value };
    const batch = type === 'digest' && digests.find((one) => one.digest === change.value)?.batch;
    return batch ? batchLabelOf(batch) : [];
  });
  return {
    original: carries?.command ? batchLabelOf(carries) : { text: 'original', isVerbatim: false },
    edited: changes.length === 0 ? null : (word ?? { text: 'edit', isVerbatim: false }),
  };
}

/**
 * `row` with its receivers in roster order, from the one after `self`. So the last is never the next leader of a rotation.
 * If that one alone got an edit, the others' votes could overtake it, and nobody would see both versions.
 */
export function withReceiversInTurn(
  row: RowView,
  { self, voters }: Omit<Editor, 'protocol'>,
): RowView {
  const own = voters.indexOf(self);
  const turns = [...voters.slice(own + 1), ...voters.slice(0, own + 1)];
  const sorted = (ids: readonly ReplicaId[]): ReplicaId[] =>
    ids.toSorted((a, b) => turns.indexOf(a) - turns.indexOf(b));
  return { ...row, peers: sorted(row.peers), heldFor: sorted(row.heldFor) };
}

/**
 * Who gets which version. Until the person chooses, the last receiver of an outgoing message gets the edit, and all
 * others for whom it is held get the original. A copy of an incoming message goes to nobody.
 */
export function tickedReceiversOf({ changes, chosen }: Draft, row: RowView): Receivers {
  const isOutgoing = row.direction === 'out';
  const held = isOutgoing ? row.heldFor : [];
  const usual = held.length > 0 || !isOutgoing ? held : row.peers;
  const spare = usual.filter((one) => !chosen.original?.includes(one));
  const last = (spare.length > 0 ? spare : usual).slice(-1);
  const edited = changes.length === 0 ? [] : (chosen.edited ?? last);
  return { original: chosen.original ?? held.filter((one) => !edited.includes(one)), edited };
}

/** The acts that send the versions. The true message to its true receivers is no edit, and so no lie. */
export function sendCommandsOf(draft: Draft, row: RowView): DeskCommand[] {
  const { id } = row;
  const { original, edited } = tickedReceiversOf(draft, row);
  const trueReceivers = row.direction === 'out' ? row.peers : [];
  if (edited.length > 0) return [{ type: 'send', id, changes: changesOf(draft), original, edited }];
  if (original.some((one) => !trueReceivers.includes(one)))
    return [{ type: 'send', id, changes: [], original, edited }];
  const held = original.filter((one) => row.heldFor.includes(one));
  const passed = original.filter((one) => !held.includes(one));
  return [
    { type: 'deliver', ids: [id], to: held } as const,
    { type: 'repeat', ids: [id], to: passed } as const,
  ].filter(({ to }) => to.length > 0);
}

/** The act that edits the next message of this kind. Each of `peers` that does not get the edit gets the original. */
export function prepareCommandOf(
  draft: Draft,
  row: RowView,
  peers: readonly ReplicaId[],
): DeskCommand {
  const receivers = tickedReceiversOf(draft, row);
  const { edited } = receivers;
  const original = peers.filter((one) => !edited.includes(one) || receivers.original.includes(one));
  return { type: 'prepare', id: row.id, changes: changesOf(draft), original, edited };
}
