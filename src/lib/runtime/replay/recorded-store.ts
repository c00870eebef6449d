/** The store of one recorded incarnation, rebuilt from its base, its disk and its effects. It needs no core. */
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import {
  evaluateCommand,
  isAdminCommand,
  type Command,
  type StoreWrite,
} from '#protocols/shared/contract/service/commands.ts';
import { entryBytesOf } from '#protocols/shared/contract/service/quota-bytes.ts';
import { noRights } from '#protocols/shared/contract/service/rights.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import {
  storeSnapshotSchema,
  type KeyValueStore,
  type StoreSnapshot,
} from '#protocols/shared/contract/service/state-machine.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';

type AnyEffect = Effect<unknown, unknown>;
type DiskRecord = readonly [key: string, value: unknown];

// The disks of 0.5.0 and 0.6.0 had the following records, whatever today's cores write.

/** The key of a chunk of a snapshot's JSON text. */
const chunkKeyPattern = /^(snapshot|stable)\/\d+$/;
const storeSchema = v.object(storeSnapshotSchema.entries);
const snapshotSchema = v.union([storeSchema, v.object({ service: storeSchema })]);
/** The store without consensus has one record for each key. */
const versionSchema = v.object({
  key: v.pipe(v.string(), v.maxLength(limits.keyCharactersMax)),
  value: v.nullable(v.pipe(v.string(), v.maxLength(limits.valueCharactersMax))),
});
/** The note on a request that was in the log twice. Its second `apply` has the first result, and changes nothing. */
const repeatedSchema = v.object({ note: v.literal('repeated'), index: v.number() });

const emptySnapshot: StoreSnapshot = { store: [], shares: [], holders: [] };
/** No honest store grows beyond this, even if it merges others. Each report of a larger one would take too long. */
const bytesMax = 4 * limits.stateBytesMax;

export class RecordedStore {
  /** Only its store is used. */
  readonly service: Service;
  /** The index of the last command that the store includes. */
  index = 0;
  /** Whether the recording has all commands up to `index`. Otherwise the store has only what was written since. */
  isComplete = true;
  #bytes = 0;

  constructor(base: StoreSnapshot | null) {
    this.service = new Service(noRights, base);
  }

  /**
   * Takes a step whose effects are well-formed.
   * @param exact the store of a core that has reproduced this step; `null` if there is none
   */
  add(event: Event<unknown>, effects: readonly AnyEffect[], exact: KeyValueStore | null): void {
    const disk = event.type === 'start' ? [...event.durable] : [];
    for (const [key, value] of disk) {
      if (key.startsWith('version/') && v.is(versionSchema, value)) this.#write(value);
    }
    const repeated = new Set(
      effects.map((one) => one.type === 'note' && v.is(repeatedSchema, one.note) && one.note.index),
    );
    for (const effect of effects) {
      if (effect.type === 'take') this.#execute(effect.command, exact);
      // A rollback restores the index of the last `apply`, because tentative executions have no effect of their own.
      if (effect.type === 'restore' && (effect.index !== this.index || exact)) {
        this.#restore(exact?.snapshot() ?? snapshotIn([...disk, ...recordsWrittenBy(effects)]));
        this.index = effect.index;
      }
      if (effect.type !== 'apply') continue;
      const { index, command, result } = effect;
      if (index > this.index + 1) this.#restore(null);
      this.index = index;
      if (command && result.ok && !repeated.has(index)) this.#execute(command, exact);
    }
  }

  #execute(command: Command, exact: KeyValueStore | null): void {
    if (isAdminCommand(command)) return;
    const { read } = this.service.store;
    // After a gap, an absent key may have a value. Only these commands write the same in any case.
    const isBlind = command.op === 'put' || command.op === 'delete';
    let isKnown = true;
    const { writes } = evaluateCommand(command, (key) => {
      isKnown &&= this.isComplete || isBlind || read(key) !== null;
      return read(key);
    });
    for (const { key, value } of writes) {
      // A student's file does not note a repeated request, so prefer the core's value.
      if (exact) this.#write({ key, value: exact.read(key) });
      else this.#write({ key, value: isKnown ? value : null });
    }
  }

  #write({ key, value }: StoreWrite): void {
    const { store } = this.service;
    const growth = entryBytesOf(key, value) - entryBytesOf(key, store.read(key));
    if (this.#bytes + growth > bytesMax) return;
    this.#bytes += growth;
    store.overwrite({ key, value });
  }

  /** @param snapshot `null` if the recording does not have it */
  #restore(snapshot: StoreSnapshot | null): void {
    this.service.store.restore(snapshot ?? emptySnapshot);
    this.isComplete = snapshot !== null;
    this.#bytes = 0;
  }
}

const recordsWrittenBy = (effects: readonly AnyEffect[]): DiskRecord[] =>
  effects
    .flatMap((effect) => (effect.type === 'persist' ? effect.writes : []))
    .flatMap((write) => (write.type === 'put' ? [[write.key, write.value] as const] : []));

function snapshotIn(records: readonly DiskRecord[]): StoreSnapshot | null {
  const chunks = [...new Map(records)].filter(([key]) => chunkKeyPattern.test(key));
  const text = chunks.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, chunk]) => chunk);
  try {
    const snapshot = v.parse(snapshotSchema, parseBoundedJson(text.join('')), { abortEarly: true });
    return 'service' in snapshot ? snapshot.service : snapshot;
  } catch {
    return null;
  }
}
