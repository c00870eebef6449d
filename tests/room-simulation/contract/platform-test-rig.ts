/** What the contract suite needs around a platform. Chromium provides it, and so does the simulation. */
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';

export interface OtherPage {
  readonly platform: MemberPlatform;
  /** Ends the page without any event for its code. */
  end(): void;
}

export interface PlatformTestRig {
  /** Of the page that runs the test. */
  readonly platform: MemberPlatform;
  /** The origin of a signaling server. */
  readonly origin: string;
  /** Opens another page, which shares the storage of this browser and of this tab. */
  openPage(): Promise<OtherPage>;
  /** Returns an origin that refuses connections. After this call, `origin` may refuse them too. */
  originWithoutServer(): string;
  wait(ms: number): Promise<void>;
}

/** Declares a test. Time passes while `body` waits. */
export type ContractTest<R = PlatformTestRig> = (
  title: string,
  body: (rig: R) => Promise<void>,
) => void;

const pollMs = 10;
/** Time for an event that must not come, in ms. A slow machine can only make such a test pass. */
export const quietPeriodMs = 200;

/** Waits until `isDone`. Only the time limit of the test ends a wait in vain. */
export async function waitUntil(
  rig: PlatformTestRig,
  isDone: () => boolean | Promise<boolean>,
): Promise<void> {
  while (!(await isDone())) await rig.wait(pollMs);
}

/** The data of all messages that `target` receives from now on. */
export function collectMessages<T = unknown>(target: {
  onmessage: ((event: MessageEvent) => void) | null;
}): T[] {
  const inbox: T[] = [];
  target.onmessage = ({ data }: MessageEvent<T>) => void inbox.push(data);
  return inbox;
}

export const range = (length: number): number[] => Array.from({ length }, (_, i) => i);
