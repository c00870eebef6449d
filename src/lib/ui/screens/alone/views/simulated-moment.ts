/** What the panels say about the moment on the stage of a simulated cluster. */
import { variantNamed } from '#protocols/shared/checking/harness.ts';
import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
import { messageCountsAt } from '../frames/measurements.ts';
import { stopOnStage } from '../setups/scenario-caption.ts';
import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';

export function simulatedMomentOf(
  cluster: SimulatedCluster,
  forensics: ShownMoment['forensics'],
): ShownMoment {
  const { timeline, frame, picture, isSubjective } = cluster;
  const { bug } = timeline.genesis;
  return {
    ...picture,
    header: { ...picture.header, bug: bug && (variantNamed(timeline.harness, bug)?.title ?? bug) },
    forensics,
    counts: messageCountsAt(timeline, frame),
    steps: timeline.observer.presenter.steps,
    slot: stopOnStage(cluster)?.slot,
    isSubjective,
  };
}
