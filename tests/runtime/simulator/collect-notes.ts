/** Plays a script and collects the notes of every replica. */
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { runScript, type RunOutcome } from '#runtime/simulator/run.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import type { ScriptStep, ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { RaftNote } from '#protocols/raft/events.ts';
import { raftHarness, raftScriptOf } from './fixtures.ts';

export interface CollectedNote {
  readonly at: number;
  /** The number of the machine. */
  readonly by: number;
  readonly note: RaftNote;
}

export function runAndCollectNotes(
  steps: readonly ScriptStep[],
  until: number,
  world: Partial<ScriptWorld> = {},
): RunOutcome & { readonly notes: readonly CollectedNote[] } {
  const notes: CollectedNote[] = [];
  const trace = ({ at, replica, effects }: TraceEvent<unknown, unknown>): void => {
    const by = numbered.indexOf(replica);
    for (const effect of effects) {
      if (effect.type === 'note') notes.push({ at, by, note: effect.note as RaftNote });
    }
  };
  const ordered = [...steps].sort((a, b) => a.at - b.at);
  return {
    ...runScript({ harness: raftHarness, trace }, raftScriptOf(ordered, until, world)),
    notes,
  };
}

const numbered = Array.from({ length: 16 }, (_, i) => replicaIdOfNumber(i));
