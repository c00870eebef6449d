/** The words of one row of the desk's list. */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { RowView } from '#runtime/tab/desk-view.ts';
import { descriptionText } from '#runtime/tab/message-description.ts';
import type { DeskPanelView } from './desk-panel-view.ts';

export interface RowText {
  /** The message's kind. A waiting message has a sentence instead: `Ben asks for your vote`. */
  readonly title: string;
  /** `from Ben`, `to all`; empty if the title names the sender. */
  readonly peers: string;
  /** Its first fields: `view 0, n 6`. */
  readonly fields: string;
  /** What became of it: `edited`, `dropped`, `refused`. */
  readonly marks: readonly string[];
}

export interface RowWording {
  readonly view: Pick<DeskPanelView, 'peers' | 'desk'>;
  readonly terms: Terms;
  readonly nameOf: (id: ReplicaId) => string;
}

/** A row names at most this many receivers. */
const namesMax = 2;

function peersText(row: RowView, { view, nameOf }: RowWording): string {
  const ids = [row.heldFor, row.droppedFor].find(({ length }) => length > 0) ?? row.peers;
  const names = ids.length > namesMax ? `${ids.length} replicas` : ids.map(nameOf).join(', ');
  if (row.direction === 'in') return `from ${names}`;
  const isToAll = ids.length > 1 && view.peers.every((id) => ids.includes(id));
  return `to ${isToAll ? 'all' : names}`;
}

/** The numbers and flags. A digest stands only in place of an unknown word, so that two votes can be told apart. */
function shortFields({ description, carries }: RowView): string {
  if (description.type !== 'message') return descriptionText(description);
  const fields = description.fields.filter(
    ({ value }) =>
      value.type === 'number' || value.type === 'boolean' || (value.type === 'digest' && !carries),
  );
  return descriptionText({ ...description, fields });
}

/** Whether the row's message has not arrived because time is frozen, or because the simulator's network keeps it. */
export const isOnItsWay = ({ state, heldFor }: RowView): boolean =>
  state === 'waiting' || (state === 'held' && heldFor.length === 0);

function waitingTitle({ kind, summary }: RowView, sender: string, terms: Terms): string {
  if (summary) return `${sender} ${terms.describeMessage?.(summary) ?? `sends ${summary.name}`}`;
  if (kind === 'requests') return `A command of ${sender}`;
  return terms.decision ? 'Your choice' : 'Your order as the leader';
}

export function rowTextOf(row: RowView, wording: RowWording): RowText {
  const { view, terms, nameOf } = wording;
  if (isOnItsWay(row)) {
    const parts = [row.summary?.name ?? '', descriptionText(row.description)];
    return {
      title: waitingTitle(row, row.peers.map(nameOf).join(', '), terms),
      peers: '',
      fields: parts.filter((part) => part !== '').join(': '),
      marks: [],
    };
  }
  const isRefused = view.desk?.deliveries.some(
    ({ sentId, receipt }) => sentId === row.id && receipt?.refusal,
  );
  const marks = [
    ...(row.state === 'held' || row.state === 'passed' ? [] : [row.state]),
    ...(isRefused ? ['refused'] : []),
  ];
  return { title: row.kind, peers: peersText(row, wording), fields: shortFields(row), marks };
}
