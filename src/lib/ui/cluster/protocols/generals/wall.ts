/** The table for the wall: which orders each honest lieutenant has received, and from whom. */
import { settingOf } from '#protocols/generals/setting.ts';
import { detailOf } from '#protocols/generals/summary.ts';
import {
  describeEquivocation,
  groupVersions,
  plainWords,
} from '#ui/cluster/lies/told/lie-versions.ts';
import { lastShownInstance } from '#ui/cluster/model/consensus-instances.ts';
import { seatNamesOf } from '#ui/cluster/model/seat-text.ts';
import { filteredValueColour } from '#ui/cluster/model/value-labels.ts';
import {
  wallTextCell,
  type WallCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';
import { orderLabel } from './order-text.ts';

export const buildWallTable: WallTableBuilder = ({ seats, switches }) => {
  const { isSigned } = settingOf(switches);
  const last = lastShownInstance(seats);
  const details = seats.map(({ summary, liar }) => (liar ? null : detailOf(summary)));
  const numbers = details.map((one) => one?.instance ?? 0).filter((number) => number <= last);
  const instance = Math.max(0, ...numbers);
  if (instance === 0) return null;
  const facts = seats.map(({ name }, from) => ({
    head: from === 0 ? `${name} orders` : `${name} reports`,
    cells: details.map((detail): WallCell | null => {
      const heard = (detail?.instance === instance ? detail.heard : []).filter(({ path }) =>
        isSigned ? path.endsWith(`${from}`) : path === (from === 0 ? '0' : `0${from}`),
      );
      const [word, other] = new Set(heard.map(orderLabel));
      if (other) return wallTextCell('both', 'open');
      return word ? { text: word, state: 'open', colour: filteredValueColour(word) } : null;
    }),
  }));
  const note = isSigned
    ? 'A lieutenant obeys if it has exactly one signed order. Otherwise it retreats.'
    : 'A lieutenant follows the majority of what it was told. On a tie it retreats.';
  const lies = seats.map(({ id: liar, liar: status }, from) => {
    const told = seats.flatMap(({ id }, to) => {
      const text = facts[from]?.cells[to]?.text;
      return status && text && text !== 'both' ? { ...plainWords(text), to: [id] } : [];
    });
    return describeEquivocation(liar, groupVersions(told), seatNamesOf(seats));
  });
  return { title: 'What each lieutenant was told', facts, note, lie: lies.find(Boolean) ?? '' };
};
