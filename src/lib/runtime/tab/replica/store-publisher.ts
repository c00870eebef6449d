/** Selects what screens get of a replica's store: the number of keys, and the keys that were written last. */
import { lastWriteCharactersMax } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isAdminCommand, type StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { EntryWriters, FromReplicaWorker } from '../worker-messages.ts';

/** The maximum number of store entries in one report to a screen. */
export const storeEntriesPublishedMax = 200;
/** The minimum interval between two reports of the store to a live screen, in ms. */
const storeMs = 250;

/** The value that the last command left in a key, and who wrote that entry. */
interface KeyHistory {
  readonly value: string;
  readonly writers: EntryWriters;
}

type ValueWriters = Omit<EntryWriters, 'key'>;

const unknownWriters: EntryWriters = { key: [], value: null };

type StoreReport = Extract<FromReplicaWorker, { type: 'store' }>;

export class StorePublisher {
  readonly #service: Service;
  readonly #everyMs: number;
  /** The history of the most recently written keys, in the order of their last writes. */
  readonly #written = new BoundedMap<string, KeyHistory>(storeEntriesPublishedMax, 'write');
  #isNew = true;
  #isCrowded = false;
  #takenAt = -Infinity;

  constructor(service: Service, everyMs = storeMs) {
    this.#service = service;
    this.#everyMs = everyMs;
  }

  add({ cause, effects }: TraceEvent<unknown, unknown>): void {
    // Treat every start as a change: in a protocol without a log, no effect signals that the store was loaded.
    this.#isNew ||= cause.type === 'start';
    for (const effect of effects) {
      if (effect.type === 'take') this.#noteTaken(effect.command, effect.writer);
      if (effect.type !== 'apply' && effect.type !== 'restore') continue;
      this.#isNew = true;
      if (effect.type === 'restore') continue;
      if (!effect.result.ok) {
        this.#isCrowded ||= effect.result.error === 'too-many-clients';
        continue;
      }
      const { command } = effect;
      if (!command || isAdminCommand(command)) continue;
      this.#noteApplied(command, effect.result.value, effect.writer ?? null);
    }
  }

  /** Whether the last report shows the store as it is. */
  get isUpToDate(): boolean {
    return !this.#isNew;
  }

  /** Returns a report of the store, or `null` if nothing has changed or the last report is too recent. */
  nextReport(now: number): StoreReport | null {
    if (!this.#isNew || now - this.#takenAt < this.#everyMs) return null;
    this.#takenAt = now;
    this.#isNew = false;
    const state = new Map(this.#service.store.entries());
    const newest = [...this.#written.keys()].reverse().filter((key) => state.has(key));
    const keys = new Set([...newest, ...state.keys()]);
    const shown = [...keys].slice(0, storeEntriesPublishedMax);
    return {
      type: 'store',
      entries: shown.map((key) => [key, state.get(key) ?? '']),
      writers: shown.map((key) => this.#writersOf(key, state.get(key) ?? '')),
      total: state.size,
      isCrowded: this.#isCrowded,
      clients: this.#service.clients,
    };
  }

  /** The writers of `key` while it holds `value`. A snapshot may have replaced the value of the last command. */
  #writersOf(key: string, value: string): EntryWriters {
    const history = this.#written.get(key);
    if (!history) return unknownWriters;
    return history.value === value ? history.writers : { key: history.writers.key, value: null };
  }

  /** Without a log, replicas exchange whole values. So an append looks like a put that extends the value. */
  #noteTaken(command: StoreCommand, writer: MemberId): void {
    this.#isNew = true;
    if (!('value' in command)) return;
    const { key, value } = command;
    const before = this.#written.get(key);
    let ofValue: ValueWriters = { value: writer };
    if (before?.value === value) ofValue = { ...before.writers, ...ofValue };
    else if (before?.value && value.startsWith(before.value))
      ofValue = { ...ofValue, extension: { from: before.value.length, by: [] } };
    this.#note(key, value, writer, ofValue);
  }

  #noteApplied(command: StoreCommand, value: string | null, writer: MemberId | null): void {
    if (value === null || !('value' in command)) return;
    const { key } = command;
    const isWhole = value === command.value;
    // Whoever changes the value that a key holds has only quoted that key.
    const isQuote = !isWhole || ('expected' in command && command.expected !== null);
    const ofValue = isWhole ? { value: writer } : this.#appended(command, value, writer);
    this.#note(key, value, isQuote ? null : writer, ofValue);
  }

  /** The writers of `value`, after `writer` has added a text to its end. */
  #appended(
    added: { key: string; value: string },
    value: string,
    writer: MemberId | null,
  ): ValueWriters {
    // A value that no command has brought, such as a computed number, has no writer.
    if (!writer || !value.endsWith(added.value)) return unknownWriters;
    const start = value.length - added.value.length;
    const before = this.#writersOf(added.key, value.slice(0, start));
    // After a removal, screens show only the beginning of a long value.
    if (added.value === '' || start >= lastWriteCharactersMax) return before;
    const { from, by } = before.extension ?? { from: start, by: [] };
    return { value: before.value, extension: { from, by: [...new Set([...by, writer])] } };
  }

  #note(key: string, value: string, keyWriter: MemberId | null, ofValue: ValueWriters): void {
    const [first, last] = this.#written.get(key)?.writers.key ?? [];
    const ofKey = [...new Set([first, keyWriter ?? last])].flatMap((id) => id ?? []);
    this.#written.set(key, { value, writers: { ...ofValue, key: ofKey } });
  }
}
