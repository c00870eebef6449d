/** Chooses the signs that the wall of groups explains: only those that its rings show. */
import type { GroupPicture, GroupSeatPicture } from '#runtime/hall/group-messages.ts';

/** A broken group has the sign of its victim, so the key lists that sign among the replicas'. */
const states = ['commits', 'no quorum', 'stalled', 'starting', 'silent'] as const;

export interface SeatSign {
  readonly word: string;
  readonly seat: GroupSeatPicture;
  readonly isLeader: boolean;
}

const sign = (word: string, look: Partial<GroupSeatPicture>): SeatSign => ({
  word,
  seat: { name: '', condition: 'running', liar: null, ...look },
  isLeader: false,
});

const leaderSign: SeatSign = { ...sign('leads', {}), isLeader: true };
const botSign = sign('bot', { name: null });
const liarSigns = [sign('lying', { liar: 'lies' }), sign('convicted', { liar: 'convicted' })];
const conditionSigns = [
  ...(['crashed', 'paused', 'cut off', 'forked', 'stopped'] as const).map((condition) =>
    sign(condition, { condition }),
  ),
  sign('starts', { condition: 'starting' }),
  sign('unknown', { condition: 'unknown' }),
];

/** Whether a replica has the icon of a bot. In the other conditions, their own symbol takes that place. */
export const hasBotIcon = ({ name, condition }: GroupSeatPicture): boolean =>
  name === null && (condition === 'running' || condition === 'cut off' || condition === 'unknown');

/** The states that at least one group is in. Their order is fixed. */
export const shownStatesOf = (groups: readonly GroupPicture[]): GroupPicture['state'][] =>
  states.filter((state) => groups.some((group) => group.state === state));

/** The signs that at least one replica has. Their order is fixed. */
export function shownSeatSignsOf(groups: readonly GroupPicture[]): SeatSign[] {
  const seats = groups.flatMap((group) => group.seats);
  const harms = groups.map(({ state }) => state).filter((s) => s === 'forked' || s === 'stopped');
  const conditions = new Set([...seats.map(({ condition }) => condition), ...harms]);
  return [
    ...(groups.some(({ leader }) => leader !== null) ? [leaderSign] : []),
    ...liarSigns.filter(({ seat }) => seats.some(({ liar }) => liar === seat.liar)),
    ...conditionSigns.filter(({ seat }) => conditions.has(seat.condition)),
    ...(seats.some(hasBotIcon) ? [botSign] : []),
  ];
}
