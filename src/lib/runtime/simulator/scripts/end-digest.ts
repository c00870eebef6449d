/**
 * A stored script carries a digest of its end, so that a later release can tell whether it still plays the same.
 * Links and files hold these digests for ever, so what goes into one must never change.
 */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
import type { Simulation } from '../simulation.ts';
import { playbackOf, type ScriptPlayback, type ScriptPlaybackOptions } from './playback.ts';
import type { StoredScript } from './script-check.ts';

export const otherEndWarning =
  'This version of Synod plays the script differently: the run does not end as it did when it was shared.';
export const noDigestNote =
  'The script has no digest of its end, so Synod cannot tell whether it plays as before.';

/** A text counts by its beginning and its length, so that a script with long values cannot make the digest slow. */
const outlineOf = (text: string | null) => text && [text.slice(0, 64), text.length];

/**
 * Hashes what a viewer sees of the cluster now to 16 hex digits. It names each value, so that a new field or a reworded
 * text changes nothing. Messages, timers and the checkers' findings are left out: they count once they have an effect.
 */
export function endDigestOf({ simulation, forensics }: ScriptPlayback): string {
  const convicted = forensics?.convicted();
  const machines = simulation.machines.map(({ self }, i) => [
    replicaStateOf(simulation, i),
    convicted?.has(self) ?? false,
  ]);
  const answers = simulation.clients.history.map(
    ({ result }) => result && [result.ok, outlineOf(result.value)],
  );
  return sha256Hex(JSON.stringify([machines, answers, Boolean(forensics?.fork)])).slice(0, 16);
}

function replicaStateOf(simulation: Simulation, i: number) {
  const { lost, paused, service } = simulation.machines[i] ?? {};
  const summary = simulation.summary(i);
  if (!summary || !service) return lost ? 'lost' : 'crashed';
  const { role, term, commitIndex, lastIndex, log, instances } = summary;
  // Only the newest entry and instance count, because a summary may come to list more or fewer of the older ones.
  const newest = [log.at(-1)?.term, instances?.past.at(-1)?.decision];
  const open = instances && [instances.open.input, instances.open.phase, instances.open.decision];
  const store = service.store.entries().map((entry) => entry.map(outlineOf));
  return [paused, role, term, commitIndex, lastIndex, newest, open, store];
}

/** Plays `script` anew, and returns the digest at each of `ends`. It yields after each event, so that a page can draw. */
export function* endDigestsAt(
  ends: readonly Ticks[],
  script: Script,
  harness: AnyHarness,
  more: Partial<ScriptPlaybackOptions> = {},
): Generator<void, ReadonlyMap<Ticks, string>> {
  const playback = playbackOf(script, harness, { hasForensics: true, ...more });
  const digests = new Map<Ticks, string>();
  playback.simulation.start();
  for (const end of ends.toSorted((a, b) => a - b)) {
    while (playback.next <= end) {
      playback.runNext();
      yield;
    }
    digests.set(end, endDigestOf(playback));
  }
  return digests;
}

/**
 * Plays `script` to its end, and adds the digest. It lets the event loop run in between.
 * @throws what `spend` throws, and the reason of `signal` once that is aborted
 */
export async function withEndDigest(
  script: Script,
  harness: AnyHarness,
  {
    signal,
    ...more
  }: Pick<ScriptPlaybackOptions, 'spend'> & { readonly signal?: AbortSignal } = {},
): Promise<StoredScript> {
  const pause = createEventLoopYielder(signal);
  const work = endDigestsAt([script.until], script, harness, more);
  let next = work.next();
  for (; !next.done; next = work.next()) await pause();
  return { ...script, endDigest: next.value.get(script.until) };
}
