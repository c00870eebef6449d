/**
 * Tactics: faults that look at the cluster. Blind faults rarely reach the states in which a leader is elected twice, or
 * only one replica holds a lock. A tactic knows no protocol: it reads the summaries of replicas and messages. It acts
 * through ordinary steps, so that a failing run can be played again and shrunk.
 */
import type { Simulation } from '../../simulation.ts';
import type { Timetable } from '../timetable.ts';
import { collide, sentryWith, visit } from './clients.ts';
import { clocks, disks } from './devices.ts';
import { ambush, blackout, churn, coup, haste } from './elections.ts';
import { Hunter } from './hunter.ts';
import { versatile } from './lies.ts';
import { exile, lag, sieve, tangle, witness } from './links.ts';
import { aim, echo, mimic } from './old-packets.ts';
import type { Tactic } from './strategy.ts';

const acting: Partial<Record<Tactic, (hunter: Hunter) => void>> = {
  coup,
  sentry: sentryWith(0),
  // Half of these reads rely on a lease. All clocks then keep time.
  lease: sentryWith(500),
  echo,
  aim,
  mimic,
  visit,
  versatile,
  churn,
  blackout,
  ambush,
  sieve,
  haste,
  lag,
  witness,
  exile,
  tangle,
  clocks,
  disks,
  collide,
};

/** Starts `tactics`. They put their steps on `planner`. */
export function startTactics(
  simulation: Simulation,
  timetable: Timetable,
  tactics: readonly Tactic[],
): void {
  if (simulation.machines.length < 2) return;
  for (const tactic of tactics) acting[tactic]?.(new Hunter(simulation, timetable, tactic));
}
