/** A demo in a simulated room: one press, and the tabs of one browser are its people. */
import type { RoomProtocolName } from '#protocols/registry.ts';
import { answerPings, type OpenedTab } from '#app/tabs/open-tab.ts';
import { Person } from './person.ts';
import type { SimulatedRoom } from './simulated-room.ts';

/** A `slow` tab has opened, and loads only at {@link loadTab}. */
export type TabFate = 'opens' | 'blocked' | 'slow';

/** The browser of `opener` loads a tab with this ticket. It becomes one of the room's people. */
export function loadTab(room: SimulatedRoom, opener: Person, ticket: string): Person {
  const { page } = opener.tab;
  if (page) answerPings((name) => page.platform.openChannel(name), ticket);
  const tab = new Person(room.world, opener.browser, `#/tabs/${ticket}`, ticket);
  tab.link = opener.link;
  room.people.push(tab);
  return tab;
}

/** The ticket of a tab is the name that it will get. */
export const demoTickets = ['Ben', 'Eva', 'Leo', 'Ida', 'Max', 'Noa', 'Kim'];

/** The founder presses the button of a demo. Resolves to her when the press has happened. */
export async function pressRun(
  room: SimulatedRoom,
  protocol: RoomProtocolName,
  fates: readonly TabFate[],
): Promise<Person> {
  const ana = room.people[0] ?? room.invite();
  const app = await room.until(1_000, () => ana.tab.app);
  const tabs = demoTickets.slice(0, fates.length).map((ticket, i): OpenedTab => ({
    ticket,
    isBlocked: fates[i] === 'blocked',
    window: {
      get closed() {
        return room.people.some(({ name, tab }) => name === ticket && tab.state === 'closed');
      },
    },
  }));
  void app?.tabs.runDemo({ protocol, seats: fates.length + 1, tabs });
  for (const [i, { ticket }] of tabs.entries())
    if (fates[i] === 'opens') loadTab(room, ana, ticket);
  return ana;
}
