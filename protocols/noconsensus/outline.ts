/** The entry of the store without consensus in the protocol registry: all that a page needs, without the core. */
import { stampedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import {
  crashTerms,
  type FaultToleranceInfo,
  type Terms,
} from '#protocols/shared/contract/display/terms.ts';
import { storeEvents, type StoreNote } from './events.ts';
import { messageSchema, type StoreMessage } from './messages.ts';
import { majoritiesSwitch, quorumOf } from './rules.ts';
import { heartbeatTimer, type StoreState } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage, type StoreDetail } from './summary.ts';

function describeSize(n: number, switches?: readonly string[]): FaultToleranceInfo {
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
  eraLabel: () => '',
  staleLeaderText: null,
  votedForLabel: null,
  logs: 'Copies',
  entry: 'write',
  anEntry: 'a write',
  entries: 'writes',
  committedWord: 'stored',
  decision: 'write',
  emptyLogText: 'Nothing is written yet.',
  durableStateText: 'its values and their stamps',
  timeoutsText: ({ heartbeatTicks }) =>
    `Each replica compares with another every ${heartbeatTicks} ms.`,
  faultTolerance: describeSize,
  faultsLeft: (alive, n, switches) => Math.max(0, alive - quorumOf(n, switches)),
  dotLegend: [
    { shape: 'request', heavy: false, meaning: 'Digests: do our copies differ?' },
    { shape: 'request', heavy: true, meaning: 'Brings a write or a repair, or asks for a value' },
    { shape: 'granted', heavy: false, meaning: 'Answer' },
  ],
  roleLegend: { leader: null, candidate: null, follower: 'Replica: it takes writes by itself' },
  leaderTimers: [],
  timers: { [heartbeatTimer]: { actionText: 'Compare with the next replica' } },
  countsCommands: false,
};

export const noConsensusOutline: BuiltInOutline<StoreMessage, StoreState, StoreNote> = {
  name: 'noconsensus',
  folder: 'noconsensus',
  title: 'No consensus',
  tagline: 'The last write wins',
  whenToChoose:
    'For data that needs no single order. Both sides of a partition answer, and a write can be lost.',
  terms,
  isUnordered: true,
  lostWritesIn: ({ detail }) =>
    (detail as StoreDetail | undefined)?.losses.map(({ loser }) => loser) ?? [],
  timing: 'asynchronous',
  version: 1,
  message: messageSchema,
  messageCounts: counts,
  clientMessage: stampedRequestSchema,
  events: storeEvents,
  signed: false,
  accountability: null,
  votersMin: 1,
  votersMax: limits.votersMax,
  quorum: quorumOf,
  switches: [majoritiesSwitch],
  repliesNeeded: () => 1,
  readModes: () => [],
  operations: [],
  guide: async () => (await import('./guide.ts')).noConsensusGuide,
  harness: async () => (await import('./faults/index.ts')).noConsensusHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
