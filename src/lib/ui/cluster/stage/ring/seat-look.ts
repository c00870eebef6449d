/** What the ring shows of one replica: its circle, and the words of its label. */
import { eraColour, noValueColour } from '#ui/base/kit/graphics/colours.ts';
import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
import { eraOf } from '#ui/cluster/model/consensus-instances.ts';
import type { Face } from '#ui/cluster/model/faces.ts';
import { deviceFaults, liarLabels, seatStatusText } from '#ui/cluster/model/seat-text.ts';
import {
  hasNoNews,
  isCountingVotes,
  isLeading,
  isForked,
  isReplicaDown,
  isSeatAlive,
  type SeatView,
} from '#runtime/cluster/seat-view.ts';
import type { ProtocolUi } from '#ui/cluster/protocols/protocol-ui.ts';
import type { ReplicaLook } from '#ui/cluster/signs/replica-look.ts';
import type { SignSymbol } from '#ui/cluster/signs/symbols.ts';
import { fittingFaceWordOf, wordRadiusMin } from './face-words.ts';

export interface StatusWord {
  readonly text: string;
  /** The word's colour. `grey` means that this screen lacks information; `unknown` is the warning colour. */
  readonly tone: 'plain' | 'strong' | 'grey' | 'unknown' | 'fail';
}

/** Simplified labels for the ring, used on walls and in lessons. With them, message dots are unlabelled. */
export interface RingWording {
  /** Whether replicas and messages show their term or view. */
  readonly hasEras: boolean;
  readonly statusOf: (seat: SeatView) => StatusWord;
}

export interface LookContext {
  readonly screen: ProtocolUi;
  /** The radius of the replica's circle, in em. */
  readonly radius: number;
  /** The replica's copy of the store; absent if it has none, or has not reported it. */
  readonly face?: Face | undefined;
  /** The words of all faces on the stage. */
  readonly words?: readonly string[] | undefined;
  /** The word of the write that plays, if the replica has it in its log and has not executed it. */
  readonly pending?: { readonly word: string; readonly colour: string } | undefined;
  /** The term or view of most replicas. Any other stands out. */
  readonly usualEra?: number | undefined;
  /** Whether the face shows a disputed slot. The present term or view would seem to be that slot's, so it is left out. */
  readonly isInSlot?: boolean | undefined;
  /** The initials to show in the circle instead of the word, term or view. */
  readonly initials?: string | undefined;
  /** Whether a tag beside the circle says "you". Otherwise the initials are marked, which covers much of the face. */
  readonly hasYouTag?: boolean | undefined;
  readonly isCutOff?: boolean | undefined;
  readonly wording?: RingWording | undefined;
  readonly isWall?: boolean | undefined;
}

/** The maximum digits of a term or view that fit into a replica's circle. Longer numbers are abbreviated. */
const eraDigitsMax = 5;
/** The smallest radius, in em, at which a word fits above the number in the circle. */
const captionRadiusMin = 2.1;
/** The smallest radius, in em, at which an ordinary term or view stands below a face. */
const eraRadiusMin = 3;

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

/** The term or view that most of the live `seats` report; the later one in a tie. */
export function usualEraOf(seats: readonly SeatView[]): number | undefined {
  const eras = seats.flatMap((seat) =>
    seat.summary && isSeatAlive(seat) ? eraOf(seat.summary) : [],
  );
  const countOf = (era: number): number => eras.filter((other) => other === era).length;
  return [...new Set(eras)].sort((a, b) => countOf(b) - countOf(a) || b - a)[0];
}

type Inside = Pick<
  ReplicaLook,
  'fill' | 'isFaded' | 'caption' | 'isCaptionVerbatim' | 'text' | 'isWord' | 'era' | 'pending'
>;

/** The inside of a circle in a protocol without a store: its round or phase. */
function eraInsideOf(seat: SeatView, context: LookContext): Inside {
  const { screen, radius, initials, wording, isWall } = context;
  const { terms } = screen;
  const { summary } = seat;
  const hasEras = wording?.hasEras ?? true;
  const era = hasEras ? eraTextOf(seat, screen) : '';
  const text = initials ?? era;
  const hasCaption =
    initials === undefined &&
    summary !== null &&
    era !== '' &&
    radius >= captionRadiusMin &&
    textWidthOf(terms.era) < 1.65 * radius;
  return {
    fill: hasEras ? eraColour(summary && eraOf(summary), terms.firstEra) : 'var(--term-0)',
    caption: hasCaption ? terms.era : undefined,
    text: isWall && textWidthOf(text) > 2 * radius ? '' : text,
  };
}

/** The term or view below a face. It is left out of a small circle, unless it stands out. */
function eraTagOf(seat: SeatView, context: LookContext): ReplicaLook['era'] {
  const { screen, radius, usualEra, wording, initials } = context;
  const { summary } = seat;
  const number = (wording?.hasEras ?? true) ? eraTextOf(seat, screen) : '';
  if (!summary || number === '' || isReplicaDown(seat)) return undefined;
  const isOdd = summary.role === 'candidate' || eraOf(summary) !== usualEra;
  if (!isOdd && radius < eraRadiusMin) return undefined;
  const named = `${screen.terms.era} ${number}`;
  return {
    text: initials === undefined && textWidthOf(named) < 2 * radius ? named : number,
    colour: isOdd ? eraColour(eraOf(summary), screen.terms.firstEra) : undefined,
  };
}

/** Says that a replica has no word in the disputed slot, in a form that fits into its circle. */
function blankCaptionOf(blank: NonNullable<Face['blank']>, radius: number): string {
  if (blank === 'unknown') return '?';
  return blank === 'nothing' || textWidthOf(blank) < 2 * radius ? blank : 'no-op';
}

/** The inside of a circle in a protocol with a store: the last write. */
function faceInsideOf(seat: SeatView, context: LookContext): Inside {
  const { face, words = [], radius, initials, isCutOff, isWall } = context;
  if (!face) return { fill: noValueColour, text: initials ?? '?' };
  const { key, word, colour: fill, isBehind } = face;
  const isFaded = isBehind || isCutOff || !isSeatAlive(seat) || hasNoNews(seat);
  const common = { fill, isFaded, era: context.isInSlot ? undefined : eraTagOf(seat, context) };
  if (initials !== undefined) {
    return { ...common, text: isWall && textWidthOf(initials) > 2 * radius ? '' : initials };
  }
  if (radius < wordRadiusMin) return common;
  if (face.blank) return { ...common, caption: blankCaptionOf(face.blank, radius) };
  const pending = context.pending && {
    text: `${fittingFaceWordOf(context.pending.word, [], radius)}?`,
    colour: context.pending.colour,
  };
  if (key === null && word === null) return { ...common, pending, caption: 'empty' };
  return {
    ...common,
    pending,
    caption: key === null ? undefined : fittingFaceWordOf(key, [], 0.8 * radius),
    isCaptionVerbatim: true,
    text: word === null ? '–' : fittingFaceWordOf(word, words, radius),
    isWord: true,
  };
}

export function replicaLookOf(seat: SeatView, context: LookContext): ReplicaLook {
  const { screen, face, initials, hasYouTag, isCutOff, isWall } = context;
  const { summary } = seat;
  const isDown = isReplicaDown(seat);
  const isCandidate = !isDown && summary?.role === 'candidate';
  const symbol = conditionSymbolOf(seat);
  // A symbol never replaces a face, which a crash does not change, or initials, which alone identify the replica.
  const isSymbolInside = isDown && initials === undefined && !face;
  const trouble = deviceFaults(seat).length > 0 ? 'warning' : undefined;
  return {
    ...(screen.instances ? eraInsideOf(seat, context) : faceInsideOf(seat, context)),
    role: isLeading(seat) ? 'leader' : isCandidate ? 'candidate' : undefined,
    state: isDown ? 'down' : hasNoNews(seat) ? 'unknown' : undefined,
    isForked: isForked(seat),
    liar: seat.liar,
    isMine: seat.mine && initials !== undefined && !isWall && !hasYouTag,
    symbol: isSymbolInside ? symbol : undefined,
    badge: isSymbolInside ? undefined : (symbol ?? trouble),
    alarm: summary?.assumptionBroken ? 'warning' : isCutOff ? 'cut' : undefined,
  };
}

export interface StatusContext extends Pick<
  LookContext,
  'screen' | 'face' | 'isCutOff' | 'wording'
> {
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
  const { screen, face, wording, isCutOff, isStill } = context;
  const cut: StatusWord[] = isCutOff ? [{ text: 'cut off', tone: 'fail' }] : [];
  const isBehind = face?.isBehind && isSeatAlive(seat) && !isCutOff;
  const behind: StatusWord[] = isBehind ? [{ text: 'behind', tone: 'grey' }] : [];
  if (wording) return [wording.statusOf(seat), ...cut, ...behind].filter(({ text }) => text !== '');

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
  const words = [...liar, ...cut, ...activity, ...faults, ...behind, ...counts];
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
