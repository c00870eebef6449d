/** The entry of the common-coin agreement in the protocol registry: all that a page needs, without the core. */
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { FaultToleranceInfo, Terms } from '#protocols/shared/contract/display/terms.ts';
import { instanceTerms } from '#protocols/shared/instances/terms.ts';
import { sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';
import { coinEvents, type CoinNote } from './events.ts';
import { accountability } from './evidence.ts';
import { messageSchema, type CoinMessage } from './messages.ts';
import { fixedCoinsSwitch, instances, manualSharesSwitch, noConfSwitch } from './setting.ts';
import { timers, type CoinState } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';

const quorum = (n: number): number => n - faultsTolerated(n);

function describeSize(n: number): FaultToleranceInfo {
  const f = faultsTolerated(n);
  return {
    figures: [
      { symbol: 'n', value: n, meaning: n === 1 ? 'seat' : 'seats' },
      { symbol: 'f', value: f, meaning: 'may fail or lie' },
      { symbol: 'f + 1', value: sharesNeeded(n), meaning: 'shares open a coin' },
    ],
    text:
      f === 0
        ? `n = ${n} tolerates no fault: n = 3f + 1 = 4 tolerate f = 1.`
        : `n = ${n} tolerates f = ${f}. Each step waits for ${quorum(n)} replicas, and liars alone cannot open a coin.`,
  };
}

const messageTexts = [
  ['BVAL', 'B', 'names a value that it wants, or that f + 1 have named'],
  ['AUX', 'A', 'names the first value that it has accepted'],
  ['CONF', 'C', 'confirms which values it has seen in n − f AUX'],
  ['COIN', 'S', 'gives its share of the coin'],
  ['DECIDED', 'D', 'has decided'],
] as const;

const terms: Terms = {
  ...instanceTerms('round'),
  leaderChangesLabel: 'Coins',
  leaderChangeLabel: 'coin',
  faultTolerance: describeSize,
  letters: messageTexts.map(([messageType, letter, action]) => {
    return { messageType, letters: letter, name: messageType, meaning: `its sender ${action}` };
  }),
  dotLegend: [{ shape: 'request', heavy: false, meaning: 'Asks for lost messages' }],
  describeMessage: ({ name }) =>
    messageTexts.find(([message]) => message === name)?.[2] ?? 'asks for lost messages',
  timers: { [timers.again]: { actionText: 'Ask for lost messages' } },
};

export const commonCoinOutline: BuiltInOutline<CoinMessage, CoinState, CoinNote> = {
  name: 'commoncoin',
  folder: 'commoncoin',
  title: 'Common coin',
  tagline: 'One coin for all, opened together',
  whenToChoose:
    'No leader and no timeout, and some may lie. All see the same coin, but nobody sees it early.',
  terms,
  instances,
  timing: 'asynchronous',
  version: 1,
  message: messageSchema,
  messageCounts: counts,
  clientMessage: signedRequestSchema,
  events: coinEvents,
  signed: true,
  needsDealer: true,
  accountability,
  votersMin: 4,
  votersMax: limits.votersMax,
  timeouts: [timers.again],
  quorum,
  switches: [manualSharesSwitch, fixedCoinsSwitch, noConfSwitch],
  repliesNeeded: sharesNeeded,
  readModes: () => [],
  operations: ['propose', 'toss'],
  guide: async () => (await import('./guide.ts')).commonCoinGuide,
  harness: async () => (await import('./faults/index.ts')).coinHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
