/** Whether the inspector *Details* is open, and what it shows. The browser remembers a person's last choice. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';
import { browserStorage } from '#runtime/tab/storage/site-data.ts';

export const inspectorTabs = ['Log', 'Events', 'Steps', 'Replica', 'Lies', 'Measured'] as const;
export type InspectorTab = (typeof inspectorTabs)[number];

/** Its value is `open Events` or `closed Events`. */
const storageKey = 'synod.details';

export class InspectorState {
  isOpen = $state(false);
  tab = $state<InspectorTab>('Log');
  /** The replica that the tab *Replica* describes; `null`: the person's own. */
  seat = $state<ReplicaId | null>(null);
  readonly #storage: Pick<KeyValueStorage, 'get' | 'set'>;

  constructor(storage: Pick<KeyValueStorage, 'get' | 'set'> = browserStorage) {
    this.#storage = storage;
    const [state, tab] = storage.get(storageKey)?.split(' ') ?? [];
    this.isOpen = state === 'open';
    this.tab = inspectorTabs.find((one) => one === tab) ?? 'Log';
  }

  open(tab: InspectorTab = this.tab): void {
    this.isOpen = true;
    this.tab = tab;
    this.#remember();
  }

  openAtSeat(seat: ReplicaId | null): void {
    this.seat = seat;
    this.open('Replica');
  }

  close(): void {
    this.isOpen = false;
    this.#remember();
  }

  /** For a screen that needs `tab` to make sense. It is not remembered, and an inspector that a person closed stays closed. */
  suggest(tab: InspectorTab): void {
    if (this.#storage.get(storageKey)?.startsWith('closed')) return;
    this.isOpen = true;
    this.tab = tab;
  }

  #remember(): void {
    this.#storage.set(storageKey, `${this.isOpen ? 'open' : 'closed'} ${this.tab}`);
  }
}
