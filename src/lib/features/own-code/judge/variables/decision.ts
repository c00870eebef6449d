/**
 * Finds the line that caused a rule to be broken, and the variables that this line used. It starts at the effect that
 * the rule is about, such as a commit, and follows dependences backwards (a dynamic slice). It relies only on the names
 * in `api.d.ts`.
 */
import type { OwnMessage } from '#protocols/own/messages.ts';
import type { BrokenRule, JudgeRuleId } from '../rules.ts';
import type { JudgedRun } from '../run-schema.ts';
import type { RunTraceStep } from '../run-trace.ts';
import type { EvaluatedCall, Evaluation } from './evaluations.ts';

/** What a call did: it changed a part of the status, the log or any variable, called the API, or filled in a field. */
type Effect =
  | { readonly status: 'role' | 'term' | 'leader' }
  | { readonly calls: 'send' | 'commit' | 'setTimer' }
  /** The place that calls the student's function which in turn calls this API function. */
  | { readonly callerOf: 'send' | 'commit' | 'setTimer' }
  | { readonly field: string }
  | 'log'
  | 'variable';

/** Says where the backward search starts for a rule. If it names no effect, the rule is about a missing action. */
interface Symptom {
  /** An effect that should not have happened. The search looks for the condition that allowed it. */
  readonly did?: Effect;
  /** Effects that may have a wrong value. The search takes the first that happened, and reports its line. */
  readonly made?: readonly Effect[];
  /** If the value in `made` uses no variable, the search reports the last condition that read the log instead. */
  readonly isAboutLog?: true;
  /** The fields of the received message that the rule compares. The search prefers a line that mentions one. */
  readonly compares?: readonly string[];
  /**
   * For a rule that breaks only after a delay: the search looks at the last step that received (`got`) or sent (`sent`)
   * a message of this type.
   */
  readonly got?: OwnMessage['type'];
  readonly sent?: OwnMessage['type'];
  /** A hard-coded timeout can break the rule. In a run that sets a pace, the search reports the `setTimer` line. */
  readonly dependsOnPace?: true;
}

const logEnd = ['lastLogIndex', 'lastLogTerm'];
const previousEntry = ['prevLogIndex', 'prevLogTerm'];
const wrongTimer: Symptom = { made: [{ calls: 'setTimer' }] };
const followerCommit: Symptom = {
  did: { calls: 'commit' },
  compares: ['leaderCommit'],
  made: [{ callerOf: 'commit' }],
};

const symptoms: Partial<Record<JudgeRuleId, Symptom>> = {
  storm: { sent: 'Append', made: [{ calls: 'send' }] },

  'adopts-term': { compares: ['term'] },
  'own-term': { made: [{ calls: 'send' }] },
  'term-grows': { did: { status: 'term' } },
  'steps-down': { compares: ['term'] },
  'ignores-stale': { made: ['variable', { calls: 'send' }] },

  stands: { dependsOnPace: true },
  'random-timeouts': wrongTimer,
  'restarts-timer': { did: { status: 'role' }, dependsOnPace: true },
  heartbeats: { made: [{ calls: 'setTimer' }, { callerOf: 'send' }] },
  'leader-stays': { did: { status: 'role' } },
  'timer-runs-on': { made: [{ callerOf: 'setTimer' }] },

  'new-term': { made: [{ status: 'role' }] },
  'asks-all': { did: { calls: 'send' } },
  'grants-vote': { did: { field: 'granted' } },
  'one-vote': { did: { field: 'granted' } },
  'real-majority': { did: { status: 'role' } },
  'answers-leader': { did: { field: 'success' } },
  'empty-log': { made: [{ field: 'lastLogIndex' }, { field: 'matchIndex' }] },
  'keeps-role': { made: [{ callerOf: 'send' }] },

  'stores-request': { made: ['log'] },
  'keeps-log': { made: ['log'] },
  'true-append': { made: [{ field: 'entries' }] },
  'accepts-append': { made: [{ field: 'matchIndex' }] },
  'keeps-entries': { made: ['log'] },
  'true-answer': { made: [{ field: 'matchIndex' }], isAboutLog: true },
  'logs-match': { made: ['log'] },
  copies: { sent: 'Append', made: [{ field: 'prevLogIndex' }] },
  'steady-cost': { sent: 'Append', made: [{ field: 'entries' }] },
  'checks-previous': { did: { field: 'success' }, compares: previousEntry },
  'true-request': { made: [{ field: 'lastLogTerm' }] },
  'up-to-date': { did: { field: 'granted' }, compares: logEnd },

  'commits-in-order': { made: [{ calls: 'commit' }] },
  'commit-on-majority': { did: { calls: 'commit' } },
  'commit-after-leader': followerCommit,
  'leader-commits': { got: 'Appended' },
  'follower-commits': { got: 'Append', compares: ['leaderCommit'] },
  'commit-own-term': { did: { calls: 'commit' } },
  'commit-verified': followerCommit,

  'durable-term': { made: [{ status: 'term' }] },
  'durable-vote': { did: { field: 'granted' } },
  'durable-log': { made: ['log'] },
};

const variablesMax = 3;
/** The most evaluations that the search examines. This bounds its work for a file with long loops. */
const candidatesMax = 200;

/** Returns the index of the step in which to search for the failure's cause, or -1 if the replica has not run. */
export function decidingStepOf({ rule, replica }: BrokenRule, steps: readonly RunTraceStep[]) {
  const hasRun = (step: RunTraceStep): boolean =>
    step.calls > 0 && step.replica !== null && step.replica === (replica ?? step.replica);
  const { got, sent } = symptoms[rule] ?? {};
  const hasMessage = ({ cause, sent: messages }: RunTraceStep): boolean =>
    (cause.type === 'message' && cause.arrived.message.type === got) ||
    messages.some(({ message }) => message.type === sent);
  const lastChance = steps.findLastIndex((step) => hasRun(step) && hasMessage(step));
  return lastChance >= 0 ? lastChance : steps.findLastIndex(hasRun);
}

/** What the search knows about the replica's variables. */
export interface VariableFacts {
  readonly constants: ReadonlySet<string>;
  /** The variable that is the disk's `log`. */
  readonly log: string | undefined;
  /** For each variable, the index of the step in which it last changed. */
  readonly changedIn: ReadonlyMap<string, number>;
}

/** A breadth-first search from `start` along `next`. It returns at most {@link candidatesMax} evaluations. */
function reachable(
  start: Evaluation,
  next: (evaluation: Evaluation) => Iterable<Evaluation | null>,
): Evaluation[] {
  const found = new Set([start]);
  for (const evaluation of found) {
    for (const other of next(evaluation)) if (other && found.size < candidatesMax) found.add(other);
  }
  return [...found];
}

/** The evaluation's `parts`. For a result or a condition, this adds its guard: the condition that let it run. */
function partsOf({ parts, site, guard }: Evaluation): (Evaluation | null)[] {
  return site.kind === 'result' || site.kind === 'condition' ? [...parts, guard] : parts;
}

/** The variables that `start` read itself, or in a function that it called. */
const readBy = (start: Evaluation): string[] =>
  reachable(start, (one) => (one === start ? one.parts : partsOf(one))).flatMap(({ reads }) => [
    ...reads,
  ]);

/** Like {@link readBy}, but also includes variables whose values reached `start` through local variables. */
const usedBy = (start: Evaluation): string[] =>
  reachable(start, ({ inputs, parts }) => [...parts, ...inputs]).flatMap(readBy);

const sliceOf = (start: Evaluation): Evaluation[] =>
  reachable(start, ({ guard, inputs, writers, parts, parent }) => [
    guard,
    ...inputs,
    ...writers,
    ...parts,
    parent,
  ]);

class DecisionSearch {
  readonly #call: EvaluatedCall;
  readonly #facts: VariableFacts;
  /** The variables that the picture of a run already shows. The search prefers other variables, which explain more. */
  readonly #drawn: Set<string | undefined>;

  constructor(call: EvaluatedCall, facts: VariableFacts) {
    this.#call = call;
    this.#facts = facts;
    this.#drawn = new Set([facts.log, ...call.status.flatMap(({ reads }) => [...reads])]);
  }

  /** Returns the last evaluation on `line`. For the line of an error, this is the evaluation that threw. */
  atLine(line: number): Evaluation | undefined {
    const all = [...this.#call.handler, ...this.#call.status];
    return all.findLast(({ site }) => site.line === line && site.kind !== 'field');
  }

  forSymptom({ did, made = [], compares = [], isAboutLog }: Symptom): Evaluation | undefined {
    const { handler } = this.#call;
    const [value] = made.flatMap((effect) => this.#evaluationOf(effect) ?? []);
    const origin = value && originOf(value);
    if (isAboutLog && origin && usedBy(origin).length === 0)
      return handler.slice(-candidatesMax).findLast(this.#testsLog) ?? origin;
    const action = did && this.#evaluationOf(did);
    const candidates = action ? sliceOf(action) : handler.slice(-candidatesMax).reverse();
    const comparing = (action ? candidates : handler).find(({ site }) =>
      compares.some((word) => site.words.has(word)),
    );
    // The arguments of `commit` hold the commit index, which the run's picture already shows.
    if (action?.site.words.has('commit')) for (const name of action.reads) this.#drawn.add(name);
    const isCondition = ({ site }: Evaluation) => site.kind === 'condition' && !site.isName;
    const usesHidden = (one: Evaluation): boolean => {
      if (isCondition(one)) return usedBy(one).some(this.#isHidden);
      const isLocal = one.site.kind === 'statement' && one.site.declares.length > 0;
      return isLocal && action !== undefined && readBy(one).some(this.#isHidden);
    };
    return (
      comparing ??
      origin ??
      candidates.find(usesHidden) ??
      candidates.find((one) => one.site.kind !== 'loop' && readBy(one).some(this.#isHidden)) ??
      candidates.find((one) => isCondition(one) && usedBy(one).length > 0) ??
      candidates[0]
    );
  }

  /**
   * The most relevant variables of `evaluation`: first those that the run's picture does not show, and constants last.
   * Ties go to the most recently changed.
   */
  variablesOf(evaluation: Evaluation): string[] {
    const { constants, changedIn } = this.#facts;
    const rankOf = (name: string) => (constants.has(name) ? 2 : Number(this.#drawn.has(name)));
    const ageOf = (name: string) => -(changedIn.get(name) ?? 0);
    const written = evaluation.site.declares.length > 0 ? [] : evaluation.writes;
    return [...new Set([...usedBy(evaluation), ...written])]
      .sort((a, b) => rankOf(a) - rankOf(b) || ageOf(a) - ageOf(b))
      .slice(0, variablesMax);
  }

  readonly #testsLog = (one: Evaluation): boolean =>
    one.site.kind === 'condition' && readBy(one).includes(this.#facts.log ?? '');

  readonly #isHidden = (name: string): boolean =>
    !this.#drawn.has(name) && !this.#facts.constants.has(name);

  #evaluationOf(effect: Effect): Evaluation | undefined {
    const { handler, status } = this.#call;
    if (effect === 'variable') return handler.find(({ writes }) => writes.size > 0);
    if (effect === 'log') {
      // Take the first write that is not a declaration: a truncation comes before the appends, but at startup the log's
      // declaration comes before both.
      const writing = handler.filter(({ writes }) => writes.has(this.#facts.log ?? ''));
      return writing.find(({ site }) => site.declares.length === 0) ?? writing[0];
    }
    if ('callerOf' in effect) {
      const call = this.#evaluationOf({ calls: effect.callerOf });
      return call?.parent ?? call;
    }
    if ('field' in effect) return handler.findLast(({ site }) => site.key === effect.field);
    if ('calls' in effect) return handler.findLast(({ site }) => site.words.has(effect.calls));
    const field = status.findLast(({ site }) => site.key === effect.status);
    const names = field ? usedBy(field) : [];
    return handler.findLast(({ writes }) => names.some((name) => writes.has(name)));
  }
}

/** Finds the evaluation that computed `value`, by following plain copies such as `a = b` backwards. */
function originOf(value: Evaluation): Evaluation {
  const passedOn = ({ site, inputs }: Evaluation) => (site.isName ? [...inputs].slice(0, 1) : []);
  return reachable(value, passedOn).at(-1) ?? value;
}

/** Returns the line in `call` that the failure depends on most, with its variables, or `null` if there is none. */
export function findDecision(
  { rule, line }: BrokenRule,
  call: EvaluatedCall,
  facts: VariableFacts,
  { pace }: Pick<JudgedRun, 'pace'>,
): { readonly line: number; readonly variables: readonly string[] } | null {
  const search = new DecisionSearch(call, facts);
  const ofRule = symptoms[rule] ?? {};
  const symptom = ofRule.dependsOnPace && pace !== undefined ? wrongTimer : ofRule;
  const found = line === null ? search.forSymptom(symptom) : search.atLine(line);
  return found ? { line: found.site.line, variables: search.variablesOf(found) } : null;
}
