/**
 * Bots: replicas for free seats, in a facilitator's tab. Each has its own key, disk and workers, and is a member like
 * any other. Its links go over those of the tab's person (mesh/member-multiplexer.ts). The room config says which members are
 * bots and in whose tab they run, so that everybody can reach them.
 *
 * A bot's key never leaves its tab. A person who takes over its seat uses a new key: the old key with another disk
 * could vote twice.
 */
import { type MemberId, isMemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type { ChannelSource } from '#runtime/mesh/channel.ts';
import { MemberMultiplexer } from '#runtime/mesh/member-multiplexer.ts';
import { botsMax, type RoomConfig } from '../config/room-config.ts';
import type { RoomHandle } from '../entry/room-entry.ts';
import { openConnectedMember, type ConnectedMember } from '../connected-member.ts';
import type { TabLagReport } from '../messages.ts';
import { createSeat, forgetSeat, openSeat, type Seat } from './seats.ts';
import type { RoomSession } from '../session.ts';
import type { SessionEvent } from '../session-events.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import type { MemberPlatform } from '#runtime/platform/platform.ts';
import { SerialQueue } from '#runtime/tab/serial-queue.ts';

export interface BotsOptions {
  readonly platform: MemberPlatform;
  /** The tab's person. */
  readonly seat: Seat;
  readonly clock: Clock;
  readonly lag: () => TabLagReport;
  /** Whether links to a member are wanted. */
  readonly isLinkAllowed: (member: MemberId) => boolean;
}

interface Bot extends ConnectedMember {
  readonly seat: Seat;
  readonly handle: RoomHandle;
  /** It had a seat in the running epoch. */
  seated: boolean;
  /** The instance for which its replica waits for an input. */
  wants: number | null;
  /** The incarnation and the instance of its last input. */
  lastInput: string;
}

export class Bots {
  readonly #options: BotsOptions;
  readonly #lines: MemberMultiplexer;
  #person: (ConnectedMember & { readonly handle: RoomHandle }) | null = null;
  #bots: readonly Bot[] = [];
  #changed: () => void = () => undefined;
  /** Bots are added and removed one after the other. */
  readonly #working = new SerialQueue();
  #left = false;
  /** The newest instance of this epoch for which somebody has given an input. */
  #begun = 0;
  /** The newest instance that one of the bots has reached. */
  #open = 0;

  constructor(options: BotsOptions) {
    this.#options = options;
    const { platform, seat, clock } = options;
    const ports = platform.createPorts();
    this.#lines = new MemberMultiplexer({
      self: seat.id,
      tabOf: (id) => this.#tabOf(id),
      clock,
      ports,
    });
  }

  /** Channels for the tab's person: those of `direct`, and those to all bots. */
  source(direct: ChannelSource): ChannelSource {
    return this.#lines.own(direct);
  }

  /** All members in this tab, its owner first. */
  get sessions(): readonly RoomSession[] {
    return [...(this.#person ? [this.#person] : []), ...this.#bots].map(({ session }) => session);
  }

  /** The handles of this tab's bots, whose screens can be shown here. */
  get handles(): readonly RoomHandle[] {
    return this.#bots.map(({ handle }) => handle);
  }

  /** Whether `member` is this tab's person or one of its bots. */
  isInTab(member: MemberId): boolean {
    return member === this.#options.seat.id || this.#ids().includes(member);
  }

  /** Calls `changed` when a bot was added or removed. */
  onChange(changed: () => void): void {
    this.#changed = changed;
  }

  /** The tab's person is in the room: connects to bots in other tabs, and brings back its own after a reload. */
  async begin(person: ConnectedMember, handle: RoomHandle): Promise<void> {
    this.#person = { ...person, handle };
    this.#lines.connect(person.mesh);
    person.mesh.onLink(({ peer, state }) => {
      if (state === 'up') this.#dial(this.#membersInTabOf(peer));
    });
    await this.#working.run(async () => {
      for (const id of await loadBotIds(this.#options.seat, handle.code)) {
        const opened = await openSeat(this.#options.platform, id);
        if (opened.ok) await this.#startBot(opened.seat);
      }
      if (this.#bots.length > 0) await this.#publishBots();
    });
    person.session.listen((event) => this.#onEvent(event));
    this.dialAll();
  }

  /** Adds `n` bots to this tab. Resolves to what went wrong, empty if nothing did. */
  add(n: number): Promise<string> {
    return this.#working.run(async () => {
      const { seat } = this.#options;
      const code = this.#person?.handle.code ?? '';
      const elsewhere = this.#configuredBots().filter(({ tab }) => tab !== seat.id).length;
      for (let i = 0; i < n && elsewhere + this.#bots.length < botsMax; i++) {
        const created = await createSeat(this.#options.platform, {
          room: code,
          name: this.#freeName(),
          role: 'bot',
        });
        if (!created.ok) return created.error;
        await saveBotIds(seat, code, [...this.#ids(), created.seat.id]);
        await this.#startBot(created.seat);
      }
      await this.#publishBots();
      return '';
    });
  }

  /** Removes a bot for good, with its key and its disk. `false`: it does not run here. */
  async remove(id: MemberId): Promise<boolean> {
    const bot = this.#bots.find(({ seat }) => seat.id === id);
    if (!bot) return false;
    await this.#working.run(async () => {
      this.#bots = this.#bots.filter((other) => other !== bot);
      this.#changed();
      bot.session.leave('it was taken away');
      bot.seat.close();
      await saveBotIds(this.#options.seat, bot.handle.code, this.#ids());
      await forgetSeat(this.#options.platform, id);
      await this.#publishBots();
    });
    return true;
  }

  /** Bots leave with their tab, and come back with it unless their seats are `forgotten`. */
  leave(reason: CloseReason, seats: 'kept' | 'forgotten'): void {
    this.disconnect(reason);
    for (const { seat } of this.#bots) {
      seat.close();
      if (seats === 'forgotten') void forgetSeat(this.#options.platform, seat.id);
    }
    this.#bots = [];
  }

  /** The page is closing: notifies everybody at once. */
  disconnect(reason: CloseReason): void {
    this.#left = true;
    for (const { session } of this.#bots) session.leave(reason);
  }

  async #startBot(seat: Seat): Promise<void> {
    const person = this.#person;
    if (!person || this.#left) return seat.close();
    const { platform, clock, lag } = this.#options;
    const { code, founder, activities } = person.session.options;
    const member = openConnectedMember({
      platform,
      source: this.#lines.botSource(seat.id),
      seat,
      clock,
      timeoutClock: clock,
      code,
      founder,
      activities,
      wantsSeat: true,
      cameBackWiped: false,
      lag,
      facts: null,
      isInTab: (id) => this.isInTab(id),
    });
    const { session, mesh } = member;
    session.moderation.follow(person.session.moderation);
    const leave = (reason: CloseReason): void => session.leave(reason);
    const handle: RoomHandle = { ...person.handle, session, leave };
    const bot: Bot = { ...member, seat, handle, seated: false, wants: null, lastInput: '' };
    await session.begin();
    if (this.#left) {
      session.leave('it left the room');
      return seat.close();
    }
    session.listen((event) => this.#watch(bot, event));
    this.#bots = [...this.#bots, bot];
    mesh.announce(this.#options.seat.id);
    this.#dial([seat.id]);
    this.dialAll();
    this.#changed();
  }

  /** Dials everybody who is present: their links were dropped, or nobody in this tab knew them. */
  dialAll(): void {
    const linked = this.#person?.session.relays.messenger.linked() ?? [];
    this.#dial([...linked, ...this.#configuredBots().map(({ id }) => id)]);
  }

  /**
   * Links all members of this tab with `others`, as soon as they can be reached. Signaling announces people to people.
   */
  #dial(others: readonly MemberId[]): void {
    const { isLinkAllowed } = this.#options;
    for (const other of others) {
      if (this.#isBot(other) && isLinkAllowed(other)) this.#person?.mesh.announce(other);
      for (const { mesh } of this.#bots) mesh.announce(other);
    }
  }

  #onEvent(event: SessionEvent): void {
    if (event.type === 'epoch') {
      this.#begun = 0;
      this.#open = 0;
    }
    const instances = event.type === 'steps' ? event.batch.summary.instances : undefined;
    if (instances) {
      const last = [...instances.past, instances.open].findLast(({ input }) => input !== null);
      // A false trace must not make the bots run through all instances to come.
      this.#begun = Math.max(this.#begun, Math.min(this.#open + 1, last?.instance ?? 0));
      this.#proposeInputs();
    }
    if (event.type === 'roomConfig') {
      const known = new Set(event.before?.bots.map(({ id }) => id));
      this.#dial(event.roomConfig.bots.map(({ id }) => id).filter((id) => !known.has(id)));
      // A facilitator has removed the bot, or has withdrawn this tab's right to have one.
      const named = new Set(event.roomConfig.bots.map(({ id }) => id));
      const mayAdd = this.#person?.session.isFacilitator ?? false;
      for (const id of this.#ids()) {
        const isOut = event.policy.door.removed.includes(id) || (!mayAdd && !named.has(id));
        if (isOut) void this.remove(id);
      }
      // The order of another facilitator may have dropped a bot that still runs here. Nobody else could reach it.
      if (mayAdd && this.#ids().some((id) => !named.has(id)))
        void this.#working.run(() => this.#publishBots());
    }
    // The next step of a lesson may need a bot that has no seat now.
    if (event.type !== 'epoch' || this.#person?.session.presenter) return;
    const { voters } = event.run.setting;
    for (const id of this.#ids()) if (!voters.includes(id)) void this.remove(id);
  }

  /** Removes a bot whose seat was given away, but only once that change is committed: its vote may be needed for it. */
  #watch(bot: Bot, event: SessionEvent): void {
    if (event.type === 'epoch') {
      bot.seated = false;
      bot.wants = null;
      bot.lastInput = '';
    }
    if (event.type !== 'steps' || event.from !== bot.seat.id) return;
    const { configuration, commitIndex, lastIndex, instances } = event.batch.summary;
    this.#open = Math.max(this.#open, instances?.open.instance ?? 0);
    bot.wants = instances?.open.wantsInput ? instances.open.instance : null;
    this.#proposeInputs();
    if (instances?.open.wantsToss && !bot.session.presenter) {
      bot.session.run?.machine?.operate({ type: 'toss' });
    }
    const { voters, votersOld, learners } = configuration;
    if ([...voters, ...votersOld, ...learners].includes(event.from)) bot.seated = true;
    else if (bot.seated && commitIndex === lastIndex) void this.remove(event.from);
  }

  /** Bots follow a person into an instance, with random inputs. In a lesson they do only what its steps say. */
  #proposeInputs(): void {
    if (this.#person?.session.presenter) return;
    for (const bot of this.#bots) {
      const machine = bot.session.run?.machine;
      const lastInput = `${machine?.incarnation} ${bot.wants}`;
      if (bot.wants === null || bot.wants > this.#begun || bot.lastInput === lastInput) continue;
      bot.lastInput = lastInput;
      const value = this.#options.platform.random() < 0.5 ? 0 : 1;
      machine?.operate({ type: 'propose', instance: bot.wants, value });
    }
  }

  #configuredBots(): RoomConfig['bots'] {
    return this.#person?.session.roomConfig?.bots ?? [];
  }

  #ids(): MemberId[] {
    return this.#bots.map(({ seat }) => seat.id);
  }

  #isBot(id: MemberId): boolean {
    return this.#ids().includes(id) || this.#configuredBots().some((bot) => bot.id === id);
  }

  #tabOf(id: MemberId): MemberId {
    return this.#configuredBots().find((bot) => bot.id === id)?.tab ?? id;
  }

  /** A person, and the bots that run in their tab. */
  #membersInTabOf(person: MemberId): MemberId[] {
    const bots = this.#configuredBots().filter(({ tab }) => tab === person);
    return [person, ...bots.map(({ id }) => id)];
  }

  /** Orders a room config that names the bots of this tab. */
  async #publishBots(): Promise<void> {
    if (this.#left) return;
    const tab = this.#options.seat.id;
    const own = this.#bots.map(({ seat: { id, name } }) => ({ id, tab, name }));
    // Bots keep their places in the list, so that a reload needs no order.
    await this.#person?.session.configStore.update(({ bots }) => {
      const kept = bots.filter((bot) => bot.tab !== tab || own.some(({ id }) => id === bot.id));
      const added = own.filter(({ id }) => !kept.some((bot) => bot.id === id));
      return { bots: [...kept, ...added].slice(0, botsMax) };
    });
  }

  #freeName(): string {
    const { run } = this.#person?.session ?? {};
    const taken = new Set([
      ...this.#configuredBots().map(({ name }) => name),
      ...(run?.genesis.roster.map(({ name }) => name) ?? []),
      ...this.#bots.map(({ seat }) => seat.name),
    ]);
    for (let n = 1; ; n++) if (!taken.has(`Bot ${n}`)) return `Bot ${n}`;
  }
}

/** The list of a room's bots is stored with the seat of the tab's person. */
const recordKey = (code: string): string => `bots/${code}`;

async function loadBotIds(seat: Seat, code: string): Promise<readonly MemberId[]> {
  const kept = await seat.get(recordKey(code));
  const ids = kept.ok && Array.isArray(kept.value) ? (kept.value as readonly unknown[]) : [];
  return ids.filter((id): id is MemberId => typeof id === 'string' && isMemberId(id));
}

async function saveBotIds(seat: Seat, code: string, ids: readonly MemberId[]): Promise<void> {
  await seat.put(recordKey(code), [...ids]);
}
