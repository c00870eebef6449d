/** The batches of the newest slot for a wall, as an honest replica sees them. */
import { detailOf } from '#protocols/honeybadger/summary.ts';
import { representativeSeatOf } from '#ui/cluster/model/confirmed-state.ts';
import { batchCell, textCell, type WallTableBuilder } from '#ui/cluster/protocols/wall-table.ts';
import { describeSlotProgress } from './batches.ts';

const outputs = [textCell('left out'), textCell('taken', 'done')] as const;

export const wallTable: WallTableBuilder = ({ seats }) => {
  const observer = representativeSeatOf(
    seats.filter(({ summary, liar }) => summary?.detail && !liar),
  );
  const slot = observer?.summary && detailOf(observer.summary);
  if (!observer || !slot) return null;
  const { proposals } = slot;
  const arrivals = proposals.map(({ isDelivered, digest }) => {
    if (isDelivered) return textCell('arrived', 'done');
    return digest === '' ? null : textCell('on its way', 'open');
  });
  const votes = proposals.map(({ input, output }) => {
    if (output !== null) return outputs[output];
    return input === null ? null : textCell('voting', 'open');
  });
  const contents = proposals.map(({ batch, isSealed, output }) => {
    if (batch) return batchCell(batch, output === 1 ? 'done' : 'open');
    return isSealed ? textCell('encrypted', 'open') : null;
  });
  const names = seats.map(({ name }) => name);
  return {
    title: `Everybody’s batch, as ${observer.name} sees it`,
    facts: [
      { head: 'Its batch', cells: arrivals },
      { head: 'The vote', cells: votes },
      { head: 'Content', cells: contents },
    ],
    note: describeSlotProgress(proposals, names),
  };
};
