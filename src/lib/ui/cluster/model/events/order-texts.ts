/** Describes the facilitators' orders for the list of events. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { localPaceOf, timingOf } from '#protocols/shared/contract/timing.ts';
import { type Door, type SignedPolicy, policySignerOf } from '#signaling/rules/signed-policy.ts';
import type { EpochLoss } from '#runtime/room/config/concurrent-epochs.ts';
import type { RoomConfigUpdate } from '#runtime/room/config/config-store.ts';

/** Says that a cluster's data or this facilitator's orders were lost. */
export const lossTexts: Readonly<Record<EpochLoss | 'orders', string>> = {
  orders:
    'Two facilitators gave orders without hearing each other, and yours were undone. Check the lock and the list of people.',
  undone:
    'Two facilitators gave orders without hearing each other, and a change of the cluster was undone. What was written since that change may be lost.',
  emptied:
    'A facilitator has started an empty cluster. What was written in the cluster before it is gone.',
};

const entryLabels: Readonly<Record<Door['entry'], string>> = {
  open: 'unlocked the room',
  approval: 'now approves each newcomer',
  locked: 'locked the room',
};

type Name = (id: MemberId) => string;

/** One sentence for each order in `update`. */
export function describeOrders(update: RoomConfigUpdate, name: Name): readonly string[] {
  const { before, roomConfig: after, policy, policyBefore } = update;
  const orders: string[] = [];
  if (after.frozen && !before?.frozen) orders.push('froze the room: all clocks stand still');
  if (after.byHand && !before?.byHand)
    orders.push('handed time to the people: they take each step');
  if (after.frozen && !after.byHand && before?.byHand) orders.push('took time back');
  if (!after.frozen && before?.frozen) orders.push('let time go on');
  if (before && after.clockStops !== before.clockStops && after.clockStops !== undefined)
    orders.push(`${after.clockStops ? 'allowed' : 'forbade'} stopping the clocks`);
  if (before && after.clockStarts !== before.clockStarts) orders.push('started the clocks');
  const isSameEpoch = before?.genesis?.genesis.epoch === after.genesis?.genesis.epoch;
  if (before && after.heals !== before.heals) orders.push('healed all links, clocks and disks');
  else if (before?.partition && !after.partition && isSameEpoch)
    orders.push('healed the partition');
  if (before && after.partition && after.partition.join('|') !== before.partition?.join('|')) {
    const sides = after.partition.map((side) => joinNames(side.map(name)));
    orders.push(`cut the network in two: ${sides.join(' | ')}`);
  }
  const { heartbeatTicks } = timingOf(localPaceOf(after.profile));
  if (before && timingOf(localPaceOf(before.profile)).heartbeatTicks !== heartbeatTicks) {
    orders.push(`set the timeouts: heartbeat ${heartbeatTicks} ms`);
  }
  if (policyBefore) orders.push(...describeRights(policyBefore, policy, name));
  return orders.map((order) => `${name(policySignerOf(policy))} ${order}`);
}

/** Describes the changes between two policies: who may enter, removed guests, and deputies. */
function describeRights(before: SignedPolicy, after: SignedPolicy, name: Name): readonly string[] {
  const added = (old: readonly MemberId[], now: readonly MemberId[]): string[] =>
    now.filter((id) => !old.includes(id)).map(name);
  const { entry, removed } = after.door;
  const { deputies } = after.delegation;
  return [
    ...(entry === before.door.entry ? [] : [entryLabels[entry]]),
    ...added(before.door.removed, removed).map(() => 'removed a guest'),
    ...added(before.delegation.deputies, deputies).map((who) => `made ${who} a deputy`),
    ...added(deputies, before.delegation.deputies).map((who) => `made ${who} a guest again`),
  ];
}
