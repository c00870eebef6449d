/** The script that the check adds to every tab. */
import type { ProbedPage } from '../probe/types.ts';
import { Attacker } from './attacker.ts';
import { Witness } from './witness.ts';

export interface HostilePage extends ProbedPage {
  readonly hostile: typeof hostile;
}

const hostile = {
  Attacker,
  Witness,
  attackers: [] as Attacker[],
  /** One for each attacker. It rejects if a draw fails. */
  attacks: [] as Promise<void>[],
  witness: null as Witness | null,
};
Object.assign(globalThis, { hostile });
