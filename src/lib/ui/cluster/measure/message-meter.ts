/**
 * Measures the recent messages per decision from the replicas' own counters. Counters arrive at different times, so a
 * measurement starts at a quiet moment, when every message had been counted. If the room is never quiet, it starts some
 * seconds ago, and messages in flight at its start and end cause a small error.
 */
import type { MessageCountSpec } from '#protocols/shared/contract/display/counts.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import type { MessageTotals } from '#runtime/host/trace/message-tally.ts';

/** Messages of one kind between replicas. */
export interface MessageKindCount {
  readonly title: string;
  readonly count: number;
}

/** The last leader's change of an epoch, beside the cost of a decision in that epoch. */
export interface LeaderChangeCost {
  /** The protocol and the size of the cluster: `PBFT, n = 7`. */
  readonly title: string;
  /** The term or view in which the new leader began: `view 3`. */
  readonly era: string;
  readonly all: number;
  /** The count for each type of message that was sent. */
  readonly kinds: readonly MessageKindCount[];
  /** The number of seats whose counts are left out as implausible. */
  readonly doubtedSeats: number;
  /** The measured messages for one entry, slot or block; `null` before the first. */
  readonly decision: MessageKindCount | null;
  readonly caveat: string | null;
}

/** The recently measured number of messages per decision, and the number that theory predicts. */
export interface MessageCountsView {
  /** The number of replicas in the cluster. */
  readonly n: number;
  /** The unit that messages are counted per, if it is not the decision. */
  readonly per: 'phase' | 'round' | null;
  /** The number of log entries decided during the measurement. The following fields count the messages for them. */
  readonly decisions: number;
  readonly all: number;
  /** The mean number of entries per round of messages (the batch size); 0 before the first round. */
  readonly perRound: number;
  /** The count for each kind of message, in the order in which the protocol sends them. */
  readonly kinds: readonly MessageKindCount[];
  /** The formulas that predict the messages for one entry, split like `kinds`. The most expensive comes first. */
  readonly theory: readonly {
    readonly title: string;
    readonly text: string;
    readonly perKind: readonly number[];
    readonly all: number;
  }[];
  /** The predicted messages per decision of the other protocols, for a cluster of the same size. */
  readonly elsewhere: readonly {
    readonly title: string;
    readonly text: string;
    readonly all: number;
  }[];
  /** Messages since the epoch began that belong to no entry. */
  readonly apart: readonly MessageKindCount[];
  /** `null` if the protocol has no leader to change. */
  readonly leaderChanges: {
    /** The last change of this epoch; `null` before the first. */
    readonly last: LeaderChangeCost | null;
    /** The last changes that this screen saw in earlier epochs with another protocol or size, newest first. */
    readonly earlier: readonly LeaderChangeCost[];
  } | null;
}

/** The minimum number of decisions in a measurement, unless the cluster has made fewer. */
export const measuredDecisionsMin = 100;
/** The minimum duration of a measurement, in ms. In a busy room, an error of 0.1 s is then only 1 %. */
const spanMs = 10_000;
const samplesMax = 64;
/** How late a replica's counts may be, in ms: in a large room they come once a second, and links may be busy. */
const reportDelayMs = 3_000;
/** How often a sample is taken, in ms. */
const sampleMs = 500;

interface Sample {
  readonly at: number;
  readonly decided: number;
  readonly totals: MessageTotals;
}

const nothing: Sample = { at: -Infinity, decided: 0, totals: {} };

export class MessageMeter {
  readonly #counts: MessageCountSpec<unknown>;
  /** The idle time after which all messages have arrived and all replicas have reported their counts, in ms. */
  readonly #quietMs: number;
  #samples: readonly Sample[] = [nothing];
  #now: Sample = nothing;
  #changedAt = 0;

  /** @param flightMs how long a message takes. */
  constructor(counts: MessageCountSpec<unknown>, flightMs: number) {
    this.#counts = counts;
    this.#quietMs = reportDelayMs + 2 * flightMs;
  }

  /** `decided`: the number of decided log entries. `totals`: all messages that the replicas ever sent. */
  addSample(at: number, decided: number, totals: MessageTotals): void {
    if (this.#now === nothing) {
      // A screen that joins late starts from the current totals: it missed what replicas sent before a restart.
      const isLate = decided > measuredDecisionsMin;
      this.#samples = [isLate ? { at, decided, totals } : { ...nothing, at }];
    }
    // A new decision also counts as activity, because it may be reported before the counts of its messages.
    const isQuiet =
      decided === this.#now.decided &&
      this.#ofDecisions(totals) === this.#ofDecisions(this.#now.totals);
    if (!isQuiet) this.#changedAt = at;
    this.#now = { at, decided, totals };
    const last = this.#samples.at(-1) ?? nothing;
    if (decided === last.decided || at - last.at < sampleMs) return;
    const settled = at - this.#changedAt >= this.#quietMs;
    const busy = at - last.at >= spanMs;
    if (settled || busy) this.#samples = [...this.#samples, this.#now].slice(-samplesMax);
  }

  /** The measured and the predicted counts for a cluster of `n` replicas. */
  view(n: number): Omit<MessageCountsView, 'elsewhere' | 'leaderChanges'> {
    const { decided, totals } = this.#now;
    const since = this.#since();
    const decisions = decided - since.decided;
    const sent = (id: string): number => (totals[id] ?? 0) - (since.totals[id] ?? 0);
    const { kinds, overheadKinds, formulas, countedPer: per = null } = this.#counts;
    const all = kinds.reduce((sum, { id }) => sum + sent(id), 0);
    const rounds = n > 1 ? sent(kinds[0]?.id ?? '') / (n - 1) : 0;
    const theory = formulas.map(({ title, text, perDecision }) => {
      const each = perDecision(n);
      const perKind = kinds.map(({ id }) => each[id] ?? 0);
      return { title, text, perKind, all: perKind.reduce((sum, count) => sum + count, 0) };
    });
    return {
      n,
      per,
      decisions,
      all,
      perRound: rounds === 0 ? 0 : decisions / rounds,
      kinds: kinds.map(({ title, id }): MessageKindCount => ({ title, count: sent(id) })),
      theory,
      apart: overheadKinds.map(({ title, id }): MessageKindCount => ({
        title,
        count: totals[id] ?? 0,
      })),
    };
  }

  /** The start of the measurement: the latest sample that is old enough, or else the first sample. */
  #since(): Sample {
    const { at, decided } = this.#now;
    const longAgo = this.#samples.findLast((sample) => {
      return decided - sample.decided >= measuredDecisionsMin && at - sample.at >= spanMs;
    });
    return longAgo ?? this.#samples[0] ?? nothing;
  }

  #ofDecisions(totals: MessageTotals): number {
    return this.#counts.kinds.reduce((sum, { id }) => sum + (totals[id] ?? 0), 0);
  }
}

/** The words for what a protocol decides one by one: entries, slots or blocks. */
export type DecisionLabels = Pick<Terms, 'entry' | 'anEntry' | 'entries' | 'decision'>;

/** The measured counts and what theory predicts. */
type Measurement = Pick<MessageCountsView, 'n' | 'decisions' | 'all' | 'perRound' | 'theory'>;

/** Formats a number of messages per decision: `8.0`, `0.17`. */
export function formatMessageRate(messages: number): string {
  return messages.toFixed(messages > 0 && messages < 1 ? 2 : 1);
}

/** States the measured rate: `Measured: 8.0 messages for each of the last 12 entries.` */
export function describeMeasuredCounts(
  { n, decisions, all }: Measurement,
  labels: DecisionLabels,
): string {
  if (n < 2) return 'One replica alone sends no messages.';
  if (decisions === 0)
    return `Nothing is decided yet: ${labels.decision ? 'give an input' : 'send a command'}.`;
  const each =
    decisions === 1
      ? `the only ${labels.entry}`
      : `each of the last ${decisions} ${labels.entries}`;
  return `Measured: ${formatMessageRate(all / decisions)} messages for ${each}.`;
}

/** Compares the measured counts with theory; empty before anything was measured. */
export function describeTheoryComparison(
  { n, decisions, all, perRound, theory }: Measurement,
  { anEntry, entries, decision }: DecisionLabels,
): string {
  const most = theory[0];
  const least = theory.at(-1);
  if (n < 2 || decisions === 0 || !most || !least) return '';
  const describeFormula = ({ title, text, all }: typeof least) =>
    `for ${anEntry} ${title}: ${`${text} = ${all}`.replaceAll(' ', '\u00a0')}`;
  const same = theory.find((formula) => all === decisions * formula.all);
  if (same) return `As theory predicts ${describeFormula(same)}.`;
  if (all > decisions * most.all) {
    return `Theory predicts ${describeFormula(most)}. More was sent: one is in progress, or ${decision ? 'messages were repeated' : 'a leader has changed'}.`;
  }
  if (perRound >= 1.1 && !decision) {
    return `${formatMessageRate(perRound)} ${entries} on average shared a round of messages, and its cost. Theory predicts ${describeFormula(least)}.`;
  }
  const predictions = [...new Set([describeFormula(least), describeFormula(most)])].join('; ');
  return `Theory predicts ${predictions}. A replica sends fewer messages while it is down, cut off, or behind the others.`;
}
