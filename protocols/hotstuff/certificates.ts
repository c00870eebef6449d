/** Blocks, the tree that they form, and the certificates that tie it together. */
import {
  type Aggregate,
  isValidBitmap,
  signersInBitmap,
  toBeSignedWithShare,
} from '#protocols/shared/kit/signatures/aggregate.ts';
import { taggedHasher, sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { Writer } from '#protocols/shared/kit/encoding/binary.ts';
import { varintCodec, writeHex } from '#protocols/shared/kit/encoding/binary-blocks.ts';
import type {
  DecisionCertificate as Statements,
  SlotDigest,
  VerificationContext,
} from '#protocols/shared/kit/evidence/evidence.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import { writeBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import {
  toBeSigned,
  isSameStatement,
  type Signed,
} from '#protocols/shared/kit/signatures/signed.ts';
import type {
  Block,
  Certificate,
  CertifyingVotes,
  Checkpoint,
  HotStuffStatement,
  Vote,
} from './messages.ts';
import type { Setting } from './setting.ts';

// The votes in a certificate, in either form: a list, or an aggregate.

type CertificateSetting = Pick<Setting, 'voters' | 'certificates'>;

export function isAggregated(votes: CertifyingVotes): votes is Aggregate<Vote> {
  return !Array.isArray(votes);
}

/** The bodies of a certificate's votes: all equal in a valid certificate, none in the genesis certificate. */
export function voteBodies({ votes }: Pick<Certificate, 'votes'>): readonly Vote[] {
  return isAggregated(votes) ? [votes.body] : votes.map(({ body }) => body);
}

/** The body that all these votes share; `null` if they differ or there are none. */
export function commonVote(votes: CertifyingVotes): Vote | null {
  if (isAggregated(votes)) return votes.body;
  const first = votes[0]?.body;
  if (!first) return null;
  for (const { body } of votes) if (!votesMatch(body, first)) return null;
  return first;
}

/** Whether there are no votes, as in the certificate of genesis. */
export function hasNoVotes(votes: CertifyingVotes): boolean {
  return !isAggregated(votes) && votes.length === 0;
}

/** The replicas that signed a certificate. */
export function signersOf(
  { votes }: Pick<Certificate, 'votes'>,
  { voters }: Pick<Setting, 'voters'>,
): readonly ReplicaId[] {
  return isAggregated(votes)
    ? signersInBitmap(votes.signers, voters)
    : votes.map(({ signer }) => signer);
}

/** The signers of these votes as a bitmap: bit i stands for the i-th voter. */
export function signerBitmap(votes: CertifyingVotes, setting: Pick<Setting, 'voterIndex'>): number {
  return isAggregated(votes) ? votes.signers : bitmapOfSigners(votes, setting);
}

/** The signers as a bitmap (K10). 0 if any signer is not a voter or signed twice: then none of them counts. */
export function bitmapOfSigners(
  statements: readonly Signed[],
  { voterIndex }: Pick<Setting, 'voterIndex'>,
): number {
  let signers = 0;
  for (const { signer } of statements) {
    const index = voterIndex.get(signer);
    if (index === undefined || ((signers >>> index) & 1) === 1) return 0;
    signers |= 1 << index;
  }
  return signers;
}

/** Whether a certificate is a list or an aggregate, as the epoch demands. The host checks only its signatures. */
export function hasConfiguredForm(
  { votes }: Pick<Certificate, 'votes'>,
  { voters, certificates }: CertificateSetting,
): boolean {
  if (isAggregated(votes))
    return certificates === 'aggregate' && isValidBitmap(votes.signers, voters);
  return certificates === 'list';
}

/** Whether a vote has the right form: it must carry a BLS share exactly if certificates are aggregates. */
export function hasValidVoteForm(
  { share }: Signed<Vote>,
  { certificates }: CertificateSetting,
): boolean {
  return (share !== undefined) === (certificates === 'aggregate');
}

/** Prepares `vote` for signing, with a BLS share if certificates are aggregates. */
export function voteToBeSigned(
  self: ReplicaId,
  vote: Vote,
  { certificates }: CertificateSetting,
): Signed<Vote> {
  return certificates === 'aggregate' ? toBeSignedWithShare(self, vote) : toBeSigned(self, vote);
}

// For evidence: what a certificate commits, and whether two contradict each other, read from the votes alone.

export type Votes = Statements<HotStuffStatement>;

/** The commit rule of one variant, in terms of votes alone. */
export interface CommitRule {
  /**
   * How many certificates of consecutive views are needed to commit. 1 if views have phases: the last phase commits.
   */
  readonly chainLength: 1 | 2 | 3;
  /** The view of the block that a quorum of such votes would commit; `null` if they commit nothing. */
  committedView(vote: Vote): number | null;
}

/** Three certified blocks of consecutive views commit the lowest (C6). */
export const threeChainRule: CommitRule = {
  chainLength: 3,
  committedView: ({ view, justifyView, lockView }) =>
    lockView > 0 && justifyView === view - 1 && lockView === view - 2 ? lockView : null,
};

/** Two certified blocks of consecutive views commit the lower one (C10). */
export const twoChainRule: CommitRule = {
  chainLength: 2,
  committedView: ({ view, justifyView }) =>
    justifyView > 0 && justifyView === view - 1 ? justifyView : null,
};

/** The commit certificate commits its own block (Algorithm 2, decide phase). */
export const threePhaseRule: CommitRule = {
  chainLength: 1,
  committedView: ({ phase, view }) => (phase === 'commit' ? view : null),
};

/** Checks that a certificate holds equal votes of a quorum of distinct voters. Returns the defect, or `null` (H2, CI6). */
export function certificateProblem(votes: Votes, { voters }: VerificationContext): string | null {
  const [first] = votes;
  if (first?.body.kind !== 'VOTE') return 'it holds no VOTE';
  const signers = new Set<string>();
  for (const { body, signer } of votes) {
    if (body.kind !== 'VOTE') return 'it holds something other than VOTEs';
    if (!isSameStatement(body, first.body)) return 'its VOTEs are not equal';
    if (!voters.includes(signer)) return 'a signer is not on the roster';
    signers.add(signer);
  }
  const threshold = byzantineQuorum(voters.length);
  return signers.size < threshold ? `${signers.size} signers, and it takes ${threshold}` : null;
}

/**
 * Two certificates conflict if they certify different blocks in one view and phase, or if the later one does not extend
 * the block that the earlier one commits (CI2, CI7).
 */
export function conflictOf(chain: CommitRule, first: Votes, second: Votes): string | null {
  const a = firstVoteOf(first);
  const b = firstVoteOf(second);
  if (!a || !b) return null;
  if (a.view === b.view) {
    return a.phase === b.phase && a.block !== b.block ? `view ${a.view}` : null;
  }
  const [earlier, later] = a.view < b.view ? [a, b] : [b, a];
  const committed = chain.committedView(earlier);
  return committed !== null && later.justifyView < committed ? `view ${committed}` : null;
}

/**
 * The certificates of the executed block and of the blocks above it, up to the first that commits it. If two replicas
 * executed different blocks at one height, a certificate of one contradicts a certificate of the other: say that the
 * earlier commit is of view c. Then the other branch has a different block of view c, or it skips view c.
 */
export function commitProofOf(
  chain: CommitRule,
  certificates: readonly Votes[],
  { digest }: SlotDigest,
): readonly Votes[] {
  const decision: Votes[] = [];
  let frontier = certificates.filter((votes) => firstVoteOf(votes)?.block === digest);
  const executedView = frontier[0] && firstVoteOf(frontier[0])?.view;
  if (executedView === undefined) return [];
  while (frontier.length > 0) {
    decision.push(...frontier);
    const bodies = frontier.flatMap((votes) => firstVoteOf(votes) ?? []);
    if (bodies.some((vote) => (chain.committedView(vote) ?? 0) >= executedView)) break;
    const views = new Set(bodies.map(({ view }) => view));
    frontier = certificates.filter((votes) => {
      return views.has(firstVoteOf(votes)?.justifyView ?? 0) && !decision.includes(votes);
    });
  }
  return decision;
}

/** A key that is equal for all votes that can form one certificate. */
export function tallyKey({ phase, view, block, justifyView, lockView }: Vote): string {
  return `${phase} ${view} ${block} ${justifyView} ${lockView}`;
}

/** Whether both votes have the same key ({@link tallyKey}). */
export function votesMatch(a: Vote, b: Vote): boolean {
  if (a.phase !== b.phase || a.view !== b.view || a.block !== b.block) return false;
  return a.justifyView === b.justifyView && a.lockView === b.lockView;
}

/** The body of a certificate's first statement; `null` if that statement is not a vote. */
export function firstVoteOf([first]: Votes): Vote | null {
  return first?.body.kind === 'VOTE' ? first.body : null;
}

type Roster = Pick<Setting, 'voterIndex'>;

/**
 * Hashes a block, without the signatures of its requests and of its certificate (C1). The digest covers the roster
 * indices of the certificate's signers, because leader election by reputation depends on them.
 */
export function digestOf(block: Block, roster: Roster): string {
  const { checkpoint } = block;
  if (!isSameCheckpoint(checkpoint, cachedHasher.checkpoint))
    cachedHasher = blockHasherFor(checkpoint);
  return cachedHasher.digestOf(block, roster);
}

/** Caches the hashed prefix of the digest. The prefix holds the checkpoint, which hundreds of blocks share. */
let cachedHasher = blockHasherFor(null);

function blockHasherFor(checkpoint: Checkpoint | null) {
  const label = checkpoint ? `${checkpoint.height} ${checkpoint.digest}` : 'none';
  return { checkpoint, digestOf: taggedHasher(`synod/hotstuff/block/6 ${label}`, writeBlock) };
}

function isSameCheckpoint(a: Checkpoint | null, b: Checkpoint | null): boolean {
  return a === b || (a?.height === b?.height && a?.digest === b?.digest);
}

function writeBlock(out: Writer, block: Block, roster: Roster): void {
  const { view, height, proposer, justify, batch, skipped = [] } = block;
  varintCodec.write(out, view);
  varintCodec.write(out, height);
  writeVoter(out, proposer, roster);
  varintCodec.write(out, justify.view);
  writeHex(out, justify.block);
  varintCodec.write(out, signerBitmap(justify.votes, roster));
  writeBatch(out, batch);
  for (const turn of skipped) {
    varintCodec.write(out, turn.view);
    writeVoter(out, turn.leader, roster);
  }
}

/** A replica that is not on the roster is encoded as 0. Nobody votes for a block that names one. */
function writeVoter(out: Writer, id: ReplicaId, { voterIndex }: Roster): void {
  varintCodec.write(out, 1 + (voterIndex.get(id) ?? -1));
}

/** The block of view 0, which nobody proposed. */
export const genesisDigest = sha256Hex('synod/hotstuff/genesis/1');

/** The certificate of the genesis block. It is the only valid certificate without votes (H2). */
export const genesisCertificate: Certificate = {
  phase: 'generic',
  view: 0,
  block: genesisDigest,
  votes: [],
};

// A node of the block tree. The tree holds a block only with all its ancestors back to a committed block (C12).

export interface Node {
  readonly digest: string;
  readonly view: number;
  readonly height: number;
  /** The block's content; `null` for the genesis, and for a node that was restored from a snapshot. */
  readonly block: Block | null;
  /** The parent node; `null` for the root, the lowest block that is kept. */
  parent: Node | null;
  /** View of the block's certificate; 0 for genesis. */
  readonly justifyView: number;
  /** This block proves that its branch is committed up to this height. */
  readonly committedHeight: number;
  /** Height of the last block up to here that has commands; 0 for none. */
  readonly commandHeight: number;
  /** Set if the block arrived in a signed proposal, and was not fetched. It is kept for the screens. */
  isFromProposal?: true;
}

export const genesisNode: Node = {
  digest: genesisDigest,
  view: 0,
  height: 0,
  block: null,
  parent: null,
  justifyView: 0,
  committedHeight: 0,
  commandHeight: 0,
};

/** The node of `block` on `parent`. `committed` is the block that the parent's certificate commits, `null` if none. */
export function nodeOf(
  block: Block,
  digest: string,
  { parent, committed }: { readonly parent: Node; readonly committed: Node | null },
): Node {
  const { view, height, justify, batch } = block;
  return {
    digest,
    view,
    height,
    block,
    parent,
    justifyView: justify.view,
    committedHeight: Math.max(parent.committedHeight, committed?.height ?? 0),
    commandHeight: batch.length > 0 ? height : parent.commandHeight,
  };
}

/** The ancestor of `node` at `height`, itself included; `null` if it is not kept. */
export function ancestorAt(node: Node, height: number): Node | null {
  let cursor: Node | null = node;
  while (cursor && cursor.height > height) cursor = cursor.parent;
  return cursor?.height === height ? cursor : null;
}

/** The nodes above `ancestor` up to `node`, ascending; `null` if it is no ancestor. */
export function pathFrom(ancestor: Node, node: Node): Node[] | null {
  const path: Node[] = [];
  let cursor: Node | null = node;
  for (; cursor && cursor.height > ancestor.height; cursor = cursor.parent) path.push(cursor);
  return cursor === ancestor ? path.reverse() : null;
}
