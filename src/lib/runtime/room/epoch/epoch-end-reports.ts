/** Collects the members' reports that they have executed an epoch's `stop`, including this tab's own. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { FromReplicaWorker } from '#runtime/tab/worker-messages.ts';
import type { RoomMessage } from '../messages.ts';
import type { RoomRouter } from '../router.ts';
import type { BaseStateStore } from './base-state-store.ts';
import { withEpochEndReport, type EpochEndReport } from './base-state.ts';

type EndMessage = Extract<RoomMessage, { type: 'ended' }>;

/** Where this tab's replica executed the `stop`, and the state it left. */
type OwnEnd = Omit<Extract<FromReplicaWorker, { type: 'ended' }>, 'type'>;

export interface EpochEndReportsOptions {
  readonly self: MemberId;
  readonly clock: Pick<Clock, 'now'>;
  readonly router: Pick<RoomRouter, 'broadcast'>;
  readonly baseStates: Pick<BaseStateStore, 'save'>;
  readonly changed: () => void;
}

export class EpochEndReports {
  readonly #options: EpochEndReportsOptions;
  #reports: readonly EpochEndReport[] = [];

  constructor(options: EpochEndReportsOptions) {
    this.#options = options;
  }

  get reports(): readonly EpochEndReport[] {
    return this.#reports;
  }

  /** This tab's replica executed the `stop`. The state is stored first, because the others will ask for it. */
  async reportOwn(cluster: string, { index, digest, snapshot }: OwnEnd): Promise<void> {
    const { self, baseStates, router } = this.#options;
    await baseStates.save(digest, snapshot);
    const end = { type: 'ended', cluster, index, state: digest } as const;
    this.onReport(self, end);
    router.broadcast(end);
  }

  onReport(from: MemberId, { cluster, index, state }: EndMessage): void {
    const { clock, changed } = this.#options;
    this.#reports = withEpochEndReport(this.#reports, {
      from,
      cluster,
      index,
      state,
      receivedAt: clock.now(),
    });
    changed();
  }

  /** This tab's own end-of-epoch reports, to send to a member who connects later. */
  catchUpMessages(): readonly EndMessage[] {
    return this.#reports
      .filter(({ from }) => from === this.#options.self)
      .map(({ cluster, index, state }) => ({ type: 'ended', cluster, index, state }));
  }
}
