/** What a device can test before a room is opened. Each test runs by itself and leaves nothing behind. */
import { surveyIce, type IceSurvey } from '#runtime/mesh/webrtc/ice-survey.ts';
import { WorkerClock } from '#runtime/tab/clock.ts';
import { tryDisk } from '#runtime/tab/storage/disk-trial.ts';
import { PaceMeter } from '#runtime/tab/pace.ts';
import { parseToTab, plainServer } from './signaling-events.ts';
import { browserPage, isPersisted } from '#runtime/platform/browser.ts';
import { startWorker } from '#runtime/platform/browser-workers.ts';

export interface PreflightFindings {
  /** Its user agent string. */
  readonly browser: string;
  /** https or localhost. */
  readonly secure: boolean;
  /** Whether the browser can be asked to keep the screen on. */
  readonly screen: boolean;
  /** The rest is `null` until it is known. */
  readonly server: ServerFinding | null;
  readonly ice: IceSurvey | null;
  readonly clocks: ClockFinding | null;
  readonly disk: DiskFinding | null;
}

export interface ServerFinding {
  /** From opening the connection to the server's first message, in ms; `null`: it did not answer. */
  readonly answerMs: number | null;
  readonly stun: boolean;
  /** Whether the members of a room get a TURN server. It cannot be tested from outside. */
  readonly turn: boolean;
}

/** The greatest delay of a timer within two seconds, in ms. */
export interface ClockFinding {
  readonly workerMs: number;
  readonly pageMs: number;
}

export interface DiskFinding {
  /** `null`: writing fails. */
  readonly writeMs: number | null;
  readonly persisted: boolean;
  /** Bytes that this page may store; `null`: the browser does not say. */
  readonly quota: number | null;
}

const serverMs = 5_000;
const clockMs = 2_000;

/** Reports all results so far, after each test. `url`: address of the signaling server. */
export async function preflight(
  url: string,
  tell: (findings: PreflightFindings) => void,
): Promise<void> {
  let found: PreflightFindings = {
    browser: navigator.userAgent,
    secure: isSecureContext,
    screen: 'wakeLock' in navigator,
    server: null,
    ice: null,
    clocks: null,
    disk: null,
  };
  const add = (more: Partial<PreflightFindings>): void => tell((found = { ...found, ...more }));
  add({});
  const network = async (): Promise<void> => {
    const { finding, iceServers } = await tryServer(url);
    add({ server: finding });
    add({ ice: await surveyIce(iceServers) });
  };
  const disk = async (): Promise<void> => add({ disk: await findDisk() });
  await Promise.all([network(), disk()]);
  // Last, so that the other tests do not disturb it.
  add({ clocks: await findClocks() });
}

interface ServerTrial {
  readonly finding: ServerFinding;
  readonly iceServers: readonly RTCIceServer[];
}

/** Waits for the server's welcome, without entering a room. */
function tryServer(url: string): Promise<ServerTrial> {
  const startedAt = performance.now();
  const socket = new WebSocket(url);
  return new Promise((resolve) => {
    const end = (answerMs: number | null, iceServers: RTCIceServer[], turn: boolean): void => {
      socket.close();
      resolve({ finding: { answerMs, stun: iceServers.length > 0, turn }, iceServers });
    };
    setTimeout(() => end(null, [], false), serverMs);
    socket.onclose = () => end(null, [], false);
    socket.onmessage = ({ data }: MessageEvent<unknown>) => {
      const message = parseToTab(data);
      if (message?.type !== 'welcome') return;
      end(performance.now() - startedAt, message.iceServers.map(plainServer), message.hasTurn);
    };
  });
}

async function findDisk(): Promise<DiskFinding> {
  const storage = navigator.storage as StorageManager | undefined;
  // Safari has `estimate` since version 17.
  const estimate = await storage?.estimate?.().catch(() => undefined);
  const writeMs = await tryDisk();
  const persisted = await isPersisted();
  return { writeMs, persisted, quota: estimate?.quota ?? null };
}

async function findClocks(): Promise<ClockFinding> {
  const { clock } = browserPage;
  const worker = new WorkerClock({ clock, startWorker });
  const meter = new PaceMeter({ worker, page: clock }, () => undefined);
  await new Promise((resolve) => setTimeout(resolve, clockMs));
  const { lagMs, pageLagMs } = meter.pace;
  meter.close();
  worker.close();
  return { workerMs: lagMs, pageMs: pageLagMs };
}
