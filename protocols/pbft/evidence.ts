/** Evidence in the signed statements of PBFT, and the search for the culprits after a fork. */
import * as v from 'valibot';
import { StatementWatch, type WatchRules } from '#protocols/shared/kit/evidence/evidence-watch.ts';
import {
  buildEvidence,
  bodyPairOfOneSigner,
  type Accountability,
  type DecisionCertificate,
  type Evidence,
  type EvidenceKind,
  type ForkVerdict,
  type VerificationContext,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import {
  isSameStatement,
  type Signed,
  signedSchema,
} from '#protocols/shared/kit/signatures/signed.ts';
import {
  type Commit,
  commitSchema,
  complaintSchema,
  type NewView,
  newViewSchema,
  type PbftStatement,
  prepareSchema,
  prePrepareSchema,
  type ViewChange,
  viewChangeSchema,
} from './messages.ts';
import { batchContents, checkpointSchema } from '#protocols/shared/slots/messages.ts';
import { reasonToRefuseNewView, reasonToRefuseViewChange } from './rules.ts';
import { primaryOf, settingOf } from './setting.ts';
import { doubleCheckpoint } from '#protocols/shared/slots/evidence.ts';
import { detailOf } from './summary.ts';
import { shortDigest as short } from '#protocols/shared/kit/encoding/digest.ts';

/** Yields the statements nested in `statement`, such as the votes in a VIEW-CHANGE, and then `statement` itself. */
function* statementsIn(statement: Signed<PbftStatement>): Generator<Signed<PbftStatement>, void> {
  const { body } = statement;
  if (body.kind === 'VIEW-CHANGE') yield* statementsInViewChange(body);
  else if (body.kind === 'NEW-VIEW') yield* statementsInNewView(body);
  yield statement;
}

function* statementsInViewChange({
  checkpoints,
  prepared,
}: ViewChange): Generator<Signed<PbftStatement>> {
  yield* checkpoints;
  for (const { prePrepare, prepares } of prepared) {
    yield prePrepare;
    yield* prepares;
  }
}

function* statementsInNewView({
  viewChanges,
  prePrepares,
}: NewView): Generator<Signed<PbftStatement>> {
  for (const viewChange of viewChanges) yield* statementsIn(viewChange);
  yield* prePrepares;
}

// Statements that convict on their own: a view change with invalid certificates (E5), and a new view that does not
// follow from its view changes (E4). Both are checked by the rules of honest replicas, from the statement alone.

/** An honest replica verifies each certificate, with its signatures, before it puts it into a VIEW-CHANGE (P16). */
const badViewChange: EvidenceKind<PbftStatement> = {
  id: 'E5',
  title: 'a view change with an invalid certificate',
  provenClaim(parts, verification) {
    const [part] = parts;
    if (!part || parts.length !== 1 || !hasKind(part, 'VIEW-CHANGE')) return null;
    const problem = viewChangeProblem(part, verification);
    return problem === null ? null : `moved to view ${part.body.view} with ${problem}`;
  },
};

/** An honest primary derives the pre-prepares of its NEW-VIEW from a quorum of valid view changes (P17). */
const badNewView: EvidenceKind<PbftStatement> = {
  id: 'E4',
  title: 'a new view that does not follow from its view changes',
  provenClaim(parts, verification) {
    const [part] = parts;
    if (!part || parts.length !== 1 || !hasKind(part, 'NEW-VIEW')) return null;
    if (part.signer !== primaryOf(part.body.view, verification)) return null;
    const problem = newViewProblem(part, verification);
    return problem === null ? null : `began view ${part.body.view} with ${problem}`;
  },
};

const viewChangeProblemTexts = {
  stranger: 'no seat on the roster',
  'unproven-checkpoint': 'an unproven checkpoint',
  'wrong-slot': 'a certificate for a wrong slot',
  'unproven-prepared': 'an invalid certificate',
} as const;

/** Why a VIEW-CHANGE is invalid, or `null`. It assumes the widest window, so one that is valid in any room passes. */
function viewChangeProblem(
  part: Signed<ViewChange>,
  verification: VerificationContext,
): string | null {
  const reason = reasonToRefuseViewChange(part, settingOf(verification.voters, {}));
  if (reason !== null) return viewChangeProblemTexts[reason];
  return signaturesProblem(part, verification);
}

const newViewProblemTexts = {
  'not-primary': 'a signer that is not its primary',
  duplicate: 'a view change twice',
  'too-few': 'too few view changes',
  'other-view': 'a view change to another view',
  'invalid-view-change': 'a view change that is not valid',
  'wrong-pre-prepares': 'proposals that do not follow from its view changes',
} as const;

function newViewProblem(part: Signed<NewView>, verification: VerificationContext): string | null {
  const reason = reasonToRefuseNewView(part, settingOf(verification.voters, {}));
  if (reason !== null) return newViewProblemTexts[reason];
  return signaturesProblem(part, verification);
}

function signaturesProblem(
  part: Signed<NewView | ViewChange>,
  { hasValidSignature }: VerificationContext,
): string | null {
  for (const inner of statementsIn(part)) {
    if (inner !== part && !hasValidSignature(inner)) return 'a false signature in it';
  }
  return null;
}

function hasKind<K extends PbftStatement['kind']>(
  part: Signed<PbftStatement>,
  kind: K,
): part is Signed<Extract<PbftStatement, { kind: K }>> {
  return part.body.kind === kind;
}

// The kinds of evidence against a replica of PBFT. Each comment says why no honest replica can produce it. E numbers
// are those of `../shared/byzantine/README.md`. Silence, slowness, reordering and unsigned messages convict nobody.

type Statement = Signed<PbftStatement>;
type PbftEvidenceKind = EvidenceKind<PbftStatement>;
type StatementKind = PbftStatement['kind'];
type DigestStatement = Extract<PbftStatement, { digest: string }>;

/** The bodies of two statements of the same signer and of this kind. */
function pairOfKind<K extends StatementKind>(
  parts: readonly Statement[],
  kind: K,
): [Extract<PbftStatement, { kind: K }>, Extract<PbftStatement, { kind: K }>] | null {
  const [first, second] = bodyPairOfOneSigner(parts) ?? [];
  if (first?.kind !== kind || second?.kind !== kind) return null;
  type Body = Extract<PbftStatement, { kind: K }>;
  return [first as Body, second as Body];
}

const digestsText = (first: DigestStatement, second: DigestStatement): string =>
  `${short(first.digest)} and ${short(second.digest)}`;

/** The primary assigns a sequence number once, and stores its pre-prepare before sending it (P4, PI7). */
const doubleProposal: PbftEvidenceKind = {
  id: 'E1',
  title: 'two proposals for one slot',
  provenClaim(parts, verification) {
    const [first, second] = pairOfKind(parts, 'PRE-PREPARE') ?? [];
    if (!first || !second || !areConflicting(first, second)) return null;
    if (parts[0]?.signer !== primaryOf(first.view, verification)) return null;
    return `proposed ${digestsText(first, second)} for slot ${first.n} in view ${first.view}`;
  },
};

/**
 * In each (v, n) a replica votes for one digest (PI7). It sends PREPARE (as primary: PRE-PREPARE) for one digest only,
 * and COMMIT only for what it prepared. So two votes of different kinds convict as well.
 */
export const doubleVote: PbftEvidenceKind = {
  id: 'E2',
  title: 'two votes for one slot',
  provenClaim(parts, verification) {
    const [a, b] = bodyPairOfOneSigner(parts) ?? [];
    if (!a || !b) return null;
    if (!isSlotStatement(a) || !isSlotStatement(b) || !areConflicting(a, b)) return null;
    const proposalCount = [a, b].filter(({ kind }) => kind === 'PRE-PREPARE').length;
    if (proposalCount === 2) return null;
    if (proposalCount === 1 && parts[0]?.signer !== primaryOf(a.view, verification)) return null;
    const { n, view } = a;
    const votesText =
      a.kind === b.kind
        ? `${a.kind} for ${digestsText(a, b)}`
        : `${a.kind} for ${short(a.digest)} and ${b.kind} for ${short(b.digest)}`;
    return `signed ${votesText} in slot ${n} of view ${view}`;
  },
};

/** A NEW-VIEW is stored before it is first sent, and repeated unchanged (P17, P22). */
const doubleNewView: PbftEvidenceKind = {
  id: 'E6',
  title: 'two new views of one view',
  provenClaim(parts, verification) {
    const [first, second] = pairOfKind(parts, 'NEW-VIEW') ?? [];
    if (!first || !second) return null;
    if (first.view !== second.view || isSameStatement(first, second)) return null;
    if (parts[0]?.signer !== primaryOf(first.view, verification)) return null;
    return `began view ${first.view} in two ways`;
  },
};

/**
 * A replica that signs COMMIT(v, n, d) has prepared it (P8, P15). Every later view change of it must show that, until a
 * checkpoint covers n or a certificate of a higher view, with any digest, replaces it.
 */
const omittedCertificate: PbftEvidenceKind = {
  id: 'E7',
  title: 'a view change that hides what was prepared',
  provenClaim(parts) {
    const commit = bodyOfKind(parts, 'COMMIT');
    const viewChange = bodyOfKind(parts, 'VIEW-CHANGE');
    if (parts.length !== 2 || !commit || !viewChange) return null;
    if (parts[0]?.signer !== parts[1]?.signer || !omitsPrepared(viewChange, commit)) return null;
    const { view, n, digest } = commit;
    const commitText = `signed COMMIT for ${short(digest)} in slot ${n} of view ${view}`;
    return `${commitText}, and moved to view ${viewChange.view} as if it had not`;
  },
};

/** A replica sends one VIEW-CHANGE for each view, unchanged even after a restart (P22). */
const doubleViewChange: PbftEvidenceKind = {
  id: 'E8',
  title: 'two view changes to one view',
  provenClaim(parts) {
    const [first, second] = pairOfKind(parts, 'VIEW-CHANGE') ?? [];
    if (!first || !second) return null;
    if (first.view !== second.view || isSameStatement(first, second)) return null;
    return `moved to view ${first.view} with two different VIEW-CHANGEs`;
  },
};

/** Whether the view change should show that the signer of `commit` prepared the slot, but does not. */
function omitsPrepared({ view, stable, prepared }: ViewChange, commit: Commit): boolean {
  if (view <= commit.view || stable >= commit.n) return false;
  return !prepared.some(({ prePrepare: { body } }) => {
    return body.n === commit.n && body.view >= commit.view;
  });
}

type SlotStatement = Extract<PbftStatement, { view: number; digest: string }>;

function isSlotStatement(body: PbftStatement): body is SlotStatement {
  return 'view' in body && 'digest' in body;
}

/** Whether two statements name different digests for the same view and slot. */
function areConflicting(first: SlotStatement, second: SlotStatement): boolean {
  return first.view === second.view && first.n === second.n && first.digest !== second.digest;
}

function bodyOfKind<K extends StatementKind>(
  parts: readonly Statement[],
  kind: K,
): Extract<PbftStatement, { kind: K }> | null {
  const match = parts.find(({ body }) => body.kind === kind);
  return match ? (match.body as Extract<PbftStatement, { kind: K }>) : null;
}

const statementSchema = signedSchema<PbftStatement>(
  v.union([
    prePrepareSchema,
    prepareSchema,
    commitSchema,
    checkpointSchema,
    viewChangeSchema,
    newViewSchema,
    complaintSchema,
  ]),
);

const evidenceKinds = [
  doubleProposal,
  doubleVote,
  doubleCheckpoint,
  badNewView,
  badViewChange,
  doubleNewView,
  omittedCertificate,
  doubleViewChange,
];

const watchRules: WatchRules<PbftStatement> = {
  evidenceKinds,
  statementsIn,
  topicOf: equivocationKey,
  isLarge: ({ kind }) => kind === 'VIEW-CHANGE' || kind === 'NEW-VIEW',
  conflictScopeOf({ kind }) {
    if (kind === 'COMMIT') return 'large';
    return kind === 'VIEW-CHANGE' ? 'small' : 'none';
  },
  mayConflict: ({ kind: earlier }, { kind: later }) =>
    earlier === (later === 'COMMIT' ? 'VIEW-CHANGE' : 'COMMIT'),
};

export const slotLabel = ({ n, view }: Pick<SlotStatement, 'n' | 'view'>): string =>
  `slot ${n} in view ${view}`;

export const pbftAccountability: Accountability<PbftStatement> = {
  statement: statementSchema,
  kinds: evidenceKinds,
  statementsIn,
  subjectOf(body) {
    if (!isSlotStatement(body)) return null;
    const act = body.kind === 'PRE-PREPARE' ? 'proposal' : 'vote';
    const position = { field: 'index', value: body.n } as const;
    return { act, place: slotLabel(body), digest: body.digest, position };
  },
  proposalsIn: (summary) =>
    (detailOf(summary)?.slots ?? []).flatMap((slot) => {
      const { digest, batch, missing, prePrepared: isReceived } = slot;
      return digest === '' || missing ? [] : { place: slotLabel(slot), digest, batch, isReceived };
    }),
  contents: batchContents,
  createWatch: (verification) => new StatementWatch(watchRules, verification),
  decisionKeyOf: (body) =>
    body.kind === 'COMMIT' ? `${body.view} ${body.n} ${body.digest}` : null,
  certificatesFor: (certificates, { n }) =>
    certificates.filter(([first]) => first?.body.kind === 'COMMIT' && first.body.n === n),
  certificateProblem,
  conflictingSlotOf: conflictingSlotLabel,
  findCulprits,
};

/** A key for detecting equivocation: an honest replica signs only one statement for each key (PI7). */
function equivocationKey(body: PbftStatement): string {
  switch (body.kind) {
    case 'PRE-PREPARE':
    case 'PREPARE':
    case 'COMMIT':
      return `${body.kind} ${body.view} ${body.n}`;
    case 'CHECKPOINT':
      return `${body.kind} ${body.n}`;
    case 'COMPLAINT':
    case 'VIEW-CHANGE':
    case 'NEW-VIEW':
      return `${body.kind} ${body.view}`;
  }
}

/** Checks that a certificate has COMMITs of a quorum of distinct voters, for one view, slot and digest (P9). */
function certificateProblem(
  certificate: DecisionCertificate<PbftStatement>,
  { voters }: VerificationContext,
): string | null {
  const [first] = certificate;
  if (first?.body.kind !== 'COMMIT') return 'it holds no COMMIT';
  const { view, n, digest } = first.body;
  const signers = new Set<string>();
  for (const { body, signer } of certificate) {
    if (body.kind !== 'COMMIT') return 'it holds something other than COMMITs';
    if (body.view !== view || body.n !== n || body.digest !== digest) {
      return 'its COMMITs do not match';
    }
    if (!voters.includes(signer)) return 'a signer is not on the roster';
    signers.add(signer);
  }
  const threshold = byzantineQuorum(voters.length);
  return signers.size < threshold ? `${signers.size} signers, and it takes ${threshold}` : null;
}

/** Only one digest can be decided in a slot, in any view (PI1). */
function conflictingSlotLabel(
  [first]: DecisionCertificate<PbftStatement>,
  [second]: DecisionCertificate<PbftStatement>,
): string | null {
  if (first?.body.kind !== 'COMMIT' || second?.body.kind !== 'COMMIT') return null;
  const { n, digest } = first.body;
  return n === second.body.n && digest !== second.body.digest ? `slot ${n}` : null;
}

type Statements = readonly Signed<PbftStatement>[];

/** Names the culprits behind two contradicting commit certificates. The README's "After a fork" lists the cases. */
function findCulprits(
  certificates: readonly [DecisionCertificate<PbftStatement>, DecisionCertificate<PbftStatement>],
  transcript: Iterable<Signed<PbftStatement>>,
  verification: VerificationContext,
): ForkVerdict<PbftStatement> {
  const [left, right] = certificates;
  const [earlierCertificate, later] =
    certificateView(left) <= certificateView(right) ? [left, right] : [right, left];
  const earlierCommit = earlierCertificate[0]?.body;
  const other = later[0]?.body;
  if (earlierCommit?.kind !== 'COMMIT' || other?.kind !== 'COMMIT') {
    return inconclusiveVerdict(new FoundEvidence(verification), 'these are no commit certificates');
  }
  if (earlierCommit.n !== other.n || earlierCommit.digest === other.digest) {
    return inconclusiveVerdict(
      new FoundEvidence(verification),
      'the two certificates do not contradict each other',
    );
  }
  const findings = new FoundEvidence(verification);
  if (earlierCommit.view === other.view) {
    for (const [a, b] of pairsBySigner(earlierCertificate, later)) findings.addIfConvicting([a, b]);
    return findings.verdict(
      `both certificates are of view ${earlierCommit.view}`,
      'too few signed both',
    );
  }
  return culpritsAcrossViews(
    { earlierCertificate, earlierCommit, laterView: other.view, transcript: [...transcript] },
    findings,
  );
}

interface CrossViewFork {
  readonly earlierCertificate: DecisionCertificate<PbftStatement>;
  readonly earlierCommit: Commit;
  /** The view of the later certificate. */
  readonly laterView: number;
  readonly transcript: Statements;
}

/** Searches the NEW-VIEWs after the earlier decision for those that drop it, and convicts the signers behind them. */
function culpritsAcrossViews(
  { earlierCertificate, earlierCommit, laterView, transcript }: CrossViewFork,
  findings: FoundEvidence,
) {
  const { view, n } = earlierCommit;
  const droppingViews = transcript
    .filter(isNewView)
    .filter(
      ({ body }) =>
        body.view > view && body.view <= laterView && dropsDecision(body, earlierCommit),
    )
    .sort((a, b) => a.body.view - b.body.view);
  for (const newView of droppingViews) {
    findings.addIfConvicting([newView]);
    const { viewChanges } = newView.body;
    for (const [commit, viewChange] of pairsBySigner(earlierCertificate, viewChanges)) {
      findings.addIfConvicting([commit, viewChange]);
    }
    for (const certificate of conflictingCertificates(viewChanges, earlierCommit)) {
      findings.crossCheck(certificate, [...earlierCertificate, ...transcript]);
    }
  }
  const first =
    droppingViews.find((newView) => !findings.isInvalidNewView(newView)) ?? droppingViews[0];
  if (!first) {
    return inconclusiveVerdict(
      findings,
      `no NEW-VIEW after view ${view} is known that gives up slot ${n}`,
    );
  }
  const cause = `the NEW-VIEW of view ${first.body.view} gives up slot ${n}, committed in view ${view}`;
  const verdict = findings.verdict(cause, `${cause}, but this convicts too few replicas`);
  return verdict.verdict === 'liars' ? { ...verdict, grounds: [first] } : verdict;
}

/**
 * The prepared certificates for another digest in the commit's view and slot. f + 1 of their signers also signed the
 * commit.
 */
function conflictingCertificates(
  viewChanges: NewView['viewChanges'],
  { view, n, digest }: Commit,
): readonly Statements[] {
  return viewChanges
    .flatMap(({ body }) => body.prepared)
    .filter(({ prePrepare: { body } }) => {
      return body.n === n && body.view === view && body.digest !== digest;
    })
    .map(({ prePrepare, prepares }) => [prePrepare, ...prepares]);
}

/** Whether the new view drops the decision: no checkpoint covers its slot, and O does not propose its digest there. */
function dropsDecision({ viewChanges, prePrepares }: NewView, { n, digest }: Commit): boolean {
  if (viewChanges.some(({ body }) => body.stable >= n)) return false;
  return prePrepares.find(({ body }) => body.n === n)?.body.digest !== digest;
}

/** The evidence found so far, at most one proof for each accused member. */
class FoundEvidence {
  readonly #verification: VerificationContext;
  readonly #evidenceByAccused = new Map<string, Evidence<PbftStatement>>();

  constructor(verification: VerificationContext) {
    this.#verification = verification;
  }

  get evidence(): readonly Evidence<PbftStatement>[] {
    return [...this.#evidenceByAccused.values()];
  }

  addIfConvicting(parts: Statements): void {
    for (const kind of [doubleVote, doubleProposal, badNewView, omittedCertificate]) {
      const evidence = buildEvidence(kind, parts, this.#verification);
      if (evidence && !this.#evidenceByAccused.has(evidence.accused)) {
        this.#evidenceByAccused.set(evidence.accused, evidence);
      }
    }
  }

  /** Whether `newView` convicts its signer. */
  isInvalidNewView(newView: Signed<NewView>): boolean {
    return badNewView.provenClaim([newView], this.#verification) !== null;
  }

  /** Compares each of `statements` with every statement in `transcript` by the same signer. */
  crossCheck(statements: Statements, transcript: Statements): void {
    for (const [a, b] of pairsBySigner(statements, transcript)) this.addIfConvicting([a, b]);
  }

  verdict(explanation: string, ifTooFew: string): ForkVerdict<PbftStatement> {
    const threshold = faultsTolerated(this.#verification.voters.length) + 1;
    const { evidence } = this;
    if (evidence.length < threshold) return inconclusiveVerdict(this, ifTooFew);
    return { verdict: 'liars', evidence, explanation };
  }
}

function inconclusiveVerdict(
  { evidence }: FoundEvidence,
  explanation: string,
): ForkVerdict<PbftStatement> {
  return { verdict: 'cannot tell', evidence, explanation };
}

/** Pairs of statements by one signer, one from each list. */
function* pairsBySigner(
  first: Statements,
  second: Statements,
): Generator<[Signed<PbftStatement>, Signed<PbftStatement>]> {
  for (const a of first) {
    for (const b of second) {
      if (a.signer === b.signer) yield [a, b];
    }
  }
}

function isNewView(statement: Signed<PbftStatement>): statement is Signed<NewView> {
  return statement.body.kind === 'NEW-VIEW';
}

function certificateView([first]: DecisionCertificate<PbftStatement>): number {
  return first && 'view' in first.body ? first.body.view : -1;
}
