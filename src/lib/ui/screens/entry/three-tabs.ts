/**
 * *Open three tabs*. A browser may open only one tab for each press, and the code of a room is not known during that
 * press. So the tabs open first, and find each other on a channel of this browser. The last one, which is in front,
 * then starts the room and invites the others.
 */
import * as v from 'valibot';
import { openBroadcastChannel } from '#runtime/tab/storage/site-data.ts';

/** One for each tab, in the order in which they open. */
export const threeTabsNames = ['Ana', 'Ben', 'Eva'] as const;
export type ThreeTabsName = (typeof threeTabsNames)[number];

export const hostTabName: ThreeTabsName = 'Eva';

/**
 * The address of one of the tabs.
 *
 * @param group any word that the three tabs share, and no others
 * @param query names the PeerServer as an invitation does, with its `?`; or is empty
 */
export const threeTabsAddress = (group: string, name: ThreeTabsName, query: string): string =>
  `#/tabs/${group}/${name}${query}`;

/**
 * Opens as many of the other tabs as the browser allows. Call it during a press.
 *
 * @returns the address for this tab
 */
export function openOtherTabs(query: string): string {
  const group = Math.random().toString(36).slice(2);
  const [own, ...others] = threeTabsNames;
  // With an opener, a tab would share this one's process, and get a copy of the seat ids in its session storage.
  for (const name of others)
    window.open(threeTabsAddress(group, name, query), '_blank', 'noopener');
  return threeTabsAddress(group, own, query);
}

const messageSchema = v.variant('type', [
  v.object({ type: v.picklist(['here', 'gone']), name: v.picklist(threeTabsNames) }),
  v.object({ type: v.literal('invitation'), address: v.string() }),
]);

export interface ThreeTabsListener {
  /** Another tab has opened or gone. `present` has all that are open, and this one. */
  onPresent(present: readonly ThreeTabsName[]): void;
  onInvited(address: string): void;
}

/** One tab's end of the channel. If the browser refuses channels, it receives nothing. */
export class ThreeTabsChannel {
  readonly #own: ThreeTabsName;
  #channel: ReturnType<typeof openBroadcastChannel>;
  /** After the invitation, each tab leaves this page for the room, and does not announce that. */
  #isInvited = false;

  constructor(group: string, own: ThreeTabsName, listener: ThreeTabsListener) {
    const present = new Set([own]);
    this.#own = own;
    this.#channel = openBroadcastChannel(`synod-tabs/${group}`);
    this.#channel?.addEventListener('message', ({ data }) => {
      if (!v.is(messageSchema, data)) return;
      if (data.type === 'invitation') {
        this.#isInvited = true;
        return listener.onInvited(data.address);
      }
      const isHere = data.type === 'here';
      if (data.name === own || present.has(data.name) === isHere) return;
      if (isHere) {
        present.add(data.name);
        // The newcomer has missed what this tab sent before.
        this.#send({ type: 'here', name: own });
      } else present.delete(data.name);
      listener.onPresent([...present]);
    });
    this.#send({ type: 'here', name: own });
  }

  /** @param address the part of an invitation from `#` on */
  invite(address: string): void {
    this.#isInvited = true;
    this.#send({ type: 'invitation', address });
  }

  /** Call it also when the page is closed or reloaded: the others greet only a tab that they miss. */
  close(): void {
    if (!this.#isInvited) this.#send({ type: 'gone', name: this.#own });
    this.#channel?.close();
    // A closed channel throws at every message.
    this.#channel = null;
  }

  #send(message: v.InferOutput<typeof messageSchema>): void {
    this.#channel?.postMessage(message);
  }
}
