/** How orders change the epoch that waits in a charter. The keeper may repeat a change, so these have no effects. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Door } from '#signaling/rules/authority.ts';
import { deal } from '#runtime/host/crypto/threshold-bls.ts';
import { type Genesis, isSamePlan, rosterProblem, type RosterSeat } from '../epoch/genesis.ts';
import type { Charter, NextEpoch, SignedGenesis } from './charter.ts';
import { broughtMax, withHall } from './door.ts';
import type { Platform } from '#runtime/platform/platform.ts';

export interface CharterAndDoor {
  readonly charter: Charter;
  readonly door: Door;
}

/** Whether `charter` has this epoch as the running one; `null` stands for the lobby. */
export const hasGenesis = (charter: Charter, genesis: Genesis | null): boolean =>
  isSame(charter.genesis?.genesis ?? null, genesis);

/** The field of a genesis with new threshold keys for `roster`, if the protocol needs them. */
export function dealFor(
  protocol: Genesis['protocol'],
  roster: readonly RosterSeat[],
  randomBytes: Platform['randomBytes'],
): Pick<Genesis, 'deal'> {
  if (!protocolNamed(protocol).isDealt) return {};
  return {
    deal: deal(
      roster.map(({ publicKey }) => publicKey),
      randomBytes,
    ),
  };
}

const hasSeat = ({ roster }: Genesis, member: MemberId): boolean =>
  roster.some(({ id }) => id === member);

/**
 * `next` replaces the epoch that waits. An equal plan keeps its draft, which another facilitator may be signing. A
 * freeze ends, because a frozen cluster cannot commit its `stop`.
 */
export function withNext(charter: Charter, next: NextEpoch): Charter {
  const waiting = charter.next;
  const kept = waiting && isSamePlan(waiting.draft, next.draft) ? waiting : next;
  const leaving = new Set([...(waiting?.toHall ?? []), ...next.toHall]);
  const toHall = [...leaving].filter((id) => !hasSeat(next.draft, id)).slice(-broughtMax);
  return { ...charter, next: { ...kept, toHall }, frozen: null, byHand: false };
}

/**
 * Takes removed people and bots out of the roster, as long as the protocol has enough seats. Any others leave their
 * seats empty, as they do in a running epoch.
 */
export function withoutRemoved(
  next: NextEpoch,
  removed: readonly MemberId[],
  bots: Charter['bots'],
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
  return { ...next, draft: { ...next.draft, roster, ...dealFor(protocol, roster, randomBytes) } };
}

/**
 * Starts the epoch of `signed`, and sends `toHall` and those who waited for it to the hall.
 *
 * @param self the facilitator who writes this order; the bots of other tabs stay only if they have a seat
 */
export function withEpoch(
  { charter, door }: CharterAndDoor,
  signed: SignedGenesis,
  self: MemberId,
  toHall: readonly MemberId[],
): CharterAndDoor {
  const { genesis } = signed;
  const { protocol, profile, switches } = genesis;
  const bots = charter.bots.filter(({ id, tab }) => tab === self || hasSeat(genesis, id));
  const ended = { next: null, frozen: null, byHand: false, partition: null };
  const leaving = [...(charter.next?.toHall ?? []), ...toHall];
  const members = door.hall?.members.filter((id) => hasSeat(genesis, id) || !leaving.includes(id));
  return {
    charter: { ...charter, genesis: signed, protocol, profile, switches, bots, ...ended },
    door: withHall(door, members ?? null),
  };
}
