/**
 * Records on whose behalf a facilitator's client wrote each text. Replicas see that facilitator, the *proxy*, as the
 * writer of everything that the hall writes. So after a removal, screens show a proxy's text only if the proxy's review
 * lists it (text-reviewer.ts). A text that this log has forgotten stays hidden.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { shortenCommand } from '#protocols/shared/contract/service/command-text.ts';
import {
  commandFieldValue,
  fieldsOf,
  type Command,
} from '#protocols/shared/contract/service/commands.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import type { Facilitator } from '../config/facilitator.ts';
import type { RoomSession } from '../session.ts';
import { addProxy, textFingerprintOf } from './moderation-config.ts';

/** How many recent writes are kept: eight minutes of a hall that writes without pause. */
const recentWritesMax = 2_000;
/** The total limit, including the last write of each key. The hall's quota in the store is below 4,000 keys. */
const writesMax = 8_000;
/** Writes are batched for this long, so that they cause only one write to the disk. */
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

/** The texts of `command` that its sender has written, and not only quoted. */
const textsOf = (command: Command, createsKey: boolean): readonly string[] =>
  fieldsOf(command.op)
    .filter(({ kind, isQuote }) => !isQuote || (kind === 'key' && createsKey))
    .map(({ name }) => commandFieldValue(command, name))
    .filter((field) => typeof field === 'string');

export class ProxyLog {
  /** Called after each batch of writes for the hall, and after a proxy's own. */
  onWrites: () => void = () => undefined;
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
      if (event.type === 'roomConfig') this.#declare();
      if (event.type === 'sent' && session.isFacilitator) this.note(event.command, session.id);
    });
  }

  /** The fingerprints of what people who are not removed have written, the newest first. Empty unless this tab is a proxy. */
  admittedTexts(): ReadonlySet<string> {
    const { moderation } = this.#session;
    const writes = this.#isProxy ? this.#writes.toReversed() : [];
    return new Set(
      writes.flatMap(([writer, ...texts]) => (moderation.isRemoved(writer) ? [] : texts)),
    );
  }

  /** Records that this tab's client sends `command` on behalf of a hall guest or of its own user. */
  note(command: Command, writer: MemberId): void {
    const createsKey = this.#mayCreateKey(command);
    const texts = textsOf(command, createsKey);
    if (texts.every(isSampleText)) return;
    const inLogs = textsOf(shortenCommand(command), createsKey).filter(
      (text) => !texts.includes(text),
    );
    this.#writes.push([writer, ...[...texts, ...inLogs].map(textFingerprintOf)]);
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    this.#session.clock.setTimeout(() => this.#flush(), flushMs);
  }

  /** An `append`, or a `cas` that expects no value, creates its key, unless somebody has written that before. */
  #mayCreateKey(command: Command): boolean {
    if (command.op !== 'append' && (command.op !== 'cas' || command.expected !== null))
      return false;
    return this.#session.moderation.writers.of(command.key, new Set()).length === 0;
  }

  #flush(): void {
    this.#isFlushDue = false;
    this.#writes = trimWrites(this.#writes);
    void this.#session.seat.put(this.#key, [...this.#writes]);
    this.#declare();
    if (this.#isProxy) this.onWrites();
  }

  #declare(): void {
    const { id } = this.#session;
    if (!this.#isDeclared && this.#isProxy) void this.#facilitator.moderate(addProxy(id));
  }

  get #isDeclared(): boolean {
    const { id, roomConfig } = this.#session;
    return roomConfig?.moderation.proxies.some((proxy) => proxy.id === id) ?? false;
  }

  get #isProxy(): boolean {
    return this.#isDeclared || this.#writes.some(([writer]) => writer !== this.#session.id);
  }

  get #key(): string {
    return `proxied/${this.#session.code}`;
  }
}
