/** The batches of the newest slot for a wall, as an honest replica sees them. */
import { detailOf } from '#protocols/honeybadger/summary.ts';
import { typicalOf } from '#ui/cluster/model/backed.ts';
import { batchCell, wordCell, type WallTableOf } from '#ui/cluster/protocols/wall-table.ts';
import { sentenceOf } from './batches.ts';

const outputs = [wordCell('left out'), wordCell('taken', 'done')] as const;

export const wallTable: WallTableOf = ({ seats }) => {
  const witness = typicalOf(seats.filter(({ summary, liar }) => summary?.detail && !liar));
  const slot = witness?.summary && detailOf(witness.summary);
  if (!witness || !slot) return null;
  const { proposals } = slot;
  const arrivals = proposals.map(({ isDelivered, digest }) => {
    if (isDelivered) return wordCell('arrived', 'done');
    return digest === '' ? null : wordCell('on its way', 'open');
  });
  const votes = proposals.map(({ input, output }) => {
    if (output !== null) return outputs[output];
    return input === null ? null : wordCell('voting', 'open');
  });
  const contents = proposals.map(({ batch, isSealed, output }) => {
    if (batch) return batchCell(batch, output === 1 ? 'done' : 'open');
    return isSealed ? wordCell('encrypted', 'open') : null;
  });
  const names = seats.map(({ name }) => name);
  return {
    title: `Everybody’s batch, as ${witness.name} sees it`,
    facts: [
      { head: 'Its batch', cells: arrivals },
      { head: 'The vote', cells: votes },
      { head: 'Content', cells: contents },
    ],
    note: sentenceOf(proposals, names),
  };
};
