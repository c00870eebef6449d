/**
 * A demo is *private* until *Add your phone*. Its tabs then contact no PeerServer, set no STUN or TURN server, and admit
 * only each other. A tab's entries into the demo and into a group's room share this state.
 */
import type { SignedRoomConfig } from '../config/room-config.ts';

export class DemoPrivacy {
  #state: 'private' | 'invited' | 'no demo';
  readonly #listeners = new Set<() => void>();

  /** `isPrivate` is what the browser remembers of the room. It holds until the tab has a room config. */
  constructor({ isPrivate }: { readonly isPrivate: boolean }) {
    this.#state = isPrivate ? 'private' : 'no demo';
  }

  get isPrivate(): boolean {
    return this.#state === 'private';
  }

  /** Follows a config of the main room. An invitation is final, also if a concurrent order replaces it for a moment. */
  follow({ roomConfig, policy }: SignedRoomConfig): void {
    const wasPrivate = this.isPrivate;
    if (roomConfig.seatsNewcomers) this.#state = 'invited';
    else if (policy.door.isPrivate && this.#state === 'no demo') this.#state = 'private';
    if (wasPrivate !== this.isPrivate) for (const changed of this.#listeners) changed();
  }

  /** Calls `changed` when {@link isPrivate} changes. Returns a function that unsubscribes. */
  onChange(changed: () => void): () => void {
    this.#listeners.add(changed);
    return () => this.#listeners.delete(changed);
  }
}
