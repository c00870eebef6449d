/** The agenda in the editor. Every change is saved at once. */
import {
  agendaLimits,
  agendaVersion,
  type Agenda,
  type AgendaItem,
} from '#features/workshop/lessons/agenda/agenda.ts';
import { itemTitleOf, agendaMinutes } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import {
  saveAgenda,
  type StoredAgenda,
} from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';

/** One item in the editor's list. Its `key` stays the same when the item is moved or edited. */
export interface AgendaDraftRow {
  readonly key: number;
  readonly item: AgendaItem;
}

export class AgendaDraft {
  title = $state('');
  rows = $state.raw<readonly AgendaDraftRow[]>([]);
  /** The undo stack of removed items, the newest last. */
  removed = $state.raw<readonly { readonly row: AgendaDraftRow; readonly index: number }[]>([]);
  /** What the last change of the list did, as a sentence. */
  statusText = $state('');
  /** Whether the last change was written to the browser's storage. */
  isSaved = $state(true);
  readonly isForeign: boolean;
  readonly #id: string;
  #keys = 0;

  readonly agenda: Agenda = $derived({
    version: agendaVersion,
    title: this.title,
    items: this.rows.map(({ item }) => item),
  });
  readonly isFull = $derived(this.rows.length >= agendaLimits.itemsMax);

  constructor({ id, agenda, isForeign }: StoredAgenda) {
    this.#id = id;
    this.isForeign = isForeign;
    this.follow(agenda);
  }

  /** Replaces the draft's content with an agenda that is already stored, so nothing is saved. */
  follow({ title, items }: Agenda): void {
    this.title = title;
    this.rows = items.map((item) => ({ key: this.#keys++, item }));
  }

  rename(title: string): void {
    this.title = title;
    this.#save(this.rows);
  }

  /** Appends `item`, unless the agenda is full. */
  add(item: AgendaItem): void {
    if (this.isFull) return;
    this.#save([...this.rows, { key: this.#keys++, item }]);
    const full = this.isFull ? ' It is full.' : '';
    this.statusText = `Added as item ${this.rows.length}. The agenda takes ${agendaMinutes(this.agenda)} minutes.${full}`;
  }

  change(key: number, item: AgendaItem): void {
    this.#save(this.rows.map((row) => (row.key === key ? { key, item } : row)));
  }

  /** Moves an item up or down by one, unless it is already at that end of the list. */
  move(index: number, by: 1 | -1): void {
    const row = this.rows[index];
    if (!row || !this.rows[index + by]) return;
    this.#save(this.rows.toSpliced(index, 1).toSpliced(index + by, 0, row));
    this.statusText = `“${itemTitleOf(row.item)}” is now item ${index + by + 1}.`;
  }

  remove(index: number): void {
    const row = this.rows[index];
    if (!row) return;
    this.removed = [...this.removed, { row, index }];
    this.#save(this.rows.toSpliced(index, 1));
    this.statusText = `“${itemTitleOf(row.item)}” is removed.`;
  }

  /** Brings back what was removed last, and returns its key; `null` if it cannot. */
  undo(): number | null {
    const last = this.removed.at(-1);
    if (!last || this.isFull) return null;
    this.removed = this.removed.slice(0, -1);
    this.#save(this.rows.toSpliced(last.index, 0, last.row));
    this.statusText = `“${itemTitleOf(last.row.item)}” is back.`;
    return last.row.key;
  }

  #save(rows: readonly AgendaDraftRow[]): void {
    this.rows = rows;
    this.isSaved = saveAgenda(this.#id, this);
  }
}
