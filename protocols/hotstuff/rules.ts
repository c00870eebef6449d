/**
 * The rules that all variants of HotStuff share, as pure functions: what a certificate proves, who may propose what, and
 * when a view ends. H numbers are those of basic HotStuff, C numbers those of chained HotStuff in this folder's README.
 * What a replica votes for, locks and commits is in `chained.ts`, `jolteon.ts` and `basic.ts`.
 */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { supersedesView } from '#protocols/shared/kit/far-views.ts';
import {
  commonVote,
  hasValidVoteForm,
  hasNoVotes,
  hasConfiguredForm,
  bitmapOfSigners,
  signerBitmap,
  signersOf,
  votesMatch,
  genesisDigest,
  ancestorAt,
  type Node,
} from './certificates.ts';
import {
  stateDigest,
  quorumOf,
  type Setting,
  viewsPerRound,
  viewsPerTurn,
  weakQuorumOf,
} from './setting.ts';
import type { ProposalRefusal } from './events.ts';
import {
  type Block,
  type Certificate,
  type Checkpoint,
  type FailedTurn,
  highQCViewOf,
  type Phase,
  type Proposal,
  type Timeout,
  type TimeoutCertificate,
  type Vote,
} from './messages.ts';
import type { HotStuffState } from './state.ts';

/** A block that a replica is locked on. */
export interface LockedBlock {
  readonly view: number;
  readonly block: string;
}

/** Two heights of a block's branch: its last block with commands, and its last block that is proven committed. */
export type BranchHeights = Pick<Node, 'commandHeight' | 'committedHeight'>;

/** The rules in which the variants of HotStuff differ. */
export interface VariantRules {
  /** The voting phases, in order. A block's `justify` is a certificate of the first phase. */
  readonly phases: readonly [Phase, ...Phase[]];
  /** Whether to vote for `node`, whose proposal showed `tc`. The view is the current one and its leader proposed it. */
  mayVote(node: Node, tc: TimeoutCertificate | null, state: HotStuffState): boolean;
  /** The block that becomes locked when `certified` gets a certificate of `phase`; `null` if none does. */
  lockedBy(certified: Node, phase: Phase): LockedBlock | null;
  /** The block that commits, with its ancestors, when `certified` gets a certificate of `phase`; `null` if none does. */
  committedBy(certified: Node, phase: Phase): Node | null;
  /** Whether the leader has received enough NEW-VIEW messages to propose in the current view. */
  mayPropose(state: HotStuffState): boolean;
  /** The height that every replica has executed once it accepts a block on `head` from a leader in this state. */
  provenCommittedHeight(head: Node, state: HotStuffState): number;
  /** Whether a block on `head` is needed although no command waits. */
  needsEmptyBlock(head: BranchHeights, state: HotStuffState): boolean;
}

export type SharedRules = typeof import('./rules.ts');
export type Rules = SharedRules & VariantRules;

// ── Certificates ────────────────────────────────────────────────────────────────────────────────────────────────────

/** The highest view of a valid certificate, so that view + 1 cannot overflow. Reaching it takes more than f liars (K7). */
const viewMax = limits.integerMax - 1;

/**
 * Whether a quorum of distinct members voted for this block in this view (H2, CI6). The host verifies the
 * signatures. The genesis certificate has no votes, and is valid only for the genesis block.
 */
export function isCertificate(qc: Certificate, setting: Setting): boolean {
  const { phase, view, block, votes } = qc;
  if (view === 0) return phase === 'generic' && block === genesisDigest && hasNoVotes(votes);
  if (view > viewMax || !hasConfiguredForm(qc, setting)) return false;
  const vote = commonVote(votes);
  if (vote?.phase !== phase || vote.view !== view || vote.block !== block) return false;
  return isQuorum(signerBitmap(votes, setting), setting);
}

/**
 * The view that a quorum of timeouts ends, or `null` (C20). All must be of that one view, and with them must come a
 * certificate as high as any that they name: without it, a replica that adopts the view could not prove it to others.
 */
export function viewEndedBy(
  tc: TimeoutCertificate,
  { view: highView }: Certificate,
  setting: Setting,
): number | null {
  const view = tc[0]?.body.view;
  if (view === undefined || view > viewMax) return null;
  if (!isQuorum(bitmapOfSigners(tc, setting), setting)) return null;
  return tc.every(({ body }) => body.view === view && body.highView <= highView) ? view : null;
}

/** A timeout counts only if it comes with a certificate at least as high as the one that it names (C23). */
export function mayCountTimeout({ body }: Signed<Timeout>, highQC: Certificate): boolean {
  return body.highView <= highQC.view && body.highView <= body.view;
}

/** Whether a bitmap of signers has a quorum. A bitmap cannot count a signer twice (K10). */
function isQuorum(signers: number, setting: Setting): boolean {
  let count = 0;
  for (let rest = signers; rest !== 0; rest &= rest - 1) count++;
  return count >= quorumOf(setting);
}

/** The votes that make a certificate with `vote`, in the order of the voters; `null` while they are too few. */
export function quorumMatching(
  { body: vote }: Signed<Vote>,
  votes: ReadonlyMap<ReplicaId, Signed<Vote>>,
  setting: Setting,
): readonly Signed<Vote>[] | null {
  const quorum = quorumOf(setting);
  let count = 0;
  for (const { body } of votes.values()) if (votesMatch(body, vote)) count++;
  if (count < quorum) return null;
  const matching: Signed<Vote>[] = [];
  for (const id of setting.voters) {
    const other = votes.get(id);
    if (other && votesMatch(other.body, vote)) matching.push(other);
  }
  return matching.slice(0, quorum);
}

/**
 * A replica keeps one timeout of each voter: the first one of the voter's highest view (K10, K11). An honest timeout comes
 * with the proof that its view has begun (C23). So one above the current view is false, and gives way to one for it.
 */
export function replacesTimeout(
  { body }: Signed<Timeout>,
  existing: Signed<Timeout> | undefined,
  currentView: number,
): boolean {
  if (existing === undefined || body.view > existing.body.view) return true;
  return body.view === currentView && existing.body.view > currentView;
}

/** A replica keeps one vote of each voter: the first of its highest view and phase, unless that is far ahead (K10, K11). */
export function replacesVote(
  { body }: Signed<Vote>,
  existing: Signed<Vote> | undefined,
  currentView: number,
): boolean {
  if (existing === undefined || supersedesView(body.view, existing.body.view, currentView))
    return true;
  return body.view === existing.body.view && isLaterPhase(body.phase, existing.body.phase);
}

/** Whether the vote can still complete a new certificate. In a chain, votes of earlier views can too (C27). */
export function mayCountVote(vote: Signed<Vote>, state: HotStuffState): boolean {
  const { signer } = vote;
  const { phase, view } = vote.body;
  if (!state.setting.voters.includes(signer) || state.badShareSigners.has(signer)) return false;
  if (!hasValidVoteForm(vote, state.setting)) return false;
  return phase === 'generic' ? view > state.highQC.view : view >= state.view;
}

// ── Phases ──────────────────────────────────────────────────────────────────────────────────────────────────────────

/** All phases, in the order in which a view passes through them. */
const phaseOrder: readonly Phase[] = ['generic', 'prepare', 'pre-commit', 'commit'];

/** Whether `phase` comes after `other` within one view (Algorithm 2). */
export function isLaterPhase(phase: Phase, other: Phase): boolean {
  return phaseOrder.indexOf(phase) > phaseOrder.indexOf(other);
}

/** In a view, a replica votes once in each phase, in order, and never after its timeout (H1, C9). */
export function mayVoteNext(phase: Phase, { view, lastVote, lastTimeout }: HotStuffState): boolean {
  if (lastTimeout?.view === view) return false;
  return lastVote === null || lastVote.view < view || isLaterPhase(phase, lastVote.phase);
}

/** A view ends with its only certificate or, in basic HotStuff, with its commit certificate (C20, H6). */
export function endsView({ phase }: Certificate): boolean {
  return phase === 'generic' || phase === 'commit';
}

/** The leader that counts a vote for `node`: in the chained variants, that of the next view (C27). */
export function collectorOf({ phase, view }: Vote, node: Node | null, setting: Setting): ReplicaId {
  if (phase === 'generic') return leaderOf(view + 1, node, setting);
  return leaderOf(view, node?.parent ?? null, setting);
}

// ── Proposals ───────────────────────────────────────────────────────────────────────────────────────────────────────

/** The proof, sent with a block, that the previous view has ended. */
export interface ViewEndProof {
  readonly tc: TimeoutCertificate | null;
  readonly decided: Certificate | null;
}

/**
 * Checks that the signature covers the block and its proofs, that the certificate is valid, and that this certificate
 * or a TC has ended the previous view (C8, E12). Returns the first condition that fails, or `null`.
 */
export function reasonToRefuseProposal(
  { body }: Signed<Proposal>,
  { block, digest }: { readonly block: Block; readonly digest: string },
  { tc, decided }: ViewEndProof,
  { setting }: HotStuffState,
): ProposalRefusal | null {
  const { view } = body;
  const matchesBlock = body.block === digest && view === block.view;
  const matchesProof =
    body.justifyView === block.justify.view && body.highView === highQCViewOf(tc);
  if (!matchesBlock || !matchesProof || block.justify.view >= view) return 'other-block';
  if (!isCertificate(block.justify, setting)) return 'no-certificate';
  const endingQC = endsView(block.justify) ? block.justify : decided;
  const isEndedByCertificate =
    endingQC?.view === view - 1 &&
    endsView(endingQC) &&
    (endingQC === block.justify || isCertificate(endingQC, setting));
  // A liar could otherwise show a decision, and choose an old parent that makes it the leader (C28, C35).
  const isLeaderFixed = setting.rotation.type === 'round-robin' && !setting.skipsFailedLeaders;
  const mayUseParent = isLeaderFixed || block.justify.view === view - 1;
  if (isEndedByCertificate && mayUseParent) return null;
  const isEndedByTimeouts = tc !== null && viewEndedBy(tc, block.justify, setting) === view - 1;
  return isEndedByTimeouts ? null : 'unproven-view';
}

/** A block must be the child of the block that it certifies, and the leader of its view must have proposed it (H1, C1). */
export function mayExtend(parent: Node, block: Block, setting: Setting): boolean {
  if (block.justify.block !== parent.digest || block.justify.view !== parent.view) return false;
  if (block.height !== parent.height + 1 || block.view <= parent.view) return false;
  return block.proposer === leaderOf(block.view, parent, setting);
}

/** A replica votes only in its current view, once, and never after its timeout (C3, C9). */
export function isVotingOpen(
  view: number,
  { view: current, lastVotedView }: HotStuffState,
): boolean {
  return view === current && view > lastVotedView;
}

/**
 * safeNode (Algorithm 1; C3): the block extends the locked one (safety), or its certificate is newer than the lock
 * (liveness). It compares views, not heights, because a chain may skip views.
 */
export function safeNode(node: Node, lock: LockedBlock): boolean {
  return node.justifyView > lock.view || extendsLock(node, lock);
}

function extendsLock(node: Node, lock: LockedBlock): boolean {
  let cursor: Node | null = node;
  while (cursor && cursor.view > lock.view) cursor = cursor.parent;
  return cursor?.digest === lock.block;
}

// ── Views ───────────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * If f + 1 replicas timed out in this view, one is honest, so this replica joins them: Bracha's amplification (C22).
 * Timeouts of later views do not count: an honest one has already brought this replica to its view (C23).
 */
export function mustJoinTimeout({ timeouts, view, setting }: HotStuffState): boolean {
  return countTimeouts(view, timeouts) >= weakQuorumOf(setting);
}

/** The certificate that a quorum of timeouts for `view` makes, or `null` (C20). */
export function timeoutQuorum(
  view: number,
  { timeouts, setting }: HotStuffState,
): TimeoutCertificate | null {
  const quorum = quorumOf(setting);
  if (countTimeouts(view, timeouts) < quorum) return null;
  return [...timeouts.values()].filter(({ body }) => body.view === view).slice(0, quorum);
}

/** Counts the timeouts for `view`. It runs after every step, so it allocates nothing. */
function countTimeouts(view: number, timeouts: ReadonlyMap<ReplicaId, Signed<Timeout>>): number {
  let count = 0;
  for (const { body } of timeouts.values()) if (body.view === view) count++;
  return count;
}

/**
 * The backoff factor of the view timeout (C25). Each of f crashed leaders fails its own views, and the view whose votes
 * it should count. The timeout doubles only after more failed views than crashes can explain.
 */
export function backoffFactor({ failedViewCount, setting }: HotStuffState): number {
  const { rotation, voters } = setting;
  const viewsPerDoubling = faultsTolerated(voters.length) * (viewsPerTurn(rotation) + 1) + 1;
  return 2 ** Math.min(Math.floor(failedViewCount / viewsPerDoubling), timerDoublingsMax);
}

/** Caps the backoff, so that an attacker cannot slow a cluster down for ever. So liveness needs a known bound (C25). */
const timerDoublingsMax = 5;

/** The count of failed views after a commit. A commit resets the backoff, while a new view does not (C25). */
export function failuresAfterCommit(_state: HotStuffState): number {
  return 0;
}

// ── Execution ───────────────────────────────────────────────────────────────────────────────────────────────────────

/** A request that was executed is answered again, and not executed again (C17). */
export function execute(service: Service, request: ClientRequest, index: number): RequestOutcome {
  return service.execute(request, index);
}

// Leader election: a function of the view and of the certified chain (C28, C35).

/**
 * - `round-robin`: each replica leads `views` views in a row
 * - `reputation`: each leads one view, but the rotation skips replicas that did not sign recently
 */
export type LeaderRotation =
  | { readonly type: 'round-robin'; readonly views: number }
  | { readonly type: 'reputation' };

type LeaderSetting = Pick<Setting, 'voters' | 'rotation' | 'pacemaker'>;

/** The leader of `view`, if its block extends `parent`. Without a parent, this is the leader by round robin. */
export function leaderOf(view: number, parent: Node | null, setting: LeaderSetting): ReplicaId {
  const { voters, rotation } = setting;
  const inTurn = voters[Math.floor(view / viewsPerTurn(rotation)) % voters.length] as ReplicaId;
  if (!parent) return inTurn;
  if (rotation.type === 'reputation') return reputableLeader(view, parent, setting) ?? inTurn;
  if (!isSkipped(inTurn, parent)) return inTurn;
  // While nothing commits, every other period skips nobody. So liars cannot prevent what the round robin would commit.
  if (periodsWithoutProgress(view, parent, setting) % 2 === 1) return inTurn;
  return votersAfter(inTurn, setting).find((id) => !isSkipped(id, parent)) ?? inTurn;
}

/** Whether some chain could make `signer` the leader of this proposal. No honest replica signs any other (E13). */
export function mayLead(
  signer: ReplicaId,
  { view, standsInFor }: Proposal,
  setting: Setting,
): boolean {
  const inTurn = leaderOf(view, null, setting);
  if (setting.rotation.type === 'reputation' || signer === inTurn) return true;
  const standIns = votersAfter(inTurn, setting).slice(0, skippedMax(setting));
  return standsInFor === inTurn && standIns.includes(signer);
}

/** All voters in the order of the ring, from the one after `id` on. */
function votersAfter(id: ReplicaId, { voters }: LeaderSetting): ReplicaId[] {
  const next = voters.indexOf(id) + 1;
  return [...voters.slice(next), ...voters.slice(0, next)];
}

/**
 * How many periods of two rounds have passed before `view` since the last commit that `parent` proves. Basic HotStuff
 * needs only one good view, so there they count from `parent`.
 */
function periodsWithoutProgress(view: number, parent: Node, setting: LeaderSetting): number {
  const isChained = parent.block?.justify.phase === 'generic';
  const lastProgress = isChained ? ancestorAt(parent, parent.committedHeight) : parent;
  if (!lastProgress) return Infinity;
  return Math.floor((view - lastProgress.view - 1) / (2 * viewsPerRound(setting)));
}

/**
 * Leader reputation, after Carousel (Cohen et al., FC 2022). The candidates signed the certificate in `parent`. The
 * last f proposers are left out, so that liars cannot pass the lead among themselves. The first candidate after the
 * parent's proposer leads, and each failed view moves on by one. Skipped candidates come last (C35). `null` if round
 * robin must choose.
 */
function reputableLeader(view: number, parent: Node, setting: LeaderSetting): ReplicaId | null {
  const { voters } = setting;
  const { block } = parent;
  if (!block || block.justify.view === 0) return null;
  // Liars choose the signers in their own blocks, so they could prevent the consecutive views that a commit needs.
  if (periodsWithoutProgress(view, parent, setting) > 0) return null;

  const hasLongTurns = block.justify.phase === 'generic' && setting.pacemaker === 'linear';
  if (hasLongTurns && view === parent.view + 1 && isAroundRest(parent)) return block.proposer;

  const signers = signersOf(block.justify, setting);
  const recentProposers = lastProposers(parent, faultsTolerated(voters.length), hasLongTurns);
  const candidates = votersAfter(block.proposer, setting)
    .filter((id) => signers.includes(id) && !recentProposers.includes(id))
    .sort((a, b) => Number(isSkipped(a, parent)) - Number(isSkipped(b, parent)));
  return candidates[(view - parent.view - 1) % candidates.length] ?? null;
}

/**
 * Whether `node` is the last block before a rest, or its child. Their proposer leads once more, because the signers of
 * their certificates may have left during the rest. Its next block shows who is here now (C34).
 */
function isAroundRest(node: Node): boolean {
  return beginsRest(node) || (node.parent !== null && beginsRest(node.parent));
}

/** Only the first block that proves all commands committed begins a rest. So more empty blocks win a liar no view. */
function beginsRest(node: Node): boolean {
  const isSettled = ({ commandHeight, committedHeight }: Node): boolean =>
    commandHeight <= committedHeight;
  return isSettled(node) && node.parent !== null && !isSettled(node.parent);
}

/**
 * The proposers of `tip` and of the blocks below it: `count` of them, as far as the blocks are kept. With
 * `hasLongTurns`, the blocks of one proposer in a row count once.
 */
function lastProposers(tip: Node, count: number, hasLongTurns: boolean): ReplicaId[] {
  const proposers: ReplicaId[] = [];
  for (let node: Node | null = tip; node?.block && proposers.length < count; node = node.parent) {
    const { proposer } = node.block;
    if (!hasLongTurns || proposer !== proposers.at(-1)) proposers.push(proposer);
  }
  return proposers;
}

// Failed leaders (C35). Each block lists those that the views on it skip, so all that have the block agree on them.

/** Whether the views on `parent` skip this replica. */
function isSkipped(id: ReplicaId, { block }: Node): boolean {
  return block?.skipped?.some(({ leader }) => leader === id) ?? false;
}

/** The most leaders that a block skips: as many as a quorum can spare. */
function skippedMax(setting: Setting): number {
  return setting.skipsFailedLeaders ? setting.voters.length - quorumOf(setting) : 0;
}

/** With reputation, a failed leader is skipped for so many rounds. Votes cannot end that, since a liar may vote too. */
const roundsSkipped = 2;

/**
 * The turns that a block of `view` on `parent` may list: those that the parent lists, and then those of the views
 * between the two, the latest first. Each leader appears once.
 */
function failedTurnsBefore(view: number, parent: Node, setting: Setting): FailedTurn[] {
  if (!setting.skipsFailedLeaders) return [];
  const round = viewsPerRound(setting);
  const turns = (parent.block?.skipped ?? []).filter(
    (turn) => setting.rotation.type === 'round-robin' || view - turn.view <= roundsSkipped * round,
  );
  for (let failed = view - 1; failed > parent.view && failed >= view - round; failed--) {
    const leader = leaderOf(failed, parent, setting);
    if (!turns.some((turn) => turn.leader === leader)) turns.push({ view: failed, leader });
  }
  return turns;
}

/** The turns that this replica's block on `parent` lists. By round robin, it leaves out each leader that is back. */
export function turnsToSkip(parent: Node, state: HotStuffState): FailedTurn[] {
  const { self, setting, peerViews, timeouts } = state;
  const isBack = ({ view, leader }: FailedTurn): boolean =>
    leader === self ||
    (peerViews.get(leader) ?? 0) > view ||
    (timeouts.get(leader)?.body.view ?? 0) >= view;
  return failedTurnsBefore(state.view, parent, setting)
    .filter((turn) => setting.rotation.type === 'reputation' || !isBack(turn))
    .slice(0, skippedMax(setting));
}

/**
 * A block skips only leaders whose views have failed. By round robin, its proposer may leave out any of them. With
 * reputation it may not, or liars would give each other their turns back.
 */
export function maySkip(parent: Node, { view, skipped = [] }: Block, setting: Setting): boolean {
  const failed = failedTurnsBefore(view, parent, setting);
  const due = setting.rotation.type === 'reputation' ? failed.slice(0, skippedMax(setting)) : null;
  if (skipped.length > skippedMax(setting) || (due && skipped.length < due.length)) return false;
  const listed = (due ?? failed).filter((turn) =>
    skipped.some((one) => one.view === turn.view && one.leader === turn.leader),
  );
  return listed.length === skipped.length;
}

// The rules of checkpoints, state transfer and pruning (C14, C15).

/** A vote vouches for the checkpoint that the block names, so the voter must have the same one (C15). */
export function mayVouchFor({ block }: Node, { checkpointDigests }: HotStuffState): boolean {
  const claimed = block?.checkpoint;
  return !claimed || checkpointDigests.get(claimed.height) === claimed.digest;
}

/** Whether the checkpoint's digest is that of these chunks (C15). */
export function matchesCheckpoint(
  chunkDigests: readonly string[],
  { digest }: Pick<Checkpoint, 'digest'>,
): boolean {
  return stateDigest(chunkDigests) === digest;
}

export { isValidChunk } from '#protocols/shared/kit/certified-state.ts';

/**
 * The lowest height that is not pruned (C14). It is one checkpoint interval below the stable checkpoint, so that a
 * replica that lags a little needs no state transfer. Blocks above a state that peers are fetching stay too.
 */
export function lowestKeptHeight({
  stableCheckpoint,
  offeredCheckpoint,
  setting,
}: HotStuffState): number {
  const height = (stableCheckpoint?.height ?? 0) - setting.checkpointEvery;
  return Math.max(0, Math.min(height, offeredCheckpoint?.height ?? height));
}
