/** The time bar's view of a simulated cluster: its future is computed when somebody asks for it. */
import type { Stop } from '#protocols/shared/checking/scenario.ts';
import { budgets } from '#runtime/budget/limits.ts';
import { Stopwatch } from '#runtime/budget/time.ts';
import type { SimulatedTime } from '#ui/cluster/time/look-back.svelte.ts';
import { unfreezeActions } from './actions.ts';
import type { Timeline } from './timeline.ts';

/** The page simulates for this long at once, in ms. On a slow device, time then runs slower than asked for. */
const busyMsMax = 50;
/** How far to look for the next event or milestone, in longest election timeouts. */
const timeoutsMax = 4;

interface Shown {
  readonly timeline: Timeline;
  readonly stops: readonly Stop[];
  readonly progress: number | null;
}

/** @param extended called when a step was added to the script */
export function simulatedTime(world: Shown, extended: () => void): SimulatedTime {
  function resume(): void {
    const { timeline } = world;
    timeline.attend();
    if (!timeline.last.isFrozen) return;
    timeline.act(timeline.now + 1, unfreezeActions(timeline.last));
    extended();
  }

  /** Simulates until `probe` returns another value. */
  function untilChanged(look: (timeline: Timeline) => unknown): number {
    resume();
    const { timeline } = world;
    const before = look(timeline);
    const limit = timeline.now + timeoutsMax * timeline.simulation.timing.electionTicksMax;
    const spent = new Stopwatch();
    timeline.advance(limit, () => look(timeline) !== before || spent.read() > budgets.stallMsMax);
    return timeline.now;
  }

  return {
    resume,
    stops() {
      const { violation } = world.timeline.story;
      // Captions describe the violation themselves.
      const all = violation && world.stops.every(({ at }) => at < violation.at) ? [violation] : [];
      return [...world.stops, ...all].map(({ at }) => at);
    },
    goOn(to) {
      const { timeline } = world;
      if (timeline.last.isFrozen || timeline.isFull || timeline.isUnattended) return false;
      const deadline = performance.now() + busyMsMax;
      const isWatched = world.progress === null && !document.hidden;
      if (isWatched) timeline.advance(Math.floor(to), () => performance.now() > deadline);
      return true;
    },
    eventFrom(position, by) {
      const { timeline } = world;
      const next = timeline.frames[Math.max(0, timeline.indexAt(position) + by)];
      return next?.at ?? untilChanged(({ frames }) => frames.length);
    },
    nextMilestone: () =>
      untilChanged(({ last, story }) => {
        const leaders = last.replicas.map(({ summary }) => summary?.role === 'leader');
        const line = story.book.lines.findLast(
          ({ tone }) => tone !== 'plain' && tone !== 'election',
        );
        return `${leaders.join()} ${line?.id}`;
      }),
  };
}
