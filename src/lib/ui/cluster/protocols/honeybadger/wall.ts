/** HoneyBadger's table for the wall: the batches of the newest slot, as an honest replica sees them. */
import { detailOf } from '#protocols/honeybadger/summary.ts';
import { representativeSeatOf } from '#ui/cluster/model/confirmed-state.ts';
import {
  wallBatchCell,
  wallTextCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';
import { describeSlotProgress } from './batches.ts';

const outputs = [wallTextCell('left out'), wallTextCell('taken', 'done')] as const;

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const observer = representativeSeatOf(
    seats.filter(({ summary, liar }) => summary?.detail && !liar),
  );
  const slot = observer?.summary && detailOf(observer.summary);
  if (!observer || !slot) return null;
  const { proposals } = slot;
  const arrivals = proposals.map(({ isDelivered, digest }) => {
    if (isDelivered) return wallTextCell('arrived', 'done');
    return digest === '' ? null : wallTextCell('on its way', 'open');
  });
  const votes = proposals.map(({ input, output }) => {
    if (output !== null) return outputs[output];
    return input === null ? null : wallTextCell('voting', 'open');
  });
  const contents = proposals.map(({ batch, isSealed, output }) => {
    if (batch) return wallBatchCell(batch, output === 1 ? 'done' : 'open');
    return isSealed ? wallTextCell('encrypted', 'open') : null;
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
