/** Collects what this tab knows about upgrades. Versions are compared with the site's only when the answer matters. */
import { onMissingChunk } from '#runtime/version/missing-chunks.ts';
import { siteVersion } from '#runtime/version/version.ts';
import { upgradeNoteOf, type RoomVersionStatus, type UpgradeNoteKind } from './upgrade-notes.ts';

/** A static host is upgraded without any sign. So a facilitator's tab polls this often, in ms. */
const pollMs = 60_000;

class UpgradeMonitor {
  /** `null` if there is nothing to say. */
  note = $state<UpgradeNoteKind | null>(null);
  #dismissed: UpgradeNoteKind | null = null;
  #isPartMissing = false;
  #roomStatus: RoomVersionStatus | null = null;
  /** Counts the requests to the site: only the answer to the last one counts. */
  #requestCount = 0;

  /** Returns a function that stops watching. */
  watch(): () => void {
    const timer = setInterval(() => this.#roomStatus && void this.#update(), pollMs);
    const stop = onMissingChunk(() => {
      this.#isPartMissing = true;
      this.#dismissed = null;
      void this.#update();
    });
    return () => {
      clearInterval(timer);
      stop();
    };
  }

  /** Call it with each answer of signaling, since a server that comes back may be a new one; `null` after leaving. */
  setRoomStatus(roomStatus: RoomVersionStatus | null): void {
    this.#roomStatus = roomStatus;
    void this.#update();
  }

  dismiss(): void {
    this.#dismissed = this.note;
    this.#isPartMissing = false;
    this.note = null;
  }

  async #update(): Promise<void> {
    const requestCount = ++this.#requestCount;
    const roomStatus = this.#roomStatus;
    const isPartMissing = this.#isPartMissing;
    const matters = isPartMissing || roomStatus?.isFacilitator || roomStatus?.isKeptOut;
    const site = matters ? await siteVersion() : 'same';
    if (requestCount !== this.#requestCount) return;
    const note = upgradeNoteOf({ site, isPartMissing, roomStatus });
    this.note = note === this.#dismissed ? null : note;
  }
}

export const upgradeMonitor = new UpgradeMonitor();
