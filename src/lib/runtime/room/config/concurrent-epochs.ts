/**
 * Resolves a split brain between facilitators, who can start different epochs while they are partitioned. The config
 * with the higher number wins, so numbers are chosen to favour the epoch that more people use. A tab can tell from the
 * winning config that its epoch was lost.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { clusterIdOf, type Genesis } from '#runtime/membership/genesis.ts';
import { gossipDigestOf } from '../gossip/messages.ts';
import type { ConfigSummary } from './config-summary.ts';
import type { RoomConfigStore } from './config-store.ts';
import type { FacilitatorPresence } from './facilitator-presence.ts';
import { hasGenesis } from './next-epoch.ts';
import { earlierClustersMax, epochSignerOf, type RoomConfig } from './room-config.ts';
import type { Clock } from '#runtime/platform/clock.ts';

/**
 * How much each kind of change adds to the policy's number; the highest number wins a conflict. An echo is one tab's
 * acknowledgement of the epoch ({@link EchoCounter}). It outweighs any likely number of plain orders, and a new epoch
 * outweighs all echoes of the previous one.
 */
const numberSteps = { order: 1, echo: 1_000, epoch: 100_000 } as const;
const echoesMax = 64;

/** How long to collect other tabs' acknowledgements (echoes) of a new epoch, in ms from the first one. */
const echoWaitMs = 500;

/** By how much the number of the policy grows when the facilitator `self` changes the config. */
export function numberStepOf(before: RoomConfig, after: RoomConfig, self: MemberId): number {
  if (after.genesis === before.genesis) {
    return numberSteps.order + numberSteps.echo * (after.echoes - before.echoes);
  }
  // Add only a small step if no tab has acknowledged the replaced epoch. So an isolated facilitator gains no priority
  // by starting many epochs.
  return awaitsEchoes(before, self) ? numberSteps.order : numberSteps.epoch;
}

const awaitsEchoes = ({ genesis, echoes }: RoomConfig, self: MemberId): boolean =>
  echoes === 0 && genesis !== null && epochSignerOf(genesis) === self;

interface EchoCounterOptions {
  readonly self: MemberId;
  readonly clock: Pick<Clock, 'setTimeout'>;
  readonly configStore: Pick<RoomConfigStore, 'newest' | 'facilitators' | 'update'>;
}

/**
 * Counts how many tabs have adopted the epoch that this tab started, and writes that number into the config once. Each
 * tab announces a config that it adopts to the signer too; we call this acknowledgement an echo. A false echo can only
 * favour an epoch that a facilitator has signed.
 */
export class EchoCounter {
  readonly #options: EchoCounterOptions;
  #count: { readonly genesis: Genesis; readonly senders: Set<MemberId> } | null = null;

  constructor(options: EchoCounterOptions) {
    this.#options = options;
  }

  onConfigFrom(sender: MemberId, theirs: ConfigSummary): void {
    const { self, clock, configStore } = this.#options;
    const own = configStore.newest?.roomConfig;
    if (!own?.genesis || configStore.facilitators.length === 1 || !awaitsEchoes(own, self)) return;
    if (theirs.genesis !== gossipDigestOf(own.genesis.signature)) return;
    // Bots do not count: they get the config from their own tab even when the network is down.
    if (sender === self || own.bots.some(({ id }) => id === sender)) return;
    if (!this.#count || !hasGenesis(own, this.#count.genesis)) {
      const count = { genesis: own.genesis.genesis, senders: new Set<MemberId>() };
      this.#count = count;
      clock.setTimeout(() => this.#write(count.genesis, count.senders.size), echoWaitMs);
    }
    this.#count.senders.add(sender);
  }

  #write(genesis: Genesis, senders: number): void {
    if (this.#count?.genesis === genesis) this.#count = null;
    const echoes = Math.min(senders, echoesMax);
    void this.#options.configStore.update((now) =>
      now.echoes === 0 && hasGenesis(now, genesis) ? { echoes } : {},
    );
  }
}

/**
 * How a tab can lose its epoch's writes:
 * - `undone`: the new config does not descend from the epoch that ran here
 * - `emptied`: an order for an empty epoch arrived late, so people may have written after it was given
 */
export type EpochLoss = 'undone' | 'emptied';

/**
 * Whether adopting `after` unexpectedly discards the writes of the epoch in `before`, and how; `null` if not. Device
 * clocks differ, so `presence` is used to tell whether the order arrived late.
 */
export function epochLossOf(
  before: RoomConfig,
  after: RoomConfig,
  presence: Pick<FacilitatorPresence, 'isSteadilyHere'>,
): EpochLoss | null {
  const ended = before.genesis?.genesis;
  // Nothing is lost if the new config has the same genesis, perhaps from another signer. Nor if the epoch is pending
  // again: it will resume from its disks.
  if (!ended || hasGenesis(after, ended)) return null;
  if (isSame({ ...ended, carried: null }, after.next?.draft)) return null;
  if (!after.genesis) return 'undone';
  const running = after.genesis.genesis;
  const isRecent = running.epoch - ended.epoch <= earlierClustersMax;
  if (isRecent && !after.earlierClusters.includes(clusterIdOf(ended))) return 'undone';
  // Do not report a loss during a lesson: people expect an empty store at its start and its end.
  if (before.presenter || running.createdAt === ended.createdAt) return null;
  return presence.isSteadilyHere(epochSignerOf(after.genesis)) ? null : 'emptied';
}
