/** Measures the past that a screen of a busy room keeps: its memory after an hour, and the time to find a moment. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { PictureHistory } from '#ui/screens/room/picture-history.ts';
import { stagePictureAt } from '#ui/cluster/time/stage-history.ts';
import { busyRoomPicture, commitEventLines } from '../../ui/cluster/time/busy-room-fixture.ts';
import type { BenchOptions, ResultRow } from './measure.ts';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

const hours = 1;
const jumps = 200;

function heapMB(): number {
  collect();
  return process.memoryUsage().heapUsed / 1e6;
}

export function* measureHistoryMemory({ progress }: BenchOptions): Generator<ResultRow> {
  // Replicas of a large room report less often.
  for (const [seats, everyMs] of [
    [5, 250],
    [31, 2_000],
  ] as const) {
    progress(`${seats} seats`);
    yield rowOf(seats, everyMs);
  }
}

function rowOf(seats: number, everyMs: number): ResultRow {
  const before = heapMB();
  const history = new PictureHistory();
  const events = commitEventLines(2_000, 1_000);
  const span = hours * 3_600_000;
  let keepingMs = 0;
  for (let at = 0; at < span; at += everyMs) {
    const view = { ...busyRoomPicture(at / everyMs, seats), events };
    const begun = performance.now();
    history.keep(view, at, { all: at });
    keepingMs += performance.now() - begun;
  }
  const { run } = history;
  const memory = heapMB() - before;
  const asked = performance.now();
  for (let i = 0; i < jumps; i++) stagePictureAt(run, (i / jumps) * span);
  return {
    seats,
    pictures: run.moments.length,
    'minutes back': Math.round((span - (run.moments[0]?.at ?? 0)) / 60_000),
    MB: Number(memory.toFixed(1)),
    'ms to keep one': Number(((keepingMs * everyMs) / span).toFixed(2)),
    'ms to find one': Number(((performance.now() - asked) / jumps).toFixed(3)),
  };
}
