/** Adds the file's variables to a trace. It reads them in a replay, so that reading cannot affect the original run. */
import { compileRaft } from '#protocols/own/file.ts';
import { FileError, type Sandbox } from '#protocols/shared/contract/sandbox.ts';
import type { ExecutedFileCall, JudgedCluster, JudgedFiles } from '../playing/cluster.ts';
import { type JudgedRunObserver, playRunSteps } from '../playing/run-player.ts';
import type { RunTrace, RunTraceStep, TracedDecision, VariableChange } from '../run-trace.ts';
import { decidingStepOf, findDecision } from './decision.ts';
import { type EvaluatedCall, evaluateReading } from './evaluations.ts';
import {
  type InspectedIncarnation,
  inspectingSandbox,
  type Reading,
} from './inspecting-sandbox.ts';

/** The size limit for all variable changes of a trace, as JSON. Steps beyond the limit show no variables. */
const charactersMax = 2 ** 20;

/** Thrown to end the replay, if it diverges from the original run or the variables cannot be read. */
class InspectionEnded extends Error {}

/** What is known about the variables of one replica. */
interface KnownVariables {
  /** The value of each variable as JSON, by its name. */
  values: ReadonlyMap<string, string>;
  readonly changedIn: Map<string, number>;
}

class RunInspector implements JudgedRunObserver {
  /** The variable changes of each step that has been replayed so far, including the start. */
  readonly changes: VariableChange[][] = [];
  decision: TracedDecision | null = null;
  /** The incarnation that handles the current call, or `null` if that replica does not run the student's file. */
  called: InspectedIncarnation | null = null;
  readonly #trace: RunTrace;
  readonly #steps: readonly RunTraceStep[];
  readonly #decidingStep: number;
  readonly #known = new Map<number, KnownVariables>();
  /** The incarnations that have run in the current step, keyed by replica id. */
  readonly #incarnations = new Map<number, InspectedIncarnation>();
  #callsInStep = 0;
  #characters = 0;

  constructor(trace: RunTrace) {
    this.#trace = trace;
    this.#steps = [...trace.start, ...trace.steps];
    this.#decidingStep = trace.failure ? decidingStepOf(trace.failure, this.#steps) : -1;
  }

  onCall({ id, step: { failure } }: ExecutedFileCall, cluster: JudgedCluster): void {
    if (this.called) this.#incarnations.set(id, this.called);
    this.called = null;
    const step = this.#steps[this.changes.length];
    if (step && ++this.#callsInStep < step.calls) return;
    const isLast = step === this.#steps.at(-1);
    const hasSameError = Boolean(failure) === (isLast && this.#trace.failure?.rule === 'error');
    if (!step || !hasSameError || !hasReplicasOf(cluster, step)) throw new InspectionEnded();

    const changes = [...this.#incarnations].flatMap(([replica, incarnation]) =>
      this.#read(replica, incarnation),
    );
    this.#characters += JSON.stringify(changes).length;
    if (this.#characters > charactersMax) throw new InspectionEnded();
    this.changes.push(changes);
    this.#incarnations.clear();
    this.#callsInStep = 0;
    while (this.#steps[this.changes.length]?.calls === 0) this.changes.push([]);
  }

  onStep(): void {}

  #read(replica: number, incarnation: InspectedIncarnation): VariableChange[] {
    const reading = incarnation.read();
    if (!reading) throw new InspectionEnded();
    const index = this.changes.length;
    const known = this.#known.get(replica) ?? { values: new Map(), changedIn: new Map() };
    this.#known.set(replica, known);
    const before = known.values;
    const variables = new Map(reading.variables.map((variable) => [variable.name, variable]));
    known.values = new Map(
      [...variables].map(([name, { value }]) => [name, JSON.stringify(value)]),
    );
    const names = [...new Set([...known.values.keys(), ...before.keys()])];
    const changed = names.filter((name) => before.get(name) !== known.values.get(name));
    for (const name of changed) known.changedIn.set(name, index);

    const { lastCall, writeLines } = evaluateReading(reading, names);
    if (index === this.#decidingStep) this.#decide(replica, reading, lastCall, known);
    return changed.map((name) => ({
      replica,
      name,
      value: variables.get(name)?.value ?? null,
      isDurable: variables.get(name)?.isDurable ?? false,
      line: writeLines.get(name) ?? null,
    }));
  }

  #decide(replica: number, reading: Reading, call: EvaluatedCall, known: KnownVariables): void {
    const { failure, start, run } = this.#trace;
    const { variables, file } = reading;
    const fixed = variables.filter(({ name, value }) => file.constants.has(name) && !value.open);
    const facts = {
      constants: new Set(fixed.map(({ name }) => name)),
      log: variables.find(({ name, isDurable }) => isDurable && /(^|\.)log$/.test(name))?.name,
      changedIn: known.changedIn,
    };
    const found = failure && findDecision(failure, call, facts, run);
    const step = Math.max(-1, this.#decidingStep - start.length);
    this.decision = found && { ...found, replica, step };
  }
}

function hasReplicasOf(cluster: JudgedCluster, { replicas }: RunTraceStep): boolean {
  return replicas.every(({ role, term, leader, committed }, i) => {
    const { observed } = cluster.replica(i + 1);
    const isSame = observed.role === role && observed.term === term && observed.leader === leader;
    return isSame && observed.committed === committed;
  });
}

/** @param sources the source texts of `judged.files` */
export function withVariables(
  trace: RunTrace,
  sandbox: Sandbox,
  sources: readonly string[],
  judged: JudgedFiles,
): RunTrace {
  const inspector = new RunInspector(trace);
  const inspecting = inspectingSandbox(sandbox, (incarnation) => (inspector.called = incarnation));
  try {
    const files = sources.map((source) => compileRaft(inspecting, source));
    playRunSteps({ ...judged, files }, trace.run, inspector);
  } catch (error) {
    // The rewritten file is nested more deeply, so the sandbox may refuse it.
    if (!(error instanceof InspectionEnded || error instanceof FileError)) throw error;
  }
  const { changes, decision } = inspector;
  const steps = [...trace.start, ...trace.steps].map((step, i) => ({
    ...step,
    variableChanges: changes[i] ?? null,
  }));
  return {
    ...trace,
    start: steps.slice(0, trace.start.length),
    steps: steps.slice(trace.start.length),
    decision: changes.length === steps.length ? decision : null,
  };
}
