/** The bug lab: simulates a planted bug until a checker finds it. */
import type { Violation } from '#protocols/checking/checker.ts';
import type { AnyHarness, Bug } from '#protocols/checking/harness.ts';
import { votersMinOf } from '#protocols/contract/switches.ts';
import { runScript, runSeed, type Outcome } from './run.ts';

export interface Hunt {
  readonly bug: string;
  readonly title: string;
  readonly seenIn: string;
  /** The violation that exposed it; `null`: it survived. */
  readonly killedBy: Violation | null;
  /** `seed 3, 5 nodes`, or the title of the schedule that led to it. */
  readonly by: string;
  readonly seeds: number;
  readonly events: number;
  readonly seconds: number;
}

export interface HuntOptions {
  readonly harness: AnyHarness;
  readonly bug: Bug<unknown, unknown, unknown>;
  readonly secondsMax: number;
  readonly seedsMax: number;
  /** The seed to try first. After `seedsMax` comes 1. */
  readonly firstSeed?: number;
  /** Seconds spent since any fixed start. */
  readonly clock: () => number;
}

/** Small clusters first and most often, because there a quorum forms and breaks quickly. */
const sizes = [3, 5, 3, 4, 5, 7] as const;
const eventsPerSeed = 10_000;
/** The part of the time for random runs, before the bug's own schedules are tried. */
const chancePart = 0.25;

export function hunt(options: HuntOptions): Hunt {
  const { harness, bug, secondsMax, seedsMax, firstSeed = 1, clock } = options;
  const begun = clock();
  let events = 0;
  let seeds = 0;
  const told = (killedBy: Violation | null, by: string): Hunt => {
    const { name, title, seenIn } = bug;
    const seconds = clock() - begun;
    return { bug: name, title, seenIn, killedBy, by, seeds, events, seconds };
  };
  const findLivelock = bug.breaks === 'liveness' ? harness.findLivelock : undefined;
  const isChanceAll = bug.scripts.length === 0 && !findLivelock;
  const timeForChance = isChanceAll ? secondsMax : secondsMax * chancePart;
  while (seeds < seedsMax && clock() - begun < timeForChance) {
    const seed = 1 + ((firstSeed - 1 + seeds++) % seedsMax);
    const size = sizes[seed % sizes.length] as number;
    const nodes = Math.max(size, bug.switches ? votersMinOf(harness.protocol, bug.switches) : 0);
    // Liars expose some bugs and hide others. So every second round has liars, if the protocol tolerates them.
    const liars = Math.floor(seed / sizes.length) % 2 === 0 ? 0 : 'tolerated';
    const outcome = runSeed(
      { harness, bug },
      {
        seed,
        nodes,
        mode: bug.breaks,
        eventsMax: eventsPerSeed,
        liars,
        switches: bug.switches ?? [],
      },
    );
    events += outcome.events;
    if (outcome.violation) return told(outcome.violation, `seed ${seed}, ${nodes} nodes`);
  }
  for (const script of bug.scripts) {
    const outcome: Outcome = runScript({ harness, bug }, script);
    events += outcome.events;
    if (outcome.violation) return told(outcome.violation, script.title);
  }
  const livelock = findLivelock?.(bug.create) ?? null;
  return told(livelock, livelock ? 'an adversary who orders what is said' : '');
}
