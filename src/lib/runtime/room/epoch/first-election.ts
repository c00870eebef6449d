/**
 * Saves a new cluster the wait for its first election timeout: the timer of the first seat ends as soon as a quorum runs.
 * That is usually the facilitator's laptop. If it is late, or its election fails, the other timers expire as usual.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { RoomSession } from '../session.ts';
import type { EpochRun } from './epoch-run.ts';

/** Call it when the tab enters the epoch of `run`. */
export function hastenFirstElection(session: RoomSession, run: EpochRun): void {
  const { voters, protocol, switches } = run.setting;
  const outline = protocolNamed(protocol);
  const [candidate] = voters;
  // In a lesson, the class watches the timers race.
  if (!outline.electionTimer || candidate !== session.id || session.roomConfig?.presenter) return;
  const running = new Set<MemberId>();
  const stop = session.listen((event) => {
    if (session.run !== run) return stop();
    if (event.type !== 'machine' || event.report.condition !== 'running') return;
    if (voters.includes(event.from)) running.add(event.from);
    if (!running.has(candidate) || running.size < outline.quorum(voters.length, switches)) return;
    stop();
    run.machine?.campaign();
  });
}
