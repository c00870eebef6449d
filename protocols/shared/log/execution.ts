/** R22: executes committed entries in order and once, then answers the clients. */
import type { ClientRequest, Result } from '#protocols/shared/contract/client.ts';
import { ownerOf } from '#protocols/shared/contract/ids.ts';
import { isRepeat } from '#protocols/shared/contract/service.ts';
import { requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { entryAt } from './log.ts';
import { answerAll, type Replies, addReply } from './requests.ts';
import type { LogCore } from './state.ts';

const nothing: Result = { ok: true, value: null };

/** Fig. 2 (all servers): applies each entry that is committed but not yet applied, one after the other. */
export function applyCommitted(core: LogCore): void {
  const { state, context, rules, effects } = core;
  const { service } = context;
  if (state.lastApplied >= state.commitIndex) return;
  const replies: Replies = new Map();
  while (state.lastApplied < state.commitIndex) {
    const index = ++state.lastApplied;
    const entry = entryAt(state.log, index);
    if (!entry) throw new Error(`committed entry ${index} is not in the log`);
    if (entry.kind !== 'command') {
      effects.push({ type: 'apply', index, command: null, result: nothing });
      continue;
    }
    const { command, client } = entry.request;
    const wasStopped = service.stopped;
    const outcome = rules.execute(service, entry.request, index);
    const { result } = outcome;
    effects.push({ type: 'apply', index, command, result, writer: ownerOf(client) });
    noteIfRemoved(core, entry.request, index);
    if (isRepeat(outcome, index)) {
      effects.push({ type: 'note', note: { note: 'repeated', index, first: outcome.index } });
    }
    if (service.stopped && !wasStopped) {
      const digest = service.digest();
      effects.push({ type: 'note', note: { note: 'epochEnded', index, digest } });
    }
    addReply(core, entry.request, outcome, replies);
  }
  answerAll(core, replies);
}

/** Notes a request that was removed from the log and that its client has sent again. */
function noteIfRemoved({ state, effects }: LogCore, request: ClientRequest, index: number): void {
  if (state.removed.size === 0) return;
  const key = requestKey(request);
  const before = state.removed.get(key);
  if (before === undefined) return;
  state.removed.delete(key);
  effects.push({ type: 'note', note: { note: 'askedAgain', index, before } });
}
