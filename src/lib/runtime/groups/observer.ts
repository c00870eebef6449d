/** Follows one cluster of a group without a screen, because a phone that is not drawing must report too. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ClusterEvent, EpochStart } from '#runtime/cluster/cluster-events.ts';
import { ClusterModel, seatIn } from '#runtime/cluster/cluster-model.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { seatViewsOf } from '#runtime/cluster/seat-views.ts';
import { harmIn } from '#runtime/cluster/verdicts.ts';
import { offeredWordIndexOf } from '#runtime/controls/sample-commands.ts';
import type { GroupClusterReport } from '#runtime/hall/group-messages.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';

interface Progress {
  /** The highest commit index or instance seen so far. The replica's current value may be lower after a restart. */
  readonly reached: number;
  /** When `reached` last grew; `-Infinity` if it has not grown since this page first saw the replica. */
  readonly grewAt: number;
  /** The first of `offeredWords` that the replica has executed. */
  readonly says: number | undefined;
}

/** A replica that caught up by a snapshot has the word only in its last write. */
function firstOfferedWordIn({ log, commitIndex, lastWrite }: ReplicaSummary): number | undefined {
  const written = log.flatMap(({ index, batch: { command } }) =>
    index <= commitIndex && command?.op === 'put' ? command.value : [],
  );
  return [...written, lastWrite?.value].map(offeredWordIndexOf).find((index) => index >= 0);
}

export class ClusterObserver {
  readonly run: EpochRun;
  readonly #model: ClusterModel;
  readonly #progress = new Map<ReplicaId, Progress>();

  constructor(run: EpochRun, epoch: EpochStart) {
    this.run = run;
    this.#model = new ClusterModel(epoch, run.enteredAt);
  }

  add(event: ClusterEvent, now: number): void {
    if (event.type === 'steps' && !this.#model.accepts(event)) return;
    this.#model.apply(event, now);
    if (event.type !== 'steps' || !event.batch.summary) return;
    const { summary } = event.batch;
    const position = summary.instances?.open.instance ?? summary.commitIndex;
    const { reached = position, grewAt = -Infinity, says } = this.#progress.get(event.from) ?? {};
    this.#progress.set(event.from, {
      reached: Math.max(reached, position),
      grewAt: position > reached ? now : grewAt,
      says: says ?? firstOfferedWordIn(summary),
    });
  }

  /** The seats in the order of the roster. A report uses nothing of them that depends on the time. */
  get seats(): readonly SeatView[] {
    return seatViewsOf(this.#model.state, { self: null, name: String }, 0, this.run.setting.voters);
  }

  summaryOf(id: ReplicaId): ReplicaSummary | null {
    return seatIn(this.#model.state, id).summary;
  }

  /** The first of `offeredWords` that `id` has executed, as an index. Automatic writes use none of them. */
  firstWordOf(id: ReplicaId): number | undefined {
    return this.#progress.get(id)?.says;
  }

  /** Whether `id` has committed something new after `time`. Without consensus, each replica applies writes on its own. */
  hasCommittedSince(id: ReplicaId, time: number): boolean {
    const { grewAt = -Infinity } = this.#progress.get(id) ?? {};
    return protocolNamed(this.run.setting.protocol).isUnordered === true || grewAt > time;
  }

  /** Whether `id` is on one side of a fork, and another side is at least as large. */
  isForked(id: ReplicaId): boolean {
    const sides = this.#model.state.reportedFork?.sides.map(({ seats }) => seats) ?? [];
    const own = sides.find((side) => side.includes(id));
    return sides.some((side) => own && side !== own && side.length >= own.length);
  }

  /** How many replicas have really broken their protocol's rules. A lie that still waits has not. */
  get liars(): number {
    return this.seats.filter((one) => one.hasLied || one.hasLostWrites || one.liar === 'convicted')
      .length;
  }

  get harm(): GroupClusterReport['harm'] {
    if (this.#model.state.fork) return 'forked';
    const harm = harmIn({ header: this.run.setting, seats: this.seats });
    return harm && (harm.type === 'stop' ? 'stopped' : 'forked');
  }
}
