/** Byzantine behaviours (lies) for Zab, which tolerates only crash faults. */
import {
  editSends,
  equivocationVictims,
  send,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import type { Mutator } from '#protocols/shared/byzantine/mutator.ts';
import { twoWordsLie } from '#protocols/shared/byzantine/two-words.ts';
import type { BehaviourKind, Lie } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { falsifiedEntries } from '#protocols/shared/log/faults.ts';
import { logProbe, tellWordsInLog } from '#protocols/shared/log/two-words.ts';
import type { ZabNote } from '../events.ts';
import type { ZabMessage } from '../messages.ts';
import type { ZabState } from '../state.ts';
import { zabLie } from './lie-ids.ts';

type LieKind = BehaviourKind<ZabMessage, ZabState, ZabNote>;
type LieMetadata = Pick<LieKind, 'id' | 'attacks' | 'title' | 'waitsFor' | 'targetsHalf'>;

const oneLiarSufficesText = 'Zab tolerates no liar: one is enough.';

const defineLie = (info: LieMetadata, effect: string, begin: LieKind['begin']): LieKind => ({
  ...info,
  begin,
  convictedBy: [],
  forecast: () => `${effect} ${oneLiarSufficesText}`,
});

/** Makes `self` win each election among `voters`. */
function claimBestHistory(self: ReplicaId, voters: readonly ReplicaId[]): Lie<ZabMessage, ZabNote> {
  const history = { currentEpoch: limits.integerMax, lastZxid: { index: 0, term: 0 } };
  const worst = { ...history, currentEpoch: 0 };
  const claim = editSends<ZabMessage, ZabNote>(voters, (message, to) =>
    send(to, message.type === 'Vote' ? { ...message, candidate: self, history } : message),
  );
  // Falsify incoming histories too, so that the liar's own core believes that no peer has a better one.
  return (event, step) => {
    if (event.type !== 'receive' || !('history' in event.message)) return claim(event, step);
    return claim({ ...event, message: { ...event.message, history: worst } }, step);
  };
}

/**
 * A follower obeys only the leader that it has elected, so nobody can pose as one. But a leader gives up if a follower
 * reports a later epoch. The liar does that, and wins the election.
 */
const tellTwoWords: LieKind = twoWordsLie(
  {
    id: zabLie.twoWords,
    waitsFor: 'leading',
    tellsWords: 'after an election',
    forecast: () => `Each replica believes you, so the copies differ. ${oneLiarSufficesText}`,
  },
  logProbe,
  (writes, { state, voters, self }) => {
    const cheat = claimBestHistory(
      self,
      voters.filter((id) => id !== self),
    );
    let isCampaigning = false;
    const attempt = tellWordsInLog<ZabMessage, ZabNote>(writes, state, {
      ackType: null,
      messages() {
        isCampaigning = true;
        // A replica that has looked for a leader alone is rounds ahead, and would sit out the others' election.
        Object.assign(state.vote, { round: 0 });
        const leader = voters.filter((id) => id === state.leaderId);
        return send(leader, { type: 'FollowerInfo', acceptedEpoch: state.currentTerm + 1 });
      },
    });
    return {
      ...attempt,
      lie(event, step) {
        if (state.role.name === 'leader') isCampaigning = false;
        return attempt.lie(event, (next) => (isCampaigning ? cheat(next, step) : step(next)));
      },
    };
  },
);

const zabSpecificLies: readonly LieKind[] = [
  defineLie(
    {
      id: zabLie.ackWithoutStoring,
      attacks: 'votes',
      title: 'Acknowledge commands, and throw them away',
      waitsFor: 'following',
    },
    'A committed command may vanish with the next leader.',
    (behaviour, liar) => (event, step) => {
      if (event.type !== 'receive') return step(event);
      if (!victimsOf(behaviour, liar).includes(event.from)) return step(event);
      const { message, from } = event;
      if (message.type === 'Ping') return step({ ...event, message: { ...message, last: 0 } });
      if (message.type !== 'Propose') return step(event);
      const index = Math.min(limits.integerMax, message.after + message.entries.length);
      return send([from], { type: 'Ack', epoch: message.epoch, index, round: 0 });
    },
  ),
  defineLie(
    {
      id: zabLie.claimBestHistory,
      attacks: 'elections',
      title: 'Claim the best history in the next election',
      waitsFor: 'election',
    },
    'You are elected, and the others remove what your log lacks.',
    (behaviour, liar) => claimBestHistory(liar.self, victimsOf(behaviour, liar)),
  ),
  defineLie(
    {
      id: zabLie.equivocate,
      attacks: 'proposals',
      title: 'When you lead, send a false command to half of the others',
      waitsFor: 'leading',
      targetsHalf: true,
    },
    'Replicas execute logs that differ.',
    (behaviour, liar) =>
      editSends(equivocationVictims(behaviour, liar), (message, to) => {
        if (message.type !== 'Propose') return send(to, message);
        return send(to, { ...message, entries: falsifiedEntries(message.entries) });
      }),
  ),
];

const mapEpoch = (message: ZabMessage, epoch: (old: number) => number): ZabMessage =>
  'epoch' in message ? { ...message, epoch: epoch(message.epoch) } : message;

const messageMutator: Mutator<ZabMessage> = {
  mutations: (message, received) => [
    ...[1, -1].map((by) => mapEpoch(message, (epoch) => Math.max(0, epoch + by))),
    ...received.filter(({ type }) => type === message.type),
  ],
  withHugeView: (message) => mapEpoch(message, () => limits.integerMax),
  forge: () => null,
  corruptState(message) {
    if (message.type !== 'NewLeader' || !message.part.piece) return null;
    const chunk = { ...message.part.piece, data: message.part.piece.data.replaceAll('1', '2') };
    return { ...message, part: { ...message.part, piece: chunk } };
  },
};

export const behaviours = [
  ...zabSpecificLies,
  tellTwoWords,
  ...genericBehaviours<ZabMessage, ZabState, ZabNote>(messageMutator),
];
