/** The entry of the Byzantine generals in the protocol registry: all that a page needs, without the core. */
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import type { FaultToleranceInfo, Terms } from '#protocols/shared/contract/display/terms.ts';
import { delayBoundOf } from '#protocols/shared/contract/timing.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { instanceTerms } from '#protocols/shared/instances/terms.ts';
import { generalsEvents, instances, type GeneralsNote } from './events.ts';
import { accountability } from './evidence.ts';
import { messageSchema, type OrderMessage } from './messages.ts';
import {
  generalsMax,
  settingOf,
  signedOrdersSwitch,
  roundTimerNames,
  traitorsTolerated,
  twoLiarsSwitch,
} from './setting.ts';
import type { GeneralsState } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';

function describeSize(n: number, enabled?: readonly string[]): FaultToleranceInfo {
  const { isSigned, m } = settingOf(enabled);
  const f = traitorsTolerated(n, enabled);
  const liars = m === 1 ? 'one liar' : 'two liars';
  return {
    figures: [
      { symbol: 'n', value: n, meaning: n === 1 ? 'general' : 'generals' },
      { symbol: 'f', value: f, meaning: 'may fail or lie' },
      { symbol: 'rounds', value: m + 1, meaning: 'for each order' },
    ],
    text:
      f === 0
        ? `With oral orders, ${liars} can defeat ${n} generals. It takes ${3 * m + 1} generals, or signatures.`
        : `With ${isSigned ? 'signed' : 'oral'} orders, ${n} generals tolerate ${liars}. The first replica is the commander.`,
  };
}

const terms: Terms = {
  ...instanceTerms('round'),
  roles: { leader: 'commander', follower: 'lieutenant', candidate: '', stopped: 'stopped' },
  emptyLogText: 'The commander has given no order yet.',
  leaderFailureText: () => 'There is no commander, and so no next order.',
  durableStateText: 'all that it was told',
  timeoutsText: (timing) =>
    `Assumption: every message arrives within Δ = ${seconds(delayBoundOf(timing))}.`,
  faultTolerance: describeSize,
  faultsLeft: (alive, n, enabled) => Math.max(0, traitorsTolerated(n, enabled) - (n - alive)),
  dotLegend: [{ shape: 'request', heavy: true, meaning: 'An order, in the colour of its round' }],
  roleLegend: {
    leader: 'Commander, with its round',
    candidate: null,
    follower: 'Lieutenant; the arc is the time left in its round',
  },
  describeMessage: ({ name, term }) =>
    `${term === 1 ? 'orders' : 'reports'}: ${name.toLowerCase()}`,
  leaderTimers: roundTimerNames.slice(0, 1),
  timers: Object.fromEntries(
    roundTimerNames.map((name) => [name, { actionText: 'End the round' }]),
  ),
};

export const generalsOutline: BuiltInOutline<OrderMessage, GeneralsState, GeneralsNote> = {
  name: 'generals',
  folder: 'generals',
  title: 'Byzantine generals',
  tagline: 'One order, and somebody lies',
  whenToChoose:
    'A commander orders attack or retreat. All honest generals do the same, even if the commander lies.',
  terms,
  instances,
  timing: 'synchronous',
  version: 2,
  message: messageSchema,
  messageCounts: counts,
  clientMessage: signedRequestSchema,
  events: generalsEvents,
  // Signing affects only SM(m): oral orders contain no statements, so the host signs nothing in them.
  signed: true,
  accountability,
  // Three generals are too few for oral orders. They are allowed in order to show this impossibility.
  votersMin: 3,
  votersMax: generalsMax,
  quorum: (n, enabled) => n - traitorsTolerated(n, enabled),
  switches: [signedOrdersSwitch, twoLiarsSwitch],
  repliesNeeded: (n, enabled) => traitorsTolerated(n, enabled) + 1,
  readModes: () => [],
  operations: ['propose'],
  guide: async () => (await import('./guide.ts')).generalsGuide,
  harness: async () => (await import('./faults/index.ts')).generalsHarness,
  detail: detailSchema,
  summarize,
  summarizeMessage,
};
