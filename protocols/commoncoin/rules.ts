/** The rules of one agreement are shared with HoneyBadger: read `../shared/kit/agreement/rules.ts` first. */
import { noConfSwitch } from './setting.ts';
export * from '#protocols/shared/kit/agreement/rules.ts';

export type Rules = typeof import('./rules.ts');

/** Whether rounds have the CONF phase (CC6). The paper of 2014 has none, which allows an attack on liveness. */
export function hasConfPhase(switches: readonly string[]): boolean {
  return !switches.includes(noConfSwitch.name);
}
