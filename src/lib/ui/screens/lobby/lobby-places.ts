/** The places on the lobby's ring: one for each seat of the first cluster. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import type { LobbyView } from './lobby-view.ts';

export interface LobbyPlace {
  /** The key for Svelte's `#each`. It is stable while the seat's member stays in the room. */
  readonly key: string;
  /** The member in this seat; `null` if the seat is free or reserved for a guest of the hall. */
  readonly member: LobbyMember | null;
  /** The kind of occupant. `waiting` is a person who has no link yet. */
  readonly kind: 'person' | 'bot' | 'waiting' | 'hall' | 'free';
  readonly name: string;
  /** A few words below the name. */
  readonly remark: string;
}

export function lobbyPlacesOf({ members, seatPlan }: LobbyView): readonly LobbyPlace[] {
  const among = (ids: readonly MemberId[]) =>
    ids.flatMap((id) => members.find((member) => member.id === id) ?? []);
  const waiting = members
    .filter(({ wantsSeat, hasLinked }) => wantsSeat && !hasLinked)
    .slice(0, seatPlan.missingBots);
  return [
    ...among(seatPlan.people).map((one) => taken(one, 'person', roleOf(one))),
    ...among(seatPlan.bots).map((one) => taken(one, 'bot', '')),
    ...waiting.map((one) => taken(one, 'waiting', 'connecting…')),
    ...untaken(seatPlan.fromHall.length, 'hall', 'from the hall'),
    ...untaken(seatPlan.missingBots - waiting.length, 'free', 'guest or bot'),
  ];
}

/** A link is `up` if both ends report it. */
export function linkKindOf({ member: a }: LobbyPlace, { member: b }: LobbyPlace): 'up' | 'planned' {
  return a && b && a.linkedWith.includes(b.id) && b.linkedWith.includes(a.id) ? 'up' : 'planned';
}

const roleOf = ({ facilitator }: LobbyMember): string => (facilitator ? 'facilitator' : '');

function taken(member: LobbyMember, kind: LobbyPlace['kind'], remark: string): LobbyPlace {
  return { key: member.id, member, kind, name: member.name, remark };
}

function untaken(count: number, kind: 'hall' | 'free', remark: string): LobbyPlace[] {
  const name = kind === 'hall' ? 'A guest' : 'Free seat';
  return Array.from({ length: count }, (_, i) => ({
    key: `${kind} ${i}`,
    member: null,
    kind,
    name,
    remark,
  }));
}
