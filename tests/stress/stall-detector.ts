/**
 * Detects delays that the overloaded machine causes. In each tab, a worker only sends a message to its page
 * every 50 ms. Heartbeats take the same path. So if this worker falls silent and an election follows, the machine
 * caused it.
 */
import type { StressTab } from './tab.ts';

const tickMs = 50;
/** A silence that can cause an election: the shortest timeout is 300 ms, and a heartbeat comes every 50 ms. */
const stallMsMin = 150;
/** Longest time between the end of a silence and an election that it caused. */
const effectMs = 1_000;

/** A silence of the worker, in wall-clock time. */
interface Stall {
  readonly endedAt: number;
  readonly ms: number;
}

interface ControlledPage {
  stalls: Stall[];
}

export async function startStallDetector(tab: StressTab): Promise<void> {
  await tab.inPage(
    (page, ms, longest) => {
      const stalls: Stall[] = ((page as unknown as ControlledPage).stalls = []);
      const program = `setInterval(() => postMessage(0), ${ms})`;
      const worker = new Worker(URL.createObjectURL(new Blob([program])));
      let before = Date.now();
      worker.onmessage = () => {
        const now = Date.now();
        if (now - before >= longest) stalls.push({ endedAt: now, ms: now - before });
        before = now;
      };
    },
    tickMs,
    stallMsMin,
  );
}

const stallsOf = (tab: StressTab): Promise<Stall[]> =>
  tab.inPage((page) => (page as unknown as ControlledPage).stalls);

/** Describes the elections since `since` (wall-clock time), and how many of them a stall explains. */
export async function describeElections(
  tabs: readonly StressTab[],
  since: number,
): Promise<string> {
  const stalls = (await Promise.all(tabs.map(stallsOf))).flat();
  const sightings = await Promise.all(
    tabs.map((tab) => tab.inPage(({ probe }) => probe.sightings())),
  );
  const seenAt = new Map<number, number>();
  for (const { term, seenAt: at } of sightings.flat()) {
    seenAt.set(term, Math.min(at, seenAt.get(term) ?? at));
  }
  const elections = [...seenAt.values()].filter((at) => at >= since);
  const explained = elections.filter((at) =>
    stalls.some(({ endedAt, ms }) => endedAt - ms <= at && endedAt >= at - effectMs),
  );
  const silences = `${stalls.length} silences of ${stallMsMin} ms or more`;
  return `${elections.length}, ${explained.length} of them at one of ${silences} of the controls`;
}
