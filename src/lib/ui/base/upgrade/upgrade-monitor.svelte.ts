/** Tracks whether this tab must show an upgrade note. It fetches the site's version only if the note depends on it. */
import { onMissingChunk } from '#runtime/version/missing-chunks.ts';
import { siteVersion } from '#runtime/version/version.ts';
import { upgradeNoteOf, type RoomVersionStatus, type UpgradeNoteKind } from './upgrade-notes.ts';

/** How often a facilitator's tab polls the site's version, in ms. A static host does not announce upgrades. */
const pollMs = 60_000;

class UpgradeMonitor {
  /** The upgrade note to show; `null` if there is none. */
  note = $state<UpgradeNoteKind | null>(null);
  #dismissed: UpgradeNoteKind | null = null;
  #isPartMissing = false;
  /** Whether a load has failed that the tab handles by itself. That needs a note only after an upgrade. */
  #hasHandledFailure = false;
  #roomStatus: RoomVersionStatus | null = null;
  /** Numbers the version requests, so that the responses to all but the latest are ignored. */
  #requestCount = 0;

  /** Starts polling the version and watching for chunks that fail to load. Returns a function that stops both. */
  watch(): () => void {
    const timer = setInterval(() => this.#roomStatus && void this.#update(), pollMs);
    const stop = onMissingChunk(({ isHandled }) => {
      if (isHandled) this.#hasHandledFailure = true;
      else this.#isPartMissing = true;
      this.#dismissed = null;
      void this.#update();
    });
    return () => {
      clearInterval(timer);
      stop();
    };
  }

  /** Call this after each answer from signaling, because a restarted server may be upgraded. Pass `null` on leaving. */
  setRoomStatus(roomStatus: RoomVersionStatus | null): void {
    this.#roomStatus = roomStatus;
    void this.#update();
  }

  dismiss(): void {
    this.#dismissed = this.note;
    this.#isPartMissing = false;
    this.#hasHandledFailure = false;
    this.note = null;
  }

  async #update(): Promise<void> {
    const requestCount = ++this.#requestCount;
    const roomStatus = this.#roomStatus;
    const hasFailure = this.#isPartMissing || this.#hasHandledFailure;
    const matters = hasFailure || roomStatus?.isFacilitator || roomStatus?.isKeptOut;
    const site = matters ? await siteVersion() : 'same';
    if (requestCount !== this.#requestCount) return;
    const isPartMissing = site === 'other' ? hasFailure : this.#isPartMissing;
    const note = upgradeNoteOf({ site, isPartMissing, roomStatus });
    this.note = note === this.#dismissed ? null : note;
  }
}

export const upgradeMonitor = new UpgradeMonitor();
