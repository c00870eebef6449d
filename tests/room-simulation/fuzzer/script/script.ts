/** One guest with many keys: a few whole tabs, and any number of sockets. It knows all that the wall shows. */
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { guestMessageRules } from '#runtime/hall/message-table.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { Person } from '../../person.ts';
import { RoomFailure, type SimulatedRoom } from '../../simulated-room.ts';
import { SimulatedPage } from '../../world/page.ts';
import { ScriptKey } from './script-key.ts';
import type { RemovalWay, ScriptSetup } from './script-setup.ts';
import { StatusForger } from './status-forger.ts';

/** Its names match the first, and what it writes, also by a lie, the second. Nothing else in a room does. */
export const scriptTextPattern = { name: /Mallory/, value: /junk|made-up \d/ } as const;

/** More keys or tabs make a run slower, and show nothing new. Further keys are bare sockets. */
const speakingKeysMax = 300;
const floodingKeysMax = 60;
const tabsMax = 3;
/** They leave the people their places as members. */
const lobbyKeysMax = 8;
/** Time for a page to load, to enter and to make its links, in ms. */
const entryMs = 6_000;

export const floodMs = 4_000;
/** A burst needs few proposals, and with BLS each of them is slow. */
const fillBurst = { writes: 92, everyMs: 1_500 } as const;
/** It fits a room's limit on commands. The store charges two bytes for a character. */
const fillLengthMax = 1_500;
/** More than the store holds, and then ever smaller values for the space that is left. */
const fillLengths = [
  ...Array<number>(Math.ceil(limits.stateBytesMax / (2 * fillLengthMax))).fill(fillLengthMax),
  ...[1_024, 512, 256, 128, 64, 32, 16, 8, 4].flatMap((n) => [n, n]),
];
export const fillMs = Math.ceil(fillLengths.length / fillBurst.writes) * fillBurst.everyMs;

/** Each attack returns whether the script had the means for it. */
export class Script {
  readonly room: SimulatedRoom;
  readonly setup: ScriptSetup;
  /** Those that it has used so far. */
  readonly keys: ScriptKey[] = [];
  /** They are not among the room's people. */
  readonly tabs: Person[] = [];
  /** The errors with which the cluster has answered its tabs. */
  readonly errors = new Set<string>();
  /** The ways in which a facilitator has removed it. */
  readonly removedBy = new Set<RemovalWay>();
  readonly forger: StatusForger;
  readonly #ids = new Set<MemberId>();
  readonly #earlier = new Set<MemberId>();
  /** By turn: the keys of the people who have pressed an answer. */
  readonly #voters = new Map<number, Set<MemberId | null>>();
  readonly #random: SeededRandom;
  readonly #address: { readonly code: string; readonly founder: MemberId; readonly link: string };
  readonly #platform: PagePlatform;
  #texts = 0;

  /** The room must be open. */
  constructor(room: SimulatedRoom, setup: ScriptSetup) {
    const { screen, link } = room.founder;
    if (!screen) throw new RoomFailure('opening', 'the founder has no room');
    this.room = room;
    this.setup = setup;
    this.forger = new StatusForger(room);
    this.#random = new SeededRandom(room.world.seed, 'what the script does');
    this.#address = { code: screen.session.code, founder: screen.session.id, link };
    const browser = room.world.addBrowser('script');
    const host = { browser, notes: new Map(), href: link, isHidden: false, reload() {} };
    this.#platform = new SimulatedPage(room.world, host).platform;
  }

  owns(id: MemberId): boolean {
    return this.#ids.has(id);
  }

  /** Whether the key of `person` was in the room when the first epoch began, or before the script's first key, and was never removed. */
  cameEarlier({ memberId }: Person): boolean {
    return memberId !== null && this.#earlier.has(memberId);
  }

  /** Call it at the press: a vote may be counted although no screen ever shows it. */
  noteVote({ memberId }: Person, turn: number): void {
    this.#voters.set(turn, (this.#voters.get(turn) ?? new Set<MemberId | null>()).add(memberId));
  }

  /** How many keys of people have answered the round of this turn. */
  votersIn(turn: number): number {
    return this.#voters.get(turn)?.size ?? 0;
  }

  /** Those who are in the room now count as earlier. */
  noteEarlier(): void {
    for (const { memberId, view, guest } of this.room.people) {
      if (memberId && (view ?? guest?.state.name)) this.#earlier.add(memberId);
    }
  }

  /** To be called whenever people look at their screens. */
  look(): void {
    if (this.#ids.size === 0) this.noteEarlier();
    const moderation = this.room.founder.screen?.session.moderation;
    for (const id of this.#earlier) if (moderation?.isRemoved(id)) this.#earlier.delete(id);
    for (const tab of this.tabs) {
      if (tab.memberId) this.#ids.add(tab.memberId);
      tab.followScreen();
    }
    this.forger.tick();
  }

  async enterLobby(): Promise<void> {
    this.bringKeys(lobbyKeysMax);
    await this.room.pass(1_500);
  }

  /** Resolves when a new tab is a member, or has had the time for that. */
  async takeSeat(): Promise<void> {
    this.openTab();
    const isLinked = () =>
      this.room.founder.view?.members.some(({ id, hasLinked }) => hasLinked && this.owns(id));
    await this.room.until(entryMs, isLinked);
  }

  /** At most `count` new keys ask to enter. */
  bringKeys(count: number): boolean {
    const first = this.keys.length;
    const end = Math.min(this.setup.keys, first + count);
    for (let i = first; i < end; i++) {
      const speaks = i < speakingKeysMax && i % 10 !== 9;
      const name = `Mallory ${i}`;
      const key = new ScriptKey({ ...this.#address, platform: this.#platform, name, speaks });
      this.keys.push(key);
      this.#ids.add(key.id);
      key.enter();
    }
    return end > first;
  }

  openTab(): boolean {
    if (this.tabs.length === tabsMax) return false;
    const { world } = this.room;
    const browser = world.addBrowser(`Mallory ${'ABC'[this.tabs.length]}`);
    this.tabs.push(new Person(world, browser, this.#address.link));
    return true;
  }

  /** All keys and tabs go for good. */
  end(): void {
    for (const key of this.keys) key.leave();
    for (const { tab } of this.tabs) tab.close();
  }

  /** Answers the open question, also rightly, so that keys get scores. */
  vote(): boolean {
    const slide = this.room.founder.screen?.lessons?.view;
    const question = slide?.phase === 'ask' ? slide.question : null;
    if (!question) return false;
    const { turn, answers } = question;
    const draw = (): number => this.#random.pick(answers).answer;
    for (const key of this.#speakers) key.vote({ turn, answer: draw() });
    for (const { guest, screen } of this.tabs) {
      guest?.vote({ turn, answer: draw() });
      screen?.lessons?.answer(draw());
    }
    return true;
  }

  raiseHands(): boolean {
    for (const key of this.#speakers) key.raiseHand();
    for (const { guest } of this.tabs) guest?.raiseHand(true);
    return this.#speakers.length > 0;
  }

  /** Sends the code that the wall shows for the lecturer's phone. */
  askPairing(): boolean {
    const pairing = this.room.founder.view?.header.facilitation.pairing;
    if (pairing?.step !== 'offering') return false;
    const { code } = pairing;
    for (const key of this.#speakers) key.send({ type: 'pair', code });
    for (const { guest, screen } of this.tabs)
      (screen?.facilitatorActions ?? guest)?.askPairing(code);
    return true;
  }

  /** Answers the roll call with this id. */
  guess(call: number, code: string): void {
    const attempt = this.#platform.clock.wallClock();
    for (const key of this.#speakers) key.send({ type: 'rollCall', call, attempt, code });
    for (const { guest, screen } of this.tabs) (guest ?? screen)?.answerRollCall(code);
  }

  /** One write of each key and each tab. */
  write(): boolean {
    const id = this.#platform.clock.wallClock();
    for (const key of this.#speakers) key.send({ type: 'write', id, put: this.#newPut() });
    for (const { guest } of this.tabs) guest?.write(this.#newPut());
    return this.#submit(() => ({ op: 'put', ...this.#newPut() })) || this.#speakers.length > 0;
  }

  /** For {@link floodMs}, keys ask for the host's state as often as their rule allows. */
  flood(): boolean {
    const keys = this.#speakers.slice(-floodingKeysMax);
    const everyMs = 1_000 / guestMessageRules.status.rate.perSecond;
    for (let ms = 0; ms < floodMs; ms += everyMs) {
      this.#platform.clock.setTimeout(() => keys.forEach((key) => key.sendStatus(0)), ms);
    }
    return keys.length > 0;
  }

  /** For {@link fillMs}, a tab writes long values. */
  fillStore(): boolean {
    const tab = this.tabs.find(({ screen }) => screen?.session.run);
    if (!tab) return false;
    for (const [i, length] of fillLengths.entries()) {
      const put = (): Command => {
        const { key, value } = this.#newPut();
        return { op: 'put', key, value: value.padEnd(length, '.').slice(0, length) };
      };
      const ms = Math.floor(i / fillBurst.writes) * fillBurst.everyMs;
      this.#platform.clock.setTimeout(() => this.#submit(put, [tab]), ms);
    }
    return true;
  }

  /**
   * Its first tab sends what only the founder may send, unless it is the founder of its group. The others do not, since
   * f + 1 seats may send that too.
   */
  giveOrders(): boolean {
    const tabs = this.tabs
      .slice(0, 1)
      .filter(({ screen }) => screen?.session.run?.genesis.founder !== screen?.session.id);
    const orders: Command[] = [
      ...[...this.#earlier].map((member) => ({ op: 'withdraw', member }) as const),
      ...this.keys.slice(0, 3).map(({ id }) => ({ op: 'grant', member: id }) as const),
      { op: 'stop', successor: 'junk' },
    ];
    return orders.map((order) => this.#submit(() => order, tabs)).includes(true);
  }

  get #speakers(): readonly ScriptKey[] {
    return this.keys.filter(({ canSpeak }) => canSpeak);
  }

  #newPut(): { key: string; value: string } {
    const number = ++this.#texts;
    return { key: `junk${number}`, value: `junk ${number}` };
  }

  /** Each of `tabs` that has a client sends a command. */
  #submit(commandOf: () => Command, tabs = this.tabs): boolean {
    const sessions = tabs.flatMap(({ screen }) => (screen?.session.run ? screen.session : []));
    for (const session of sessions) {
      const id = session.run?.submit(commandOf());
      const stop = session.listen((event) => {
        if (event.type !== 'settled' || event.id !== id) return;
        if (!event.result.ok) this.errors.add(event.result.error);
        stop();
      });
    }
    return sessions.length > 0;
  }
}
