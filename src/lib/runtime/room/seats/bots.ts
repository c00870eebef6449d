/**
 * Bots: replicas for free seats, in a facilitator's tab. Each has its own key, disk and workers, and is a member like
 * any other. Its links go over those of the tab's person (mesh/member-multiplexer.ts). The room config says which members are
 * bots and in whose tab they run, so that everybody can reach them.
 *
 * A bot's key never leaves its browser. If its tab closes, another facilitator's tab of that browser restarts it from its
 * disk, under the lock of its seat (entry/seat-claim.ts). A person who takes over its seat uses a new key: the old key
 * with another disk could vote twice.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { periodicCheckSlackMs, type Clock } from '#runtime/platform/clock.ts';
import type { ChannelSource } from '#runtime/mesh/channel.ts';
import { MemberMultiplexer } from '#runtime/mesh/member-multiplexer.ts';
import { namedRosterOf } from '#runtime/membership/genesis.ts';
import type { RoomConfig } from '../config/room-config.ts';
import { botsMax } from '#runtime/membership/room-size.ts';
import type { RoomConfigUpdate } from '../config/config-store.ts';
import { isSeatHeld } from '../entry/seat-claim.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import { openConnectedMember, type ConnectedMember } from '../connected-member.ts';
import type { TabLagReport } from '#runtime/reports/machine.ts';
import { createSeat, forgetSeat, hasBotSeat, openSeat, type Seat } from './seats.ts';
import type { Activity } from '../activity.ts';
import type { RoomSession } from '../session.ts';
import type { SessionEvent } from '../session-events.ts';
import type { JoinedRoom, ScreenSession } from '../joined-room.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { SerialQueue } from '#runtime/tab/serial-queue.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';

/** How often a tab looks for bots that run nowhere, in ms. */
const checkEveryMs = 1_000;
/** Time for a reloaded tab to restart its own bots before another tab does, in ms. */
const takeOverAfterMs = 2_000;
/** If a bot is still missing after this long, in ms, no tab has restarted it. */
const goneAfterMs = 10_000;
/** If the carried store's download stalls for this long, in ms, the bots without a seat stay until the next epoch. */
const handOverMsMax = 10_000;

type ConfiguredBot = RoomConfig['bots'][number];

export interface BotsOptions {
  readonly platform: MemberPlatform;
  /** The seat of the person who owns this tab. */
  readonly seat: Seat;
  readonly clock: Clock;
  readonly activities: readonly Activity[];
  readonly lag: () => TabLagReport;
  /** Whether links to a member are wanted. */
  readonly isLinkAllowed: (member: MemberId) => boolean;
}

interface Bot extends ConnectedMember {
  readonly seat: Seat;
  readonly handle: JoinedRoom;
  /** Whether the bot has had a seat in the running epoch. */
  seated: boolean;
  /** The consensus instance for which the bot's replica needs an input; `null` if there is none. */
  wants: number | null;
  /** Identifies the bot's last input by incarnation and consensus instance. */
  lastInput: string;
}

export class Bots {
  readonly #options: BotsOptions;
  readonly #lines: MemberMultiplexer;
  #person: (ConnectedMember & { readonly handle: JoinedRoom }) | null = null;
  #bots: readonly Bot[] = [];
  #changed: () => void = () => undefined;
  /** Bots are added and removed one after the other. */
  readonly #working = new SerialQueue();
  /** The configured bots that this tab cannot reach. `hasDisk`: whether this browser has the disk; `null` if unknown. */
  #missing = new Map<MemberId, { readonly since: number; hasDisk: boolean | null }>();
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

  /** The channel source for the tab's person. It adds channels to all bots to the channels of `direct`. */
  source(direct: ChannelSource): ChannelSource {
    return this.#lines.own(direct);
  }

  /** All members in this tab, its owner first. */
  get sessions(): readonly ScreenSession[] {
    return [...(this.#person ? [this.#person] : []), ...this.#bots].map(({ session }) => session);
  }

  /** The handles of this tab's bots, whose screens can be opened here. */
  get handles(): readonly JoinedRoom[] {
    return this.#bots.map(({ handle }) => handle);
  }

  /** The bots whose tab has left the room, and that no other tab has restarted. */
  get gone(): readonly ConfiguredBot[] {
    const now = this.#options.clock.now();
    return this.#configuredBots().filter(({ id, tab }) => {
      const missingMs = now - (this.#missing.get(id)?.since ?? now);
      return missingMs >= goneAfterMs && !this.#person?.session.members.get(tab)?.present;
    });
  }

  /** Whether `member` is this tab's person or one of its bots. */
  isInTab(member: MemberId): boolean {
    return member === this.#options.seat.id || this.#ids().includes(member);
  }

  /** Calls `changed` when a bot was added or removed. */
  onChange(changed: () => void): void {
    this.#changed = changed;
  }

  /**
   * Call it once the tab's person has joined. It connects to other tabs' bots, and restarts this tab's bots after a
   * reload.
   */
  async begin(person: ConnectedMember, handle: JoinedRoom): Promise<void> {
    this.#person = { ...person, handle };
    this.#lines.connect(person.mesh);
    person.mesh.onLink(({ peer, state }) => {
      if (state === 'up') this.#dial(this.#membersInTabOf(peer));
    });
    await this.#keepRestarting(person.session);
    person.session.listen((event) => this.#onEvent(event));
    this.dialAll();
  }

  /**
   * Adds `n` bots to this tab. If that would exceed the room's limit, it first drops the bots that are gone. `problem`
   * is an error message, or empty.
   */
  add(n: number): Promise<{ readonly added: readonly MemberId[]; readonly problem: string }> {
    return this.#working.run(async () => {
      const { platform } = this.#options;
      const room = this.#person?.session.code ?? '';
      const gone = n > botsMax - this.#configuredBots().length ? this.gone.map(({ id }) => id) : [];
      await this.#updateConfig((bots) => bots.filter(({ id }) => !gone.includes(id)));
      const count = Math.min(n, botsMax - this.#configuredBots().length);
      const outcomes = await Promise.all(
        this.#freeNames(count).map((name) => createSeat(platform, { room, name, role: 'bot' })),
      );
      const seats = outcomes.flatMap((outcome) => (outcome.ok ? outcome.seat : []));
      await this.#start(seats);
      const problem = outcomes.find((outcome) => !outcome.ok)?.error ?? '';
      return { added: seats.map(({ id }) => id), problem };
    });
  }

  /** Removes a bot for good, with its key and its disk. `false`: it does not run here. */
  async remove(id: MemberId): Promise<boolean> {
    const bot = this.#bots.find(({ seat }) => seat.id === id);
    if (!bot) return false;
    await this.#working.run(async () => {
      this.#stop(bot, 'it was taken away');
      await forgetSeat(this.#options.platform, id);
      await this.#updateConfig((bots) => bots.filter((other) => other.id !== id));
    });
    return true;
  }

  /** Stops all bots of this tab. This or another tab can restart them later, unless their seats are `forgotten`. */
  leave(reason: CloseReason, seats: 'kept' | 'forgotten'): void {
    this.#left = true;
    for (const { session, seat } of this.#bots) {
      session.leave(reason);
      seat.close();
      if (seats === 'forgotten') void forgetSeat(this.#options.platform, seat.id);
    }
    this.#bots = [];
  }

  /** Restarts the bots that run nowhere: now, and again until the tab leaves. */
  async #keepRestarting(session: RoomSession): Promise<void> {
    const { clock } = this.#options;
    if (this.#left) return;
    await this.#working.run(async () => {
      const missing = this.#configuredBots().filter(
        ({ id }) => !this.isInTab(id) && !session.links.isReachable(id),
      );
      const stateOf = (id: MemberId) =>
        this.#missing.get(id) ?? { since: clock.now(), hasDisk: null };
      this.#missing = new Map(missing.map(({ id }) => [id, stateOf(id)]));
      const seats = await Promise.all(missing.map((bot) => this.#openIfFree(session, bot)));
      await this.#start(seats.filter((seat) => seat !== null));
    });
    clock.setTimeout(() => void this.#keepRestarting(session), checkEveryMs, periodicCheckSlackMs);
  }

  /** The seat of a missing bot; `null` unless this tab may restart it now. */
  async #openIfFree(session: RoomSession, { id, tab }: ConfiguredBot): Promise<Seat | null> {
    const { platform, clock } = this.#options;
    const missing = this.#missing.get(id);
    if (!missing) return null;
    if (tab !== session.id) {
      // Only a facilitator can tell the room where the bot runs.
      if (!session.isFacilitator || clock.now() - missing.since < takeOverAfterMs) return null;
      // Without Web Locks, a busy tab's seats look free, so do not take over while that tab is still present.
      if (!platform.locks() && session.members.get(tab)?.present) return null;
    }
    missing.hasDisk ??= await hasBotSeat(platform, id, session.code);
    if (!missing.hasDisk || (await isSeatHeld(platform, id))) return null;
    const opened = await openSeat(platform, id);
    if (!opened.ok) missing.hasDisk = null;
    return opened.ok ? opened.seat : null;
  }

  /** Starts bots, and adds them to the room config before they dial. Otherwise screens would show nameless people. */
  async #start(seats: readonly Seat[]): Promise<void> {
    if (seats.length === 0) return;
    for (const seat of seats) await this.#startBot(seat);
    await this.#publishBots();
    this.#dial([this.#options.seat.id]);
    this.dialAll();
    this.#changed();
  }

  #stop(bot: Bot, reason: CloseReason): void {
    this.#bots = this.#bots.filter((other) => other !== bot);
    this.#changed();
    bot.session.leave(reason);
    bot.seat.close();
  }

  async #startBot(seat: Seat): Promise<void> {
    const person = this.#person;
    if (!person || this.#left) return seat.close();
    const { platform, clock, activities, lag } = this.#options;
    const { code, founder } = person.session;
    const { group } = person.handle;
    const member = openConnectedMember({
      platform,
      source: this.#lines.botSource(seat.id),
      seat,
      clock,
      timeoutClock: clock,
      code,
      founder,
      activities,
      group,
      wantsSeat: true,
      cameBackWiped: false,
      lag,
      facts: null,
      isInTab: (id) => this.isInTab(id),
    });
    const { session } = member;
    session.moderation.follow(person.session.moderation);
    // A bot has no screen until somebody opens it.
    session.traces.receiver.want('none');
    const leave = (reason: CloseReason): void => session.leave(reason);
    const handle: JoinedRoom = { ...person.handle, session, seat, leave };
    const bot: Bot = { ...member, seat, handle, seated: false, wants: null, lastInput: '' };
    await session.begin();
    if (this.#left) {
      session.leave('it left the room');
      return seat.close();
    }
    session.listen((event) => this.#watch(bot, event));
    this.#bots = [...this.#bots, bot];
    seat.onGone(() => this.#stop(bot, 'its seat moved to another tab'));
  }

  /** Dials every link with a bot at either end, because such links may have been dropped or never made. */
  dialAll(): void {
    const linked = this.#person?.session.network.relays.messenger.linked() ?? [];
    this.#dial([...linked, ...this.#configuredBots().map(({ id }) => id)]);
  }

  /** Dials `others` for all links that have a bot at either end. Signaling takes care of links between people. */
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
      // Go at most one instance beyond the bots' own, so that a forged trace cannot make them run all future instances.
      this.#begun = Math.max(this.#begun, Math.min(this.#open + 1, last?.instance ?? 0));
      this.#proposeInputs();
    }
    if (event.type === 'roomConfig') this.#onRoomConfig(event);
    if (event.type === 'epoch') void this.#removeUnseated(event.run);
  }

  /**
   * Removes the bots that have no seat in a new epoch, except during lessons: the next step may need them. The bots may
   * hold the only copies of the carried store, so they stay until the tab's person has one too.
   */
  async #removeUnseated(run: EpochRun): Promise<void> {
    const session = this.#person?.session;
    const unseated = this.#ids().filter((id) => !run.setting.voters.includes(id));
    if (!session || session.presenter || unseated.length === 0) return;
    const { carried } = run.genesis;
    if (carried) {
      const store = await session.epochs.baseStates.obtain(carried.state, {
        waitMs: handOverMsMax,
      });
      // A lesson or another epoch may have begun to count on the bots meanwhile.
      if (!store || session.presenter || session.run !== run || session.roomConfig?.next) return;
    }
    for (const id of unseated) if (!run.membership.members.includes(id)) void this.remove(id);
  }

  #onRoomConfig({ roomConfig, before, policy }: RoomConfigUpdate): void {
    const person = this.#person;
    if (!person) return;
    for (const { id, tab } of roomConfig.bots) {
      const tabBefore = before?.bots.find((bot) => bot.id === id)?.tab;
      if (tab === tabBefore) continue;
      // The bot has moved. A link through its old tab may be dead without having been closed.
      if (tabBefore)
        for (const { mesh } of [person, ...this.#bots]) mesh.restartLink(id, 'unless it lives');
      this.#dial([id]);
    }
    for (const bot of this.#bots) {
      const { id } = bot.seat;
      const tab = roomConfig.bots.find((named) => named.id === id)?.tab;
      if (policy.door.removed.includes(id)) void this.remove(id);
      else if (tab === person.session.id) continue;
      // Another facilitator's config dropped a bot that still runs here. List it again, or nobody could reach it.
      else if (person.session.isFacilitator) void this.#working.run(() => this.#publishBots());
      // The config no longer lists the bot, and this tab is no longer a facilitator, so remove the bot.
      else if (tab === undefined) void this.remove(id);
      else this.#stop(bot, 'its seat moved to another tab');
    }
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

  /** Gives the bots random inputs for instances that a person has begun. In a lesson, only its steps give inputs. */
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
  #publishBots(): Promise<void> {
    const tab = this.#options.seat.id;
    // Keep the bots' positions in the list, so that a reload does not change the room config.
    return this.#updateConfig((bots) => {
      const own = this.#bots.map(({ seat: { id, name } }) => ({ id, tab, name }));
      const kept = bots.map((bot) => own.find(({ id }) => id === bot.id) ?? bot);
      return [...new Set([...kept, ...own])].slice(0, botsMax);
    });
  }

  async #updateConfig(change: (bots: RoomConfig['bots']) => RoomConfig['bots']): Promise<void> {
    if (this.#left) return;
    await this.#person?.session.config.store.update(({ bots }) => ({ bots: change(bots) }));
  }

  #freeNames(count: number): readonly string[] {
    const { run, roomConfig } = this.#person?.session ?? {};
    const seats = run ? namedRosterOf(run.genesis, roomConfig?.seatNames) : [];
    const taken = new Set([
      ...this.#configuredBots().map(({ name }) => name),
      ...seats.map(({ name }) => name),
      ...this.#bots.map(({ seat }) => seat.name),
    ]);
    const names: string[] = [];
    for (let n = 1; names.length < count; n++) if (!taken.has(`Bot ${n}`)) names.push(`Bot ${n}`);
    return names;
  }
}
