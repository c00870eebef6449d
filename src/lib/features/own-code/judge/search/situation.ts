/**
 * Classifies the observable state of a replica with a few labels, its *situation*. The same line of a file can be
 * harmless in one situation and fatal in another: a forgotten vote does harm only while a rival can ask for it.
 */
import { commonLogPrefixLength, termAt, type ReplicaObservation } from '../checks/checked-call.ts';
import type { JudgedCluster } from '../playing/cluster.ts';
import type { JudgedRunPlayer } from '../playing/run-player.ts';

/**
 * The situation of the replica after a call, such as `follower, log, rival`.
 * @param role the replica's role before the call
 */
export function callSituationOf(
  { cluster, setting }: JudgedRunPlayer,
  id: number,
  role: ReplicaObservation['role'],
): string {
  const { observed } = cluster.replica(id);
  const facts = [
    role,
    observed.log.length > 0 && 'log',
    hasStrayEntries(cluster, observed) && 'stray entries',
    hasRival(cluster, id, setting.stage === 5) && 'rival',
    observed.role !== 'leader' && hasGotVote(cluster, id) && 'votes',
  ];
  return facts.filter(Boolean).join(', ');
}

/** Whether the replica has entries that a leader of the same or a later term will replace. */
const hasStrayEntries = ({ replicas }: JudgedCluster, { term, log }: ReplicaObservation): boolean =>
  replicas.some(
    ({ observed: other }) =>
      other.role === 'leader' &&
      other.term >= term &&
      commonLogPrefixLength(log, other.log) < log.length,
  );

function hasGotVote(cluster: JudgedCluster, id: number): boolean {
  const { term } = cluster.replica(id).observed;
  return cluster.posted.some(
    ({ to, arrivals, message }) =>
      to === id &&
      arrivals > 0 &&
      message.term === term &&
      message.type === 'Vote' &&
      message.granted,
  );
}

const isBehind = ({ log }: ReplicaObservation, { log: other }: ReplicaObservation): boolean =>
  (termAt(log, log.length) - termAt(other, other.length) || log.length - other.length) < 0;

/** Whether the replica has voted in its term, while another replica with an up-to-date log can still ask for that vote. */
function hasRival(cluster: JudgedCluster, id: number, hasCrashes: boolean): boolean {
  const voter = cluster.replica(id).observed;
  const vote = cluster.posted.findLast(
    ({ from, message }) =>
      from === id && (message.type === 'Vote' ? message.granted : message.type === 'RequestVote'),
  );
  if (vote?.message.term !== voter.term) return false;
  const chosen = vote.message.type === 'Vote' ? vote.to : id;
  return cluster.replicas.some(({ id: other, observed }) => {
    if (other === id || other === chosen || isBehind(observed, voter)) return false;
    if (observed.term === voter.term) return observed.role === 'candidate';
    // A stale leader starts an election only after a crash.
    return observed.term < voter.term && (observed.role !== 'leader' || hasCrashes);
  });
}
