/**
 * Pauses and plays a simulated cluster for the person at a message desk. A room pins the open message, but that would
 * change the list, which a script must be able to make again. So here the message stays because playback pauses.
 */
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
import type { SimulationTimeline } from '../frames/simulation-timeline.ts';
import type { TimelineFrame } from '../frames/timeline-frame.ts';

/** After an act, playback goes on for this many message delays: enough for three phases of votes and their result. */
const hopsShown = 6;

interface DeskStage {
  readonly timeline: SimulationTimeline;
  readonly timeTravel: TimeTravel;
  readonly machine: number;
}

export class DeskPlayback {
  /** The id of the open row. */
  opened = $state<string | null>(null);
  /** Whether the cluster would play if no row were open. */
  isResting = $state(false);
  /** The tick at which playback pauses, because the results of the last act have been seen. */
  restsAt: Ticks = Infinity;
  readonly #stage: DeskStage;

  constructor(stage: DeskStage) {
    this.#stage = stage;
  }

  /** Opens the row `id`, or with `null` returns to the list. */
  open(id: string | null): void {
    const { timeline, timeTravel } = this.#stage;
    if (id === this.opened) return;
    this.opened = id;
    if (id === null) {
      if (this.isResting) this.#play();
    } else if (timeTravel.isPlaying && timeline.frameAt(timeTravel.position).holders.length === 0) {
      this.isResting ||= this.restsAt === Infinity;
      timeTravel.show(timeTravel.position);
    }
  }

  /** Call it when `actions` have been played. It brings their results into sight. */
  afterAct(actions: readonly ScriptAction[]): void {
    const { timeline, timeTravel } = this.#stage;
    const acts = actions.flatMap((step) => (step.type === 'desk' ? step.act.type : []));
    if (acts.includes('clear') || acts.includes('prepare')) return this.#play();
    const hasResult = acts.some((act) => act !== 'stopAt' && act !== 'unprepare');
    const wasPlaying = timeTravel.isPlaying && this.restsAt === Infinity;
    if (wasPlaying ? this.opened === null || !hasResult : !hasResult && !this.isResting) return;
    const isResting = this.isResting || wasPlaying;
    const { network, timing, options } = timeline.simulation;
    const { delayMin, delayMean } = network.options;
    const hopTicks = timing.flightTicks + delayMin + 2 * (delayMean + options.world.disk.delayMin);
    const links = timeline.last.replicas.flatMap(({ faults }) => faults);
    const lateTicks = Math.max(0, ...links.map(({ delayMs, jitterMs }) => delayMs + jitterMs));
    this.#play();
    this.isResting = isResting;
    this.restsAt = Math.ceil(timeTravel.position) + hopsShown * (hopTicks + lateTicks);
  }

  /** Forgets the pause, because the person plays on, or goes elsewhere. */
  reset(): void {
    this.isResting = false;
    this.restsAt = Infinity;
  }

  /** The last moment that lists the open row, if it leaves the list later on this branch. */
  get lastChance(): Ticks | null {
    const { timeline, timeTravel, machine } = this.#stage;
    const hasRow = ({ desks }: TimelineFrame): boolean => {
      const { held = [], recent = [], routine = [] } = desks[machine] ?? {};
      return [held, recent, routine].some((rows) => rows.some(({ id }) => id === this.opened));
    };
    if (this.opened === null || hasRow(timeline.last)) return null;
    const { frames } = timeline;
    const shown = timeline.indexAt(timeTravel.position);
    let index = shown;
    while (hasRow(frames[index] as TimelineFrame)) index++;
    return index > shown ? (frames[index] as TimelineFrame).at - 0.001 : null;
  }

  /** A frozen cluster stays so: there, a person takes each step. */
  #play(): void {
    const { timeline, timeTravel } = this.#stage;
    this.reset();
    if (!timeTravel.isPlaying && !timeline.frameAt(timeTravel.position).isFrozen)
      timeTravel.toggle();
  }
}
