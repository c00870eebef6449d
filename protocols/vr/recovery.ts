/** Recovery (§4.3): a replica without a disk has lost its memory in a crash, and gets a log back from the others. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { beginCopy, firstPartRequest, serveLogPart } from '#protocols/shared/log/catching-up.ts';
import type { Message } from './messages.ts';
import { addFirstLogPart } from './state-transfer.ts';
import { armResendTimer, changeRole, note, send, type Vr, type VrState } from './state.ts';

/** §4.3, step 1: stops taking part in the protocol, and sends Recovery to all others (VR16). */
export function startRecovery(vr: Vr): void {
  const { transfer } = vr.state;
  changeRole(vr, { name: 'recovering', responses: new Map() });
  vr.state.pausedTransfer = transfer;
  sendRecovery(vr);
}

/** The incarnation number is the paper's nonce, since it differs after every restart. A timer retransmits the request. */
export function sendRecovery(vr: Vr): void {
  const { incarnation: nonce, incarnations } = vr.state;
  armResendTimer(vr);
  send(vr, vr.peers, { type: 'Recovery', nonce, lives: incarnations });
}

/** §4.3, step 2: a replica in status normal answers with its view, and the primary also with its log (VR17). */
export function onRecovery(vr: Vr, from: ReplicaId, message: Message<'Recovery'>): void {
  const { role, currentTerm: view, incarnations } = vr.state;
  if (role.name !== 'leader' && role.name !== 'backup') return;
  const log = role.name === 'leader' ? serveLogPart(vr, from, firstPartRequest(0)) : null;
  send(vr, [from], {
    type: 'RecoveryResponse',
    view,
    nonce: message.nonce,
    log,
    lives: incarnations,
  });
}

/** §4.3, step 3: after a majority of answers, fetches the log of the primary of their highest view (VR18). */
export function onRecoveryResponse(
  vr: Vr,
  from: ReplicaId,
  message: Message<'RecoveryResponse'>,
): void {
  const { state, rules } = vr;
  const { role } = state;
  if (role.name !== 'recovering' || message.nonce !== state.incarnation) return;
  const hasChosen = state.transfer !== null;
  if (hasChosen) return;

  role.responses.set(from, message);
  const primary = rules.recoverySource(role, state.voters);
  if (primary === null) return;
  const primaryResponse = role.responses.get(primary);
  if (!primaryResponse?.log) return;
  state.currentTerm = primaryResponse.view;
  state.transfer = beginCopy(primary, 0);
  addFirstLogPart(vr, state.transfer, primaryResponse.log);
}

/**
 * Merges a message's incarnation numbers, and drops earlier responses of replicas that have since restarted. Returns
 * whether the message itself is from its sender's current incarnation (VR19; not in the paper).
 */
export function mergeIncarnations(vr: Vr, from: ReplicaId, received: readonly number[]): boolean {
  const { state, rules } = vr;
  const { voters, self, incarnations: before } = state;
  state.incarnations = before.map((recorded, index) => {
    return voters[index] === self ? recorded : Math.max(recorded, received[index] ?? 0);
  });
  const isOutdated = (vector: readonly number[], index: number): boolean =>
    rules.isOldIncarnation(vector[index] ?? 0, state.incarnations[index] ?? 0);

  for (const [index, id] of voters.entries()) {
    if (!isOutdated(before, index)) continue;
    const hadAnswered = dropResponseFrom(id, state.role);
    if (hadAnswered) note(vr, { note: 'formerLifeIgnored', of: id });
  }
  if (!isOutdated(received, voters.indexOf(from))) return true;
  note(vr, { note: 'formerLifeIgnored', of: from });
  return false;
}

/** Drops the DoViewChange or RecoveryResponse of `id`, and returns whether there was one. A chosen log stays chosen. */
function dropResponseFrom(id: ReplicaId, role: VrState['role']): boolean {
  if (role.name === 'changing') return role.logOffers.delete(id);
  if (role.name === 'recovering') return role.responses.delete(id);
  return false;
}
