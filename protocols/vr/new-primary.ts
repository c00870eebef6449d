/** The end of a view change (§4.2): the new primary has fetched the best log, and starts its view. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { logPartAfter } from '#protocols/shared/log/catching-up.ts';
import { entryAt, lastIndexOf } from '#protocols/shared/log/log.ts';
import { initialLeaderRole } from '#protocols/shared/log/state.ts';
import {
  sendPrepareOk,
  addToClientTable,
  changeRole,
  commitUpTo,
  note,
  type LogOffer,
  type Primary,
  send,
  type Vr,
} from './state.ts';

/** §4.2, steps 3 and 4: the new primary has the log of `winner`. It executes what is committed, and tells all (VR9). */
export function startView(vr: Vr, rankedOffers: readonly LogOffer[], winner: ReplicaId): void {
  const { state } = vr;
  const { currentTerm: view, log } = state;
  const commitNumbers = rankedOffers.map((offer) => offer.log.commit);
  commitUpTo(vr, Math.max(...commitNumbers));
  becomePrimary(vr, rankedOffers);
  const offered = rankedOffers.map(({ from }) => from);
  note(vr, { note: 'viewStarted', view, offered, winner, op: lastIndexOf(log) });
  // Every sender of a DoViewChange has the log up to here. Other replicas fetch what they lack.
  const after = Math.max(log.baseIndex, Math.min(state.commitIndex, ...commitNumbers));
  send(vr, vr.peers, { type: 'StartView', view, log: logPartAfter(state, after) });
  sendPrepareOk(vr, state.self);
}

/**
 * Begins to lead the current view, and rebuilds the client table from the log (VR6).
 *
 * @param rankedOffers the logs of the view change that ends here
 */
export function becomePrimary(vr: Vr, rankedOffers: readonly LogOffer[]): void {
  const { log, voters, commitIndex } = vr.state;
  const primary: Primary = {
    ackedOps: voters.map(() => 0),
    ackedRounds: voters.map(() => 0),
    activeReplicas: new Set(),
    clientTable: new Map(),
    opAtViewStart: lastIndexOf(log),
    lastCommitSent: commitIndex,
    rankedOffers,
    ...initialLeaderRole(),
  };
  for (let op = vr.rules.clientTableStart(vr.state) + 1; op <= primary.opAtViewStart; op++) {
    const entry = entryAt(log, op);
    if (entry?.kind === 'command') addToClientTable(primary, entry.request);
  }
  changeRole(vr, primary);
}
