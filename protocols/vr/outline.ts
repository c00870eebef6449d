/** The entry of Viewstamped Replication in the protocol registry: all that a page needs, without the core. */
import * as v from 'valibot';
import {
  clientQuerySchema,
  clientRequestSchema,
} from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { countAbsentInARow, type Outage } from '#protocols/shared/contract/display/outage.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { crashTerms, type Terms, viewTerms } from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { requestProgressOf, vrEvents, type VrNote } from './events.ts';
import { codec, messageSchema, type VrMessage } from './messages.ts';
import { memoryOnlySwitch, timers, type VrState } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';
import { quotaPeriodTimer } from '#protocols/shared/log/state.ts';

/** A lease would need a promise not to change views for a while, which VR does not have. */
const readModes = ['index', 'local'] as const;

const terms: Terms = {
  ...crashTerms,
  ...viewTerms,
  voteCountText: (votes, quorum) => `${votes} for the next view, ${quorum} needed`,
  entry: 'operation',
  anEntry: 'an operation',
  entries: 'operations',
  emptyLogText: 'No operation yet.',
  positionText: (index) => `operation ${index}`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 operation is' : `${count} operations are`} committed, up to ${upTo}`,
  durableStateText: 'its view and its log, unless the room runs in memory only',
  leaderFailureText: (withinMs) => `A new primary within about ${seconds(withinMs)}.`,
  letters: [
    {
      messageType: 'StartViewChange',
      letters: 'VC',
      name: 'start view change',
      meaning: 'its sender asks for the next view',
    },
    {
      messageType: 'DoViewChange',
      letters: 'DV',
      name: 'do view change',
      meaning: 'offers a log to the new primary',
    },
    {
      messageType: 'StartView',
      letters: 'SV',
      name: 'start view',
      meaning: 'brings the chosen log',
    },
  ],
  dotLegend: [
    { shape: 'request', heavy: false, meaning: 'Commit: a heartbeat, in the colour of its view' },
    { shape: 'request', heavy: true, meaning: 'Brings operations or a command, or asks for a log' },
    { shape: 'granted', heavy: false, meaning: 'Answer: yes' },
    { shape: 'refused', heavy: false, meaning: 'Answer: no' },
  ],
  roleLegend: {
    leader: 'Primary: orders the operations of its view, v3',
    candidate: 'Changes views: 2 of 5 do, the tick is the majority',
    follower: 'Backup; the arc is its patience with the primary',
  },
  describeMessage: ({ name }) =>
    ({
      Prepare: 'sends operations',
      PrepareOk: 'accepts your entries',
      Commit: 'sends its commit number',
      StartViewChange: 'asks for a new view',
      DoViewChange: 'offers its log',
      StartView: 'starts a new view',
      GetState: 'asks for your log',
      NewState: 'sends its log',
      Recovery: 'has lost its memory',
      RecoveryResponse: 'tells its view',
      ForwardRequests: 'forwards a command',
      ForwardReplies: 'answers a command',
    })[name],
  leaderTimers: [timers.patience],
  timers: {
    [timers.patience]: { actionText: 'Ask for the next view' },
    [timers.repeat]: { actionText: 'Send again' },
    [timers.heartbeat]: { actionText: 'Send a heartbeat' },
    [timers.commitNews]: { actionText: 'Announce the commit' },
    [timers.checkQuorum]: { actionText: 'Check the majority' },
    [quotaPeriodTimer]: { actionText: 'Check the transfers of state' },
  },
};

/** Backups wait the longest timeout for a failed primary, then the shortest for each absent successor (VR11). */
function waitTicks(outage: Outage): Ticks {
  const { electionTicksMin, electionTicksMax } = outage.timing;
  const absentCount = countAbsentInARow(outage, outage.leader);
  return absentCount === 0 ? 0 : electionTicksMax + (absentCount - 1) * electionTicksMin;
}

export const vrOutline: BuiltInOutline<VrMessage, VrState, VrNote> = {
  name: 'vr',
  folder: 'vr',
  title: 'Viewstamped Replication',
  tagline: 'The replicas lead in turn',
  whenToChoose:
    'For replicas that crash. Nobody is elected: they lead in turn, and can even do without disks.',
  terms,
  version: 3,
  message: messageSchema,
  codec,
  messageCounts: counts,
  clientMessage: v.union([clientRequestSchema, clientQuerySchema(readModes)]),
  events: vrEvents,
  requestProgressOf,
  signed: false,
  accountability: null,
  votersMin: 1,
  votersMax: limits.votersMax,
  quorum: majority,
  timeouts: [timers.patience, timers.repeat, timers.checkQuorum],
  outageDelayTicks: waitTicks,
  switches: [memoryOnlySwitch],
  repliesNeeded: () => 1,
  readModes: () => readModes,
  operations: ['transferLeadership'],
  guide: async () => (await import('./guide.ts')).vrGuide,
  harness: async () => (await import('./faults/index.ts')).vrHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
