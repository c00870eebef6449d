/** What a screen shows of a room that is or can be split into groups, and of a group's room. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocols } from '#protocols/registry.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { groupFounderOf, type GroupMember } from '#runtime/room/epoch/group-split.ts';
import type { SignalingView } from '#ui/cluster/status/signaling-view.ts';
import { memberNameTag } from '#ui/cluster/model/foreign/text-tags.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';

export interface SplitGroupView {
  readonly number: number;
  readonly code: string;
  readonly founder: MemberId;
  /** The first runs its room. `here`: still linked with the big room. */
  readonly members: readonly { readonly name: string; readonly here: boolean }[];
}

export interface RoomSplitView {
  /** Members with a seat and a link: they can be drawn into a group. */
  readonly drawable: readonly GroupMember[];
  /** Names of the others who are here. */
  readonly undrawn: readonly string[];
  /** Why the room cannot be split now; `null` if it can. */
  readonly disabledBecause: string | null;
  /** `null`: the room is whole. */
  readonly groups: readonly SplitGroupView[] | null;
  /** Names of those who are here and in no group: they came after the draw, or have no seat. */
  readonly left: readonly string[];
}

const needLinks =
  'Groups need links between their people, and the hall has none. In a room of up to 64, close the hall first.';

/** Two groups of two. */
const drawnMin = 4;

export function roomSplitViewOf(session: RoomSession, signaling: SignalingView): RoomSplitView {
  const { facilitators, members, roomConfig, mesh, relays } = session;
  const stay = new Set([...facilitators, ...(roomConfig?.bots.map(({ id }) => id) ?? [])]);
  const others = members
    .present()
    .filter(({ id }) => !stay.has(id))
    .map(({ id, wantsSeat }) => ({ id, wantsSeat, name: memberNameTag(id) }));
  const groups = roomConfig?.split?.groups ?? null;
  const drawn = new Set<MemberId>(groups?.flatMap(({ members }) => members.map(({ id }) => id)));
  const up = new Set(mesh.links().flatMap(({ peer, state }) => (state === 'up' ? [peer] : [])));
  // In a room too large for all links, members whose relayed messages arrive here learn of the draw, too.
  const isReached = (id: MemberId): boolean =>
    up.has(id) || (roomConfig?.relayed === true && relays.keyOf(id) !== null);
  // One silent socket must not block the draw, or be the one who runs a group.
  const drawable = others.filter(({ id, wantsSeat }) => wantsSeat && isReached(id));
  const names = (members: typeof others): string[] => members.map(({ name }) => name);
  return {
    drawable: drawable.map(({ id, name }) => ({ id, name })),
    undrawn: names(others.filter((member) => !drawable.includes(member))),
    disabledBecause: session.door.hall ? needLinks : whyNotSplit(signaling, drawable.length),
    groups:
      groups?.map((group, i) => ({
        number: i + 1,
        code: group.code,
        founder: groupFounderOf(group).id,
        members: group.members.map(({ id }) => ({ name: memberNameTag(id), here: up.has(id) })),
      })) ?? null,
    left: names(others.filter(({ id }) => !drawn.has(id))),
  };
}

function whyNotSplit(signaling: SignalingView, drawable: number): string | null {
  if (signaling.state !== 'connected') {
    return 'The signaling server does not answer, so the members of a group could not find each other. Wait until it is back.';
  }
  if (drawable < drawnMin) {
    return `At least ${drawnMin} people besides you must have a seat and a link: two groups of two.`;
  }
  return null;
}

/** The group sizes that give at least two groups. */
export function groupSizesFor(members: number): readonly number[] {
  return [2, 3, 4, 5, 6, 7, 10, 13].filter((least) => 2 * least <= members);
}

/** `8 groups of 5`, `7 groups: 5 of 6 and 2 of 5`. */
export function describeGroupSizes(sizes: readonly number[]): string {
  const [largest = 0] = sizes;
  const large = sizes.filter((size) => size === largest).length;
  const groups = pluralize(sizes.length, 'group');
  if (large === sizes.length) return `${groups} of ${largest}`;
  return `${groups}: ${large} of ${largest} and ${sizes.length - large} of ${largest - 1}`;
}

/** What a group of `size` replicas can show. */
export function describeGroupTolerance(size: number): string {
  const { quorum } = protocols.raft;
  const crashes = size - quorum(size);
  if (crashes === 0) {
    return `A group of ${size} commits only while all replicas are up. It shows how a log is copied, but it survives no crash.`;
  }
  const outlives = `A group of ${size} survives ${crashes === 1 ? 'a crash' : `${crashes} crashes`} with Raft`;
  const { votersMin, quorum: signedQuorum } = protocols.pbft;
  if (size < votersMin) {
    return `${outlives}. PBFT, Tendermint and HotStuff need ${votersMin} to tolerate a liar.`;
  }
  return `${outlives}, and ${pluralize(size - signedQuorum(size), 'liar')} with PBFT, Tendermint or HotStuff.`;
}
