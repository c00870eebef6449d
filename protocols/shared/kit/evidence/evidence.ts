/**
 * Evidence: one or two statements that no honest replica can have signed. Anyone can check a piece of evidence later,
 * without having taken part. Nothing that an honest replica signs is ever evidence against it (Ivy's
 * `accountable_safety`), so no honest replica can be convicted.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ExecutedSlot } from '#protocols/shared/contract/protocol.ts';
import type { ReplicaSummary, BatchSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Signed, SigningDomain, Statement } from '../signatures/signed.ts';
import type { ProposalContents } from './proposal-contents.ts';

/** The epoch whose statements are judged. */
export interface VerificationContext {
  readonly domain: SigningDomain;
  /** The voters, in the order of the roster. */
  readonly voters: readonly MemberId[];
  /** The names of the switches that are on. */
  readonly switches: readonly string[];
  /** Whether the statement's signature is valid for its signer and body in this domain. */
  readonly hasValidSignature: (statement: Signed) => boolean;
  /** Those of `statements` whose share of an aggregate is not valid for their signer and body. Slow. */
  readonly findFalseShares: (statements: readonly Signed[]) => readonly Signed[];
}

export interface Evidence<S extends Statement = Statement> {
  /** The id of its kind: `E2`. */
  readonly kind: string;
  /** Digest of the genesis, 64 hex digits; with `epoch`, what the signatures are bound to. */
  readonly cluster: string;
  readonly epoch: number;
  readonly accused: MemberId;
  /** One statement, or two that contradict each other; all signed by the accused. */
  readonly parts: readonly Signed<S>[];
  /** What the parts prove, in a sentence derived from them. */
  readonly claim: string;
}

/** The key that deduplicates convictions: screens show one for each replica and kind of evidence. */
export const convictionIdOf = ({ accused, kind }: Evidence): string => `${accused} ${kind}`;

/** One kind of evidence. */
export interface EvidenceKind<S extends Statement> {
  readonly id: string;
  /** The displayed name: `double vote`. */
  readonly title: string;
  /**
   * The claim that `parts` prove against their signer, or `null`. The caller has checked the outer signatures. The parts
   * may be from an earlier version of the protocol. If that allowed what is now an offence, test `domain.version`.
   */
  provenClaim(parts: readonly Signed<S>[], verification: VerificationContext): string | null;
}

/** Receives every verified statement, nested ones too, and keeps a limited number that may convict later. */
export interface EvidenceWatch<S extends Statement = Statement> {
  addVerified(statement: Signed<S>): readonly Evidence<S>[];
  /** Keeps a statement with an unchecked signature. It cannot become evidence until it is passed to `addVerified`. */
  addUnverified(statement: Signed<S>): void;
  /** Held statements that would convict if validly signed. Returned once: verify them and pass them to `addVerified`. */
  takeSuspects(): readonly Signed<S>[];
}

/** The result of examining two contradicting certificates. */
export type ForkVerdict<S extends Statement = Statement> =
  /** At least f + 1 members, with evidence against each. */
  | {
      readonly verdict: 'liars';
      readonly evidence: readonly Evidence<S>[];
      readonly explanation: string;
      /** The statements that others need, in addition to the certificates, to reach the same verdict. */
      readonly grounds?: readonly Signed<S>[];
    }
  /** Too few members are proved to have lied; the evidence found is still valid. */
  | {
      readonly verdict: 'cannot tell';
      readonly evidence: readonly Evidence<S>[];
      readonly explanation: string;
      /** Statements that may let another replica reach a verdict, together with its own. */
      readonly grounds?: readonly Signed<S>[];
    };

/** A slot as a replica executed it. */
export type SlotDigest = Pick<ExecutedSlot, 'n' | 'digest'>;

/** The votes of a quorum that decided something. */
export type DecisionCertificate<S extends Statement = Statement> = readonly Signed<S>[];

/** Names one proposal for screens. */
export interface ProposalName {
  /** The proposal's position as text: `slot 3 in view 0`. */
  readonly place: string;
  /** Its digest. A summary has only the first digits. */
  readonly digest: string;
}

/** The proposal's position without its view or round: `slot 3` for `slot 3 in view 0`. */
export const shortPositionOf = ({ place }: ProposalName): string => place.replace(/( in|,) .*/, '');

/** Names an entry of a summary's log: by its index or, where each view has one block at most, by its term. */
export interface LogPosition {
  readonly field: 'index' | 'term';
  readonly value: number;
}

/** The proposal that a statement makes or votes for. */
export interface StatementSubject extends ProposalName {
  readonly act: 'proposal' | 'vote';
  /** Where the log has the proposal, if it wins. Absent if an entry combines several proposals. */
  readonly position?: LogPosition;
  /** What is proposed, if the statement itself says it. */
  readonly batch?: BatchSummary;
}

/** A proposal whose commands a replica holds. */
export interface HeldProposal extends ProposalName {
  readonly batch: BatchSummary;
  /** Whether the replica got the signed proposal. Otherwise it only fetched the commands later. */
  readonly isReceived: boolean;
}

/** How the statements of a protocol can convict their signers. */
export interface Accountability<S extends Statement = Statement> {
  readonly statement: v.GenericSchema<unknown, Signed<S>>;
  readonly kinds: readonly EvidenceKind<S>[];
  /** All statements inside `statement`, itself last. */
  statementsIn(statement: Signed<S>): Iterable<Signed<S>>;
  /** The proposal that the statement makes or votes for; `null` if it does neither. */
  subjectOf(body: S): StatementSubject | null;
  /** For statements that name no digest: what they say, in a few plain words. */
  describeBody?(body: S): string | null;
  proposalsIn(summary: ReplicaSummary): readonly HeldProposal[];
  /** Absent if no statement names a digest. */
  readonly contents?: ProposalContents;
  createWatch(verification: VerificationContext): EvidenceWatch<S>;
  /** A key for the decision that this vote supports, equal for all matching votes; `null` if it is not a final vote. */
  decisionKeyOf(body: S): string | null;
  /** The certificates that prove `slot` decided for a replica that executed it. */
  certificatesFor(
    certificates: readonly DecisionCertificate<S>[],
    slot: SlotDigest,
  ): readonly DecisionCertificate<S>[];
  /** The reason why `certificate` proves no decision; `null` if it is valid. The caller checks the signatures. */
  certificateProblem(
    certificate: DecisionCertificate<S>,
    verification: VerificationContext,
  ): string | null;
  /** The slot for which two certificates decide different things, or `null`. */
  conflictingSlotOf(first: DecisionCertificate<S>, second: DecisionCertificate<S>): string | null;
  /** Finds the culprits from two conflicting certificates and an honest replica's statements. Never accuses falsely. */
  findCulprits(
    certificates: readonly [DecisionCertificate<S>, DecisionCertificate<S>],
    statements: Iterable<Signed<S>>,
    verification: VerificationContext,
  ): ForkVerdict<S>;
}

/** The most statements that any kind of evidence needs. */
const evidencePartsMax = 2;
const claimCharactersMax = 512;

/** The schema of evidence whose parts are `statement`s. */
export function evidenceSchema<S extends Statement>(
  statement: v.GenericSchema<unknown, Signed<S>>,
): v.GenericSchema<unknown, Evidence<S>> {
  return v.strictObject({
    kind: v.pipe(v.string(), v.regex(/^E\d{1,2}$/)),
    cluster: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
    epoch: integerSchema,
    accused: replicaIdSchema,
    parts: v.pipe(v.array(statement), v.minLength(1), v.maxLength(evidencePartsMax)),
    claim: v.pipe(v.string(), v.maxLength(claimCharactersMax)),
  });
}

/** The two bodies if `parts` are exactly two statements of one signer; otherwise `null`. */
export function bodyPairOfOneSigner<S extends Statement>(
  parts: readonly Signed<S>[],
): [S, S] | null {
  const [first, second] = parts;
  if (parts.length !== 2 || !first || !second) return null;
  return first.signer === second.signer ? [first.body, second.body] : null;
}

/** The evidence that `parts` provide, or `null`. */
export function buildEvidence<S extends Statement>(
  kind: EvidenceKind<S>,
  parts: readonly Signed<S>[],
  verification: VerificationContext,
): Evidence<S> | null {
  const [first] = parts;
  const claim = kind.provenClaim(parts, verification);
  if (!first || claim === null) return null;
  const { cluster, epoch } = verification.domain;
  return { kind: kind.id, cluster, epoch, accused: first.signer, parts, claim };
}

/** The evidence against the signer of `statement`, whose signature is valid and whose share was found to be false. */
export function proveFalseShare<S extends Statement>(
  { kinds }: Pick<Accountability<S>, 'kinds'>,
  statement: Signed<S>,
  verification: VerificationContext,
): readonly Evidence<S>[] {
  const found = { ...verification, findFalseShares: () => [statement] };
  return kinds.flatMap((kind) => buildEvidence(kind, [statement], found) ?? []);
}

/** Why the accused has not signed the parts of `evidence` in this epoch, or `null`. Needs no rule of the protocol. */
export function authorshipProblem(
  { cluster, epoch, accused, parts }: Evidence,
  { domain, voters, hasValidSignature }: VerificationContext,
): string | null {
  if (cluster !== domain.cluster || epoch !== domain.epoch) return 'it is about another epoch';
  if (!voters.includes(accused)) return 'the accused is not on the roster';
  if (parts.some(({ signer }) => signer !== accused)) return 'a part is not signed by the accused';
  return parts.every(hasValidSignature) ? null : 'a part has a false signature';
}

/** Why `evidence` convicts nobody, or `null` if it does convict. Needs nothing but the genesis. */
export function evidenceProblem<S extends Statement>(
  { kinds }: Pick<Accountability<S>, 'kinds'>,
  evidence: Evidence<S>,
  verification: VerificationContext,
): string | null {
  const { kind: id, parts, claim } = evidence;
  const kind = kinds.find((candidate) => candidate.id === id);
  if (!kind) return `there is no evidence of kind ${id} here`;
  const problem = authorshipProblem(evidence, verification);
  if (problem !== null) return problem;
  const proved = kind.provenClaim(parts, verification);
  if (proved === null) return `its parts are not ${kind.title}`;
  return proved === claim ? null : 'its parts do not prove its claim';
}
