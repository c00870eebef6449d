/** What the sheet *What happened* shows: the timeline, the zoom, the chosen operation, and the verdicts. */
import { startWorker } from '#runtime/tab/browser-workers.ts';
import type { TimeScale } from '#ui/cluster/time/time-scale.ts';
import type { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
import { checkEpoch, historiesOf, type EpochVerdict } from '#ui/cluster/timeline/timeline-check.ts';
import type { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';
import { timelineOf, type Timeline } from '#ui/cluster/timeline/timeline.ts';
import type { Wording } from '#ui/cluster/timeline/wording.ts';

type Period = Omit<TimeScale, 'width'>;

const spanMsMin = 50;

export class TimelineState {
  timeline: Timeline;
  chosen = $state<string | null>(null);
  verdicts = $state.raw<readonly EpochVerdict[]>([]);
  judgesLocalReads = $state(false);
  /** The running check: what it does, and how much of that is done, from 0 to 1. */
  work = $state.raw<{ readonly text: string; readonly share?: number } | null>(null);
  problem = $state('');
  /** `null` shows the whole run. With `to` as `Infinity`, the zoomed part follows the present. */
  #zoom = $state.raw<{ readonly spanMs: number; readonly to: number } | null>(null);
  readonly #recorder: TimelineRecorder;
  readonly #timeTravel: TimeTravel;
  readonly #wording: Wording;
  #checking = new AbortController();

  constructor(recorder: TimelineRecorder, timeTravel: TimeTravel, wording: Wording) {
    this.#recorder = recorder;
    this.#timeTravel = timeTravel;
    this.#wording = wording;
    this.timeline = $state.raw(timelineOf(recorder, timeTravel.end));
  }

  get isZoomed(): boolean {
    return this.#zoom !== null;
  }

  get period(): Period {
    const { from, to } = this.timeline;
    if (!this.#zoom) return { from, to };
    const end = Math.min(to, Math.max(from + this.#zoom.spanMs, this.#zoom.to));
    return { from: Math.max(from, end - this.#zoom.spanMs), to: end };
  }

  refresh(): void {
    this.timeline = timelineOf(this.#recorder, this.#timeTravel.end);
  }

  /** Shows `spanMs` around `centre`. */
  zoomTo(spanMs: number, centre: number): void {
    const { from, to } = this.timeline;
    const span = Math.max(spanMsMin, spanMs);
    const end = centre + span / 2;
    this.#zoom = span >= to - from ? null : { spanMs: span, to: end >= to ? Infinity : end };
  }

  /** Fetches what the screen lacks, and checks each cluster. A newer check ends this one. */
  async check(): Promise<void> {
    this.cancel();
    const { signal } = (this.#checking = new AbortController());
    const show = (text: string, share?: number): void => {
      if (!signal.aborted) this.work = { text, ...(share !== undefined && { share }) };
    };
    this.problem = '';
    try {
      show('Asking all tabs');
      await this.#recorder.source.complete?.((share) =>
        show('Reading the time before the reload', share),
      );
      signal.throwIfAborted();
      this.refresh();
      const { judgesLocalReads } = this;
      const histories = historiesOf(this.timeline, this.#wording, { judgesLocalReads });
      const verdicts: EpochVerdict[] = [];
      for (const history of histories) {
        show('Looking for an order that explains all answers', verdicts.length / histories.length);
        verdicts.push(await checkEpoch({ startWorker }, history, signal));
      }
      this.verdicts = verdicts;
    } catch {
      if (!signal.aborted)
        this.problem = 'The check could not start. Check your network, and reload.';
    }
    if (!signal.aborted) this.work = null;
  }

  cancel(): void {
    this.#checking.abort();
    this.work = null;
  }
}
