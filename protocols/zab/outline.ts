/** The entry of Zab in the protocol registry: all that a page needs, without the core. */
import * as v from 'valibot';
import {
  clientQuerySchema,
  clientRequestSchema,
} from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { crashTerms, type Terms } from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { zabEvents, type ZabNote } from './events.ts';
import { codec, messageSchema, type ZabMessage } from './messages.ts';
import type { ZabState } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';
import { quotaPeriodTimer } from '#protocols/shared/log/state.ts';

const readModes = ['index', 'local'] as const;

const terms: Terms = {
  ...crashTerms,
  era: 'epoch',
  eras: 'epochs',
  // The text says “Zab’s epoch”, because screens show the room's epoch next to it.
  leaderText: (name, epoch) => `${name} leads Zab’s epoch ${epoch}`,
  staleLeaderText: (name, epoch) => `${name} still believes it leads Zab’s epoch ${epoch}`,
  durableStateText: 'its promise, its log and the label of the log',
  timeoutsText: ({ heartbeatTicks, electionTicksMin }) =>
    `Ping every ${heartbeatTicks} ms, election after ${seconds(electionTicksMin)}.`,
  dotLegend: [
    { shape: 'request', heavy: false, meaning: 'Ping or commit, in the colour of its epoch' },
    { shape: 'request', heavy: true, meaning: 'Brings a vote, an epoch, a history or a command' },
    { shape: 'granted', heavy: false, meaning: 'Acknowledgement' },
  ],
  roleLegend: { ...crashTerms.roleLegend, leader: 'Leader, with its epoch' },
  timers: {
    election: { actionText: 'Look for a leader' },
    quiet: { actionText: 'End the election' },
    retry: { actionText: 'Ask again' },
    heartbeat: { actionText: 'Send a ping' },
    quorum: { actionText: 'Check the majority' },
    [quotaPeriodTimer]: { actionText: 'Check the transfers of state' },
  },
};

export const zabOutline: BuiltInOutline<ZabMessage, ZabState, ZabNote> = {
  name: 'zab',
  folder: 'zab',
  title: 'Zab',
  tagline: 'First equal logs, then new commands',
  whenToChoose:
    'ZooKeeper’s protocol. A new leader first makes the logs of a majority equal to its own, and only then serves.',
  terms,
  version: 3,
  message: messageSchema,
  codec,
  messageCounts: counts,
  clientMessage: v.union([clientRequestSchema, clientQuerySchema(readModes)]),
  events: zabEvents,
  signed: false,
  accountability: null,
  votersMin: 1,
  votersMax: limits.votersMax,
  quorum: majority,
  timeouts: ['election', 'retry', 'quorum'],
  switches: [],
  repliesNeeded: () => 1,
  readModes: () => readModes,
  operations: [],
  guide: async () => (await import('./guide.ts')).zabGuide,
  harness: async () => (await import('./faults/index.ts')).zabHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
