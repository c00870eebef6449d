/**
 * Keeps the signed statements that one replica has seen, searches them for evidence against their signers, and gives
 * them to others on request. Unverified statements are verified before they convict anybody or are given to anybody.
 */
import {
  proveFalseShare,
  type Accountability,
  type DecisionCertificate,
  type SlotDigest,
  type Evidence,
  type EvidenceWatch,
  type VerificationContext,
} from '#protocols/shared/kit/evidence/evidence.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed, SignatureStatus } from '#protocols/shared/kit/signatures/signed.ts';
import { StatementArchive } from '#protocols/shared/kit/evidence/statement-archive.ts';
import type { Verifier } from '#runtime/host/crypto/signer.ts';
import { signingDomainOf } from '../epoch-keys.ts';
import type { EpochConfig, WitnessedStatements } from '../worker-messages.ts';

interface EvidencePoolOptions {
  readonly self: ReplicaId;
  readonly epoch: EpochConfig;
  readonly verifier: Verifier;
  /** Gets each piece of evidence against another replica than `self`. */
  readonly found: (evidence: Evidence) => void;
}

export class EvidencePool {
  readonly #rules: Accountability;
  readonly #verification: VerificationContext;
  readonly #archive = new StatementArchive();
  readonly #watch: EvidenceWatch;
  readonly #options: EvidencePoolOptions;
  /** Serializes the calls of `testify`, so that they are answered in order. */
  #testified: Promise<unknown> = Promise.resolve();

  constructor(rules: Accountability, options: EvidencePoolOptions) {
    const { epoch } = options;
    this.#rules = rules;
    this.#options = options;
    // Skip signature checks: the evidence watch gets only statements that are verified, including nested ones.
    const noChecks = { hasValidSignature: () => true, findFalseShares: () => [] };
    const { voters, switches } = epoch;
    this.#verification = { domain: signingDomainOf(epoch), voters, switches, ...noChecks };
    this.#watch = rules.createWatch(this.#verification);
  }

  /** Takes a statement that this replica signed. */
  readonly signed = (statement: Signed): void => this.#archive.addVerified(statement);

  /** Takes an accepted statement of another replica. */
  readonly accepted = (statement: Signed, status: SignatureStatus): void => {
    if (status === 'verified') this.#addVerified(statement);
    else {
      this.#archive.addUnverified(statement);
      this.#watch.addUnverified(statement);
    }
    for (const suspect of this.#watch.takeSuspects()) void this.#verify(suspect);
  };

  /** Takes a vote whose signature share was found to be false. */
  readonly shareRefused = async (statement: Signed): Promise<void> => {
    const { verifier } = this.#options;
    // The vote's own signature may not have been verified yet.
    if (!(await verifier.verify(statement))) return;
    this.#report(proveFalseShare(this.#rules, statement, this.#verification));
  };

  /** Takes statements of an earlier incarnation of this replica, its own and others'. */
  restore(statements: readonly Signed[]): void {
    for (const statement of statements) this.#addVerified(statement);
  }

  /** Returns the certificates that decide `slot`. With `null`, returns all verified statements and certificates. */
  testify(slot: SlotDigest | null): Promise<WitnessedStatements> {
    const testimony = this.#testified.then(() => this.#testify(slot));
    this.#testified = testimony;
    return testimony;
  }

  async #testify(slot: SlotDigest | null): Promise<WitnessedStatements> {
    const held = this.#archive.takeUnverified();
    while (held.length > 0) {
      const some = held.splice(0, limits.verifyingAtOnceMax);
      await Promise.all(some.map((statement) => this.#verify(statement)));
    }
    const statements = [...this.#archive.statements()];
    const all = this.#certificates(statements);
    const certificates = slot === null ? all : this.#rules.certificatesFor(all, slot);
    return { slot, statements: slot === null ? statements : [], certificates };
  }

  async #verify(statement: Signed): Promise<void> {
    if (await this.#options.verifier.verify(statement)) this.#addVerified(statement);
  }

  #addVerified(statement: Signed): void {
    this.#archive.addVerified(statement);
    this.#report(this.#watch.addVerified(statement));
  }

  #report(all: readonly Evidence[]): void {
    const { self, found } = this.#options;
    all.filter(({ accused }) => accused !== self).forEach(found);
  }

  #certificates(statements: readonly Signed[]): DecisionCertificate[] {
    const votes = new Map<string, Map<ReplicaId, Signed>>();
    for (const statement of statements) {
      const key = this.#rules.decisionKeyOf(statement.body);
      if (key === null) continue;
      const same = votes.get(key) ?? new Map<ReplicaId, Signed>();
      votes.set(key, same.set(statement.signer, statement));
    }
    const certificates = [...votes.values()].map((same) => [...same.values()]);
    return certificates.filter(
      (certificate) => this.#rules.certificateProblem(certificate, this.#verification) === null,
    );
  }
}
