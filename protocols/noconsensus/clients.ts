/** Handles client requests. The replica that receives one coordinates its reads and writes, as in Dynamo. */
import type { Result, StampedRequest } from '#protocols/shared/contract/service/client.ts';
import { evaluateCommand } from '#protocols/shared/contract/service/commands.ts';
import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import { mergeVersion } from './merging.ts';
import type { MessageOf, Version } from './messages.ts';
import { ancestorsOfNextVersion, compareStamps, hasRoomForClient } from './rules.ts';
import { requestIdOf, send, type QuorumOperation, type StoreStep } from './state.ts';

/** Begins a request, or a retry of it. Every command but `put` reads its key first (Dynamo §4.5; NC4, NC6). */
export function onRequest(step: StoreStep, request: StampedRequest): void {
  const { state } = step;
  const { client, seq, command } = request;
  const pending = state.pendingOperations.get(requestIdOf(request));
  if (pending) return resendToSilentPeers(step, pending);
  const highestVersion = state.versions.byKey.get(command.key);
  if (command.op === 'put' || state.quorum === 1) return execute(step, request, highestVersion);
  addPendingOperation(step, {
    request,
    awaitedReply: 'Found',
    responders: new Set([state.self]),
    highestVersion,
  });
  send(step, state.others, { type: 'Read', client, seq, key: command.key });
}

/** Answers with the version that the replica holds (Dynamo §4.5; NC4). */
export function onRead(step: StoreStep, from: ReplicaId, read: MessageOf<'Read'>): void {
  const { client, seq, key } = read;
  const version = step.state.versions.byKey.get(key) ?? null;
  send(step, [from], { type: 'Found', client, seq, version });
}

/** Executes the command on the highest version among R answers, without read repair (Dynamo §4.5; NC4, NC5). */
export function onFound(step: StoreStep, from: ReplicaId, found: MessageOf<'Found'>): void {
  const { state, rules } = step;
  const operation = state.pendingOperations.get(requestIdOf(found));
  if (operation?.awaitedReply !== 'Found') return;
  const { version } = found;
  if (version && version.key !== operation.request.command.key) return;
  if (version && rules.replaces(version, operation.highestVersion))
    operation.highestVersion = version;
  if (operation.responders.add(from).size < state.quorum) return;
  state.pendingOperations.delete(requestIdOf(found));
  execute(step, operation.request, operation.highestVersion);
}

/** Stores the version if it is newer, and acknowledges either way once the disk has written (Dynamo §4.5; NC3). */
export function onWrite(step: StoreStep, from: ReplicaId, { version }: MessageOf<'Write'>): void {
  const { client, seq } = version;
  if (mergeVersion(step, version)) send(step, [from], { type: 'Written', client, seq });
}

/** Answers the client after W acknowledgements, its own included (Dynamo §4.5; NC4). */
export function onWritten(step: StoreStep, from: ReplicaId, written: MessageOf<'Written'>): void {
  const { state } = step;
  const operation = state.pendingOperations.get(requestIdOf(written));
  if (operation?.awaitedReply !== 'Written') return;
  if (operation.responders.add(from).size < state.quorum) return;
  state.pendingOperations.delete(requestIdOf(written));
  replyToClient(step, operation.request, operation.result);
}

/** Executes a command on the version that was read. The read and the write are not atomic (NC6). */
function execute(step: StoreStep, request: StampedRequest, found: Version | undefined): void {
  const { time, client, seq, command } = request;
  // A retry that finds its own version must not compare with it, or append to it.
  if (found && compareStamps(found, request) === 0) {
    return startWrite(step, request, found, { ok: true, value: found.value });
  }
  const { result, writes } = evaluateCommand(command, () => found?.value ?? null);
  if (!writes[0]) return replyToClient(step, request, result);
  const version = { ...writes[0], time, client, seq, ancestors: ancestorsOfNextVersion(found) };
  const { totalBytes, bytesByWriter, byKey } = step.state.versions;
  const used = { total: totalBytes, ofWriter: bytesByWriter.get(ownerOf(client)) ?? 0 };
  if (!hasRoomForClient(used, version, byKey.get(version.key))) {
    return replyToClient(step, request, {
      ok: false,
      error: 'state-full',
      value: found?.value ?? null,
    });
  }
  startWrite(step, request, version, result);
}

/** Sends the version while the local disk writes it. The local acknowledgement comes back as a message (K4). */
function startWrite(
  step: StoreStep,
  request: StampedRequest,
  version: Version,
  result: Result,
): void {
  const message = { type: 'Write', version } as const;
  addPendingOperation(step, {
    request,
    awaitedReply: 'Written',
    responders: new Set(),
    version,
    result,
  });
  send(step, step.state.others, message);
  onWrite(step, step.state.self, message);
}

/** On a client's retry, resends the operation to the replicas that have not responded. */
function resendToSilentPeers(step: StoreStep, operation: QuorumOperation): void {
  const { client, seq, command } = operation.request;
  const silent = step.state.others.filter((id) => !operation.responders.has(id));
  if (operation.awaitedReply === 'Found') {
    send(step, silent, { type: 'Read', client, seq, key: command.key });
  } else send(step, silent, { type: 'Write', version: operation.version });
}

/** Records a pending operation. Above the limit, the oldest one is dropped, and its client retries (K11). */
function addPendingOperation(
  { state: { pendingOperations }, effects }: StoreStep,
  operation: QuorumOperation,
): void {
  pendingOperations.set(requestIdOf(operation.request), operation);
  for (const [, oldest] of evictOldest(pendingOperations, limits.queriesWaitingMax)) {
    const { client, seq } = oldest.request;
    const reply = { type: 'refused', seq, reason: 'overloaded', leader: null } as const;
    effects.push({ type: 'reply', to: client, reply });
  }
}

function replyToClient(
  { effects }: StoreStep,
  { client, seq }: StampedRequest,
  result: Result,
): void {
  const reply = { type: 'done', seq, index: 0, result, leader: null } as const;
  effects.push({ type: 'reply', to: client, reply });
}
