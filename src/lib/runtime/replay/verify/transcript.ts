/**
 * Checks a transcript line by line: which lines are valid, why others are not, and who is convicted of what. Signatures
 * are checked on what the file holds, whichever release wrote it. Only then do today's rules of the protocol read a line.
 */
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  authorshipProblem,
  convictionIdOf,
  evidenceProblem,
  buildEvidence,
  type Accountability,
  type DecisionCertificate,
  type Evidence,
  type VerificationContext,
  type ForkVerdict,
} from '#protocols/shared/kit/evidence/evidence.ts';
import {
  anyStatementSchema,
  hasOnlyValidSignatures,
  storedStatementSchema,
  unlessFieldMissing,
} from '#protocols/shared/kit/evidence/stored-statements.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import {
  lineCharactersMax,
  transcriptLineSchema,
  type TranscriptLine,
} from '#protocols/shared/kit/evidence/transcript.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import {
  verificationContextOf,
  type SignatureCheck,
} from '#runtime/room/accountability/verification-context.ts';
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
  /** The lines whose signatures are valid, but which today's rules cannot judge. They are neither valid nor invalid. */
  readonly unjudged: readonly TranscriptProblem[];
  /** The statements whose signatures are valid. */
  readonly statements: number;
  readonly certificates: number;
  /** Valid evidence: from the lines, from the statements, and from forks. One piece of each kind per replica. */
  readonly convictions: readonly Evidence[];
  /** Evidence of unjudged lines. The accused has signed its parts, but only the file says that they prove its claim. */
  readonly accusations: readonly Evidence[];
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
  isValid?: SignatureCheck,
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
    const opened = open(value.json, () => spend(line), isValid);
    if (typeof opened === 'string') return emptyFindings({ line, reason: opened });
    check = opened;
  }
  return check ? check.findings() : emptyFindings({ line: 1, reason: 'there is no genesis' });
}

const emptyFindings = (problem: TranscriptProblem): TranscriptFindings => ({
  opening: null,
  problems: [problem],
  unjudged: [],
  statements: 0,
  certificates: 0,
  convictions: [],
  accusations: [],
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

function open(
  value: unknown,
  spend: () => void,
  isValid?: SignatureCheck,
): TranscriptChecker | string {
  const opening = v.safeParse(genesisLineSchema, value, { abortEarly: true });
  if (!opening.success) {
    const { type, version } = Object(value) as Readonly<Record<string, unknown>>;
    const mismatch =
      type === 'genesis' ? formatVersionProblem(storedFormats.transcript, version) : null;
    return mismatch ?? `not a genesis: ${issueText(opening.issues[0])}`;
  }
  const problem = genesisProblem(opening.output);
  if (problem !== null) return problem;
  const { accountability, title } = protocolNamed(opening.output.genesis.protocol);
  if (!accountability) return `in ${title} nobody signs messages: there is nothing to check`;
  return new TranscriptChecker(opening.output, accountability, spend, isValid);
}

function issueText(issue: v.BaseIssue<unknown>): string {
  const place = v.getDotPath(issue);
  const text = place === null ? issue.message : `${place}: ${issue.message}`;
  return text.slice(0, reasonCharactersMax);
}

const anyLineSchema = transcriptLineSchema(anyStatementSchema);

class TranscriptChecker {
  readonly problems: TranscriptProblem[] = [];
  readonly #opening: GenesisLine;
  readonly #rules: Accountability;
  readonly #verification: VerificationContext;
  readonly #spend: () => void;
  readonly #schema: v.GenericSchema<unknown, TranscriptLine>;
  /** How many versions of the protocol today's rules are ahead of the transcript. Negative if they are behind. */
  readonly #versionsAhead: number;
  /** The reasons, by line. */
  readonly #unjudged = new Map<number, string>();
  #signedStatements = 0;
  /** The statements that today's rules can read, by line. */
  readonly #statements = new Map<number, Signed>();
  readonly #certificates: { readonly line: number; readonly votes: DecisionCertificate }[] = [];
  readonly #convictions = new Map<string, Evidence>();
  /** The evidence of unjudged lines. */
  readonly #accusations = new Map<string, Evidence>();

  constructor(
    opening: GenesisLine,
    rules: Accountability,
    spend: () => void,
    isValid?: SignatureCheck,
  ) {
    this.#opening = opening;
    this.#rules = rules;
    this.#spend = spend;
    const verification = verificationContextOf(opening.genesis, isValid);
    this.#verification = {
      ...verification,
      // One line may hold thousands of signatures, so the caller may abort before each one.
      hasValidSignature: (statement) => {
        spend();
        return verification.hasValidSignature(statement);
      },
    };
    this.#schema = transcriptLineSchema(storedStatementSchema(rules.statement));
    const { protocol, protocolVersion } = opening.genesis;
    this.#versionsAhead = protocolNamed(protocol).version - protocolVersion;
  }

  add(line: number, value: unknown): void {
    const parsed = v.safeParse(anyLineSchema, value, { abortEarly: true });
    const reason = parsed.success
      ? this.#problemOf(line, parsed.output)
      : `not the agreed format: ${issueText(parsed.issues[0])}`;
    if (reason !== null) this.problems.push({ line, reason });
  }

  findings(): TranscriptFindings {
    const watch = this.#rules.createWatch(this.#verification);
    for (const [line, statement] of this.#statements) {
      this.#spend();
      const failure = unlessFieldMissing(() => {
        for (const evidence of watch.addVerified(statement)) this.#convict(evidence);
      });
      if (failure) this.#unjudged.set(line, failure.message);
    }
    // A signature share that failed in a batch is verified again alone, before it counts against its signer.
    for (const statement of this.#falseShares()) this.#convictBy([statement]);
    const forks = this.#forks();
    for (const { verdict } of forks)
      verdict.evidence.forEach((evidence) => this.#convict(evidence));
    return {
      opening: this.#opening,
      problems: this.problems,
      unjudged: [...this.#unjudged]
        .sort(([a], [b]) => a - b)
        .map(([line, reason]) => ({ line, reason })),
      statements: this.#signedStatements,
      certificates: this.#certificates.length,
      convictions: [...this.#convictions.values()],
      accusations: [...this.#accusations].flatMap(([id, evidence]) =>
        this.#convictions.has(id) ? [] : evidence,
      ),
      forks,
    };
  }

  /**
   * Yields the statements with invalid signature shares. Shares of the same body are verified in batches of limited
   * size, because the verification of a batch cannot be interrupted.
   */
  *#falseShares(): Generator<Signed> {
    const batches = new Map<string, Signed[]>();
    for (const statement of this.#statements.values()) {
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
    const forgery = this.#signatureProblem(content);
    if (forgery !== null) return forgery;
    if (content.type === 'statement') this.#signedStatements++;
    const objection = unlessFieldMissing(() => this.#objectionTo(line, content));
    if (objection === null) return null;
    // Another version's rules may have accepted what today's refuse.
    if (typeof objection === 'string' && this.#versionsAhead === 0) return objection;
    this.#unjudged.set(line, typeof objection === 'string' ? objection : objection.message);
    if (content.type === 'evidence')
      this.#accusations.set(convictionIdOf(content.evidence), content.evidence);
    return null;
  }

  /** Checks all that is the same in every version of the protocol. */
  #signatureProblem(content: TranscriptLine): string | null {
    const { hasValidSignature, voters } = this.#verification;
    switch (content.type) {
      case 'statement': {
        const { statement } = content;
        if (!hasValidSignature(statement)) return 'a false signature';
        if (hasOnlyValidSignatures(statement.body, this.#verification)) return null;
        // The inner signature is forged. The outer signature covers it, so only the outer signer can be convicted.
        unlessFieldMissing(() => {
          const read = this.#read(content);
          if (typeof read !== 'string' && read.type === 'statement')
            this.#convictBy([read.statement]);
        });
        return 'a false signature inside a true one';
      }
      case 'certificate':
        if (!voters.includes(content.replica)) return 'its replica is not on the roster';
        return content.votes.every(hasValidSignature) ? null : 'no certificate: a false signature';
      case 'evidence': {
        const problem = authorshipProblem(content.evidence, this.#verification);
        return problem && `no evidence: ${problem}`;
      }
    }
  }

  /** The line in the form that today's rules take, or why they cannot take it. */
  #read(content: TranscriptLine): TranscriptLine | string {
    // A later version may allow what today's rules convict.
    if (this.#versionsAhead < 0) return 'it is from a newer version of the protocol';
    const parsed = v.safeParse(this.#schema, content, { abortEarly: true });
    return parsed.success ? parsed.output : `not the agreed format: ${issueText(parsed.issues[0])}`;
  }

  /** Applies today's rules to a line with valid signatures. Returns why they refuse it, or `null`. */
  #objectionTo(line: number, stored: TranscriptLine): string | null {
    const content = this.#read(stored);
    if (typeof content === 'string') return content;
    switch (content.type) {
      case 'statement':
        this.#statements.set(line, content.statement);
        return null;
      case 'certificate': {
        const problem = this.#rules.certificateProblem(content.votes, this.#verification);
        if (problem === null) this.#certificates.push({ line, votes: content.votes });
        return problem && `no certificate: ${problem}`;
      }
      case 'evidence': {
        const { evidence } = content;
        const problem = evidenceProblem(this.#rules, evidence, this.#verification);
        if (problem === null) this.#convict(evidence);
        // An earlier version may have had other words for the same offence.
        else if (this.#versionsAhead > 0) this.#convictBy(evidence.parts);
        return problem && `no evidence: ${problem}`;
      }
    }
  }

  /** Convicts the signer of `parts` of each offence that they prove. */
  #convictBy(parts: readonly Signed[]): void {
    for (const kind of this.#rules.kinds) {
      unlessFieldMissing(() => {
        const evidence = buildEvidence(kind, parts, this.#verification);
        if (evidence) this.#convict(evidence);
      });
    }
  }

  #convict(evidence: Evidence): void {
    const id = convictionIdOf(evidence);
    if (!this.#convictions.has(id)) this.#convictions.set(id, evidence);
  }

  /** Compares every decision with the first conflicting one for its slot. */
  #forks(): TranscriptFork[] {
    const forks: TranscriptFork[] = [];
    const reported = new Set<string>();
    // Also use the statements inside evidence, which may appear nowhere else. Skip those with invalid signatures.
    const parts = [...this.#convictions.values()]
      .flatMap((evidence) => evidence.parts)
      .filter((part) => hasOnlyValidSignatures(part.body, this.#verification));
    const atHand = [...this.#statements.values(), ...parts];
    // Deduplicate first: all pairs are compared, and an attacker can copy a certificate at no cost.
    const bodies = new Set<string>();
    const distinct = this.#certificates.filter(({ votes }) => {
      const body = JSON.stringify(votes[0]?.body);
      return !bodies.has(body) && bodies.add(body);
    });
    for (const [i, later] of distinct.entries()) {
      // Comparing one pair costs less than this call.
      this.#spend();
      for (const earlier of distinct.slice(0, i)) {
        const failure = unlessFieldMissing(() => {
          const what = this.#rules.conflictingSlotOf(earlier.votes, later.votes);
          if (what === null || reported.has(what)) return;
          this.#spend();
          const pair = [earlier.votes, later.votes] as const;
          const verdict = this.#rules.findCulprits(pair, atHand, this.#verification);
          reported.add(what);
          forks.push({ what, lines: [earlier.line, later.line], verdict });
        });
        if (failure) this.#unjudged.set(later.line, failure.message);
      }
    }
    return forks;
  }
}
