/** Recovery (§4.3): a replica without a disk has lost its memory in a crash, and gets a log back from the others. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { beginCopy, firstPartRequest, partFor } from '#protocols/shared/log/catching-up.ts';
import type { Message } from './messages.ts';
import { addFirstPart } from './state-transfer.ts';
import { armRepeat, changeRole, note, send, type Vr, type VrState } from './state.ts';

/** §4.3, step 1: takes part in nothing from now on, and asks all others (VR16). */
export function startRecovery(vr: Vr): void {
  const { copy } = vr.state;
  changeRole(vr, { name: 'recovering', answers: new Map() });
  vr.state.interruptedCopy = copy;
  sendRecovery(vr);
}

/** Its incarnation is the paper's nonce: no earlier life has used it. The timer repeats the question. */
export function sendRecovery(vr: Vr): void {
  const { incarnation: nonce, lives } = vr.state;
  armRepeat(vr);
  send(vr, vr.others, { type: 'Recovery', nonce, lives });
}

/** §4.3, step 2: a replica in status normal answers with its view, and the primary also with its log (VR17). */
export function onRecovery(vr: Vr, from: ReplicaId, message: Message<'Recovery'>): void {
  const { role, currentTerm: view, lives } = vr.state;
  if (role.name !== 'leader' && role.name !== 'backup') return;
  const log = role.name === 'leader' ? partFor(vr, from, firstPartRequest(0)) : null;
  send(vr, [from], { type: 'RecoveryResponse', view, nonce: message.nonce, log, lives });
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
  const hasChosen = state.copy !== null;
  if (hasChosen) return;

  role.answers.set(from, message);
  const primary = rules.recoversFrom(role, state.voters);
  if (primary === null) return;
  const chosen = role.answers.get(primary);
  if (!chosen?.log) return;
  state.currentTerm = chosen.view;
  state.copy = beginCopy(primary, 0);
  addFirstPart(vr, state.copy, chosen.log);
}

/**
 * VR19, not in the paper: learns from the `lives` in a message who has restarted, and drops what these replicas said
 * before. Returns whether the message itself counts.
 */
export function learnLives(vr: Vr, from: ReplicaId, theirs: readonly number[]): boolean {
  const { state, rules } = vr;
  const { voters, self, lives: before } = state;
  state.lives = before.map((life, place) => {
    return voters[place] === self ? life : Math.max(life, theirs[place] ?? 0);
  });
  const isOutdated = (lives: readonly number[], place: number): boolean =>
    rules.isOfFormerLife(lives[place] ?? 0, state.lives[place] ?? 0);

  for (const [place, id] of voters.entries()) {
    if (!isOutdated(before, place)) continue;
    const hadAnswered = dropAnswerOf(id, state.role);
    if (hadAnswered) note(vr, { note: 'formerLifeIgnored', of: id });
  }
  if (!isOutdated(theirs, voters.indexOf(from))) return true;
  note(vr, { note: 'formerLifeIgnored', of: from });
  return false;
}

/** Returns whether there was one. A log that is chosen already stays chosen: the majority that led to it stands. */
function dropAnswerOf(id: ReplicaId, role: VrState['role']): boolean {
  if (role.name === 'changing') return role.offers.delete(id);
  if (role.name === 'recovering') return role.answers.delete(id);
  return false;
}
