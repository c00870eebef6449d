/** How a block is ordered: proposed, voted for, certified, committed and executed. */
import type { Aggregate } from '#protocols/shared/kit/signatures/aggregate.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageRelevance } from '#protocols/shared/contract/protocol.ts';
import type { JobResult } from '#protocols/shared/contract/replica.ts';
import {
  toBeSigned,
  isSameStatement,
  type Signed,
} from '#protocols/shared/kit/signatures/signed.ts';
import {
  votesMatch,
  tallyKey,
  digestOf,
  type Node,
  nodeOf,
  voteToBeSigned,
} from './certificates.ts';
import { checkpointFor, stabilizeCheckpoint, commitBlock } from './execution.ts';
import { nextBatchOn, addPendingRequests } from './clients.ts';
import { blockWrite, proposalWrite, safetyWrite } from './durable.ts';
import type { ProposalRefusal, VoteRefusal } from './events.ts';
import {
  type Block,
  type Certificate,
  type CertifyingVotes,
  highQCViewOf,
  type HotStuffMessage,
  type Phase,
  type Proposal,
  proposalFor,
  type SyncInfo,
  type TimeoutCertificate,
  type Vote,
} from './messages.ts';
import { leaderOf, mayLead, replacesVote } from './rules.ts';
import {
  currentLeader,
  updateHead,
  type HotStuff,
  type HotStuffState,
  missingBlockQC,
  note,
  otherVoters,
  send,
  syncInfoOf,
} from './state.ts';
import { quorumOf } from './setting.ts';
import { tcsShownMax, blocksShownMax } from './summary.ts';

// Blocks: proposed by the leader of a view, accepted by everyone (C8, C12, C19).

type ProposalMessage = Extract<HotStuffMessage, { type: 'PROPOSAL' }>;

/**
 * The leader of the view proposes one block on the highest certificate, if it has something to propose (Algorithm 4,
 * onPropose; H1, C19). Called after every step.
 */
export function proposeIfDue(hotStuff: HotStuff): void {
  const { state, rules } = hotStuff;
  const { view, self, setting, highQCBlock: parent } = state;
  if (state.stopped !== null) return;
  if (state.proposedView >= view || state.lastVotedView >= view) return;
  if (!parent || missingBlockQC(state)) return;
  if (leaderOf(view, parent, setting) !== self) return;
  if (!rules.mayPropose(state)) return;
  // A leader must not extend a lower certificate than its TC names. That would convict it (C8, E12).
  if (highQCViewOf(state.highTC) > state.highQC.view) return;
  const batch = nextBatchOn(parent, hotStuff);
  if (batch.length === 0 && !rules.needsEmptyBlock(parent, state)) return;

  const skipped = rules.turnsToSkip(parent, state);
  const block: Block = {
    view,
    height: parent.height + 1,
    proposer: self,
    justify: state.highQC,
    checkpoint: checkpointFor(parent, hotStuff),
    batch,
    ...(skipped.length > 0 && { skipped }),
  };
  const digest = digestOf(block, setting);
  const inTurn = leaderOf(view, null, setting);
  const isStandIn = setting.rotation.type === 'round-robin' && inTurn !== self;
  const body = {
    ...proposalFor(block, digest, state.highTC),
    ...(isStandIn && { standsInFor: inTurn }),
  };
  state.proposedView = view;
  hotStuff.effects.push({ type: 'persist', writes: [proposalWrite(body)] });
  addBlock(hotStuff, block, { parent, digest });
  if (isStandIn) note(hotStuff, { note: 'stoodIn', view, leader: inTurn });
  note(hotStuff, { note: 'proposed', view, commands: batch.length });
  sendProposal(hotStuff, body, block);
}

/** Sends the proposal to all, including this replica, which handles it once it is signed and durable (K4). */
export function sendProposal(hotStuff: HotStuff, body: Proposal, block: Block): void {
  const { self, setting, highTC: tc, decided } = hotStuff.state;
  const statement = toBeSigned(self, body);
  send(hotStuff, setting.voters, { type: 'PROPOSAL', statement, block, tc, decided });
}

/**
 * Checks a proposal, learns the certificates that come with it, and then takes its block (Algorithm 4,
 * onReceiveProposal; C8, C12). The sender does not matter: the leader of the view signed it.
 */
export function onProposal(hotStuff: HotStuff, message: ProposalMessage): void {
  const { state } = hotStuff;
  const { statement, block, tc, decided } = message;
  const reason = proposalRefusalOf(hotStuff, message);
  if (reason !== null) return refuseProposal(hotStuff, statement, reason);
  const endedView = block.view - 1;
  if (decided) learnCertificate(hotStuff, decided);
  learnCertificate(hotStuff, block.justify);
  if (tc) learnTimeouts(hotStuff, tc, endedView);
  // A block of an earlier view is processed only if it is the certified block that this replica lacks.
  const isMissing = missingBlockQC(state)?.block === statement.body.block;
  if (block.view === state.view || isMissing) processProposal(hotStuff, message);
}

function proposalRefusalOf(hotStuff: HotStuff, message: ProposalMessage): ProposalRefusal | null {
  const { rules, state } = hotStuff;
  const { statement, block, decided } = message;
  if (statement.signer !== block.proposer) return 'not-leader';
  const { phase, view } = block.justify;
  if (phase !== rules.phases[0] && view > 0) return 'no-certificate';
  if (decided && !isValidQC(hotStuff, decided, 'commit')) return 'no-certificate';
  const digest = digestOf(block, state.setting);
  return rules.reasonToRefuseProposal(statement, { block, digest }, message, state);
}

/** Adds the proposed block to the tree. If it is the first one of the current view, the replica may vote for it. */
function processProposal(hotStuff: HotStuff, message: ProposalMessage): void {
  const { state, rules } = hotStuff;
  const { statement, block, tc } = message;
  // Reuses the leader's string instead of an equal copy, because identical strings compare fastest.
  const digest = statement.body.block;
  const { justify } = block;
  const parent = justify === state.highQC ? state.highQCBlock : state.nodes.get(justify.block);
  if (!parent) return suspendProposal(hotStuff, message);
  if (!rules.mayExtend(parent, block, state.setting)) {
    return refuseProposal(hotStuff, statement, 'not-leader');
  }
  if (!rules.maySkip(parent, block, state.setting)) {
    return refuseProposal(hotStuff, statement, 'wrong-skip');
  }
  const isCurrent = block.view === state.view;
  if (isCurrent && state.firstProposal) {
    if (state.firstProposal.digest !== digest) refuseProposal(hotStuff, statement, 'second-block');
    return;
  }
  if (isCurrent) state.firstProposal = { view: block.view, digest, statement, isRelayed: false };
  const node = addBlock(hotStuff, block, { parent, digest });
  node.isFromProposal = true;
  if (isCurrent) voteFor(hotStuff, node, tc);
}

/** Keeps the first proposal that may be from the view's leader, until its parent is here (C12). */
function suspendProposal({ state }: HotStuff, message: ProposalMessage): void {
  const { statement, block, tc, decided } = message;
  const { setting, view, suspendedProposal } = state;
  if (block.view !== view || !mayLead(statement.signer, statement.body, setting)) return;
  if (suspendedProposal) return;
  state.suspendedProposal = { statement, block, tc, decided, isRelayed: false };
}

/** Takes up the suspended proposal if its parent has arrived (C12). Called after every step. */
export function resumeProposal(hotStuff: HotStuff): void {
  const { suspendedProposal, nodes } = hotStuff.state;
  if (!suspendedProposal || !nodes.has(suspendedProposal.block.justify.block)) return;
  hotStuff.state.suspendedProposal = null;
  const { statement, block, tc, decided } = suspendedProposal;
  onProposal(hotStuff, { type: 'PROPOSAL', statement, block, tc, decided });
}

function refuseProposal(
  hotStuff: HotStuff,
  proposal: Signed<Proposal>,
  reason: ProposalRefusal,
): void {
  const { view } = proposal.body;
  note(hotStuff, { note: 'proposalRefused', from: proposal.signer, view, reason });
}

// Basic HotStuff: what a leader sends once it has counted the votes of a phase (Algorithm 2).

type PhaseMessage = Extract<HotStuffMessage, { type: 'PRE-COMMIT' | 'COMMIT' | 'DECIDE' }>;

/** The phase of the certificate in each message. The message asks for the votes of the next phase, if there is one. */
const qcPhaseByType: Readonly<Record<PhaseMessage['type'], Phase>> = {
  'PRE-COMMIT': 'prepare',
  COMMIT: 'pre-commit',
  DECIDE: 'commit',
};

/** The leader sends the certificate of a phase to all, and to itself: its own next vote is one of the quorum. */
function announceCertificate(hotStuff: HotStuff, certificate: Certificate): void {
  const { state } = hotStuff;
  const { phase, view } = certificate;
  if (view !== state.view || currentLeader(state) !== state.self) return;
  for (const type of Object.keys(qcPhaseByType) as PhaseMessage['type'][]) {
    if (qcPhaseByType[type] === phase) send(hotStuff, state.setting.voters, { type, certificate });
  }
}

// Basic HotStuff: votes of the later phases, and what a leader waits for before it proposes (Algorithm 2).

/**
 * Learns the certificate in a PRE-COMMIT, COMMIT or DECIDE, and votes in the phase that follows it (Algorithm 2; H2).
 * The sender does not matter: a quorum signed the certificate.
 */
export function onPhaseMessage(hotStuff: HotStuff, from: ReplicaId, message: PhaseMessage): void {
  const { state, rules } = hotStuff;
  const { certificate } = message;
  const { view, block } = certificate;
  const qcPhase = qcPhaseByType[message.type];
  const hasPhases = rules.phases[0] === 'prepare';
  const isValid = hasPhases && view !== 0 && isValidQC(hotStuff, certificate, qcPhase);
  if (!isValid) return note(hotStuff, { note: 'certificateRefused', from });

  const nextPhase = rules.phases[rules.phases.indexOf(qcPhase) + 1];
  if (!nextPhase) return learnCertificate(hotStuff, certificate);
  if (view !== state.view) return;
  // A replica that missed the prepare certificate must not lock: its lock would be above its `highQC` (HI4).
  if (qcPhase !== 'prepare' && !isSameBlock(state.highQC, certificate)) return;

  learnCertificate(hotStuff, certificate);
  const node = state.nodes.get(block);
  if (node && rules.mayVoteNext(nextPhase, state)) castVote(hotStuff, node, nextPhase);
}

const isSameBlock = (a: Certificate, b: Certificate): boolean =>
  a.view === b.view && a.block === b.block;

/**
 * A leader collects the NEW-VIEWs of n − f replicas, with their highest certificates (Algorithm 2, prepare phase; H5).
 * They are unsigned, since the links authenticate their senders (K9).
 */
export function onNewView(
  hotStuff: HotStuff,
  from: ReplicaId,
  { view, sync }: Extract<HotStuffMessage, { type: 'NEW-VIEW' }>,
): void {
  const { state } = hotStuff;
  if (!state.setting.voters.includes(from)) return;
  if (!learnSyncInfo(hotStuff, sync)) return note(hotStuff, { note: 'certificateRefused', from });
  if (view > (state.newViews.get(from) ?? 0)) state.newViews.set(from, view);
}

// Votes: given once per view and phase, counted into certificates by a leader (C3, C11, C27).

/** Votes for a proposed block if all rules allow it, and otherwise tells the screens why not (Algorithm 4; C3). */
function voteFor(hotStuff: HotStuff, node: Node, tc: TimeoutCertificate | null): void {
  const { state, rules } = hotStuff;
  const { view } = node;
  if (!rules.isVotingOpen(view, state)) {
    return withholdVote(hotStuff, node, view === state.view ? 'voted' : 'other-view');
  }
  if (!rules.mayVouchFor(node, state)) return withholdVote(hotStuff, node, 'other-state');
  if (!rules.mayVote(node, tc, state)) return withholdVote(hotStuff, node, 'locked');
  castVote(hotStuff, node, rules.phases[0]);
}

/** Persists the vote, the lock and the highest certificate in one write, and then sends the vote (C3). */
function castVote(hotStuff: HotStuff, node: Node, phase: Phase): void {
  const { state, effects } = hotStuff;
  const { block, view, digest, justifyView, parent } = node;
  if (!block || !parent || state.stopped !== null) return;
  const lockView = lockViewOf(hotStuff, node, phase);
  const vote: Vote = { kind: 'VOTE', phase, view, block: digest, justifyView, lockView };
  state.lastVotedView = view;
  state.lastVote = vote;
  if (state.suspects.size > 0) state.suspects.clear();
  effects.push({ type: 'persist', writes: [safetyWrite(state)] });
  sendVote(hotStuff, vote, node);
}

/** The view of the lock that a vote implies. It follows from the block's certificate, or that of the previous phase. */
function lockViewOf({ rules }: HotStuff, node: Node, phase: Phase): number {
  const { phases } = rules;
  if (phase !== phases[0]) {
    const previous = phases[phases.indexOf(phase) - 1] ?? phase;
    return rules.lockedBy(node, previous)?.view ?? 0;
  }
  if (!node.parent) return 0;
  return rules.lockedBy(node.parent, node.block?.justify.phase ?? phase)?.view ?? 0;
}

/** Sends a vote to the leader that counts it. */
export function sendVote(hotStuff: HotStuff, vote: Vote, node: Node): void {
  const { state, rules } = hotStuff;
  const leader = rules.collectorOf(vote, node, state.setting);
  const statement = voteToBeSigned(state.self, vote, state.setting);
  send(hotStuff, [leader], { type: 'VOTE', statement });
}

function withholdVote(hotStuff: HotStuff, { block, view }: Node, reason: VoteRefusal): void {
  if (!block) return;
  note(hotStuff, { note: 'voteWithheld', from: block.proposer, view, reason });
}

/**
 * Keeps a vote, which comes from its voter or with a timeout. A quorum of equal votes makes a certificate (Algorithm 4,
 * onReceiveVote; H2, C27).
 */
export function onVote(hotStuff: HotStuff, vote: Signed<Vote>): void {
  const { state, rules } = hotStuff;
  const { body, signer } = vote;
  if (!rules.mayCountVote(vote, state)) return;
  relayIfConflicting(hotStuff, body);
  if (!rules.replacesVote(vote, state.votes.get(signer), state.view)) return;
  state.votes.set(signer, vote);
  certifyIfQuorum(hotStuff, vote);
}

/**
 * Makes a certificate if the votes equal to `vote` are a quorum. The host must first check and combine their shares, if
 * any.
 */
function certifyIfQuorum(hotStuff: HotStuff, vote: Signed<Vote>): void {
  const { state, rules, effects } = hotStuff;
  const votes = rules.quorumMatching(vote, state.votes, state.setting);
  if (!votes || isCertified(vote.body, state)) return;
  // A leader that lost its prepare certificate in a crash must not lock above its `highQC` (HI4).
  if (vote.body.phase === 'pre-commit' && state.highQC.view < vote.body.view) return;
  if (state.setting.certificates === 'list') return onQuorum(hotStuff, vote.body, votes);
  if (state.voteBeingAggregated && isSameStatement(state.voteBeingAggregated, vote.body)) return;
  state.voteBeingAggregated = vote.body;
  effects.push({ type: 'ask', job: { type: 'aggregate', shares: votes } });
}

/** Makes a certificate from the aggregate that the host has combined (Algorithm 1, QC; H2). */
export function onAggregateResult(hotStuff: HotStuff, answer: JobResult): void {
  const { state } = hotStuff;
  if (answer.type !== 'aggregate' && answer.type !== 'falseShares') return;
  if (state.stopped !== null) return;
  // The cast is safe: this core asks its host to aggregate only votes.
  const vote = (answer.type === 'aggregate' ? answer.aggregate.body : answer.body) as Vote;
  if (state.voteBeingAggregated && isSameStatement(state.voteBeingAggregated, vote))
    state.voteBeingAggregated = null;
  if (answer.type === 'falseShares') return onFalseShares(hotStuff, vote, answer.signers);
  if (!isCertified(vote, state)) onQuorum(hotStuff, vote, answer.aggregate as Aggregate<Vote>);
}

/**
 * Ignores the signers of false shares until a view times out. The other votes may still be a quorum, now or with the
 * next vote. Our addition: shares are checked only together.
 */
function onFalseShares(hotStuff: HotStuff, vote: Vote, signers: readonly ReplicaId[]): void {
  const { state } = hotStuff;
  for (const signer of signers) {
    state.badShareSigners.add(signer);
    state.votes.delete(signer);
    note(hotStuff, { note: 'shareRefused', from: signer, view: vote.view });
  }
  const other = [...state.votes.values()].find(({ body }) => isSameStatement(body, vote));
  if (other) certifyIfQuorum(hotStuff, other);
}

/**
 * Makes the certificate from a quorum of votes, and learns it (Algorithm 4, onReceiveVote). In basic HotStuff, the
 * leader also sends it to all (Algorithm 2).
 */
function onQuorum(hotStuff: HotStuff, { phase, view, block }: Vote, votes: CertifyingVotes): void {
  const certificate: Certificate = { phase, view, block, votes };
  note(hotStuff, { note: 'certified', phase, view, block });
  announceCertificate(hotStuff, certificate);
  learnCertificate(hotStuff, certificate);
}

/** Whether the certificate exists already: further votes change nothing. */
function isCertified({ phase, view }: Vote, { highQC, lock }: HotStuff['state']): boolean {
  if (phase === 'commit') return false;
  if (phase === 'pre-commit') return lock.view >= view;
  return highQC.view >= view;
}

// An equivocating leader sends different blocks to different replicas, so none of them holds both signed proposals. A
// replica that sees votes for another block therefore relays its own copy, which completes the evidence (E1).

/**
 * Relays the received proposal if a certificate or a vote is for another block. It does so once while the proposal waits for
 * its parent, because the view may end meanwhile, and once afterwards.
 */
function relayIfConflicting(
  hotStuff: HotStuff,
  voted: Readonly<Pick<Vote, 'view' | 'block'>>,
): void {
  const { state } = hotStuff;
  const proposal = state.firstProposal ?? state.suspendedProposal;
  if (!proposal || proposal.isRelayed) return;
  const { statement } = proposal;
  if (statement.body.view !== voted.view || statement.body.block === voted.block) return;
  proposal.isRelayed = true;
  const message: HotStuffMessage = { type: 'HEARD', statement };
  send(hotStuff, otherVoters(state), message);
}

/**
 * Whether a vote can still matter, so that its signature is worth checking (H2). A quorum of equal votes is a
 * certificate, and further equal votes change nothing. Votes that contradict it are always checked, and so are
 * timeouts, since they carry certificates.
 */
export function relevanceOf(
  state: Readonly<HotStuffState>,
  message: HotStuffMessage,
): MessageRelevance {
  if (state.stopped !== null || message.type !== 'VOTE') return 'needed';
  return relevanceOfVote(state, message.statement);
}

function relevanceOfVote(state: Readonly<HotStuffState>, vote: Signed<Vote>): MessageRelevance {
  const { body, signer } = vote;
  const { setting, view } = state;
  if (!setting.voters.includes(signer)) return 'needed';
  if (state.badShareSigners.has(signer)) return 'settled';
  const known = highestCertifiedBlock(state, body);
  if (known?.view === body.view) return known.block === body.block ? 'settled' : 'needed';
  const isStale = body.phase === 'generic' ? body.view < (known?.view ?? 0) : body.view < view;
  if (isStale) return 'settled';
  const existing = state.votes.get(signer);
  if (!replacesVote(vote, existing, view)) {
    return existing && votesMatch(existing.body, body) ? 'settled' : 'needed';
  }
  let votesNeeded = quorumOf(setting);
  for (const other of state.votes.values()) {
    if (votesMatch(other.body, body)) votesNeeded--;
  }
  return { tallyKey: tallyKey(body), votesNeeded };
}

/** The highest block known to be certified in the vote's phase, by its certificate or by the lock. */
function highestCertifiedBlock(
  { highQC, lock, decided }: Readonly<HotStuffState>,
  { phase }: Vote,
): { readonly view: number; readonly block: string } | null {
  if (phase === 'pre-commit') return lock;
  return phase === 'commit' ? decided : highQC;
}

// The effects of a certificate: a new view, a lock, a commit (C4 to C6, C16, C20).

/**
 * Processes a verified certificate: it may become the highest one, end a view, lock and commit (Algorithm 5,
 * updateQCHigh; C4, C24). It advances the view even if its block is missing (C16).
 */
export function learnCertificate(hotStuff: HotStuff, qc: Certificate): void {
  const { state, rules } = hotStuff;
  // This runs for a known certificate too, because the leader's conflicting block may have arrived after it.
  relayIfConflicting(hotStuff, qc);
  // This certificate was processed when it was learned, or when its block arrived.
  if (qc === state.highQC) return;
  const { phase, view } = qc;
  if (phase === rules.phases[0] && view > state.highQC.view) {
    state.highQC = qc;
    updateHead(state);
  }
  if (phase === 'commit' && view > (state.decided?.view ?? 0)) state.decided = qc;
  if (rules.endsView(qc)) {
    if (state.highTC?.[0] && state.highTC[0].body.view <= view) state.highTC = null;
    if (view >= state.view) enterView(hotStuff, view + 1, 'certificate');
  }
  // Lower certificates can be skipped: the branch of the highest one locks and commits all that they would.
  const isHighest = qc === state.highQC || qc === state.decided || phase === 'pre-commit';
  const certified = qc === state.highQC ? state.highQCBlock : state.nodes.get(qc.block);
  if (isHighest && certified) onCertified(hotStuff, certified, qc);
}

/** Enters the view after `view`, which the checked timeouts `tc` end (C20). */
export function learnTimeouts(hotStuff: HotStuff, tc: TimeoutCertificate, view: number): void {
  const { state } = hotStuff;
  if (view < state.view) return;
  state.highTC = tc;
  state.newestTCs.push(tc);
  if (state.newestTCs.length > tcsShownMax) state.newestTCs.shift();
  enterView(hotStuff, view + 1, 'timeouts');
}

/** Adopts the certificates of another replica (C23). `false` if one is invalid. */
export function learnSyncInfo(hotStuff: HotStuff, { highQC, decided, highTC }: SyncInfo): boolean {
  const { rules, state } = hotStuff;
  if (!isValidQC(hotStuff, highQC, rules.phases[0])) return false;
  if (decided !== null) {
    if (!isValidQC(hotStuff, decided, 'commit')) return false;
    learnCertificate(hotStuff, decided);
  }
  if (highTC !== null) {
    const view = rules.viewEndedBy(highTC, highQC, state.setting);
    if (view === null) return false;
    learnTimeouts(hotStuff, highTC, view);
  }
  // A certificate that ends no view cannot prove that a later view has begun.
  if (!rules.endsView(highQC) && highQC.view > state.view) return false;
  learnCertificate(hotStuff, highQC);
  return true;
}

/** Whether `qc` is a valid certificate of this phase, or that of genesis. */
export function isValidQC({ rules, state }: HotStuff, qc: Certificate, phase: Phase): boolean {
  return (qc.phase === phase || qc.view === 0) && rules.isCertificate(qc, state.setting);
}

function enterView(hotStuff: HotStuff, view: number, by: 'certificate' | 'timeouts'): void {
  const { state } = hotStuff;
  state.view = view;
  state.firstProposal = null;
  state.suspendedProposal = null;
  note(hotStuff, { note: 'viewEntered', view, leader: currentLeader(state), by });
}

/** Called after every step. Basic HotStuff: on entering a view, sends its highest certificates to the leader (H5). */
export function sendNewView(hotStuff: HotStuff): void {
  const { state, rules } = hotStuff;
  const { view } = state;
  if (rules.phases.length === 1) return;
  if (state.newViewSentFor >= view || state.stopped !== null) return;
  const leader = currentLeader(state);
  if (leader === null) return;
  state.newViewSentFor = view;
  // A linear view change ends with the new leader's block, and the timeout was the NEW-VIEW (C31).
  if (state.setting.pacemaker === 'linear' && state.firstProposal) return;
  send(hotStuff, [leader], { type: 'NEW-VIEW', view, sync: syncInfoOf(state) });
}

/**
 * Locks and commits what a certificate allows, for every block that is found to be certified, in whatever order
 * (Algorithm 4, update; C5, C6).
 */
export function onCertified(hotStuff: HotStuff, certified: Node, qc: Certificate): void {
  const { rules, state } = hotStuff;
  const { phase } = qc;
  const locked = rules.lockedBy(certified, phase);
  if (locked && locked.view > state.lock.view) state.lock = locked;
  const committed = rules.committedBy(certified, phase);
  if (committed) commitBlock(hotStuff, committed);
  if (phase === rules.phases[0]) stabilizeCheckpoint(hotStuff, certified, qc);
}

/** Puts a block on its parent, which must be the one its certificate is for (C12). */
export function addBlock(
  hotStuff: HotStuff,
  block: Block,
  { parent, digest }: { readonly parent: Node; readonly digest: string },
): Node {
  const { state, rules, effects } = hotStuff;
  const known = state.nodes.get(digest);
  if (known) return known;
  const { phase } = block.justify;
  const committed = rules.committedBy(parent, phase);
  const node = nodeOf(block, digest, { parent, committed });
  state.nodes.set(digest, node);
  state.newestBlocks.push(node);
  if (state.newestBlocks.length > blocksShownMax) state.newestBlocks.shift();
  effects.push({ type: 'persist', writes: [blockWrite(block, digest)] });
  addPendingRequests(hotStuff, block.batch);
  const { highQC, decided } = state;
  if (highQC.block === digest) state.highQCBlock = node;
  if (block.justify !== highQC) onCertified(hotStuff, parent, block.justify);
  if (highQC.block === digest) onCertified(hotStuff, node, highQC);
  if (decided?.block === digest) onCertified(hotStuff, node, decided);
  return node;
}
