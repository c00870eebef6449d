/**
 * Turns the recordings of a file without a chronicle (formats 3 and 4) into the events of a chronicle. This file puts the
 * lines of all recordings in order, `tracer.ts` reads those of one, and `migrated-epoch.ts` makes the events.
 */
import type { ChronicleEntry } from '#runtime/chronicle/chronicle-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { inCausalOrder } from './causal-order.ts';
import { MigratedEpoch } from './migrated-epoch.ts';
import { readRecordingLines } from './recording-lines.ts';
import type { ReplayedRun } from './replay.ts';
import type { ReplayedIncarnation } from './replayed-incarnation.ts';

/** @param done called many times a second with the progress, from 0 to 1 */
export async function* chronicleOfRecordings(
  file: Bytes,
  { run, incarnations: all }: ReplayedRun,
  done: (share: number) => Promise<void> | void,
): AsyncGenerator<ChronicleEntry> {
  const incarnations = all.filter(({ isRefused }) => !isRefused);
  const steps = incarnations.reduce((sum, incarnation) => sum + incarnation.steps, 0);
  let taken = 0;
  const pause = async (): Promise<void> => done(taken / steps);
  const linesOf = ({ position }: ReplayedIncarnation) => readRecordingLines(file, position, pause);
  let epoch: MigratedEpoch | null = null;
  for (const { incarnation: index, at } of inCausalOrder(incarnations)) {
    const incarnation = incarnations[index] as ReplayedIncarnation;
    if (!epoch || incarnation.epoch > epoch.genesis.epoch) {
      if (epoch) yield* await epoch.end(at);
      const own = incarnations.filter((one) => one.epoch === incarnation.epoch);
      epoch = new MigratedEpoch(incarnation.head.genesis, at, { run, incarnations: own, linesOf });
    }
    taken++;
    // A replica that hears late of the next epoch takes some steps that no stage shows.
    if (incarnation.epoch === epoch.genesis.epoch) {
      for (const event of await epoch.step(incarnation, at)) {
        yield event;
        await pause();
      }
    }
    await pause();
  }
  if (epoch) yield* await epoch.end(run.savedAt);
}
