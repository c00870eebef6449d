/** Compares each line of *Events* that counts commits with the lines before it, and with the cores in their workers. */
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import type { ReplicaProcess } from '#runtime/tab/replica/replica-process.ts';
import type { EventLogLine } from '#ui/cluster/model/events/event-log.ts';
import { RoomFailure, type SimulatedRoom } from '../simulated-room.ts';
import { expectSoon } from './headline-check.ts';
import type { FuzzOracle } from './oracle.ts';

/** The indices that a line calls committed; `null` if it is about something else. */
export function indicesIn({ text, tone }: EventLogLine): { first: number; last: number } | null {
  if (tone !== 'commit') return null;
  const many = /^(\d+) \w+ (?:is|are) .*, up to (\d+)$/.exec(text);
  if (many) return { first: Number(many[2]) - Number(many[1]) + 1, last: Number(many[2]) };
  const one = /^Committed at (\d+):/.exec(text) ?? /\(command (\d+)\)$/.exec(text);
  return one && { first: Number(one[1]), last: Number(one[1]) };
}

/** How far the lines of one epoch on one screen have been read. */
interface Reading {
  readonly cluster: string;
  /** The highest id of a line. */
  id: number;
  /** The highest index that a line has called committed. */
  last: number;
}

export class CommitCountCheck {
  readonly #room: SimulatedRoom;
  readonly #oracle: FuzzOracle;
  /** By cluster: the highest index that one of its cores has executed. */
  readonly #executed = new Map<string, number>();
  readonly #readings = new WeakMap<RoomScreen, Reading>();
  /** The workers that ran at the last look. */
  #workers: readonly ReplicaProcess[] = [];

  constructor(room: SimulatedRoom, oracle: FuzzOracle) {
    this.#room = room;
    this.#oracle = oracle;
  }

  /** @throws RoomFailure if a line counts a command twice, or one that no core has executed */
  look(): void {
    const running = this.#room.world.devices.flatMap((device) => [...device.replicas]);
    // A worker may have executed the end of its epoch, and ended, since the last look.
    const workers = [...new Set([...this.#workers, ...running])];
    const replicas = workers.flatMap((worker) => worker.inspect() ?? []);
    this.#workers = running;
    for (const { name, screen, view } of this.#room.people) {
      const run = screen?.session.run;
      if (!run || view?.header.epoch !== run.genesis.epoch) continue;
      const { cluster } = run.setting;
      const reached = replicas
        .filter((replica) => replica.cluster === cluster)
        .map(
          ({ state, summary }) => state.lastApplied ?? state.executedCount ?? summary.commitIndex,
        );
      const executed = Math.max(this.#executed.get(cluster) ?? 0, ...reached);
      this.#executed.set(cluster, executed);

      const known = this.#readings.get(screen);
      const id = Math.max(0, ...view.events.map((line) => line.id));
      const reading = known?.cluster === cluster ? known : { cluster, id, last: 0 };
      this.#readings.set(screen, reading);
      const lines = view.events.filter((line) => line.id > reading.id);
      reading.id = id;
      for (const line of lines.sort((one, other) => one.id - other.id)) {
        const indices = indicesIn(line);
        if (!indices) continue;
        // A line that counts on replaces its earlier version.
        const isRepeated = indices.first <= reading.last && !line.earlier;
        const isInvented = indices.last > executed && !this.#oracle.isHarmed;
        if (isRepeated || isInvented) {
          const truth = `Lines had counted up to ${reading.last}, and cores have executed ${executed}`;
          throw new RoomFailure('commit count', `${name} reads “${line.text}”. ${truth}.`);
        }
        reading.last = indices.last;
      }
    }
  }

  /** @throws RoomFailure if the lines of a screen do not reach the last command of a recovered room */
  expectAllCounted(): Promise<void> {
    const wanted = new Map(this.#executed);
    return expectSoon(this.#room, 'commit count', () => {
      for (const { name, screen, isLooking } of this.#room.people) {
        const { cluster, last = 0 } = (screen && this.#readings.get(screen)) ?? {};
        if (isLooking && last > 0 && last < wanted.get(cluster))
          return `The lines of ${name} count up to ${last}, and cores have executed ${wanted.get(cluster)}.`;
      }
      return null;
    });
  }
}
