/** The scenarios whose tasks were all done in this browser. Homework reads this, from another tab. */
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import { browserStorage } from '#runtime/platform/site-data.ts';

const keyOf = (protocol: string, name: string): string => `synod-solved/${protocol}/${name}`;

export function markScenarioSolved({ script, name }: Scenario): void {
  browserStorage.set(keyOf(script.protocol, name), 'yes');
}

export const isScenarioSolved = (protocol: string, name: string): boolean =>
  browserStorage.get(keyOf(protocol, name)) !== null;
