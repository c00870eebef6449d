/** Guests beyond the usual people: with any name, with patience, or with only a socket. */
import * as v from 'valibot';
import { messageToTabSchema, type MessageToTab } from '#signaling/rules/messages.ts';
import type { TestIdentity } from '../../../signaling/test-identity.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { Person } from '../../person.ts';
import type { SimulatedSocket } from '../../world/server.ts';
import { SimulatedThread } from '../../world/thread.ts';
import { sessionOf } from './screen.ts';
import { waitFor } from './story.ts';

/** Time for a page to load, or for the server to answer, in ms. */
const answerMsMax = 5_000;

/** Like `room.invite`, with a name that no device has yet. In this way a room can have any number of people. */
export function inviteAs(room: SimulatedRoom, name: string, link = room.founder.link): Person {
  const person = new Person(room.world, room.world.addBrowser(name), link);
  room.people.push(person);
  return person;
}

/** Enters `name` when the page of `person` asks for one. */
export async function enterName(room: SimulatedRoom, person: Person, name = person.name) {
  const code = await waitFor(room, answerMsMax, () => {
    const { place } = person;
    return place?.at === 'name' && place.code;
  });
  void person.tab.app?.join(code, name);
}

/** Somebody opens the link and enters `typed`. This person presses nothing else, so a page that refuses them stays. */
export async function tryToJoin(room: SimulatedRoom, name: string, typed = name): Promise<Person> {
  const person = new Person(room.world, room.world.addBrowser(name), room.founder.link);
  await enterName(room, person, typed);
  return person;
}

/** The name of the page that stands between this person and the room; otherwise where the tab is. */
export const entryPageOn = ({ place }: Person) =>
  place?.at === 'notice' ? place.notice : place?.at;

/** A script that asks the server for a place in the founder's room, and never makes a link. */
export class SilentSocket {
  readonly heard: MessageToTab[] = [];
  readonly link: SimulatedSocket;

  constructor(room: SimulatedRoom, { member, prove }: TestIdentity) {
    const { founder, code } = sessionOf(room.founder);
    const { device } = room.world.addBrowser(`script of ${member.name} at ${room.now}`);
    this.link = room.world.server.connect(new SimulatedThread(device), {
      message: (data) => {
        if (typeof data !== 'string') return;
        const message = v.parse(messageToTabSchema, JSON.parse(data));
        if (message.type !== 'welcome') return void this.heard.push(message);
        const proof = prove(message.nonce, code);
        this.link.send(JSON.stringify({ type: 'join', code, founder, member, proof, version: '' }));
      },
      close: () => undefined,
    });
  }

  /** Resolves to the server's answer. */
  answer(room: SimulatedRoom): Promise<MessageToTab> {
    return waitFor(room, answerMsMax, () => this.heard[0]);
  }
}
