/**
 * Tactics are faults that react to the cluster's state. Purely random ("blind") faults rarely reach states in which a
 * leader is elected twice, or only one replica holds a lock. A tactic is independent of the protocol: it reads the
 * summaries of replicas and messages. It acts through ordinary steps, so a failing run can be replayed and shrunk.
 */
import type { Simulation } from '../../simulation.ts';
import type { FaultStepPlanner } from '../step-planner.ts';
import { collidingWritesTactic, requestAfterElectionTactic, rivalReadsTactic } from './clients.ts';
import { deskTactic } from './desk.ts';
import { wrongClocksTactic, faultyDisksTactic } from './devices.ts';
import {
  failAfterSendTactic,
  powerLossTactic,
  electionChurnTactic,
  isolateLeaderTactic,
  earlyTimeoutsTactic,
} from './elections.ts';
import { TacticContext } from './tactic-context.ts';
import { leaseTactic } from './leases.ts';
import { changingLiesTactic, isolateVictimsTactic } from './lies.ts';
import {
  longIsolationTactic,
  slowLinksTactic,
  blockMessageKindsTactic,
  partialCutsTactic,
  minorityLockTactic,
} from './links.ts';
import {
  resendOldTermTactic,
  resendOldPacketsTactic,
  resendOldRepliesTactic,
} from './old-packets.ts';
import type { TacticName } from './strategy.ts';

const tacticFunctions: Partial<Record<TacticName, (context: TacticContext) => void>> = {
  coup: isolateLeaderTactic,
  sentry: rivalReadsTactic,
  lease: leaseTactic,
  echo: resendOldPacketsTactic,
  aim: resendOldTermTactic,
  mimic: resendOldRepliesTactic,
  visit: requestAfterElectionTactic,
  versatile: changingLiesTactic,
  hoard: isolateVictimsTactic,
  desk: deskTactic,
  churn: electionChurnTactic,
  blackout: powerLossTactic,
  ambush: failAfterSendTactic,
  sieve: blockMessageKindsTactic,
  haste: earlyTimeoutsTactic,
  lag: slowLinksTactic,
  witness: minorityLockTactic,
  exile: longIsolationTactic,
  tangle: partialCutsTactic,
  clocks: wrongClocksTactic,
  disks: faultyDisksTactic,
  collide: collidingWritesTactic,
};

/** Starts `tactics`. They put their steps on `planner`. */
export function startTactics(
  simulation: Simulation,
  planner: FaultStepPlanner,
  tactics: readonly TacticName[],
): void {
  if (simulation.machines.length < 2) return;
  for (const tactic of tactics)
    tacticFunctions[tactic]?.(new TacticContext(simulation, planner, tactic));
}
