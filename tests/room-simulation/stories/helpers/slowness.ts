/** Devices that stall, and a network that gets slow. */
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';

/** Starts the trouble of `people`, and returns a function that ends it. */
export type Trouble = (room: SimulatedRoom, people: readonly Person[]) => () => void;

/** So many devices, whose distances {@link roundTrips} can change. */
export const movableDevices = (count: number) =>
  Array.from({ length: count }, () => ({ distance: { delayMsMin: 0, delayMsMax: 0 } }));

/** Each tab stalls again and again, for between `ms / 2` and `ms`, and runs for a moment between the stalls. */
export const stalls =
  (ms: number): Trouble =>
  ({ world: { scheduler } }, people) => {
    let isOver = false;
    for (const { name, tab } of people) {
      const random = new SeededRandom(1, `stalls of ${name}`);
      const stall = () => {
        if (isOver) return;
        const stallMs = random.between(ms / 2, ms);
        if (tab.state === 'open') tab.stall(stallMs);
        scheduler.after(stallMs + random.between(ms / 40, ms / 5), stall);
      };
      scheduler.after(random.between(0, ms), stall);
    }
    return () => void (isOver = true);
  };

/** A round trip between two of the people takes about `ms`. */
export const roundTrips =
  (ms: number): Trouble =>
  (_, people) => {
    const move = (delayMs: number) => {
      for (const { device } of people)
        Object.assign(device.traits.distance, { delayMsMin: delayMs, delayMsMax: delayMs });
    };
    move(ms / 4);
    return () => move(0);
  };
