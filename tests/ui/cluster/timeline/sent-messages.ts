import { messagesSentIn } from '#runtime/cluster/cluster-model.ts';

/** How many messages the replicas of a played run have sent. */
export const messagesSentDuring = ({ timeline }): number =>
  timeline.epochs
    .flatMap(({ cluster }) => Object.values(messagesSentIn(cluster)))
    .reduce((sum, count) => sum + count, 0);
