/** The entry of Ben-Or in the protocol registry: all that a page needs, without the core. */
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import type { FaultToleranceInfo, Terms } from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { instanceTerms } from '#protocols/shared/instances/terms.ts';
import { benOrEvents, type BenOrNote } from './events.ts';
import { accountability } from './evidence.ts';
import { messageSchema, votersMax, type BenOrMessage } from './messages.ts';
import { faultsOf, thresholdsOf } from './rules.ts';
import { instances, modelOf, switches, timers } from './setting.ts';
import type { BenOrState } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';

const quorum = (n: number, enabled?: readonly string[]): number =>
  n - faultsOf(n, modelOf(enabled));

function describeSize(n: number, enabled?: readonly string[]): FaultToleranceInfo {
  const model = modelOf(enabled);
  const f = faultsOf(n, model);
  const { votesToAwait, reportsToPropose, proposalsToDecide } = thresholdsOf(n, f, model);
  const lies =
    model === 'crash'
      ? 'Lies tolerated: none. These thresholds hold only for crashes.'
      : 'Liars need n = 5f + 1 and higher thresholds than crashes do.';
  return {
    figures: [
      { symbol: 'n', value: n, meaning: n === 1 ? 'seat' : 'seats' },
      { symbol: 'f', value: f, meaning: model === 'crash' ? 'may be down' : 'may fail or lie' },
      { symbol: 'n − f', value: votesToAwait, meaning: 'are waited for' },
    ],
    text: `${reportsToPropose} equal reports make a proposal, and ${proposalsToDecide} equal proposals a decision. ${lies}`,
  };
}

const terms: Terms = {
  ...instanceTerms('phase'),
  leaderChangesLabel: 'Coins',
  leaderChangeLabel: 'coin',
  faultVerb: 'fail',
  durableStateText: 'its input and its votes',
  timeoutsText: ({ heartbeatTicks }) =>
    `No timeout decides anything. A replica asks for lost messages after ${seconds(3 * heartbeatTicks)}.`,
  faultTolerance: describeSize,
  faultsLeft: (alive, n, enabled) => Math.max(0, alive - quorum(n, enabled)),
  letters: [
    {
      messageType: 'REPORT',
      letters: 'R',
      name: 'report',
      meaning: 'the value that its sender wants',
    },
    {
      messageType: 'PROPOSAL',
      letters: 'P',
      name: 'proposal',
      meaning: 'the value that a majority reported, or nothing',
    },
    { messageType: 'DECIDED', letters: 'D', name: 'decided', meaning: 'its sender has decided' },
  ],
  dotLegend: [{ shape: 'request', heavy: false, meaning: 'Asks for lost messages' }],
  describeMessage: ({ name }) =>
    ({
      REPORT: 'reports its value',
      PROPOSAL: 'sends its proposal',
      DECIDED: 'has decided',
      STATUS: 'asks for lost messages',
    })[name],
  timers: {
    [timers.status]: { actionText: 'Ask for lost messages' },
    [timers.toss]: { actionText: 'Flip the coin' },
    [timers.answers]: { actionText: 'Reset the answer quota' },
  },
};

export const benOrOutline: BuiltInOutline<BenOrMessage, BenOrState, BenOrNote> = {
  name: 'benor',
  folder: 'benor',
  title: 'Ben-Or',
  tagline: 'Each replica flips its own coin',
  whenToChoose: 'No leader and no timeout. If the replicas cannot agree, each flips its own coin.',
  terms,
  instances,
  timing: 'asynchronous',
  version: 2,
  message: messageSchema,
  messageCounts: counts,
  clientMessage: signedRequestSchema,
  events: benOrEvents,
  signed: true,
  accountability,
  // Fewer than three tolerate no crash.
  votersMin: 3,
  votersMax,
  timeouts: [timers.status],
  quorum,
  switches,
  repliesNeeded: (n, enabled) => (modelOf(enabled) === 'crash' ? 1 : faultsOf(n, 'byzantine') + 1),
  readModes: () => [],
  operations: ['propose', 'toss'],
  guide: async () => (await import('./guide.ts')).benOrGuide,
  harness: async () => (await import('./faults/index.ts')).benOrHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
