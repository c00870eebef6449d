/** Collects the members' reports that they have executed an epoch's `stop`, including this tab's own. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { FromReplicaWorker } from '#runtime/tab/worker-messages.ts';
import type { RoomMessage } from '../messages.ts';
import type { RoomSession } from '../session.ts';
import { withEpochEndReport, type EpochEndReport } from './base-state.ts';

type EndMessage = Extract<RoomMessage, { type: 'ended' }>;

/** Where this tab's replica executed the `stop`, and the state it left. */
type OwnEnd = Omit<Extract<FromReplicaWorker, { type: 'ended' }>, 'type'>;

export class EpochEndReports {
  readonly #session: RoomSession;
  #reports: readonly EpochEndReport[] = [];

  constructor(session: RoomSession) {
    this.#session = session;
  }

  get reports(): readonly EpochEndReport[] {
    return this.#reports;
  }

  /** This tab's replica executed the `stop`. The state is stored first, because the others will ask for it. */
  async reportOwn(cluster: string, { index, digest, snapshot }: OwnEnd): Promise<void> {
    const { id, epochs, network } = this.#session;
    await epochs.baseStates.save(digest, snapshot);
    const end = { type: 'ended', cluster, index, state: digest } as const;
    this.onReport(id, end);
    network.router.broadcast(end);
  }

  onReport(from: MemberId, { cluster, index, state }: EndMessage): void {
    const { clock, changed } = this.#session;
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
      .filter(({ from }) => from === this.#session.id)
      .map(({ cluster, index, state }) => ({ type: 'ended', cluster, index, state }));
  }
}
