/**
 * Changes the seats of a running cluster by itself, and keeps the store. It seats the tabs that this tab has opened.
 * After *Add your phone* it also seats guests, and replaces those who have left by bots (demo-seats.ts). Every member
 * follows the guests, to say what they wait for. Only the first facilitator who is present orders seats for them.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import { firstFacilitatorOf } from '#runtime/room/entry/hall-hosting.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import {
  isGuest,
  isSeatingPaused,
  type Lineup,
  lineupAfterPress,
  lineupOf,
  newcomersOf,
  seatsNewcomers,
  withBotReplaced,
  withNewcomers,
} from '#ui/panels/facilitator/demo-seats.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import { plannedVoters } from '#ui/panels/facilitator/seating-actions.ts';
import type { GuestState, GuestView } from '#ui/screens/room/guests/guest-view.ts';

/** Waits are counted in rounds, so that a stall or a sleep of this tab counts as only one. */
const roundMs = 500;
/** A guest keeps the seat for this long without a link, in ms: enough for a reload, or a short lock of the screen. */
export const seatKeptMs = 20_000;
/** A newcomer waits this long, in ms. If it is a tab of this browser, its opener seats it meanwhile. */
const arrivalMs = 1_000;
/** A seat that takes longer than this, in ms, is delayed by a fault. */
const usualWaitMs = 10_000;
/** Guests who come and go cause one new cluster in this time, in ms, after a first few. */
export const guestChangeEveryMs = 6_000;
export const guestChangesAtOnce = 4;
/** The cluster's answer to a read shows for this long that it commits, in ms. */
const answerValidMs = 1_500;
/** The attempts to seat an own tab. If several facilitators change the seats at once, only one succeeds. */
const tabTriesMax = 5;

interface OpenedTabSeat {
  /** The bot that the person has chosen; `null`: any. */
  readonly bot: MemberId | null;
  tries: number;
}

/** Adds a round to the time of each of `members`, and forgets all others. */
const afterRound = (times: ReadonlyMap<MemberId, number>, members: readonly MemberId[]) =>
  new Map(members.map((id) => [id, (times.get(id) ?? 0) + roundMs]));

export class Seater {
  readonly #session: ScreenSession;
  readonly #actions: Pick<FacilitatorActions, 'changeCluster'>;
  readonly #stopListening: () => void;
  readonly #openedTabs = new Map<MemberId, OpenedTabSeat>();
  readonly #guestChanges = new RateLimiter(guestChangesAtOnce * guestChangeEveryMs);
  /** For how long each seated guest has been away, in ms. */
  #awayMs = new Map<MemberId, number>();
  /** For how long a seat has been due to each newcomer, in ms. */
  #dueMs = new Map<MemberId, number>();
  /** The id of the read that waits for its answer; `null` if none does. */
  #read: number | null = null;
  #answeredAt = -Infinity;
  #timer: TimerHandle | null = null;
  #isOrdering = false;

  constructor(session: ScreenSession, actions: Pick<FacilitatorActions, 'changeCluster'>) {
    this.#session = session;
    this.#actions = actions;
    this.#stopListening = session.listen((event) => this.#onEvent(event));
    this.#schedule();
  }

  close(): void {
    this.#stopListening();
    if (this.#timer !== null) this.#session.clock.clear(this.#timer);
  }

  /**
   * Gives the tab of `member` the seat of `bot`, or else of another bot, once it has a link. Does nothing if no bot is
   * left, or during a lesson, which chooses its own seats.
   */
  seatOpenedTab(member: MemberId, bot: MemberId | null): void {
    this.#openedTabs.set(member, { bot, tries: 0 });
    this.#schedule();
  }

  /** The guests who have a seat, then the people who wait for one. Empty before *Add your phone*. */
  get guests(): readonly GuestView[] {
    const session = this.#session;
    if (!seatsNewcomers(session)) return [];
    const newcomers = newcomersOf(session);
    const { seats: due } = withNewcomers(session, lineupOf(session, this.#gone), newcomers);
    const stateOf = (id: MemberId): GuestState => {
      if (session.run?.membership.voters.includes(id)) return 'seated';
      if (isSeatingPaused(session)) return 'paused';
      if (!due.includes(id)) return lineupAfterPress(session, id) ? 'needs a press' : 'no room';
      return (this.#dueMs.get(id) ?? 0) < usualWaitMs ? 'coming' : 'delayed';
    };
    const planned = this.#plannedGuests.filter((id) => session.links.isReachable(id));
    return [...planned, ...newcomers].map((id) => ({
      id,
      name: memberNameTag(id),
      state: stateOf(id),
    }));
  }

  get #plannedGuests(): readonly MemberId[] {
    return plannedVoters(this.#session).filter((id) => isGuest(this.#session, id));
  }

  /** The seated guests who have left for good. */
  get #gone(): readonly MemberId[] {
    const { links, moderation } = this.#session;
    return this.#plannedGuests.filter(
      (id) =>
        links.hasLeftRoom(id) ||
        moderation.isRemoved(id) ||
        (this.#awayMs.get(id) ?? 0) >= seatKeptMs,
    );
  }

  #onEvent(event: SessionEvent): void {
    if (event.type === 'roomConfig') this.#schedule();
    if (event.type === 'epoch') {
      this.#read = null;
      this.#answeredAt = -Infinity;
    }
    if (event.type === 'settled' && event.id === this.#read) {
      this.#read = null;
      this.#answeredAt = this.#session.clock.now();
    }
  }

  #schedule(): void {
    const { clock, roomConfig } = this.#session;
    if (!roomConfig?.seatsNewcomers && this.#openedTabs.size === 0) return;
    this.#timer ??= clock.setTimeout(() => {
      this.#timer = null;
      this.#schedule();
      this.#countWaits();
      if (this.#mayOrder) this.#order(this.#lineupForOpenedTabs() ?? this.#lineupForGuests());
    }, roundMs);
  }

  #countWaits(): void {
    const session = this.#session;
    const away = this.#plannedGuests.filter((id) => !session.links.isReachable(id));
    this.#awayMs = afterRound(this.#awayMs, away);
    const due = this.guests.filter(({ state }) => state === 'coming' || state === 'delayed');
    this.#dueMs = afterRound(
      this.#dueMs,
      due.map(({ id }) => id),
    );
  }

  /** Whether this tab is a facilitator's, and no change of the cluster is under way. */
  get #mayOrder(): boolean {
    const { roomConfig, run, isFacilitator } = this.#session;
    if (!run || !isFacilitator || this.#isOrdering || roomConfig?.next) return false;
    return roomConfig?.genesis?.genesis.epoch === run.genesis.epoch;
  }

  #order(lineup: Lineup | null): void {
    if (!lineup) return;
    this.#isOrdering = true;
    void this.#actions.changeCluster(lineup).finally(() => (this.#isOrdering = false));
  }

  #lineupForOpenedTabs(): Lineup | null {
    const session = this.#session;
    for (const [member, tab] of this.#openedTabs) {
      if (!session.links.hasProvedKey(member)) continue;
      const before = lineupOf(session);
      const lineup = withBotReplaced(session, before, member, tab.bot);
      const isWanted = !before.seats.includes(member) && !session.presenter;
      if (lineup && isWanted && tab.tries++ < tabTriesMax) return lineup;
      this.#openedTabs.delete(member);
    }
    return null;
  }

  #lineupForGuests(): Lineup | null {
    const session = this.#session;
    const isInCharge = firstFacilitatorOf(session) === session.id;
    if (!isInCharge || !seatsNewcomers(session) || isSeatingPaused(session)) return null;
    const gone = this.#gone;
    const before = lineupOf(session, gone);
    const arrived = newcomersOf(session).filter((id) => (this.#dueMs.get(id) ?? 0) >= arrivalMs);
    const lineup = withNewcomers(session, before, arrived);
    if (gone.length === 0 && lineup === before) return null;
    const now = session.clock.now();
    if (!this.#guestChanges.isOpen(now) || !this.#checkCommits(now)) return null;
    this.#guestChanges.spend(guestChangeEveryMs, now);
    return lineup;
  }

  /**
   * Whether the cluster has just committed a read of this tab. If not, it sends one. An order that carries the store
   * cannot be withdrawn, so it must not be given while a fault stops the commits.
   */
  #checkCommits(now: number): boolean {
    const { run } = this.#session;
    if (!run) return false;
    if (!hasLog(protocolNamed(run.setting.protocol))) return true;
    if (now - this.#answeredAt <= answerValidMs) return true;
    this.#read ??= run.submit({ op: 'get', key: lunchKey });
    return false;
  }
}
