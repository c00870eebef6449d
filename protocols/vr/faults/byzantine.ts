/** Byzantine behaviours (lies) for VR, which tolerates only crash faults. */
import {
  editSends,
  equivocationVictims,
  send,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import type { Mutator } from '#protocols/shared/byzantine/mutator.ts';
import { twoWordsLie } from '#protocols/shared/byzantine/two-words.ts';
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { falsifiedEntries } from '#protocols/shared/log/faults.ts';
import { logProbe, tellWordsInLog } from '#protocols/shared/log/two-words.ts';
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

/** A backup forges a later view, whose log ends with its write as committed. Everybody obeys, also the real primary. */
const tellTwoWords: LieKind = twoWordsLie(
  {
    id: vrLie.twoWords,
    waitsFor: 'message',
    tellsWords: 'posing as leader',
    forecast: () => `Each replica believes you, so the copies differ. ${oneLiarSufficesText}`,
  },
  logProbe,
  (writes, { state, voters, self }) =>
    tellWordsInLog(writes, state, {
      ackType: 'PrepareOk',
      messages() {
        const view = laterViewAsPrimary(state);
        const after = state.lastApplied;
        const entries = [{ kind: 'command', term: view, request: writes.first }] as const;
        const log = { ...emptyLog, after, entries, last: after + 1, commit: after + 1 };
        const others = voters.filter((id) => id !== self);
        return send(others, { type: 'StartView', view, log });
      },
    }),
);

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
};

export const behaviours: readonly LieKind[] = [
  ...protocolLies.map((lie) => ({ ...lie, convictedBy: [] })),
  tellTwoWords,
  ...genericBehaviours<VrMessage, VrState, VrNote>(messageMutator),
];
