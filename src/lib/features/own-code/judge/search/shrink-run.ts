/**
 * Shrinks a failing run by delta debugging (Zeller and Hildebrandt 2002). A change is kept if the run still breaks the
 * same rule. This works well because steps are explicit: removing one does not reschedule the others.
 */
import type { JudgedFiles } from '../playing/cluster.ts';
import { playRunSteps, type JudgedRunOutcome } from '../playing/run-player.ts';
import type { JudgedRun, JudgedRunStep } from '../run-schema.ts';

/** Above this count, a step's commands are not removed one by one: each attempt would be slow and show nothing new. */
const singleCommandsMax = 100;

/** @param mayContinue called before each attempt, which is skipped if it returns `false` */
export function shrinkRun(
  judged: JudgedFiles,
  failed: JudgedRunOutcome,
  mayContinue: () => boolean,
): JudgedRun {
  let best = withoutSteps(failed.run, failed.skipped);
  const tried = new Set<string>();
  const attempt = (run: JudgedRun): boolean => {
    const text = JSON.stringify(run);
    if (tried.has(text) || !mayContinue()) return false;
    tried.add(text);
    const played = playRunSteps(judged, run);
    const isSame =
      played.failure?.rule === failed.failure?.rule &&
      played.failure?.line === failed.failure?.line;
    if (isSame) best = withoutSteps(played.run, played.skipped);
    return isSame;
  };
  const removeParts = (size: number, stride: number): void => {
    for (let end = best.steps.length; end > 0; end = Math.min(end - stride, best.steps.length)) {
      const start = Math.max(0, end - size);
      attempt(
        withoutSteps(
          best,
          Array.from({ length: end - start }, (_, i) => start + i),
        ),
      );
    }
  };

  const { neighbours, ...alone } = best;
  if (neighbours) attempt(alone);
  atPlainerPaces(best).some(attempt);
  // Try all smaller sizes. A quorum bug depends on the size: it may vanish with one replica less, and return with
  // fewer.
  withFewerReplicas(best).some(attempt);
  for (let size = best.steps.length >> 1; size > 3; size >>= 1) removeParts(size, size);
  for (let before = ''; before !== JSON.stringify(best);) {
    before = JSON.stringify(best);
    for (let id = best.replicas; id > 0 && best.replicas > 3; id--)
      attempt(withoutReplica(best, id));
    // Remove up to three adjacent steps: a request with its answer has two, and a whole election has three.
    for (const size of [1, 2, 3]) removeParts(size, 1);
    for (let i = 0; i < best.steps.length; i++) {
      for (const step of simplerThan(best.steps[i] as JudgedRunStep, i)) {
        if (attempt({ ...best, steps: best.steps.with(i, step) })) break;
      }
    }
    for (let i = 0; i < best.steps.length; i++) {
      for (const run of withoutTwoWaits(best, i)) if (attempt(run)) break;
    }
  }
  return best;
}

/**
 * Removes the steps at the indices `removed`. If a removed step sent a message that a later step delivers, that later
 * step delivers the last matching message from before the removed step instead.
 */
function withoutSteps(run: JudgedRun, removed: readonly number[]): JudgedRun {
  const moved = (index: number): number => index - removed.filter((one) => one <= index).length;
  const steps = run.steps
    .filter((_, i) => !removed.includes(i))
    .map((step) => (step.type === 'deliver' ? { ...step, sentBy: moved(step.sentBy) } : step));
  return { ...run, steps };
}

/** Variants of the run with a simpler pace: first the default, then a profile that students know from the lobby. */
function atPlainerPaces({ pace, ...run }: JudgedRun): JudgedRun[] {
  if (pace === undefined) return [];
  return typeof pace === 'string' ? [run] : [run, { ...run, pace: 'lecture' }];
}

/** Variants of the run with the highest-numbered replicas removed, the smallest cluster first. */
function withFewerReplicas(run: JudgedRun): JudgedRun[] {
  if (run.replicas <= 3) return [];
  const smaller = withoutReplica(run, run.replicas);
  return [...withFewerReplicas(smaller), smaller];
}

function withoutReplica(run: JudgedRun, gone: number): JudgedRun {
  const renamed = (id: number): number => (id > gone ? id - 1 : id);
  const involves = (step: JudgedRunStep): boolean =>
    step.type === 'deliver'
      ? step.from === gone || step.to === gone
      : step.type !== 'heal' && step.replica === gone;
  const kept = withoutSteps(
    run,
    run.steps.flatMap((step, i) => (involves(step) ? i : [])),
  );
  const steps = kept.steps.map((step): JudgedRunStep => {
    if (step.type === 'deliver') return { ...step, from: renamed(step.from), to: renamed(step.to) };
    if (step.type !== 'heal') return { ...step, replica: renamed(step.replica) };
    return { ...step, among: step.among.filter((id) => id !== gone).map(renamed) };
  });
  const neighbours = run.neighbours?.filter((id) => id !== gone).map(renamed);
  return { ...run, ...(neighbours && { neighbours }), replicas: run.replicas - 1, steps };
}

/** Steps that are easier to understand than `step`, which has the index `i`. The simplest comes first. */
function simplerThan(step: JudgedRunStep, i: number): JudgedRunStep[] {
  if (step.type === 'request') {
    const counts = new Set([1, 2, step.count >> 1, Math.min(step.count - 1, singleCommandsMax)]);
    return [...counts]
      .filter((count) => count > 0 && count < step.count)
      .map((count) => ({ ...step, count }));
  }
  if (step.type !== 'deliver') return [];
  const { entriesMax, ...whole } = step;
  const { earlier, ...last } = step;
  const isNewest = earlier === undefined && step.sentBy === i - 1;
  return [
    ...(entriesMax === undefined ? [] : [whole]),
    ...(isNewest ? [] : [{ ...last, sentBy: i - 1 }]),
  ];
}

/**
 * Variants of the run without both the wait at `i` and one later wait. If one replica skips an election, another must
 * skip one too, so that their terms still match.
 */
function withoutTwoWaits(run: JudgedRun, i: number): JudgedRun[] {
  if (run.steps[i]?.type !== 'wait') return [];
  return run.steps.flatMap((step, later) =>
    later > i + 1 && step.type === 'wait' ? withoutSteps(run, [i, later]) : [],
  );
}
