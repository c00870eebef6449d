/**
 * The proofs in one epoch of a saved run. Signatures are checked on what the file holds, whichever release wrote it.
 * Only then do today's rules judge a proof, and they give it their own words.
 */
import * as v from 'valibot';
import { hexToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isAcceptableKey } from '#protocols/shared/contract/keys.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  authorshipProblem,
  buildEvidence,
  convictionIdOf,
  evidenceSchema,
  type Accountability,
  type Evidence,
  type VerificationContext,
} from '#protocols/shared/kit/evidence/evidence.ts';
import {
  anyStatementSchema,
  hasOnlyValidSignatures,
  storedStatementSchema,
} from '#protocols/shared/kit/evidence/stored-statements.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import type { ClaimedEvidence } from '#runtime/chronicle/chronicle-format.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import { verificationContextOf } from '#runtime/room/accountability/verification-context.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import { listOf } from '#runtime/budget/list-schema.ts';
import {
  convictionViewOf,
  forkViewOf,
  type EvidenceContext,
} from '#ui/cluster/model/events/evidence-views.ts';

type ClaimOf<Type> = Extract<ClaimedEvidence, { type: Type }>;

/** A member's recording is ignored after this many false proofs, because verifying them costs time. */
const falseProofsMax = 8;
/** The most statements that are kept for the analysis of a fork. */
const groundsMax = 2 * limits.votersMax;

const anyEvidenceSchema = evidenceSchema(anyStatementSchema);
const anyStatementsSchema = listOf(anyStatementSchema, limits.votersMax);

export class PlaybackEvidence {
  readonly #genesis: Genesis;
  readonly #name: EvidenceContext['name'];
  /** `null` if the epoch can have no proofs. It is made for the first one, because checking the keys is slow. */
  #judge: ProofJudge | null | undefined;
  readonly #falseProofs = new Map<MemberId, number>();

  constructor(genesis: Genesis, name: EvidenceContext['name']) {
    this.#genesis = genesis;
    this.#name = name;
  }

  /** Returns the events for what `claim` newly proves. Drawing them cannot fail. */
  verify(claim: ClaimedEvidence): readonly ClusterEvent[] {
    const { from } = claim;
    const falseProofs = (from && this.#falseProofs.get(from)) ?? 0;
    if (this.#judge === undefined) this.#judge = this.#createJudge();
    const judge = this.#judge;
    if (!judge || falseProofs >= falseProofsMax) return [];
    if (!judge.accepts(claim) && from) this.#falseProofs.set(from, falseProofs + 1);
    return judge.events.splice(0);
  }

  #createJudge(): ProofJudge | null {
    const { roster, protocol } = this.#genesis;
    const rules = protocolNamed(protocol).accountability;
    // Anybody could sign for a weak key.
    if (!rules || !roster.every((seat) => isAcceptableKey(hexToBytes(seat.publicKey)))) return null;
    const verification = orNull(() => verificationContextOf(this.#genesis));
    return verification && new ProofJudge(this.#genesis, this.#name, rules, verification);
  }
}

/** A rule throws if it reads a field that a stored statement lacks, and a check of signatures if a BLS key is invalid. */
function orNull<T>(judge: () => T): T | null {
  try {
    return judge();
  } catch {
    return null;
  }
}

class ProofJudge {
  /** What was proved since the caller has last emptied this list. */
  readonly events: ClusterEvent[] = [];
  readonly #context: EvidenceContext;
  readonly #rules: Accountability;
  readonly #verification: VerificationContext;
  readonly #statementSchema: v.GenericSchema<unknown, Signed>;
  /** How many versions of the protocol today's rules are ahead of the file. Negative if they are behind. */
  readonly #versionsAhead: number;
  readonly #convictions = new Map<string, { evidence: Evidence; holders: readonly MemberId[] }>();
  #fork: ProvedFork | null = null;
  #grounds: readonly Signed[] = [];
  readonly #notices = new Set<string>();

  constructor(
    genesis: Genesis,
    name: EvidenceContext['name'],
    rules: Accountability,
    verification: VerificationContext,
  ) {
    this.#context = { genesis, name, self: null };
    this.#rules = rules;
    this.#verification = verification;
    this.#statementSchema = storedStatementSchema(rules.statement);
    this.#versionsAhead = protocolNamed(genesis.protocol).version - genesis.protocolVersion;
  }

  /** Returns `false` if the proof is false. */
  accepts(claim: ClaimedEvidence): boolean {
    const add = () => (claim.type === 'forked' ? this.#addFork(claim) : this.#addEvidence(claim));
    return orNull(add) ?? false;
  }

  #addEvidence({ evidence: value, holders }: ClaimOf<'convicted'>): boolean {
    const stored = v.parse(anyEvidenceSchema, value, { abortEarly: true });
    if (authorshipProblem(stored, this.#verification) !== null) return false;
    const unjudged = `A proof against ${this.#context.name(stored.accused)} (${stored.kind})`;
    return this.#judge(unjudged, () => {
      const parts = this.#read(stored.parts);
      const kind = this.#rules.kinds.find(({ id }) => id === stored.kind);
      const evidence = kind && buildEvidence(kind, parts, this.#verification);
      if (!evidence) return false;
      if (this.#convict(evidence, holders)) orNull(() => this.#analyse(this.#fork));
      return true;
    });
  }

  #addFork({ fork: { sides, verdict } }: ClaimOf<'forked'>): boolean {
    if (this.#fork?.verdict.verdict === 'liars') return true;
    const signed = (value: unknown) => v.parse(anyStatementsSchema, value, { abortEarly: true });
    const one = signed(sides[0].votes);
    const other = signed(sides[1].votes);
    if (![...one, ...other].every(this.#verification.hasValidSignature)) return false;
    return this.#judge('A proof of a fork', () => {
      const first = this.#read(one);
      const second = this.#read(other);
      const isCertificate = (votes: readonly Signed[]): boolean =>
        this.#rules.certificateProblem(votes, this.#verification) === null;
      if (!isCertificate(first) || !isCertificate(second)) return false;
      const what = this.#rules.conflictingSlotOf(first, second);
      if (what === null) return false;
      this.#addGrounds(orNull(() => signed(verdict.grounds)) ?? []);
      const proved = [
        { replica: sides[0].replica, votes: first },
        { replica: sides[1].replica, votes: second },
      ] as const;
      this.#analyse(this.#fork ?? { what, sides: proved });
      return true;
    });
  }

  /**
   * Applies today's rules to a proof with valid signatures. Returns `false` if it is false.
   * @param proof names the proof in the notice that says that the rules cannot judge it
   */
  #judge(proof: string, isValid: () => boolean): boolean {
    // A later version may allow what today's rules convict, and an earlier one may have convicted what they allow.
    const verdict = this.#versionsAhead < 0 ? null : orNull(isValid);
    if (verdict === true || (verdict === false && this.#versionsAhead === 0)) return verdict;
    const text = `${proof} has valid signatures, but the rules of this version cannot judge it`;
    if (!this.#notices.has(text)) this.events.push({ type: 'notice', text, tone: 'warning' });
    this.#notices.add(text);
    return true;
  }

  /** @throws if today's rules cannot take one of `statements` */
  #read(statements: readonly Signed[]): Signed[] {
    return statements.map((one) => v.parse(this.#statementSchema, one, { abortEarly: true }));
  }

  #addGrounds(statements: readonly Signed[]): void {
    const held = new Set(this.#grounds.map(({ signature }) => signature));
    const fresh = statements.flatMap((statement) => {
      if (held.has(statement.signature)) return [];
      if (!hasOnlyValidSignatures(statement, this.#verification)) return [];
      return orNull(() => this.#read([statement])) ?? [];
    });
    this.#grounds = [...this.#grounds, ...fresh].slice(-groundsMax);
  }

  /** Adds a conviction, or new holders of one. Returns whether the conviction is new. */
  #convict(found: Evidence, claimed: readonly MemberId[]): boolean {
    const id = convictionIdOf(found);
    const known = this.#convictions.get(id);
    const { evidence = found, holders: before = [] } = known ?? {};
    // No screen shows evidence about other proposals than the first, so its holders do not count.
    const isShown = this.#topicOf(found) === this.#topicOf(evidence);
    const seated = claimed.filter((one) => isShown && this.#verification.voters.includes(one));
    const holders = [...new Set([...before, ...seated])];
    if (known && holders.length === before.length) return false;
    this.#convictions.set(id, { evidence, holders });
    this.events.push({ type: 'convicted', evidence, holders });
    return !known;
  }

  /** Equal for evidence about the same proposals. It comes from the view, so it throws if that cannot be drawn. */
  #topicOf(evidence: Evidence): string {
    const topics = convictionViewOf(evidence, this.#context, {}).statements.map(
      ({ subject, signature }) => (subject ? `${subject.place} ${subject.digest}` : signature),
    );
    return topics.sort().join();
  }

  /** Looks for the culprits of a fork, unless they are known. */
  #analyse(proved: Omit<ProvedFork, 'verdict'> | null): void {
    const before = this.#fork?.verdict;
    if (!proved || before?.verdict === 'liars') return;
    const parts = [...this.#convictions.values()]
      .flatMap(({ evidence }) => evidence.parts)
      .filter(({ body }) => hasOnlyValidSignatures(body, this.#verification));
    const votes = [proved.sides[0].votes, proved.sides[1].votes] as const;
    const verdict = this.#rules.findCulprits(
      votes,
      [...parts, ...this.#grounds],
      this.#verification,
    );
    const fork = { ...proved, verdict };
    // Draw it once now, when a failure costs only this proof.
    forkViewOf(fork, this.#context, {});
    for (const evidence of verdict.evidence) this.#convict(evidence, []);
    this.#fork = fork;
    if (verdict.explanation !== before?.explanation) this.events.push({ type: 'forked', fork });
  }
}
