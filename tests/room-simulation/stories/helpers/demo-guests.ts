/** Demos after *Add your phone*, and their guests. */
import { type RoomProtocolName, seatsForOneFault } from '#protocols/registry.ts';
import { present } from '../../../setup/present.ts';
import { pressRun, type TabFate } from '../../demo.ts';
import type { Person } from '../../person.ts';
import { SimulatedRoom } from '../../simulated-room.ts';
import { writeKey } from './actions.ts';
import { inviteAs } from './guests.ts';
import { viewOf } from './screen.ts';
import { expectOnScreens, screenWaitMsMax, waitFor } from './story.ts';

/** How many of a demo's other tabs open: none as on a phone, one as with a popup blocker, or all. */
export type OpenTabs = 'no tab' | 'one tab' | 'all tabs';

interface DemoSetup {
  readonly protocol?: RoomProtocolName;
  readonly tabs?: OpenTabs;
  readonly seed?: number;
}

type DemoStory = (room: SimulatedRoom, ana: Person) => Promise<void>;

/** Plays `story` in a running demo whose store has the key `before`. By default it is Raft with Ana, Ben and a bot. */
export function inDemo(story: DemoStory, setup: DemoSetup = {}): Promise<void> {
  const { protocol = 'raft', tabs = 'one tab', seed = 1 } = setup;
  const length = seatsForOneFault(protocol) - 1;
  const opened = { 'no tab': 0, 'one tab': 1, 'all tabs': length }[tabs];
  const fates = Array.from({ length }, (_, i): TabFate => (i < opened ? 'opens' : 'blocked'));
  return SimulatedRoom.play(seed, async (room) => {
    const ana = await pressRun(room, protocol, fates);
    await expectOnScreens(room, room.people, ({ view }) => (view?.store.total ?? 0) > 0, true);
    room.shareLink();
    await writeKey(room, ana, 'before');
    await story(room, ana);
  });
}

/** What the sheet *Add your phone* does, at once or after *Let other devices in*. */
export const addYourPhone = ({ screen }: Person): void =>
  void present(screen).facilitatorActions.seatNewcomers();

export const hasRunningReplica = ({ view }: Person): boolean =>
  view?.seats.some(({ mine, condition }) => mine && condition === 'running') ?? false;

/** Somebody scans the code. Resolves when that person's replica runs. */
export async function seatPhone(room: SimulatedRoom, name: string): Promise<Person> {
  const guest = inviteAs(room, name);
  await waitFor(room, screenWaitMsMax, () => hasRunningReplica(guest));
  return guest;
}

/** What the screen of `viewer` says of each guest, by name. */
export const guestStatesOn = ({ view }: Person) =>
  Object.fromEntries(view?.guests.map(({ name, state }) => [name, state]) ?? []);

/** Presses *Give … a seat* on the screen of `host`. */
export function pressGiveSeat(host: Person, name: string): void {
  const guest = present(viewOf(host).guests.find((one) => one.name === name));
  void present(host.screen).facilitatorActions.seatGuest(guest.id);
}
