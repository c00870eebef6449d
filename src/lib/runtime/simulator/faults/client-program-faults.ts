/** The faults of a cluster whose clients run programs. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { SeededRandom } from '../random.ts';
import type { SeedRunOptions } from '../run.ts';
import { drawTactics, type TacticName } from './tactics/strategy.ts';

/** These tactics keep replacing their clients. They are excluded, because a program ends with its client. */
const withOwnClients: readonly TacticName[] = ['sentry', 'lease', 'visit'];

/**
 * Chooses random faults that are never healed, and as many liars as the protocol tolerates, at most. Half of the seeds
 * also draw tactics, a third have faulty disks, and a quarter have wrong clocks.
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
