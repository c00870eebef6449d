/** One epoch's cluster as a live screen knows it: from the updates of other tabs, of which any may lie (T4). */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import { ClusterFold } from '#ui/cluster/model/cluster-fold.ts';
import type { RequestLines } from '#ui/cluster/model/story/asked.ts';
import { CausalOrder, patienceOf, type SeatNews } from '#ui/cluster/model/story/causal-order.ts';
import { confined } from '#ui/cluster/model/story/confine.ts';
import type { EventWriter } from '#ui/cluster/model/story/event-writer.ts';

type Epoch = Pick<EpochRun, 'setting' | 'membership'>;

interface Screen {
  readonly self: MemberId;
  readonly eventWriter: EventWriter;
  readonly asked: RequestLines;
}

export class HeardCluster {
  readonly fold: ClusterFold;
  readonly #epoch: Epoch;
  readonly #self: MemberId;
  readonly #order: CausalOrder;
  readonly #removed = new Set<MemberId>();

  constructor(epoch: Epoch, { self, eventWriter, asked }: Screen) {
    this.#epoch = epoch;
    this.#self = self;
    this.#order = new CausalOrder(self, patienceOf(epoch.setting.voters.length));
    this.fold = new ClusterFold(epoch.setting, { eventWriter, asked });
  }

  /** How long updates wait for their causes, in ms. */
  get patienceMs(): number {
    return this.#order.patienceMs;
  }

  /** Takes an update that arrived at `now`. Returns whether anything waits that changes the picture. */
  hear(news: SeatNews, now: number): boolean {
    const { setting, membership } = this.#epoch;
    const { members } = membership;
    // A watcher has links, and may declare faults of them.
    const mayTell =
      news.type === 'faults' || news.from === this.#self || members.includes(news.from);
    if (!mayTell || this.#removed.has(news.from)) return false;
    this.#order.hear(confined(news, { protocol: protocolNamed(setting.protocol), members }), now);
    return !this.#order.waiting.every((one) => this.fold.isRepeated(one));
  }

  /** Applies everything that can be shown at `now`. With `Infinity`, nothing waits any longer. */
  advance(now: number, shownAt = now): void {
    this.fold.addCut(this.#order.next(now), shownAt);
  }

  /** The facilitator removed `id`: nothing that it sent is shown any more. Returns whether this is new. */
  remove(id: MemberId): boolean {
    if (this.#removed.has(id)) return false;
    this.#removed.add(id);
    this.#order.forget(id);
    this.fold.forget(id);
    return true;
  }

  /** Accepts updates again from each removed member that is no longer in `removed`. */
  readmitExcept(removed: readonly MemberId[]): void {
    for (const id of this.#removed) {
      if (removed.includes(id)) continue;
      this.#removed.delete(id);
      this.fold.seats.readmit(id);
    }
  }
}
