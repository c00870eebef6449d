/** What the ring shows of one replica: its circle, and the words of its label. */
import { eraColour } from '#ui/base/kit/graphics/colours.ts';
import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
import { eraOf } from '#ui/cluster/model/consensus-instances.ts';
import { deviceFaults, liarLabels, seatStatusText } from '#ui/cluster/model/seat-text.ts';
import {
  hasNoNews,
  isCountingVotes,
  isLeading,
  isReplicaDown,
  type SeatView,
} from '#ui/cluster/model/seat-view.ts';
import type { ProtocolUi } from '#ui/cluster/protocols/protocol-ui.ts';
import type { ReplicaLook } from '#ui/cluster/signs/replica-look.ts';
import type { SignSymbol } from '#ui/cluster/signs/symbols.ts';

export interface StatusWord {
  readonly text: string;
  /** The word's colour. `grey` means that this screen lacks information; `unknown` is the warning colour. */
  readonly tone: 'plain' | 'strong' | 'grey' | 'unknown' | 'fail';
}

/** Simplified labels for the ring, used on walls and in lessons. With them, message dots are unlabelled. */
export interface RingWording {
  /** Whether each replica shows the number and colour of its term or view. */
  readonly hasEras: boolean;
  readonly statusOf: (seat: SeatView) => StatusWord;
}

export interface LookContext {
  readonly screen: ProtocolUi;
  /** The radius of the replica's circle, in em. */
  readonly radius: number;
  /** The initials to show in the circle instead of the term or view. */
  readonly initials?: string | undefined;
  readonly isCutOff?: boolean | undefined;
  readonly wording?: RingWording | undefined;
  readonly isWall?: boolean | undefined;
}

/** The maximum digits of a term or view that fit into a replica's circle. Longer numbers are abbreviated. */
const eraDigitsMax = 5;
/** The smallest radius, in em, at which a word fits above the number in the circle. */
const captionRadiusMin = 2.1;

function conditionSymbolOf(seat: SeatView): SignSymbol | undefined {
  const { condition } = seat;
  if (condition === 'running' || condition === 'unknown') return undefined;
  // While the room is played by hand, the count of queued messages replaces the freeze symbol.
  return condition === 'frozen' && seat.waiting !== undefined ? undefined : condition;
}

/** The term or view number for the circle; empty if there is none to show. */
function eraTextOf({ summary }: SeatView, { terms }: ProtocolUi): string {
  if (!summary) return '?';
  const era = `${eraOf(summary)}`;
  if (!/\d/.test(terms.eraLabel(eraOf(summary)))) return '';
  return era.length > eraDigitsMax ? `…${era.slice(-3)}` : era;
}

export function replicaLookOf(seat: SeatView, context: LookContext): ReplicaLook {
  const { screen, radius, initials, isCutOff, wording, isWall } = context;
  const { terms } = screen;
  const { summary } = seat;
  const isDown = isReplicaDown(seat);
  const hasEras = wording?.hasEras ?? true;
  const era = hasEras ? eraTextOf(seat, screen) : '';
  const text = initials ?? era;
  const isCandidate = !isDown && summary?.role === 'candidate';
  const hasCaption =
    initials === undefined &&
    summary !== null &&
    era !== '' &&
    radius >= captionRadiusMin &&
    textWidthOf(terms.era) < 1.65 * radius;
  const symbol = conditionSymbolOf(seat);
  // A symbol never replaces initials, because nothing else identifies a replica without a label.
  const isSymbolInside = isDown && initials === undefined;
  const trouble =
    seat.heardLaterMs > 0 ? 'late' : deviceFaults(seat).length > 0 ? 'warning' : undefined;
  return {
    fill: hasEras ? eraColour(summary && eraOf(summary), terms.firstEra) : 'var(--term-0)',
    role: isLeading(seat) ? 'leader' : isCandidate ? 'candidate' : undefined,
    state: isDown ? 'down' : hasNoNews(seat) ? 'unknown' : undefined,
    liar: seat.liar,
    caption: hasCaption ? terms.era : undefined,
    text: isWall && textWidthOf(text) > 2 * radius ? '' : text,
    isMine: seat.mine && initials !== undefined && !isWall,
    symbol: isSymbolInside ? symbol : undefined,
    badge: isSymbolInside ? undefined : (symbol ?? trouble),
    alarm: summary?.assumptionBroken ? 'warning' : isCutOff ? 'cut' : undefined,
  };
}

export interface StatusContext extends Pick<LookContext, 'screen' | 'isCutOff' | 'wording'> {
  readonly quorum: number;
  /** Whether the picture is paused. Only then can people read vote counts, which change several times a second. */
  readonly isStill?: boolean | undefined;
  /** Whether the ring is so large that a plain follower gets no status. */
  readonly isCrowd?: boolean | undefined;
}

/** The words for a healthy replica's activity; empty for a plain follower. */
function activityOf(seat: SeatView, status: string, context: StatusContext): readonly StatusWord[] {
  const { screen, quorum } = context;
  const { summary } = seat;
  const tone = isLeading(seat) ? 'strong' : 'plain';
  // In a protocol without a log, roles never change, so the label shows the replica's value instead.
  const value = summary?.instances && screen.progress(summary)?.brief;
  if (value) return seat.liar ? [] : [{ text: value, tone }];
  if (summary && isCountingVotes(summary) && seat.condition === 'running') {
    const votes = Math.min(summary.votes.length, quorum);
    return [status, `${votes} of ${quorum}`].map((text) => ({ text, tone }));
  }
  return status === screen.terms.roles.follower ? [] : [{ text: status, tone }];
}

/** The words of a replica's status label, most important first. */
export function statusWordsOf(seat: SeatView, context: StatusContext): readonly StatusWord[] {
  const { screen, wording, isCutOff, isStill } = context;
  const cut: StatusWord[] = isCutOff ? [{ text: 'cut off', tone: 'fail' }] : [];
  if (wording) return [wording.statusOf(seat), ...cut].filter(({ text }) => text !== '');

  const status = seatStatusText(seat, screen.terms);
  const liar: StatusWord[] = seat.liar ? [{ text: liarLabels[seat.liar], tone: 'fail' }] : [];
  const faults = deviceFaults(seat).map(({ name }): StatusWord => ({
    text: name,
    tone: 'unknown',
  }));
  const { summary, condition } = seat;
  const isUp = condition === 'running' || condition === 'frozen';
  if (!isUp || seat.stale || seat.slow || summary?.assumptionBroken) {
    const isGrey =
      !isReplicaDown(seat) && !seat.slow && (hasNoNews(seat) || condition === 'starting');
    return [...liar, { text: status, tone: isGrey ? 'grey' : 'unknown' }, ...cut, ...faults];
  }
  const activity = activityOf(seat, status, context);
  const count = isStill && summary && !summary.instances && screen.progress(summary)?.brief;
  const counts: StatusWord[] = count ? [{ text: count, tone: 'plain' }] : [];
  const words = [...liar, ...cut, ...activity, ...faults, ...counts];
  return words.length > 0 || context.isCrowd ? words : [{ text: status, tone: 'plain' }];
}

/** As many leading `words` as fit into `lines` of `width` em. If none fits, the first one without its duration. */
export function fittingWordsOf(
  words: readonly StatusWord[],
  width: number,
  lines: number,
): readonly StatusWord[] {
  // Count each extra line as 75% of the width, because wrapping leaves unused space.
  const room = width * (1 + 0.75 * (lines - 1));
  const textOf = (count: number) =>
    words
      .slice(0, count)
      .map(({ text }) => text)
      .join(', ');
  const fitting = words.filter((_, i) => 0.93 * textWidthOf(textOf(i + 1)) <= room);
  if (fitting.length > 0) return fitting;
  return words
    .slice(0, 1)
    .map(({ text, tone }) => ({ text: text.replace(/( for|:) \d.*/, ''), tone }));
}

/** The padding of the pill around one's own name, in em. */
const pillWidth = 1;

/** The longest form of the name of `seat` that fits into `width` em: whole, its first word, or its initials. */
export function fittingNameOf(
  { name, mine }: Pick<SeatView, 'name' | 'mine'>,
  { names, initials }: { readonly names: readonly string[]; readonly initials: string },
  width: number,
): string {
  const firstWordOf = (text: string): string => text.split(' ')[0] ?? '';
  const first = firstWordOf(name);
  const isFirstDistinct = names.filter((other) => firstWordOf(other) === first).length === 1;
  const forms = isFirstDistinct ? [name, first] : [name];
  const choices = mine ? [...forms.map((form) => `${form} · you`), ...forms] : forms;
  const room = width - (mine ? pillWidth : 0) + 0.01;
  return choices.find((choice) => textWidthOf(choice) <= room) ?? (mine ? 'you' : initials);
}
