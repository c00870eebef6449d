/**
 * The screen of one member in one room: all its data, published at most once a frame. It knows others
 * only from their traces, so a screen that is cut off shows nothing that it cannot know.
 */
import { flushSync } from 'svelte';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import { replicaViewIn } from '#ui/panels/controls/buttons.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import { ownReplica } from '#runtime/room/witnesses.ts';
import { RequestLines } from '#ui/cluster/model/story/asked.ts';
import { botsOf } from '#ui/panels/bots/bots.ts';
import { CommandBook } from '#ui/cluster/model/story/commands.ts';
import type { ClusterFold } from '#ui/cluster/model/cluster-fold.ts';
import { showInHall } from '#ui/screens/room/hall-picture.ts';
import { HeardCluster } from '#ui/screens/room/heard-cluster.ts';
import { forensicsIn, isUnsafe } from '#ui/cluster/lies/forensics.ts';
import { EventBook } from '#ui/cluster/model/story/event-book.ts';
import { doorOf } from '#ui/panels/people/door.ts';
import { facilitationOf } from '#ui/cluster/status/facilitation.ts';
import { handOf } from '#ui/panels/controls/hand/hand.ts';
import { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
import { Measured } from '#ui/cluster/measure/measured.ts';
import { type FacilitatorActions, ordersOf } from '#ui/panels/facilitator/orders.ts';
import { peopleOf } from '#ui/panels/people/people.ts';
import type { Activity } from '#runtime/room/activity.ts';
import type { ActivityController } from '#ui/screens/room/activity.svelte.ts';
import { openControllers, type ActivityControllers } from './activities.ts';
import { leadershipIn } from '#ui/panels/controls/leadership.ts';
import { seatsOf } from '#ui/screens/room/picture.ts';
import { whyNotStart } from '#ui/panels/epoch/choice.ts';
import { vitalsOf } from '#ui/cluster/measure/vitals.ts';
import { hallStatusOf } from '#ui/cluster/status/hall.ts';
import { headerOf, nextEpochOf } from '#ui/cluster/status/header.ts';
import { lobbyMembersOf } from '#ui/cluster/model/members.ts';
import { partitionHolds } from '#ui/panels/controls/forecast.ts';
import type { People } from '#ui/cluster/model/people-context.ts';
import { invitationBy, invitationToHall } from '#ui/base/addresses/room-name.ts';
import { Redraw } from '#ui/base/kit/redraw.ts';
import { SeatFolds } from '#ui/cluster/model/seat-fold.ts';
import { splitOf } from '#ui/screens/lobby/split.ts';
import { storeOf } from '#ui/cluster/model/store.ts';
import { PictureHistory } from '#ui/screens/room/history.ts';
import { LookBack } from '#ui/cluster/time/look-back.svelte.ts';
import { EventWriter } from '#ui/cluster/model/story/event-writer.ts';
import type { RoomView } from '#ui/screens/room/view.ts';
import type { SignalingView } from '#ui/cluster/status/signaling.ts';
import { nameTag } from '#ui/cluster/model/foreign/tags.ts';
import { filterOf, type Untagged } from '#ui/cluster/model/foreign/filter.ts';
import type { HistoryVerdict } from '#protocols/shared/checking/linearizability/index.ts';
import { commandSchema } from '#protocols/shared/contract/client.ts';
import { Tagging } from '#ui/cluster/model/foreign/tagging.ts';
import { missingFingerprints } from '#ui/cluster/model/foreign/written.ts';
import { isolated } from '#protocols/shared/contract/words.ts';
import type { MemberPlatform } from '#runtime/platform/platform.ts';

/** An idle screen takes a picture this often, in ms, to spare batteries. */
const idleMs = 2_000;

export class RoomScreen {
  /** Replaced as a whole at each publication. */
  view = $state.raw<RoomView | null>(null);
  /** Replaces the tags of foreign text. `view` and `lookBack` have passed it; other data must pass it in a component. */
  shown = $state.raw<Untagged>((data) => data);
  /** Whether this member has no seat, and wants none. */
  isSeatless = $state(false);
  /** Whether this member has pressed *Wall screen*. It survives a reload. */
  isWallChosen = $state(false);
  /** Every member by name, with or without a seat. */
  readonly named: People = {
    nameOf: (id) => this.shown(nameTag(id)),
    isSelf: (id) => id === this.session.id,
  };
  readonly #filter: () => Untagged;
  readonly #tagging: Tagging;
  readonly #history = new PictureHistory();
  readonly lookBack: LookBack;
  readonly session: RoomSession;
  /** The facilitator's buttons. */
  readonly orders: FacilitatorActions;
  readonly lessons: RoomLessons;
  readonly activities: ActivityControllers;
  readonly #visit: RoomHandle;
  readonly #inviteUrl: string;
  readonly #platform: MemberPlatform;
  readonly #book = new EventBook(
    () => this.#platform.clock.now(),
    () => this.#platform.clock.wallClock() - this.#platform.clock.now(),
  );
  readonly #commands = new CommandBook();
  readonly #eventWriter: EventWriter;
  /** `null` before the first epoch. */
  #heard: HeardCluster | null = null;
  readonly #measured = new Measured();
  readonly #stop: (() => void)[] = [];
  #signaling: SignalingView = { state: 'none', text: '' };
  #problem = '';
  #storage = '';
  readonly #redraw: Redraw;

  constructor(visit: RoomHandle, inviteUrl: string) {
    this.#visit = visit;
    this.session = visit.session;
    this.#platform = visit.session.options.platform;
    this.#inviteUrl = inviteUrl;
    this.isWallChosen = this.#platform.tabStorage.get(this.#wallNote) !== null;
    this.lookBack = new LookBack({
      run: () => this.shown(this.#history.run),
      tell: (order) => this.session.router.broadcast(order),
      pageClock: this.#platform.clock,
    });
    const { moderation } = this.session;
    this.#filter = filterOf(moderation);
    this.#tagging = new Tagging(moderation);
    moderation.writers.load(this.#platform.tabStorage, this.#writersNote);
    this.orders = ordersOf(visit, (problem) => this.setProblem(problem));
    this.#eventWriter = new EventWriter(
      this.#book,
      nameTag,
      (id) => this.session.run?.witness(id) ?? ownReplica,
    );
    this.#stop.push(
      this.session.listen((news) => this.#onSessionEvent(this.#tagging.news(news, this.session))),
    );
    this.#stop.push(visit.door.onChange(() => this.#redraw.soon()));
    this.#stop.push(visit.hall.listen(({ type }) => type === 'changed' && this.#redraw.soon()));
    this.#redraw = new Redraw(
      this.#platform,
      () => this.#publish(),
      () => !this.#isCalm(this.#picture()),
      idleMs,
    );
    this.activities = openControllers(visit, this.orders);
    this.lessons = new RoomLessons(visit, this, (id) => isolated(moderation.nameOf(id)));
    if (this.session.run) this.#begin(this.session.run);
    this.session.reporter.forget();
    this.#stop.push(
      showInHall(visit, () => ({
        ...this.#filter()(this.#picture()),
        activityScene: this.runningActivity('room')?.instance?.hallScene?.() ?? null,
        people: this.named,
      })),
    );
    this.#redraw.soon();
  }

  close(): void {
    for (const stop of this.#stop) stop();
    this.#redraw.close();
    this.lookBack.close();
    this.lessons.close();
    for (const controller of this.activities.all) controller.close();
  }

  /** The first activity of this scope that runs. One of groups covers the lessons, and lessons cover one of the room. */
  runningActivity(scope: Activity['scope']): ActivityController | null {
    const { all } = this.activities;
    return all.find(({ ui, config }) => ui.activity.scope === scope && config !== null) ?? null;
  }

  show(shown: boolean): void {
    this.#redraw.show(shown);
  }

  /** The member gives up its wish for a seat. */
  becomeSeatless(): void {
    this.session.setWantsSeat(false);
    // The view follows only with the next drawing, which would close a sheet that was opened meanwhile.
    this.isSeatless = true;
  }

  setWallChosen(isChosen: boolean): void {
    this.isWallChosen = isChosen;
    if (isChosen) this.#platform.tabStorage.set(this.#wallNote, '');
    else this.#platform.tabStorage.drop(this.#wallNote);
  }

  setSignaling(signaling: SignalingView): void {
    this.#signaling = signaling;
    this.#redraw.soon();
  }

  setStorage(storage: string): void {
    this.#storage = storage;
    this.#redraw.soon();
  }

  /** Shows an important sentence until the facilitator's next action succeeds or the next command is sent. */
  setProblem(problem: string): void {
    this.#problem = problem;
    this.#redraw.soon();
  }

  /** Checks whether one order explains what all clients saw. `local`: includes reads by `local`. */
  startLinearizabilityCheck(local: boolean): void {
    const told = () => this.#redraw.soon();
    const tagged = (verdict: HistoryVerdict) => this.#tagging.verdict(verdict, this.session.id);
    void this.#measured.startLinearizabilityCheck(this.session.linearizability, {
      local,
      told,
      name: nameTag,
      tagged,
    });
  }

  #onSent(id: number | null, command: ClientCommand): void {
    const self = this.session.id;
    this.#problem = id === null ? 'There is no epoch yet: nothing can be written.' : '';
    if (id === null) return;
    const tagged = this.#tagging.data(commandSchema, command, self, self);
    this.#commands.sent(id, tagged, this.#platform.clock.now());
  }

  #onLinkSet({ peer, cut }: LinkFault): void {
    if (!cut && this.session.mesh.faultOf(peer).cut) this.#problem = partitionHolds;
    this.#redraw.now();
  }

  #onSessionEvent(news: SessionEvent): void {
    switch (news.type) {
      case 'steps':
      case 'machine':
      case 'faults':
      case 'store': {
        const now = this.#platform.clock.now();
        // The next regular drawing shows a heartbeat, unless other updates may have waited for it.
        if (!this.#heard?.hear(news, now)) return;
        this.#advance(now);
        break;
      }
      case 'roomConfig': {
        const loss = this.#eventWriter.lostEpoch(news);
        if (loss !== '') this.#problem = loss;
        this.#eventWriter.roomConfig(news);
        break;
      }
      case 'epoch':
        // Show the rest of the previous epoch without waiting for more.
        this.#advance(Infinity);
        this.#begin(news.run);
        this.#commands.forgetWaiting();
        this.session.moderation.writers.save(
          this.#platform.tabStorage,
          this.#writersNote,
          this.session.id,
        );
        this.#keepPartsHidden();
        break;
      case 'linkSet':
        return this.#onLinkSet(news.fault);
      case 'sent':
        this.#onSent(news.id, news.command);
        break;
      case 'settled':
        this.#commands.answered(news, this.#platform.clock.now());
        break;
      case 'declared':
        if (news.declaration.behaviours.length > 0) this.#cluster?.forks.distrust(news.from);
        this.#eventWriter.forensics(news);
        break;
      case 'convicted':
      case 'doubt':
      case 'forked':
        this.#eventWriter.forensics(news);
        break;
      case 'lookBack':
        this.lookBack.follow(news);
        break;
      case 'link':
        this.#eventWriter.link(news.status);
        break;
      case 'watched':
        return;
    }
    this.#redraw.soon();
  }

  /** The store of a new epoch has no parts, so a tab that comes later would show the hidden ones. */
  #keepPartsHidden(): void {
    if (!this.session.isFacilitator) return;
    const missing = missingFingerprints(this.session.moderation);
    if (missing.length > 0) void this.orders.hide(missing, true);
  }

  #begin(run: EpochRun): void {
    const { setting, genesis } = run;
    const isOurs = (id: MemberId): boolean =>
      [this.session, ...this.#visit.bots.sessions].some((session) => session.id === id);
    const asked = new RequestLines(isOurs, nameTag);
    this.#heard = new HeardCluster(run, {
      self: this.session.id,
      eventWriter: this.#eventWriter,
      asked,
    });
    this.#heard.fold.proposals.keepIn(
      this.#platform.tabStorage,
      `synod-proposals/${this.session.id}/${genesis.epoch}`,
    );
    this.#measured.begin(setting);
    this.#eventWriter.newEpoch(genesis);
  }

  /** Takes everything that can be shown at `now`. */
  #advance(now: number): void {
    this.#forgetRemoved();
    this.#heard?.advance(now, this.#platform.clock.now());
    this.#cluster?.lookForFork(isUnsafe(this.session));
    this.#commands.settle(this.#eventWriter.committed, now, this.#heard?.patienceMs ?? 0);
  }

  /** Deletes what removed members have reported, in the past too (T4). */
  #forgetRemoved(): void {
    const { removed } = this.session.door;
    this.#heard?.readmitExcept(removed);
    for (const id of removed) {
      if (this.#heard?.remove(id)) this.#history.forget(id);
    }
  }

  /** Whether nothing in `view` changes without an event: no time counts up, and no timer runs down. */
  #isCalm({ seats }: RoomView): boolean {
    const isLive = this.lookBack.picture === null;
    return (
      isLive &&
      seats.length > 0 &&
      seats.every(({ stale, slow, timer }) => !stale && !slow && !timer)
    );
  }

  #publish(): void {
    this.shown = this.#filter();
    this.view = this.shown(this.#picture());
    const { members, header } = this.view;
    this.isSeatless = !header.seated && members.some(({ mine, wantsSeat }) => mine && !wantsSeat);
    this.lookBack.publish();
    // So that the cost of a drawing includes the page's work.
    flushSync();
  }

  /** Everything that this screen knows now. The history keeps it. */
  #picture(): RoomView {
    const { session } = this;
    const now = this.#platform.clock.now();
    this.#advance(now);
    const folds = this.#folds;
    const seats = seatsOf(session, folds, now, this.#cluster?.forks.found);
    const { facilitator, group, bots } = this.#visit;
    const mayOrder = facilitator.isOpen;
    const signaling = this.#signaling;
    const problem = this.#problem;
    const facilitation = facilitationOf(this.#visit);
    const nextEpoch = nextEpochOf(this.#visit);
    const context = { signaling, problem, mayOrder, group, facilitation, nextEpoch };
    const known = headerOf(session, seats, context);
    const url = session.door.hall ? invitationToHall(this.#inviteUrl) : this.#inviteUrl;
    const inviteUrl = invitationBy(url, this.#filter()(known.facilitatorName));
    const header = { ...known, inviteUrl, tabUrl: this.#inviteUrl.replace(/^[^#]*/, '') };
    const forensics = forensicsIn(session, this.#cluster?.proposals);
    const liar = forensics?.liar ?? null;
    const hall = hallStatusOf(this.#visit);
    const view = {
      header,
      hall,
      seats,
      flights: this.#cluster?.flights.at(now) ?? [],
      events: this.#book.lines,
      steps: this.#cluster?.steps ?? null,
      commands: this.#commands.lines,
      store: storeOf(session, this.#cluster?.store ?? null),
      hand: handOf(session, this.#commands.lines),
      replica: replicaViewIn(session, folds.of(session.id), { header, seats, liar }),
      leadership: leadershipIn(session, seats),
      asked: this.#cluster?.asked.text ?? '',
      faults: folds.of(session.id).faults,
      members: lobbyMembersOf(session),
      people: peopleOf(session),
      counts: this.#measured.counts(folds, seats.length, now),
      linearizability: this.#measured.linearizability,
      forensics,
      files: session.files.state,
      vitals: vitalsOf(session, folds, this.#storage),
      startDisabledBecause: whyNotStart(session, hall),
      door: doorOf(this.#visit),
      split: splitOf(session, this.#signaling),
      ...botsOf(session, seats, mayOrder ? bots : null),
    };
    this.#history.keep(view, now, folds.sent);
    return view;
  }

  get #cluster(): ClusterFold | undefined {
    return this.#heard?.fold;
  }

  get #folds(): SeatFolds {
    return this.#cluster?.seats ?? new SeatFolds();
  }

  get #wallNote(): string {
    return `synod-wall/${this.session.id}`;
  }

  get #writersNote(): string {
    return `synod-writers/${this.session.options.code}/${this.session.id}`;
  }
}
