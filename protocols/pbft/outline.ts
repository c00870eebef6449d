/** The entry of PBFT in the protocol registry: all that a page needs, without the core. */
import * as v from 'valibot';
import {
  clientQuerySchema,
  signedRequestSchema,
} from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  byzantineTerms,
  type LetterMeaning,
  type Terms,
  viewTerms,
} from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import { codec } from './codec.ts';
import { pbftEvents, type PbftNote } from './events.ts';
import { pbftAccountability } from './evidence.ts';
import { messageSchema, type PbftMessage } from './messages.ts';
import { readModesOf, repliesNeeded, switches, failoverTicks } from './setting.ts';
import { type PbftState, timers } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';

/** The abbreviations of messages in diagrams. All but COMPLAINT are in the paper. */
const messageAbbreviations: readonly LetterMeaning[] = [
  {
    messageType: 'PRE-PREPARE',
    letters: 'PP',
    name: 'pre-prepare',
    meaning: 'the primary proposes a batch for a slot',
  },
  {
    messageType: 'PREPARE',
    letters: 'P',
    name: 'prepare',
    meaning: 'a backup accepts one proposal for a slot',
  },
  {
    messageType: 'COMMIT',
    letters: 'C',
    name: 'commit',
    meaning: 'its sender saw a quorum for the proposal',
  },
  {
    messageType: 'VIEW-CHANGE',
    letters: 'VC',
    name: 'view-change',
    meaning: 'its sender asks for the next view',
  },
  {
    messageType: 'NEW-VIEW',
    letters: 'NV',
    name: 'new-view',
    meaning: 'the new primary begins its view',
  },
  {
    messageType: 'CHECKPOINT',
    letters: 'CP',
    name: 'checkpoint',
    meaning: 'the state after a slot; older votes can go',
  },
  {
    messageType: 'COMPLAINT',
    letters: 'CT',
    name: 'complaint',
    meaning: 'with the option Complaints: its sender has waited too long',
  },
];

const terms: Terms = {
  ...byzantineTerms,
  ...viewTerms,
  voteCountText: (votes, quorum) => `${votes} of ${quorum} ask for this view`,
  logs: 'Slots',
  log: 'slots',
  entry: 'slot',
  anEntry: 'a slot',
  entries: 'slots',
  committedWord: 'committed',
  noop: 'null request',
  emptyLogText: 'No slot is used yet.',
  positionText: (index) => `command ${index}`,
  executedOneText: (index, command) => `Committed and executed: ${command} (command ${index})`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 command is' : `${count} commands are`} committed and executed, up to ${upTo}`,
  durableStateText: 'its view, its votes and its slots',
  leaderFailureText: (withinMs) =>
    `Commands wait up to about ${seconds(withinMs)} for a new primary.`,
  letters: messageAbbreviations,
  roleLegend: {
    leader: 'Primary: proposes for its view, v3',
    candidate: 'Asks for the next view: 2 of 5 do, the tick is the quorum',
    follower: 'Backup; the arc is its patience with the primary',
  },
  describeMessage: ({ name }) =>
    ({
      REQUEST: 'forwards a command',
      'PRE-PREPARE': 'proposes a batch',
      PREPARE: 'accepts the proposal',
      COMMIT: 'is ready to commit',
      COMPLAINT: 'complains about the primary',
      'VIEW-CHANGE': 'asks for a new view',
      'NEW-VIEW': 'begins a new view',
      STATUS: 'reports progress',
    })[name],
  leaderTimers: [timers.request, timers.newView],
  timers: {
    [timers.request]: { actionText: 'Suspect the primary' },
    [timers.silence]: { actionText: 'Suspect the primary if it is silent' },
    [timers.turn]: { actionText: 'Check that every member gets a turn' },
    [timers.newView]: { actionText: 'Ask for the next view' },
    [timers.viewChange]: { actionText: 'Send the view change to all' },
    [timers.batches]: { actionText: 'Begin the view without the missing batches' },
    [timers.status]: { actionText: 'Ask for what is missing' },
    [timers.answers]: { actionText: 'Reset the answer quota' },
  },
};

export const pbftOutline: BuiltInOutline<PbftMessage, PbftState, PbftNote> = {
  name: 'pbft',
  folder: 'pbft',
  title: 'PBFT',
  tagline: 'Everybody checks with everybody',
  whenToChoose: 'Up to f replicas may even lie. All sign what they say, and liars are convicted.',
  terms,
  version: 8,
  message: messageSchema,
  codec,
  messageCounts: counts,
  clientMessage: v.union([signedRequestSchema, clientQuerySchema(['quorum'])]),
  events: pbftEvents,
  signed: true,
  accountability: pbftAccountability,
  // n = 3f + 1, so it takes four replicas to tolerate one Byzantine fault.
  votersMin: 4,
  votersMax: limits.votersMax,
  quorum: byzantineQuorum,
  timeouts: [
    timers.request,
    timers.silence,
    timers.turn,
    timers.newView,
    timers.viewChange,
    timers.batches,
    timers.status,
    timers.fetch,
  ],
  switches,
  backupsWatchRequests: true,
  neverRejoinsView: true,
  outageDelayTicks: failoverTicks,
  repliesNeeded,
  readModes: readModesOf,
  operations: [],
  guide: async () => (await import('./guide.ts')).pbftGuide,
  harness: async () => (await import('./faults/index.ts')).pbftHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
