/** A room with its people in a simulated world. Written stories and the fuzzer both begin here. */
import type { ProfileName } from '#protocols/shared/contract/timing.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { roomHash } from '#ui/base/addresses/addresses.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import { Person } from './person.ts';
import type { DeviceTraits } from './world/device.ts';
import { roomsPageHash } from './world/tab.ts';
import type { Venue } from './world/venue.ts';
import { SimulatedWorld } from './world/world.ts';

export const personNames = [
  'Ana',
  'Ben',
  'Cleo',
  'Dan',
  'Eva',
  'Finn',
  'Gus',
  'Hana',
  'Ivo',
  'Jana',
  'Kai',
  'Lena',
  'Milo',
  'Nora',
  'Omar',
  'Pia',
  'Quin',
  'Rosa',
  'Sam',
  'Tara',
  'Udo',
  'Vera',
  'Wim',
  'Xena',
  'Yuri',
  'Zara',
  'Abel',
  'Bea',
  'Curt',
  'Dora',
  'Emil',
  'Fay',
];
/** How often people look at their screens, in ms. */
const pollMs = 250;
/** Time for each part of the opening of a room, in ms. */
const openingMsMax = 30_000;

export interface RoomSetup {
  readonly protocol: RoomProtocolName;
  readonly pace: ProfileName;
  /** What the founder changes in the protocol's default switches: `name` turns one on, and `-name` turns one off. */
  readonly switches: readonly string[];
  /** The devices of the people. The first person is the founder. */
  readonly people: readonly Partial<DeviceTraits>[];
  readonly bots: number;
  /** Whether the room writes by itself, as a real one does. Absent: it does not, so that a story can count entries. */
  readonly keepWriting?: boolean;
  /** Whether *Start* adds bots until a replica may fail. By default it adds only those that the protocol needs. */
  readonly fillsSeats?: boolean;
  /** Replaces `limits.roomCommandBytesMax` on all devices. `Infinity` lifts it. */
  readonly commandBytesMax?: number | undefined;
}

type ClusterChoice = Pick<RoomSetup, 'protocol' | 'pace' | 'switches'>;
export type LobbySetup = Omit<RoomSetup, keyof ClusterChoice>;

/** A promise of the room was broken. `kind` names the promise. */
export class RoomFailure extends Error {
  readonly kind: string;

  constructor(kind: string, detail: string) {
    super(`${kind}: ${detail}`);
    this.kind = kind;
  }
}

export class SimulatedRoom {
  readonly world: SimulatedWorld;
  readonly people: Person[] = [];
  /** Called each time that people have looked at their screens. */
  onPoll: () => void = () => undefined;
  #link = roomsPageHash;

  private constructor(seed: number, venue?: Venue) {
    this.world = new SimulatedWorld(seed, venue);
  }

  /** Plays `story` in a new world, by default at the ideal venue. */
  static play<T>(
    seed: number,
    story: (room: SimulatedRoom) => Promise<T>,
    venue?: Venue,
  ): Promise<T> {
    const room = new SimulatedRoom(seed, venue);
    return room.world.scheduler.play(() => story(room));
  }

  /** Milliseconds since the world began. */
  get now(): number {
    return this.world.scheduler.now;
  }

  get founder(): Person {
    return this.people[0] as Person;
  }

  /** The founder's buttons. */
  get facilitatorActions(): FacilitatorActions {
    const { screen, place } = this.founder;
    if (!screen) throw new RoomFailure('outside', `the founder sees ${JSON.stringify(place)}`);
    return screen.facilitatorActions;
  }

  /** Somebody new opens the room's link: to take part, or as a screen that only watches. */
  invite(traits: Partial<DeviceTraits> = {}, route: 'r' | 'watch' = 'r'): Person {
    const isFree = (name: string) => this.people.every((person) => person.name !== name);
    const name =
      personNames.slice(this.people.length).find(isFree) ?? `Guest ${this.people.length}`;
    const { lecturer, guest } = this.world.venue;
    const usual = this.people.length === 0 ? lecturer : guest;
    const browser = this.world.addBrowser(name, { ...usual, ...traits });
    const person = new Person(this.world, browser, this.#link.replace('#/r/', `#/${route}/`));
    this.people.push(person);
    return person;
  }

  /** Opens the room, and waits until all are in its lobby. */
  async open({
    people: [first, ...guests],
    bots,
    keepWriting = false,
    fillsSeats = false,
    commandBytesMax = this.world.commandBytesMax,
  }: LobbySetup): Promise<void> {
    this.world.commandBytesMax = commandBytesMax;
    const founder = this.invite(first);
    await this.#expect('the first page', () => founder.tab.app);
    void founder.tab.app?.startRoom(founder.name);
    await this.#expect('the lobby', () => founder.view);
    this.shareLink();
    void this.facilitatorActions.keepWriting(keepWriting);
    if (!fillsSeats) void this.facilitatorActions.chooseSeats(1);
    await this.gather(guests, bots);
  }

  /** All people, also later ones, get the link of the room that the founder is in. */
  shareLink(): void {
    const { screen, tab } = this.founder;
    if (screen) this.#link = roomHash(screen.session, tab.app?.rendezvous.place ?? null);
    for (const person of this.people) person.link = this.#link;
  }

  /** Invites `guests` and adds `bots`, and waits until the founder has links with them. */
  async gather(guests: RoomSetup['people'], bots: number): Promise<void> {
    const linked = () =>
      this.founder.view?.members.filter(({ hasLinked }) => hasLinked).length ?? 0;
    const expected = Math.max(1, linked()) + guests.length + bots;
    for (const traits of guests) this.invite(traits);
    if (bots > 0) void this.facilitatorActions.addBots(bots);
    await this.#expect('the links', () => linked() === expected);
  }

  /** Opens the room, and waits until its first epoch runs on all screens. */
  async start(setup: RoomSetup): Promise<void> {
    await this.open(setup);
    await this.startEpoch(setup);
  }

  /** The founder makes these choices in the lobby. */
  chooseCluster(setup: ClusterChoice): void {
    const { facilitatorActions } = this;
    void facilitatorActions.chooseProtocol(setup.protocol);
    void facilitatorActions.chooseProfile(setup.pace);
    for (const word of setup.switches) {
      void facilitatorActions.turnSwitch(word.replace(/^-/, ''), !word.startsWith('-'));
    }
  }

  /** Presses *Start* in the lobby, and waits until the epoch runs on all screens. */
  async startEpoch(setup: ClusterChoice): Promise<void> {
    this.chooseCluster(setup);
    void this.facilitatorActions.start();
    const runs = ({ view }: Person) => view?.seats.some(({ mine, summary }) => mine && summary);
    await this.#expect('the first epoch', () => this.people.every(runs));
  }

  /**
   * Lets `ms` pass. People give their names, and press what a page that keeps them out asks for.
   *
   * @throws RoomFailure if any code of the room throws or warns meanwhile
   */
  async pass(ms: number): Promise<void> {
    const { scheduler } = this.world;
    for (const end = this.now + ms; this.now < end;) {
      await scheduler.run(Math.min(pollMs, end - this.now));
      const [error] = scheduler.errors;
      if (error !== undefined) throw new RoomFailure('exception', error);
      this.onPoll();
      for (const person of this.people) person.followScreen();
    }
  }

  /** Waits for at most `msMax` until `read` gives a truthy value, and resolves to its last value. */
  async until<T>(msMax: number, read: () => T): Promise<T> {
    const end = this.now + msMax;
    for (let seen = read(); ; seen = read()) {
      if (seen || this.now >= end) return seen;
      await this.pass(pollMs);
    }
  }

  async #expect<T>(what: string, read: () => T): Promise<NonNullable<T>> {
    const seen = await this.until(openingMsMax, read);
    if (!seen)
      throw new RoomFailure(
        'opening',
        `${what} did not come: ${this.founder.view?.header.problem}`,
      );
    return seen;
  }
}

export interface Put {
  readonly key: string;
  readonly value: string;
}

/** Sends `put key = value` from the screen of `person`. A key alone gets the value `x`. */
export function sendPut(person: Person, write: Put | string): void {
  const put = typeof write === 'string' ? { key: write, value: 'x' } : write;
  person.screen?.session.controls.perform({ type: 'send', command: { op: 'put', ...put } });
}

/** What a line of {@link sendPut} writes; `null` for any other line. */
export function putOfLine({ text }: CommandHistoryEntry): Put | null {
  const [, key, value] = /^put (\S+) = (\S+)$/.exec(text) ?? [];
  return key && value ? { key, value } : null;
}

/** The newest line on the screen of `person` for a write of `key`. */
export const commandLineOf = (person: Person, key: string): CommandHistoryEntry | undefined =>
  person.view?.commands.findLast((line) => putOfLine(line)?.key === key);
