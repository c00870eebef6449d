/** The faults of a cluster whose clients run programs. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { SeededRandom } from '../random.ts';
import type { SeedRunOptions } from '../run.ts';
import { drawTactics, type TacticName } from './tactics/strategy.ts';

/** These replace their clients all the time, and a program ends with its client. */
const withOwnClients: readonly TacticName[] = ['sentry', 'lease', 'visit'];

/**
 * Blind faults that never stop, and the liars that the protocol tolerates. Half of the seeds also draw tactics, a third
 * have bad disks, and in a quarter people set their clocks.
 */
export function faultsForClientPrograms(
  harness: AnyHarness,
  seed: number,
): Pick<SeedRunOptions, 'seed' | 'mode' | 'liars'> & { readonly tactics: readonly TacticName[] } {
  const random = new SeededRandom(seed, 'programs');
  const drawn = random.chance(500)
    ? drawTactics(seed, { harness, switches: [], isHealed: true })
    : [];
  const tactics = drawn.filter((tactic) => !withOwnClients.includes(tactic));
  if (random.chance(333)) tactics.push('disks');
  if (random.chance(250)) tactics.push('clocks');
  return { seed, mode: 'safety', liars: 'tolerated', tactics };
}
