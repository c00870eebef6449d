/** Selects what screens get of a replica's store: the number of keys, and the keys that were written last. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Result } from '#protocols/shared/contract/service/client.ts';
import {
  isAdminCommand,
  commandSpecOf,
  commandTexts,
  type StoreCommand,
} from '#protocols/shared/contract/service/commands.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { TraceEvent } from '#runtime/host/trace.ts';
import type { FromReplicaWorker, ValuePart } from '../worker-messages.ts';

/** The maximum number of store entries in one report to a screen. */
export const storeEntriesPublishedMax = 200;
/** The minimum interval between two reports of the store to a live screen, in ms. */
const storeMs = 250;

/** How many written texts are tracked per key. Older parts of a value count as one part with an unknown writer. */
const textsMax = 128;

/** What commands did to one key. */
interface KeyHistory {
  /** The member that wrote the key last; `null` after a snapshot was restored. */
  writer: MemberId | null;
  /** The texts written to the key since its whole value was last replaced, oldest first. */
  readonly texts: { readonly text: string; readonly writer: MemberId | null }[];
}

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
      // Forget all writers, because the restored snapshot may have replaced any value.
      if (effect.type === 'restore')
        for (const history of this.#written.values()) history.writer = null;
      if (effect.type === 'restore') continue;
      if (!effect.result.ok) {
        this.#isCrowded ||= effect.result.error === 'too-many-clients';
        continue;
      }
      const { command } = effect;
      if (!command || isAdminCommand(command) || commandSpecOf(command.op).isReadOnly) continue;
      for (const key of commandTexts(command, 'key')) {
        if (this.#service.store.read(key) === null) continue;
        this.#noteWrite(key, commandTexts(command, 'value'), effect.result, effect.writer ?? null);
      }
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
      writers: shown.map((key) => this.#written.get(key)?.writer ?? null),
      parts: shown.map((key) => partsOf(state.get(key) ?? '', this.#written.get(key))),
      total: state.size,
      isCrowded: this.#isCrowded,
      clients: this.#service.clients,
    };
  }

  #noteTaken(command: StoreCommand, writer: MemberId): void {
    this.#isNew = true;
    if (!('value' in command)) return;
    const { key, value } = command;
    this.#noteWrite(key, [value], { ok: true, value }, writer);
  }

  #noteWrite(key: string, brought: string[], { value }: Result, writer: MemberId | null): void {
    const isWhole = value !== null && brought.includes(value);
    const before = isWhole ? [] : (this.#written.get(key)?.texts ?? []);
    const added = (isWhole ? [value] : brought).map((text) => ({ text, writer }));
    this.#written.set(key, { writer, texts: [...before, ...added].slice(-textsMax) });
  }
}

/**
 * Attributes the parts of `value` to their writers, by matching the texts of commands from its end. An unmatched
 * beginning gets no writer, so nobody is blamed for another's text. Empty if the last writer wrote the whole value.
 */
function partsOf(value: string, history: KeyHistory | undefined): ValuePart[] {
  const parts: ValuePart[] = [];
  let end = value.length;
  for (const { text, writer } of history?.texts.toReversed() ?? []) {
    if (text === '' || !value.endsWith(text, end)) continue;
    parts.unshift([text.length, writer]);
    end -= text.length;
  }
  if (end > 0) parts.unshift([end, null]);
  return parts.length === 1 && parts[0]?.[1] === (history?.writer ?? null) ? [] : parts;
}
