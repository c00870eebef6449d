/** Why a slot of PBFT is not committed after its primary has proposed two batches. */
import { slotLabel } from '#protocols/pbft/evidence.ts';
import { detailOf, type VotesSummary } from '#protocols/pbft/summary.ts';
import { wordsForBatch } from '#ui/cluster/lies/told/lie-versions.ts';
import type { WaitingSlotFinder } from '#ui/cluster/protocols/protocol-ui.ts';

const countOf = ({ counted, late }: VotesSummary): number => counted.length + late.length;

/**
 * Lists each backup's vote counts for the slot in which the primary equivocated. Returns `null` once a backup has
 * executed the slot, or all have left its view.
 */
export const pbftWaitingSlotOf: WaitingSlotFinder = ({ accused, statements }, seats) => {
  const subject = statements[0]?.subject;
  if (subject?.act !== 'proposal') return null;
  const held = seats.flatMap(({ id, name, summary }) => {
    const detail = id === accused ? null : summary && detailOf(summary);
    const slot = detail?.slots.find((one) => slotLabel(one) === subject.place);
    return detail && slot?.prePrepared ? { id, name, slot, quorum: detail.quorum } : [];
  });
  const [first] = held;
  if (!first || held.some(({ slot }) => slot.executed)) return null;
  const { quorum } = first;
  return {
    name: `slot ${first.slot.n}`,
    quorum,
    phases: ['prepares', 'commits'],
    rows: held.map(({ id, name, slot }) => ({
      id,
      name,
      accepted: wordsForBatch(slot.batch),
      votes: [countOf(slot.prepares) + 1, countOf(slot.commits)],
    })),
    note: `The proposal counts as a prepare. No version has ${quorum} commits, so the slot waits for the next primary.`,
  };
};
