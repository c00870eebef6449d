/**
 * The screen of one member in one room: all its data, published at most once a frame. It knows others
 * only from their traces, so a screen that is cut off shows nothing that it cannot know.
 */
import { flushSync } from 'svelte';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import { replicaPanelViewInRoom } from '#ui/panels/controls/replica-buttons.ts';
import { dockedReplicaOf, type ReplicaCard } from '#ui/panels/controls/docked-replica.ts';
import type { ReplicaReach } from '#app/tabs/replica-reach.ts';
import { epochLossOf } from '#runtime/room/config/concurrent-epochs.ts';
import { hasGenesis } from '#runtime/room/config/next-epoch.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { RoomConfigUpdate } from '#runtime/room/config/config-store.ts';
import { firstFacilitatorOf } from '#runtime/room/entry/hall-hosting.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import { botSeatsOf } from '#ui/panels/bots/bot-seats.ts';
import { publishClusterToHall } from '#ui/screens/room/hall-publisher.ts';
import { LiveCluster } from '#ui/screens/room/live-cluster.ts';
import { doorViewOf } from '#ui/panels/people/door-view.ts';
import { rollCallViewOf } from '#ui/panels/people/roll-call-view.ts';
import { withServerLoss } from '#ui/cluster/status/server-loss.ts';
import { facilitationOf } from '#ui/cluster/status/facilitation.ts';
import type { DeskPanelActions } from '#ui/panels/desk/desk-panel-view.ts';
import { deskPanelViewInRoom, isRoomDeskCommand } from '#ui/screens/room/room-desk-view.ts';
import type { LessonsLoader } from '#features/workshop/in-room/lessons-loader.svelte.ts';
import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
import { RoomMeasurements } from '#ui/cluster/measure/room-measurements.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import { seatsNewcomers } from '#ui/panels/facilitator/demo-seats.ts';
import { peopleViewOf } from '#ui/panels/people/people-view.ts';
import type { ActivityController } from '#ui/screens/room/activity-controller.svelte.ts';
import { withOwnWait } from '#ui/screens/room/guests/guest-view.ts';
import { Seater } from '#app/tabs/seater.ts';
import type { ActivityControllers } from './activities.ts';
import type { RoomMember } from './room-member.svelte.ts';
import type { SeatChoice } from './seat-choice.svelte.ts';
import { TabStatusTracker, type TabStatus } from './tab-status.ts';
import { leaderActionsInRoom } from '#ui/panels/controls/leader-actions.ts';
import { seatPlanOf } from '#ui/panels/epoch/epoch-choice.ts';
import { tabHealthOf } from '#ui/cluster/measure/tab-health.ts';
import { hallStatusOf } from '#ui/cluster/status/hall-status.ts';
import { roomHeaderOf, nextEpochOf } from '#ui/cluster/status/room-header.ts';
import { lobbyMembersOf } from '#ui/cluster/model/members.ts';
import { partitionCannotEndText } from '#ui/panels/controls/fault-forecast.ts';
import type { PeopleDirectory } from '#ui/cluster/model/people-context.ts';
import { withFacilitatorName, hallInvitationUrl } from '#ui/base/addresses/invitation-params.ts';
import { RedrawScheduler } from '#ui/base/kit/redraw-scheduler.ts';
import { roomSplitViewOf } from '#ui/screens/groups/room-split-view.ts';
import { SlowWrite } from '#ui/screens/room/slow-write.ts';
import { SuggestionTracker } from '#ui/screens/room/suggestions/suggestion-tracker.ts';
import { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
import { withModeratedPrints } from '#ui/cluster/model/prints.ts';
import type { RoomMoment, RoomView } from '#ui/screens/room/room-view.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
import {
  createTextFilter,
  type UntrustedTextFilter,
} from '#ui/cluster/model/untrusted/text-filter.ts';
import { UntrustedTextTagger } from '#ui/cluster/model/untrusted/text-tagger.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import { lossTexts } from '#ui/cluster/model/events/order-texts.ts';

/** An idle screen takes a snapshot only this often, in ms, to save battery. */
const idleMs = 2_000;

export class RoomScreen {
  /** The view model that components draw. It is replaced as a whole at each update. */
  view = $state.raw<RoomView | null>(null);
  /**
   * Resolves the tags that stand for untrusted text. `view` and `timeTravel` are already filtered; components must
   * filter any other data.
   */
  filterText = $state.raw<UntrustedTextFilter>((data) => data);
  /** The title and icon of the browser tab. Unlike `view`, they are also updated while the tab is hidden. */
  tabStatus = $state.raw<TabStatus>({ title: '', icon: null });
  /** Every member by name, with or without a seat. */
  readonly peopleDirectory: PeopleDirectory = {
    nameOf: (id) => this.filterText(memberNameTag(id)),
    isSelf: (id) => id === this.session.id,
  };
  /** They act at the replica that has the dock. `watchDesk(null)` also clears each desk that this screen has shown. */
  readonly deskActions: DeskPanelActions = {
    watchDesk: (watch) => {
      this.reach.desks.watch(watch);
      this.redraw.soon();
    },
    actAtDesk: (command) => {
      if (!isRoomDeskCommand(command)) return;
      this.reach.performAt(this.reach.docked ?? this.session.id, { type: 'desk', command });
    },
    moderate: (schema, data, reporter) =>
      this.filterText(this.#tagging.data(schema, data, reporter)),
  };
  readonly #filter: () => UntrustedTextFilter;
  readonly #tagging: UntrustedTextTagger;
  readonly timeTravel: TimeTravel;
  readonly session: ScreenSession;
  readonly seater: Seater;
  readonly redraw: RedrawScheduler;
  /** These belong to the member, and go on when the screen closes. */
  readonly seatChoice: SeatChoice;
  readonly facilitatorActions: FacilitatorActions;
  readonly reach: ReplicaReach;
  readonly lessonsLoader: LessonsLoader;
  readonly activities: ActivityControllers;
  readonly #handle: JoinedRoom;
  readonly #member: RoomMember;
  readonly #platform: MemberPlatform;
  readonly #slowWrite: SlowWrite;
  readonly #suggestions: SuggestionTracker;
  /** What this screen knows of the cluster. */
  readonly cluster: LiveCluster;
  readonly #measurements = new RoomMeasurements();
  readonly #stop: (() => void)[] = [];
  #problem = '';
  /** The last epoch whose loss this screen has reported. */
  #lostEpoch: Genesis | null = null;
  #isInspecting = false;
  /** Whether a write of this epoch was drawn at once. Guests could empty and fill the store again and again. */
  #hasHurried = false;

  constructor(member: RoomMember) {
    const { handle } = member;
    this.#member = member;
    this.#handle = handle;
    this.session = handle.session;
    this.#platform = handle.session.platform;
    this.seatChoice = member.seatChoice;
    this.facilitatorActions = member.facilitatorActions;
    this.reach = member.reach;
    this.activities = member.activities;
    this.lessonsLoader = member.lessonsLoader;
    this.cluster = new LiveCluster(handle, {
      onSteps: (steps) => this.#slowWrite.addSteps(steps),
      onLoaded: () => this.redraw.soon(),
    });
    this.timeTravel = new TimeTravel({
      run: () => {
        const { history, timeline } = this.cluster;
        return { ...history.filteredBy(this.filterText), timeline };
      },
      broadcast: (order) => this.session.broadcast(order),
      pageClock: this.#platform.clock,
    });
    this.#slowWrite = new SlowWrite(this.session.id, this.#platform.clock, () => this.redraw.now());
    this.#suggestions = new SuggestionTracker(this.session);
    const { moderation } = this.session;
    this.#filter = createTextFilter(moderation);
    this.#tagging = new UntrustedTextTagger(moderation);
    this.seater = new Seater(this.session, this.facilitatorActions);
    this.#stop.push(this.session.listen((event) => this.#onSessionEvent(event)));
    const tab = new TabStatusTracker(handle, (status) => (this.tabStatus = status));
    this.#stop.push(() => tab.close());
    this.#stop.push(handle.door.onChange(() => this.redraw.soon()));
    this.#stop.push(handle.hall.listen(({ type }) => type === 'changed' && this.redraw.soon()));
    this.#stop.push(handle.rollCall.listen(() => this.redraw.soon()));
    this.redraw = new RedrawScheduler(
      this.#platform,
      () => this.#publish(),
      () => !this.#isIdle(this.#stage().picture),
      idleMs,
    );
    this.#catchUp();
    this.#stop.push(
      publishClusterToHall(handle, () => ({
        ...this.#filter()(this.#stage().picture),
        activityScene: this.runningActivity?.instance?.hallScene?.() ?? null,
        people: this.peopleDirectory,
      })),
    );
    this.redraw.soon();
  }

  close(): void {
    for (const stop of this.#stop) stop();
    this.reach.desks.watch(null);
    this.redraw.close();
    this.cluster.chronicle.close();
    this.seater.close();
    this.#slowWrite.end();
    this.timeTravel.close();
  }

  /** This member's lessons; `null` until it needs them and their code has loaded. */
  get lessons(): RoomLessons | null {
    return this.lessonsLoader.lessons;
  }

  /** The first running activity, if any. During a lesson, the screen shows the lesson instead. */
  get runningActivity(): ActivityController | null {
    return this.activities.all.find(({ config }) => config !== null) ?? null;
  }

  show(isShown: boolean): void {
    this.redraw.show(isShown);
  }

  /** Whether the inspector is open. */
  setInspecting(isInspecting: boolean): void {
    this.#isInspecting = isInspecting;
    this.redraw.soon();
  }

  /** Gives the dock to a replica in reach, or with `null` to this member's own. The next press must find it there. */
  giveDock(seat: MemberId | null): void {
    this.reach.giveDock(seat);
    this.redraw.now();
  }

  /** Ends the picture of a lie. */
  closeLie(): void {
    this.cluster.presenter?.goOn();
    this.redraw.now();
  }

  setSuggestionsClosed(isClosed: boolean): void {
    this.#suggestions.setClosed(isClosed);
    this.redraw.now();
  }

  /** Shows an important sentence until the facilitator's next action succeeds or the next command is sent. */
  setProblem(problem: string): void {
    this.#problem = problem;
    this.redraw.soon();
  }

  /** Sends the eight digits that this person has read on the wall. */
  answerRollCall(code: string): void {
    this.#handle.rollCall.answer(code);
  }

  /**
   * Frees the seats of members who were removed in bulk. Only the tab that hosts the hall does this, so that no bot
   * starts on a remote. A lesson assigns its seats itself.
   */
  #freeSeatsAfterRemoval({ roomConfig, before }: RoomConfigUpdate): void {
    if (!before || roomConfig.removalsOfMany === before.removalsOfMany) return;
    if (firstFacilitatorOf(this.session) !== this.session.id) return;
    if (this.lessons?.mayNeedCluster ?? this.session.presenter !== null) return;
    void this.facilitatorActions.dropRemovedSeats();
  }

  #reportEpochLoss({ before, roomConfig }: RoomConfigUpdate): void {
    if (!before?.genesis) return;
    const loss = epochLossOf(before, roomConfig, this.session.presence.facilitators);
    // A lost epoch can return with its disks, because a facilitator's tab retries an order that lost a conflict.
    if (loss !== 'undone' && this.#lostEpoch && hasGenesis(roomConfig, this.#lostEpoch)) {
      this.#lostEpoch = null;
      this.#problem = '';
    } else if (loss) {
      this.#lostEpoch = before.genesis.genesis;
      this.#reportLoss(loss);
    }
  }

  #reportLoss(loss: keyof typeof lossTexts): void {
    this.#problem = lossTexts[loss];
    this.cluster.notice(this.#problem, 'warning');
  }

  #onSent(id: number | null, command: ClientCommand): void {
    this.#problem = id === null ? 'No cluster runs yet, so nothing can be written.' : '';
    if (id === null) return;
    // With the timeouts *Lecture*, every message is really delayed, so a write is slow already.
    const isFast = this.session.run?.setting.timing.flightTicks === 0;
    if (isFast && command.op !== 'get') this.#slowWrite.sent(id, command);
  }

  #onLinkSet({ peer, cut }: LinkFault): void {
    if (!cut && this.session.links.cutOf(peer)) this.#problem = partitionCannotEndText;
    this.redraw.now();
  }

  #onSessionEvent(untagged: SessionEvent): void {
    const event = this.#tagging.event(untagged, this.session);
    // A mere heartbeat needs no extra redraw, unless other updates may have been waiting for it.
    if (!this.cluster.onSessionEvent(event)) return;
    switch (event.type) {
      case 'roomConfig': {
        if (event.hasLostOrders) this.#reportLoss('orders');
        this.#reportEpochLoss(event);
        this.#freeSeatsAfterRemoval(event);
        // Redraw the lobby at once: buttons such as *One seat more* compute their new value from the displayed one.
        if (this.session.isFacilitator && !this.session.roomConfig?.genesis) {
          return this.redraw.now();
        }
        break;
      }
      case 'epoch':
        this.#measurements.begin(event.run.setting);
        this.#slowWrite.end();
        this.#hasHurried = false;
        break;
      case 'linkSet':
        return this.#onLinkSet(event.fault);
      case 'sent':
        this.#onSent(event.id, event.command);
        break;
      case 'settled':
        this.#slowWrite.answered(event);
        break;
      case 'lookBack':
        this.timeTravel.follow(event);
        break;
      case 'desk':
      case 'noted':
      case 'otherStore':
      case 'stepped':
      case 'watched':
        return;
    }
    // A cluster's start makes drawings slow, and so the pauses between them long. Its first write does not wait for one.
    if (!this.#hasHurried && this.redraw.isVisible && this.#missesFirstWrite) {
      this.#hasHurried = true;
      this.redraw.now();
    } else this.redraw.soon();
  }

  /** Whether the store has got its first key since this screen was drawn. */
  get #missesFirstWrite(): boolean {
    return this.view?.store.total === 0 && (this.cluster.presenter?.state.store?.total ?? 0) > 0;
  }

  /** A bot's screen opens in the middle of an epoch. The other replicas answer its request with their states. */
  #catchUp(): void {
    const { run, traces } = this.session;
    if (run) this.#measurements.begin(run.setting);
    for (const event of traces.reporter.snapshot()) this.#onSessionEvent(event);
    // Nobody has noted which replicas were away during earlier lies, so these count as told.
    this.cluster.lies?.update(() => []);
    this.#askForTraces();
  }

  /** Whether the view stays the same until the next event, because it shows no running timer or elapsed time. */
  #isIdle({ seats, lie }: Pick<RoomView, 'seats' | 'lie'>): boolean {
    const isLive = this.timeTravel.picture === null && this.timeTravel.timeline === null;
    return (
      isLive &&
      lie === null &&
      seats.length > 0 &&
      seats.every(({ stale, slow, timer }) => !stale && !slow && !timer)
    );
  }

  /** Whether this screen always needs the full trace. Walls and facilitators do, to show time travel to the class. */
  get #showsAllSteps(): boolean {
    const { isFacilitator, presence } = this.session;
    if (this.#handle.group) return false;
    return (isFacilitator || !presence.wantsSeat) && !this.seatChoice.isRemote;
  }

  #askForTraces(): void {
    this.session.traces.receiver.want(this.#showsAllSteps || this.#isInspecting ? 'full' : 'brief');
  }

  #publish(): void {
    this.filterText = this.#filter();
    const picture = this.#picture();
    // Only what a visible screen shows counts as tried. A bot's hidden screen learns of its crash earlier.
    const { timelineOpenings } = this.timeTravel;
    const now = this.#platform.clock.now();
    const suggestion = this.#suggestions.update({ ...picture, timelineOpenings }, now);
    this.view = this.filterText({ ...picture, suggestion });
    this.seatChoice.refresh();
    // The remote's screen needs the lessons, also while this device does not lead.
    if (this.seatChoice.isRemote) this.lessonsLoader.load();
    this.timeTravel.publish();
    // Update the DOM synchronously, so that the measured cost of a redraw includes the rendering.
    flushSync();
  }

  /** Builds what a hidden screen needs too, and stores its picture in the history for time travel. */
  #stage() {
    const { session } = this;
    const now = this.#platform.clock.now();
    this.#askForTraces();
    const { cluster, reach } = this;
    const seats = cluster.seats().map((seat) => ({ ...seat, isInReach: reach.has(seat.id) }));
    const { facilitator, group } = this.#handle;
    // The first member of a group signs the group's epochs, but does not get a facilitator's controls.
    const mayOrder = facilitator.isOpen && !group;
    const { tab, isDemo } = this.#member;
    const signaling = withServerLoss(tab.facts().signaling, this.#handle);
    const problem = this.#problem;
    const facilitation = facilitationOf(this.#handle);
    const nextEpoch = nextEpochOf(this.#handle);
    const context = { signaling, problem, mayOrder, group, facilitation, nextEpoch };
    const hall = hallStatusOf(this.#handle);
    const seatPlan = seatPlanOf(session, hall);
    const { guests } = this.seater;
    const known = roomHeaderOf(session, seats, { ...context, plannedSeats: seatPlan.size });
    const link = tab.facts().siteUrl + tab.inviteHash;
    const url = session.door.hall ? hallInvitationUrl(link) : link;
    const inviteUrl = withFacilitatorName(url, this.#filter()(known.facilitatorName));
    const header = {
      ...withOwnWait(known, guests, session.id),
      inviteUrl,
      tabUrl: tab.inviteHash,
      isDemo: isDemo(),
    };
    const dock = { docked: reach.docked, card: reach.card };
    const dockedSeat = seats.find(({ id }) => id === dock.docked);
    const state = cluster.presenter?.state;
    const moment: RoomMoment = {
      ...cluster.present(seats, dock),
      header,
      counts: state ? this.#measurements.countsIn(state, now) : null,
      dockedLies: dockedSeat ? { seat: dockedSeat, liar: dock.card?.forensics.liar ?? null } : null,
      vitals: tabHealthOf(session, state?.seats ?? {}, tab.facts().storage),
    };
    const picture = cluster.history.keep(moment, now, cluster.eventLog.lines);
    const slowWrite = this.#slowWrite.update(picture, now);
    const docked = picture.dockedLies && dockedReplicaOf(picture.dockedLies.seat, dock.card);
    return { picture, slowWrite, docked, hall, seatPlan, guests, mayOrder };
  }

  /** Builds a snapshot of all that this screen knows now. */
  #picture(): Omit<RoomView, 'suggestion'> {
    const { session } = this;
    const { picture, mayOrder, ...stage } = this.#stage();
    const { header, seats } = picture;
    const { presenter, eventLog } = this.cluster;
    const { shown } = this.reach.desks;
    const liar = picture.forensics?.liar ?? null;
    const { signaling } = this.#member.tab.facts();
    return {
      ...picture,
      ...stage,
      events: eventLog.lines,
      hasEarlierChronicle: this.cluster.chronicle.hasEarlierPieces,
      isPastCoarse: Boolean(session.run?.membership.isLarge) && !this.#showsAllSteps,
      desk: shown && deskPanelViewInRoom(session, shown, seats),
      replica: replicaPanelViewInRoom(session, { header, seats, liar }),
      leadership: leaderActionsInRoom(this.#handle, seats),
      requestStatus: presenter?.requestStatus.text ?? '',
      faults: this.#ownFaults,
      members: lobbyMembersOf(session),
      people: peopleViewOf(session),
      files: withModeratedPrints(session.files.state, session.moderation.rules),
      door: doorViewOf(this.#handle),
      rollCall: rollCallViewOf(this.#handle),
      split: roomSplitViewOf(this.#handle, signaling),
      ...botSeatsOf(
        session,
        seats,
        mayOrder && !seatsNewcomers(session) ? this.#handle.bots : null,
      ),
    };
  }

  /** The card of this member's replica, for the dock of another screen; `null` without a seat. */
  card(): ReplicaCard | null {
    const { session } = this;
    const { header, seats, forensics } = this.#stage().picture;
    const context = {
      header,
      seats,
      liar: forensics?.liar ?? null,
      name: memberNameTag(session.id),
    };
    const replica = replicaPanelViewInRoom(session, context);
    const toldLies = this.cluster.lies?.told ?? [];
    return replica && forensics && { seats, faults: this.#ownFaults, replica, forensics, toldLies };
  }

  get #ownFaults(): readonly LinkFault[] {
    return this.cluster.presenter?.state.seats[this.session.id]?.settings.faults ?? [];
  }
}
