/** Plays all replicas of a saved run together, for a stage. */
import {
  isIncarnationHeader,
  parseSavedRunLine,
  type SavedRunLine,
} from '#runtime/room/recording/saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readGzipLines } from '#runtime/room/recording/gzip-lines.ts';
import { ReplayTracer } from '#runtime/replay/tracer.ts';
import type {
  ReplayedIncarnation,
  IncarnationPosition,
} from '#runtime/replay/replayed-incarnation.ts';
import { inCausalOrder } from '#runtime/replay/causal-order.ts';
import type { ReplayedRun } from '#runtime/replay/replay.ts';
import { PlaybackBuilder, type RunPlayback } from './playback-builder.ts';

/**
 * Steps all recorded replicas in causal order, and builds the pictures for the player.
 * @param file the saved run; the second argument is the result of its replay
 * @param done called many times a second with the progress, from 0 to 1
 * @throws if no recording can be shown
 */
export async function playSavedRun(
  file: Bytes,
  { incarnations: all }: ReplayedRun,
  done: (share: number) => Promise<void> | void,
): Promise<RunPlayback> {
  const incarnations = all.filter(({ isRefused }) => !isRefused);
  const tracers = new Map<ReplayedIncarnation, ReplayTracer>();
  const builder = new PlaybackBuilder();
  const steps = incarnations.reduce((sum, incarnation) => sum + incarnation.steps, 0);
  const origin = Date.now() - performance.now();
  let order = 0;
  const pause = async (): Promise<void> => done(order / steps);
  for (const { incarnation: index, at } of inCausalOrder(incarnations)) {
    const incarnation = incarnations[index] as ReplayedIncarnation;
    const tracer =
      tracers.get(incarnation) ??
      new ReplayTracer(
        await incarnation.again(),
        readRecordingLines(file, incarnation.position, pause),
      );
    tracers.set(incarnation, tracer);
    const { device } = tracer;
    const { event, isNotable, behaviours } = await tracer.step(at - origin, ++order);
    if (behaviours) builder.lie(tracer, behaviours);
    if (event) builder.addStep(tracer, { event, isNotable });
    if (tracer.device !== device) builder.report(tracer, 'running');
    for (const proof of incarnation.proofs.get(tracer.steps) ?? []) {
      await builder.prove(tracer, proof);
      await pause();
    }
    if (tracer.steps === incarnation.steps) {
      builder.end(tracer);
      if (incarnation.end === 'crashed') builder.report(tracer, 'crashed');
      tracers.delete(incarnation);
    }
    await pause();
  }
  const played = builder.run();
  if (played.moments.length === 0) throw new Error('The file has no step that can be shown.');
  return { ...played, zeroAt: origin };
}

/** Yields the lines of one incarnation, without its header. Calls `pause` often, even while it skips earlier lines. */
export async function* readRecordingLines(
  file: Bytes,
  { start, incarnations }: IncarnationPosition,
  pause: () => Promise<unknown>,
): AsyncGenerator<SavedRunLine> {
  let incarnation = -1;
  for (const { lines } of readGzipLines(file, start)) {
    for (const text of lines) {
      if (isIncarnationHeader(text)) incarnation++;
      else if (incarnation === incarnations) {
        yield parseSavedRunLine(text);
        await pause();
      }
      if (incarnation > incarnations) return;
    }
    await pause();
  }
}
