/** A room of many members in one process: real links and keys, the signaling server a list, and no replicas. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LoopbackHub, LoopbackSource } from '#runtime/mesh/loopback.ts';
import type { MessageGuard } from '#runtime/room/guard/guard.ts';
import { RelayManager } from '#runtime/room/relays/relay-manager.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import type { ManualClock } from '../mesh/manual-clock.ts';
import { TestMember, type TestKeys } from '../mesh/test-member.ts';
import { createPermissiveGuard, textSection, textOfSection } from './text-sections.ts';

export interface RelayTestRoom {
  readonly hub: LoopbackHub;
  readonly clock: ManualClock;
  /** Members of the running cluster. */
  members: readonly MemberId[];
  relayed: boolean;
  /** Members connected to the signaling server, by id. */
  readonly present: Map<MemberId, RelayTestMember>;
  /** By bot: the member in whose tab it runs. */
  readonly tabs: Map<MemberId, MemberId>;
}

export class RelayTestMember extends TestMember {
  readonly relays: RelayManager;
  readonly guard: MessageGuard;
  /** Relayed messages received, as `author words`. */
  readonly inbox: string[] = [];
  readonly #device: { asleep: boolean };
  readonly #room: RelayTestRoom;

  constructor(keys: TestKeys, room: RelayTestRoom, incarnation = 1) {
    const device = { asleep: false };
    super(keys, sleepable(room.hub.source(keys.id), device), {
      clock: room.clock,
      incarnation,
      // No handshakes: they have their own tests, and would take most of the time here.
      verify: () => Promise.resolve(true),
      isAcceptableKey: () => Promise.resolve(true),
    });
    this.#room = room;
    this.#device = device;
    const { mesh } = this;
    this.guard = createPermissiveGuard(keys.id, room.clock);
    this.relays = new RelayManager({
      platform: browserThreadPlatform,
      seat: { id: keys.id, signer: keys, pageIncarnation: incarnation },
      code: 'ABCDEF',
      mesh,
      clock: room.clock,
      keyOf: () => null,
      dialler: {
        dial: (id) => (room.present.has(id) || room.tabs.has(id)) && mesh.announce(id),
        drop: (id, why) => mesh.drop(id, why),
      },
      now: () => ({ ...room, present: [...room.present.keys()] }),
      knows: (id) => !room.tabs.has(id),
      hasScreen: () => true,
      guard: this.guard,
      receive: (from, message) => this.inbox.push(`${from} ${textOfSection(message)}`),
    });
    mesh.onLink((status) => this.relays.onLinkStatus(status));
    mesh.onSections((from, sections) => {
      for (const section of sections) this.relays.messenger.onSection(from, section);
    });
  }

  enter(): void {
    this.#room.present.set(this.id, this);
    for (const { id, relays } of this.#room.present.values()) {
      if (id !== this.id) relays.arrived(this.id);
      if (id !== this.id && relays.wants(this.id)) this.mesh.announce(id);
    }
    this.relays.begin();
  }

  /** It is a bot in the tab of `person`, so the signaling server does not know it. */
  runAsBotIn(person: RelayTestMember): void {
    this.#room.tabs.set(this.id, person.id);
    this.relays.begin();
  }

  /** Its tab is closed. */
  closeTab(): void {
    this.relays.end();
    this.#room.present.delete(this.id);
    this.mesh.leave('its tab was closed or reloaded');
  }

  /** Its device sleeps: it neither hears nor sends, and nobody is told. */
  sleep(asleep: boolean): void {
    this.#device.asleep = asleep;
  }

  broadcast(text: string): void {
    this.relays.messenger.broadcast(textSection('stepped', text));
  }

  get peers(): readonly MemberId[] {
    return this.relays.messenger.linked();
  }
}

/** `source` with channels that carry nothing while its member sleeps. */
function sleepable(source: LoopbackSource, device: { readonly asleep: boolean }): LoopbackSource {
  const listen = source.onChannel.bind(source);
  source.onChannel = (opened) => {
    listen((channel) => {
      const hear = channel.onMessage.bind(channel);
      const send = channel.send.bind(channel);
      channel.onMessage = (receive) => hear((frame) => !device.asleep && receive(frame));
      channel.send = (frame) => {
        if (!device.asleep) send(frame);
      };
      opened(channel);
    });
  };
  return source;
}
