/** The texts about a user's group assignment. Hall guests load this file, so it must not import protocol code. */
import type { GroupState } from '#runtime/groups/follower.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';

/** Why this tab has no running cluster yet. */
export function describeGroupWait(
  {
    place,
    waitsFor,
    isCoordinatorHere,
  }: Pick<GroupState, 'place' | 'waitsFor' | 'isCoordinatorHere'>,
  code: 'loading' | 'loaded',
): string {
  if (waitsFor === 'start' && isCoordinatorHere) {
    return place
      ? 'Tell your neighbours this number. The facilitator starts the clusters.'
      : 'One of you opens a new group, and the others type its number. If you just wait, you get a random group.';
  }
  if (waitsFor === 'start')
    return 'Your device does not reach the facilitator, who starts the clusters.';
  if (place && code === 'loading')
    return 'Your device loads the code of its replica. If that takes more than a minute, reload this page.';
  if (place)
    return 'Your device connects to the others of your group. The cluster starts by itself.';
  if (!isCoordinatorHere)
    return 'Your device does not reach the facilitator. You get a group when it does.';
  if (waitsFor === null) return 'Waiting for news of the groups…';
  return 'All groups are full. Follow on a neighbour’s device: you get a place when one is free.';
}

/** The status of the user's request for a group; empty if there is no request. */
export function describeGroupRequest({
  request,
  isCoordinatorHere,
}: Pick<GroupState, 'request' | 'isCoordinatorHere'>): string {
  if (!request) return '';
  const { number, refusal } = request;
  const wanted = number === 'new' ? 'a new group' : `group ${number}`;
  switch (refusal) {
    case 'no new group':
      return 'No more groups can be opened. Type the number of a group near you.';
    case 'no such group':
      return `There is no group ${number}.`;
    case 'broken':
      return 'Your device has started this cluster, and it is broken. You can leave when the facilitator has healed it.';
    case 'full':
      return `Group ${number} is full: it has ${groupLimits.seatsMax} people.`;
    case 'too many moves':
      return `You have changed groups ${groupLimits.movesMax} times, so you stay in this one.`;
    case 'experiment':
      return 'During an experiment, you stay in your group.';
    case null:
      return isCoordinatorHere
        ? `Asking for ${wanted}…`
        : `Your device asks for ${wanted} when it reaches the facilitator again.`;
  }
}
