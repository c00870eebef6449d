/** Checks a transcript line by line: which lines are valid, why others are not, and who is convicted of what. */
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  evidenceProblem,
  buildEvidence,
  type Accountability,
  type DecisionCertificate,
  type Evidence,
  type VerificationContext,
  type ForkVerdict,
} from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import {
  lineCharactersMax,
  transcriptLineSchema,
  type TranscriptLine,
} from '#protocols/shared/kit/evidence/transcript.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import { verificationContextOf } from '#runtime/room/accountability/verification-context.ts';
import { formatVersionProblem, storedFormats } from '#runtime/version/formats.ts';
import { genesisLineSchema, genesisProblem, type GenesisLine } from './genesis-line.ts';

export interface TranscriptProblem {
  /** The line number, from 1. */
  readonly line: number;
  readonly reason: string;
}

/** Two conflicting decisions for one slot. */
export interface TranscriptFork {
  readonly what: string;
  readonly lines: readonly [number, number];
  readonly verdict: ForkVerdict;
}

export interface TranscriptFindings {
  readonly opening: GenesisLine | null;
  readonly problems: readonly TranscriptProblem[];
  readonly statements: number;
  readonly certificates: number;
  /** Valid evidence: from the lines, from the statements, and from forks. One piece of each kind per replica. */
  readonly convictions: readonly Evidence[];
  readonly forks: readonly TranscriptFork[];
}

/** Called regularly during the check, with the current line number. It may throw to abort the check. */
export type TranscriptProgressCallback = (line: number) => void;

const { problemsMax } = inputBudgets.transcript;
/** A reason may quote the invalid line, so it is truncated to this length. */
const reasonCharactersMax = 300;

/** Checks `lines`. Without a valid genesis, no other line can be checked. */
export function checkTranscript(
  lines: Iterable<string>,
  spend: TranscriptProgressCallback = () => undefined,
): TranscriptFindings {
  let line = 0;
  let check: TranscriptChecker | null = null;
  for (const text of lines) {
    spend(++line);
    if (text.trim() === '') continue;
    if (check && check.problems.length >= problemsMax) {
      check.problems.push({
        line,
        reason: `not checked from here on: ${problemsMax} lines are invalid`,
      });
      break;
    }
    const value = parse(text);
    if (typeof value === 'string') {
      if (!check) return emptyFindings({ line, reason: value });
      check.problems.push({ line, reason: value });
      continue;
    }
    if (check) {
      check.add(line, value.json);
      continue;
    }
    const opened = open(value.json, () => spend(line));
    if (typeof opened === 'string') return emptyFindings({ line, reason: opened });
    check = opened;
  }
  return check ? check.findings() : emptyFindings({ line: 1, reason: 'there is no genesis' });
}

const emptyFindings = (problem: TranscriptProblem): TranscriptFindings => ({
  opening: null,
  problems: [problem],
  statements: 0,
  certificates: 0,
  convictions: [],
  forks: [],
});

function parse(text: string): { readonly json: unknown } | string {
  if (text.length > lineCharactersMax) return 'longer than any honest line';
  try {
    return { json: parseBoundedJson(text) };
  } catch (error) {
    return (error as Error).message;
  }
}

function open(value: unknown, spend: () => void): TranscriptChecker | string {
  const opening = v.safeParse(genesisLineSchema, value, { abortEarly: true });
  if (!opening.success) {
    const { type, version } = Object(value) as Readonly<Record<string, unknown>>;
    const mismatch =
      type === 'genesis' ? formatVersionProblem(storedFormats.transcript, version) : null;
    return mismatch ?? `not a genesis: ${issueText(opening.issues[0])}`;
  }
  const problem = genesisProblem(opening.output);
  if (problem !== null) return problem;
  const { genesis } = opening.output;
  const { accountability, title, version } = protocolNamed(genesis.protocol);
  if (!accountability) return `in ${title} nobody signs messages: there is nothing to check`;
  // The rules of another version of the protocol could convict an honest replica.
  const mismatch = formatVersionProblem(
    { ...storedFormats.transcript, version },
    genesis.protocolVersion,
  );
  return mismatch ?? new TranscriptChecker(opening.output, accountability, spend);
}

function issueText(issue: v.BaseIssue<unknown>): string {
  const place = v.getDotPath(issue);
  const text = place === null ? issue.message : `${place}: ${issue.message}`;
  return text.slice(0, reasonCharactersMax);
}

class TranscriptChecker {
  readonly problems: TranscriptProblem[] = [];
  readonly #opening: GenesisLine;
  readonly #rules: Accountability;
  readonly #verification: VerificationContext;
  readonly #spend: () => void;
  readonly #schema;
  readonly #statements: Signed[] = [];
  readonly #certificates: { readonly line: number; readonly votes: DecisionCertificate }[] = [];
  readonly #convictions = new Map<string, Evidence>();

  constructor(opening: GenesisLine, rules: Accountability, spend: () => void) {
    this.#opening = opening;
    this.#rules = rules;
    this.#spend = spend;
    const verification = verificationContextOf(opening.genesis);
    this.#verification = {
      ...verification,
      // One line may hold thousands of signatures, so the caller may abort before each one.
      hasValidSignature: (statement) => {
        spend();
        return verification.hasValidSignature(statement);
      },
    };
    this.#schema = transcriptLineSchema(rules);
  }

  add(line: number, value: unknown): void {
    const parsed = v.safeParse(this.#schema, value, { abortEarly: true });
    const reason = parsed.success
      ? this.#problemOf(line, parsed.output)
      : `not the agreed format: ${issueText(parsed.issues[0])}`;
    if (reason !== null) this.problems.push({ line, reason });
  }

  findings(): TranscriptFindings {
    const watch = this.#rules.createWatch(this.#verification);
    for (const statement of this.#statements) {
      this.#spend();
      for (const evidence of watch.addVerified(statement)) this.#convict(evidence);
    }
    // A signature share that failed in a batch is verified again alone, before it counts against its signer.
    for (const statement of this.#falseShares()) {
      for (const kind of this.#rules.kinds) {
        const evidence = buildEvidence(kind, [statement], this.#verification);
        if (evidence) this.#convict(evidence);
      }
    }
    const forks = this.#forks();
    for (const { verdict } of forks)
      verdict.evidence.forEach((evidence) => this.#convict(evidence));
    return {
      opening: this.#opening,
      problems: this.problems,
      statements: this.#statements.length,
      certificates: this.#certificates.length,
      convictions: [...this.#convictions.values()],
      forks,
    };
  }

  /**
   * Yields the statements with invalid signature shares. Shares of the same body are verified in batches of limited
   * size, because the verification of a batch cannot be interrupted.
   */
  *#falseShares(): Generator<Signed> {
    const batches = new Map<string, Signed[]>();
    for (const statement of this.#statements) {
      if (statement.share === undefined) continue;
      const body = JSON.stringify(statement.body);
      const batch = batches.get(body) ?? [];
      batches.set(body, batch);
      if (batch.push(statement) < limits.votersMax) continue;
      batches.delete(body);
      this.#spend();
      yield* this.#verification.findFalseShares(batch);
    }
    for (const batch of batches.values()) {
      this.#spend();
      yield* this.#verification.findFalseShares(batch);
    }
  }

  #problemOf(line: number, content: TranscriptLine): string | null {
    switch (content.type) {
      case 'statement':
        return this.#statementProblem(content.statement);
      case 'certificate': {
        const { votes, replica } = content;
        if (!this.#verification.voters.includes(replica)) return 'its replica is not on the roster';
        const problem =
          this.#rules.certificateProblem(votes, this.#verification) ??
          this.#signaturesProblem(votes);
        if (problem === null) this.#certificates.push({ line, votes });
        return problem === null ? null : `no certificate: ${problem}`;
      }
      case 'evidence': {
        const problem = evidenceProblem(this.#rules, content.evidence, this.#verification);
        if (problem === null) this.#convict(content.evidence);
        return problem === null ? null : `no evidence: ${problem}`;
      }
    }
  }

  #statementProblem(statement: Signed): string | null {
    const { hasValidSignature } = this.#verification;
    if (!hasValidSignature(statement)) return 'a false signature';
    for (const inner of this.#rules.statementsIn(statement)) {
      if (hasValidSignature(inner)) continue;
      // The inner signature is forged. The outer signature covers it, so only the outer signer can be convicted.
      for (const kind of this.#rules.kinds) {
        const evidence = buildEvidence(kind, [statement], this.#verification);
        if (evidence) this.#convict(evidence);
      }
      return 'a false signature inside a true one';
    }
    this.#statements.push(statement);
    return null;
  }

  #signaturesProblem(votes: DecisionCertificate): string | null {
    return votes.every((vote) => this.#verification.hasValidSignature(vote))
      ? null
      : 'a false signature';
  }

  #convict(evidence: Evidence): void {
    const { kind, accused } = evidence;
    const key = `${accused} ${kind}`;
    if (!this.#convictions.has(key)) this.#convictions.set(key, evidence);
  }

  /** Compares every decision with the first conflicting one for its slot. */
  #forks(): TranscriptFork[] {
    const forks: TranscriptFork[] = [];
    const reported = new Set<string>();
    // Also use the statements inside evidence, which may appear nowhere else. Skip those with invalid signatures.
    const parts = [...this.#convictions.values()]
      .flatMap((evidence) => evidence.parts)
      .filter((part) =>
        [...this.#rules.statementsIn(part)].every(this.#verification.hasValidSignature),
      );
    const atHand = [...this.#statements, ...parts];
    // Deduplicate first: all pairs are compared, and an attacker can copy a certificate at no cost.
    const bodies = new Set<string>();
    const distinct = this.#certificates.filter(({ votes }) => {
      const body = JSON.stringify(votes[0]?.body);
      return !bodies.has(body) && bodies.add(body);
    });
    for (const [i, later] of distinct.entries()) {
      for (const earlier of distinct.slice(0, i)) {
        this.#spend();
        const what = this.#rules.conflictingSlotOf(earlier.votes, later.votes);
        if (what === null || reported.has(what)) continue;
        reported.add(what);
        const pair = [earlier.votes, later.votes] as const;
        const verdict = this.#rules.findCulprits(pair, atHand, this.#verification);
        forks.push({ what, lines: [earlier.line, later.line], verdict });
      }
    }
    return forks;
  }
}

/** The display name of a member, or its id if it is not on the roster. */
export function rosterNameOf(genesis: Genesis, id: string): string {
  return genesis.roster.find((seat) => seat.id === id)?.name ?? id;
}
