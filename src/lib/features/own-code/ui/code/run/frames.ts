/** Turns a trace into frames. Each frame has all that the screen shows for one step. */
import type { RunTrace, TracedReplica, RunTraceStep } from '#features/own-code/judge/run-trace.ts';
import type { BrokenRule } from '#features/own-code/judge/rules.ts';
import { type ClusterVariables, variablesAfter } from './variables.ts';

export interface RunFrame {
  /** The step's number. Step 0 is the start of all replicas. */
  readonly number: number;
  readonly step: RunTraceStep;
  /** All replicas before the step. Empty at the start. */
  readonly before: readonly TracedReplica[];
  /** The variables of all replicas after the step, or `null` if they could not be read. */
  readonly variables: ClusterVariables | null;
  /** The rule that this step broke. */
  readonly failure: BrokenRule | null;
  /**
   * Whether to show an undelivered message as lost. False in the last step, where it is still in flight. Also false in
   * stages 1 and 3, which lose nothing: there the judge has only removed deliveries that the failure does not need.
   */
  readonly canLose: boolean;
  /** Whether the step delivers a message out of order, after a newer one on the same link. */
  readonly isOvertaken: boolean;
}

function isOvertaken({ cause }: RunTraceStep, earlier: readonly RunTraceStep[]): boolean {
  if (cause.type !== 'message') return false;
  const { from, to, sentIn } = cause.arrived;
  return earlier
    .flatMap((step) => (step.cause.type === 'message' ? step.cause.arrived : []))
    .some((other) => other.from === from && other.to === to && other.sentIn > sentIn);
}

/** Returns one frame for the start and one for each step, or no frames if no replica could start. */
export function runFramesOf({ run, start, steps, failure }: RunTrace): readonly RunFrame[] {
  const last = start.at(-1);
  if (!last) return [];
  const prints = start.flatMap((step) => step.prints.map((text) => `S${step.replica}: ${text}`));
  const variableChanges = last.variableChanges && start.flatMap((one) => one.variableChanges ?? []);
  const all = [{ ...last, prints, variableChanges }, ...steps];
  const variables: (ClusterVariables | null)[] = [];
  for (const [number, step] of all.entries())
    variables.push(variablesAfter(variables.at(-1) ?? new Map(), step, number));
  return all.map((step, number) => ({
    number,
    step,
    before: all[number - 1]?.replicas ?? [],
    variables: variables[number] ?? null,
    failure: number === steps.length ? failure : null,
    canLose: number < steps.length && run.stage !== 1 && run.stage !== 3,
    isOvertaken: isOvertaken(step, all.slice(0, number)),
  }));
}

/** The replica whose file ran, before and after the step. */
export function actingReplicaOf({ step, before }: RunFrame): {
  readonly was: TracedReplica | undefined;
  readonly is: TracedReplica | undefined;
} {
  const place = (step.replica ?? 0) - 1;
  return { was: before[place], is: step.replicas[place] };
}

/** Consecutive steps in which a replica keeps its term, and neither gains nor loses leadership. */
export interface TermSpan {
  readonly term: number;
  readonly leads: boolean;
  readonly length: number;
}

export function termSpansOf(frames: readonly RunFrame[], replica: number): readonly TermSpan[] {
  const spans: { term: number; leads: boolean; length: number }[] = [];
  for (const { step } of frames) {
    const { term = 0, role } = step.replicas[replica - 1] ?? {};
    const leads = role === 'leader';
    const last = spans.at(-1);
    if (last?.term === term && last.leads === leads) last.length += 1;
    else spans.push({ term, leads, length: 1 });
  }
  return spans;
}
