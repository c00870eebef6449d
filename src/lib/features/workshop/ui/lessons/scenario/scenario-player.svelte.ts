/** Plays a scenario, pausing at each stop (a moment with a caption). */
import { simulatedPicture } from '#ui/screens/alone/views/simulated-picture.ts';
import { loadScenario } from '#ui/screens/alone/setups/scenarios.ts';
import { SimulatedCluster } from '#ui/screens/alone/simulated-cluster.svelte.ts';
import { playbackRates } from '#ui/cluster/time/time-travel.svelte.ts';
import { scenarioStopsOf, type ScenarioStop } from './scenario-stops.ts';

/** The longest animation to the next stop, in ms. The stop's caption is already on the screens meanwhile. */
const transitionMsMax = 3_000;

export class ScenarioPlayer {
  readonly cluster = new SimulatedCluster();
  readonly stops: readonly ScenarioStop[];
  #shown = 0;
  #moves: Promise<void> = Promise.resolve();

  /** The picture of the cluster, with no replica marked as the viewer's own. */
  readonly picture = $derived.by(() => {
    const { frame, viewContext, picture } = this.cluster;
    return { ...simulatedPicture(frame, { ...viewContext, self: null }), flights: picture.flights };
  });

  /**
   * Loads a scenario, and returns a player for it.
   * @throws UnknownScenarioError
   */
  static async open(protocol: string, name: string): Promise<ScenarioPlayer> {
    const opening = await loadScenario(protocol, name);
    const player = new ScenarioPlayer(await scenarioStopsOf(opening.scenario));
    await player.cluster.open(opening);
    return player;
  }

  private constructor(stops: readonly ScenarioStop[]) {
    this.stops = stops;
  }

  /** Shows the stop `index`: with an animation if it is the next one, otherwise at once. */
  show(index: number): void {
    this.#moves = this.#moves.then(() => this.#move(index));
  }

  async #move(index: number): Promise<void> {
    const { cluster, stops } = this;
    const stop = stops[index];
    const from = index === this.#shown + 1 ? stops[this.#shown] : undefined;
    this.#shown = index;
    if (!stop) return;
    if (stop.version !== cluster.version) await cluster.choose(stop.version);
    await cluster.goToStop(stop);
    // Animate only to a stop with a caption in the scenario, because playback pauses only there.
    const isPlayed = from && from.at < stop.at && cluster.stops.some(({ at }) => at === stop.at);
    if (!isPlayed) return;
    const before = cluster.stops.findLast(({ at }) => at < stop.at)?.at ?? 0;
    const start = Math.max(before, from.at);
    const { timeTravel } = cluster;
    timeTravel.show(start);
    timeTravel.rate =
      playbackRates.find((rate) => (stop.at - start) / rate <= transitionMsMax) ?? 10;
    timeTravel.toggle();
  }
}
