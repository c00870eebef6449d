/** Executes committed entries in order and once, then answers the clients (R22). A snapshot stands for many entries. */
import * as v from 'valibot';
import type { ClientRequest, Result } from '#protocols/shared/contract/service/client.ts';
import { ownerOf } from '#protocols/shared/contract/ids.ts';
import {
  isDuplicateRequest,
  type ServiceCheckpoint,
  serviceCheckpointSchema,
} from '#protocols/shared/contract/service/service.ts';
import { requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { entryAt } from './log.ts';
import { sendAllReplies, type RepliesByContact, addReply } from './requests.ts';
import type { LogCore, Snapshot } from './state.ts';

const emptyResult: Result = { ok: true, value: null };

/** Fig. 2 (all servers): applies each entry that is committed but not yet applied, one after the other. */
export function applyCommitted(core: LogCore): void {
  const { state, context, rules, effects } = core;
  const { service } = context;
  if (state.lastApplied >= state.commitIndex) return;
  const replies: RepliesByContact = new Map();
  while (state.lastApplied < state.commitIndex) {
    const index = ++state.lastApplied;
    const entry = entryAt(state.log, index);
    if (!entry) throw new Error(`committed entry ${index} is not in the log`);
    if (entry.kind === 'config') service.setSeats(entry.configuration.voters);
    if (entry.kind !== 'command') {
      effects.push({ type: 'apply', index, command: null, result: emptyResult });
      continue;
    }
    const { command, client } = entry.request;
    const wasStopped = service.isStopped;
    const outcome = rules.execute(service, entry.request, index);
    const { result } = outcome;
    effects.push({ type: 'apply', index, command, result, writer: ownerOf(client) });
    noteIfResubmitted(core, entry.request, index);
    if (isDuplicateRequest(outcome, index)) {
      effects.push({ type: 'note', note: { note: 'repeated', index, first: outcome.index } });
    }
    if (service.isStopped && !wasStopped) {
      const digest = service.digest();
      effects.push({ type: 'note', note: { note: 'epochEnded', index, digest } });
    }
    addReply(core, entry.request, outcome, replies);
  }
  sendAllReplies(core, replies);
}

/** Notes a request that was removed from the log and that its client has sent again. */
function noteIfResubmitted(
  { state, effects }: LogCore,
  request: ClientRequest,
  index: number,
): void {
  if (state.truncatedRequests.size === 0) return;
  const key = requestKey(request);
  const before = state.truncatedRequests.get(key);
  if (before === undefined) return;
  state.truncatedRequests.delete(key);
  effects.push({ type: 'note', note: { note: 'askedAgain', index, before } });
}

/** Loads `snapshot`: everything up to it counts as applied. Returns `false` if it is malformed. */
export function applySnapshot(core: LogCore, snapshot: Snapshot): boolean {
  const { state, context, effects } = core;
  const checkpoint = parseCheckpoint(snapshot.data);
  if (!checkpoint) return false;
  const { lastIncludedIndex: index } = snapshot;
  const wasStopped = context.service.isStopped;
  context.service.restoreCheckpoint(checkpoint);
  state.snapshot = snapshot;
  state.commitIndex = index;
  state.lastApplied = index;
  effects.push({ type: 'restore', index });
  if (checkpoint.stoppedAt !== null && !wasStopped) {
    const digest = context.service.digest();
    const note = { note: 'epochEnded', index: checkpoint.stoppedAt, digest } as const;
    effects.push({ type: 'note', note });
  }
  return true;
}

/** The checkpoint in `data`, or `null` if it is malformed. */
function parseCheckpoint(data: string): ServiceCheckpoint | null {
  let value: unknown;
  try {
    value = JSON.parse(data);
  } catch {
    return null;
  }
  const parsed = v.safeParse(serviceCheckpointSchema, value, { abortEarly: true });
  return parsed.success ? parsed.output : null;
}
