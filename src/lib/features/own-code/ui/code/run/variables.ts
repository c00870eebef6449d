/** The variables of each replica at each step, from the changes that a trace has. */
import type { RunTraceStep, VariableChange } from '#features/own-code/judge/run-trace.ts';

/** A variable's value, with the history of its changes. */
export interface VariableState extends VariableChange {
  /** The number of the step that changed the variable; 0 is the start. */
  readonly step: number;
  /** The replica's term after the step that changed the variable. */
  readonly term: number;
  /** The variable's state before this change, or `null` if this step created the variable. */
  readonly earlier: VariableState | null;
}

/** All variables, by replica id and then by name. A replica that does not run the student's file has none. */
export type ClusterVariables = ReadonlyMap<number, ReadonlyMap<string, VariableState>>;

/** Applies a step's variable changes to `before`. Returns `null` if the step's variables could not be read. */
export function variablesAfter(
  before: ClusterVariables,
  { variableChanges, replicas }: RunTraceStep,
  step: number,
): ClusterVariables | null {
  if (!variableChanges) return null;
  const changed = new Map<number, Map<string, VariableState>>();
  for (const change of variableChanges) {
    const { replica, name } = change;
    const variables = changed.get(replica) ?? new Map(before.get(replica));
    const term = replicas[replica - 1]?.term ?? 0;
    variables.set(name, { ...change, step, term, earlier: variables.get(name) ?? null });
    changed.set(replica, variables);
  }
  return new Map([...before, ...changed]);
}

/** Whether step `number` changed the variable. The start (step 0) never counts as a change. */
export const isChangedIn = ({ step }: VariableState, number: number): boolean =>
  step === number && number > 0;

/** The state of the variable when step `number` began. */
export const stateBefore = (variable: VariableState, number: number): VariableState | null =>
  variable.step === number ? variable.earlier : variable;

/**
 * Describes where a value came from, such as `last changed in step 3, line 60, in term 1`. The term is omitted if it
 * equals `term`.
 * @param origin `variable`, or its earlier state
 */
export function describeOrigin(origin: VariableState, variable: VariableState, term: number) {
  return [
    `${origin === variable ? 'last changed in' : 'old value from'} step ${origin.step}`,
    ...(origin.line === null ? [] : [`line ${origin.line}`]),
    ...(origin.term === term ? [] : [`in term ${origin.term}`]),
  ].join(', ');
}
