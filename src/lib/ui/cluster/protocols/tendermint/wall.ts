/** Tendermint's table for the wall: each replica's votes and lock at one height. */
import {
  wallValueCell,
  wallTextCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';
import { roundGridOf, type VoteLabel, type ValidatorColumn } from './rounds.ts';

const voteCell = (vote: VoteLabel | undefined) =>
  vote === 'nil' ? wallTextCell('nothing', 'open') : vote ? wallValueCell(vote, 'open') : null;

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const grid = roundGridOf(seats);
  const row = grid?.rows.at(-1);
  if (!grid || !row) return null;
  const places = seats.map(({ id }) => grid.columns.findIndex(({ seat }) => seat.id === id));
  const held = (key: keyof Omit<ValidatorColumn, 'seat'>, state: 'open' | 'done') =>
    places.map((place) => {
      const value = grid.columns[place]?.[key]?.value;
      return value ? wallValueCell(value, state) : null;
    });
  const value = row.proposal && wallValueCell(row.proposal.value, 'open').text;
  const turn = value ? `${row.proposer} proposes ${value}` : `It is the turn of ${row.proposer}`;
  return {
    title: `Round ${row.round}: ${turn}`,
    facts: [
      { head: 'Prevote', cells: places.map((place) => voteCell(row.cells[place]?.prevote)) },
      { head: 'Precommit', cells: places.map((place) => voteCell(row.cells[place]?.precommit)) },
      { head: 'Locked on', cells: held('locked', 'open') },
      { head: 'Committed', cells: held('decided', 'done') },
    ],
    note: grid.text.replaceAll('prevote nil', 'prevote for nothing'),
  };
};
