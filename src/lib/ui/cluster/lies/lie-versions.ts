/** Describes which version of a lie each replica received, based on the liar's own report or on the evidence. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { BatchSummary } from '#protocols/shared/contract/display/summary.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { LieReport, LieReportMessage } from '#runtime/tab/worker-messages.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import { proposalText } from '#ui/cluster/model/events/proposal-index.ts';
import { colouredValueIn } from '#ui/cluster/model/value-labels.ts';
import type { DisputedSlot } from './disputed-slot.ts';

/** One version of what a liar said about a subject. An equivocating replica sends several. */
export interface LieVersion {
  /** The version in words: `lunch = rice`, `no command`, `something else`. */
  readonly text: string;
  /** Whether `text` is a command or a value, which is never translated. */
  readonly isVerbatim: boolean;
  /** The value from which `filteredValueColour` picks the colour: `rice`. Absent unless `text` is a command. */
  readonly value?: string;
  /** The replicas that received this version, as far as this screen knows. One replica may receive several versions. */
  readonly to: readonly ReplicaId[];
}

type Words = Omit<LieVersion, 'to'>;

const plain = (text: string): Words => ({ text, isVerbatim: false });

const verbatim = (text: string, value: string | null): Words =>
  value === null ? { text, isVerbatim: true } : { text, isVerbatim: true, value };

export function wordsForBatch(batch: BatchSummary): Words {
  const text = proposalText(batch);
  return text === '' ? plain('no command') : verbatim(text, colouredValueIn(batch));
}

/** The text of a version without the key that everybody writes: `soup` for `lunch = soup`. Call it after the filter. */
export function briefTextOf({ text, isVerbatim }: Words): string {
  const prefix = `${lunchKey} = `;
  return isVerbatim && text.startsWith(prefix) ? text.slice(prefix.length) : text;
}

/** Groups the other replicas by the write of `liar` that they have executed in the disputed slot. */
export function loggedVersionsOf(
  outcomes: DisputedSlot['outcomes'],
  liar: ReplicaId,
): readonly LieVersion[] {
  const versions = new Map<string, LieVersion>();
  for (const [id, outcome] of Object.entries(outcomes)) {
    if (id === liar || outcome.type !== 'executed' || outcome.entry.writer !== liar) continue;
    const words = wordsForBatch(outcome.entry.batch);
    const to = [...(versions.get(words.text)?.to ?? []), id as ReplicaId];
    versions.set(words.text, { ...words, to });
  }
  return [...versions.values()];
}

/**
 * Groups a lie's receivers by the version that they got. Replicas that got nothing come last. Empty if the lie changed
 * only incoming messages.
 * @param liar is never listed as a receiver, although replicas of some protocols send to themselves
 */
export function reportedVersionsOf(told: LieReport, liar: ReplicaId): readonly LieVersion[] {
  const report = aboutFirstPlace(told);
  const versions = new Map<string, LieVersion>();
  const add = (words: Words, receivers: readonly ReplicaId[]): void => {
    const to = [...new Set([...(versions.get(words.text)?.to ?? []), ...receivers])];
    if (to.length > 0) versions.set(words.text, { ...words, to });
  };
  const others = ({ with: ids }: LieReportMessage) => ids.filter((id) => id !== liar);
  for (const message of report.sent) add(wordsForSent(message, report), others(message));
  const reached = report.sent.flatMap(others);
  for (const message of report.instead) {
    const leftOut = others(message).filter((id) => !reached.includes(id));
    add(plain(`no ${message.name}`), leftOut);
  }
  return [...versions.values()];
}

/** Keeps only the messages about the first slot, because a leader may propose for two slots in one step. */
function aboutFirstPlace(report: LieReport): LieReport {
  const about = report.sent.find(({ subject }) => subject)?.subject?.about;
  if (about === undefined) return report;
  const isAboutIt = ({ subject }: LieReportMessage): boolean => subject?.about === about;
  return {
    ...report,
    sent: report.sent.filter(isAboutIt),
    instead: report.instead.filter(isAboutIt),
  };
}

function wordsForSent(message: LieReportMessage, { sent, instead }: LieReport): Words {
  const { carries, subject, name, description } = message;
  if (carries) return wordsForBatch(carries);
  const alike = [...instead, ...sent].filter((other) => other.name === name);
  if (alike.some((other) => other.carries?.command)) return plain('no command');
  const isFirst = isSame(alike[0]?.description, description);
  if (subject) return plain(`${isFirst ? 'a' : 'another'} ${subject.act}`);
  return plain(isFirst ? name : `another ${name}`);
}

/**
 * One version for each signed statement. The receivers of a proposal are known from traces. For a vote, the screen only
 * knows which replicas hold the whole evidence.
 */
export function provenVersionsOf({ statements, holders }: ConvictionView): readonly LieVersion[] {
  return statements.map(({ kind, subject, value, colouredValue, receivers }, i) => {
    const to = subject?.act === 'proposal' ? receivers : holders;
    const other = statements.length > 1 ? statements[1 - i] : undefined;
    // Two different statements may have the same label: blocks without a command differ only in their digests.
    const isRepeat = i > 0 && value === other?.value && kind === other.kind;
    if (value !== null && !isRepeat) {
      return { ...(colouredValue === null ? plain(value) : verbatim(value, colouredValue)), to };
    }
    if (other?.value) return { ...plain('something else'), to };
    const noun = subject?.act ?? kind.toLowerCase().replace('-', ' ');
    return { ...plain(`${isRepeat ? 'another' : 'a'} ${noun}`), to };
  });
}
