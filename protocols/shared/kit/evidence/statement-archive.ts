/**
 * The statements that one replica has received, so that it can give them to anyone who wants to check them. Unverified
 * statements are kept apart, and given to nobody until they are verified.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed } from '../signatures/signed.ts';

export class StatementArchive {
  /** The archived statements by signer, then by signature, oldest first. */
  readonly #bySigner = new Map<MemberId, Map<string, Signed>>();
  readonly #unverified = new Set<Signed>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /**
   * Keeps a verified statement. Above {@link limits.statementsArchivedMax} the signer with the most loses its oldest.
   */
  addVerified(statement: Signed): void {
    const stored = this.#bySigner.get(statement.signer)?.get(statement.signature);
    // An unchecked signature may be a copy of a valid one: it must not block the valid statement.
    if (stored && this.#unverified.has(stored)) this.#drop(stored);
    this.#keep(statement);
  }

  /** Keeps a statement with an unchecked signature, within the same limit. */
  addUnverified(statement: Signed): void {
    if (this.#keep(statement)) this.#unverified.add(statement);
  }

  /** Whether the archive holds this statement, verified or not. */
  has({ signer, signature }: Signed): boolean {
    return this.#bySigner.get(signer)?.has(signature) ?? false;
  }

  /** Removes and returns all unverified statements: the caller verifies them and passes the valid ones to `addVerified`. */
  takeUnverified(): Signed[] {
    const stored = [...this.#unverified];
    for (const statement of stored) this.#drop(statement);
    return stored;
  }

  /** All verified statements, grouped by signer, in the order received. */
  *statements(): Generator<Signed, void> {
    for (const bySignature of this.#bySigner.values()) {
      for (const statement of bySignature.values()) {
        if (!this.#unverified.has(statement)) yield statement;
      }
    }
  }

  #keep(statement: Signed): boolean {
    const { signer, signature } = statement;
    const bySignature = this.#bySigner.get(signer) ?? new Map<string, Signed>();
    this.#bySigner.set(signer, bySignature);
    if (bySignature.has(signature)) return false;
    bySignature.set(signature, statement);
    this.#size++;
    if (this.#size > limits.statementsArchivedMax) this.#dropOne();
    return true;
  }

  #drop(statement: Signed): void {
    const bySignature = this.#bySigner.get(statement.signer);
    if (bySignature?.delete(statement.signature)) this.#size--;
    this.#unverified.delete(statement);
  }

  #dropOne(): void {
    let largest: Map<string, Signed> | null = null;
    for (const bySignature of this.#bySigner.values()) {
      if (bySignature.size > (largest?.size ?? 0)) largest = bySignature;
    }
    const oldest = largest?.values().next().value;
    if (oldest) this.#drop(oldest);
  }
}
