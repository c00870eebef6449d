/** Batches the hall's arrivals and departures, so that a facilitator's tab gets only a few messages a second. */
import type { PresentMember, MessageToTab } from '../rules/messages.ts';
import { batchPresenceChanges, type PresenceChanges } from '../rules/presence-changes.ts';
import type { ServerPlatform } from '../platform.ts';

/** How long changes are collected before a batch is sent. */
const collectMs = 100;

export class HallUpdateBatcher {
  /** Each guest's latest unsent change, by member id: the guest's details on arrival, or `null` on departure. */
  readonly #changes = new Map<string, PresentMember | null>();
  /** Cancels the timer; `null` while no change waits. */
  #cancel: (() => void) | null = null;
  readonly #platform: Pick<ServerPlatform, 'after'>;
  readonly #send: (message: MessageToTab) => void;

  constructor(platform: Pick<ServerPlatform, 'after'>, send: (message: MessageToTab) => void) {
    this.#platform = platform;
    this.#send = send;
  }

  add({ came, left }: PresenceChanges<PresentMember>): void {
    for (const id of left) this.#changes.set(id, null);
    for (const guest of came) this.#changes.set(guest.id, guest);
    this.#cancel ??= this.#platform.after(collectMs, () => this.flush());
  }

  /** Whether a change about this guest has not been sent yet. */
  hasPendingChange(id: string): boolean {
    return this.#changes.has(id);
  }

  flush(): void {
    if (!this.#cancel) return;
    this.#cancel();
    this.#cancel = null;
    const came = [...this.#changes.values()].filter((guest) => guest !== null);
    const left = [...this.#changes.keys()].filter((id) => this.#changes.get(id) === null);
    this.#changes.clear();
    for (const batch of batchPresenceChanges({ came, left }))
      this.#send({ type: 'hall', ...batch });
  }
}
