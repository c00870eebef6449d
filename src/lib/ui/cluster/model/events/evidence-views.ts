/**
 * Describes convictions and forks by their commands, not digests. Names only commands and receivers that replicas
 * reported.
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
import type { ProvedFork, ForkSide } from '#runtime/room/accountability/evidence-archive.ts';
import { formatMessage } from '#runtime/tab/message-description.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { FaultDeclaration } from '#runtime/room/messages.ts';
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
   * The commands that the statement is about: `lunch = soup`. `null` if no replica has reported them to this screen.
   * For a statement without a subject, this is the protocol's description of the statement.
   */
  readonly value: string | null;
  /** The string that determines the colour of `value`; `null` unless `value` is a command. */
  readonly colouredValue: string | null;
  /** The replicas that report having received this proposal; `to` has their names. Empty for other statements. */
  readonly receivers: readonly MemberId[];
  readonly to: readonly string[];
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
  /** The other replicas that report having received all of the statements. */
  readonly holders: readonly MemberId[];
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
  return {
    id: convictionIdOf(evidence),
    accused,
    name: name(accused),
    mine: accused === self,
    kind,
    title: kinds.find(({ id }) => id === kind)?.title ?? kind,
    story: storyOf(name(accused), statements),
    claim,
    statements,
    holders: genesis.roster.flatMap(({ id }) => (id !== accused && holders.includes(id) ? id : [])),
    publicKey: genesis.roster.find(({ id }) => id === accused)?.publicKey ?? '',
  };
}

function statementOf(
  statement: Signed,
  { genesis, name }: EvidenceContext,
  reports: ProposalReports,
): SignedStatementView {
  const { body, signer, signature, share } = statement;
  const { accountability } = protocolNamed(genesis.protocol);
  const subject = accountability?.subjectOf(body) ?? null;
  const words = accountability?.describeBody?.(body) ?? null;
  const report = subject && reports[proposalKey(subject)];
  const receivers = subject?.act === 'proposal' ? (report?.receivers ?? []) : [];
  const to = genesis.roster.filter(({ id }) => id !== signer && receivers.includes(id));
  return {
    kind: body.kind,
    text: formatMessage(share === undefined ? body : { ...body, share }),
    signature,
    subject,
    value: report ? report.text || 'no command' : words,
    colouredValue: report?.value ?? null,
    receivers: to.map(({ id }) => id),
    to: to.map(({ id }) => name(id)),
  };
}

function storyOf(liar: string, [first, second]: readonly SignedStatementView[]): string {
  if (!first?.value || !second?.value || first.value === second.value) return '';
  if (!first.subject || first.subject.place !== second.subject?.place) return '';
  const action = ({ subject, to, value }: SignedStatementView): string => {
    if (to.length > 0) return `told ${joinNames(to)} “${value}”`;
    return `${subject?.act === 'vote' ? 'voted for' : 'proposed'} “${value}”`;
  };
  return `${liar} ${action(first)}, and ${action(second)}.`;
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
