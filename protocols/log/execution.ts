/** R22: executes committed entries in order and once, then answers the clients. */
import type { ClientRequest, Result } from '../contract/client.ts';
import type { ReplicaId } from '../contract/ids.ts';
import { limits } from '../contract/limits.ts';
import { isRepeat } from '../contract/service.ts';
import { cutIntoBatches, replyBytes } from '../kit/batches.ts';
import { requestKey } from '../kit/signed-batch.ts';
import { entryAt } from './log.ts';
import type { AddressedReply } from './messages.ts';
import { type Core, leadingOf, type Taken } from './state.ts';

const nothing: Result = { ok: true, value: null };

/** Fig. 2 (all servers): applies each entry that is committed but not yet applied, one after the other. */
export function applyCommitted(core: Core): void {
  const { state, context, rules, effects } = core;
  const { service } = context;
  if (state.lastApplied >= state.commitIndex) return;
  const replies: { readonly taker: ReplicaId; readonly list: AddressedReply[] }[] = [];
  const taken = leadingOf(state)?.taken ?? [];
  let settled = 0;
  while (state.lastApplied < state.commitIndex) {
    const index = ++state.lastApplied;
    const entry = entryAt(state.log, index);
    if (!entry) throw new Error(`committed entry ${index} is not in the log`);
    if (entry.kind !== 'command') {
      effects.push({ type: 'apply', index, command: null, result: nothing });
      continue;
    }
    const { client, seq, command } = entry.request;
    const wasStopped = service.stopped;
    const outcome = rules.execute(service, entry.request, index);
    const { result } = outcome;
    effects.push({ type: 'apply', index, command, result });
    noteIfRemoved(core, entry.request, index);
    if (isRepeat(outcome, index)) {
      effects.push({ type: 'note', note: { note: 'repeated', index, first: outcome.index } });
    }
    if (service.stopped && !wasStopped) {
      const digest = service.digest();
      effects.push({ type: 'note', note: { note: 'epochEnded', index, digest } });
    }
    // A snapshot may have replaced requests that this leader took.
    while ((taken[settled]?.last ?? index) < index) settled++;
    const taker = takerOf(taken[settled], index);
    if (taker === null) continue;
    if (taken[settled]?.last === index) settled++;
    const leader = state.leaderId;
    const reply = { type: 'done', seq, index: outcome.index, result, leader } as const;
    const known = replies.find((one) => one.taker === taker);
    if (known) known.list.push({ client, reply });
    else replies.push({ taker, list: [{ client, reply }] });
  }
  if (settled > 0) taken.splice(0, settled);
  for (const { taker, list } of replies) answer(core, taker, list);
}

/** Notes a request that was removed from the log and that its client has sent again. */
function noteIfRemoved({ state, effects }: Core, request: ClientRequest, index: number): void {
  if (state.removed.size === 0) return;
  const key = requestKey(request);
  const before = state.removed.get(key);
  if (before === undefined) return;
  state.removed.delete(key);
  effects.push({ type: 'note', note: { note: 'askedAgain', index, before } });
}

function takerOf(taken: Taken | undefined, index: number): ReplicaId | null {
  return taken && taken.first <= index ? taken.by : null;
}

/** Answers this replica's own clients directly, and other clients through the replica that forwarded their requests. */
export function answer(
  { state, effects }: Core,
  taker: ReplicaId,
  replies: readonly AddressedReply[],
): void {
  if (taker === state.self) {
    for (const { client, reply } of replies) effects.push({ type: 'reply', to: client, reply });
    return;
  }
  const batches = cutIntoBatches(
    replies,
    ({ reply }) => replyBytes(reply),
    limits.requestsPerMessageMax,
  );
  for (const batch of batches) {
    effects.push({
      type: 'send',
      to: [taker],
      message: { type: 'ForwardReplies', replies: batch },
    });
  }
}
