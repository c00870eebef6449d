import type { Scenario } from '../../checking/scenario.ts';
export const scenarios: readonly Scenario[] = [];
