/** The reliable broadcast of one batch (HB-2, HB-3): all honest replicas deliver the same one, or none delivers any. */
import type { ReplicaId } from '../contract/ids.ts';
import { mayAnswer } from '../kit/answers.ts';
import { say } from '../kit/signed.ts';
import { othersThan } from '../slots/state.ts';
import { echoedWrite, readiedWrite } from './durable.ts';
import { digestOfPayload } from './messages.ts';
import type { BroadcastMessage, BroadcastStatement, FetchBatch, Payload } from './messages.ts';
import { note, placeOf, proposalAt, proposerOf, send, slotAt } from './state.ts';
import type { Badger, Held, Proposal } from './state.ts';

/** Begins the broadcast of this replica's own batch. Its ECHO is on the disk first, so it proposes only once. */
export function broadcast(badger: Badger, proposal: Proposal, payload: Payload): void {
  hold(badger, proposal, { digest: digestOfPayload(payload), payload });
  sayVal(badger, proposal, othersThan(badger.state));
  sayEcho(badger, proposal, badger.state.setting.voters);
}

/** A statement counts for its signer, whoever has brought it (K9). */
export function onBroadcast(badger: Badger, proposal: Proposal, message: BroadcastMessage): void {
  const { signer, body } = message.statement;
  if (message.type !== 'VAL') {
    const votes = message.type === 'ECHO' ? proposal.echoes : proposal.readies;
    if (!votes.has(signer)) votes.set(signer, body.digest);
    return advanceBroadcast(badger, proposal);
  }
  const { state, rules } = badger;
  const { digest, n } = body;
  if (digest === proposal.echoed?.digest) return;
  const refuse = (reason: 'not-proposer' | 'wrong-digest' | 'second-batch'): void =>
    note(badger, { note: 'batchRefused', from: signer, n, reason });
  if (signer !== proposerOf(state, proposal)) return refuse('not-proposer');
  if (digest !== digestOfPayload(message.payload)) return refuse('wrong-digest');
  if (!rules.mayEcho(proposal)) return refuse('second-batch');
  hold(badger, proposal, { digest, payload: message.payload });
  sayEcho(badger, proposal, state.setting.voters);
  advanceBroadcast(badger, proposal);
}

/** An ECHO promises the batch to all who ask for it (HB-3), also after a restart. */
function hold({ effects }: Badger, proposal: Proposal, held: Held): void {
  proposal.echoed = held;
  effects.push({ type: 'persist', writes: [echoedWrite(proposal, held.payload)] });
}

/** HB-2, HB-3: takes every step that the ECHO and READY messages allow. */
export function advanceBroadcast(badger: Badger, proposal: Proposal): void {
  const { state, rules, effects } = badger;
  const { voters } = state.setting;
  const ready = proposal.readied === null ? rules.readyFor(proposal, voters.length) : null;
  if (ready !== null) {
    proposal.readied = ready;
    effects.push({ type: 'persist', writes: [readiedWrite(proposal, ready)] });
    sayReady(badger, proposal, voters);
  }
  const digest = proposal.delivered ? null : rules.deliverable(proposal, voters.length);
  if (digest === null) return;
  const { n, proposer, echoed, echoes, asked } = proposal;
  if (echoed?.digest === digest) return deliver(badger, proposal, echoed);
  const to = voters.filter((id) => echoes.get(id) === digest && !asked.has(id));
  for (const id of to) asked.add(id);
  if (to.length > 0) send(badger, to, { type: 'FETCH-BATCH', n, proposer, digest });
}

export function onFetchBatch(badger: Badger, from: ReplicaId, asked: FetchBatch): void {
  const { n, proposer, digest } = asked;
  const held = proposalAt(badger.state, asked)?.echoed;
  if (held?.digest !== digest || !mayAnswer(badger, from, `batch ${n} ${proposer}`)) return;
  send(badger, [from], { type: 'BATCH', n, proposer, payload: held.payload });
}

/** HB-3: any replica may send the batch. The digest shows whether it is the right one. */
export function onBatch(badger: Badger, proposal: Proposal, payload: Payload): void {
  const { state, rules } = badger;
  const digest = rules.deliverable(proposal, state.setting.voters.length);
  if (proposal.delivered || digest === null || digest !== digestOfPayload(payload)) return;
  note(badger, { note: 'batchFetched', n: proposal.n, of: proposerOf(state, proposal) });
  deliver(badger, proposal, { digest, payload });
}

function deliver(badger: Badger, proposal: Proposal, held: Held): void {
  proposal.delivered = held;
  slotAt(badger.state, proposal.n).delivered.push(proposal);
}

/** Sends all own statements again, unchanged. */
export function repeatBroadcast(
  badger: Badger,
  proposal: Proposal,
  to: readonly ReplicaId[],
): void {
  if (proposal.proposer === placeOf(badger.state)) sayVal(badger, proposal, to);
  sayEcho(badger, proposal, to);
  sayReady(badger, proposal, to);
}

const statementOn = (
  { state }: Badger,
  { n, proposer }: Proposal,
  kind: BroadcastStatement['kind'],
  digest: string,
) => say<BroadcastStatement>(state.self, { kind, n, proposer, digest });

function sayVal(badger: Badger, proposal: Proposal, to: readonly ReplicaId[]): void {
  if (!proposal.echoed) return;
  const { digest, payload } = proposal.echoed;
  send(badger, to, { type: 'VAL', statement: statementOn(badger, proposal, 'VAL', digest), payload });
}

function sayEcho(badger: Badger, proposal: Proposal, to: readonly ReplicaId[]): void {
  if (!proposal.echoed) return;
  const statement = statementOn(badger, proposal, 'ECHO', proposal.echoed.digest);
  send(badger, to, { type: 'ECHO', statement });
}

function sayReady(badger: Badger, proposal: Proposal, to: readonly ReplicaId[]): void {
  if (proposal.readied === null) return;
  const statement = statementOn(badger, proposal, 'READY', proposal.readied);
  send(badger, to, { type: 'READY', statement });
}
