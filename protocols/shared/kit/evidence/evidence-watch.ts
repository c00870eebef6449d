/** Detects equivocation in any protocol: it keeps a bounded number of each signer's statements, and compares new ones. */
import { BoundedMap } from '../collections/bounded-map.ts';
import {
  buildEvidence,
  type Accountability,
  type Evidence,
  type EvidenceKind,
  type EvidenceWatch,
  type VerificationContext,
} from './evidence.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed, Statement } from '../signatures/signed.ts';

/** What a watch needs to know about a protocol's statements. */
export interface WatchRules<S extends Statement> {
  readonly evidenceKinds: readonly EvidenceKind<S>[];
  statementsIn(statement: Signed<S>): Iterable<Signed<S>>;
  /**
   * The topic of a statement. An honest replica makes only one statement per topic, so two by one signer are compared.
   */
  topicOf(body: S): string;
  /** Whether the statement may be as large as a whole message. */
  isLarge(body: S): boolean;
  /** Which of the signer's statements on other topics may contradict this one: the small ones, the large ones, or none. */
  conflictScopeOf(body: S): 'small' | 'large' | 'none';
  /** Whether a kept and a new statement may convict together: a cheap check of their bodies alone. */
  mayConflict(stored: S, seen: S): boolean;
}

interface SignerRecord<S extends Statement> {
  /** The first statement of each topic, oldest first. */
  readonly small: BoundedMap<string, Signed<S>>;
  readonly large: BoundedMap<string, Signed<S>>;
  /** By topic: unverified statements, on topics without a verified one. */
  readonly unverifiedByTopic: BoundedMap<string, Signed<S>>;
  /** The pairs of evidence kind and topic that were already reported against this signer. */
  readonly reportedFaults: Set<string>;
}

export class StatementWatch<S extends Statement> implements EvidenceWatch<S> {
  readonly #rules: WatchRules<S>;
  readonly #verification: VerificationContext;
  readonly #signerRecords = new Map<string, SignerRecord<S>>();
  #suspectStatements: Signed<S>[] = [];

  constructor(rules: WatchRules<S>, verification: VerificationContext) {
    this.#rules = rules;
    this.#verification = verification;
    for (const voter of verification.voters) {
      this.#signerRecords.set(voter, {
        small: new BoundedMap(limits.statementsWatchedMax),
        large: new BoundedMap(limits.largeStatementsWatchedMax),
        unverifiedByTopic: new BoundedMap(limits.statementsWatchedMax),
        reportedFaults: new Set(),
      });
    }
  }

  addVerified(statement: Signed<S>): readonly Evidence<S>[] {
    const found: Evidence<S>[] = [];
    for (const inner of this.#rules.statementsIn(statement)) this.#checkStatement(inner, found);
    return found;
  }

  addUnverified(statement: Signed<S>): void {
    const { topicOf, isLarge } = this.#rules;
    const { body, signer } = statement;
    const record = this.#signerRecords.get(signer);
    if (!record || isLarge(body)) return;
    const topic = topicOf(body);
    const known = record.small.get(topic);
    if (known) {
      if (this.#couldConvict(record, [known, statement], topic))
        this.#suspectStatements.push(statement);
      return;
    }
    const other = record.unverifiedByTopic.get(topic);
    if (other) {
      if (this.#couldConvict(record, [other, statement], topic)) {
        record.unverifiedByTopic.delete(topic);
        this.#suspectStatements.push(other, statement);
      }
      return;
    }
    for (const candidate of record.large.values()) {
      if (!this.#areConflicting(record, candidate, statement)) continue;
      this.#suspectStatements.push(statement);
      return;
    }
    record.unverifiedByTopic.set(topic, statement);
  }

  takeSuspects(): readonly Signed<S>[] {
    const suspects = this.#suspectStatements;
    if (suspects.length > 0) this.#suspectStatements = [];
    return suspects;
  }

  #checkStatement(statement: Signed<S>, found: Evidence<S>[]): void {
    const { topicOf, isLarge, mayConflict, conflictScopeOf } = this.#rules;
    const record = this.#signerRecords.get(statement.signer);
    if (!record) return;
    const { body } = statement;
    const topic = topicOf(body);
    const stored = isLarge(body) ? record.large : record.small;
    this.#reviewUnverified(record, topic, statement);
    const known = stored.get(topic);
    // Skip a duplicate. Equal signatures imply equal bodies, since a signature is valid for only one body.
    if (known?.body === body || known?.signature === statement.signature) return;
    if (known) {
      this.#tryToConvict(record, [known, statement], topic, found);
      return;
    }
    stored.set(topic, statement);
    this.#tryToConvict(record, [statement], topic, found);
    const sizeClass = conflictScopeOf(body);
    if (sizeClass === 'none') return;
    for (const other of record[sizeClass].values()) {
      if (mayConflict(other.body, body))
        this.#tryToConvict(record, [other, statement], topic, found);
    }
  }

  /** Compares the newly verified `statement` with the unverified ones. */
  #reviewUnverified(record: SignerRecord<S>, topic: string, statement: Signed<S>): void {
    const { unverifiedByTopic } = record;
    if (unverifiedByTopic.size === 0) return;
    const same = unverifiedByTopic.get(topic);
    if (same) {
      unverifiedByTopic.delete(topic);
      if (this.#couldConvict(record, [statement, same], topic)) this.#suspectStatements.push(same);
    }
    if (!this.#rules.isLarge(statement.body)) return;
    for (const [other, stored] of unverifiedByTopic) {
      if (!this.#areConflicting(record, statement, stored)) continue;
      unverifiedByTopic.delete(other);
      this.#suspectStatements.push(stored);
    }
  }

  #areConflicting(record: SignerRecord<S>, large: Signed<S>, small: Signed<S>): boolean {
    const { mayConflict, topicOf } = this.#rules;
    if (!mayConflict(large.body, small.body)) return false;
    return this.#couldConvict(record, [large, small], topicOf(small.body));
  }

  /** Whether `parts` would prove a fault that is not yet reported, if all their signatures were valid. */
  #couldConvict(
    { reportedFaults }: SignerRecord<S>,
    parts: readonly Signed<S>[],
    topic: string,
  ): boolean {
    return this.#rules.evidenceKinds.some((kind) => {
      if (
        reportedFaults.size >= limits.evidencePerMemberMax ||
        reportedFaults.has(`${kind.id} ${topic}`)
      )
        return false;
      return kind.provenClaim(parts, this.#verification) !== null;
    });
  }

  #tryToConvict(
    { reportedFaults }: SignerRecord<S>,
    parts: readonly Signed<S>[],
    topic: string,
    found: Evidence<S>[],
  ): void {
    for (const kind of this.#rules.evidenceKinds) {
      const key = `${kind.id} ${topic}`;
      if (reportedFaults.size >= limits.evidencePerMemberMax || reportedFaults.has(key)) continue;
      const evidence = buildEvidence(kind, parts, this.#verification);
      if (!evidence) continue;
      reportedFaults.add(key);
      found.push(evidence);
    }
  }
}

/**
 * For a protocol whose statements are small and contain no others, and whose votes form no certificates.
 *
 * @param watched the kinds that a watch looks for; absent: all
 */
export function simpleAccountability<S extends Statement>(
  protocol: Pick<Accountability<S>, 'statement' | 'kinds'> & Pick<WatchRules<S>, 'topicOf'>,
  watched = protocol.kinds,
): Accountability<S> {
  const statementsIn = (statement: Signed<S>) => [statement];
  const rules: WatchRules<S> = {
    evidenceKinds: watched,
    statementsIn,
    topicOf: protocol.topicOf,
    isLarge: () => false,
    conflictScopeOf: () => 'none',
    mayConflict: () => false,
  };
  const explanation = 'this protocol has no certificates';
  return {
    statement: protocol.statement,
    kinds: protocol.kinds,
    statementsIn,
    subjectOf: () => null,
    proposalsIn: () => [],
    createWatch: (verification) => new StatementWatch(rules, verification),
    decisionKeyOf: () => null,
    certificatesFor: () => [],
    certificateProblem: () => explanation,
    conflictingSlotOf: () => null,
    findCulprits: () => ({ verdict: 'cannot tell', evidence: [], explanation }),
  };
}
