/** Puts everybody but the lecturer into one group, with the buttons that people use. */
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { Person } from './person.ts';
import { RoomFailure, type SimulatedRoom } from './simulated-room.ts';

/** Resolves to the group's phones, once its cluster commits. */
export async function formOneGroup(
  room: SimulatedRoom,
  protocol: RoomProtocolName,
): Promise<readonly Person[]> {
  const phones = room.people.slice(1);
  void room.facilitatorActions.gather({ protocol, instruction: '' });
  for (const [i, { tab }] of phones.entries()) {
    await room.pass(2_000);
    tab.app?.groupActions?.choose(i === 0 ? 'new' : 1);
  }
  await room.pass(2_000);
  void room.facilitatorActions.split({ protocol, instruction: '' });
  const commits = () =>
    room.founder.groups?.board?.groups.map(({ state }) => state).join() === 'commits';
  if (!(await room.until(45_000, commits)))
    throw new RoomFailure('opening', 'the phones form no group that commits');
  return phones;
}
