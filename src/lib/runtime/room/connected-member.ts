/** A member of a room with its links, over any kind of channel. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { admissionOf, type Admission } from '#signaling/rules/signed-policy.ts';
import type { ChannelSource } from '#runtime/mesh/channel.ts';
import { FaultyMesh } from '#runtime/mesh/faults.ts';
import type { AdmissionCheck } from '#runtime/mesh/hello.ts';
import { Mesh } from '#runtime/mesh/mesh.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { mutedCloseReason } from './guard/member-budgets.ts';
import { RoomSession } from './session.ts';
import type { SessionOptions } from './session-options.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';

/** The delay in ms before closing the link to a member who is no longer admitted, so that it first gets the new policy. */
export const disconnectGraceMs = 1_000;

const refusals: Readonly<Record<Exclude<Admission, 'admitted'>, CloseReason>> = {
  removed: 'a facilitator removed this member',
  locked: 'the room is locked',
  waiting: 'no facilitator has approved this member yet',
};

export interface ConnectedMemberOptions extends Omit<SessionOptions, 'mesh' | 'keyOf' | 'dialler'> {
  readonly source: ChannelSource;
  /** The clock that measures timeouts of remote peers. */
  readonly timeoutClock: Clock;
  /** Whether `member` runs in this tab. A bot needs its first link before it has the newest room config. */
  readonly isInTab?: (member: MemberId) => boolean;
  /** An additional admission check for members that the room's policy admits. If absent, all of them are accepted. */
  readonly admits?: AdmissionCheck;
  /** Whether a link may be made now to `member`, who runs in the tab of `tab`; always if absent. */
  readonly mayDial?: (member: MemberId, tab: MemberId) => boolean;
}

export interface ConnectedMember {
  /** The links themselves, below the faults that the session adds. */
  readonly mesh: Mesh;
  readonly session: RoomSession;
}

export function openConnectedMember(given: ConnectedMemberOptions): ConnectedMember {
  const { source, isInTab, admits, mayDial, timeoutClock, ...options } = given;
  const { seat, code, clock } = options;
  const { crypto, random } = options.platform;
  const refusal = (id: MemberId): CloseReason | null =>
    isInTab?.(id) ? null : refusalOf(session, id);
  const mesh: Mesh = new Mesh({
    source,
    room: code,
    signer: seat.signer,
    verify: crypto.verify,
    isAcceptableKey: crypto.isAcceptableKey,
    incarnation: seat.pageIncarnation,
    admits: (member): true | CloseReason => {
      if (session.network.guard.budgets.isMuted(member.id)) return mutedCloseReason;
      return refusal(member.id) ?? admits?.(member) ?? true;
    },
    meter: {
      count: (from, type, bytes) => session.network.guard.count(from, type, bytes),
      refuse: (from) => session.network.guard.budgets.refuse(from, 'invalid'),
    },
    clock,
    timeoutClock,
    random,
  });
  const session: RoomSession = new RoomSession({
    ...options,
    mesh: new FaultyMesh(mesh, { clock, random }),
    dialler: {
      dial: (member, tab) => {
        if (session.network.guard.budgets.isMuted(member)) return;
        if (mayDial?.(member, tab) ?? true) mesh.announce(member);
      },
      drop: (member, why) => mesh.drop(member, why),
    },
    keyOf: (member) => mesh.member(member)?.publicKey ?? null,
  });
  const dropLater = (id: MemberId): void => {
    if (refusal(id) === null) return;
    clock.setTimeout(() => {
      const why = refusal(id);
      if (why !== null) mesh.drop(id, why);
    }, disconnectGraceMs);
  };
  // Check the door again when a link comes up, because the policy may have changed during the handshake.
  mesh.onLink(({ peer, state }) => {
    if (state === 'up') dropLater(peer);
  });
  session.listen((event) => {
    if (event.type !== 'roomConfig') return;
    for (const { peer, state } of mesh.links()) if (state !== 'down') dropLater(peer);
  });
  return { mesh, session };
}

/** Why the door keeps `member` out, in words; `null` if it lets it in. A bot enters with the person of its tab. */
function refusalOf(session: RoomSession, member: MemberId): CloseReason | null {
  const { policy } = session;
  const own = admissionOf(policy, member);
  const admission = own === 'removed' ? own : admissionOf(policy, session.tabOf(member));
  if (admission !== 'admitted') return refusals[admission];
  // Admit a newly announced deputy. A tab back from the hall has a stale config, and may have no other source for the
  // new one.
  if (session.config.store.isAnnouncedDeputy(member)) return null;
  return session.isInHall(member) ? 'it went to the hall' : null;
}
