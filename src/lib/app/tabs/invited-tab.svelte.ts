/** A tab opened by another tab of this browser. It gets an invitation from its opener, and joins without a prompt. */
import { parseRoomCode } from '#signaling/rules/messages.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import type { PeerServerConfig } from '#runtime/room/entry/rendezvous.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';
import { seatOfTab } from '#runtime/tab/storage/seat-index.ts';
import { parsePeerServerParams } from '#ui/base/addresses/addresses.ts';
import { ticketKey } from './open-tab.ts';
import type { OwnTabs } from './own-tabs.svelte.ts';
import { openOwnTabChannel, type OwnTabChannel, type OwnTabMessage } from './tab-channel.ts';

/** What this class needs of the app. */
interface InvitedApp {
  readonly platform: PagePlatform;
  readonly tabs: Pick<OwnTabs, 'opener' | 'onOpened' | 'onInvited'>;
  readonly rendezvous: { place: PeerServerConfig | null };
  join(address: string, name: string): Promise<void>;
}

/** How often a new tab polls its opener for status. The opener also pushes the invitation as soon as it is ready. */
const askEveryMs = 1_000;
/** The limit on unanswered polls. It is higher in a tab that a button opened, as the opener may still be loading. */
const unansweredMax = { opened: 60, other: 4 };

export class InvitedTab {
  /**
   * `unknown`: no tab of this browser recognizes the ticket. `noPath`: WebRTC failed, so the demo runs without this
   * tab.
   */
  state = $state<'waiting' | 'unknown' | 'noPath' | 'invited'>('waiting');
  /** Why the opener has no room yet; empty if nothing is known. */
  problem = $state('');
  readonly #app: InvitedApp;
  readonly #ticket: string;
  readonly #channel: OwnTabChannel;
  readonly #stopAsking: () => void;
  #unanswered = 0;

  constructor(app: InvitedApp, ticket: string) {
    this.#app = app;
    this.#ticket = ticket;
    app.tabs.onOpened(ticket);
    this.#channel = openOwnTabChannel(app.platform, (message) => this.#onMessage(message));
    this.#stopAsking = repeatOnClock(app.platform.clock, askEveryMs, () => this.#ask());
    this.#ask();
  }

  /** Stops asking, and cancels the ticket. A tab that is already invited continues to enter the room. */
  close(): void {
    this.#stopAsking();
    if (this.state === 'invited') return;
    this.#app.tabs.opener.stop();
    this.#channel.send({ type: 'cancel', ticket: this.#ticket });
    this.#channel.close();
  }

  #ask(): void {
    const isOpened = this.#app.platform.tabStorage.get(ticketKey) === this.#ticket;
    // A frozen opener may still know the ticket.
    if (this.#app.tabs.opener.isSilent) this.#unanswered = 0;
    if (this.#unanswered++ >= unansweredMax[isOpened ? 'opened' : 'other']) this.state = 'unknown';
    this.#channel.send({ type: 'ask', ticket: this.#ticket });
  }

  #onMessage(message: OwnTabMessage): void {
    const isOurs = 'ticket' in message && message.ticket === this.#ticket;
    if (!isOurs || this.state === 'invited') return;
    if (message.type === 'invitation') void this.#enter(message.address, message.name);
    if (message.type === 'noPath') {
      this.#stopAsking();
      this.state = 'noPath';
    }
    if (message.type !== 'wait') return;
    this.state = 'waiting';
    this.#unanswered = 0;
    this.problem = message.problem;
  }

  async #enter(address: string, name: string): Promise<void> {
    const { platform, tabs, rendezvous } = this.#app;
    const code = parseRoomCode(address) ?? '';
    this.#stopAsking();
    this.state = 'invited';
    this.problem = '';
    // Clear the tab storage: the browser copied it from the opener, including the opener's seats, agenda and game.
    for (const key of platform.tabStorage.keys()) platform.tabStorage.drop(key);
    tabs.onInvited(this.#ticket, code);
    rendezvous.place = parsePeerServerParams(address);
    await this.#app.join(address, name);
    const member = seatOfTab(platform, code);
    if (member) this.#channel.send({ type: 'entering', ticket: this.#ticket, code, member });
    this.#channel.close();
  }
}
