import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { startCheck, timelineOn, verdictsOn } from '../../timeline.ts';
import { screenWaitMsMax, waitFor } from './story.ts';

/** Opens *What happened*, and waits for its check. `last` is the verdict on the last epoch with operations. */
export async function openTimeline(room: SimulatedRoom, viewer: Person, options = {}) {
  void startCheck(viewer, options);
  const verdicts = await waitFor(room, 3 * screenWaitMsMax, () => verdictsOn(viewer));
  return { ...timelineOn(viewer), verdicts, last: verdicts.at(-1) };
}
