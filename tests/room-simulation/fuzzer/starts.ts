/** Demos and slow starts. A slow start must be only slow. */
import { SeededRandom } from '#runtime/simulator/random.ts';
import { demoTickets, loadTab, pressRun, type TabFate } from '../demo.ts';
import type { Person } from '../person.ts';
import { RoomFailure, type RoomSetup, type SimulatedRoom } from '../simulated-room.ts';

/** In a slow start, in ms. The long ones outlast the time limits of sockets and dials. */
const loadTimes = [0, 3_000, 8_000, 25_000, 45_000];
const stallTimes = [300, 1_500, 1_500, 4_000, 4_000, 11_000, 16_000];
/** The stalls of one start together, in ms. */
const stalledMsMax = 20_000;
const demoMsMax = 120_000;

/** Stalls one page after the other, while `start` runs. Resolves when all run again. */
export async function withStalls(room: SimulatedRoom, start: () => Promise<void>): Promise<void> {
  const { scheduler, seed } = room.world;
  const random = new SeededRandom(seed, 'stalls');
  let leftMs = stalledMsMax;
  let stalledUntil = 0;
  const stallOne = (): void => {
    const ms = Math.min(leftMs, random.pick(stallTimes));
    if (ms === 0) return;
    leftMs -= ms;
    stalledUntil = room.now + ms;
    random.pick(room.people).tab.stall(ms);
    scheduler.after(ms + random.between(1, 400), stallOne);
  };
  scheduler.after(random.between(300, 1_200), stallOne);
  await start();
  leftMs = 0;
  await room.pass(stalledUntil - room.now);
}

/**
 * The first person presses the button of a demo. The other people are her tabs, and the bots are blocked tabs.
 *
 * @throws RoomFailure unless the first cluster has all these tabs, and no screen shows a lobby or a problem before it
 */
export async function startDemo(
  room: SimulatedRoom,
  { protocol, people, bots, isSlow }: RoomSetup & { readonly isSlow: boolean },
): Promise<void> {
  const random = new SeededRandom(room.world.seed, 'loads');
  const tickets = demoTickets.slice(0, people.length - 1);
  const ana = room.invite(people[0]);
  const fates = [...tickets.map((): TabFate => 'slow'), ...Array<TabFate>(bots).fill('blocked')];
  await pressRun(room, protocol, fates);
  for (const ticket of tickets) {
    const loadMs = isSlow ? random.pick(loadTimes) : 0;
    room.world.scheduler.after(loadMs, () => loadTab(room, ana, ticket));
  }
  const hasCommitted = ({ view }: Person) => view?.header.seated && view.store.total > 0;
  const hasStarted = await room.until(demoMsMax, () => {
    for (const person of room.people) checkStartingScreen(person);
    return room.people.length === people.length && room.people.every(hasCommitted);
  });
  const seats = ana.view?.seats.map(({ name }) => name) ?? [];
  if (!hasStarted || seats.length !== people.length + bots || ana.view?.header.epoch !== 1)
    throw new RoomFailure('demo', `epoch ${ana.view?.header.epoch} has ${seats.join(', ')}`);
  room.shareLink();
}

function checkStartingScreen({ name, view, tab }: Person): void {
  if (view?.header.problem) throw new RoomFailure('demo', `${name}: ${view.header.problem}`);
  if (view?.header.phase === 'lobby' && tab.app?.tabs.skipsLobbyOf === null)
    throw new RoomFailure('demo', `${name} sees the lobby`);
}
