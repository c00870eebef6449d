/** The script that the check adds to every tab. */
import type { ProbedPage } from '../probe/types.ts';
import { Attacker } from './attacker.ts';
import { TabMonitor } from './tab-monitor.ts';

export interface HostilePage extends ProbedPage {
  readonly hostile: typeof hostile;
}

const hostile = {
  Attacker,
  TabMonitor,
  attackers: [] as Attacker[],
  /** One for each attacker. It rejects if a draw fails. */
  attacks: [] as Promise<void>[],
  monitor: null as TabMonitor | null,
};
Object.assign(globalThis, { hostile });
