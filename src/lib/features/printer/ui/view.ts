/** The view models and texts of the printer's screens, both in a room and in the simulation. */
import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { linesPerPage } from '#features/printer/program/paper.ts';
import {
  isLockHolderOf,
  lockStateOf,
  printerLockKey,
  sessionKey,
} from '#features/printer/program/lock-encoding.ts';
import type { WatchEvent } from '#protocols/shared/programs/watch.ts';
import type { ScenePrintout } from '#features/printer/panel-schema.ts';
import type { PrintClientView } from '#features/printer/device/print-client.ts';
import type {
  PrintClientCommand,
  PrinterStatusBoard,
  PrinterGuard,
} from '#features/printer/device/messages.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { personColour } from '#ui/base/kit/graphics/colours.ts';

export interface PrinterUsers {
  /** The members with a seat, in ring order. */
  readonly seats: readonly MemberId[];
  /** Everybody who may hold the lock. */
  readonly all: readonly MemberId[];
  readonly nameOf: (id: MemberId) => string;
}

export interface PrintClientActions {
  perform(command: PrintClientCommand): void;
  setRate(rate: ClockRate): void;
}

export const printerGuardLabels: Readonly<Record<PrinterGuard, { title: string; text: string }>> = {
  none: { title: 'No lock', text: 'Everybody prints at any time.' },
  lock: { title: 'Lock', text: 'Only the holder of the lock prints. The printer trusts it.' },
  fencing: {
    title: 'Lock and fencing',
    text: 'The printer refuses a ticket below the highest that it has seen.',
  },
};

/** A number for `personColour` that is the same on all screens. Up to nine seats all have different colours. */
function colourNumberOf({ seats }: PrinterUsers, id: MemberId): number {
  return seats.includes(id) ? seats.indexOf(id) : parseInt(id.slice(-2), 16);
}

export const userColourOf = (people: PrinterUsers, id: MemberId): string =>
  personColour(colourNumberOf(people, id));

export const scenePaperOf = (
  { paper }: PrinterStatusBoard,
  people: PrinterUsers,
): ScenePrintout => ({
  type: 'paper',
  pages: paper.pages,
  lines: paper.lines.map(({ from, ...line }) => ({
    ...line,
    name: people.nameOf(from),
    colour: colourNumberOf(people, from),
  })),
});

function holderName({ all, nameOf }: PrinterUsers, holder: string): string {
  const member = all.find((id) => isLockHolderOf(id, holder));
  return member ? nameOf(member) : 'Somebody who has left';
}

/** What the print client's program knows of the lock. */
function describeLock({ lock }: PrintClientView, people: PrinterUsers): string {
  if (!lock) return '';
  const { state, unchangedMs } = lock;
  if (state.type === 'free') return 'The lock is free.';
  const who =
    state.type === 'held'
      ? `${holderName(people, state.holder)} holds the lock`
      : 'Somebody has overwritten the lock';
  return `${who}; unchanged for ${Math.floor(unchangedMs / 1_000)}\u00a0s.`;
}

/** The headline of a print client's panel, and the detail line below it. */
export function describePrintClient(
  printClient: PrintClientView,
  people: PrinterUsers,
): readonly [string, string] {
  const { phase, line, sleepState, isPaused } = printClient;
  const ticket = line.token > 0 ? `You hold the printer: ticket ${line.token}` : 'You print';
  if (isPaused)
    return ['Your device is paused', 'Its program stands still, and its clock runs on.'];
  if (sleepState === 'asleep') {
    const checked = line.token > 0 ? 'has checked its lease, and ' : '';
    return ['You are asleep', `Your program ${checked}prints line ${line.number} when it wakes.`];
  }
  switch (phase) {
    case 'printing':
      return [ticket, `Line ${line.number} of ${linesPerPage}`];
    case 'waiting':
      return ['You wait for the printer', describeLock(printClient, people)];
    case 'renewing':
      return [
        'You wait for a renewal',
        `Your lease ran out after line ${line.number}. If nobody has taken the lock, your page goes on.`,
      ];
    case 'lost':
      return [
        'Your lease has ended',
        line.number > 0
          ? `Your program noticed it after line ${line.number}.`
          : 'The answers came too late for your clock. So your program gives the lock back.',
      ];
    case 'done':
      return ['Your page is sent', describeLock(printClient, people)];
    case 'idle':
      return ['One printer for all', describeLock(printClient, people)];
  }
}

/** The warning that the store is too full for this client's keys; empty if there is room. */
export function describeLackOfRoom({ lacksRoomFor }: PrintClientView): string {
  if (!lacksRoomFor) return '';
  const key = lacksRoomFor === 'lock' ? 'the lock' : 'your session';
  return `The store has no room for ${key}. Delete a key that you have written, and your program goes on.`;
}

export function describeTimeToLive({ short, full }: PrintClientView['ttl']): string {
  const [soon, late] = [short, full].map((ms) => `${Math.round(ms / 1_000)}\u00a0s`);
  if (soon === late) return `Without a renewal, a lock or a session ends after ${late}.`;
  return `Without a renewal, a lock ends after ${soon}, or after ${late} if the cluster is slow. A session ends after ${late}.`;
}

/** Describes a watch event. It never shows the raw value, because anybody can write any text into a key. */
export function describeWatchEvent(event: WatchEvent, people: PrinterUsers): string {
  if (event.type === 'gap') {
    const keys = pluralize(event.values.length, 'key');
    return event.index === 0 ? 'the log begins' : `gap: only the newest values of ${keys}`;
  }
  const owner = people.all.find((id) => sessionKey(id) === event.key);
  const state = lockStateOf(event.value);
  const what = event.key === printerLockKey ? 'the lock' : 'a session';
  if (state.type === 'foreign') return `somebody has overwritten ${what}`;
  if (state.type === 'free') {
    return owner ? `the session of ${people.nameOf(owner)} ends` : `${what} is free`;
  }
  const name = holderName(people, state.holder);
  if (state.beat > 0) return `${name} renews ${what}, beat ${state.beat}`;
  return owner ? `${name} opens a session` : `${name} takes ${what}, ticket ${state.token}`;
}

/** A sentence that names everybody who now believes that they hold the lock. */
export function describeLockHolders(
  { beliefs }: PrinterStatusBoard,
  { nameOf }: PrinterUsers,
): string {
  const names = beliefs
    .filter(({ spans }) => spans.some(([, toAgo]) => toAgo === 0))
    .map(({ member }) => nameOf(member));
  if (names.length === 0) return 'Nobody holds the printer.';
  return names.length === 1
    ? `${names[0]} holds the printer.`
    : `${joinNames(names)} each believe that they hold the printer.`;
}

export function describePrinterPaper({ paper }: PrinterStatusBoard): string {
  const { pages, mixedPages, refusedLines } = paper;
  const refused = refusedLines > 0 ? `, ${pluralize(refusedLines, 'line')} refused` : '';
  return `${pluralize(pages, 'page')}, ${mixedPages} mixed${refused}.`;
}

/** A sentence about the clients that wait for the lock; empty if there are none. */
export function describeLockWaiters(
  { waiting }: PrinterStatusBoard,
  { nameOf }: PrinterUsers,
): string {
  if (!waiting) return '';
  const { first, count: all, leftMs } = waiting;
  const who =
    all === 1
      ? `${nameOf(first)} waits`
      : `${nameOf(first)} and ${pluralize(all - 1, 'other')} wait`;
  if (leftMs === 0) return `${who} for the lock.`;
  return `${who}. Without a renewal, the lock passes on in ${Math.ceil(leftMs / 1_000)}\u00a0s.`;
}

/** Says whether the last line with a stale token was misprinted or refused. Empty if the newest page had none. */
export function describeLateLine({ paper }: PrinterStatusBoard, { nameOf }: PrinterUsers): string {
  const begun = paper.lines.findLastIndex(({ number, fate }) => number === 1 && fate === 'printed');
  const late = paper.lines.slice(begun + 1).findLast(({ fate }) => fate !== 'printed');
  if (!late || late.token === 0) return '';
  const line = `Line ${late.number} of ${nameOf(late.from)}, with ticket ${late.token},`;
  return late.fate === 'mixed' ? `${line} is on a wrong page.` : `${line} was refused.`;
}

/** A sentence about the sender that is banned for a false token; empty if there is none. */
export function describeIgnoredSender(
  { ignored }: PrinterStatusBoard,
  { nameOf }: PrinterUsers,
): string {
  if (!ignored) return '';
  const name = nameOf(ignored.member);
  return `${name} sent ticket ${ignored.token}, which the lock does not have. The printer ignores ${name} for a minute.`;
}

type Span = readonly [fromAgo: number, toAgo: number];

/** The parts of `span` in which another client also believed that it held the lock. */
export function overlappingSpansOf(span: Span, others: readonly Span[]): readonly Span[] {
  // Ignore shorter overlaps: a release and the next acquisition are reported over links with different delays.
  const leastMs = 300;
  return others
    .map(([from, to]): Span => [Math.min(from, span[0]), Math.max(to, span[1])])
    .filter(([from, to]) => from - to > leastMs);
}
