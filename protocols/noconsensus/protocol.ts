/** The store without consensus as an entry of the protocol registry. */
import { stampedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import {
  crashTerms,
  type ToleranceView,
  type Terms,
} from '#protocols/shared/contract/display/terms.ts';
import { storeEvents, type StoreNote } from './events.ts';
import { messageSchema, type StoreMessage } from './messages.ts';
import { createReplica } from './replica.ts';
import { majoritiesSwitch, quorumOf } from './rules.ts';
import { heartbeatTimer, type StoreState } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';

function describeSize(n: number, switches?: readonly string[]): ToleranceView {
  const quorum = quorumOf(n, switches);
  const quorumText = quorum === 1 ? 'Any one replica answers' : `Any ${quorum} replicas answer`;
  return {
    figures: [
      { symbol: 'n', value: n, meaning: n === 1 ? 'seat' : 'seats' },
      { symbol: 'W', value: quorum, meaning: 'must store a write' },
      { symbol: 'R', value: quorum, meaning: 'must answer a read' },
    ],
    text: `${quorumText}. Of two writes to one key, the later stamp wins. Lies tolerated: none.`,
  };
}

const terms: Terms = {
  ...crashTerms,
  roles: { ...crashTerms.roles, follower: 'replica' },
  eraMark: () => '',
  staleLeaderText: null,
  votedFor: null,
  logs: 'Copies',
  entry: 'write',
  anEntry: 'a write',
  entries: 'writes',
  done: 'stored',
  decision: 'write',
  emptyLog: 'Nothing is written yet.',
  onDisk: 'its values and their stamps',
  pace: ({ heartbeatTicks }) => `Each replica compares with another every ${heartbeatTicks} ms.`,
  size: describeSize,
  faultsLeft: (alive, n, switches) => Math.max(0, alive - quorumOf(n, switches)),
  dots: [
    { shape: 'request', heavy: false, meaning: 'Digests: do our copies differ?' },
    { shape: 'request', heavy: true, meaning: 'Brings a write or a repair, or asks for a value' },
    { shape: 'granted', heavy: false, meaning: 'Answer' },
  ],
  legend: { leader: null, candidate: null, follower: 'Replica: it takes writes by itself' },
  leaderTimers: [],
  timers: { [heartbeatTimer]: { actionText: 'Compare with the next replica' } },
  countsCommands: false,
};

export const noConsensus: Protocol<StoreMessage, StoreState, StoreNote> = {
  name: 'noconsensus',
  title: 'No consensus',
  tagline: 'The last write wins',
  promise:
    'For data that needs no single order. Both sides of a partition answer, and a write can be lost.',
  terms,
  isUnordered: true,
  timing: 'asynchronous',
  version: 1,
  message: messageSchema,
  counts,
  clientMessage: stampedRequestSchema,
  events: storeEvents,
  signed: false,
  accountability: null,
  votersMin: 1,
  votersMax: limits.votersMax,
  quorum: quorumOf,
  switches: [majoritiesSwitch],
  repliesNeeded: () => 1,
  reads: () => [],
  operations: [],
  create: (context) => createReplica(context),
  guide: async () => (await import('./guide.ts')).noConsensusGuide,
  harness: async () => (await import('./faults/index.ts')).noConsensusHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
