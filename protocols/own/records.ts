/**
 * A file's disk as the host's records. `log.length` and `log.1`, `log.2` … hold the log, so an append writes little.
 * `field.NAME` holds any other field in a list, which is empty for `undefined`.
 */
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import type { OwnEntry } from './messages.ts';

const fieldPrefix = 'field.';

export const storedLogLength = (records: DurableState): number =>
  (records.get('log.length') as number | undefined) ?? 0;

/** The log entry at `index`, counted from 1; `undefined` past the end of the log. */
export const storedEntryAt = (records: DurableState, index: number): OwnEntry | undefined =>
  index <= storedLogLength(records)
    ? (records.get(`log.${index}`) as OwnEntry | undefined)
    : undefined;

/** The term of the entry at `index`: 0 for index 0, and `undefined` after the last entry. */
export const storedTermAt = (records: DurableState, index: number): number | undefined =>
  index === 0 ? 0 : storedEntryAt(records, index)?.term;

export const readStoredLog = (records: DurableState): OwnEntry[] =>
  Array.from(
    { length: storedLogLength(records) },
    (_, i) => records.get(`log.${i + 1}`) as OwnEntry,
  );

export const readStoredField = (records: DurableState, name: string): Json | undefined =>
  (records.get(fieldPrefix + name) as readonly Json[] | undefined)?.[0];

/** All stored fields, by name. The field `log` holds no entries, only the file's placeholder for index 0, if any. */
export function readStoredFields(records: DurableState): Map<string, Json | undefined> {
  const keys = [...records.keys()].filter((key) => key.startsWith(fieldPrefix));
  const names = keys.map((key) => key.slice(fieldPrefix.length)).sort();
  return new Map(names.map((name) => [name, readStoredField(records, name)]));
}

export const withoutFields = (records: DurableState): DurableState =>
  new Map([...records].filter(([key]) => !key.startsWith(fieldPrefix)));

/** Deletes all fields. The range ends at `field/`, because `/` sorts directly after `.`. */
export const fieldsDeletion: Write = { type: 'deleteRange', from: fieldPrefix, to: 'field/' };

export const fieldWrite = (name: string, value: Json | undefined): Write => ({
  type: 'put',
  key: fieldPrefix + name,
  value: value === undefined ? [] : [value],
});

/** The writes that replace the log after `keptCount` entries. Records above the new length stay on the disk, and are ignored. */
export const logWrites = (keptCount: number, added: readonly OwnEntry[]): Write[] => [
  { type: 'put', key: 'log.length', value: keptCount + added.length },
  ...added.map((value, i): Write => ({ type: 'put', key: `log.${keptCount + i + 1}`, value })),
];
