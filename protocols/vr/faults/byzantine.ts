/** Byzantine behaviours (lies) for VR, which tolerates only crash faults. */
import {
  editSends,
  equivocationVictims,
  send,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import type { Mutator } from '#protocols/shared/byzantine/mutator.ts';
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { falsifiedEntries, withoutRequestsOf } from '#protocols/shared/log/faults.ts';
import type { VrNote } from '../events.ts';
import type { VrMessage } from '../messages.ts';
import type { VrState } from '../state.ts';
import { vrLie } from './lie-ids.ts';

type LieKind = BehaviourKind<VrMessage, VrState, VrNote>;

const oneLiarSufficesText = 'VR tolerates no liar: one is enough.';
const emptyLog = { after: 0, entries: [], piece: null, last: 0, commit: 0 } as const;

/** Builds a lie that applies `change` to every message sent to the victims. */
const rewriteMessages =
  (change: (message: VrMessage) => VrMessage): LieKind['begin'] =>
  (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => send(to, change(message)));

/** Builds a lie that follows the protocol, but sends its victims an extra message after every fourth step. */
const injectMessages =
  (messageOf: (state: Readonly<VrState>) => VrMessage): LieKind['begin'] =>
  (behaviour, liar) => {
    let steps = 0;
    return (event, step) => {
      const effects = step(event);
      if (++steps % 4 !== 0) return effects;
      return [
        ...effects,
        ...send<VrMessage, VrNote>(victimsOf(behaviour, liar), messageOf(liar.state)),
      ];
    };
  };

/** A later view in which the Byzantine replica is the primary. */
function laterViewAsPrimary({ currentTerm, voters, self }: Readonly<VrState>): number {
  const view = currentTerm - (currentTerm % voters.length) + voters.length + voters.indexOf(self);
  return Math.min(view, limits.integerMax);
}

/** Forges a later view whose log replaces the primary's latest commands, and claims that they are committed. */
const posingAsPrimary: LieKind['begin'] = (behaviour, liar) => (event, step) => {
  if (event.type !== 'receive' || event.message.type !== 'Prepare') return step(event);
  const { op } = event.message;
  const view = laterViewAsPrimary(liar.state);
  const entries = falsifiedEntries(event.message.entries).map((entry) => ({
    ...entry,
    term: view,
  }));
  const log = { ...emptyLog, after: op - entries.length, entries, last: op, commit: op };
  const victims = victimsOf(behaviour, liar).filter((id) => id !== event.from);
  return [...send<VrMessage, VrNote>(victims, { type: 'StartView', view, log }), ...step(event)];
};

const protocolLies: readonly Omit<LieKind, 'convictedBy'>[] = [
  {
    id: vrLie.hideLog,
    attacks: 'votes',
    title: 'Say “I stored it”, and store nothing',
    waitsFor: 'election',
    forecast: () =>
      `It offers an empty log at a view change, so committed operations can vanish. ${oneLiarSufficesText}`,
    begin: rewriteMessages((message) =>
      message.type === 'DoViewChange' ? { ...message, log: emptyLog } : message,
    ),
  },
  {
    id: vrLie.claimNewestLog,
    attacks: 'elections',
    title: 'Claim that your empty log is the newest',
    waitsFor: 'election',
    forecast: () =>
      `The next view change chooses its log, which lacks all committed operations. Replicas that notice this stop. ${oneLiarSufficesText}`,
    // The liar reports the new view as `lastNormal`. With the previous view, a longer log would still win.
    begin: rewriteMessages((message) =>
      message.type === 'DoViewChange'
        ? { ...message, lastNormal: message.view, log: emptyLog }
        : message,
    ),
  },
  {
    id: vrLie.equivocate,
    attacks: 'proposals',
    title: 'When you lead, send a false command',
    waitsFor: 'leading',
    targetsHalf: true,
    forecast: () => `Replicas execute logs that differ. ${oneLiarSufficesText}`,
    begin: (behaviour, liar) =>
      editSends(equivocationVictims(behaviour, liar), (message, to) =>
        send(
          to,
          message.type === 'Prepare'
            ? { ...message, entries: falsifiedEntries(message.entries) }
            : message,
        ),
      ),
  },
  {
    id: vrLie.forgeStartView,
    attacks: 'elections',
    title: 'Act as the leader, although nobody asked for it',
    waitsFor: 'message',
    forecast: () =>
      `Backups obey any later view, and drop what they have not executed. ${oneLiarSufficesText}`,
    begin: injectMessages((state) => {
      const log = { ...emptyLog, after: state.commitIndex, last: state.commitIndex };
      return { type: 'StartView', view: laterViewAsPrimary(state), log };
    }),
  },
  {
    id: vrLie.requestViewChanges,
    attacks: 'elections',
    title: 'Ask for a new leader all the time',
    waitsFor: 'message',
    forecast: () => 'Nothing happens: a replica leaves its view only if a majority asks for that.',
    begin: injectMessages(({ currentTerm }) => ({
      type: 'StartViewChange',
      view: Math.min(currentTerm + 1, limits.integerMax),
      entered: false,
    })),
  },
  {
    id: vrLie.forceViewChanges,
    attacks: 'elections',
    title: 'Force a new leader all the time',
    waitsFor: 'message',
    forecast: () =>
      `It claims to have left the view, so all must follow: endless view changes. ${oneLiarSufficesText}`,
    begin: injectMessages(({ currentTerm }) => ({
      type: 'StartViewChange',
      view: Math.min(currentTerm + 1, limits.integerMax),
      entered: true,
    })),
  },
  {
    id: vrLie.poseAsPrimary,
    attacks: 'proposals',
    title: 'Pose as the leader, and send a false command',
    targetsFollowers: true,
    waitsFor: 'following',
    forecast: () =>
      `The other backups believe you, and commit the false command. ${oneLiarSufficesText}`,
    isSkippedByRandomRuns: true,
    begin: posingAsPrimary,
  },
];

const messageMutator: Mutator<VrMessage> = {
  mutations(message, received) {
    const sameType = received.filter((other) => other.type === message.type);
    if (!('view' in message)) return sameType;
    const views = [message.view + 1, Math.max(0, message.view - 1)];
    return [...views.map((view) => ({ ...message, view })), ...sameType];
  },
  withHugeView: (message) =>
    'view' in message ? { ...message, view: limits.integerMax } : message,
  forge: () => null,
  corruptState(message) {
    if (message.type !== 'NewState' || !message.log.piece) return null;
    const chunk = { ...message.log.piece, data: message.log.piece.data.replaceAll('1', '2') };
    return { ...message, log: { ...message.log, piece: chunk } };
  },
  withoutClient: withoutRequestsOf,
};

export const behaviours: readonly LieKind[] = [
  ...protocolLies.map((lie) => ({ ...lie, convictedBy: [] })),
  ...genericBehaviours<VrMessage, VrState, VrNote>(messageMutator),
];
