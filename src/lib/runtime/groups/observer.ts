/**
 * Follows one cluster of a group through its replicas' traces. It judges them with the code behind a room's headline,
 * but needs no screen, because a phone that is not drawing must report too.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { offeredWordIndexOf } from '#runtime/controls/sample-commands.ts';
import type { TraceBatch } from '#runtime/host/trace-wire.ts';
import { ForkDetector } from '#runtime/room/accountability/fork-detector.ts';
import { findHarm } from '#runtime/room/accountability/harm.ts';
import { isEpochUnsafe, liarsTolerated } from '#runtime/room/accountability/tolerance.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { GroupClusterReport } from '#runtime/hall/group-messages.ts';

interface Progress {
  readonly summary: ReplicaSummary;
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
  readonly #session: ScreenSession;
  readonly #forks: ForkDetector;
  readonly #progress = new Map<ReplicaId, Progress>();

  constructor(session: ScreenSession, run: EpochRun) {
    this.run = run;
    this.#session = session;
    this.#forks = new ForkDetector((id) => run.claimSource(id));
  }

  add(from: ReplicaId, { summary, digests = [] }: TraceBatch<unknown>): void {
    const { clock, forensics } = this.#session;
    if (!this.run.setting.voters.includes(from)) return;
    const position = summary.instances?.open.instance ?? summary.commitIndex;
    const { reached = position, grewAt = -Infinity, says } = this.#progress.get(from) ?? {};
    this.#progress.set(from, {
      summary,
      reached: Math.max(reached, position),
      grewAt: position > reached ? clock.now() : grewAt,
      says: says ?? firstOfferedWordIn(summary),
    });
    if (forensics.declarationOf(from).behaviours.length > 0) this.#forks.distrust(from);
    this.#forks.add(from, digests);
    this.#forks.check(isEpochUnsafe(this.#session));
  }

  summaryOf(id: ReplicaId): ReplicaSummary | null {
    return this.#progress.get(id)?.summary ?? null;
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

  /** Whether this tab has verified evidence against `id`. */
  isConvicted(id: ReplicaId): boolean {
    return (
      this.#session.forensics.archive?.convictions.some(({ accused }) => accused === id) ?? false
    );
  }

  /** Whether `id` is on one side of a fork, and another side is at least as large. */
  isForked(id: ReplicaId): boolean {
    const sides = this.#forks.found?.sides.map(({ seats }) => seats) ?? [];
    const own = sides.find((side) => side.includes(id));
    return sides.some((side) => own && side !== own && side.length >= own.length);
  }

  /** How many replicas have really broken their protocol's rules. A lie that still waits has not. */
  get liars(): number {
    return this.run.setting.voters.filter((id) => {
      const { hasLied, lostWrites } = this.#session.forensics.declarationOf(id);
      return hasLied || lostWrites || this.isConvicted(id);
    }).length;
  }

  get harm(): GroupClusterReport['harm'] {
    if (this.#session.forensics.archive?.fork) return 'forked';
    const { setting } = this.run;
    const seats = setting.voters.map((id) => ({
      id,
      summary: this.summaryOf(id),
      fork: this.#forks.found,
    }));
    const hasTooManyLiars = this.liars > liarsTolerated(setting, seats.length);
    const harm = findHarm({ header: setting, seats }, { hasTooManyLiars });
    return harm && (harm.type === 'stop' ? 'stopped' : 'forked');
  }
}
