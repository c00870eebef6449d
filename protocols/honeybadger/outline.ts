/** The entry of HoneyBadger in the protocol registry: all that a page needs, without the core. */
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import {
  byzantineTerms,
  crashTerms,
  type Terms,
} from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { rateLimitTimer } from '#protocols/shared/kit/answers.ts';
import { badgerEvents, type BadgerNote } from './events.ts';
import { accountability } from './evidence.ts';
import { type BadgerMessage, messageSchema } from './messages.ts';
import { noEncryptionSwitch, realCoinsSwitch } from './setting.ts';
import { type BadgerState, pauseTimer, resendTimer } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';

/** For each message type: its abbreviation in diagrams, and what its sender does. */
const messageTexts: Readonly<Record<string, readonly [string, string]>> = {
  VAL: ['V', 'proposes its batch'],
  ECHO: ['E', 'has got a batch'],
  READY: ['R', 'is ready to deliver a batch'],
  BVAL: ['B', 'votes for or against a batch'],
  AUX: ['A', 'has seen enough equal votes'],
  CONF: ['CF', 'confirms which votes it has seen'],
  COIN: ['C', 'gives its share of a coin'],
  DECIDED: ['D', 'knows whether a batch is taken'],
  SHARES: ['S', 'helps to decrypt the batches'],
  CHECKPOINT: ['CP', 'signs its state after a slot'],
};

const repairMessageTexts: Readonly<Record<string, string>> = {
  STATUS: 'asks you to repeat',
  EXECUTED: 'tells you what it has executed',
};

const terms: Terms = {
  ...crashTerms,
  ...byzantineTerms,
  fixedWordsText: 'HoneyBadger encrypts each proposal, so you cannot type another word into it.',
  roles: { ...crashTerms.roles, follower: 'replica' },
  era: 'slot',
  eras: 'slots',
  leaderChangesLabel: 'Repairs',
  leaderChangeLabel: 'repair',
  votedForLabel: null,
  logs: 'Slots',
  log: 'slots',
  entry: 'slot',
  anEntry: 'a slot',
  entries: 'slots',
  noop: 'no command',
  staleLeaderText: null,
  leaderTimers: [],
  emptyLogText: 'No slot is committed yet.',
  positionText: (index) => `command ${index}`,
  executedOneText: (index, command) => `Agreed and executed: ${command} (command ${index})`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 command is' : `${count} commands are`} agreed and executed, up to ${upTo}`,
  durableStateText: 'the batches that it has echoed, and its votes',
  leaderFailureText: () => 'The others go on at once.',
  timeoutsText: ({ electionTicksMin }) =>
    `No timer decides anything. Lost messages are repeated after ${seconds(electionTicksMin / 2)} without progress.`,
  letters: Object.entries(messageTexts).map(([messageType, [letters, action]]) => ({
    messageType,
    letters,
    name: messageType.toLowerCase(),
    meaning: `its sender ${action}`,
  })),
  roleLegend: {
    leader: null,
    candidate: null,
    follower: 'Replica, with its slot. It waits for no leader, so it has no arc',
  },
  describeMessage: ({ name }) => messageTexts[name]?.[1] ?? repairMessageTexts[name],
  timers: {
    [resendTimer]: { actionText: 'Ask for lost messages' },
    [pauseTimer]: { actionText: 'Shorten the pauses after empty slots' },
    [rateLimitTimer]: { actionText: 'Reset the answer quota' },
  },
};

export const honeyBadgerOutline: BuiltInOutline<BadgerMessage, BadgerState, BadgerNote> = {
  name: 'honeybadger',
  folder: 'honeybadger',
  title: 'HoneyBadger',
  tagline: 'No leader and no timeout',
  whenToChoose:
    'Up to f replicas may lie, and the network may be as slow as it likes. Nobody leads.',
  terms,
  timing: 'asynchronous',
  version: 4,
  message: messageSchema,
  messageCounts: counts,
  clientMessage: signedRequestSchema,
  events: badgerEvents,
  signed: true,
  needsDealer: true,
  accountability,
  // n = 3f + 1, so it takes four replicas to tolerate one Byzantine fault.
  votersMin: 4,
  votersMax: limits.votersMax,
  // The messages of a slot grow with n³, and fill the Wi-Fi.
  phonesMax: 16,
  timeouts: [resendTimer],
  quorum: (n) => n - faultsTolerated(n),
  // A command may wait for two slots. Each waits for the slowest of n agreements, whose number of rounds is random.
  tailLatencyTicks: ({ flightTicks }) => 100 * flightTicks,
  switches: [realCoinsSwitch, noEncryptionSwitch],
  repliesNeeded: (n) => faultsTolerated(n) + 1,
  readModes: () => [],
  operations: [],
  guide: async () => (await import('./guide.ts')).honeyBadgerGuide,
  harness: async () => (await import('./faults/index.ts')).badgerHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
