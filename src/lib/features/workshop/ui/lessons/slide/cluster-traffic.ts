import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';

/** The messages and timers of a running cluster, from one screen's traces. Their times refer to `clock`. */
export interface ClusterTraffic extends Pick<StagePicture, 'header' | 'seats' | 'flights'> {
  readonly clock: StageClock;
}
