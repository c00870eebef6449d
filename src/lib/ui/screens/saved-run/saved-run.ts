/** Plays all replicas of a saved run together, for a stage. */
import { isHead, parseLine, type SavedLine } from '#runtime/room/recording/lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readLines } from '#runtime/room/recording/text.ts';
import { Tracer } from '#runtime/replay/tracer.ts';
import type { ReplayedLife, LifePosition } from '#runtime/replay/life.ts';
import { inCausalOrder } from '#runtime/replay/order.ts';
import type { Replayed } from '#runtime/replay/replay.ts';
import { PlayedStage, type PlayedRun } from './stage.ts';

/**
 * @param file a saved run that was replayed to `replayed`
 * @param done called many times a second with the share of the steps that is done, from 0 to 1
 * @throws if no recording can be shown
 */
export async function playSavedRun(
  file: Bytes,
  { lives: all }: Replayed,
  done: (share: number) => Promise<void> | void,
): Promise<PlayedRun> {
  const lives = all.filter(({ isRefused }) => !isRefused);
  const tracers = new Map<ReplayedLife, Tracer>();
  const stage = new PlayedStage();
  const steps = lives.reduce((sum, life) => sum + life.steps, 0);
  const origin = Date.now() - performance.now();
  let order = 0;
  const pause = async (): Promise<void> => done(order / steps);
  for (const { life: index, at } of inCausalOrder(lives)) {
    const life = lives[index] as ReplayedLife;
    const tracer =
      tracers.get(life) ?? new Tracer(await life.again(), linesOf(file, life.place, pause));
    tracers.set(life, tracer);
    const { device } = tracer;
    const { event, isNews, behaviours } = await tracer.step(at - origin, ++order);
    if (behaviours) stage.lie(tracer, behaviours);
    if (event) stage.addStep(tracer, { event, isNews });
    if (tracer.device !== device) stage.report(tracer, 'running');
    for (const proof of life.proofs.get(tracer.steps) ?? []) {
      await stage.prove(tracer, proof);
      await pause();
    }
    if (tracer.steps === life.steps) {
      stage.end(tracer);
      if (life.end === 'crashed') stage.report(tracer, 'crashed');
      tracers.delete(life);
    }
    await pause();
  }
  const played = stage.run();
  if (played.moments.length === 0) throw new Error('The file has no step that can be shown.');
  return { ...played, zeroAt: origin };
}

/** The lines of one incarnation after its header. It calls `pause` often, also while it passes the lines before them. */
export async function* linesOf(
  file: Bytes,
  { start, lives }: LifePosition,
  pause: () => Promise<unknown>,
): AsyncGenerator<SavedLine> {
  let life = -1;
  for (const { lines } of readLines(file, start)) {
    for (const text of lines) {
      if (isHead(text)) life++;
      else if (life === lives) {
        yield parseLine(text);
        await pause();
      }
      if (life > lives) return;
    }
    await pause();
  }
}
