/** The texts that a wall shows about the groups. Hall screens load this file, so it must not import protocol code. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { GroupState } from '#runtime/groups/follower.ts';
import { groupsDoneIn } from '#runtime/hall/experiment-messages.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import type { GroupBoard, GroupPicture, GroupSeatPicture } from '#runtime/hall/group-messages.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';

type ClusterState = GroupPicture['state'];
type Verb = GroupBoard['verb'];
type Forms = readonly [singular: string, plural: string];

const formFor = (count: number, forms: Forms): string => forms[count === 1 ? 0 : 1];

const predicatesOf = (verb: Verb): Record<ClusterState, Forms> => ({
  gathering: ['is gathering', 'are gathering'],
  forked: ['has forked', 'have forked'],
  stopped: ['has a stopped replica', 'have a stopped replica'],
  commits: [`${verb}s`, verb],
  'no quorum': ['has lost its quorum', 'have lost their quorum'],
  stalled: ['is stalled', 'are stalled'],
  starting: ['is starting', 'are starting'],
  silent: ['sends no news', 'send no news'],
});

/** A sentence such as `2 are stalled.`, or no sentence if `count` is 0. */
const counted = (count: number, forms: Forms): string[] =>
  count === 0 ? [] : [`${count} ${formFor(count, forms)}.`];

export const groupStateLabel = (state: ClusterState, verb: Verb): string =>
  state === 'commits' ? `${verb}s` : state === 'silent' ? 'no news' : state;

/** Summarises all groups (`31 of 40 clusters commit. 6 have lost their quorum.`), or says why there is no data. */
export function describeGroupBoard({
  board,
  isCoordinatorHere,
}: Pick<GroupState, 'board' | 'isCoordinatorHere'>): string {
  if (!isCoordinatorHere)
    return 'No news of the groups: this screen does not reach the facilitator.';
  if (!board) return 'Waiting for news of the groups…';
  const { groups, verb, unplaced } = board;
  if (board.isGathering) return describeGathering(board);
  if (groups.length === 0) return 'Nobody is in a group yet.';
  const full = counted(unplaced, ['person finds all groups full', 'people find all groups full']);
  const running = board.counts.at(-1);
  if (running) return [`${groupsDoneIn(running)} of ${groups.length} done.`, ...full].join(' ');
  const predicates = predicatesOf(verb);
  const countOf = (wanted: ClusterState) => groups.filter(({ state }) => state === wanted).length;
  const working = countOf('commits');
  const form = formFor(groups.length === 1 ? 1 : working, predicates.commits);
  // A forked cluster may still commit.
  const how = countOf('forked') > 0 ? ' without a fork' : '';
  return [
    `${working} of ${pluralize(groups.length, 'cluster')} ${form}${how}.`,
    ...(['forked', 'stopped', 'no quorum', 'stalled', 'starting', 'silent'] as const).flatMap(
      (state) => counted(countOf(state), predicates[state]),
    ),
    ...full,
  ].join(' ');
}

/** Explains the gravest thing that the board shows, for people who are new to its term. Empty if all is well. */
export function explainGroupBoard({ groups, verb }: GroupBoard): string {
  if (verb !== 'commit') return '';
  if (groups.some(({ state }) => state === 'forked'))
    return 'A fork: honest replicas have committed different commands in one place.';
  if (groups.some(({ seats }) => seats.some(({ liar }) => liar === 'convicted')))
    return 'A liar is convicted when its own signed messages prove the lie.';
  if (groups.some(({ state }) => state === 'no quorum'))
    return 'A quorum is over half of all replicas, or over two thirds in a protocol that expects liars.';
  return '';
}

function describeGathering({ groups, unplaced }: GroupBoard): string {
  const placed = groups
    .flatMap(({ seats }) => seats)
    .filter(({ condition }) => condition !== 'unknown').length;
  const who = `${placed} ${formFor(placed, ['person is', 'people are'])}`;
  return [
    placed === 0 ? 'Nobody is in a group yet.' : `${who} in ${pluralize(groups.length, 'group')}.`,
    ...counted(unplaced, ['person is still choosing', 'people are still choosing']),
  ].join(' ');
}

export const gatheringText =
  'No group yet? Find three or four neighbours. One presses “New group”, and the others type its number.';

export const boardScreensText = `Only the facilitators and the first ${groupLimits.screensMax} other screens get the picture of the groups.`;

/** The names of a group's seats, in order. Bots are called `Bot 1`, `Bot 2` and so on. */
export function groupSeatNames(seats: readonly Pick<GroupSeatPicture, 'name'>[]): string[] {
  let bots = 0;
  return seats.map(({ name }) => name ?? `Bot ${++bots}`);
}

const seatPredicates: Readonly<Record<string, Forms>> = {
  crashed: ['has crashed', 'have crashed'],
  paused: ['is paused', 'are paused'],
  'cut off': ['is cut off', 'are cut off'],
  forked: ['has received a different history', 'have received a different history'],
  stopped: ['has stopped voting', 'have stopped voting'],
  lies: ['is lying', 'are lying'],
  convicted: ['is convicted', 'are convicted'],
  starting: ['is starting', 'are starting'],
  unknown: ['sends no news', 'send no news'],
};

/** Describes one group's state in words: `Group 3 commits. Ana leads. Ben has crashed.` */
export function describeGroupPicture(
  { number, state, seats, leader, unseated, isDone }: GroupPicture,
  verb: Verb,
): string {
  const predicate =
    state === 'stalled' ? `has a quorum, but does not ${verb}` : predicatesOf(verb)[state][0];
  const title = `Group ${number} ${predicate}.`;
  if (state === 'silent') return title;
  const names = groupSeatNames(seats);
  if (state === 'gathering') return `Group ${number} has ${joinNames(names)}.`;
  const about = (applies: (seat: number) => boolean, forms: Forms): string[] => {
    const who = names.filter((_, seat) => applies(seat));
    return who.length === 0 ? [] : [`${joinNames(who)} ${formFor(who.length, forms)}.`];
  };
  return [
    title,
    ...(state === 'forked' ? ['Its replicas have committed different histories.'] : []),
    ...about((seat) => seat === leader, ['leads', 'lead']),
    ...Object.entries(seatPredicates).flatMap(([fact, forms]) =>
      about((seat) => seats[seat]?.condition === fact || seats[seat]?.liar === fact, forms),
    ),
    ...counted(unseated, ['person waits for a seat', 'people wait for a seat']),
    ...(isDone ? ['It is done.'] : []),
  ].join(' ');
}
