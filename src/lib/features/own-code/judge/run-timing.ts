/** Derives the timeouts and the network latency of a run from its pace, in the same way as a room does. */
import { profileTitles, timingOf, type PaceChoice } from '#protocols/shared/contract/timing.ts';
import type { FileSetting } from '#protocols/own/calls.ts';

/** The pace of a run that specifies none. It is also the fastest pace that a room's latency measurement can select. */
const defaultJudgedPace = 'fast';

/** The heartbeat interval, the election timeouts and the network latency of a run, all in ms. */
export type RunTiming = FileSetting['timing'] & {
  /** How long a message takes while the network works. */
  readonly flight: number;
  /** Describes the pace in a failure message, for example `a room set to “Lecture”`. */
  readonly roomText: string;
};

const flightMsMin = 5;

export function runTimingOf(pace: PaceChoice = defaultJudgedPace): RunTiming {
  const { heartbeatTicks, electionTicksMin, electionTicksMax, flightTicks } = timingOf(pace);
  const isProfile = typeof pace === 'string';
  return {
    heartbeat: heartbeatTicks,
    electionMin: electionTicksMin,
    electionMax: electionTicksMax,
    flight: Math.max(flightMsMin, isProfile ? flightTicks : Math.floor(pace.tripMs / 2)),
    roomText: isProfile
      ? `a room set to “${profileTitles[pace]}”`
      : `a room with round trips of ${pace.tripMs} ms`,
  };
}
