/**
 * Forensics in a simulated cluster. It uses only what honest replicas know: the statements that each signed or
 * accepted. They are verified before they convict anybody. It knows the real liars only to check that nobody else is
 * convicted.
 */
import {
  proveFalseShare,
  type Accountability,
  type DecisionCertificate,
  type Evidence,
  type EvidenceWatch,
  type VerificationContext,
  type ForkVerdict,
} from '#protocols/shared/kit/evidence/evidence.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { StatementArchive } from '#protocols/shared/kit/evidence/statement-archive.ts';

interface Decision {
  readonly replica: ReplicaId;
  readonly votes: DecisionCertificate;
}

export interface SimulatedFork {
  /** Where the decisions conflict, for example `slot 3`. */
  readonly what: string;
  /** Whether the two decisions were made in different views. */
  readonly isAcross: boolean;
  readonly sides: readonly [Decision, Decision];
  readonly verdict: ForkVerdict;
}

interface Transcript {
  readonly archive: StatementArchive;
  /** Votes by decision, one per signer, until there are enough for a certificate. */
  readonly votes: Map<string, Map<ReplicaId, Signed>>;
}

/** The result at the end of a run. */
export interface ForensicRecord {
  /** Pieces of evidence by kind, including those from forks. */
  readonly evidence: Readonly<Record<string, number>>;
  readonly convicted: number;
  /** Convicted replicas that never lied. This must be empty. */
  readonly framed: readonly ReplicaId[];
  /** The first fork, and the forensic verdict on who caused it; `null` if there was no fork. */
  readonly fork: {
    readonly what: string;
    readonly isAcross: boolean;
    readonly verdict: ForkVerdict['verdict'];
    readonly because: string;
  } | null;
}

export function forensicRecordOf(forensics: SimulatedForensics | null): ForensicRecord | null {
  if (!forensics) return null;
  const { fork } = forensics;
  const evidence: Record<string, number> = {};
  for (const { kind } of [...forensics.evidence, ...(fork?.verdict.evidence ?? [])]) {
    evidence[kind] = (evidence[kind] ?? 0) + 1;
  }
  const convicted = [...forensics.convicted()];
  const framed = convicted.filter((id) => !forensics.isLiar(id));
  return {
    evidence,
    convicted: convicted.length,
    framed,
    fork: fork && {
      what: fork.what,
      isAcross: fork.isAcross,
      verdict: fork.verdict.verdict,
      because: fork.verdict.explanation,
    },
  };
}

export class SimulatedForensics {
  /** Evidence of all kinds found during the run. */
  readonly evidence: Evidence[] = [];
  /** The first fork, with its verdict. */
  fork: SimulatedFork | null = null;
  readonly #rules: Accountability;
  readonly #verification: VerificationContext;
  readonly isLiar: (id: ReplicaId) => boolean;
  readonly #watch: EvidenceWatch;
  readonly #seen = new WeakSet<Signed>();
  readonly #transcripts = new Map<ReplicaId, Transcript>();
  /** The first certificate for each decision, and the replica that had it. */
  readonly #decisions = new Map<string, Decision>();

  constructor(
    rules: Accountability,
    verification: VerificationContext,
    isLiar: (id: ReplicaId) => boolean,
  ) {
    this.#rules = rules;
    this.#verification = verification;
    this.isLiar = isLiar;
    this.#watch = rules.createWatch(verification);
  }

  /** Records that the replica `self` signed or verified `statement`. */
  addVerified(self: ReplicaId, statement: Signed): void {
    if (this.isLiar(self)) return;
    const transcript = this.#transcriptOf(self);
    transcript.archive.addVerified(statement);
    this.#see(statement);
    this.#verifySuspects();
    this.#count(self, transcript, statement);
  }

  /** `self` accepted `statement` without verifying it, because it came after the decision. */
  addUnverified(self: ReplicaId, statement: Signed): void {
    if (this.isLiar(self)) return;
    this.#transcriptOf(self).archive.addUnverified(statement);
    this.#watch.addUnverified(statement);
    this.#verifySuspects();
  }

  /** `self` found a false signature share in `statement`. */
  refuseShare(self: ReplicaId, statement: Signed): void {
    if (this.isLiar(self) || !this.#verification.hasValidSignature(statement)) return;
    this.evidence.push(...proveFalseShare(this.#rules, statement, this.#verification));
  }

  /** The honest replicas that each hold all parts of `evidence`. There may be none: the search pools their statements. */
  holdersOf({ parts }: Evidence): ReplicaId[] {
    const hasAll = ({ archive }: Transcript): boolean => parts.every((part) => archive.has(part));
    return [...this.#transcripts].flatMap(([id, transcript]) => (hasAll(transcript) ? id : []));
  }

  /** All replicas that the evidence names. */
  convicted(): Set<ReplicaId> {
    const all = [...this.evidence, ...(this.fork?.verdict.evidence ?? [])];
    return new Set(all.map(({ accused }) => accused));
  }

  #transcriptOf(self: ReplicaId): Transcript {
    let transcript = this.#transcripts.get(self);
    if (!transcript) {
      transcript = { archive: new StatementArchive(), votes: new Map() };
      this.#transcripts.set(self, transcript);
    }
    return transcript;
  }

  #see(statement: Signed): void {
    if (this.#seen.has(statement)) return;
    this.#seen.add(statement);
    this.evidence.push(...this.#watch.addVerified(statement));
  }

  #verifySuspects(): void {
    for (const suspect of this.#watch.takeSuspects()) {
      if (this.#verification.hasValidSignature(suspect)) this.#see(suspect);
    }
  }

  #count(self: ReplicaId, { votes }: Transcript, statement: Signed): void {
    const key = this.#rules.decisionKeyOf(statement.body);
    if (key === null) return;
    let same = votes.get(key);
    if (!same) votes.set(key, (same = new Map()));
    if (same.has(statement.signer)) return;
    same.set(statement.signer, statement);
    const certificate = [...same.values()];
    if (this.#rules.certificateProblem(certificate, this.#verification) !== null) return;
    if (!this.#decisions.has(key)) this.#decide(key, { replica: self, votes: certificate });
  }

  #decide(key: string, decision: Decision): void {
    for (const earlier of this.#decisions.values()) {
      if (this.fork) break;
      const what = this.#rules.conflictingSlotOf(earlier.votes, decision.votes);
      if (what === null) continue;
      const isAcross = viewOf(earlier.votes) !== viewOf(decision.votes);
      this.fork = {
        what,
        isAcross,
        sides: [earlier, decision],
        verdict: this.#judge(earlier, decision),
      };
    }
    this.#decisions.set(key, decision);
  }

  /**
   * Returns the verdict of the honest replica that finds the most evidence (V2). As in a room, each replica uses its
   * own statements, plus those that the others publish to support their verdicts.
   */
  #judge(earlier: Decision, later: Decision): ForkVerdict {
    const verdictsWith = (shown: readonly Signed[]): ForkVerdict[] =>
      [...this.#transcripts.values()].map(({ archive }) => {
        for (const held of archive.takeUnverified()) {
          if (this.#verification.hasValidSignature(held)) archive.addVerified(held);
        }
        const atHand = [...archive.statements(), ...shown];
        return this.#rules.findCulprits([earlier.votes, later.votes], atHand, this.#verification);
      });
    const verdicts = verdictsWith(verdictsWith([]).flatMap(({ grounds = [] }) => grounds));
    return verdicts.reduce((most, other) =>
      other.evidence.length > most.evidence.length ? other : most,
    );
  }
}

/** The view or round of a certificate's votes. */
function viewOf([vote]: DecisionCertificate): unknown {
  const body = vote?.body as { readonly view?: unknown; readonly round?: unknown } | undefined;
  return body?.view ?? body?.round;
}
