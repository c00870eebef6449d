/** The scenarios whose tasks were all done in this browser. Homework reads this, from another tab. */
import * as v from 'valibot';
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import { StoredWork } from '#ui/base/work/stored-work.ts';

const kind = { label: 'your progress', schema: v.nullable(v.literal('yes')), blank: null };

const workOf = (protocol: string, name: string): StoredWork<'yes' | null> =>
  new StoredWork(`synod-solved/${protocol}/${name}`, kind);

export function markScenarioSolved({ script, name }: Scenario): void {
  workOf(script.protocol, name).change(() => 'yes');
}

export const isScenarioSolved = (protocol: string, name: string): boolean =>
  workOf(protocol, name).value !== null;
