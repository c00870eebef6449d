/** A cluster with a quorum of honest replicas answers, whatever they did before. Otherwise the screens say why not. */
import { protocolNamed } from '#protocols/registry.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import { deviceFaultTexts, seatStatusText } from '#ui/cluster/model/seat-text.ts';
import { isSeatAlive, type SeatView } from '#runtime/cluster/seat-view.ts';
import type { Person } from '../person.ts';
import { RoomFailure, type SimulatedRoom } from '../simulated-room.ts';
import {
  deadlines,
  expectSoon,
  headlineOn,
  headlineTextOn,
  readingsIn,
  startProbe,
} from './headline-check.ts';
import type { FuzzOracle } from './oracle.ts';
import {
  type Core,
  hasStoppedVoting,
  quorumOf,
  reaches,
  runningCoresOf,
  type UnfitState,
  unfitVotersOf,
} from './true-cluster.ts';

function showsState(seat: SeatView, state: UnfitState, { genesis }: EpochRun): boolean {
  if (!isSeatAlive(seat)) return true;
  const status = seatStatusText(seat, protocolNamed(genesis.protocol).terms);
  return [status, ...deviceFaultTexts(seat)].includes(state);
}

/** A screen that shows an unfit voter as taking part, in words; `null` if there is none. */
export function hiddenStateIn(room: SimulatedRoom, run: EpochRun): string | null {
  const unfit = unfitVotersOf(room, run);
  for (const { viewer } of readingsIn(room)) {
    for (const seat of viewer.view?.seats ?? []) {
      const state = unfit.get(seat.id);
      if (state && !showsState(seat, state, run))
        return `${viewer.name} does not see “${state}” at ${seat.name}`;
    }
  }
  return null;
}

/** A quorum of `cores` in which all reach each other; empty if there is none. */
function quorumAmong(cores: readonly Core[], run: EpochRun): readonly Core[] {
  const sides = cores.map((core) => cores.filter((other) => reaches(core, other)));
  const isWhole = (side: readonly Core[]) => side.every((a) => side.every((b) => reaches(a, b)));
  return sides.find((side) => side.length >= quorumOf(run) && isWhole(side)) ?? [];
}

/** The reasons that a headline may give for a write without an answer. */
const reasons = {
  noQuorum:
    /too few|Nobody can commit|(Only \d+|None) of \d+|You are cut off|No news gets through|must wait|(Neither|No) side/i,
  liar: /depends on (a liar|liars)|errors are now possible|You are cut off|No news gets through|must wait/,
};

/**
 * Checks a room whose only faults are those of the dock, closed tabs and a partition.
 *
 * @throws RoomFailure if a quorum does not answer, or a screen does not say why there is none
 */
export async function checkService(room: SimulatedRoom, oracle: FuzzOracle): Promise<void> {
  const run = readingsIn(room)[0]?.session.run;
  if (!run) return;
  const voting = () => runningCoresOf(room, run).filter((core) => !hasStoppedVoting(core));
  const honest = () => voting().filter(({ session }) => !session.forensics.isLying);
  const probes = quorumAmong(honest(), run).flatMap(
    ({ session }) => startProbe(room, session, oracle) ?? [],
  );
  const isAnswered = () => probes.every((probe) => probe.isCommitted());
  const isPromised = !oracle.hasTooManyLiars(run);
  await room.until(isPromised ? deadlines.answerMs : deadlines.silenceMs, isAnswered);
  if (probes.length > 0 && isAnswered()) return;
  if (isPromised && quorumAmong(honest(), run).length > 0) {
    throw new RoomFailure('no answer', 'a quorum runs, is connected, and does not lie');
  }
  if (voting().length < runningCoresOf(room, run).length)
    oracle.excusedStates.add('stopped voting');
  const explains = (viewer: Person): boolean => {
    const reason = quorumAmong(voting(), run).length > 0 ? reasons.liar : reasons.noQuorum;
    return reason.test(headlineTextOn(viewer)) || Boolean(headlineOn(viewer)?.needsNewCluster);
  };
  const problemOf = (): string | null => {
    const silent = readingsIn(room).find(({ viewer }) => !explains(viewer))?.viewer;
    return silent ? `${silent.name} reads “${headlineTextOn(silent)}”` : hiddenStateIn(room, run);
  };
  await expectSoon(room, 'no honest quorum, and not shown', problemOf);
}
