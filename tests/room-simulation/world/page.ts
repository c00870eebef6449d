/** One load of a page in a simulated browser: the {@link MemberPlatform} that the real code of a room runs on. */
import { gzipSync } from 'node:zlib';
import type { WebRtcDriver } from '#runtime/mesh/webrtc/channel-attempt.ts';
import type { Platform, TabEvent } from '#runtime/platform/platform.ts';
import { UnsavedWork } from '#runtime/platform/unsaved-work.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import { loopbackHeader } from '#signaling/rules/lan-address.ts';
import { keyValueStorageOf, type SimulatedBrowser } from './browser.ts';
import { claimSimulatedPeerId } from './peerjs.ts';
import type { SimulatedSocket } from './server.ts';
import { SimulatedThread } from './thread.ts';
import { SimulatedPeerConnection } from './web-rtc.ts';
import { SimulatedPort, startWorker } from './workers.ts';
import type { SimulatedWorld } from './world.ts';

/** What a page knows of its tab. */
export interface PageHost {
  readonly browser: SimulatedBrowser;
  readonly notes: Map<string, string>;
  readonly href: string;
  readonly isHidden: boolean;
  reload(): void;
}

const loopback = { port: '49152', id: 'simulated' };

/** A real `Response` would read its body outside the simulation's scheduler. */
const answerOf = (status: number, body: string, headers = {}) => ({
  status,
  headers: new Headers(headers),
  json: async () => JSON.parse(body),
});

export class SimulatedPage {
  readonly thread: SimulatedThread;
  readonly platform: MemberPlatform;
  readonly sockets: SimulatedSocket[] = [];
  readonly channels: SimulatedPeerConnection[] = [];
  readonly #world: SimulatedWorld;
  readonly #browser: SimulatedBrowser;
  readonly #listeners = new Set<(event: TabEvent) => void>();

  constructor(world: SimulatedWorld, tab: PageHost, { isReloaded } = { isReloaded: false }) {
    const { browser } = tab;
    const { device } = browser;
    const thread = new SimulatedThread(device);
    const locks = device.traits.isSecure ? browser.locksFor(thread) : null;
    this.#world = world;
    this.#browser = browser;
    this.thread = thread;
    this.platform = {
      ...this.#platformOf(thread),
      browserStorage: keyValueStorageOf(browser.notes, thread),
      tabStorage: keyValueStorageOf(tab.notes, thread),
      unsavedWork: new UnsavedWork(),
      locks: () => locks,
      openChannel: (name) => browser.openChannel(thread, name),
      openSocket: (_, events) => {
        const socket = world.server.connect(thread, events);
        this.sockets.push(socket);
        return socket;
      },
      fetch: (url, timeoutMs) => this.#fetchAddresses(url, timeoutMs),
      isFromSynodServer: () => true,
      fetchCode: (parts) =>
        new Promise((resolve, reject) => browser.code.load(parts, resolve, reject)),
      prefetchCode: (parts, signal) => browser.code.prefetch(parts, signal),
      href: () => tab.href,
      isReloaded: () => isReloaded,
      reload: () => thread.post(0, () => tab.reload()),
      userAgent: () => browser.userAgent,
      isHidden: () => tab.isHidden,
      isOnline: () => device.network !== 'offline',
      onTabEvent: (listener) => {
        this.#listeners.add(listener);
        return () => this.#listeners.delete(listener);
      },
      gzip: (text) => Promise.resolve(gzipSync(Buffer.concat(text), { level: 1 })),
      persistStorage: () => Promise.resolve(false),
      startWorker: (program) =>
        startWorker(thread, program, browser.code, (own) => this.#platformOf(own)),
      createPorts: () =>
        SimulatedPort.pair(thread, thread) as unknown as [MessagePort, MessagePort],
      webRtc: this.#webRtc(),
      claimPeerId: (options) =>
        claimSimulatedPeerId(world.peerServer, thread, this.#webRtc(), options),
      deviceCapabilities: async (iceServers) => {
        for (const { urls } of iceServers) world.usedIceServers.add(String(urls));
        const secure = device.traits.isSecure;
        return { webRtc: true, candidates: ['host'], secure, persisted: false };
      },
    };
  }

  emit(event: TabEvent): void {
    for (const listener of [...this.#listeners]) listener(event);
  }

  #platformOf(thread: SimulatedThread): Platform {
    const { scheduler, name } = thread.device;
    const random = thread.device.randomFor('thread');
    return {
      clock: thread,
      random: () => random.next() / 2 ** 32,
      randomBytes: (length) => Uint8Array.from({ length }, () => random.next() >>> 24),
      crypto: this.#world.keys.cryptographyFor(thread),
      commandBytesMax: thread.device.commandBytesMax,
      indexedDB: () => this.#browser.indexedDbFor(thread),
      load: (importing) =>
        new Promise((resolve, reject) => {
          const load = (): void => scheduler.waitFor(importing().then(resolve, reject));
          this.#browser.code.load(
            ['page'],
            () => thread.post(random.between(5, 200), load),
            reject,
          );
        }),
      warn: (text) => scheduler.noteError(`${name} warns: ${text}`),
      reportError: scheduler.noteError,
    };
  }

  #webRtc(): WebRtcDriver {
    return {
      isAvailable: () => true,
      start: (options, events) => {
        for (const { urls } of options.iceServers) this.#world.usedIceServers.add(String(urls));
        const attempt = new SimulatedPeerConnection(this.#world, this.thread, options, events);
        this.channels.push(attempt);
        return attempt;
      },
    };
  }

  /** A room asks its server only for the server's other addresses. */
  #fetchAddresses(url: URL, timeoutMs: number): ReturnType<MemberPlatform['fetch']> {
    const { refusal } = this.#world.server;
    return new Promise((resolve, reject) => {
      if (refusal === 'hangs') {
        this.thread.post(timeoutMs, () => reject(new DOMException('Timed out', 'TimeoutError')));
        return;
      }
      this.thread.post(20, () => {
        const isAnswered = this.#world.server.isUp && this.thread.device.isReachable;
        if (refusal) resolve(answerOf(refusal.status, refusal.body));
        else if (isAnswered) resolve(this.#serverAnswerTo(url));
        else reject(new TypeError('Failed to fetch'));
      });
    });
  }

  #serverAnswerTo({ port }: URL) {
    const { addresses } = this.#world.server;
    if (addresses[0]?.kind === 'public') return answerOf(200, JSON.stringify(addresses));
    if (!this.thread.device.traits.runsServer) return answerOf(200, '[]');
    if (port === loopback.port)
      return answerOf(200, JSON.stringify({ id: loopback.id, addresses }));
    return answerOf(200, '[]', { [loopbackHeader]: `${loopback.id} ${loopback.port}` });
  }
}
