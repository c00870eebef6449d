/** Every act of the fuzzer, by name. */
import type { Act } from './act.ts';
import { activityActs } from './activities.ts';
import { bankActs } from './banks.ts';
import { controlActs } from './controls.ts';
import { deviceActs } from './devices.ts';
import { orderActs } from './orders.ts';

const all = {
  ...controlActs,
  ...orderActs,
  ...bankActs,
  ...activityActs,
  ...deviceActs,
};

export type ActName = keyof typeof all;
export const acts: Readonly<Record<ActName, Act>> = all;
export const actNames = Object.keys(acts) as ActName[];
