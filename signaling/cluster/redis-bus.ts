/**
 * A bus over the pub/sub of Redis or Valkey, which delivers messages in total order. Only this file loads ioredis.
 *
 * Delivery is at most once: a process that was disconnected cannot tell what it has missed. So when a connection
 * breaks, or its own heartbeat does not come back, this process treats all others as lost and continues alone. When
 * Redis is back, it triggers a merge of the rooms (`found`).
 */
import { Redis } from 'ioredis';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import {
  createSerialQueue,
  newProcessName,
  type BusEvents,
  type BusStatus,
  type RoomBus,
} from './bus.ts';
import type { ServerLog } from '../hosting/log.ts';

export interface RedisBusOptions {
  /** `redis://` or `rediss://`. */
  readonly url: string;
  readonly log: ServerLog;
  /** The heartbeat interval. Another process counts as lost after three intervals of silence. */
  readonly beatMs?: number;
}

const prefix = 'synod/1/';
const heartbeatChannel = `${prefix}processes`;
const channelOf = (process: string): string => `${prefix}process/${process}`;
const missedBeatsMax = 3;
const reconnectMsMax = 2_000;
/** The limit on bytes queued for Redis. Exceeding it means that Redis does not keep up. */
const pendingBytesMax = 64 * 1_048_576;
/** The maximum number of lost processes that are remembered in order to detect when they come back. */
const lostMax = 1_024;
const goodbyeMs = 1_000;

const clientOptions = {
  lazyConnect: true,
  // Do not queue messages while Redis is down: this process continues alone, so they would be stale later.
  enableOfflineQueue: false,
  autoResubscribe: false,
  autoResendUnfulfilledCommands: false,
  maxRetriesPerRequest: 0,
  retryStrategy: (times: number) => Math.min(reconnectMsMax, 100 * times),
};

interface InFlightMessage {
  readonly topic: string;
  readonly text: string;
  readonly reached: (processes: number) => void;
}

const noop = (): void => undefined;

export class RedisBus implements RoomBus {
  readonly process = newProcessName();
  readonly #publisher: Redis;
  readonly #subscriber: Redis;
  readonly #log: ServerLog;
  readonly #beatMs: number;
  readonly #topics = new Map<string, (text: string) => void>();
  /** Messages published and not yet received back, by number. */
  readonly #inFlight = new Map<number, InFlightMessage>();
  /** Heartbeats that each process has missed. With timestamps, a pause of this process would look like their failure. */
  readonly #missedBeats = new Map<string, number>();
  readonly #lost = new Set<string>();
  readonly #inOrder = createSerialQueue();
  #events: BusEvents | null = null;
  #timer: NodeJS.Timeout | null = null;
  #state: 'down' | 'subscribing' | 'up' | 'closed' = 'down';
  #beatsUnanswered = 0;
  #published = 0;
  #pendingBytes = 0;
  #hasLoggedOutage = false;

  constructor({ url, log, beatMs = 2_000 }: RedisBusOptions) {
    this.#log = log;
    this.#beatMs = beatMs;
    // Naming the default type argument saves seconds: to infer it, the compiler compares all Redis commands.
    this.#publisher = new Redis<'legacy'>(url, clientOptions);
    this.#subscriber = new Redis<'legacy'>(url, clientOptions);
  }

  get status(): BusStatus {
    return { kind: 'redis', connected: this.#state === 'up', others: this.#missedBeats.size };
  }

  start(events: BusEvents): void {
    this.#events = events;
    this.#subscriber.on('messageBuffer', (channel: Buffer, message: Buffer) => {
      try {
        this.#receive(channel.toString('utf8'), message);
      } catch (error) {
        // Do not rethrow, or the later messages of the same socket read would be lost.
        this.#log.error('Skipped a message of the bus after an internal error:', error);
      }
    });
    for (const client of [this.#publisher, this.#subscriber]) {
      client.on('ready', () => void this.#onReady());
      client.on('close', () => this.#onDown('its connection ended'));
      client.on('error', (error: Error) => this.#onDown(error.message));
      client.connect().catch(noop);
    }
    this.#timer = setInterval(() => this.#beat(), this.#beatMs).unref();
  }

  listen(topic: string, receive: (text: string) => void, listening: () => void): void {
    this.#topics.set(topic, receive);
    if (this.#state !== 'up') return listening();
    // Continue even if this fails: when the connection breaks, all other processes count as lost anyway.
    this.#subscriber.subscribe(prefix + topic).then(listening, listening);
  }

  leave(topic: string): void {
    this.#topics.delete(topic);
    if (this.#state === 'up') this.#subscriber.unsubscribe(prefix + topic).catch(noop);
  }

  publish(topic: string, text: string, reached: (processes: number) => void = noop): void {
    const message = { topic, text, reached };
    if (this.#state !== 'up') return this.#deliverLocally(message);
    const number = ++this.#published;
    this.#inFlight.set(number, message);
    this.#publisher.publish(prefix + topic, `${this.process} ${number} ${text}`).then(
      (processes) => {
        if (this.#inFlight.has(number) || this.#state === 'up') reached(processes);
      },
      (error: Error) => this.#onDown(error.message),
    );
  }

  sendTo(process: string, bytes: Buffer, reached: (isReached: boolean) => void): void {
    const isFull = this.#pendingBytes + bytes.length > pendingBytesMax;
    if (this.#state !== 'up' || isFull) return reached(false);
    this.#pendingBytes += bytes.length;
    const done = (isReached: boolean): void => {
      this.#pendingBytes -= bytes.length;
      reached(isReached);
    };
    this.#publisher.publish(channelOf(process), bytes).then(
      (processes) => done(processes > 0),
      () => done(false),
    );
  }

  async close(): Promise<void> {
    const wasUp = this.#state === 'up';
    if (this.#timer) clearInterval(this.#timer);
    const goodbye = wasUp ? this.#publisher.publish(heartbeatChannel, `${this.process} bye`) : null;
    this.#state = 'closed';
    const timeout = new Promise((resolve) => setTimeout(resolve, goodbyeMs).unref());
    await Promise.race([goodbye?.catch(noop), timeout]);
    this.#publisher.disconnect();
    this.#subscriber.disconnect();
  }

  /** Once both Redis connections are ready, restores all subscriptions, and only then resumes publishing. */
  async #onReady(): Promise<void> {
    if (this.#state !== 'down') return;
    if (this.#publisher.status !== 'ready' || this.#subscriber.status !== 'ready') return;
    this.#state = 'subscribing';
    const topics = [...this.#topics.keys()];
    try {
      await this.#subscriber.subscribe(heartbeatChannel, channelOf(this.process));
      for (const topic of topics) await this.#subscriber.subscribe(prefix + topic);
    } catch {
      return this.#onDown('it let nobody listen');
    }
    if (this.#currentState() !== 'subscribing') return;
    this.#state = 'up';
    // Catch up on the topics that were added or left while the subscription was pending.
    for (const topic of this.#topics.keys()) {
      if (!topics.includes(topic)) this.#subscriber.subscribe(prefix + topic).catch(noop);
    }
    for (const topic of topics) {
      if (!this.#topics.has(topic)) this.#subscriber.unsubscribe(prefix + topic).catch(noop);
    }
    this.#beatsUnanswered = 0;
    this.#hasLoggedOutage = false;
    this.#log.warn('The bus is connected: rooms are shared with other processes.');
    this.#beat();
    this.#events?.found();
  }

  /** The current state: TypeScript does not see that it can change during an `await`. */
  #currentState(): string {
    return this.#state;
  }

  #onDown(why: string): void {
    if (this.#state === 'closed') return;
    if (!this.#hasLoggedOutage) {
      this.#hasLoggedOutage = true;
      this.#log.warn(`The bus is down (${why}): rooms go on in this process alone.`);
    }
    if (this.#state === 'down') return;
    this.#state = 'down';
    for (const client of [this.#publisher, this.#subscriber]) {
      if (client.status === 'ready') client.disconnect(true);
    }
    this.#missedBeats.clear();
    this.#events?.lost(null);
    const inFlight = [...this.#inFlight.values()];
    this.#inFlight.clear();
    for (const message of inFlight) this.#deliverLocally(message);
  }

  /** Delivers to this process alone. */
  #deliverLocally({ topic, text, reached }: InFlightMessage): void {
    this.#inOrder(() => {
      reached(1);
      this.#topics.get(topic)?.(text);
    });
  }

  #receive(channel: string, message: Buffer): void {
    if (this.#state !== 'up') return;
    if (channel === channelOf(this.process)) return this.#events?.received(message);
    const text = message.toString('utf8');
    const [process = '', number = ''] = text.split(' ', 2);
    if (channel === heartbeatChannel) return this.#onBeat(process, number);
    if (process === this.process && !this.#inFlight.delete(Number(number))) return;
    const receive = this.#topics.get(channel.slice(prefix.length));
    this.#inOrder(() => receive?.(text.slice(process.length + number.length + 2)));
  }

  #onBeat(process: string, word: string): void {
    if (process === this.process) {
      this.#beatsUnanswered = 0;
    } else if (word === 'bye') {
      this.#markLost(process);
      this.#lost.delete(process);
    } else {
      this.#missedBeats.set(process, 0);
      if (this.#lost.delete(process)) this.#events?.found();
    }
  }

  #beat(): void {
    if (this.#state !== 'up') return;
    if (this.#beatsUnanswered++ >= missedBeatsMax) return this.#onDown('it does not answer');
    for (const [process, silent] of this.#missedBeats) {
      if (silent >= missedBeatsMax) this.#markLost(process);
      else this.#missedBeats.set(process, silent + 1);
    }
    this.#publisher.publish(heartbeatChannel, `${this.process} lives`).catch(noop);
  }

  #markLost(process: string): void {
    if (!this.#missedBeats.delete(process)) return;
    this.#lost.add(process);
    evictOldest(this.#lost, lostMax);
    this.#log.info('process lost');
    this.#events?.lost(process);
  }
}
