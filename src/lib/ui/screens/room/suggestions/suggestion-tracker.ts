/** Remembers what the visitor of a demo has tried. All tabs of the browser share that, and it survives a reload. */
import * as v from 'valibot';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { demos } from '#ui/screens/entry/demos.ts';
import {
  type DemoView,
  demoExperiments,
  experimentsIn,
  liarsInReach,
  liarViewOf,
  type Suggestion,
  suggestionOf,
} from './suggestion.ts';

const storageKey = 'synod-demo-suggestions';
/** The storage keeps this many demos, the newest last. */
const demosMax = 8;

/** How long the visitor is asked to watch a lie without a result, or to wait for a repeated one, in ms. */
const lieMsMax = 20_000;

const recordSchema = v.object({
  code: v.string(),
  tried: v.array(v.picklist(demoExperiments)),
  isClosed: v.boolean(),
});
type DemoRecord = v.InferOutput<typeof recordSchema>;
const storedSchema = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(recordSchema)), []);

export interface SuggestionView extends Suggestion {
  /** Whether the visitor has closed the line. The menu then offers it again. */
  readonly isClosed: boolean;
}

export class SuggestionTracker {
  #openingsBeforeCrash = 0;
  readonly #session: ScreenSession;
  /** The epoch with the state of its liars in reach, and since when this screen has shown that, in ms. */
  #liars = { key: '', since: 0 };

  constructor(session: ScreenSession) {
    this.#session = session;
  }

  /** Notes what `view` shows at `now` (in ms), and returns the next suggestion; `null` if there is none. */
  update(view: DemoView, now: number): SuggestionView | null {
    const { isDemo, facilitator, phase, protocol, frozen, bug, writingBlocker } = view.header;
    // Other protocols, a planted bug, a lesson and an activity call for other experiments.
    const isPlain = demos.some((demo) => demo.protocol === protocol) && !bug && !writingBlocker;
    if (!isDemo || !facilitator || phase !== 'running' || !isPlain || frozen) return null;

    const record = this.#load();
    // The timeline is to show the crash, so an earlier look does not count.
    const { timelineOpenings: all = 0 } = view;
    if (!record.tried.includes('crash')) this.#openingsBeforeCrash = all;
    const shown = experimentsIn({ ...view, timelineOpenings: all - this.#openingsBeforeCrash });
    const fresh = shown.filter((one) => !record.tried.includes(one));
    const tried = [...record.tried, ...fresh];
    if (fresh.length > 0) this.#save({ ...record, tried });
    const suggestion = suggestionOf(view, { tried, awaitsLie: this.#awaitsLie(view, now) });
    return suggestion && { ...suggestion, isClosed: record.isClosed };
  }

  setClosed(isClosed: boolean): void {
    this.#save({ ...this.#load(), isClosed });
  }

  #awaitsLie(view: DemoView, now: number): boolean {
    const { header, seats } = view;
    // A guest could declare one lie after the other.
    const liars = liarsInReach(view).map((seat) => [
      seat.id,
      liarViewOf(view, seat)?.isTold ?? seat.hasLied,
    ]);
    const key = [header.epoch, ...liars].join();
    if (key !== this.#liars.key) this.#liars = { key, since: now };
    const isComing = this.#session.run?.genesis.repeatsLie && !seats.some(({ hasLied }) => hasLied);
    return (liars.length > 0 || Boolean(isComing)) && now - this.#liars.since < lieMsMax;
  }

  #load(): DemoRecord {
    const { code } = this.#session;
    return this.#all().find((one) => one.code === code) ?? { code, tried: [], isClosed: false };
  }

  #save(record: DemoRecord): void {
    const others = this.#all().filter(({ code }) => code !== record.code);
    const text = JSON.stringify([...others, record].slice(-demosMax));
    this.#session.platform.browserStorage.set(storageKey, text);
  }

  #all(): readonly DemoRecord[] {
    return v.parse(storedSchema, this.#session.platform.browserStorage.get(storageKey));
  }
}
