/** A facilitator who saves a run, and members who answer with whatever a test gives them. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { IncarnationHeader } from '#runtime/room/recording/saved-run-format.ts';
import { recordingChunkBytesMax } from '#runtime/room/recording/messages.ts';
import type { RecordingExchange } from '#runtime/room/recording/recording-exchange.ts';
import { buildSavedRun, type SaveRunOptions } from '#runtime/saved-run/saved-run.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import type { RecordedIncarnation } from '../../protocols/fixtures/recordings.ts';
import { genesisOf, recordLikeTabs } from '../replay/saved-run-fixtures.ts';
import { ModerationFixture } from '../room/moderation-fixture.ts';
import { recordingExchangeOf } from '../room/recording-fixtures.ts';
import { gzip } from '#runtime/platform/gzip.ts';

export const gzipText = (text: string): Promise<Bytes> => gzip([new TextEncoder().encode(text)]);

export class SaveRunFixture {
  readonly clock = new ManualClock();
  readonly genesis: Genesis;
  readonly ids: readonly MemberId[];
  /** The first incarnation of each replica. */
  readonly incarnations: readonly RecordedIncarnation[];
  /** Replaces a member's answer; `null`: it is silent. */
  readonly answers = new Map<MemberId, Bytes | null>();
  readonly asked = new Set<MemberId>();
  isFacilitator = true;
  isLinked = true;

  constructor(protocol: ProtocolName, names = ['Ana', 'Ben', 'Eve'], eventsMax = 400) {
    this.incarnations = recordLikeTabs(protocol, { eventsMax }).slice(0, names.length);
    const plain = genesisOf(protocol, this.incarnations[0] as RecordedIncarnation);
    const roster = plain.roster.map((seat, i) => {
      return { ...seat, name: names[i] ?? '', publicKey: `${i}beef`.padEnd(64, 'e') };
    });
    this.genesis = { ...plain, roster };
    this.ids = roster.map(({ id }) => id);
  }

  head(seat: number): IncarnationHeader {
    const { genesis } = this;
    const { id: member, name } = genesis.roster[seat] as Genesis['roster'][number];
    return { type: 'life', member, name, incarnation: 1, genesis, base: null, code: '' };
  }

  /** The honest recording of a seat. */
  text(seat: number): string {
    return toJsonLine(this.head(seat)) + this.incarnations[seat]?.text;
  }

  save(options: Partial<SaveRunOptions> = {}) {
    const { genesis, ids, clock, isFacilitator } = this;
    const recordings: RecordingExchange = recordingExchangeOf({
      clock,
      id: ids[0],
      send: (to, { first }) => void this.#answer(recordings, to, first),
      isLinked: () => this.isLinked,
    });
    recordings.incarnations.begin(this.head(0));
    recordings.incarnations.add(1, this.incarnations[0]?.text ?? '');
    const members = { present: () => genesis.roster };
    const operations = { catchUpWithAll: () => Promise.resolve() };
    const names = Object.fromEntries(genesis.roster.map(({ id, name }) => [id, name]));
    const session = {
      id: ids[0],
      trustedFacilitators: isFacilitator ? [ids[0]] : [],
      code: genesis.room,
      clock,
      moderation: new ModerationFixture(names).moderation,
      recordings,
      members,
      operations,
      run: { genesis, setting: { voters: ids }, membership: { members: ids } },
    } as unknown as RoomSession;
    const { signal } = new AbortController();
    const source = { session, chronicle: { read: () => [] }, currentFilter: () => (data) => data };
    return buildSavedRun(source, {
      anonymous: false,
      onProgress: () => undefined,
      signal,
      ...options,
    });
  }

  async #answer(to: RecordingExchange, from: MemberId, first: number): Promise<void> {
    this.asked.add(from);
    const honest = await gzipText(this.text(this.ids.indexOf(from)));
    const all = this.answers.has(from) ? this.answers.get(from) : honest;
    if (!all) return;
    const bytes = bytesToHex(all.subarray(first, first + recordingChunkBytesMax));
    await to.onMessage(from, { type: 'recording', first, total: all.length, bytes });
  }
}
