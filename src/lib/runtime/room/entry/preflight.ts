/** What a device can test before a room is opened. Each test runs by itself and leaves nothing behind. */
import { iceHostOf } from '#signaling/rules/ice-address.ts';
import { surveyIce, type IceSurvey } from '#runtime/mesh/webrtc/ice-survey.ts';
import type { IceServers } from '#signaling/rules/messages.ts';
import { WorkerClock } from '#runtime/platform/clock.ts';
import {
  findStorageProblem,
  measureDiskWrite,
  type StorageProblem,
} from '#runtime/tab/storage/disk-probe.ts';
import { LagMeter } from '#runtime/tab/lag-meter.ts';
import { parseServerMessage, toRtcIceServer } from './signaling-events.ts';
import { browserPagePlatform, isStoragePersisted } from '#runtime/platform/browser.ts';
import { startWorker } from '#runtime/tab/browser-workers.ts';

export interface PreflightResults {
  /** The browser's user agent string. */
  readonly browser: string;
  /** Whether the page is a secure context: https or localhost. */
  readonly secure: boolean;
  /** Whether the browser can be asked to keep the screen on. */
  readonly screen: boolean;
  /** This field and the following ones are `null` until their tests have finished. */
  readonly server: ServerCheckResult | null;
  readonly ice: IceSurvey | null;
  readonly clocks: ClockCheckResult | null;
  readonly disk: DiskCheckResult | null;
}

export interface ServerCheckResult {
  /** From opening the connection to the server's first message, in ms; `null`: it did not answer. */
  readonly answerMs: number | null;
  /** Set if it answers plain requests, although its WebSocket does not. */
  readonly areSocketsBlocked?: boolean;
  /** Whether the check asks any STUN server. */
  readonly stun: boolean;
  /** The hosts of the STUN servers that the server names, and that the check may not contact. */
  readonly untestedHosts?: readonly string[];
  /** Whether the members of a room get a TURN server. It cannot be tested from outside. */
  readonly turn: boolean;
}

/** The greatest delay of a timer within two seconds, in ms. */
export interface ClockCheckResult {
  readonly workerMs: number;
  readonly pageMs: number;
}

export interface DiskCheckResult {
  /** How long a write takes; `null` if writing fails. */
  readonly writeMs: number | null;
  /** Why writing fails; `null` if it works, or if a database at least opens. */
  readonly problem?: StorageProblem | null;
  readonly persisted: boolean;
  /** Bytes that this page may store; `null`: the browser does not say. */
  readonly quota: number | null;
}

const serverMs = 5_000;
const clockMs = 2_000;

interface CheckedServer {
  /** The address of its WebSocket. */
  readonly url: string;
  /** Whether it answers a plain request. */
  isUp(): Promise<boolean>;
  /** Whether the check may contact a STUN server at this host. */
  mayContact(host: string): boolean;
}

/** Reports all results so far, after each test. */
export async function runPreflight(
  server: CheckedServer,
  emit: (findings: PreflightResults) => void,
): Promise<void> {
  let found: PreflightResults = {
    browser: navigator.userAgent,
    secure: isSecureContext,
    screen: 'wakeLock' in navigator,
    server: null,
    ice: null,
    clocks: null,
    disk: null,
  };
  const add = (more: Partial<PreflightResults>): void => emit((found = { ...found, ...more }));
  add({});
  const network = async (): Promise<void> => {
    const { finding, iceServers } = await tryServer(server);
    const areSocketsBlocked = finding.answerMs === null && (await server.isUp());
    add({ server: { ...finding, areSocketsBlocked } });
    add({ ice: await surveyIce(iceServers) });
  };
  const disk = async (): Promise<void> => add({ disk: await findDisk() });
  await Promise.all([network(), disk()]);
  // The clocks are tested last, so that the other tests do not delay their timers.
  add({ clocks: await findClocks() });
}

interface ServerTrial {
  readonly finding: ServerCheckResult;
  readonly iceServers: readonly RTCIceServer[];
}

/** Waits for the server's welcome, without entering a room. */
function tryServer(server: CheckedServer): Promise<ServerTrial> {
  const startedAt = performance.now();
  const socket = new WebSocket(server.url);
  return new Promise((resolve) => {
    const end = (answerMs: number | null, named: IceServers, turn: boolean): void => {
      socket.close();
      const hosts = new Set(named.map(({ urls }) => iceHostOf(urls)));
      const untestedHosts = [...hosts].filter((host) => !server.mayContact(host));
      const iceServers = named
        .filter(({ urls }) => server.mayContact(iceHostOf(urls)))
        .map(toRtcIceServer);
      resolve({
        finding: { answerMs, stun: iceServers.length > 0, untestedHosts, turn },
        iceServers,
      });
    };
    setTimeout(() => end(null, [], false), serverMs);
    socket.onclose = () => end(null, [], false);
    socket.onmessage = ({ data }: MessageEvent<unknown>) => {
      const message = parseServerMessage(data);
      if (message?.type !== 'welcome') return;
      end(performance.now() - startedAt, message.iceServers, message.hasTurn);
    };
  });
}

async function findDisk(): Promise<DiskCheckResult> {
  const storage = navigator.storage as StorageManager | undefined;
  // Safari has `estimate` since version 17.
  const estimate = await storage?.estimate?.().catch(() => undefined);
  const problem = await findStorageProblem(browserPagePlatform);
  const writeMs = problem ? null : await measureDiskWrite();
  const persisted = await isStoragePersisted();
  return { writeMs, problem, persisted, quota: estimate?.quota ?? null };
}

async function findClocks(): Promise<ClockCheckResult> {
  const { clock } = browserPagePlatform;
  const worker = new WorkerClock({ clock, startWorker });
  const meter = new LagMeter({ worker, page: clock }, () => undefined);
  await new Promise((resolve) => setTimeout(resolve, clockMs));
  const { lagMs, pageLagMs } = meter.lag;
  meter.close();
  worker.close();
  return { workerMs: lagMs, pageMs: pageLagMs };
}
