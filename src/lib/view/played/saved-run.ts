/** Plays all replicas of a saved run together, for a stage. */
import type { Line } from '../../room/recording/lines.ts';
import { readLines, type Bytes } from '../../room/recording/text.ts';
import { Tracer } from '../../replay/tracer.ts';
import { ReplayedLife, type Place } from '../../replay/life.ts';
import { inOrder } from '../../replay/order.ts';
import type { Replayed } from '../../replay/replay.ts';
import { Stage, type PlayedRun } from './stage.ts';

/**
 * @param file a saved run that was replayed to `replayed`
 * @param done called many times a second with the share of the steps that is done, from 0 to 1
 */
export async function savedRun(
  file: Bytes,
  { run, lives }: Replayed,
  done: (share: number) => Promise<void> | void,
): Promise<PlayedRun> {
  const tracers = await Promise.all(
    lives.map(async ({ head, place }) => {
      return new Tracer(await ReplayedLife.begin(head, run.anonymous), linesOf(file, place));
    }),
  );
  const stage = new Stage();
  const steps = lives.reduce((sum, life) => sum + life.steps, 0);
  const origin = Date.now() - performance.now();
  let order = 0;
  for (const { life, at } of inOrder(lives)) {
    const tracer = tracers[life] as Tracer;
    const { event, behaviours } = await tracer.step(at - origin, ++order);
    if (behaviours) stage.lie(tracer, behaviours);
    stage.take(tracer, event);
    const whole = lives[life] as ReplayedLife;
    for (const proof of whole.proofs.get(tracer.steps) ?? []) await stage.prove(tracer, proof);
    if (tracer.steps === whole.steps) {
      stage.end(tracer);
      if (whole.end === 'crashed') stage.report(tracer, 'crashed');
    }
    await done(order / steps);
  }
  return { ...stage.run(), zeroAt: origin };
}

/** The lines of one life after its head. */
export function* linesOf(file: Bytes, { start, lives }: Place): Generator<Line> {
  let life = -1;
  // They were checked before.
  for (const { lines } of readLines(file, start) as Generator<{ lines: readonly Line[] }>) {
    for (const line of lines) {
      if (line.type === 'life') life++;
      else if (life === lives) yield line;
      if (life > lives) return;
    }
  }
}
