/** How a version gets into the store, whether it comes from a client, a write or a repair. */
import type { StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import { ownerOf } from '#protocols/shared/contract/ids.ts';
import {
  type CommandsSummary,
  summarizeBatch,
} from '#protocols/shared/contract/display/summary.ts';
import { isInitialVersion, versionWrite } from './durable.ts';
import type { Version } from './messages.ts';
import { bytesOf, compareStamps, isConcurrent, mergedBytesMax } from './rules.ts';
import type { LostWrite, StoreStep } from './state.ts';
import { setVersion } from './versions.ts';

/** How many recent lost writes a summary holds. */
export const lostWritesMax = 4;

/** The `put` or `delete` that would produce this version. */
export const commandOf = ({ key, value }: Version): StoreCommand =>
  value === null ? { op: 'delete', key } : { op: 'put', key, value };

const summarizeWrite = (version: Version): CommandsSummary =>
  summarizeBatch([{ command: commandOf(version) }]);

/**
 * Takes `version` if it is higher than the one that the replica holds (NC3). Effects after this wait for the disk.
 *
 * @returns whether the replica now holds it or a higher one
 */
export function mergeVersion(step: StoreStep, version: Version): boolean {
  const { state, rules, service, effects } = step;
  const stored = state.versions.byKey.get(version.key);
  if (!rules.replaces(version, stored)) {
    if (stored && isConcurrent(version, stored))
      reportOverwrite(step, { loser: version, winner: stored });
    return true;
  }
  const growth = bytesOf(version) - bytesOf(stored);
  // Clamp at 0: the epoch's initial keys may already exceed the limit.
  const freeBytes = Math.max(0, mergedBytesMax(state.voters.length) - state.versions.totalBytes);
  if (growth > freeBytes) return false;

  setVersion(state.versions, version);
  service.store.overwrite(version);
  state.mergedCount++;
  const { time, seq } = version;
  const writer = ownerOf(version.client);
  effects.push(
    { type: 'persist', writes: [versionWrite(version)] },
    { type: 'take', command: commandOf(version), writer },
    { type: 'note', note: { note: 'stored', write: summarizeWrite(version), writer, time, seq } },
  );
  if (stored) reportOverwrite(step, { loser: stored, winner: version });
  return true;
}

/** Tells the screens that a value was overwritten, and records a lost write if the two writes were concurrent (NC9). */
function reportOverwrite({ state, effects }: StoreStep, { loser, winner }: LostWrite): void {
  const isSameRequest = compareStamps(loser, winner) === 0;
  if (isSameRequest || loser.value === winner.value || isInitialVersion(loser)) return;
  if (state.lostWrites.some((known) => compareStamps(known.loser, loser) === 0)) return;
  const isLost = isConcurrent(loser, winner);
  if (isLost) state.lostWrites = [{ loser, winner }, ...state.lostWrites].slice(0, lostWritesMax);
  effects.push({
    type: 'note',
    note: {
      note: isLost ? 'lost' : 'overwritten',
      losingWrite: summarizeWrite(loser),
      loser: ownerOf(loser.client),
      time: loser.time,
      winningWrite: summarizeWrite(winner),
      winner: ownerOf(winner.client),
      lead: Math.max(0, winner.time - loser.time),
    },
  });
}
