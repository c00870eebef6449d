/** The agenda in the editor. Every change is saved at once. */
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  agendaLimits,
  agendaVersion,
  type Agenda,
  type AgendaItem,
} from '#features/workshop/lessons/agenda/agenda.ts';
import { itemTitleOf, agendaMinutes } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import {
  agendaWork,
  type AgendaRecord,
} from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
import type { StoredWork } from '#ui/base/work/stored-work.ts';

/** One item in the editor's list. Its `key` stays the same when the item is moved or edited. */
export interface AgendaDraftRow {
  readonly key: number;
  readonly item: AgendaItem;
}

const emptyAgenda: Agenda = { version: agendaVersion, title: '', items: [] };

export class AgendaDraft {
  /** The undo stack of removed items, the newest last. */
  removed = $state.raw<readonly { readonly row: AgendaDraftRow; readonly index: number }[]>([]);
  /** What the last change of the list did, as a sentence. */
  statusText = $state('');
  readonly #work: StoredWork<AgendaRecord | null>;
  readonly #record = $derived.by(() => this.#work.value);
  /** The rows as they were last shown or saved. */
  #lastRows: readonly AgendaDraftRow[] = [];
  #keys = 0;

  readonly agenda: Agenda = $derived(this.#record?.agenda ?? emptyAgenda);
  readonly title = $derived(this.agenda.title);
  readonly rows = $derived.by(() => this.#rowsOf(this.agenda.items));
  readonly isFull = $derived(this.rows.length >= agendaLimits.itemsMax);

  constructor(id: string) {
    this.#work = agendaWork(id);
  }

  /** `false` if the browser has no readable agenda with this id, also after another tab has deleted it. */
  get exists(): boolean {
    return this.#record !== null;
  }

  get isForeign(): boolean {
    return this.#record?.isForeign ?? false;
  }

  get isSaved(): boolean {
    return this.#work.isSaved;
  }

  rename(title: string): void {
    this.#save(this.rows, title);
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

  /** Gives `items` their keys. After another tab's change, an item keeps its key if it is the same or in the same place. */
  #rowsOf(items: readonly AgendaItem[]): readonly AgendaDraftRow[] {
    const last = this.#lastRows;
    this.#lastRows = items.map((item, index) => {
      const row = last[index];
      if (row && isSame(row.item, item)) return row;
      return { key: row && last.length === items.length ? row.key : this.#keys++, item };
    });
    return this.#lastRows;
  }

  #save(rows: readonly AgendaDraftRow[], title = this.title): void {
    const agenda = { ...this.agenda, title, items: rows.map(({ item }) => item) };
    const { isForeign } = this;
    this.#lastRows = rows;
    this.#work.replace({ ...this.#record, agenda, isForeign, changedAt: Date.now() });
  }
}
