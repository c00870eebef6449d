/** A seat that this tab holds: its identity, its stored records, and the notice when the seat is lost. */
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import { hexToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { WorkDescription } from '#runtime/platform/unsaved-work.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import type {
  SeatRecordReadOutcome,
  SeatMetadata,
  SeatRecords,
  SeatUpdateOutcome,
} from '#runtime/tab/storage/seat-records.ts';
import { dropSeatOfTab, setSeatOfTab } from '#runtime/tab/storage/seat-index.ts';
import type { SeatLock } from '../entry/seat-claim.ts';
import { createIdentitySigner, type Identity } from './identity.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

export type IncarnationOutcome =
  | { readonly ok: true; readonly incarnation: number }
  | { readonly ok: false; readonly error: string };

export class Seat {
  readonly identity: Identity;
  readonly signer: HelloSigner;
  readonly #platform: PagePlatform;
  readonly #claim: SeatLock;
  readonly #records: SeatRecords;
  #facts: SeatMetadata;
  /** Why the seat was lost; `null` while this tab holds it. */
  #lost: string | null = null;
  #isHeld = true;
  #listeners: ((why: string) => void)[] = [];

  private constructor(held: {
    platform: PagePlatform;
    claim: SeatLock;
    records: SeatRecords;
    facts: SeatMetadata;
    signer: HelloSigner;
  }) {
    const { facts } = held;
    this.#platform = held.platform;
    this.#claim = held.claim;
    this.#records = held.records;
    this.#facts = facts;
    this.signer = held.signer;
    this.identity = {
      id: facts.id,
      publicKey: hexToBytes(facts.publicKey),
      secretKey: hexToBytes(facts.secretKey),
    };
    this.#claim.onLost(() => this.lose('Another tab holds this seat: it was there first.'));
  }

  static async from(
    platform: PagePlatform,
    claim: SeatLock,
    records: SeatRecords,
    facts: SeatMetadata,
  ): Promise<Seat> {
    const { id } = facts;
    const secretKey = hexToBytes(facts.secretKey);
    const signer = await createIdentitySigner(platform, {
      id,
      publicKey: hexToBytes(facts.publicKey),
      secretKey,
    });
    return new Seat({ platform, claim, records, facts, signer });
  }

  get id(): MemberId {
    return this.#facts.id;
  }

  get name(): string {
    return this.#facts.name;
  }

  get room(): string {
    return this.#facts.room;
  }

  get role(): SeatMetadata['role'] {
    return this.#facts.role;
  }

  /** A counter of the page loads that have opened this seat. It is on disk before this getter returns it. */
  get pageIncarnation(): number {
    return this.#facts.pageIncarnation;
  }

  /** `false` once this tab has released or lost the seat. */
  get isHeld(): boolean {
    return this.#isHeld;
  }

  rename(name: string): Promise<SeatUpdateOutcome> {
    return this.#update((facts) => ({ ...facts, name }));
  }

  /** Stores the code of a newly opened room. The code was not yet known when the seat was made. */
  async setRoom(room: string): Promise<SeatUpdateOutcome> {
    const updated = await this.#update((facts) => ({ ...facts, room }));
    if (!updated.ok) return updated;
    dropSeatOfTab(this.#platform, this.id);
    setSeatOfTab(this.#platform, room, this.id);
    return updated;
  }

  setRole(role: SeatMetadata['role']): Promise<SeatUpdateOutcome> {
    return this.#update((facts) => ({ ...facts, role }));
  }

  /** The number for the next start of a replica of this seat: one more than any before, and durable. */
  async nextReplicaIncarnation(): Promise<IncarnationOutcome> {
    const updated = await this.#update((facts) => ({
      ...facts,
      replicaIncarnation: facts.replicaIncarnation + 1,
    }));
    return updated.ok ? { ok: true, incarnation: updated.facts.replicaIncarnation } : updated;
  }

  /** Small records of the room, by key. They are stored with the seat, and deleted with it. */
  get(key: string): Promise<SeatRecordReadOutcome> {
    return this.#records.get(key);
  }

  /** @param work what the page says and offers while the browser refuses the value */
  put(key: string, value: Json, work?: WorkDescription): Promise<PersistOutcome> {
    return this.#records.put(key, value, work);
  }

  /** Deletes the records from key `first` up to, but without, `end`. */
  deleteRange(first: string, end: string): Promise<PersistOutcome> {
    return this.#records.deleteRange(first, end);
  }

  /** Calls `listener` once the seat is forgotten, cleared or claimed elsewhere. The replica must then stop. */
  onGone(listener: (why: string) => void): void {
    if (this.#lost === null) this.#listeners.push(listener);
    else listener(this.#lost);
  }

  /** Releases the seat, so that another tab can take it. */
  close(): void {
    this.#isHeld = false;
    this.#listeners = [];
    this.#records.close();
    this.#claim.release();
  }

  /** To be called when the seat's disk or claim is lost. */
  lose(why: string): void {
    if (this.#lost !== null) return;
    this.#lost = why;
    const listeners = this.#listeners;
    this.close();
    for (const listener of listeners) listener(why);
  }

  async #update(change: (facts: SeatMetadata) => SeatMetadata): Promise<SeatUpdateOutcome> {
    const updated = await this.#records.update(change);
    if (updated.ok) this.#facts = updated.facts;
    return updated;
  }
}
