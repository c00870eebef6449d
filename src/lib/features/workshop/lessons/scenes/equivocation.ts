/** The picture of a leader's equivocation, drawn as on the ring of a room. */
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import type { SceneTally } from '#runtime/hall/cluster-scene.ts';
import type { ObservedCluster } from '../lesson.ts';
import { unknownStringPlaceholder } from '../reports/replica-report.ts';
import { tallyPanel } from './charts.ts';
import {
  formatLogEntry,
  markedCell,
  textCell,
  valueCell,
  type StepPicture,
} from './step-picture.ts';

/** The most seats for which proposals are drawn as labelled arrows. With more, the picture would be too small. */
const arrowSeatsMax = 5;

/** The first proposal that each other replica reports to have received from the leader L. */
const toldBy = ({ all, L }: ObservedCluster) =>
  all
    .filter((one) => one !== L && !['', unknownStringPlaceholder].includes(one.firstEntry))
    .map((to) => ({ to, proposal: formatLogEntry(to.firstEntry) }));

/** The distinct proposals of L, sorted. Their counts are hidden, since they would help to find a secret liar. */
export const firstProposalsOf = (observed: ObservedCluster): readonly string[] =>
  [...new Set(toldBy(observed).map(({ proposal }) => proposal))].sort();

const signedCell = (proposal: string) => ({ ...valueCell(proposal), note: 'signed: {L}' });

/** Draws an arrow from the leader L to each replica with the proposal it received, and lists the signed proposals. */
export function equivocationPicture(observed: ObservedCluster): StepPicture {
  const told = toldBy(observed);
  const rows = firstProposalsOf(observed).map((proposal) => ({
    label: '',
    cells: [markedCell(signedCell(proposal))],
  }));
  return {
    hasWaits: false,
    panels: [tallyPanel('Proposed for slot 1', rows)],
    ...(observed.seats > arrowSeatsMax
      ? { facts: told.map(({ to, proposal }) => ({ of: to, cell: valueCell(proposal) })) }
      : { arrows: told.map(({ to, proposal }) => [observed.L, to, signedCell(proposal)]) }),
  };
}

/** The votes that each proposal can get: that of the leader L, and those of the replicas that got it (PBFT §4.2). */
export function votesForProposals(observed: ObservedCluster): SceneTally {
  const needed = byzantineQuorum(observed.seats);
  const rows = firstProposalsOf(observed).map((proposal) => {
    const told = toldBy(observed).filter((one) => one.proposal === proposal);
    const votes = [observed.L, ...told.map(({ to }) => to)].map(({ name }) => ({
      ...valueCell(proposal),
      note: name,
    }));
    return {
      label: '',
      cells: Array.from(
        { length: Math.max(needed, votes.length) },
        (_, i) => votes[i] ?? textCell('no vote', 'missing'),
      ),
      quorum: { count: needed, label: `quorum: ${needed} votes` },
    };
  });
  return tallyPanel('Votes for slot 1', rows);
}
