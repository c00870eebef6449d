/** The interface of the checks that look at single steps, in every protocol. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';

export interface ReplicaStep {
  readonly self: ReplicaId;
  readonly event: Event<unknown>;
  readonly effects: readonly Effect<unknown, unknown>[];
  /** The state after the step. */
  readonly state: Readonly<unknown>;
}

export interface StepCheck {
  /** Gets every step of every honest replica, in order. */
  check(step: ReplicaStep): Violation | null;
  /** Gets each fault or request of the script, before it is applied. */
  beforeScriptStep?(step: ScriptStep): void;
}

/** The log indices of old requests. They got the result of their first execution, or the client table has dropped it. */
export function repeatsIn(effects: ReplicaStep['effects']): ReadonlySet<number> {
  const indices = new Set<number>();
  for (const effect of effects) {
    if (effect.type === 'apply' && !effect.result.ok && effect.result.error === 'forgotten') {
      indices.add(effect.index);
    }
    if (effect.type !== 'note') continue;
    const note = effect.note as { readonly note: string; readonly index: number };
    if (note.note === 'repeated') indices.add(note.index);
  }
  return indices;
}
