/** Plays a scenario from stop to stop. */
import { simulatedPicture } from '#ui/screens/alone/picture.ts';
import { scenarioNamed } from '#ui/screens/alone/scenarios.ts';
import { World } from '#ui/screens/alone/world.svelte.ts';
import { playbackRates } from '#ui/cluster/time/look-back.svelte.ts';
import { stopsOf, type ScenarioStop } from './scenario-stops.ts';

/** The way to the next stop takes at most this long, in ms: its caption is on the screens already. */
const wayMsMax = 3_000;

export class ScenarioPlayer {
  readonly world = new World();
  readonly stops: readonly ScenarioStop[];
  #shown = 0;
  #moves: Promise<void> = Promise.resolve();

  /** Nobody has a replica of their own in it. */
  readonly picture = $derived.by(() => {
    const { frame, cast, picture } = this.world;
    return { ...simulatedPicture(frame, { ...cast, self: null }), flights: picture.flights };
  });

  /** @throws UnknownScenario */
  static async open(protocol: string, name: string): Promise<ScenarioPlayer> {
    const opening = await scenarioNamed(protocol, name);
    const player = new ScenarioPlayer(await stopsOf(opening.scenario));
    await player.world.open(opening);
    return player;
  }

  private constructor(stops: readonly ScenarioStop[]) {
    this.stops = stops;
  }

  /** Plays up to the next stop, and jumps to any other. */
  show(index: number): void {
    this.#moves = this.#moves.then(() => this.#move(index));
  }

  async #move(index: number): Promise<void> {
    const { world, stops } = this;
    const stop = stops[index];
    const from = index === this.#shown + 1 ? stops[this.#shown] : undefined;
    this.#shown = index;
    if (!stop) return;
    if (stop.version !== world.version) await world.choose(stop.version);
    await world.goToStop(stop);
    // Time stops by itself only at a caption of the scenario.
    const isPlayed = from && from.at < stop.at && world.stops.some(({ at }) => at === stop.at);
    if (!isPlayed) return;
    const before = world.stops.findLast(({ at }) => at < stop.at)?.at ?? 0;
    const start = Math.max(before, from.at);
    const { lookBack } = world;
    lookBack.show(start);
    lookBack.rate = playbackRates.find((rate) => (stop.at - start) / rate <= wayMsMax) ?? 10;
    lookBack.toggle();
  }
}
