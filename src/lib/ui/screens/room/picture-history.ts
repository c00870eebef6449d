/** Keeps the pictures that a screen showed, in bounded memory: all of the newest, and ever fewer of the older ones. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { StoreView } from '#ui/cluster/model/stage-picture.ts';
import type { UntrustedTextFilter } from '#ui/cluster/model/untrusted/text-filter.ts';
import { pointsMax, type SpaceTimeChart } from '#ui/cluster/model/events/space-time-chart.ts';
import type { HistoryMoment, StageHistory, StagePicture } from '#ui/cluster/time/stage-history.ts';
import { ObjectInterner } from '#ui/cluster/time/object-interner.ts';

/** The thinning schedule: pictures younger than `ageMs` are kept at least `apartMs` apart. Idle screens draw every 2 s. */
const steps = [
  { ageMs: 90_000, apartMs: 0 },
  { ageMs: 660_000, apartMs: 900 },
  { ageMs: Infinity, apartMs: 9_500 },
] as const;
/** Bounds memory by the total number of seats in all kept pictures, so a large room keeps fewer pictures. */
export const seatPicturesMax = 10_000;

export class PictureHistory {
  #run: StageHistory = { moments: [], events: [] };
  readonly #sharing = new ObjectInterner();
  /** The diagrams of earlier epochs, newest first. */
  #charts: readonly SpaceTimeChart[] = [];
  #filter: UntrustedTextFilter | null = null;
  /** What `#filter` has made of each moment. The filter itself would walk all hidden texts of the past in each redraw. */
  #filtered = new WeakMap<HistoryMoment, HistoryMoment>();

  /** The run as a screen may show it. */
  filteredBy(filter: UntrustedTextFilter): StageHistory {
    if (filter !== this.#filter) this.#filtered = new WeakMap();
    this.#filter = filter;
    const moments = this.#run.moments.map((moment) => {
      if (!this.#filtered.has(moment)) this.#filtered.set(moment, filter(moment));
      return this.#filtered.get(moment) as HistoryMoment;
    });
    return { moments, events: filter(this.#run.events) };
  }

  /** Returns the kept picture. Its unchanged parts are those of earlier pictures, so they need no filtering or drawing. */
  keep<Picture extends StagePicture>(
    drawn: Picture,
    at: number,
    events: StageHistory['events'],
  ): Picture {
    const picture = this.#sharing.share(drawn);
    const { seats } = picture;
    // A lobby has no cluster to look back at.
    if (seats.length === 0) return picture;
    const earlier = this.#run.moments.filter((moment) => moment.at !== at);
    const moments = thinned([...earlier, { at, picture }], at);
    const most = Math.ceil(seatPicturesMax / Math.max(5, seats.length));
    this.#run = { moments: moments.slice(-most), events };
    return picture;
  }

  /** Keeps the diagram of an epoch that has ended. All of these together have as many points as one diagram. */
  keepChart(ended: SpaceTimeChart): void {
    let room = pointsMax;
    this.#charts = [ended, ...this.#charts].filter((chart) => {
      chart.keepNewest(Math.max(0, room));
      room -= chart.points.length;
      return chart.points.length > 0;
    });
  }

  /** Takes what `member` reported about its replica out of all pictures. */
  forget(member: MemberId): void {
    for (const chart of this.#charts) chart.clear(member);
    /** Where a picture shows the store of `member`, use the most recent store from another replica instead. */
    let store: StoreView = { entries: [], total: 0, holder: 'nobody' };
    const moments = this.#run.moments.map((moment) => {
      const { picture } = moment;
      const seat = picture.seats.find(({ id }) => id === member);
      if (!seat) return moment;
      const blank = {
        ...seat,
        condition: 'removed',
        summary: null,
        silence: null,
        timer: null,
      } as const;
      const seats = picture.seats.map((one) => (one === seat ? blank : one));
      const flights = picture.flights.filter(({ from }) => from !== member);
      if (picture.store.holder !== seat.name) store = picture.store;
      return { ...moment, picture: { ...picture, seats, flights, store } };
    });
    this.#run = { ...this.#run, moments };
  }
}

/** Downsamples the history: the older the pictures are at `now`, the fewer of them are kept. */
function thinned(moments: readonly HistoryMoment[], now: number): readonly HistoryMoment[] {
  let last = -Infinity;
  return moments.filter(({ at }) => {
    const apartMs = steps.find(({ ageMs }) => now - at < ageMs)?.apartMs ?? 0;
    if (at - last < apartMs) return false;
    last = at;
    return true;
  });
}
