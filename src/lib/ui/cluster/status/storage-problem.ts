/** Says what a reload would lose, because the browser has refused to store it. */
import type { JoinedRoom } from '#runtime/room/joined-room.ts';

/** Empty if all is stored. */
export function storageProblemOf({ seat, session, bots }: JoinedRoom): string {
  const lost = (what: string, help: string): string =>
    `This browser has refused to store ${what}. A reload would lose them. Free some space, or ${help}.`;
  if (seat.hasRefusedRecords)
    return lost('the room’s newest events, votes or results', 'save the run or the workshop now');
  if ([session, ...bots.sessions].some(({ run }) => run?.areStatementsRefused))
    return lost('the newest signed statements', 'save what was signed now');
  if (session.recordings.incarnations.isRefused) return lost('the recordings', 'save the run now');
  return '';
}
