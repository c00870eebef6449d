/** Collects what this tab knows about upgrades. Versions are compared with the site's only when the answer matters. */
import { onMissingPart } from '#runtime/version/missing-parts.ts';
import { siteVersion } from '#runtime/version/version.ts';
import { upgradeNoteOf, type Standing, type UpgradeNoteKind } from './words.ts';

/** A static host is upgraded without any sign. So a facilitator's tab polls this often, in ms. */
const askEveryMs = 60_000;

class Upgrade {
  /** `null` if there is nothing to say. */
  note = $state<UpgradeNoteKind | null>(null);
  #dismissed: UpgradeNoteKind | null = null;
  #isPartMissing = false;
  #standing: Standing | null = null;
  /** Counts the requests to the site: only the answer to the last one counts. */
  #asked = 0;

  /** Returns a function that stops watching. */
  watch(): () => void {
    const timer = setInterval(() => this.#standing && void this.#update(), askEveryMs);
    const stop = onMissingPart(() => {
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
  stand(standing: Standing | null): void {
    this.#standing = standing;
    void this.#update();
  }

  dismiss(): void {
    this.#dismissed = this.note;
    this.#isPartMissing = false;
    this.note = null;
  }

  async #update(): Promise<void> {
    const asked = ++this.#asked;
    const standing = this.#standing;
    const isPartMissing = this.#isPartMissing;
    const matters = isPartMissing || standing?.isFacilitator || standing?.isKeptOut;
    const site = matters ? await siteVersion() : 'same';
    if (asked !== this.#asked) return;
    const note = upgradeNoteOf({ site, isPartMissing, standing });
    this.note = note === this.#dismissed ? null : note;
  }
}

export const upgrade = new Upgrade();
