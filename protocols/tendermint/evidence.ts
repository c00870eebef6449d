/** Evidence in the signed statements of Tendermint, and the search for the culprits after a fork. */
import * as v from 'valibot';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import { StatementWatch, type WatchRules } from '#protocols/shared/kit/evidence/evidence-watch.ts';
import {
  buildEvidence,
  bodyPairOfOneSigner,
  type Accountability,
  type DecisionCertificate,
  type Evidence,
  type EvidenceKind,
  type ForkVerdict,
  type HeldProposal,
  type VerificationContext,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { type Signed, signedSchema } from '#protocols/shared/kit/signatures/signed.ts';
import { doubleCheckpoint } from '#protocols/shared/slots/evidence.ts';
import { batchContents, checkpointSchema } from '#protocols/shared/slots/messages.ts';
import {
  type RoundStatement,
  type Precommit,
  type Precommits,
  precommitSchema,
  type Prevote,
  prevoteSchema,
  proposalSchema,
  type TendermintStatement,
} from './messages.ts';
import { isCertificate, isProven, matches, proposerOf } from './rules.ts';
import { detailOf, type HeightSummary } from './summary.ts';

type Statement = Signed<TendermintStatement>;
type Offence = EvidenceKind<TendermintStatement>;

// The kinds of evidence. Each comment says why no honest replica can produce it. Silence, nil votes and late votes
// convict nobody. Nor does proposing a new value, since nobody can prove that the proposer knew a valid value.

const roundLabel = ({ height, round }: Pick<RoundStatement, 'height' | 'round'>): string =>
  `height ${height}, round ${round}`;

function valueLabel(body: RoundStatement): string {
  if (body.digest === null) return 'nil';
  const validRound = body.kind === 'PRECOMMIT' ? null : body.validRound;
  return shortDigest(body.digest) + (validRound === null ? '' : ` (proof of round ${validRound})`);
}

/** The bodies of two statements of one signer, kind, height and round that differ in their value or in vr. */
function equivocationIn(parts: readonly Statement[]): [RoundStatement, RoundStatement] | null {
  const [a, b] = bodyPairOfOneSigner(parts) ?? [];
  if (!a || !b) return null;
  if (a.kind === 'CHECKPOINT' || b.kind !== a.kind) return null;
  if (roundLabel(a) !== roundLabel(b)) return null;
  const isSame = a.digest === b.digest && (a as Prevote).validRound === (b as Prevote).validRound;
  return isSame ? null : [a, b];
}

/** An honest proposer never equivocates: it persists its proposal first, and resends it unchanged (TM18). */
const doubleProposal: Offence = {
  id: 'E1',
  title: 'two proposals for one round',
  provenClaim(parts) {
    const [a, b] = equivocationIn(parts) ?? [];
    if (a?.kind !== 'PROPOSAL' || !b) return null;
    return `proposed ${valueLabel(a)} and ${valueLabel(b)} for ${roundLabel(a)}`;
  },
};

/**
 * An honest replica signs one vote of each kind in a round (TM18). Nil counts as a value. A prevote for one value and a
 * precommit for another are honest (TM7).
 */
const doubleVote: Offence = {
  id: 'E2',
  title: 'two votes in one round',
  provenClaim(parts) {
    const [a, b] = equivocationIn(parts) ?? [];
    if (!a || !b || a.kind === 'PROPOSAL') return null;
    return `signed ${a.kind} for ${valueLabel(a)} and ${valueLabel(b)} in ${roundLabel(a)}`;
  },
};

/** Only the proposer of a round proposes (TM1). */
const proposalOutOfTurn: Offence = {
  id: 'E13',
  title: 'a proposal out of turn',
  provenClaim([part, second], verification) {
    if (second || part?.body.kind !== 'PROPOSAL') return null;
    const { body, signer } = part;
    if (signer === proposerOf(body.height, body.round, verification)) return null;
    return `proposed for ${roundLabel(body)}, where another replica is the proposer`;
  },
};

/** A precommit in round r locks its value, so an honest replica's later prevotes have `validRound` ≥ r (TM4, TM7). */
const lockViolation: Offence = {
  id: 'E14',
  title: 'a vote against its own lock',
  provenClaim(parts) {
    const [locked, later] = ['PRECOMMIT', 'PREVOTE'].map((kind) =>
      parts.find(({ body }) => body.kind === kind),
    );
    if (parts.length !== 2 || !locked || locked.signer !== later?.signer) return null;
    const precommit = locked.body as Precommit;
    const prevote = later.body as Prevote;
    if (!breaksLock(prevote, precommit)) return null;
    const lock = `locked on ${valueLabel(precommit)} in ${roundLabel(precommit)}`;
    return `${lock}, and prevoted ${valueLabel(prevote)} in round ${prevote.round} without a newer proof`;
  },
};

/** Whether a later prevote violates the precommit's lock: it is for another value, with no proof as new as the lock. */
function breaksLock(prevote: Prevote, { height, round, digest }: Precommit): boolean {
  if (prevote.height !== height || prevote.round <= round) return false;
  if (digest === null || prevote.digest === null || prevote.digest === digest) return false;
  return (prevote.validRound ?? -1) < round;
}

/** An honest proposer re-proposes a value only with a proof that it has verified, signatures included (TM1). */
const falseProof: Offence = {
  id: 'E15',
  title: 'a proposal with a false proof',
  provenClaim([part, second], verification) {
    if (second || part?.body.kind !== 'PROPOSAL') return null;
    const { body } = part;
    if (isProven(body, verification) && body.proof.every(verification.hasValidSignature))
      return null;
    return `proposed ${valueLabel(body)} for ${roundLabel(body)}, and its proof is not valid`;
  },
};

const evidenceKinds = [
  doubleProposal,
  doubleVote,
  doubleCheckpoint,
  proposalOutOfTurn,
  lockViolation,
  falseProof,
];

const statementsIn = (part: Statement): Statement[] =>
  part.body.kind === 'PROPOSAL' ? [...part.body.proof, part] : [part];

/**
 * Only a prevote after round 0 can violate a lock. Such prevotes are rare, so the evidence search indexes them
 * separately.
 */
const isLaterRoundPrevote = (body: TendermintStatement): body is Prevote =>
  body.kind === 'PREVOTE' && body.round > 0;

const watchRules: WatchRules<TendermintStatement> = {
  evidenceKinds,
  statementsIn,
  topicOf: (body) =>
    body.kind === 'CHECKPOINT'
      ? `${body.kind} ${body.n}`
      : `${body.kind} ${body.height} ${body.round}`,
  isLarge: isLaterRoundPrevote,
  conflictScopeOf(body) {
    if (body.kind === 'PRECOMMIT') return 'large';
    return isLaterRoundPrevote(body) ? 'small' : 'none';
  },
  mayConflict(earlier, later) {
    const [prevote, precommit] = later.kind === 'PREVOTE' ? [later, earlier] : [earlier, later];
    return (
      prevote.kind === 'PREVOTE' && precommit.kind === 'PRECOMMIT' && breaksLock(prevote, precommit)
    );
  },
};

/** The precommit that a certificate's signers agree on; `null` if it holds no precommits. */
function precommitOf([first]: DecisionCertificate<TendermintStatement>): Precommit | null {
  return first?.body.kind === 'PRECOMMIT' ? first.body : null;
}

function conflictOf(
  first: DecisionCertificate<TendermintStatement>,
  second: DecisionCertificate<TendermintStatement>,
): string | null {
  const a = precommitOf(first);
  const b = precommitOf(second);
  return a && a.height === b?.height && a.digest !== b.digest ? `height ${a.height}` : null;
}

/**
 * Names the culprits behind two conflicting decisions: v in round r, and another value in round r′ ≥ r.
 * - If r′ = r, f + 1 replicas signed both certificates (E2). Otherwise take the first proof for another value from
 * round r on.
 * - If that proof is of round r, f + 1 of its signers also signed the proof for v (E2).
 * - If it is later, its vr is below r, and f + 1 of its signers had precommitted v (E14).
 *
 * With at most 2f Byzantine replicas, some honest replica has each of these proofs. Different replicas may hold the two
 * proofs of round r, so a replica without a verdict shares its proof of that round.
 */
function findCulprits(
  certificates: readonly [
    DecisionCertificate<TendermintStatement>,
    DecisionCertificate<TendermintStatement>,
  ],
  transcript: Iterable<Statement>,
  verification: VerificationContext,
): ForkVerdict<TendermintStatement> {
  const roundOf = (votes: DecisionCertificate<TendermintStatement>): number =>
    precommitOf(votes)?.round ?? 0;
  const [earlier = [], later = []] = certificates.toSorted((a, b) => roundOf(a) - roundOf(b));
  const decided = precommitOf(earlier);
  if (!decided || conflictOf(earlier, later) === null) {
    return {
      verdict: 'cannot tell',
      evidence: [],
      explanation: 'the two certificates do not contradict each other',
    };
  }
  const { height, round } = decided;
  const prevotes = [...transcript]
    .flatMap(statementsIn)
    .filter(
      (part): part is Signed<Prevote> =>
        part.body.kind === 'PREVOTE' && part.body.height === height,
    );
  const roundPrevotes = prevotes.filter(({ body }) => body.round === round);
  const bySigner = new Map<string, Evidence<TendermintStatement>>();
  const compare = (
    kind: Offence,
    votes: readonly Statement[],
    others: readonly Statement[],
  ): void => {
    for (const a of votes) {
      for (const b of others) {
        if (a.signer !== b.signer || bySigner.has(a.signer)) continue;
        const evidence = buildEvidence(kind, [a, b], verification);
        if (evidence) bySigner.set(a.signer, evidence);
      }
    }
  };
  compare(doubleVote, earlier, later);
  compare(lockViolation, earlier, prevotes);
  compare(doubleVote, roundPrevotes, roundPrevotes);
  const evidence = verification.voters.flatMap((id) => bySigner.get(id) ?? []);
  if (evidence.length <= faultsTolerated(verification.voters.length)) {
    const explanation = `too few prevotes are known that go against the decision of round ${round}`;
    return {
      verdict: 'cannot tell',
      evidence,
      explanation,
      grounds: findProofOfLock(roundPrevotes, verification),
    };
  }
  if (round === roundOf(later))
    return { verdict: 'liars', evidence, explanation: `both certificates are of round ${round}` };
  const explanation = evidence.some(({ kind }) => kind === lockViolation.id)
    ? `replicas that were locked in round ${round} prevoted another value without a newer proof`
    : `quorums prevoted two values in round ${round}`;
  const grounds = evidence.flatMap(({ parts }) =>
    parts.filter(({ body }) => body.kind === 'PREVOTE'),
  );
  return { verdict: 'liars', evidence, explanation, grounds };
}

/** A quorum of equal prevotes for a value among these; empty if there is none. */
function findProofOfLock(
  prevotes: readonly Signed<Prevote>[],
  verification: VerificationContext,
): Statement[] {
  for (const { body } of prevotes) {
    const matching = prevotes.filter((other) => matches(other.body, body));
    const proof = [...new Map(matching.map((vote) => [vote.signer, vote])).values()];
    if (isCertificate(proof, verification)) return proof;
  }
  return [];
}

/** The values of a height whose commands the replica holds, because they were proposed to it or decided. */
function proposalsOfHeight(height: HeightSummary): HeldProposal[] {
  const proposals: HeldProposal[] = [];
  for (const { round, proposal } of height.rounds) {
    const place = roundLabel({ height: height.n, round });
    for (const { letter, digest, batch } of height.values) {
      if (batch === null) continue;
      const isReceived = proposal?.value === letter;
      const isDecided = height.decided?.round === round && height.decided.value === letter;
      if (isReceived || isDecided) proposals.push({ place, digest, batch, isReceived });
    }
  }
  return proposals;
}

export const tendermintAccountability: Accountability<TendermintStatement> = {
  statement: signedSchema<TendermintStatement>(
    v.union([proposalSchema, prevoteSchema, precommitSchema, checkpointSchema]),
  ),
  kinds: evidenceKinds,
  statementsIn,
  subjectOf(body) {
    if (body.kind === 'CHECKPOINT' || body.digest === null) return null;
    const act = body.kind === 'PROPOSAL' ? 'proposal' : 'vote';
    const position = { field: 'index', value: body.height } as const;
    return { act, place: roundLabel(body), digest: body.digest, position };
  },
  describeBody: (body) =>
    body.kind !== 'CHECKPOINT' && body.digest === null
      ? `for nothing (nil) in ${roundLabel(body)}`
      : null,
  proposalsIn: (summary) => (detailOf(summary)?.heights ?? []).flatMap(proposalsOfHeight),
  contents: batchContents,
  createWatch: (verification) => new StatementWatch(watchRules, verification),
  decisionKeyOf: (body) =>
    body.kind === 'PRECOMMIT' && body.digest !== null
      ? `${body.height} ${body.round} ${body.digest}`
      : null,
  certificatesFor: (certificates, { n }) =>
    certificates.filter((votes) => precommitOf(votes)?.height === n),
  certificateProblem: (certificate, verification) =>
    precommitOf(certificate) && isCertificate(certificate as Precommits, verification)
      ? null
      : 'it is not a quorum of equal PRECOMMITs for a value',
  conflictingSlotOf: conflictOf,
  findCulprits,
};
