/** Snapshots replace the executed beginning of the log. */
import type { Write } from '#protocols/shared/contract/replica.ts';
import { snapshotWrites } from './durable.ts';
import { applySnapshot } from './execution.ts';
import { compactTo, lastIndexOf, configurationAt, resetLog, termAt } from './log.ts';
import type { LogCore, Snapshot } from './state.ts';

/** Takes a snapshot of the whole state, and removes the entries up to `upTo` from the log. */
export function compact(core: LogCore, upTo: number): void {
  const { state, context, effects } = core;
  const { log, lastApplied } = state;
  const lastIncludedTerm = termAt(log, lastApplied);
  if (lastIncludedTerm === undefined) throw new Error(`applied entry ${lastApplied} is missing`);
  const snapshot: Snapshot = {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm,
    configuration: configurationAt(log.configurations, lastApplied).configuration,
    data: JSON.stringify(context.service.checkpoint()),
  };
  const from = log.baseIndex + 1;
  compactTo(log, upTo);
  const { baseIndex, baseTerm } = log;
  const base = { index: baseIndex, term: baseTerm };
  state.snapshot = snapshot;
  effects.push({
    type: 'persist',
    writes: snapshotWrites(snapshot, { base, from, to: baseIndex }),
  });
  const note = { note: 'compacted', lastIncludedIndex: lastApplied, baseIndex } as const;
  effects.push({ type: 'note', note });
}

/**
 * The snapshot of another replica replaces the state and the whole log. Returns the writes, which the caller
 * persists; `null` if no replica can have written the snapshot.
 */
export function replaceWithSnapshot(core: LogCore, snapshot: Snapshot): Write[] | null {
  if (!applySnapshot(core, snapshot)) return null;
  const { log } = core.state;
  const { lastIncludedIndex, lastIncludedTerm, configuration } = snapshot;
  const base = { index: lastIncludedIndex, term: lastIncludedTerm };
  const writes = snapshotWrites(snapshot, { base, from: log.baseIndex + 1, to: lastIndexOf(log) });
  resetLog(log, base, configuration);
  return writes;
}
