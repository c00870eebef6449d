/** Who has reported that the `stop` of an epoch was executed, this tab included. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type { FromReplica } from '#runtime/tab/worker-messages.ts';
import type { RoomMessage } from '../messages.ts';
import type { RoomRouter } from '../router.ts';
import { withEnd, type BaseStates, type EndReport } from './base-state.ts';

type EndMessage = Extract<RoomMessage, { type: 'ended' }>;

/** Where this tab's replica executed the `stop`, and the state it left. */
type OwnEnd = Omit<Extract<FromReplica, { type: 'ended' }>, 'type'>;

export interface EpochEndsOptions {
  readonly self: MemberId;
  readonly clock: Pick<Clock, 'now'>;
  readonly router: Pick<RoomRouter, 'broadcast'>;
  readonly bases: Pick<BaseStates, 'keep'>;
  readonly changed: () => void;
}

export class EpochEnds {
  readonly #options: EpochEndsOptions;
  #reports: readonly EndReport[] = [];

  constructor(options: EpochEndsOptions) {
    this.#options = options;
  }

  get reports(): readonly EndReport[] {
    return this.#reports;
  }

  /** This tab's replica executed the `stop`. The state is stored first, because the others will ask for it. */
  async reportOwn(cluster: string, { index, digest, snapshot }: OwnEnd): Promise<void> {
    const { self, bases, router } = this.#options;
    await bases.keep(digest, snapshot);
    const end = { type: 'ended', cluster, index, state: digest } as const;
    this.onReport(self, end);
    router.broadcast(end);
  }

  onReport(from: MemberId, { cluster, index, state }: EndMessage): void {
    const { clock, changed } = this.#options;
    this.#reports = withEnd(this.#reports, { from, cluster, index, state, heardAt: clock.now() });
    changed();
  }

  /** The messages that a latecomer needs. */
  known(): readonly EndMessage[] {
    return this.#reports
      .filter(({ from }) => from === this.#options.self)
      .map(({ cluster, index, state }) => ({ type: 'ended', cluster, index, state }));
  }
}
