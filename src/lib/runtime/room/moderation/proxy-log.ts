/**
 * Records on whose behalf a facilitator's client wrote each text. Replicas see that facilitator, the *proxy*, as the
 * writer of everything that the hall writes. So after a removal, screens show a proxy's text only if the proxy vouches
 * for it in the room config. It vouches for the newest texts of people who are not removed. A text that it has
 * forgotten stays hidden.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import type { Facilitator } from '../config/facilitator.ts';
import type { RoomSession } from '../session.ts';
import { textFingerprintOf, vouchedTextsMax, vouchForTexts } from './moderation-config.ts';

/** How many recent writes are kept: eight minutes of a hall that writes without pause. */
const recentWritesMax = 2_000;
/** The total limit, including the last write of each key. The hall's quota in the store is below 4,000 keys. */
const writesMax = 8_000;
/** Writes are batched for this long, so that they cause only one new room config. */
const flushMs = 20;

/** The fingerprints of one command: its key, and then its values. */
export type ProxiedCommand = [writer: MemberId, ...fingerprints: string[]];

const storedSchema = v.array(v.tupleWithRest([replicaIdSchema], v.string()));

/** Keeps the newest writes and the last one of each key, so a flood cannot evict values that the store still has. */
export function trimWrites(writes: readonly ProxiedCommand[]): ProxiedCommand[] {
  const withValue = writes.filter(([, , value]) => value !== undefined);
  const lastOfKey = new Map(withValue.map((write) => [write[1], write]));
  return writes
    .filter((write, i) => i >= writes.length - recentWritesMax || lastOfKey.get(write[1]) === write)
    .slice(-writesMax);
}

const textsOf = ({ op: _op, ...fields }: ClientCommand): readonly string[] =>
  Object.values(fields).filter((field) => typeof field === 'string');

export class ProxyLog {
  readonly #session: RoomSession;
  readonly #facilitator: Facilitator;
  /** The recorded writes, the oldest first. */
  #writes: ProxiedCommand[] = [];
  #isFlushDue = false;

  constructor(session: RoomSession, facilitator: Facilitator) {
    this.#session = session;
    this.#facilitator = facilitator;
  }

  /** Loads the stored log and starts listening. Call it before the session begins. */
  async begin(): Promise<void> {
    const session = this.#session;
    const kept = await session.seat.get(this.#key);
    const stored = v.safeParse(storedSchema, kept.ok ? kept.value : undefined);
    this.#writes = stored.success ? stored.output : [];
    session.listen((event) => {
      if (event.type === 'roomConfig') this.#vouch();
      if (event.type === 'sent' && session.isFacilitator)
        this.note(textsOf(event.command), session.id);
    });
  }

  /** Records that this tab's client writes `texts` (the key first) on behalf of a hall guest or of its own user. */
  note(texts: readonly string[], writer: MemberId): void {
    if (texts.every(isSampleText)) return;
    this.#writes.push([writer, ...texts.map(textFingerprintOf)]);
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    this.#session.clock.setTimeout(() => this.#flush(), flushMs);
  }

  #flush(): void {
    this.#isFlushDue = false;
    this.#writes = trimWrites(this.#writes);
    void this.#session.seat.put(this.#key, [...this.#writes]);
    this.#vouch();
  }

  #vouch(): void {
    const { id, moderation, roomConfig } = this.#session;
    const before = roomConfig?.moderation.proxies.find((proxy) => proxy.id === id);
    if (!before && this.#writes.every(([writer]) => writer === id)) return;
    const writes = moderation.rules.hasRemoved ? this.#writes.toReversed() : [];
    const shown = writes.flatMap(([writer, ...texts]) =>
      moderation.isRemoved(writer) ? [] : texts,
    );
    const vouched = [...new Set(shown)].slice(0, vouchedTextsMax);
    if (!isSame(vouched, before?.vouched))
      void this.#facilitator.moderate(vouchForTexts(id, vouched));
  }

  get #key(): string {
    return `proxied/${this.#session.code}`;
  }
}
