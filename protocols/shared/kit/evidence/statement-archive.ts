/**
 * The statements that one replica has received, so that it can give them to anyone who wants to check them. Unverified
 * statements are kept apart, and given to nobody until they are verified.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed } from '../signatures/signed.ts';

export class StatementArchive {
  /** The archived statements by signer, then by signature, oldest first. */
  readonly #statementsBySigner = new Map<MemberId, Map<string, Signed>>();
  readonly #unverifiedStatements = new Set<Signed>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /**
   * Keeps a verified statement. Above {@link limits.statementsArchivedMax} the signer with the most loses its oldest.
   */
  addVerified(statement: Signed): void {
    const stored = this.#statementsBySigner.get(statement.signer)?.get(statement.signature);
    // An unchecked signature may be a copy of a valid one: it must not block the valid statement.
    if (stored && this.#unverifiedStatements.has(stored)) this.#removeStatement(stored);
    this.#addIfNew(statement);
  }

  /** Keeps a statement with an unchecked signature, within the same limit. */
  addUnverified(statement: Signed): void {
    if (this.#addIfNew(statement)) this.#unverifiedStatements.add(statement);
  }

  /** Whether the archive holds this statement, verified or not. */
  has({ signer, signature }: Signed): boolean {
    return this.#statementsBySigner.get(signer)?.has(signature) ?? false;
  }

  /** Removes and returns all unverified statements: the caller verifies them and passes the valid ones to `addVerified`. */
  takeUnverified(): Signed[] {
    const stored = [...this.#unverifiedStatements];
    for (const statement of stored) this.#removeStatement(statement);
    return stored;
  }

  /** All verified statements, grouped by signer, in the order received. */
  *statements(): Generator<Signed, void> {
    for (const bySignature of this.#statementsBySigner.values()) {
      for (const statement of bySignature.values()) {
        if (!this.#unverifiedStatements.has(statement)) yield statement;
      }
    }
  }

  #addIfNew(statement: Signed): boolean {
    const { signer, signature } = statement;
    const bySignature = this.#statementsBySigner.get(signer) ?? new Map<string, Signed>();
    this.#statementsBySigner.set(signer, bySignature);
    if (bySignature.has(signature)) return false;
    bySignature.set(signature, statement);
    this.#size++;
    if (this.#size > limits.statementsArchivedMax) this.#evictOne();
    return true;
  }

  #removeStatement(statement: Signed): void {
    const bySignature = this.#statementsBySigner.get(statement.signer);
    if (bySignature?.delete(statement.signature)) this.#size--;
    this.#unverifiedStatements.delete(statement);
  }

  #evictOne(): void {
    let largest: Map<string, Signed> | null = null;
    for (const bySignature of this.#statementsBySigner.values()) {
      if (bySignature.size > (largest?.size ?? 0)) largest = bySignature;
    }
    const oldest = largest?.values().next().value;
    if (oldest) this.#removeStatement(oldest);
  }
}
