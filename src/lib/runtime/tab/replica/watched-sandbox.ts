/**
 * The only way to load a sandbox in a replica's worker. Once it is loaded, the worker sends heartbeats to its page, and
 * `ReplicaMachine` terminates the worker if they stop.
 */
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';

const aliveEveryMs = 500;

/** Returns a function that loads the sandbox once. It rejects if that fails; the next call then tries again. */
export function createWatchedSandboxLoader(
  platform: Platform,
  sendHeartbeat: () => void,
): () => Promise<Sandbox> {
  const load = async () => (await import('#runtime/sandbox/sandbox.ts')).loadSandbox();
  let loading: Promise<Sandbox> | null = null;
  return () =>
    (loading ??= platform.load(load).then(
      (sandbox) => {
        sendHeartbeat();
        repeatOnClock(platform.clock, aliveEveryMs, sendHeartbeat);
        return sandbox;
      },
      (error: unknown) => {
        loading = null;
        throw error;
      },
    ));
}
