/** What the signed statements of HotStuff prove against their signers, and who lied after a fork. */
import * as v from 'valibot';
import {
  optionalShareSchema,
  aggregateSignedSchema,
} from '#protocols/shared/kit/signatures/aggregate.ts';
import { StatementWatch, type WatchRules } from '#protocols/shared/kit/evidence/evidence-watch.ts';
import {
  buildEvidence,
  bodyPairOfOneSigner,
  type Accountability,
  type Evidence,
  type EvidenceKind,
  type ForkVerdict,
  type VerificationContext,
} from '#protocols/shared/kit/evidence/evidence.ts';
import {
  isSameStatement,
  type Signed,
  signedSchema,
} from '#protocols/shared/kit/signatures/signed.ts';
import {
  type Block,
  blockSchema,
  type HotStuffStatement,
  proposalSchema,
  timeoutSchema,
  type Vote,
  voteSchema,
} from './messages.ts';
import { certificateFormOf, optionsOf, settingOf } from './setting.ts';
import { mayLead } from './rules.ts';
import {
  type CommitRule,
  tallyKey,
  commitProofOf,
  conflictOf,
  digestOf,
  type Votes,
  firstVoteOf,
  certificateProblem,
} from './certificates.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { treeOf } from './summary.ts';
import { shortDigest as short } from '#protocols/shared/kit/encoding/digest.ts';
import type { ProposalContents } from '#protocols/shared/kit/evidence/proposal-contents.ts';

// The kinds of evidence, each with the reason why no honest replica can produce it. E numbers are those of
// `../shared/byzantine/README.md`. Silence, slowness, order and unsigned messages never convict. A vote and a timeout of one
// view are honest in one order only, but nobody can prove the order.

type Statement = Signed<HotStuffStatement>;
type Offence = EvidenceKind<HotStuffStatement>;
type BodyOfKind<K extends HotStuffStatement['kind']> = Extract<HotStuffStatement, { kind: K }>;

/** The bodies of two statements of one signer, in the order of their views. */
function pairByView(parts: readonly Statement[]): [HotStuffStatement, HotStuffStatement] | null {
  const [a, b] = bodyPairOfOneSigner(parts) ?? [];
  if (!a || !b) return null;
  return a.view <= b.view ? [a, b] : [b, a];
}

/** The bodies of two different statements of one kind and one view. */
function pairInOneView<K extends HotStuffStatement['kind']>(
  parts: readonly Statement[],
  kind: K,
): [BodyOfKind<K>, BodyOfKind<K>] | null {
  const [first, second] = pairByView(parts) ?? [];
  if (first?.kind !== kind || second?.kind !== kind) return null;
  if (first.view !== second.view || isSameStatement(first, second)) return null;
  return [first as BodyOfKind<K>, second as BodyOfKind<K>];
}

/** A leader proposes once per view, and stores the proposal before it sends it (H1). */
const doubleProposal: Offence = {
  id: 'E1',
  title: 'two proposals in one view',
  provenClaim(parts) {
    const [first, second] = pairInOneView(parts, 'PROPOSAL') ?? [];
    if (!first || !second) return null;
    return `proposed ${short(first.block)} and ${short(second.block)} in view ${first.view}`;
  },
};

/**
 * An honest replica signs one vote in each view and phase, and stores it first (C3, C11). Votes of different phases may
 * differ: after voting to prepare one block, it may pre-commit another that a quorum prepared.
 */
const doubleVote: Offence = {
  id: 'E2',
  title: 'two votes in one view',
  provenClaim(parts) {
    const [first, second] = pairInOneView(parts, 'VOTE') ?? [];
    if (!first || !second || first.phase !== second.phase) return null;
    const { view, block } = first;
    if (block === second.block) return `told two stories of ${short(block)} in view ${view}`;
    return `voted for ${short(block)} and ${short(second.block)} in view ${view}`;
  },
};

/**
 * A voter is durably locked on a block of view `lockView` or a later one (C3, C5). Later it votes only for blocks that
 * extend the lock or extend a certificate of a later view, so never on a certificate of a lower view. An equal view
 * proves nothing: if more than f lie, two blocks of one view may be certified, and an honest replica may be locked on
 * the other one. Not for two-chain rules, where a TC may release an honest replica from a lock that it alone knew.
 *
 * In basic HotStuff, the vote to commit locks (HI8), and only the vote to prepare checks safeNode: an honest replica
 * follows a quorum that prepared against its lock.
 */
function lockViolation({ chainLength }: CommitRule): Offence {
  return {
    id: chainLength === 1 ? 'E9' : 'E10',
    title: 'a vote against its own lock',
    provenClaim(parts) {
      const [first, second] = pairByView(parts) ?? [];
      if (first?.kind !== 'VOTE' || second?.kind !== 'VOTE') return null;
      if (!isAgainstLock(first, second)) return null;
      const lockText = `was locked on view ${first.lockView} when it voted in view ${first.view}`;
      return `${lockText}, and voted in view ${second.view} for a block upon view ${second.justifyView}`;
    },
  };
}

/** Whether the later vote `second` violates the lock that its signer declared in `first`. */
function isAgainstLock(first: Vote, second: Vote): boolean {
  const checksSafeNode = second.phase === 'generic' || second.phase === 'prepare';
  return checksSafeNode && first.view < second.view && second.justifyView < first.lockView;
}

/**
 * A timeout names the highest certificate that its signer knows (C4, C9, C21). The signer durably knows the certificate
 * of every block it voted for, and every certificate it named. It signs one timeout per view, and none for a view that
 * it knows has ended. In basic HotStuff, a prepare certificate ends no view.
 */
function timeoutHidingQC({ chainLength }: CommitRule): Offence {
  return {
    id: 'E11',
    title: 'a timeout that hides what its signer knew',
    provenClaim(parts) {
      const [statement] = parts;
      if (parts.length === 1 && statement?.body.kind === 'TIMEOUT') {
        const { view, highView } = statement.body;
        if (chainLength === 1 || highView < view) return null;
        return `gave up view ${view}, and knew that view ${highView} ended`;
      }
      const [first, second] = pairByView(parts) ?? [];
      if (!first || !second) return null;
      const knownView = hiddenQCView(first, second);
      if (knownView === null) return null;
      const timeout = second.kind === 'TIMEOUT' ? second : first;
      const claimedView = timeout.kind === 'TIMEOUT' ? timeout.highView : 0;
      return `knew a certificate of view ${knownView}, and gave up view ${timeout.view} as if ${claimedView} were the highest`;
    },
  };
}

/** The view of a certificate that a timeout hides, if the other statement proves that the signer knew it. */
function hiddenQCView(a: HotStuffStatement, b: HotStuffStatement): number | null {
  return qcViewHiddenBy(a, b) ?? qcViewHiddenBy(b, a);
}

function qcViewHiddenBy(statement: HotStuffStatement, timeout: HotStuffStatement): number | null {
  if (timeout.kind !== 'TIMEOUT' || statement.kind === 'PROPOSAL') return null;
  const knownView = statement.kind === 'VOTE' ? highViewKnownTo(statement) : statement.highView;
  return statement.view <= timeout.view && timeout.highView < knownView ? knownView : null;
}

/** The view of the highest certificate that the voter must know. A vote in a later phase implies the prepare QC (HI4). */
function highViewKnownTo({ phase, view, justifyView }: Vote): number {
  return phase === 'generic' || phase === 'prepare' ? justifyView : view;
}

/**
 * An honest leader extends a certificate at least as high as any that the attached timeouts name, and signs both views
 * (C8). Replicas refuse a proposal whose signed views do not match its attachments (`reasonToRefuseProposal`).
 */
const unjustifiedProposal: Offence = {
  id: 'E12',
  title: 'a proposal on less than its timeouts name',
  provenClaim(parts) {
    const [part] = parts;
    if (parts.length !== 1 || part?.body.kind !== 'PROPOSAL') return null;
    const { view, block, justifyView, highView } = part.body;
    if (justifyView >= highView) return null;
    return `proposed ${short(block)} in view ${view} upon view ${justifyView}, beside a timeout that names ${highView}`;
  },
};

/** By round robin, a proposal shows whether its signer may lead: by its view, and by whom it stands in for (H1, C35). */
const proposalByNonLeader: Offence = {
  id: 'E13',
  title: 'a proposal in a view of another leader',
  provenClaim(parts, { voters, switches }) {
    const [part] = parts;
    if (parts.length !== 1 || part?.body.kind !== 'PROPOSAL') return null;
    if (mayLead(part.signer, part.body, settingOf(voters, optionsOf(switches)))) return null;
    const { view, block } = part.body;
    return `proposed ${short(block)} in view ${view}, which another leads`;
  },
};

/**
 * An honest host always makes valid shares: its public key is in the genesis, with a proof of possession and the seat's
 * signature (E17). The vote's signature covers the share, so nobody else can have added an invalid one. If certificates
 * are lists, shares are unused and convict nobody.
 */
const invalidShare: Offence = {
  id: 'E17',
  title: 'a vote with a false share',
  provenClaim(parts, { switches, findFalseShares }) {
    const [part] = parts;
    if (parts.length !== 1 || part?.body.kind !== 'VOTE' || part.share === undefined) return null;
    if (certificateFormOf(switches) !== 'aggregate' || findFalseShares([part]).length === 0)
      return null;
    const { view, block } = part.body;
    return `voted for ${short(block)} in view ${view} with a share that is none of its key`;
  },
};

// Accountability: how the runtime detects equivocation, checks certificates, and finds the culprits of a fork.

/** A vote may come alone, with or without a share, or from an aggregate. */
const statementSchema: v.GenericSchema<unknown, Signed<HotStuffStatement>> = v.union([
  signedSchema<HotStuffStatement>(v.union([proposalSchema, timeoutSchema])),
  optionalShareSchema(voteSchema),
  aggregateSignedSchema(voteSchema),
]);

const blockContents: ProposalContents<Block> = {
  schema: blockSchema,
  contentIn: ({ block }: { readonly block?: Block | string }) =>
    typeof block === 'object' ? block : null,
  digestOf: (block, voters) =>
    digestOf(block, { voterIndex: new Map(voters.map((id, index) => [id, index])) }),
  batchOf: ({ batch }) => batch,
};

/** The accountability of the variant whose commit rule is `chain`. */
export function accountabilityOf(chain: CommitRule): Accountability<HotStuffStatement> {
  const kinds = [
    doubleProposal,
    doubleVote,
    ...(chain.chainLength === 2 ? [] : [lockViolation(chain)]),
    timeoutHidingQC(chain),
    unjustifiedProposal,
    proposalByNonLeader,
  ];
  return {
    statement: statementSchema,
    // Verifying a share is slow, so only the replica that aggregates shares looks for false ones.
    kinds: [...kinds, invalidShare],
    statementsIn: (statement) => [statement],
    subjectOf(body) {
      if (body.kind === 'TIMEOUT') return null;
      const act = body.kind === 'VOTE' ? 'vote' : 'proposal';
      const position = { field: 'term', value: body.view } as const;
      return { act, place: `view ${body.view}`, digest: body.block, position };
    },
    proposalsIn: (summary) =>
      (treeOf(summary)?.blocks ?? []).map(({ view, digest, batch, heard = false }) => {
        return { place: `view ${view}`, digest, batch, isReceived: heard };
      }),
    contents: blockContents,
    createWatch: (verification) => new StatementWatch(watchRulesOf(kinds), verification),
    decisionKeyOf: (body) => (body.kind === 'VOTE' ? tallyKey(body) : null),
    certificatesFor: (certificates, slot) => commitProofOf(chain, certificates, slot),
    certificateProblem,
    conflictingSlotOf: (first, second) => conflictOf(chain, first, second),
    findCulprits: culpritFinder(chain, kinds),
  };
}

function watchRulesOf(
  evidenceKinds: readonly EvidenceKind<HotStuffStatement>[],
): WatchRules<HotStuffStatement> {
  return {
    evidenceKinds,
    statementsIn: (statement) => [statement],
    topicOf: (body) => `${body.kind} ${body.view}${body.kind === 'VOTE' ? ` ${body.phase}` : ''}`,
    isLarge: () => false,
    conflictScopeOf: ({ kind }) => (kind === 'PROPOSAL' ? 'none' : 'small'),
    mayConflict: (earlier, later) =>
      hiddenQCView(earlier, later) !== null || areVotesAgainstLock(earlier, later),
  };
}

function areVotesAgainstLock(a: HotStuffStatement, b: HotStuffStatement): boolean {
  if (a.kind !== 'VOTE' || b.kind !== 'VOTE') return false;
  return isAgainstLock(a, b) || isAgainstLock(b, a);
}

type Statements = readonly Signed<HotStuffStatement>[];

/**
 * The search for the culprits after a fork: it compares the votes of two contradicting certificates, signer by signer,
 * with each other and with the timeouts in the transcript.
 */
function culpritFinder(
  chain: CommitRule,
  kinds: readonly EvidenceKind<HotStuffStatement>[],
): (
  certificates: readonly [Votes, Votes],
  transcript: Iterable<Signed<HotStuffStatement>>,
  verification: VerificationContext,
) => ForkVerdict<HotStuffStatement> {
  return (certificates, transcript, verification) => {
    const statements = [...transcript];
    const findings = new FoundEvidence(kinds, verification);
    const candidates = [...certificates, ...certificatesAmong(statements, verification)];
    for (const [first, second] of conflictsAmong(chain, candidates, certificates)) {
      findings.crossCheck(first, second);
      findings.crossCheck([...first, ...second], statements.filter(isTimeout));
      const conflict = conflictOf(chain, first, second) ?? '';
      if (findings.hasEnoughCulprits)
        return findings.guiltyVerdict(`two certificates part at ${conflict}`);
    }
    return findings.inconclusiveVerdict();
  };
}

/** Yields conflicting pairs of certificates: first the given pair, then all others, the earliest first. */
function* conflictsAmong(
  chain: CommitRule,
  all: readonly Votes[],
  [first, second]: readonly [Votes, Votes],
): Generator<readonly [Votes, Votes]> {
  const isConflict = (a: Votes, b: Votes): boolean => conflictOf(chain, a, b) !== null;
  if (isConflict(first, second)) yield [first, second];
  const viewIn = (votes: Votes): number => firstVoteOf(votes)?.view ?? 0;
  const sorted = [...all].sort((a, b) => viewIn(a) - viewIn(b));
  for (const [i, later] of sorted.entries()) {
    for (const earlier of sorted.slice(0, i)) {
      if (isConflict(earlier, later)) yield [earlier, later];
    }
  }
}

/** The certificates that can be formed from the votes among these statements. */
function certificatesAmong(statements: Statements, verification: VerificationContext): Votes[] {
  const votesByKey = new Map<string, Map<string, Signed<HotStuffStatement>>>();
  for (const statement of statements) {
    const { body, signer } = statement;
    if (body.kind !== 'VOTE') continue;
    const key = tallyKey(body);
    const votes = votesByKey.get(key) ?? new Map<string, Signed<HotStuffStatement>>();
    votesByKey.set(key, votes.set(signer, statement));
  }
  const certificates = [...votesByKey.values()].map((votes) => [...votes.values()]);
  return certificates.filter((votes) => certificateProblem(votes, verification) === null);
}

function isTimeout({ body }: Signed<HotStuffStatement>): boolean {
  return body.kind === 'TIMEOUT';
}

/** The evidence found so far, at most one proof for each accused member. */
class FoundEvidence {
  readonly #evidenceKinds: readonly EvidenceKind<HotStuffStatement>[];
  readonly #verification: VerificationContext;
  readonly #evidenceByAccused = new Map<string, Evidence<HotStuffStatement>>();

  constructor(
    kinds: readonly EvidenceKind<HotStuffStatement>[],
    verification: VerificationContext,
  ) {
    this.#evidenceKinds = kinds;
    this.#verification = verification;
  }

  get hasEnoughCulprits(): boolean {
    const threshold = faultsTolerated(this.#verification.voters.length) + 1;
    return this.#evidenceByAccused.size >= threshold;
  }

  /** Compares each statement of `first` with each statement of `second` by the same signer. */
  crossCheck(first: Statements, second: Statements): void {
    for (const a of first) {
      if (this.#evidenceByAccused.has(a.signer)) continue;
      for (const b of second) if (a.signer === b.signer) this.#addIfConvicting([a, b]);
    }
  }

  #addIfConvicting(parts: Statements): void {
    for (const kind of this.#evidenceKinds) {
      const evidence = buildEvidence(kind, parts, this.#verification);
      if (evidence && !this.#evidenceByAccused.has(evidence.accused)) {
        this.#evidenceByAccused.set(evidence.accused, evidence);
      }
    }
  }

  guiltyVerdict(explanation: string): ForkVerdict<HotStuffStatement> {
    return { verdict: 'liars', evidence: [...this.#evidenceByAccused.values()], explanation };
  }

  inconclusiveVerdict(): ForkVerdict<HotStuffStatement> {
    const explanation = 'no two certificates at hand show who lied';
    return { verdict: 'cannot tell', evidence: [...this.#evidenceByAccused.values()], explanation };
  }
}
