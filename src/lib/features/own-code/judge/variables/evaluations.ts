/** Turns a file's access log into a dynamic dependence graph: what each expression read and wrote, and why it ran. */
import type { ExpressionSite, LoggingSite } from './access-logging.ts';
import type { Reading } from './inspecting-sandbox.ts';
import type { Binding } from './scopes.ts';

/** One evaluation of an expression. */
export interface Evaluation {
  readonly site: ExpressionSite;
  /** The evaluation that contains this one, or that called this one's function. */
  readonly parent: Evaluation | null;
  readonly guard: Evaluation | null;
  /** The variables that the evaluation read, under their names in a trace. */
  readonly reads: Set<string>;
  readonly writes: Set<string>;
  /** The nested evaluations that make up this value: object fields, and the return values of called functions. */
  readonly parts: Evaluation[];
  /** The evaluations that assigned the local variables which this one read. */
  readonly inputs: Set<Evaluation>;
  /** The evaluations in the same call that last wrote the variables in `reads`. */
  readonly writers: Set<Evaluation>;
}

/** The evaluations of one call into the file. Both lists are in the order in which the evaluations began. */
export interface EvaluatedCall {
  readonly handler: readonly Evaluation[];
  /** The evaluations of `status()`, which runs after the handler. */
  readonly status: readonly Evaluation[];
}

/** The number of recent assignments that are kept for each local variable. A loop can produce very many. */
const assignmentsMax = 8;

type SiteOf<Type> = Extract<LoggingSite, { type: Type }>;

class GraphBuilder {
  /** For each variable, the source line that last wrote it. */
  readonly writeLines = new Map<string, number>();
  call = { handler: [] as Evaluation[], status: [] as Evaluation[] };
  readonly #variables: readonly string[];
  readonly #latest = new Map<ExpressionSite, Evaluation>();
  readonly #assignments = new Map<Binding, Evaluation[]>();
  readonly #writers = new Map<string, Evaluation>();
  #current: Evaluation | null = null;
  #part: keyof EvaluatedCall = 'handler';

  constructor(variables: readonly string[]) {
    this.#variables = variables;
  }

  enter(part: keyof EvaluatedCall): void {
    this.#part = part;
    this.#current = null;
    if (part === 'status') return;
    this.call = { handler: [], status: [] };
    for (const map of [this.#latest, this.#assignments, this.#writers]) map.clear();
  }

  /** @param holder the variable that holds the logged value */
  add(site: LoggingSite, holder: string | null): void {
    const current = this.#current;
    if (site.type === 'expression') this.#begin(site);
    else if (site.type === 'end') this.#end(site.of);
    else if (current && site.type === 'name') this.#useName(current, site, holder);
    else if (current && site.type === 'member') this.#useMember(current, site, holder);
  }

  #begin(site: ExpressionSite): void {
    const evaluation: Evaluation = {
      site,
      parent: this.#current,
      guard: (site.guard && this.#latest.get(site.guard)) ?? null,
      reads: new Set(),
      writes: new Set(),
      parts: [],
      inputs: new Set(),
      writers: new Set(),
    };
    // `send` returns nothing, so a function that ends with it has no result.
    const isResult = site.kind === 'result' && !site.words.has('send');
    if (isResult || site.kind === 'field') this.#current?.parts.push(evaluation);
    this.call[this.#part].push(evaluation);
    this.#latest.set(site, evaluation);
    this.#current = evaluation;
  }

  /** Closes the open evaluation of `site`. Inner ones can still be open after an exception or a gap in the log. */
  #end(site: ExpressionSite): void {
    const evaluation = this.#enclosing((open) => open === site);
    if (!evaluation) return;
    this.#current = evaluation.parent;
    for (const binding of site.declares) {
      this.#assignments.delete(binding);
      this.#assign(evaluation, binding);
    }
    for (const binding of site.controls)
      if (!isTopLevel(binding)) this.#assign(evaluation, binding);
    for (const name of evaluation.writes) {
      this.#writers.set(name, evaluation);
      this.writeLines.set(name, site.line);
    }
  }

  #useName(current: Evaluation, { binding, isWrite }: SiteOf<'name'>, holder: string | null) {
    if (isWrite) return this.#assign(current, binding);
    const name = holder ?? (isTopLevel(binding) ? binding.name : null);
    if (name !== null && this.#variables.includes(name)) this.#read(current, [name]);
    for (const input of this.#assignments.get(binding) ?? []) current.inputs.add(input);
    if (binding.kind !== 'parameter') return;
    const caller = this.#enclosing(({ owner }) => owner === binding.scope, 'outermost')?.parent;
    if (caller) current.inputs.add(caller);
  }

  #useMember(current: Evaluation, site: SiteOf<'member'>, holder: string | null): void {
    const { keys, isWrite, binding } = site;
    if (holder === null) {
      if (isWrite && binding) this.#assign(current, binding);
      return;
    }
    const isWhole = keys === null || this.#variables.includes(holder);
    const names = isWhole ? this.#within(holder) : keys.map((key) => `${holder}.${key}`);
    if (isWrite) for (const name of names.flatMap(this.#within)) current.writes.add(name);
    else
      this.#read(
        current,
        names.filter((name) => this.#variables.includes(name)),
      );
  }

  #read(current: Evaluation, names: readonly string[]): void {
    for (const name of names) {
      current.reads.add(name);
      const writer = this.#writers.get(name);
      if (writer) current.writers.add(writer);
    }
  }

  #assign(evaluation: Evaluation, binding: Binding): void {
    if (isTopLevel(binding)) {
      for (const name of this.#within(binding.name)) evaluation.writes.add(name);
      return;
    }
    const earlier = this.#assignments.get(binding) ?? [];
    this.#assignments.set(binding, [evaluation, ...earlier].slice(0, assignmentsMax));
  }

  /** The variable of this name, or all variables that are fields of it. */
  readonly #within = (name: string): string[] =>
    this.#variables.filter((variable) => variable === name || variable.startsWith(`${name}.`));

  /** Finds the innermost open evaluation that matches. With `outermost`, it goes on outwards while the parents match. */
  #enclosing(
    matches: (site: ExpressionSite) => boolean,
    which: 'nearest' | 'outermost' = 'nearest',
  ): Evaluation | null {
    let open = this.#current;
    while (open && !matches(open.site)) open = open.parent;
    if (which === 'nearest') return open;
    while (open?.parent && matches(open.parent.site)) open = open.parent;
    return open;
  }
}

const isTopLevel = ({ scope }: Binding): boolean => scope.type === 'Program';

export interface EvaluatedReading {
  readonly lastCall: EvaluatedCall;
  /** For each variable, the source line that last wrote it, in any call. Writes by `Object.assign` are not seen. */
  readonly writeLines: ReadonlyMap<string, number>;
}

/** @param variables the names of all variables before and after the calls */
export function evaluateReading(
  { events, file }: Reading,
  variables: readonly string[],
): EvaluatedReading {
  const builder = new GraphBuilder(variables);
  for (const [index, holder] of events) {
    const site = typeof index === 'number' ? file.sites[index] : undefined;
    if (site) builder.add(site, holder);
    else builder.enter(index === 'status' ? 'status' : 'handler');
  }
  return { lastCall: builder.call, writeLines: builder.writeLines };
}
