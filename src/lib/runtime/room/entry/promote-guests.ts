/** Promotes guests of the hall to members, and waits for new members, so that they can get a seat. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomSession } from '../session.ts';
import { hasProvedKeyOverLink } from './guest-list.ts';
import type { RoomHandle } from './room-entry.ts';

/** Time for a phone on a busy Wi-Fi to load the code of members and to make a link, in ms. */
const promotionWaitMsMax = 20_000;

/** Whether `id` is here as a member, and hears this tab. */
function isReachableMember(session: RoomSession, id: MemberId): boolean {
  const { members, roomConfig, mesh } = session;
  if (id === session.id) return true;
  if (!members.get(id)?.present || !hasProvedKeyOverLink(session, id)) return false;
  const isLinked = mesh.links().some(({ peer, state }) => peer === id && state === 'up');
  return isLinked || (roomConfig?.relayed ?? false);
}

/**
 * Facilitators only: makes `ids` members. Resolves to those who have arrived, when all have or after
 * {@link promotionWaitMsMax}. The others stay members, and may still come.
 */
export async function promoteGuests(
  { session, door }: Pick<RoomHandle, 'session' | 'door'>,
  ids: readonly MemberId[],
): Promise<readonly MemberId[]> {
  await door.bringIn(ids);
  return waitForMembers(session, ids);
}

/** Resolves to those of `ids` who hear this tab: when all do, when `isObsolete`, or after {@link promotionWaitMsMax}. */
export async function waitForMembers(
  session: RoomSession,
  ids: readonly MemberId[],
  isObsolete: () => boolean = () => false,
): Promise<readonly MemberId[]> {
  const { clock } = session.options;
  const arrived = (): MemberId[] => ids.filter((id) => isReachableMember(session, id));
  const isOver = (): boolean => arrived().length === ids.length || isObsolete();
  if (isOver()) return arrived();
  return new Promise((resolve) => {
    const done = (): void => {
      stopListening();
      clock.clear(deadline);
      resolve(arrived());
    };
    const stopListening = session.listen(({ type }) => {
      if (type === 'changed' && isOver()) done();
    });
    const deadline = clock.setTimeout(done, promotionWaitMsMax);
  });
}
