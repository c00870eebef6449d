/** Tells each component that shows an invitation whether the room is a demo that no other device can enter yet. */
import { getContext, setContext } from 'svelte';

interface PrivateDemo {
  /** The hosts of third parties that an invitation makes the demo contact; `null` until the server has named them. */
  readonly thirdParties: readonly string[] | null;
  /** Lets other devices in; `null` unless this tab is a facilitator's. */
  readonly invite: (() => void) | null;
}

/** A getter that returns `null` in any other room, and after the invitation. */
type PrivateDemoGetter = () => PrivateDemo | null;

const key = Symbol('private demo');

export const setPrivateDemo = (demo: PrivateDemoGetter): void => void setContext(key, demo);

export const getPrivateDemo = (): PrivateDemoGetter =>
  getContext<PrivateDemoGetter | undefined>(key) ?? (() => null);
