/**
 * A room whose tabs come, go, sleep and are cut off from each other, under one clock. All their messages about the room
 * are real. Only the signatures are symbolic, and they cannot be forged either.
 */
import { expect, vi } from 'vitest';
import type { Json } from '#protocols/contract/replica.ts';
import type { MemberId } from '#protocols/contract/ids.ts';
import type { LinkStatus, Section } from '#lib/mesh/transport.ts';
import { stepOf, type SignedCharter } from '#lib/room/charter.ts';
import { Gossip } from '#lib/room/relays/gossip.ts';
import type { Messenger } from '#lib/room/relays/messenger.ts';
import type { Seat } from '#lib/room/seats/seats.ts';
import { Random } from '#lib/simulator/random.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newKeys, type Keys } from '../mesh/members.ts';
import { signatureOf } from './symbolic-signatures.ts';

export const code = 'ABCDEF';

/** Real keys are slow to make, so every room uses the same ones. */
const allKeys: readonly Keys[] = Array.from({ length: 8 }, () => {
  const { id, publicKey } = newKeys();
  return { id, publicKey, sign: (message) => Promise.resolve(signatureOf(publicKey, message)) };
});

interface Letter {
  readonly from: Tab;
  readonly to: Tab;
  readonly section: Section;
  readonly at: number;
}

export interface Faults {
  /** Of 1,000 messages. */
  readonly loss: number;
  readonly delayMsMax: number;
}

/** Longest time between two events, in ms. */
const stepMs = 250;

export class WanderingRoom {
  tabs: readonly Tab[];
  faults: Faults = { loss: 0, delayMsMax: 100 };
  now = 1_000_000;
  #under: readonly Letter[] = [];

  constructor(
    readonly random: Random,
    size: number,
  ) {
    vi.setSystemTime(this.now);
    this.tabs = allKeys.slice(0, size).map((keys) => new Tab(keys, this));
  }

  get founder(): MemberId {
    return (allKeys[0] as Keys).id;
  }

  /** Adds a new tab. */
  comeLate(): Tab {
    const tab = new Tab(allKeys[this.tabs.length] as Keys, this);
    this.tabs = [...this.tabs, tab];
    return tab;
  }

  post(from: Tab, to: Tab, section: Section): void {
    if (!from.hears(to) || this.random.chance(this.faults.loss)) return;
    const at = this.now + this.random.between(1, this.faults.delayMsMax);
    this.#under = [...this.#under, { from, to, section, at }];
  }

  /** Lets time pass. Calls `look` after every event. */
  async pass(ms: number, look: () => void = () => undefined): Promise<void> {
    for (const end = this.now + ms; this.now < end;) {
      const due = Math.min(end, this.now + stepMs);
      const arrived = this.#under.filter(({ at }) => at <= due).sort((a, b) => a.at - b.at);
      this.#under = this.#under.filter(({ at }) => at > due);
      vi.setSystemTime((this.now = due));
      for (const tab of this.tabs) tab.live(stepMs);
      for (const { from, to, section } of arrived) {
        if (to.hears(from)) void to.gossip?.receive(from.id, section.bytes);
      }
      await settled();
      look();
    }
  }
}

/** Resolves when all work that does not wait for time is done. */
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export class Tab {
  readonly id: MemberId;
  readonly seat: Seat;
  /** `null` while it is closed. */
  gossip: Gossip | null = null;
  /** Which part of the network it is in. */
  part = 0;
  asleep = false;
  /** All charters that it has ever followed. */
  readonly heard: SignedCharter[] = [];
  readonly #disk = new Map<string, Json>();
  /** What its browser keeps over a reload. */
  readonly #session = new Map<string, string>();
  #clock = new ManualClock();
  #linked = new Set<Tab>();
  #sleptMs = 0;

  constructor(
    readonly keys: Keys,
    readonly room: WanderingRoom,
  ) {
    this.id = keys.id;
    const disk = this.#disk;
    this.seat = {
      id: keys.id,
      signer: keys,
      name: keys.id.slice(0, 4),
      get: (key: string) => Promise.resolve({ ok: true, value: disk.get(key) }),
      put: (key: string, value: Json) => Promise.resolve(void disk.set(key, value)),
    } as unknown as Seat;
  }

  get isUp(): boolean {
    return this.gossip !== null && !this.asleep;
  }

  get facilitator(): MemberId | undefined {
    return this.gossip?.keeper.facilitator;
  }

  hears(other: Tab): boolean {
    return this !== other && this.isUp && other.isUp && this.part === other.part;
  }

  async open(): Promise<void> {
    const { room, seat } = this;
    this.#borrowSession();
    this.#linked = new Set();
    const tell = (section: Section): void => {
      for (const other of room.tabs) room.post(this, other, section);
    };
    const gossip = new Gossip({
      seat,
      clock: this.#clock,
      code,
      founder: room.founder,
      wantsSeat: true,
      mesh: {
        links: () => [...this.#linked].map(({ id }) => ({ peer: id, state: 'up' }) as LinkStatus),
      },
      messenger: {
        fellows: null,
        linked: () => [...this.#linked].map(({ id }) => id),
        say: (to: MemberId, sections: readonly Section[]) => {
          const other = room.tabs.find(({ id }) => id === to);
          for (const section of sections) if (other) room.post(this, other, section);
        },
        tellAll: tell,
        tellLinked: tell,
      } as unknown as Messenger,
      keyOf: () => null,
      adopted: () => this.heard.push(gossip.keeper.newest as SignedCharter),
      declared: () => undefined,
      histories: () => undefined,
      steppedByHand: () => undefined,
      forScreens: () => undefined,
      forensics: () => null,
      known: () => [],
      changed: () => undefined,
    });
    this.gossip = gossip;
    await gossip.keeper.load();
    if (gossip.keeper.facilitator === this.id && !gossip.keeper.newest) {
      await gossip.keeper.order(() => ({}));
    }
    this.#look(gossip);
  }

  close(): void {
    this.#borrowSession();
    this.gossip?.attendance.leave();
    this.gossip = null;
  }

  /** Deletes what its disk knows of the room. */
  forget(): void {
    this.#disk.clear();
  }

  get charter(): SignedCharter | null {
    return this.gossip?.keeper.newest ?? null;
  }

  /** Its owner presses the button, if there is one. */
  press(): void {
    const { keeper, attendance, support } = this.gossip as Gossip;
    const turn = keeper.turns.find(({ id }) => id === this.id);
    if (turn && (attendance.goneMs ?? -1) >= turn.afterMs) {
      void support.gather().then((found) => keeper.claim(found));
    }
  }

  /** Lets `ms` pass, in which it may be asleep. */
  live(ms: number): void {
    const { gossip, room } = this;
    if (!gossip) return;
    if (this.asleep) return void (this.#sleptMs += ms);
    if (this.#sleptMs > 0) this.#clock.oversleep(this.#sleptMs);
    this.#sleptMs = 0;
    const before = this.#linked;
    this.#linked = new Set(room.tabs.filter((other) => this.hears(other)));
    for (const other of before) {
      if (!this.#linked.has(other)) gossip.members.note(other.id, { present: false });
    }
    for (const other of this.#linked) if (!before.has(other)) gossip.greet(other.id, room.now);
    if (this.#linked.size !== before.size) gossip.linksChanged();
    this.#clock.advance(ms);
  }

  #look(gossip: Gossip): void {
    if (this.gossip !== gossip) return;
    gossip.remind();
    this.#clock.setTimeout(() => this.#look(gossip), 1_000);
  }

  #borrowSession(): void {
    vi.stubGlobal('sessionStorage', {
      getItem: (key: string) => this.#session.get(key) ?? null,
      setItem: (key: string, value: string) => this.#session.set(key, value),
    });
  }
}

/** Opens all tabs, one after the other. */
export async function roomOf(size: number, seed = 1): Promise<WanderingRoom> {
  const room = new WanderingRoom(new Random(seed, 'room'), size);
  for (const tab of room.tabs) {
    await tab.open();
    await room.pass(2_000);
  }
  return room;
}

/** Four tabs: Leo opened the room, then Eva, Ben and Cleo came. */
export async function fourTabs() {
  const room = await roomOf(4);
  const [leo, eva, ben, cleo] = room.tabs as [Tab, Tab, Tab, Tab];
  return { room, leo, eva, ben, cleo };
}

/** Everybody of `tabs` has the same charter, and this one runs the room. */
export function expectOne(tabs: readonly Tab[], facilitator: Tab): void {
  expect(tabs.map((tab) => tab.facilitator)).toEqual(tabs.map(() => facilitator.id));
  const charters = tabs.map(({ charter }) => charter && stepOf(charter).signature);
  expect(new Set(charters).size).toBe(1);
}

export const heals = (tab: Tab): number | undefined => tab.charter?.charter.heals;
/** An order, to tell charters apart by. */
export const heal = (tab: Tab): Promise<void> | undefined =>
  tab.gossip?.keeper.order((charter) => ({ heals: charter.heals + 1 }));
