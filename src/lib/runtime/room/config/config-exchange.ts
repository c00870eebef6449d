/** Takes room configs from the other members, and passes on the newest one. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { policySignerOf } from '#signaling/rules/signed-policy.ts';
import type { GossipItem } from '../gossip/gossip.ts';
import type { RoomSession } from '../session.ts';
import type { PartOptions } from '../session-options.ts';
import { EchoCounter } from './concurrent-epochs.ts';
import { RoomConfigStore, type RoomConfigStoreOptions } from './config-store.ts';
import { configSummaryOf, mayOutrankConfig, type ConfigSummary } from './config-summary.ts';
import { DevicePairing } from './device-pairing.ts';
import type { SignedRoomConfig } from './room-config.ts';

export class ConfigExchange {
  readonly store: RoomConfigStore;
  readonly pairing: DevicePairing;
  readonly #echoes: EchoCounter;
  readonly #session: RoomSession;

  constructor(
    session: RoomSession,
    options: PartOptions & Pick<RoomConfigStoreOptions, 'adopted'>,
  ) {
    this.#session = session;
    this.store = new RoomConfigStore({ ...options, onNewest: (signed) => this.#passOn(signed) });
    this.pairing = new DevicePairing({ ...options, configStore: this.store });
    this.#echoes = new EchoCounter({ ...options, configStore: this.store });
  }

  /** Loads the config that the seat has stored. The founder of a new room writes the first one. */
  async begin(): Promise<void> {
    const { id, founder } = this.#session;
    await this.store.load();
    if (id === founder && !this.store.newest) await this.store.update(() => ({}));
  }

  /** Resolves to what is wrong with the config; `null` if nothing is. */
  onConfig(from: MemberId, signed: SignedRoomConfig): Promise<string | null> {
    this.#echoes.onConfigFrom(from, configSummaryOf(signed));
    return this.store.offer(signed);
  }

  /** Handles an announced config, and returns whether this tab may lack it. */
  onSummary(from: MemberId, summary: ConfigSummary): boolean {
    this.#echoes.onConfigFrom(from, summary);
    return mayOutrankConfig(summary, this.store.newest);
  }

  gossipItems(): readonly GossipItem[] {
    const signed = this.store.newest;
    if (!signed) return [];
    return [{ summary: configSummaryOf(signed), message: { type: 'roomConfig', signed } }];
  }

  /** An order must not wait for a request, so its signer and the relay tree send it whole. Other links announce it. */
  #passOn(signed: SignedRoomConfig): void {
    const { relays, router, gossip } = this.#session.network;
    const isSigner = policySignerOf(signed.policy) === this.#session.id;
    const recipients = isSigner ? relays.messenger.linked() : relays.messenger.branches;
    router.multicast(recipients, { type: 'roomConfig', signed });
    gossip.announce(configSummaryOf(signed), recipients);
  }
}
