/** What the limits keep for one tab: its budgets, its send queue, and how often it has broken a rule. */
import type { ServerCounters } from '../hosting/metrics.ts';
import type { Hub, Tab } from '../hub.ts';
import { findRoom, roomDirectoryKey } from '../rules/directory.ts';
import { relayHeaderBytes, socketCloseCodes, type MessageToTab } from '../rules/messages.ts';
import { guestsServedAt, isFacilitator, personIdAt } from '../rules/room-state.ts';
import {
  createTokenBucket,
  signalingRates,
  spendTokens,
  type TokenBucket,
} from '../rules/token-bucket.ts';
import { workCostsInBytes, type SocketMeter } from './budgets.ts';
import { HallUpdateBatcher } from './hall-update-batcher.ts';
import type { SocketOutbox } from './outbox.ts';

export const connectedClientLimits = {
  /** A socket is closed after this many malformed messages. An outdated tab sends only one; a fuzzer sends more. */
  badMessagesMax: 16,
  /** A socket is closed once the rate limits have dropped this many of its messages. */
  droppedMax: 2_000,
  /** A socket that has entered no room after this long is closed. */
  enterWithinMs: 60_000,
  /** `too-fast` is sent at most this often: a flood is not answered message by message. */
  tooFastEveryMs: 1_000,
} as const;

/** A room addresses one message to many tabs. It is serialized only once. */
const texts = new WeakMap<MessageToTab, string>();

export class ConnectedClient {
  readonly address: string;
  /** The time at which the tab connected, in ms. */
  readonly connectedAt: number;
  readonly #hub: Hub;
  readonly #counters: ServerCounters;
  readonly #entries: TokenBucket;
  readonly #hallUpdates: HallUpdateBatcher;
  #badMessages = 0;
  #dropped = 0;
  #sentTooFastAt = -Infinity;
  readonly tab: Tab;
  readonly meter: SocketMeter;
  readonly outbox: SocketOutbox;

  constructor(
    { hub, counters }: { hub: Hub; counters: ServerCounters },
    tab: Tab,
    meter: SocketMeter,
    outbox: SocketOutbox,
  ) {
    this.tab = tab;
    this.meter = meter;
    this.outbox = outbox;
    this.#hub = hub;
    this.#counters = counters;
    this.address = meter.address;
    this.connectedAt = hub.platform.now();
    this.#entries = createTokenBucket(signalingRates.entriesPerSocket, this.connectedAt);
    this.#hallUpdates = new HallUpdateBatcher(hub.platform, (message) => this.#queue(message));
  }

  /** Whether the tab may send an entry request or a policy now. */
  takeEntry(): boolean {
    return spendTokens(this.#entries, signalingRates.entriesPerSocket, this.#hub.platform.now());
  }

  /** Counts a message that was dropped for coming too fast. */
  rejectTooFast(): void {
    const now = this.#hub.platform.now();
    this.#counters.messages.inc({ type: 'dropped' });
    if (++this.#dropped >= connectedClientLimits.droppedMax) return this.#expel();
    if (now - this.#sentTooFastAt < connectedClientLimits.tooFastEveryMs) return;
    this.#sentTooFastAt = now;
    this.#hub.refuse(this.tab, 'too-fast');
  }

  /** Queues a relayed frame, which begins with its sender's id. */
  sendFrame(frame: Buffer): void {
    const sender = frame.toString('hex', 0, relayHeaderBytes);
    if (this.#hallUpdates.hasPendingChange(sender)) this.#hallUpdates.flush();
    const isSent = this.#hub.roomOf(this.tab)?.hall.has(sender)
      ? this.outbox.forwardFromHall(sender, frame)
      : this.outbox.forward(sender, frame);
    if (isSent) this.#counters.relayedBytes.inc(frame.length);
    else this.#counters.messages.inc({ type: 'unread' });
  }

  /** Queues a message. The hub's answers also show that the tab has entered a room, or has sent a malformed message. */
  send(message: MessageToTab): void {
    if (message.type === 'hall') return this.#hallUpdates.add(message);
    // Keep the order: a promoted guest must leave the hall before it arrives as a member.
    if (message.type === 'arrived' || message.type === 'joined') this.#hallUpdates.flush();
    if (message.type === 'joined' || message.type === 'inHall') this.#onJoined(message);
    this.#queue(message);
    const wasMalformed = message.type === 'error' && message.error === 'bad-message';
    if (wasMalformed && ++this.#badMessages >= connectedClientLimits.badMessagesMax) this.#expel();
  }

  #queue(message: MessageToTab): void {
    const text = texts.get(message) ?? JSON.stringify(message);
    texts.set(message, text);
    if (message.type === 'signal') {
      if (!this.outbox.forward(message.from, text)) this.#counters.messages.inc({ type: 'unread' });
    } else if (!this.outbox.send(text)) this.#hub.steps.close(this.tab, 'not-reading');
  }

  #onJoined(joined: Extract<MessageToTab, { type: 'joined' | 'inHall' }>): void {
    const { meter, tab } = this;
    const room = findRoom(this.#hub.directory, joined);
    const id = room && personIdAt(room, tab.id);
    if (!room || id === undefined) return;
    if (joined.type === 'inHall') return meter.enterHall(roomDirectoryKey(room), id);
    meter.enter(roomDirectoryKey(room), id, () => guestsServedAt(room, tab.id));
    // Charge for the fan-out: every member is notified, and a joining facilitator receives the list of guests.
    const guests = isFacilitator(room, id) ? room.hall.size : 0;
    meter.charge(joined.members.length * workCostsInBytes.text + guests * workCostsInBytes.frame);
  }

  #expel(): void {
    this.#hub.steps.close(this.tab, 'misbehaved', socketCloseCodes.misbehaved);
  }
}
