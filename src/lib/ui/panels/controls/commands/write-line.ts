/**
 * The status line of *Write*: the outcome of this tab's newest command, or else whether the room writes automatically.
 * A command is *committed* when the replicas report that, and *acknowledged* when its client has the answer.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { isCorroborated } from '#runtime/membership/corroboration.ts';
import { clientOfMember } from '#runtime/simulator/client-members.ts';
import { typedCommandText } from '#ui/cluster/model/batch-text.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import { lastWriteOf } from '#ui/cluster/model/faces.ts';
import type { PeopleDirectory } from '#ui/cluster/model/people-context.ts';
import { isVotingNow, isLeading, type SeatView } from '#runtime/cluster/seat-view.ts';
import type { LostWrite, LostWritesFinder } from '#ui/cluster/protocols/protocol-ui.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import { partitionSideWith } from '#ui/cluster/model/partition.ts';
import type { ControlsView } from '../controls-view.ts';
import type { DockLine } from '../dock-line.ts';

type WriteView = Pick<ControlsView, 'header' | 'seats' | 'commands'>;

export interface WriteLineContext {
  /** The run's history, used to look up what the logs held before a command was sent. */
  readonly run: Pick<StageHistory, 'moments'>;
  /** Whether a simulated run goes on after the moment on the stage, as a prepared scenario does. */
  readonly hasFuture?: boolean;
  readonly people: PeopleDirectory;
  /** Finds the writes that the protocol has lost; `null` if the protocol never loses writes. */
  readonly findLostWrites: LostWritesFinder | null;
}

/** Commands are truncated to this many characters, so that their outcome still fits on the line. */
const commandCharactersMax = 28;

const writingLines: Readonly<Record<WriteView['header']['writing'], DockLine>> = {
  on: {
    main: '',
    after: 'The cluster writes by itself. Press a word, or type one.',
    tone: 'plain',
  },
  resting: { main: 'The room rests.', after: 'It writes again when somebody acts.', tone: 'plain' },
  off: { main: '', after: 'Press a word, and see how it spreads.', tone: 'plain' },
};

const branchLine: DockLine = {
  main: '',
  after: 'A write here begins a new branch.',
  tone: 'plain',
};

export function writeLineOf(view: WriteView, context: WriteLineContext): DockLine {
  const newest = view.commands.at(-1);
  if (!newest || newest.isOfEarlierCluster) {
    return context.hasFuture ? branchLine : writingLines[view.header.writing];
  }
  const before = context.run.moments.findLast(({ at }) => at <= newest.moment)?.picture.seats;
  const lost = before && lostSince(before, view, context);
  if (lost) return { main: lost.text, tone: 'fail' };
  const command = shorten(newest.text.replace(/^put /, ''), commandCharactersMax);
  const whose = newest.sender ? `${newest.sender}:` : 'Your';
  const isEarly = newest.state === 'waiting' && before !== undefined;
  if (isEarly && isCommitted(newest, { ...view, before }, context.people)) {
    const after = 'It is not acknowledged yet.';
    return { before: whose, command, main: 'is committed.', after, tone: 'ok' };
  }
  return { before: whose, command, ...outcomeOf(newest, view) };
}

/** The lunch that most replicas show as their last write; `null` if there is none. To write it again changes no face. */
export function presentLunchOf(seats: readonly SeatView[]): string | null {
  const words = seats.map(lastWriteOf).map((face) => (face?.key === null ? face.word : null));
  const isOnMost = (word: string | null) =>
    2 * words.filter((one) => one === word).length > words.length;
  return words.find(isOnMost) ?? null;
}

function outcomeOf({ state, outcome, sender }: CommandHistoryEntry, view: WriteView): DockLine {
  if (state === 'refused') {
    // `outcome` starts with the kind of error, as in `refused: the cluster was changed`, so it can follow "is".
    return { main: `is ${outcome}.`, tone: 'fail' };
  }
  if (state === 'unknown') return { main: 'got no answer.', after: mayCount, tone: 'unknown' };
  if (state === 'waiting') {
    // The reasons describe the person's own side of the network.
    const why = sender ? '' : whyWaiting(view);
    return { main: why === '' ? 'waits.' : 'waits:', after: why, tone: 'unknown' };
  }
  if (outcome !== '') {
    return { main: 'is acknowledged:', after: outcome.replace(/^= /, ''), tone: 'ok' };
  }
  const after = view.header.writing === 'resting' ? writingLines.resting.main : '';
  return { main: 'is acknowledged.', after, tone: 'ok' };
}

const mayCount = 'It may be committed, or not.';

/** Explains why a command is still pending; empty if this screen knows no reason. */
function whyWaiting({ header, seats }: WriteView): string {
  if (seats.some(({ condition }) => condition === 'frozen')) return 'the room is frozen.';
  if (seats.some(({ held }) => held)) return 'a message is held.';
  const { quorum, terms } = protocolNamed(header.protocol);
  const own = seats.find(({ mine }) => mine);
  const side = (own && partitionSideWith(own.id, seats)) ?? seats;
  const isApart = side.length < seats.length;
  const present = side.filter(isVotingNow);
  if (present.length < quorum(header.voters, header.switches)) {
    if (!isApart) return 'too few replicas are reachable.';
    return side.length === 1 ? 'you are cut off.' : 'your side has too few replicas.';
  }
  if (terms.roleLegend.leader === null || present.some(isLeading)) return '';
  return `${isApart ? 'your side has' : 'there is'} no ${terms.roles.leader}.`;
}

/**
 * Whether the logs show the command as committed. Summaries lack request numbers, so we match by text, and only where
 * no other command of this client could match.
 */
function isCommitted(
  { id, text }: CommandHistoryEntry,
  { seats, commands, before }: WriteView & { readonly before: readonly SeatView[] },
  people: PeopleDirectory,
): boolean {
  const isTwin = (one: CommandHistoryEntry) =>
    one.id !== id && one.text === text && !one.isOfEarlierCluster;
  if (commands.some((one) => isTwin(one) && one.state === 'waiting')) return false;
  const firstNew =
    1 +
    Math.max(
      0,
      ...before.map(({ summary }) => summary?.lastIndex ?? 0),
      ...commands.filter(isTwin).map(({ index }) => index ?? 0),
    );
  const own = seats.find(({ mine }) => mine);
  const isMine = (writer: MemberId): boolean =>
    people.isSelf(writer) || writer === own?.id || clientOfMember(writer) === own?.index;
  const supporters = seats.filter(({ summary, liar }) => {
    if (!summary || liar) return false;
    return summary.log.some(({ index, batch: { command }, writer }) => {
      if (index < firstNew || index > summary.commitIndex || !command || !writer) return false;
      return isMine(writer) && typedCommandText(command) === text;
    });
  });
  return isCorroborated(supporters);
}

/** Filters `losses` to the commands that the user sent by hand. Automatic writes use this tab's client too. */
export function ownLostWrites(
  losses: readonly LostWrite[],
  { commands }: Pick<WriteView, 'commands'>,
): readonly LostWrite[] {
  const isIn = (text: string, part: string | null) => text.includes(part?.replace(/…$/, '') ?? '');
  return losses.filter(
    ({ isMine, key, value }) =>
      isMine && commands.some(({ text }) => isIn(text, key) && isIn(text, value)),
  );
}

/** The user's newest lost write that was not yet lost in the earlier snapshot `before`. */
function lostSince(
  before: readonly SeatView[],
  view: WriteView,
  { findLostWrites, people }: WriteLineContext,
): LostWrite | undefined {
  if (!findLostWrites) return undefined;
  const known = new Set(findLostWrites(before, people).map(({ id }) => id));
  return ownLostWrites(findLostWrites(view.seats, people), view).find(({ id }) => !known.has(id));
}
