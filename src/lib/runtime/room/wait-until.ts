/** Waits for a state of a room. */
import type { ScreenSession } from './joined-room.ts';

/** Resolves to `true` as soon as `holds()`, or to `false` after `msMax`. It also works in a hidden tab. */
export function waitUntil(
  session: ScreenSession,
  msMax: number,
  holds: () => boolean,
): Promise<boolean> {
  if (holds()) return Promise.resolve(true);
  const { clock } = session;
  return new Promise((resolve) => {
    const end = (hasHeld: boolean): void => {
      stopListening();
      clock.clear(deadline);
      resolve(hasHeld);
    };
    const stopListening = session.listen(({ type }) => {
      if (type === 'changed' && holds()) end(true);
    });
    const deadline = clock.setTimeout(() => end(false), Math.max(0, msMax));
  });
}
