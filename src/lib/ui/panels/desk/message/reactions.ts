/** Puts into words what the receivers did with the messages that a person has sent. All of it is their own claim. */
import type { AnyOutline } from '#protocols/registry.ts';
import type { Rationale } from '#protocols/shared/contract/display/events.ts';
import { messageSummarySchema } from '#protocols/shared/contract/display/summary.ts';
import { joinNames, sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isReplicaDown } from '#runtime/cluster/seat-view.ts';
import type { InputRefusal } from '#runtime/host/trace/receipts.ts';
import type { DeskView, RowView } from '#runtime/tab/desk-view.ts';
import { withoutRuleIds } from '#ui/base/kit/text/rule-ids.ts';
import type { LieVersion } from '#ui/cluster/lies/told/lie-versions.ts';
import { unreachedFrom } from '#ui/cluster/lies/told/told-lies.ts';
import { capitalized } from '#ui/base/kit/text/names.ts';
import { batchLabelOf } from '#ui/cluster/message/message-text.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import type { DeskPanelActions, DeskPanelView } from '../desk-panel-view.ts';

type Delivery = DeskView['deliveries'][number];
type MessageReceipt = NonNullable<Delivery['receipt']>;

export interface Outcome {
  readonly verdict: 'accepted' | 'refused' | 'unchanged' | 'unknown';
  /** The reason and the consequences, in sentences; empty if there are none. */
  readonly text: string;
  /** The id of the rule behind a refusal, such as `R2`. */
  readonly rule: string | null;
  readonly rationale: Rationale | null;
}

/** The equal outcome of one version at one or more receivers. */
export interface Reaction extends Outcome {
  readonly to: readonly ReplicaId[];
  readonly version: Omit<LieVersion, 'to'>;
}

export interface ReactionContext
  extends Pick<DeskPanelActions, 'moderate'>, Pick<DeskPanelView, 'self' | 'seats'> {
  readonly protocol: Pick<AnyOutline, 'events' | 'terms'>;
  readonly nameOf: (id: ReplicaId) => string;
}

/** Older reactions give way, so that the newest stay in sight. */
const reactionsMax = 8;
const refusalPattern = /(Refused|Ignored|Withheld|RuledOut)$/;

const inputRefusals: Readonly<Record<InputRefusal, Omit<Outcome, 'verdict'>>> = {
  signature: {
    text: 'A signature is invalid, so its protocol never saw the message.',
    rule: 'K9',
    rationale: {
      lesson: 'trust-nobody',
      text: 'A signature fits one statement and one key. You can name another replica as the signer, or change what it has signed, but only its own key can make a signature that fits. Rule K9: the signature proves the signer, never a field of the message.',
    },
  },
  overload: { text: 'It had too many signatures to check at once.', rule: null, rationale: null },
  length: { text: 'A command is longer than this room allows.', rule: null, rationale: null },
};

/** Words for the reasons that the list of events leaves out, because a late message has them too. */
const quietReasons: Readonly<Partial<Record<string, (era: string) => string>>> = {
  'other-view': (era) => `It is in another ${era}.`,
  'view-changing': (era) => `It is changing to another ${era}.`,
  voted: (era) => `It has voted in that ${era} already, or has given it up.`,
};

/**
 * The reactions to `row` and to its edits, oldest first.
 * @param preparedAfter with a delivery's number, also those to later messages of the row's kind
 */
export function reactionsTo(
  row: RowView,
  desk: Pick<DeskView, 'rows' | 'deliveries'>,
  context: ReactionContext,
  preparedAfter: number | null = null,
): readonly Reaction[] {
  const rowOf = (id: string): RowView | undefined => desk.rows.find((one) => one.id === id);
  const groups = new Map<string, Reaction>();
  for (const delivery of desk.deliveries) {
    const { number, baseId, sentId, to, receipt } = delivery;
    const isPrepared = number > (preparedAfter ?? Infinity) && rowOf(baseId)?.kind === row.kind;
    if (baseId !== row.id && sentId !== row.id && !isPrepared) continue;
    const version = versionOf(delivery, rowOf(baseId), rowOf(sentId));
    const outcome = outcomeOf(receipt, to, context);
    const key = JSON.stringify([version, outcome]);
    const receivers = [...new Set([...(groups.get(key)?.to ?? []), to])];
    groups.delete(key);
    groups.set(key, { ...outcome, version, to: receivers });
  }
  return [...groups.values()].slice(-reactionsMax);
}

/** Names a version by its word, unless the original has the same. */
function versionOf(
  { baseId, sentId }: Delivery,
  base: RowView | undefined,
  sent: RowView | undefined,
): Reaction['version'] {
  const [was, is] = [base, sent].map((one) => one?.carries?.command && batchLabelOf(one.carries));
  const isOriginal = baseId === sentId;
  if (is && (isOriginal || is.text !== was?.text)) return is;
  if (isOriginal) return { text: 'the message', isVerbatim: false };
  return { text: base?.direction === 'in' ? 'your copy' : 'the edit', isVerbatim: false };
}

function outcomeOf(
  receipt: MessageReceipt | null,
  who: ReplicaId,
  context: ReactionContext,
): Outcome {
  const noReason = { rule: null, rationale: null };
  if (!receipt) return { verdict: 'unknown', text: silenceText(who, context), ...noReason };
  if (receipt.refusal) return { verdict: 'refused', ...inputRefusals[receipt.refusal] };
  const { protocol, moderate } = context;
  const { events, terms } = protocol;
  const nameOf = (id: ReplicaId): string => (id === who ? 'it' : context.nameOf(id));
  const notes = receipt.notes.map((untrusted) => {
    const note = moderate(events.schema, untrusted, who);
    const line = events.describe(note, { who, nameOf, waited: '' });
    return { note, line, isRefusal: refusalPattern.test(events.kindOf(note)) };
  });
  const sentences = notes.flatMap(({ note, line, isRefusal }) => {
    if (!line) return isRefusal ? quietReasonOf(note, terms.era) : [];
    if (!isRefusal && line.tone !== 'warning' && line.tone !== 'fault') return [];
    return `${capitalized(withoutRuleIds(line.text))}.`;
  });
  // The receiver may have invented the names of its answers (T6).
  const sent = receipt.sent.map((name) => moderate(messageSummarySchema.entries.name, name, who));
  const text = [...new Set(sentences), ...deedsOf({ ...receipt, sent })].join(' ');
  const refusal = notes.find(({ isRefusal }) => isRefusal);
  if (!refusal) {
    const isChanged = receipt.isChanged || receipt.executed > 0;
    return { verdict: isChanged ? 'accepted' : 'unchanged', text, ...noReason };
  }
  return { verdict: 'refused', text, ...events.explain(refusal.note) };
}

/** Says why `receiver` cannot answer now; empty if it can, as far as this screen knows. */
function silenceText(receiver: ReplicaId, { self, seats }: ReactionContext): string {
  const seat = seats.find(({ id }) => id === receiver);
  if (seat && isReplicaDown(seat)) return 'It is down.';
  if (seat?.condition === 'paused') return 'It is paused.';
  return unreachedFrom(self, seats).includes(receiver) ? 'It is out of reach.' : '';
}

function quietReasonOf(note: unknown, era: string): string[] {
  const { reason } = note as { readonly reason?: unknown };
  if (typeof reason !== 'string') return [];
  return [quietReasons[reason]?.(era) ?? `Its reason: ${reason.replaceAll('-', ' ')}.`];
}

function deedsOf({ sent, executed, lastExecuted }: MessageReceipt): string[] {
  const last = lastExecuted && `“${sanitizeInline(batchLabelOf(lastExecuted).text)}”`;
  const deeds = [
    ...(last ? [`executed ${executed > 1 ? `${executed} commands, up to ${last}` : last}`] : []),
    ...(sent.length > 0 ? [`sent ${joinNames(sent)}`] : []),
  ];
  return deeds.length > 0 ? [`Then ${deeds.join(', and ')}.`] : [];
}

/** The conviction of `self` that rests on a statement of this kind about one of these digests, if there is one. */
export function convictionOver(
  { kind, digests }: { readonly kind: string; readonly digests: readonly string[] },
  self: ReplicaId,
  convictions: readonly ConvictionView[],
): ConvictionView | undefined {
  return convictions.find(
    ({ accused, statements }) =>
      accused === self &&
      statements.some(
        (one) => one.kind === kind && one.subject && digests.includes(one.subject.digest),
      ),
  );
}
