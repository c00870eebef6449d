/** The words for what holds on the timeline. */
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { describeCutLinks } from '#ui/cluster/model/link-faults.ts';
import { overlapsPeriod } from './leader-changes.ts';
import type { FaultSpanKind, Span } from './spans.ts';
import type { TimelineEpoch } from './timeline.ts';
import type { Wording } from './wording.ts';

const downTexts: Readonly<Record<string, string>> = {
  halted: 'has halted',
  wiped: 'has lost its disk',
  removed: 'is removed',
};

const isFault = (span: Span): span is Span & { readonly kind: FaultSpanKind } =>
  !['leader', 'noQuorum', 'fork', 'conviction'].includes(span.kind);

/** A tab reports its links one by one. What holds for a shorter time, in ms, is only a step towards another fault. */
export const lastingMsMin = 50;

export const faultsIn = ({ spans }: TimelineEpoch, from: number, to: number): Span[] =>
  spans.filter(
    (span) =>
      isFault(span) && span.to - span.from >= lastingMsMin && overlapsPeriod(span, from, to),
  );

export function describeSpan(span: Span, { nameOf }: Pick<Wording, 'nameOf'>): string {
  const { kind, seats, detail = '', links = [] } = span;
  const who = formatShortList(seats.map(nameOf));
  const texts: Readonly<Record<Span['kind'], string>> = {
    leader: who,
    down: `${who} ${downTexts[detail] ?? 'has crashed'}`,
    paused: `${who} is paused`,
    away: `${who}’s tab is closed or silent`,
    partition: `${who} ${seats.length > 1 ? 'are' : 'is'} cut off`,
    noQuorum: detail
      ? 'No quorum is left'
      : `${who} ${seats.length > 1 ? 'reach' : 'reaches'} no quorum`,
    lie: `${who} lies`,
    cut: describeCutLinks(links, nameOf) ?? '',
    held: `${who} holds messages`,
    stall: `${who}’s tab stalls`,
    slowDisk: `${who} has a ${detail}`,
    slowLinks: `${who}’s links are disturbed`,
    lossyLinks: `${who}’s links lose messages`,
    device: `${who}: ${detail}`,
    stretch: 'Timeouts are stretched',
    freeze: 'The cluster is frozen',
    clockStop: `${who} ${seats.length > 1 ? 'stop' : 'stops'} the clocks`,
    fork: 'The replicas have decided differently',
    conviction: `${who} is convicted`,
  };
  return texts[kind];
}

/** `Rita has crashed; Max lies`; empty without any. */
export function describeFaults(faults: readonly Span[], wording: Pick<Wording, 'nameOf'>): string {
  const texts = [...new Set(faults.map((span) => describeSpan(span, wording)))];
  const more = texts.length > 3 ? [pluralize(texts.length - 3, 'more fault')] : [];
  return [...texts.slice(0, 3), ...more].join('; ');
}
