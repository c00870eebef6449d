/** A facilitator who saves a run, and members who answer with whatever a test gives them. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { RoomConfigStore } from '#runtime/room/config/config-store.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { LifeLine } from '#runtime/room/recording/lines.ts';
import { partBytesMax } from '#runtime/room/recording/lives.ts';
import { Recordings } from '#runtime/room/recording/recordings.ts';
import { savedRun, type SaveOptions } from '#runtime/room/recording/saved-run.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip, textOf } from '#runtime/room/recording/text.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import type { Life } from '../../protocols/fixtures/lives.ts';
import { genesisOf, recorded } from '../replay/saved.ts';

export const packedText = (text: string): Promise<Bytes> => gzip([new TextEncoder().encode(text)]);

export class SavingRoom {
  readonly clock = new ManualClock();
  readonly genesis: Genesis;
  readonly ids: readonly MemberId[];
  /** The first incarnation of each replica. */
  readonly lives: readonly Life[];
  /** Replaces a member's answer; `null`: it is silent. */
  readonly answers = new Map<MemberId, Bytes | null>();
  readonly asked = new Set<MemberId>();
  isFacilitator = true;

  constructor(protocol: ProtocolName, names = ['Ana', 'Ben', 'Eve'], eventsMax = 400) {
    this.lives = recorded(protocol, { eventsMax }).slice(0, names.length);
    const plain = genesisOf(protocol, this.lives[0] as Life);
    const roster = plain.roster.map((seat, i) => {
      return { ...seat, name: names[i] ?? '', publicKey: `${i}beef`.padEnd(64, 'e') };
    });
    this.genesis = { ...plain, roster };
    this.ids = roster.map(({ id }) => id);
  }

  head(seat: number): LifeLine {
    const { genesis } = this;
    const { id: member, name } = genesis.roster[seat] as Genesis['roster'][number];
    return { type: 'life', member, name, incarnation: 1, genesis, base: null, code: '' };
  }

  /** The honest recording of a seat. */
  text(seat: number): string {
    return textOf(this.head(seat)) + this.lives[seat]?.text;
  }

  save(options: Partial<SaveOptions> = {}) {
    const { genesis, ids, clock, isFacilitator } = this;
    const configStore = { newest: { roomConfig: { recorded: true } } } as RoomConfigStore;
    const recordings: Recordings = new Recordings({ clock }, configStore, (to, { first }) => {
      void this.#answer(recordings, to, first);
    });
    recordings.lives.begin(this.head(0));
    recordings.lives.add(1, this.lives[0]?.text ?? '');
    const members = { present: () => genesis.roster };
    const names = new Map(genesis.roster.map(({ id, name }) => [id, name]));
    const session = {
      id: ids[0],
      isFacilitator,
      options: { code: genesis.room, clock },
      moderation: { names },
      recordings,
      members,
      run: { genesis, setting: { voters: ids }, membership: { members: ids } },
    } as unknown as RoomSession;
    const { signal } = new AbortController();
    return savedRun(session, { anonymous: false, told: () => undefined, signal, ...options });
  }

  async #answer(to: Recordings, from: MemberId, first: number): Promise<void> {
    this.asked.add(from);
    const honest = await packedText(this.text(this.ids.indexOf(from)));
    const all = this.answers.has(from) ? this.answers.get(from) : honest;
    if (!all) return;
    const bytes = bytesToHex(all.subarray(first, first + partBytesMax));
    await to.onMessage(from, { type: 'recording', first, total: all.length, bytes });
  }
}
