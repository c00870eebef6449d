/** What all replicas of an epoch share: the words for the values, and the switches. */
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';

export const instances: InstanceSpec = { values: ['tea', 'soup'], inputs: 'all' };

export const noConfSwitch: Switch = {
  name: 'without-conf',
  title: 'Without CONF, as published in 2014',
  benefit: 'A round has three steps instead of four.',
  costs:
    'A liar who controls the network sees the coin too early, and can prevent a decision for ever.',
};

export const fixedCoinsSwitch: Switch = {
  name: 'fixed-coins',
  title: 'Two of three coins are fixed',
  benefit: 'Rounds 1 and 2 need no CONF and no shares, and equal inputs are decided by then.',
  costs: 'A liar knows these coins, so only every third round can defeat it.',
};

export const manualSharesSwitch: Switch = {
  name: 'shares-by-hand',
  title: 'People give their shares by hand',
  benefit: 'Everybody sees that f shares open nothing, and that f + 1 are enough.',
  costs: 'Each round waits until f + 1 people have pressed their buttons.',
};
