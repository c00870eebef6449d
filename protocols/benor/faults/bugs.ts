/** Planted bugs. Each is the honest protocol with a rule replaced: the checkers must notice. */
import type { Bug, RuleVariant } from '#protocols/shared/checking/harness.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { BenOrNote } from '../events.ts';
import type { BenOrMessage } from '../messages.ts';
import { createReplica } from '../replica.ts';
import { honestRules, nextValueWithoutCoin, type Rules, type Thresholds } from '../rules.ts';
import { byzantineSwitch } from '../setting.ts';
import type { BenOrState } from '../state.ts';

type BenOrBug = Bug<BenOrMessage, BenOrState, BenOrNote>;

function withRules(overrides: Partial<Rules>): Pick<BenOrBug, 'create'> {
  const rules = { ...honestRules, ...overrides };
  return { create: (context) => createReplica(context, rules) };
}

const withThresholds = (overrides: (n: number, f: number) => Partial<Thresholds>) =>
  withRules({
    thresholdsOf: (n, f, model) => ({
      ...honestRules.thresholdsOf(n, f, model),
      ...overrides(n, f),
    }),
  });

const breaksSafety = { breaks: 'safety', scripts: [] } as const;
const breaksLiveness = { breaks: 'liveness', scripts: [] } as const;
const byzantineSafetyBug = { ...breaksSafety, switches: [byzantineSwitch] };

export const bugs: readonly BenOrBug[] = [
  {
    name: 'crash-thresholds-for-liars',
    title: 'The thresholds for crashes are used against liars',
    seenIn: 'BO2, BO3; the paper has two protocols, which are easily confused',
    ...byzantineSafetyBug,
    ...withThresholds((n, f) => ({
      reportsToPropose: majority(n),
      proposalsToAdopt: 1,
      proposalsToDecide: f + 1,
    })),
  },
  {
    name: 'decides-at-f-plus-one',
    title: 'Against liars, f + 1 proposals decide',
    seenIn: 'BO3',
    ...byzantineSafetyBug,
    ...withThresholds((_, f) => ({ proposalsToDecide: f + 1 })),
  },
  {
    name: 'one-announcement-believed',
    title: 'Against liars, one DECIDED is believed',
    seenIn: 'BO6',
    ...byzantineSafetyBug,
    ...withThresholds(() => ({ decisionsToAccept: 1 })),
  },
  {
    name: 'waits-for-all',
    title: 'A replica waits for n votes instead of n − f',
    seenIn: 'BO1',
    ...breaksLiveness,
    ...withThresholds((n) => ({ votesToAwait: n })),
  },
  {
    name: 'majority-of-those-heard',
    title: 'A majority of the n − f reports makes a proposal',
    seenIn: 'BO2',
    ...breaksSafety,
    ...withThresholds((n, f) => ({ reportsToPropose: majority(n - f) })),
  },
  {
    name: 'flips-despite-proposal',
    title: 'A replica flips although it heard a proposal',
    seenIn: 'BO3',
    ...breaksSafety,
    ...withThresholds((_, f) => ({ proposalsToAdopt: f + 1 })),
  },
  {
    name: 'phase-not-compared',
    title: 'Votes of earlier phases count for the present one',
    seenIn: 'BO5',
    ...breaksSafety,
    ...withRules({
      phaseToCount: (phase, own) => honestRules.phaseToCount(Math.max(phase, own), own),
    }),
  },
  {
    name: 'proposal-not-persisted',
    title: 'A proposal is not written to the disk',
    seenIn: 'BO7',
    ...breaksSafety,
    ...withRules({ isDurable: (kind) => kind === 'REPORT' }),
  },
  {
    name: 'coin-is-own-value',
    title: 'Instead of a flip, a replica keeps its value',
    seenIn: 'BO4; Fischer, Lynch and Paterson',
    ...breaksLiveness,
    ...withRules({ nextValue: ([own]) => own ?? 0 }),
  },
];

export const variants: readonly RuleVariant<BenOrMessage, BenOrState, BenOrNote>[] = [
  {
    name: 'coin-off',
    title: 'Instead of a flip, a replica takes the last report that it counted',
    ...withRules({ nextValue: nextValueWithoutCoin }),
  },
  {
    name: 'one-liar-at-any-size',
    title: 'The thresholds for one liar, even with fewer than six replicas',
    ...withRules({ thresholdsOf: (n) => honestRules.thresholdsOf(n, 1, 'byzantine') }),
  },
];
