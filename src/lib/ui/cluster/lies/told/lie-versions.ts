/**
 * Who was told what: the versions of a lie, each with its receivers. The liar's own report, the replicas' logs and a proof
 * (`model/events/evidence-views.ts`) all yield this model, and the ring, the headline, the wall and the inspector show it.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { BatchSummary } from '#protocols/shared/contract/display/summary.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { LieReport, LieReportMessage } from '#runtime/tab/worker-messages.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { proposalText } from '#ui/cluster/model/events/proposal-index.ts';
import { colouredValueIn } from '#ui/cluster/model/value-labels.ts';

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
  /** Set if the liar sent nothing to these replicas, and `text` names what they miss: `no COMMIT`. */
  readonly isWithheld?: true;
}

type Words = Omit<LieVersion, 'to'>;

export const plainWords = (text: string): Words => ({ text, isVerbatim: false });

export function wordsForBatch(batch: BatchSummary): Words {
  const text = proposalText(batch);
  const value = colouredValueIn(batch);
  if (text === '') return plainWords('no command');
  return value === null ? { text, isVerbatim: true } : { text, isVerbatim: true, value };
}

/** The text of a version without the key that everybody writes: `soup` for `lunch = soup`. Call it after the filter. */
export function briefTextOf({ text, isVerbatim }: Words): string {
  const prefix = `${lunchKey} = `;
  return isVerbatim && text.startsWith(prefix) ? text.slice(prefix.length) : text;
}

export const sentAmong = (versions: readonly LieVersion[]): readonly LieVersion[] =>
  versions.filter(({ isWithheld }) => !isWithheld);

/** Joins the versions that have the same words, and leaves out those without a receiver. */
export function groupVersions(told: readonly LieVersion[]): readonly LieVersion[] {
  const versions = new Map<string, LieVersion>();
  for (const version of told) {
    const to = [...new Set([...(versions.get(version.text)?.to ?? []), ...version.to])];
    if (to.length > 0) versions.set(version.text, { ...version, to });
  }
  return [...versions.values()];
}

/** `Ana told Ben “x = 1”, and told Dan “x = 2”.` Empty unless there are two versions. */
export function describeEquivocation(
  liar: ReplicaId,
  versions: readonly LieVersion[],
  nameOf: (id: ReplicaId) => string,
): string {
  const [first, second] = versions.map(({ text, to }) =>
    to.length > 0 ? `told ${formatShortList(to.map(nameOf))} “${text}”` : `signed “${text}”`,
  );
  return second ? `${nameOf(liar)} ${first}, and ${second}.` : '';
}

/**
 * Groups a lie's receivers by the version that they got. Replicas that got nothing come last. Empty if the lie changed
 * only incoming messages.
 * @param liar is never listed as a receiver, although replicas of some protocols send to themselves
 */
export function reportedVersionsOf(told: LieReport, liar: ReplicaId): readonly LieVersion[] {
  const report = aboutFirstPlace(told);
  const sent = report.sent.map((message) => ({
    ...wordsForSent(message, report),
    to: message.with.filter((id) => id !== liar),
  }));
  const reached = [liar, ...sent.flatMap(({ to }) => to)];
  const withheld = report.instead.map((message) => ({
    ...plainWords(`no ${message.name}`),
    to: message.with.filter((id) => !reached.includes(id)),
    isWithheld: true as const,
  }));
  return groupVersions([...sent, ...withheld]);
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
  if (alike.some((other) => other.carries?.command)) return plainWords('no command');
  const isFirst = isSame(alike[0]?.description, description);
  if (subject) return plainWords(`${isFirst ? 'a' : 'another'} ${subject.act}`);
  return plainWords(isFirst ? name : `another ${name}`);
}
