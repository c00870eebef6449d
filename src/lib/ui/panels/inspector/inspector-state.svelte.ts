/** Whether the inspector *Details* is open, and what it shows. The browser remembers a person's last choice. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { browserStorage } from '#runtime/platform/site-data.ts';
import { media } from '#ui/base/kit/styles/media.ts';

export const inspectorTabs = ['Log', 'Events', 'Steps', 'Replica', 'Lies', 'Measured'] as const;
export type InspectorTab = (typeof inspectorTabs)[number];

/** Stores whether the inspector is open, and its tab: for example `open Events` or `closed Events`. */
const storageKey = 'synod.details';

export class InspectorState {
  isOpen = $state(false);
  tab = $state<InspectorTab>('Log');
  /** The replica that the tab *Replica* describes; `null`: the person's own. */
  seat = $state<ReplicaId | null>(null);

  constructor() {
    const [state, tab] = browserStorage.get(storageKey)?.split(' ') ?? [];
    this.isOpen = state === 'open';
    this.tab = inspectorTabs.find((one) => one === tab) ?? 'Log';
  }

  /** The tab in sight; `undefined` while the inspector is closed. */
  get openTab(): InspectorTab | undefined {
    return this.isOpen ? this.tab : undefined;
  }

  open(tab: InspectorTab = this.tab): void {
    this.isOpen = true;
    this.tab = tab;
    this.#remember();
  }

  close(): void {
    this.isOpen = false;
    this.#remember();
  }

  /**
   * Opens `tab` for a screen that needs it, without saving that as a preference. Does nothing if the user has closed
   * the inspector, or on a phone, where it would cover the stage.
   */
  suggest(tab: InspectorTab): void {
    if (matchMedia(media.phone).matches) return;
    if (browserStorage.get(storageKey)?.startsWith('closed')) return;
    this.isOpen = true;
    this.tab = tab;
  }

  #remember(): void {
    browserStorage.set(storageKey, `${this.isOpen ? 'open' : 'closed'} ${this.tab}`);
  }
}
