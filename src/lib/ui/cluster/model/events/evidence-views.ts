/**
 * Describes convictions and forks by their commands, not digests. Names only commands that the signatures cover, and
 * receivers that say so themselves.
 */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  convictionIdOf,
  type Evidence,
  type StatementSubject,
} from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ProvedFork, ForkSide } from '#runtime/forks/proofs.ts';
import { formatMessage } from '#runtime/tab/message-description.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { FaultDeclaration } from '#runtime/reports/fault-declaration.ts';
import {
  describeEquivocation,
  type LieVersion,
  plainWords,
} from '#ui/cluster/lies/told/lie-versions.ts';
import { proposalKey, type ProposalReports } from './proposal-index.ts';
import type { Viewer } from '#runtime/cluster/seat-views.ts';

/** An epoch as one member sees it: in a room, in a saved run or in a simulated cluster. */
export interface EvidenceContext extends Viewer {
  readonly genesis: Pick<Genesis, 'protocol' | 'roster' | 'switches'>;
}

export interface SignedStatementView {
  /** The message type, such as `PRE-PREPARE`. */
  readonly kind: string;
  /** The signed fields in words: `view 0, n 3, digest 1f3a9c02`. */
  readonly text: string;
  /** The statement's signature, as 128 hex digits. */
  readonly signature: string;
  readonly subject: StatementSubject | null;
  /**
   * The commands that the statement is about: `lunch = soup`. `null` if this screen does not have them.
   * For a statement without a subject, this is the protocol's description of the statement.
   */
  readonly value: string | null;
}

/** A member convicted by evidence. */
export interface ConvictionView {
  readonly id: string;
  readonly accused: MemberId;
  readonly name: string;
  readonly mine: boolean;
  /** The id of this kind of evidence in the protocol's catalogue, such as `E1`. */
  readonly kind: string;
  /** A short name for what the accused signed: `two proposals for one slot`. */
  readonly title: string;
  /** The lie in a sentence: `Ben told Eva “x = 1”, and told Ana “x = 2”.` Empty unless both values are known. */
  readonly story: string;
  /** What the statements prove, as a phrase that follows the accused's name: `proposed two batches …`. */
  readonly claim: string;
  /** The one or two statements that prove the lie, all signed by the accused. */
  readonly statements: readonly SignedStatementView[];
  /** One version for each statement. */
  readonly versions: readonly LieVersion[];
  /** The other replicas that report having received all of the statements. */
  readonly holders: readonly MemberId[];
  /** Set while the accused declares a lie that helps the others to find this evidence. */
  readonly hasHelped?: true;
  /** The public key of the accused, which verifies the signatures: 64 hex digits. */
  readonly publicKey: string;
}

export interface ForkSideView {
  readonly holder: string;
  /** Whether the holder signed one of the votes. Otherwise it only claims to hold them. */
  readonly signed: boolean;
  /** One of this side's matching votes, which shows the decided value. */
  readonly decided: SignedStatementView;
  readonly signers: readonly { readonly id: MemberId; readonly name: string }[];
}

/** Two logs that contradict each other, and the verdict of forensics. */
export interface ForkView {
  /** The position that was decided twice, such as `slot 3`. */
  readonly what: string;
  readonly ledgers: readonly [ForkSideView, ForkSideView];
  /** The names of the replicas that the evidence convicts; empty if it cannot identify any. */
  readonly liars: readonly string[];
  readonly because: string;
}

export function convictionViewOf(
  evidence: Evidence,
  context: EvidenceContext,
  reports: ProposalReports,
  holders: readonly MemberId[] = [],
): ConvictionView {
  const { kind, accused, claim, parts } = evidence;
  const { genesis, self, name } = context;
  const kinds = protocolNamed(genesis.protocol).accountability?.kinds ?? [];
  const statements = parts.map((part) => statementOf(part, context, reports));
  const othersAmong = (ids: readonly MemberId[]) =>
    genesis.roster.flatMap(({ id }) => (id !== accused && ids.includes(id) ? id : []));
  const versions = statements.map(({ subject }, i) => {
    const report = subject && reports[proposalKey(subject)];
    // The receivers of a proposal are known from traces. Of a vote, the screen only knows who holds the whole evidence.
    const to = subject?.act === 'proposal' ? (report?.receivers ?? []) : holders;
    return { ...wordsForStatement(statements, i, report?.value ?? null), to: othersAmong(to) };
  });
  return {
    id: convictionIdOf(evidence),
    accused,
    name: name(accused),
    mine: accused === self,
    kind,
    title: kinds.find(({ id }) => id === kind)?.title ?? kind,
    story: namesTwoValues(statements) ? describeEquivocation(accused, versions, name) : '',
    claim,
    statements,
    versions,
    holders: othersAmong(holders),
    publicKey: genesis.roster.find(({ id }) => id === accused)?.publicKey ?? '',
  };
}

function statementOf(
  statement: Signed,
  { genesis }: EvidenceContext,
  reports: ProposalReports,
): SignedStatementView {
  const { body, signature, share } = statement;
  const { accountability } = protocolNamed(genesis.protocol);
  const subject = accountability?.subjectOf(body) ?? null;
  const words = accountability?.describeBody?.(body) ?? null;
  const text = (subject && reports[proposalKey(subject)]?.text) ?? null;
  return {
    kind: body.kind,
    text: formatMessage(share === undefined ? body : { ...body, share }),
    signature,
    subject,
    value: text === null ? words : text || 'no command',
  };
}

/** @param command the value that colours the statement at `index`; `null` unless it is about a command */
function wordsForStatement(
  statements: readonly SignedStatementView[],
  index: number,
  command: string | null,
): Omit<LieVersion, 'to'> {
  const { kind, subject, value } = statements[index] as SignedStatementView;
  const other = statements.length > 1 ? statements[1 - index] : undefined;
  // Two different statements may have the same label: blocks without a command differ only in their digests.
  const isRepeat = index > 0 && value === other?.value && kind === other.kind;
  if (value !== null && !isRepeat) {
    return command === null ? plainWords(value) : { text: value, isVerbatim: true, value: command };
  }
  if (other?.value) return plainWords('something else');
  const noun = subject?.act ?? kind.toLowerCase().replace('-', ' ');
  return plainWords(`${isRepeat ? 'another' : 'a'} ${noun}`);
}

function namesTwoValues([first, second]: readonly SignedStatementView[]): boolean {
  if (!first?.value || !second?.value || first.value === second.value) return false;
  return first.subject !== null && first.subject.place === second.subject?.place;
}

export function forkViewOf(
  { what, sides, verdict }: ProvedFork,
  context: EvidenceContext,
  reports: ProposalReports,
): ForkView {
  const { name } = context;
  const sideViewOf = ({ replica, votes }: ForkSide): ForkSideView => ({
    holder: name(replica),
    signed: votes.some(({ signer }) => signer === replica),
    decided: statementOf(votes[0] as Signed, context, reports),
    signers: votes.map(({ signer: id }) => ({ id, name: name(id) })),
  });
  const accused = [...new Set(verdict.evidence.map((evidence) => evidence.accused))];
  return {
    what,
    ledgers: [sideViewOf(sides[0]), sideViewOf(sides[1])],
    liars: verdict.verdict === 'liars' ? accused.map(name) : [],
    because: verdict.explanation,
  };
}

/** Describes the declared faults: `lies (PB1, PB5)`, `lost its disk`. Empty for an honest replica. */
export function describeFaultDeclaration({
  behaviours,
  lostDisk,
  lostWrites,
}: FaultDeclaration): string {
  const words = lostDisk ? ['lost its disk'] : [];
  if (lostWrites) words.push('lost writes to a lying disk');
  const kinds = behaviours.map(({ what }) => what);
  if (kinds.includes(genericLie.twin)) words.push('runs twice with one key');
  if (kinds.length > 0) words.push(`lies (${[...new Set(kinds)].join(', ')})`);
  return words.length === 0 ? '' : joinNames(words);
}
