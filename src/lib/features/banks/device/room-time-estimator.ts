/** A phone's estimate of the room's time, from round trips to the presenter's tab (SH14). Cristian, 1989. */

interface Sample {
  /** The room's time minus this device's clock. */
  readonly differenceMs: number;
  /** The error bound of this sample: half the round trip, plus 1 ms for rounding. */
  readonly errorMs: number;
}

/** The number of clock samples to keep. They span about twenty seconds, in which clock drift is far below 1 ms. */
const samplesMax = 20;

export class RoomTimeEstimator {
  #samples: readonly Sample[] = [];

  /** The sample with the shortest round trip; `null` before the first. */
  get best(): Sample | null {
    return this.#samples.toSorted((a, b) => a.errorMs - b.errorMs)[0] ?? null;
  }

  /** Adds the sample of one round trip. `sentAt` and `now` are readings of the local clock. */
  add(sentAt: number, roomTime: number, now: number): void {
    if (sentAt > now) return;
    const differenceMs = roomTime - (sentAt + now) / 2;
    const errorMs = (now - sentAt) / 2 + 1;
    // Discard older samples that contradict the new one: a phone's clock may have stopped while it slept.
    const agreeing = this.#samples.filter(
      (old) => Math.abs(old.differenceMs - differenceMs) <= old.errorMs + errorMs,
    );
    this.#samples = [...agreeing, { differenceMs, errorMs }].slice(-samplesMax);
  }
}
