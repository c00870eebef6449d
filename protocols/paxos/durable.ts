/**
 * What Paxos keeps on the disk: `promise/<key>`, the last vote of each slot as `slot/<slot>`, and the snapshot in
 * chunks. Up to the slot in `decided`, the votes have the chosen values.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import { parseDurable, readDurable } from '#protocols/shared/kit/corruption.ts';
import { slicesOf } from '#protocols/shared/kit/encoding/slices.ts';
import { numberedKey, paddedPrefixes } from '#protocols/shared/log/durable.ts';
import { safeCounterSchema, voteSchema, type Vote } from './messages.ts';
import type { Paxos } from './state.ts';

const keyPrefixes = {
  promise: paddedPrefixes('promise/'),
  slot: paddedPrefixes('slot/'),
  snapshot: paddedPrefixes('snapshot/'),
};

export const diskKeyOf = (kind: keyof typeof keyPrefixes, n: number): string =>
  numberedKey(keyPrefixes[kind], n);

/** A snapshot is stored in records of at most this size, to keep each write small. */
const recordCharactersMax = 8_192;

export const promiseWrite = (key: number, ballot: number): Write => ({
  type: 'put',
  key: diskKeyOf('promise', key),
  value: ballot,
});

export const voteWrite = (vote: Vote): Write => ({
  type: 'put',
  key: diskKeyOf('slot', vote.slot),
  value: vote as unknown as Json,
});

/** Writes to the disk, and piggybacks unsaved decisions. Safety does not require decisions to be durable. */
export function persist({ state, effects }: Paxos, writes: Write[]): void {
  if (state.storedUpTo < state.decidedUpTo) {
    state.storedUpTo = state.decidedUpTo;
    while (state.unsavedDecisions.length > 0)
      writes.push(voteWrite(state.unsavedDecisions.pop() as Vote));
    writes.push({ type: 'put', key: 'decided', value: state.decidedUpTo });
  }
  effects.push({ type: 'persist', writes });
}

/** Persists the snapshot at `decidedUpTo`, and deletes the previous snapshot and the slots that it covers. */
export function persistSnapshot(paxos: Paxos): void {
  const { snapshot, decidedUpTo, lastApplied, unsavedDecisions } = paxos.state;
  const chunks = slicesOf(snapshot?.data ?? '', recordCharactersMax);
  unsavedDecisions.length = 0;
  persist(paxos, [
    { type: 'deleteRange', from: 'snapshot/', to: 'snapshot/~' },
    { type: 'put', key: 'snapshot', value: [decidedUpTo, lastApplied] },
    ...chunks.map((value, i): Write => ({ type: 'put', key: diskKeyOf('snapshot', i), value })),
    { type: 'deleteRange', from: diskKeyOf('slot', 1), to: diskKeyOf('slot', decidedUpTo + 1) },
    {
      type: 'deleteRange',
      from: diskKeyOf('promise', 1),
      to: diskKeyOf('promise', decidedUpTo + 1),
    },
  ]);
}

/** What is on the disk, checked against the schemas. */
export interface StoredState {
  readonly ok: true;
  /** Promises by `promiseKey`, and votes by slot. */
  readonly promises: Map<number, number>;
  readonly votes: Map<number, Vote>;
  /** The slot and the command index of the snapshot, if there is one. */
  readonly snapshotHeader: readonly [slot: number, index: number] | null;
  readonly snapshotText: string;
  readonly decidedUpTo: number;
}

/** Reads and validates all records. Call it inside `tryRecover`, which turns a damaged record into an error. */
export function readDisk(durable: DurableState): StoredState {
  const promises = readNumberedRecords(durable, 'promise', integerSchema);
  const votes = readNumberedRecords(durable, 'slot', voteSchema);
  const chunks = readNumberedRecords(durable, 'snapshot', v.string());
  return {
    ok: true,
    promises: new Map(promises),
    votes: new Map(votes),
    snapshotHeader: readDurable(
      durable,
      v.strictTuple([safeCounterSchema, safeCounterSchema]),
      'snapshot',
    ),
    snapshotText: chunks.map(([, chunk]) => chunk).join(''),
    decidedUpTo: readDurable(durable, integerSchema, 'decided') ?? 0,
  };
}

/** All records of one kind, each with the number in its key, in the order of these numbers. */
function readNumberedRecords<T>(
  durable: DurableState,
  kind: keyof typeof keyPrefixes,
  schema: v.GenericSchema<unknown, T>,
): [number, T][] {
  const keys = [...durable.keys()].filter((key) => key.startsWith(`${kind}/`));
  return keys
    .sort()
    .map((key) => [Number(key.slice(-16)), parseDurable(schema, key, durable.get(key))]);
}
