/** A room of many members in one process: real links and keys, the signaling server a list, and no replicas. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LoopbackHub, LoopbackSource } from '#runtime/mesh/loopback.ts';
import type { Guard } from '#runtime/room/guard/guard.ts';
import { Relays } from '#runtime/room/relays/relays.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import type { ManualClock } from '../mesh/manual-clock.ts';
import { TestMember, type Keys } from '../mesh/members.ts';
import { guardOf, worded, wordsOf } from './words.ts';

export interface Room {
  readonly hub: LoopbackHub;
  readonly clock: ManualClock;
  /** Members of the running cluster. */
  members: readonly MemberId[];
  relayed: boolean;
  /** Members connected to the signaling server, by id. */
  readonly present: Map<MemberId, Guest>;
  /** By bot: the member in whose tab it runs. */
  readonly tabs: Map<MemberId, MemberId>;
}

export class Guest extends TestMember {
  readonly relays: Relays;
  readonly guard: Guard;
  /** Relayed messages received, as `author words`. */
  readonly heard: string[] = [];
  readonly #bed: { asleep: boolean };

  constructor(
    keys: Keys,
    private readonly room: Room,
    incarnation = 1,
  ) {
    const bed = { asleep: false };
    super(keys, drowsy(room.hub.source(keys.id), bed), {
      clock: room.clock,
      incarnation,
      // No handshakes: they have their own tests, and would take most of the time here.
      verify: () => Promise.resolve(true),
    });
    this.#bed = bed;
    const { mesh } = this;
    this.guard = guardOf(keys.id, room.clock);
    this.relays = new Relays({
      platform: browserThread,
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
      guard: this.guard,
      receive: (from, message) => this.heard.push(`${from} ${wordsOf(message)}`),
    });
    mesh.onLink((status) => this.relays.heard(status));
    mesh.onSections((from, sections) => {
      for (const section of sections) this.relays.messenger.onSection(from, section);
    });
  }

  enter(): void {
    this.room.present.set(this.id, this);
    for (const { id, relays } of this.room.present.values()) {
      if (id !== this.id) relays.arrived(this.id);
      if (id !== this.id && relays.wants(this.id)) this.mesh.announce(id);
    }
    this.relays.begin();
  }

  /** It is a bot in the tab of `person`, so the signaling server does not know it. */
  lodge(person: Guest): void {
    this.room.tabs.set(this.id, person.id);
    this.relays.begin();
  }

  /** Its tab is closed. */
  go(): void {
    this.relays.end();
    this.room.present.delete(this.id);
    this.mesh.leave('its tab was closed or reloaded');
  }

  /** Its device sleeps: it neither hears nor sends, and nobody is told. */
  sleep(asleep: boolean): void {
    this.#bed.asleep = asleep;
  }

  say(words: string): void {
    this.relays.messenger.broadcast(worded('stepped', words));
  }

  get peers(): readonly MemberId[] {
    return this.relays.messenger.linked();
  }
}

/** `source` with channels that carry nothing while its member sleeps. */
function drowsy(source: LoopbackSource, bed: { readonly asleep: boolean }): LoopbackSource {
  const listen = source.onChannel.bind(source);
  source.onChannel = (opened) => {
    listen((channel) => {
      const hear = channel.onMessage.bind(channel);
      const send = channel.send.bind(channel);
      channel.onMessage = (receive) => hear((frame) => !bed.asleep && receive(frame));
      channel.send = (frame) => {
        if (!bed.asleep) send(frame);
      };
      opened(channel);
    });
  };
  return source;
}
