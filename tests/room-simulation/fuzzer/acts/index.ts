/** Every act of the fuzzer, by name. */
import type { FuzzAct } from './act.ts';
import { activityActs } from './activities.ts';
import { bankActs } from './banks.ts';
import { controlActs } from './controls.ts';
import { deviceActs } from './devices.ts';
import { facilitatorActs } from './facilitator.ts';

const all = {
  ...controlActs,
  ...facilitatorActs,
  ...bankActs,
  ...activityActs,
  ...deviceActs,
};

export type FuzzActName = keyof typeof all;
export const fuzzActs: Readonly<Record<FuzzActName, FuzzAct>> = all;
export const fuzzActNames = Object.keys(fuzzActs) as FuzzActName[];
