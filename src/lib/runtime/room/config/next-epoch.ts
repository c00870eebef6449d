/** Changes to the pending epoch of a room config. The config store may retry a change, so these have no side effects. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Door } from '#signaling/rules/signed-policy.ts';
import { createThresholdKeyDeal } from '#runtime/host/crypto/threshold-bls.ts';
import {
  clusterIdOf,
  type Genesis,
  isSameEpochPlan,
  rosterProblem,
  type RosterSeat,
} from '#runtime/membership/genesis.ts';
import {
  earlierClustersMax,
  type RoomConfig,
  type NextEpoch,
  type SignedGenesis,
} from './room-config.ts';
import { promotedGuestsMax, withHall } from './door-changes.ts';
import type { Platform } from '#runtime/platform/platform.ts';

export interface RoomConfigAndDoor {
  readonly roomConfig: RoomConfig;
  readonly door: Door;
}

/** Whether `roomConfig` has this epoch as the running one; `null` stands for the lobby. */
export const hasGenesis = (roomConfig: RoomConfig, genesis: Genesis | null): boolean =>
  isSame(roomConfig.genesis?.genesis ?? null, genesis);

/** The field of a genesis with new threshold keys for `roster`, if the protocol needs them. */
export function thresholdKeysFor(
  protocol: Genesis['protocol'],
  roster: readonly RosterSeat[],
  randomBytes: Platform['randomBytes'],
): Pick<Genesis, 'deal'> {
  if (!protocolNamed(protocol).needsDealer) return {};
  return {
    deal: createThresholdKeyDeal(
      roster.map(({ publicKey }) => publicKey),
      randomBytes,
    ),
  };
}

const hasSeat = ({ roster }: Genesis, member: MemberId): boolean =>
  roster.some(({ id }) => id === member);

/**
 * Makes `next` the pending epoch. If the plan is unchanged, the old draft stays, because another facilitator may be
 * signing it. Any freeze ends, because a frozen cluster cannot commit its `stop`.
 */
export function withNextEpoch(roomConfig: RoomConfig, next: NextEpoch): RoomConfig {
  const waiting = roomConfig.next;
  const kept = waiting && isSameEpochPlan(waiting.draft, next.draft) ? waiting : next;
  const leaving = new Set([...(waiting?.toHall ?? []), ...next.toHall]);
  const toHall = [...leaving].filter((id) => !hasSeat(next.draft, id)).slice(-promotedGuestsMax);
  return { ...roomConfig, next: { ...kept, toHall }, frozen: null, byHand: false };
}

/**
 * Takes removed people and bots out of the roster, as long as the protocol has enough seats. Any others leave their
 * seats empty, as they do in a running epoch.
 */
export function withoutRemovedSeats(
  next: NextEpoch,
  removed: readonly MemberId[],
  bots: RoomConfig['bots'],
  randomBytes: Platform['randomBytes'],
): NextEpoch {
  const { protocol, switches } = next.draft;
  const goneBots = next.bots.filter((id) => !bots.some((bot) => bot.id === id));
  let { roster } = next.draft;
  for (const gone of [...removed, ...goneBots]) {
    const others = roster.filter(({ id }) => id !== gone);
    if (rosterProblem(protocol, others.length, switches) === null) roster = others;
  }
  if (roster.length === next.draft.roster.length) return next;
  return {
    ...next,
    draft: { ...next.draft, roster, ...thresholdKeysFor(protocol, roster, randomBytes) },
  };
}

/**
 * Starts the epoch of `signed`. Sends `toHall`, and the pending epoch's `toHall`, to the hall.
 * @param self the facilitator who writes this order; the bots of other tabs stay only if they have a seat
 */
export function withEpochStarted(
  { roomConfig, door }: RoomConfigAndDoor,
  signed: SignedGenesis,
  self: MemberId,
  toHall: readonly MemberId[],
): RoomConfigAndDoor {
  const { genesis } = signed;
  const { protocol, switches, autoSwitches = [] } = genesis;
  const bots = roomConfig.bots.filter(({ id, tab }) => tab === self || hasSeat(genesis, id));
  const last = roomConfig.genesis ? [clusterIdOf(roomConfig.genesis.genesis)] : [];
  const earlierClusters = [...roomConfig.earlierClusters, ...last].slice(-earlierClustersMax);
  const ended = { next: null, frozen: null, byHand: false, partition: null };
  const leaving = [...(roomConfig.next?.toHall ?? []), ...toHall];
  const members = door.hall?.members.filter((id) => hasSeat(genesis, id) || !leaving.includes(id));
  return {
    roomConfig: {
      ...roomConfig,
      genesis: signed,
      earlierClusters,
      echoes: 0,
      protocol,
      switches,
      autoSwitches,
      bots,
      ...ended,
    },
    door: withHall(door, members ?? null),
  };
}
