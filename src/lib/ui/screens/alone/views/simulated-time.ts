/** Lets the time bar drive a simulated cluster, which is simulated lazily as playback advances. */
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import type { CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { Stopwatch } from '#runtime/budget/time-budget.ts';
import type { SimulatedTimeControl } from '#ui/cluster/time/time-travel.svelte.ts';
import type { DeskPlayback } from '../desk/desk-playback.svelte.ts';
import { unfreezeActions } from '../script/script-actions.ts';
import type { SimulationTimeline } from '../frames/simulation-timeline.ts';

/** The longest time slice for simulating, in ms. On a slow device, playback then runs slower than requested. */
const busyMsMax = 50;
/** How far to look ahead for the next event or milestone, in multiples of the maximum election timeout. */
const timeoutsMax = 4;

interface TimelineSource {
  readonly timeline: SimulationTimeline;
  readonly stops: readonly CaptionedStop[];
  readonly progress: number | null;
  readonly deskPlayback: DeskPlayback;
}

/**
 * Creates the control through which the time bar advances the simulation.
 * @param onExtended called when a step was added to the script
 */
export function createSimulatedTimeControl(
  cluster: TimelineSource,
  onExtended: () => void,
): SimulatedTimeControl {
  function resume(): void {
    const { timeline } = cluster;
    timeline.attend();
    cluster.deskPlayback.reset();
    if (!timeline.last.isFrozen) return;
    timeline.act(timeline.now + 1, unfreezeActions(timeline.last));
    onExtended();
  }

  /** Simulates until `probe` returns another value. */
  function untilChanged(probe: (timeline: SimulationTimeline) => unknown): number {
    resume();
    const { timeline } = cluster;
    const before = probe(timeline);
    const limit = timeline.now + timeoutsMax * timeline.simulation.timing.electionTicksMax;
    const spent = new Stopwatch();
    timeline.advance(
      limit,
      () => probe(timeline) !== before || spent.read() > inputBudgets.stallMsMax,
    );
    return timeline.now;
  }

  return {
    resume,
    stops() {
      const { violation } = cluster.timeline.observer;
      // A lie with two words or an edit plays on, because its first violation comes before the others have got their words.
      const hasWords = cluster.timeline.last.replicas.some(({ lying }) =>
        lying.some(({ what, words }) => words || what === deskLieId),
      );
      // Also stop at the violation, unless the scenario has a stop there or later, whose caption describes it.
      const all =
        violation && !hasWords && cluster.stops.every(({ at }) => at < violation.at)
          ? [violation]
          : [];
      const moments = [...cluster.stops, ...all].map(({ at }) => at);
      const { lastChance } = cluster.deskPlayback;
      return lastChance === null ? moments : [...moments, lastChance].sort((a, b) => a - b);
    },
    goOn(to) {
      const { timeline, deskPlayback } = cluster;
      if (timeline.last.isFrozen || timeline.isFull || timeline.isUnattended) return false;
      if (timeline.now >= deskPlayback.restsAt) {
        deskPlayback.restsAt = Infinity;
        return false;
      }
      const until = Math.min(Math.floor(to), deskPlayback.restsAt);
      const deadline = performance.now() + busyMsMax;
      const isWatched = cluster.progress === null && !document.hidden;
      if (isWatched) timeline.advance(until, () => performance.now() > deadline);
      return true;
    },
    eventFrom(position, by) {
      const { timeline } = cluster;
      const next = timeline.frames[Math.max(0, timeline.indexAt(position) + by)];
      return next?.at ?? untilChanged(({ frames }) => frames.length);
    },
    nextMilestone: () =>
      untilChanged(({ last, observer }) => {
        const leaders = last.replicas.map(({ summary }) => summary?.role === 'leader');
        const line = observer.eventLog.lines.findLast(
          ({ tone }) => tone !== 'plain' && tone !== 'election',
        );
        return `${leaders.join()} ${line?.id}`;
      }),
  };
}
