/** The settings that all replicas of an epoch share. */
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import { rateLimitTimer } from '#protocols/shared/kit/answers.ts';
import type { FaultModel } from './rules.ts';

export const instances: InstanceSpec = { values: ['tea', 'soup'], inputs: 'all' };

export const byzantineSwitch = 'byzantine';
export const manualFlipSwitch = 'toss-by-hand';

export const switches: readonly Switch[] = [
  {
    name: byzantineSwitch,
    title: 'Byzantine thresholds',
    benefit:
      'One replica of six may lie. The thresholds for crashes are too low for that: one liar breaks them.',
    costs: 'It needs n = 5f + 1 replicas, so it tolerates fewer crashes.',
    votersMin: 6,
  },
  {
    name: manualFlipSwitch,
    title: 'Flip by hand',
    benefit: 'People flip their replica’s coin themselves.',
    costs: 'A replica waits for its person. Only after a while does it flip by itself.',
  },
];

export const modelOf = (enabled: readonly string[] = []): FaultModel =>
  enabled.includes(byzantineSwitch) ? 'byzantine' : 'crash';

export const timers = { status: 'status', toss: 'toss', answers: rateLimitTimer } as const;
