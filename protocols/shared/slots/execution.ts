/** Execution of decided batches in order, their history, and the resulting state as text. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import {
  type EntrySummary,
  summarizeBatch,
  writerOf,
} from '#protocols/shared/contract/display/summary.ts';
import type { ExecutedSlot } from '#protocols/shared/contract/protocol.ts';
import {
  type Service,
  serviceCheckpointSchema,
} from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { cutIntoChunks, chunkedStateOf } from '#protocols/shared/kit/certified-state.ts';
import { digestSchema, sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { parseSlices } from '#protocols/shared/kit/encoding/slices.ts';
import { replyToClient } from './clients.ts';
import type { SlotRules } from './rules.ts';
import type { SlotsCore, LedgerSlot, SlotState, Snapshot } from './state.ts';
import { applyRequest } from '#protocols/shared/kit/requests/signed-requests.ts';
import { jsonSizeOf } from '#protocols/shared/kit/answer-sizes.ts';

interface DecidedSlot {
  readonly digest: string;
  readonly batch: Batch;
  /** The view that decided it. A protocol without views leaves it out, and screens show the slot's number. */
  readonly view?: number | undefined;
}

/**
 * Executes the decided `batch` as the next slot, and answers its clients (P10). `checkpointIfDue` must follow.
 *
 * @param outcomes the results if the batch was executed tentatively; its clients have been answered then
 */
export function executeSlot(
  core: SlotsCore,
  decided: DecidedSlot,
  outcomes: readonly RequestOutcome[] | null = null,
): void {
  const { state, rules, context } = core;
  const { batch } = decided;
  state.executed++;
  addToLedger(state, state.executed, decided);
  if (state.transfer)
    state.transfer.receivedSize += jsonSizeOf(core.ordering.decisionAt(state.executed) ?? batch);
  for (const [i, request] of batch.entries()) {
    const execute = (index: number) =>
      outcomes?.[i] ?? rules.execute(context.service, request, index);
    const outcome = applyRequest(core, request, execute);
    if (!outcomes) replyToClient(core, request, outcome);
    state.requests.delete(request);
  }
}

// The history of executed slots, as one digest that two replicas can compare: h(n) = D(h(c), d(c + 1), …, d(n)). Here d
// are the digests of the slots, and c is the last multiple of K below n. (In Kotla et al., "Zyzzyva", 2007, §4.1, h(n)
// is D(h(n - 1), d(n)).) It is part of every checkpoint, so a quorum signs it too (PI8). Between checkpoints it is
// computed on demand.

/** The history digest before any slot has executed. */
export const emptyHistoryDigest = '0'.repeat(64);

/** Notes that slot `n` was executed. Two windows of slots are kept, more than one step can execute. */
function addToLedger(state: SlotState, n: number, { digest, batch, view = n }: DecidedSlot): void {
  const { ledger, setting } = state;
  const entry: EntrySummary = {
    index: n,
    term: view,
    kind: batch.length === 0 ? 'noop' : 'command',
    batch: summarizeBatch(batch),
    ...writerOf(batch),
  };
  const slot: LedgerSlot = { n, digest, entry, historyDigest: null };
  ledger.set(n, slot);
  ledger.delete(n - 2 * setting.window);
  if (n % setting.checkpointEvery === 0) slot.historyDigest = historyDigestAt(state, n);
}

/** Continues from a fetched state after slot `n`, a multiple of K. The digests of its slots are unknown here. */
function resumeHistory({ ledger }: SlotState, n: number, historyDigest: string): void {
  for (const key of ledger.keys()) ledger.delete(key);
  ledger.set(n, { n, digest: null, entry: null, historyDigest });
}

/** The digest over the digests of all executed slots: 64 hex digits. */
export function historyDigestOf(state: Readonly<SlotState>): string {
  return historyDigestAt(state, state.executed);
}

/** The history digest h(n) after slot `n`, which must still be in the ledger. */
function historyDigestAt({ ledger, setting }: Readonly<SlotState>, n: number): string {
  if (n === 0) return emptyHistoryDigest;
  const known = ledger.get(n)?.historyDigest ?? null;
  if (known !== null) return known;
  const before = n - 1 - ((n - 1) % setting.checkpointEvery);
  let text = before === 0 ? emptyHistoryDigest : (ledger.get(before)?.historyDigest ?? '');
  for (let i = before + 1; i <= n; i++) text += ` ${ledger.get(i)?.digest ?? ''}`;
  return sha256Hex(`synod/pbft/history/2 ${text}`);
}

/** The slots above `n` that are still in the ledger, in order. */
export function executedAbove(state: Readonly<SlotState>, n: number): ExecutedSlot[] {
  if (state.executed <= n) return [];
  return state.ledger
    .entries()
    .filter(([other]) => other > n)
    .map(([other, { digest }]) => ({ n: other, digest, history: historyDigestAt(state, other) }));
}

/** A summary has so many of the newest executed slots, also if a checkpoint has discarded them. */
const newestShown = 4;

/**
 * The newest executed slots that the stable checkpoint has discarded, oldest first. A checkpoint can be stable before the
 * next summary is due, so screens would never learn what these slots held.
 */
export function justDiscardedEntriesOf({
  ledger,
  executed,
  stable,
}: Readonly<SlotState>): EntrySummary[] {
  const entries: EntrySummary[] = [];
  for (let n = executed - newestShown + 1; n <= stable.n; n++) {
    const entry = ledger.get(n)?.entry;
    if (entry) entries.push(entry);
  }
  return entries;
}

// The state at a checkpoint as text: everything that later execution depends on (P11).

const checkpointStateSchema = v.strictObject({
  /** Commands executed. */
  index: integerSchema,
  /** The digest over the digests of all slots up to the checkpoint. */
  history: digestSchema,
  service: serviceCheckpointSchema,
});

type CheckpointState = v.InferOutput<typeof checkpointStateSchema>;

/** The state after slot `n`. It includes the client table, and nothing that differs between replicas. */
export function snapshotOf(
  n: number,
  { index, history }: Pick<CheckpointState, 'index' | 'history'>,
  service: Service,
  rules: SlotRules,
): Snapshot {
  const chunks = cutIntoChunks({ index, history, service: rules.checkpointed(service) });
  return snapshotFromChunks(n, chunks, rules);
}

/** The snapshot after slot `n` that consists of these chunks, with its digests. */
export function snapshotFromChunks(
  n: number,
  chunks: readonly string[],
  rules: SlotRules,
): Snapshot {
  const chunked = chunkedStateOf(chunks);
  return { n, digest: rules.checkpointDigest(chunked.chunkDigests), ...chunked };
}

/** The state in `chunks`, or `null` if they are malformed. */
export function parseState(chunks: readonly string[]): CheckpointState | null {
  return parseSlices(checkpointStateSchema, chunks);
}

/** Continues from `snapshot`: everything up to it counts as executed. `false` if it is malformed. */
export function restoreState(
  { state, context, ordering, effects }: SlotsCore,
  snapshot: Snapshot,
): boolean {
  const parsed = parseState(snapshot.chunks);
  if (!parsed) return false;
  const { service } = context;
  const wasStopped = service.isStopped;
  service.restoreCheckpoint(parsed.service);
  state.executed = snapshot.n;
  state.executedCount = parsed.index;
  resumeHistory(state, snapshot.n, parsed.history);
  effects.push({ type: 'restore', index: parsed.index });
  state.requests.deleteAnswered(service);
  ordering.onRestored();
  if (parsed.service.stoppedAt !== null && !wasStopped) {
    const digest = service.digest();
    const note = { note: 'epochEnded', index: parsed.service.stoppedAt, digest } as const;
    effects.push({ type: 'note', note });
  }
  return true;
}
