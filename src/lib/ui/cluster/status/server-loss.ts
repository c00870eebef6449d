/**
 * Explains to one member the effects of losing the signaling server. Direct links survive; relayed links and the hall
 * do not. The texts cover only this tab, because other tabs may still reach the server.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import type { SignalingView } from './signaling-view.ts';

/** While the server is unreachable, appends the consequences for this tab to the text of `signaling`. */
export function withServerLoss(
  signaling: SignalingView,
  { session, via }: Pick<JoinedRoom, 'session' | 'via'>,
): SignalingView {
  if (via === 'peers') return withPeerServerLoss(signaling, session);
  if (signaling.state !== 'reconnecting') return signaling;
  const others = session.door.hall
    ? 'The hall needs it to watch, vote and write, and newcomers need it to join.'
    : 'Newcomers need it to join.';
  return { ...signaling, text: `${signaling.text} ${describeLinks(session)} ${others}` };
}

function describeLinks(session: ScreenSession): string {
  const names = membersWithoutDirectLink(session).map(memberNameTag);
  if (names.length > 0) return `Without it, this device has no link to ${formatShortList(names)}.`;
  const hasOtherTab = session.links
    .all()
    .some(({ state, path }) => state === 'up' && path !== 'memory');
  return hasOtherTab
    ? 'Direct links work without it.'
    : 'Without it, this device cannot link to another.';
}

/** Adds the effect of losing a PeerServer to the status. Only new links to other devices need that server. */
function withPeerServerLoss(
  signaling: SignalingView,
  { run, members }: ScreenSession,
): SignalingView {
  const more =
    signaling.state === 'reconnecting' ? ' No new link to another device can be made now.' : '';
  const isOnlyForInvitation = run !== null && members.present().length > 1;
  return { ...signaling, text: signaling.text + more, isOnlyForInvitation };
}

/** The members to which this tab has no direct link, among those last known to be connected to the server. */
function membersWithoutDirectLink(session: ScreenSession): MemberId[] {
  return [...session.links.needed().values()]
    .filter(({ state, path }) => state !== 'up' || path === 'relayed')
    .map(({ peer }) => peer)
    .filter((peer) => session.members.get(peer)?.isAtServer);
}
