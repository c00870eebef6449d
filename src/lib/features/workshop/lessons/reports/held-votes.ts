/**
 * Reads a replica's lock, and the votes that it holds for its first log slot, from the `detail` of its summary.
 * Pictures use these to show a liar's messages as the victims received them, never as the liar reports them.
 */
import { detailOf as coinDetailOf } from '#protocols/commoncoin/summary.ts';
import { orderName } from '#protocols/generals/events.ts';
import { generalsOn } from '#protocols/generals/rules.ts';
import { detailOf as generalsDetailOf } from '#protocols/generals/summary.ts';
import { treeOf } from '#protocols/hotstuff/summary.ts';
import { detailOf as pbftDetailOf } from '#protocols/pbft/summary.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { shortCommand } from '#protocols/shared/contract/service/command-text.ts';
import type { BatchSummary, ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { detailOf as tendermintDetailOf, voteMarks } from '#protocols/tendermint/summary.ts';

/**
 * A group of votes for the same value in one round. Depending on the protocol, the votes are generals' orders, PBFT
 * commits, a HotStuff certificate, Tendermint prevotes, or coin shares.
 */
export interface HeldVotes {
  /** The round of the votes; in PBFT and HotStuff, the view. */
  readonly round: number;
  /** The value voted for: a general's order, or the first command of a batch. Empty in a vote for nil. */
  readonly value: string;
  /** The senders, as indexes into the list of voters. */
  readonly from: readonly number[];
}

export interface VotingState {
  /** The votes that the replica holds, grouped by round and value, oldest first. */
  readonly heldVotes: readonly HeldVotes[];
  readonly lock: Omit<HeldVotes, 'from'> | null;
}

const noVotes: VotingState = { heldVotes: [], lock: null };
const firstCommandOf = (batch: BatchSummary | null | undefined): string =>
  batch?.command ? shortCommand(batch.command) : '';

function ordersOf(summary: ReplicaSummary): VotingState {
  const heldVotes = generalsDetailOf(summary).heard.flatMap(({ path, order }) =>
    order === null || path === ''
      ? []
      : { round: path.length, value: orderName(order), from: generalsOn(path).slice(-1) },
  );
  return { heldVotes, lock: null };
}

function commitsOf(summary: ReplicaSummary): VotingState {
  const slot = pbftDetailOf(summary)?.slots.find(({ n }) => n === 1);
  if (!slot) return noVotes;
  const commits = {
    round: slot.view,
    value: firstCommandOf(slot.batch),
    from: slot.commits.counted,
  };
  return { heldVotes: [commits], lock: null };
}

function certificatesOf(summary: ReplicaSummary): VotingState {
  const tree = treeOf(summary);
  if (!tree) return noVotes;
  const heldVotes = tree.blocks.flatMap(({ height, view, batch, certificate }) =>
    height === 1 && certificate
      ? { round: view, value: firstCommandOf(batch), from: certificate.signers }
      : [],
  );
  const locked = tree.blocks.find(({ digest }) => digest === tree.lock.block);
  const lock = locked ? { round: locked.view, value: firstCommandOf(locked.batch) } : null;
  return { heldVotes, lock };
}

function prevotesOf(summary: ReplicaSummary): VotingState {
  const height = tendermintDetailOf(summary)?.heights.find(({ n }) => n === 1);
  if (!height) return noVotes;
  const { rounds, values, locked } = height;
  const valueOf = (letter: string): string =>
    firstCommandOf(values.find((one) => one.letter === letter)?.batch);
  const heldVotes = rounds.flatMap(({ round, prevotes }) =>
    [...new Set(prevotes)]
      .filter((letter) => letter === voteMarks.nil || valueOf(letter) !== '')
      .map((letter) => ({
        round,
        value: valueOf(letter),
        from: [...prevotes].flatMap((one, place) => (one === letter ? place : [])),
      })),
  );
  return { heldVotes, lock: locked && { round: locked.round, value: valueOf(locked.value) } };
}

function sharesOf(summary: ReplicaSummary): VotingState {
  const heldVotes = (coinDetailOf(summary)?.rounds ?? []).map(({ round, shares }) => ({
    round,
    value: '',
    from: summary.configuration.voters.flatMap((id, place) => (shares.includes(id) ? place : [])),
  }));
  return { heldVotes, lock: null };
}

const readers: Partial<Record<RoomProtocolName, (summary: ReplicaSummary) => VotingState>> = {
  commoncoin: sharesOf,
  generals: ordersOf,
  hotstuff: certificatesOf,
  pbft: commitsOf,
  tendermint: prevotesOf,
};

/** The votes and the lock of a replica; empty for a protocol whose votes no lesson shows. */
export const votingStateOf = (protocol: RoomProtocolName, summary: ReplicaSummary): VotingState =>
  readers[protocol]?.(summary) ?? noVotes;
