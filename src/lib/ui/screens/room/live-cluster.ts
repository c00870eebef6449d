/** Tracks one epoch's cluster for a live screen, using updates from other tabs. The updates are untrusted (T4). */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import { ClusterTracker } from '#ui/cluster/model/cluster-tracker.ts';
import type { LeaderRequestStatus } from '#ui/cluster/model/events/leader-request-status.ts';
import {
  CausalOrderBuffer,
  causalWaitMsOf,
  type SeatUpdate,
  type TracedStep,
} from '#runtime/cluster/causal-order.ts';
import { sanitizeSeatUpdate } from '#runtime/cluster/sanitize-update.ts';
import type { EventLogger } from '#ui/cluster/model/events/event-logger.ts';

type Epoch = Pick<EpochRun, 'setting' | 'membership'>;

interface Screen {
  readonly self: MemberId;
  readonly eventLogger: EventLogger;
  readonly requestStatus: LeaderRequestStatus;
  /** Whether this screen still gets the updates of `id`, although it is on the other side of a partition. */
  readonly seesAcross?: (id: MemberId) => boolean;
}

export class LiveCluster {
  readonly tracker: ClusterTracker;
  readonly #epoch: Epoch;
  readonly #self: MemberId;
  readonly #order: CausalOrderBuffer;
  readonly #removed = new Set<MemberId>();

  constructor(epoch: Epoch, { self, eventLogger, requestStatus, seesAcross }: Screen) {
    this.#epoch = epoch;
    this.#self = self;
    const patienceMs = causalWaitMsOf(epoch.setting.voters.length);
    this.#order = new CausalOrderBuffer(self, patienceMs, seesAcross);
    this.tracker = new ClusterTracker(epoch.setting, { eventLogger, requestStatus });
  }

  /** How long an update is buffered while its causal predecessors are missing, in ms. */
  get patienceMs(): number {
    return this.#order.patienceMs;
  }

  /** Buffers an update that arrived at `now`. Returns whether any buffered update would change the picture. */
  receive(update: SeatUpdate, now: number): boolean {
    const { setting, membership } = this.#epoch;
    const { members } = membership;
    // Accept `faults` from members without a seat too, because a watcher can inject faults on its own links.
    const maySend =
      update.type === 'faults' || update.from === this.#self || members.includes(update.from);
    if (!maySend || this.#removed.has(update.from)) return false;
    this.#order.receive(
      sanitizeSeatUpdate(update, { protocol: protocolNamed(setting.protocol), members }),
      now,
    );
    return !this.#order.waiting.every((one) => this.tracker.isRepeated(one));
  }

  /** Applies the buffered updates that can be shown at `now`, and returns their steps. `Infinity` flushes the buffer. */
  advance(now: number, shownAt = now): readonly TracedStep[] {
    this.#order.patienceMs = causalWaitMsOf(this.#epoch.membership.voters.length);
    const cut = this.#order.next(now);
    this.tracker.addCut(cut, shownAt);
    return cut.steps;
  }

  /** Discards all that a member sent, after a facilitator removed it. Returns `false` if it was already removed. */
  remove(id: MemberId): boolean {
    if (this.#removed.has(id)) return false;
    this.#removed.add(id);
    this.#order.forget(id);
    this.tracker.forget(id);
    return true;
  }

  /** Accepts updates again from each removed member that is no longer in `removed`. */
  readmitExcept(removed: ReadonlySet<MemberId>): void {
    for (const id of this.#removed) {
      if (removed.has(id)) continue;
      this.#removed.delete(id);
      this.tracker.seats.readmit(id);
    }
  }
}
