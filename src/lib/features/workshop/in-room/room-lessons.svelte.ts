/**
 * Runs lessons in one member's tab. The presenter's tab broadcasts the workshop's state, and every tab reports its own
 * state back. Both messages are full snapshots, not deltas, so late joins, reloads and a change of presenter need no
 * extra recovery.
 */
import * as v from 'valibot';
import { lessonsActivity } from '#features/workshop/activity.ts';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { upcomingCodeOf } from '#features/workshop/lessons/agenda/upcoming-code.ts';
import { lessonNamed, lessonOf } from '#features/workshop/lessons/content/index.ts';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonReplica } from '#features/workshop/lessons/participant/lesson-replica.ts';
import {
  emptyLessonReport,
  lessonRepeatMs,
  savedParticipantSchema,
  workshopSchema,
  type LessonMessage,
  type LessonRecord,
  type LessonReport,
  type LessonRun,
  type TopScores,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';
import { LessonParticipant } from '#features/workshop/lessons/participant/participant.ts';
import { withKnownScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import { summaryForHall, workshopSummaryOf } from '#features/workshop/lessons/summary.ts';
import type {
  PublicLessonView,
  WorkshopSummaryView,
} from '#features/workshop/lessons/public-view.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import { areRolesSecret, withOwnRole } from '#features/workshop/lessons/roles/secret-roles.ts';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { DiskValue, TabValue } from '#runtime/room/seats/member-storage.ts';
import { completeLesson } from '#features/workshop/ui/learn/completion.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { WorkshopController, type FacilitatorScreen } from './workshop-controller.ts';
import { customTitleOf } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { pendingAgenda } from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
import { LessonControls } from './lesson-controls.svelte.ts';
import { LiveScenePacer } from './live-scene-pacer.ts';
import { RecordPages } from './record-pages.ts';
import { resultsWork } from './earlier-workshops.ts';
import { RoomVotes } from './room-votes.ts';
import { AgendaSender } from './agenda-sender.ts';
import type { WorkshopRoom } from './workshop-room.ts';
import {
  earlierPageView,
  publicLessonView,
  ownRoleView,
  personalViewOf,
  withLiveScene,
  type LessonActions,
  type LessonView,
  type MemberNameLookup,
} from '#features/workshop/ui/lessons/view.ts';

/** How often a tab ticks, in ms. */
const tickMs = 200;
/** The tick interval outside lessons, in ms. Only facilitators tick then, so that a remote control can start lessons. */
const idleTickMs = 1_000;
/** A member gets the workshop, or a page, at most this often, in ms: a small report must not cause a large answer each time. */
const workshopPauseMs = 1_000;
/**
 * After a report, wait one tick for each block of this many characters. This keeps the large reports of a flooded
 * replica within the rate limit (T5).
 */
const reportCharactersPerTick = 12_000;

const noWorkshop: Workshop = {
  run: null,
  cards: [],
  agenda: null,
  isScored: false,
  topScores: [],
  isByName: false,
  past: [],
};

/** A workshop, and the presenter that it comes from. */
const storedWorkshopSchema = v.strictObject({ by: replicaIdSchema, workshop: workshopSchema });
interface StoredWorkshop {
  readonly by: MemberId;
  readonly workshop: Workshop;
}

export class RoomLessons implements LessonActions {
  /** Whether the room shows lessons. */
  isOn = $state(false);
  /** The public state of the workshop, the same for every member; `null` until it has arrived. */
  workshop = $state.raw<Workshop | null>(null);
  /** The agenda that was started last; `null` for a guest. */
  agenda = $state.raw<Agenda | null>(null);
  view = $state.raw<LessonView | null>(null);
  /** The finished lessons, with names; up to date only while no lesson runs. */
  past = $state.raw<readonly LessonRecord[]>([]);
  /** Leads the lessons; `null` unless this member is a facilitator. Always `null` in the room of a group. */
  controller = $state.raw<WorkshopController | null>(null);
  /** Whether this tab is the presenter, and the presenter's name. */
  isPresenter = $state(false);
  presenterName = $state('');
  /** The single entry point for a facilitator's lesson commands. */
  readonly controls: LessonControls;
  readonly nameOf: MemberNameLookup = (id) => bidiIsolate(this.handle.room.nameOf(id));
  readonly handle: WorkshopRoom;
  readonly #screen: FacilitatorScreen;
  readonly #replica: LessonReplica;
  readonly #votes: RoomVotes;
  readonly #agendaSender: AgendaSender;
  readonly #storedWorkshop: DiskValue<StoredWorkshop>;
  readonly #storedParticipant: TabValue<LessonParticipant['savedState']>;
  readonly #stop: () => void;
  #participant: LessonParticipant | null = null;
  #progress = emptyLessonProgress;
  /** The live picture of the cluster, for the current version of `workshop`. */
  #liveScene: ClusterScene | null = null;
  readonly #scenePacer = new LiveScenePacer();
  #version = 0;
  /** The voters whom the published counts leave out. */
  #excluded: ReadonlySet<MemberId> | null = null;
  /** The last known workshop, initially loaded from disk. `null` until it has loaded, and after `close`. */
  #stored: StoredWorkshop | null = null;
  #timer: TimerHandle | null = null;
  #tickedAt = 0;
  /** Whether an order that names the upcoming code is being written. */
  #isAnnouncing = false;
  #lastSent = { text: '', at: 0 };
  /** When each member was last sent the whole workshop in reply to a report. */
  readonly #answeredAt = new MemberMap<number>();
  readonly #pages = new RecordPages();
  /** When each member was last sent a page of records. */
  readonly #pageSentAt = new MemberMap<number>();

  constructor(handle: WorkshopRoom, screen: FacilitatorScreen) {
    const { room } = handle;
    this.handle = handle;
    this.#screen = screen;
    const results = resultsWork(handle, 'the votes and results', () => this.controller);
    this.#storedWorkshop = room.storage.workOnDisk('lessons', storedWorkshopSchema, results);
    this.#storedParticipant = room.storage.inTab('lessons', savedParticipantSchema, {
      label: 'your place in the lesson',
    });
    this.#votes = new RoomVotes(handle, results, (from, vote) =>
      this.controller?.onVote(from, vote),
    );
    this.controls = new LessonControls(handle, screen.seatChoice, () => this.#tick());
    this.#agendaSender = new AgendaSender(room, handle.cipher);
    this.#replica = handle.openReplica({
      onNote: (event) => this.#participant?.note(event),
      application: () => screen.applications.client,
    });
    const stops = [
      room.listen(({ type }) => type === 'roomConfig' && this.#tick()),
      room.channel(lessonsActivity).listen((from, message) => this.#onMessage(from, message)),
    ];
    this.isOn = room.presenter !== null;
    const loaded = Promise.all([this.#storedWorkshop.load(), this.#votes.load()]).then(
      ([stored]) => {
        this.#stored ??= stored ?? { by: room.id, workshop: noWorkshop };
        this.#tick();
      },
    );
    this.#stop = () => {
      for (const stop of stops) stop();
      this.#votes.close();
      void loaded.then(() => {
        this.#stored = null;
        screen.applications.follow(null);
      });
    };
  }

  /** Whether a new epoch could end a lesson. A question of an agenda and the summary have no cluster. */
  get mayNeedCluster(): boolean {
    if (!this.workshop) return this.handle.room.presenter !== null;
    return this.workshop.run !== null && !this.workshop.run.item;
  }

  /** The presenter's status while *Back* and *Next* lead the groups through the agenda; otherwise `null`. */
  get groupsItemStatus(): LessonControls['status'] {
    const { isOwnerGone, status } = this.controls;
    return this.workshop?.run?.item?.type === 'groups' && !isOwnerGone ? status : null;
  }

  /** What the screens show when the workshop is over. */
  get summary(): WorkshopSummaryView {
    return workshopSummaryOf(this.past, this.#topScores);
  }

  /** Only the presenter's tab recounts after a removal, and it may be away. */
  get #topScores(): TopScores | null {
    const { workshop, handle } = this;
    if (!workshop?.isScored) return null;
    return workshop.topScores.filter(({ id }) => !handle.moderation.isRemoved(id));
  }

  /** The title of the lecturer's own agenda; empty without one. */
  get customTitle(): string {
    return customTitleOf(this.agenda);
  }

  /** The finished lessons, with mentions in the place of names, and with the scenes that this tab has seen. */
  get pastWithScenes(): readonly LessonRecord[] {
    return this.controller?.records ?? this.#stored?.workshop.past ?? [];
  }

  answer(answer: number): void {
    if (this.view) this.#votes.answer(this.view, answer);
    this.#tick();
  }

  press(): void {
    this.#participant?.press('person');
    this.#tick();
  }

  undo(): void {
    this.#participant?.undo();
    this.#tick();
  }

  close(): void {
    this.#stop();
  }

  #onMessage(from: MemberId, message: LessonMessage): void {
    if (message.type === 'lessonReport' && this.isPresenter) {
      const { report, version, missingPage } = message;
      const opened = typeof report === 'string' ? this.#opened(from, report) : report;
      if (opened) this.controller?.onReport(from, opened);
      if (version !== this.#version) this.#sendWorkshop(from);
      if (missingPage !== undefined) this.#sendPage(from, missingPage);
    }
    if (message.type === 'lesson' && from === this.handle.room.presenter) {
      this.#progress = message.progress;
      const { workshop, earlierPages = [] } = message;
      if (workshop) {
        this.#pages.follow(from, { workshop, earlierPages });
        this.#followPages(from, message.version);
      }
      if (message.version === this.#version) this.#liveScene = message.scene ?? null;
      this.#tick();
    }
    if (message.type === 'lessonRecords' && from === this.handle.room.presenter) {
      if (this.#pages.add(from, message.id, message.records))
        this.#followPages(from, this.#version);
      this.#tick();
    }
    if (message.type === 'lessonAgenda' && from === this.controls.owner) {
      const agenda = this.controller && this.handle.cipher.openAgenda(from, message.sealed);
      if (agenda) this.controller?.followAgenda(agenda);
    }
    if (message.type === 'lessonRemote') this.#screen.seatChoice.noteLecture();
    if ('sealed' in message) this.#votes.receive(from, message);
    this.controls.receive(from, message);
  }

  /** A running lesson shows at once. The summary and the results wait until no page is missing. */
  #followPages(presenter: MemberId, version: number): void {
    const { whole, latest } = this.#pages;
    if (whole) this.#follow(presenter, whole);
    this.#adopt(whole ?? (latest?.workshop.run ? latest.workshop : null), version);
  }

  /** Takes the presenter's workshop. A facilitator also saves it, to keep the results after the lessons and a reload. */
  #follow(by: MemberId, sent: Workshop): void {
    const workshop = withKnownScenes(sent, this.#stored?.workshop ?? noWorkshop);
    this.#stored = { by, workshop };
    if (!this.controller) return;
    this.controller.follow(workshop);
    const stored = { by, workshop: { ...workshop, agenda: this.controller.workshop.agenda } };
    void this.#storedWorkshop.save(stored);
  }

  /** Decrypts a report. Only players encrypt their reports, so any other sender gets `null`. */
  #opened(from: MemberId, sealed: string): LessonReport | null {
    const isPlayer = this.workshop?.run?.cast.some(({ id }) => id === from);
    return isPlayer ? this.handle.cipher.openReport(from, sealed) : null;
  }

  #sendWorkshop(to: MemberId): void {
    const { clock } = this.handle.room;
    const now = clock.now();
    if (now - (this.#answeredAt.get(to) ?? -Infinity) < workshopPauseMs) return;
    this.#answeredAt.set(to, now);
    this.handle.room.channel(lessonsActivity).send(to, this.#messageWithWorkshop());
    this.#votes.remind(to);
    this.#agendaSender.remind(to);
  }

  #sendPage(to: MemberId, id: string): void {
    const { room } = this.handle;
    const now = room.clock.now();
    const records = this.#pages.pageOf(id);
    if (!records || now - (this.#pageSentAt.get(to) ?? -Infinity) < workshopPauseMs) return;
    this.#pageSentAt.set(to, now);
    room.channel(lessonsActivity).send(to, { type: 'lessonRecords', id, records });
  }

  #adopt(workshop: Workshop | null, version: number): void {
    if (workshop?.run?.lesson !== this.workshop?.run?.lesson) this.#participant = null;
    this.workshop = workshop;
    this.#version = version;
  }

  #messageWithWorkshop() {
    const { workshop = null, earlierPages = [] } = this.#pages.latest ?? {};
    return { ...this.#message(), workshop, ...(earlierPages.length > 0 && { earlierPages }) };
  }

  #message() {
    const state = { version: this.#version, workshop: null, progress: this.#progress };
    const { scene } = this.#scenePacer;
    return { type: 'lesson', ...state, ...(scene && { scene }) } as const;
  }

  #tick(): void {
    const { room, moderation, isGroup } = this.handle;
    const { clock, presenter } = room;
    if (this.#timer !== null) clock.clear(this.#timer);
    this.isOn = presenter !== null;
    this.isPresenter = presenter === room.id;
    if (!this.#stored) return;
    if (room.roomConfig && !room.facilitators.includes(this.#stored.by)) {
      // The workshop came from a deputy who was since revoked, so it is untrusted. Discard all of it.
      this.#stored = { by: room.founder, workshop: noWorkshop };
      this.controller?.follow(noWorkshop);
      this.controller?.followAgenda(null);
      this.#votes.counter.follow();
      this.controls.commandHandler?.forgetPages();
      this.#forget();
    }
    const { players = [] } = this.#stored.workshop;
    if (!isSame(players, moderation.mentioned)) moderation.mentioned = players;
    const mayLead = room.isFacilitator && !isGroup;
    this.controller = mayLead
      ? (this.controller ??
        new WorkshopController(this.handle, this.#screen, {
          workshop: this.#stored.workshop,
          counter: this.#votes.counter,
        }))
      : null;
    this.agenda = this.controller?.workshop.agenda ?? null;
    if (presenter === null) return this.#idle();
    this.#timer = clock.setTimeout(() => this.#tick(), tickMs);
    // Cap the elapsed time, so that the lesson does not jump ahead after the tab was suspended.
    const ms = Math.min(lessonRepeatMs, clock.now() - this.#tickedAt);
    this.#tickedAt = clock.now();
    if (this.controller && this.isPresenter) this.#tickPresenter(this.controller, ms);
    const passedMs = room.isFrozen || this.workshop?.earlier ? 0 : ms;
    this.#takePart(presenter, passedMs);
    this.controls.tick(this.controller);
    this.#announceCode();
    const { answered, voters } = this.#progress;
    const run = this.workshop?.run;
    if (run) this.controls.commandHandler?.recordPage({ run, answered, voters }, passedMs);
  }

  #idle(): void {
    const { id, founder, facilitators, clock } = this.handle.room;
    this.#forget();
    // If the room was created with an agenda, load it, so that a clicker or a remote control can start it.
    const ready = id === founder && this.controller && !this.agenda ? pendingAgenda() : null;
    if (ready) {
      this.controller?.followAgenda(ready.agenda);
      this.#screen.seatChoice.noteLecture();
    }
    this.agenda = this.controller?.workshop.agenda ?? null;
    this.controls.tick(this.controller);
    this.#announceCode();
    if (this.controller) this.#storeWhileIdle(this.controller);
    if (!this.controller || facilitators.length === 1) return;
    this.#timer = clock.setTimeout(() => this.#tick(), idleTickMs);
    if (this.agenda && id === founder) this.#agendaSender.share(this.agenda);
  }

  /** The options and the players' names also change while no lesson runs. */
  #storeWhileIdle(controller: WorkshopController): void {
    if (!this.#stored) return;
    controller.moderatePlayers();
    const { by, workshop } = this.#stored;
    const { options } = controller;
    const { players = [], agenda } = controller.workshop;
    const { isScored, isByName, players: storedPlayers = [] } = workshop;
    if (isSame([options, players], [{ isScored, isByName }, storedPlayers])) return;
    this.#stored = { by, workshop: { ...workshop, ...options, players, agenda } };
    void this.#storedWorkshop.save(this.#stored);
  }

  /** Tells the room which code the rest of the agenda needs. Only the tab that executes commands does so. */
  #announceCode(): void {
    const { room, facilitator, seating } = this.handle;
    if (!this.controller || this.controls.owner !== room.id || this.#isAnnouncing) return;
    const { agenda, run } = this.controller.workshop;
    const items = agenda?.items.slice(run?.place?.index ?? 0) ?? [];
    const parts = upcomingCodeOf(items, seating.outsideHall() ? 'hall' : 'members');
    if (!room.roomConfig || isSame(parts, room.roomConfig.upcomingCode)) return;
    this.#isAnnouncing = true;
    void facilitator.setUpcomingCode(parts).finally(() => (this.#isAnnouncing = false));
  }

  #forget(): void {
    this.workshop = null;
    this.#pages.latest = null;
    this.view = null;
    this.#participant = null;
    this.#version = 0;
    this.#screen.applications.follow(null);
    this.handle.own.setSecret(false);
    // Only a facilitator may clear the hall's screens: a new bot, which has no room config yet, shares its tab's hall.
    if (this.handle.room.isFacilitator) this.handle.hall.show({ lesson: null, summary: null });
  }

  #tickPresenter(controller: WorkshopController, ms: number): void {
    const { clock, id, members } = this.handle.room;
    controller.tick(ms);
    const { workshop, progress } = controller;
    const { excluded } = controller.ballots;
    const hasChanged = workshop !== this.#stored?.workshop || excluded !== this.#excluded;
    const isNew = hasChanged || !this.workshop || this.#hasMoreCards(controller);
    this.#excluded = excluded;
    this.#progress = progress;
    this.#liveScene = controller.liveScene;
    if (workshop.agenda) this.#agendaSender.share(workshop.agenda);
    if (isNew) {
      // The stored workshop has the true roles, so that the lesson can go on after a reload.
      this.#stored = { by: id, workshop };
      void this.#storedWorkshop.save(this.#stored);
      const now = clock.wallClock();
      const shown = controller.publicWorkshop();
      this.#pages.present(id, shown);
      this.#adopt(shown, now === this.#version ? now + 1 : now);
      this.#scenePacer.forget();
    }
    this.#scenePacer.offer(this.#liveScene, members.present().length, this.#tickedAt);
    if (this.#isDue(this.#message()))
      this.handle.room
        .channel(lessonsActivity)
        .broadcast(isNew ? this.#messageWithWorkshop() : this.#message());
  }

  /** Whether more cards can be encrypted now. After a reload, the keys of the players arrive one by one. */
  #hasMoreCards(controller: WorkshopController): boolean {
    const { run, cards } = this.workshop ?? noWorkshop;
    const areMissing = this.handle.own.isSecret && cards.length < (run?.cast.length ?? 0);
    return areMissing && controller.publicWorkshop().cards.length > cards.length;
  }

  #takePart(presenter: MemberId, ms: number): void {
    const { room } = this.handle;
    const lesson = lessonOf(this.workshop?.run);
    const run = this.workshop?.run;
    const isSecret = lesson && run ? areRolesSecret(lesson, run) : false;
    this.handle.own.setSecret(isSecret);
    const known = run && isSecret ? this.#withOwnCard(run) : run;
    const participant = lesson && known ? this.#participantIn(lesson, known) : null;
    this.#screen.applications.follow(run ?? null);
    const isHeld = room.roomConfig?.split || this.workshop?.afterSplit;
    if (known && !isHeld) participant?.follow(known, ms);
    if (participant) this.#storedParticipant.save(participant.savedState);
    this.#report(presenter, participant?.report ?? emptyLessonReport);

    const topScores = this.#topScores;
    const unnamed = lesson && run && publicLessonView(lesson, run, this.#progress, topScores);
    const present = unnamed
      ? withMentionsResolved(withLiveScene(unnamed, this.#liveScene), this.nameOf)
      : null;
    this.#votes.tick(presenter, present);
    const { earlier } = this.workshop ?? noWorkshop;
    const shown = lessonOf(earlier?.run);
    const view =
      earlier && shown
        ? withMentionsResolved(earlierPageView(shown, earlier, topScores, run), this.nameOf)
        : present;
    const role =
      lesson && known && participant && this.handle.own.presence.wantsSeat && !earlier
        ? ownRoleView(lesson, known, participant)
        : null;
    const own = view && role && personalViewOf(role, this.#votes.answerIn(view), this.nameOf);
    this.#show(presenter, view && { ...view, own });
    if (room.isFacilitator) this.#showHall(view);
  }

  /** Shows the hall the lesson or the workshop's summary. `lesson` holds only public data, so no secret role leaks. */
  #showHall(lesson: PublicLessonView | null): void {
    const isOver = this.workshop?.run === null && !lesson;
    this.handle.hall.show({
      lesson,
      summary: isOver ? summaryForHall(this.summary) : null,
    });
  }

  /** Returns `run` with this member's secret role filled in; `null` for a player who cannot decrypt its card yet. */
  #withOwnCard(run: LessonRun): LessonRun | null {
    const { id } = this.handle.room;
    if (run.epoch === 0 || !run.cast.some((one) => one.id === id)) return run;
    const card = this.workshop?.cards.find(({ holder }) => holder === id);
    const role = card && this.#stored && this.handle.cipher.openCard(this.#stored.by, card.role);
    return role ? withOwnRole(run, id, role) : null;
  }

  #participantIn(lesson: Lesson, run: LessonRun): LessonParticipant {
    if (this.#participant) return this.#participant;
    this.#participant = new LessonParticipant(this.handle.room.id, this.#replica, lesson, run);
    this.#participant.resume(this.#storedParticipant.load());
    return this.#participant;
  }

  #report(presenter: MemberId, report: LessonReport): void {
    const { id } = this.handle.room;
    const { isSecret } = this.handle.own;
    const { missing: missingPage } = this.#pages;
    const message = {
      type: 'lessonReport',
      version: this.#version,
      report,
      ...(missingPage && { missingPage }),
    } as const;
    if (presenter === id) return this.controller?.onReport(id, report);
    const { text, at } = this.#lastSent;
    const pauseMs = tickMs * Math.floor(text.length / reportCharactersPerTick);
    if (this.#tickedAt - at < pauseMs || !this.#isDue(message)) return;
    const sent =
      isSecret && report.replica ? this.handle.cipher.sealReport(presenter, report) : report;
    if (sent)
      this.handle.room.channel(lessonsActivity).send(presenter, { ...message, report: sent });
  }

  /** Updates the displayed state. Names are looked up on every call, because a facilitator can rename members. */
  #show(presenter: MemberId, view: LessonView | null): void {
    this.presenterName = this.nameOf(presenter);
    if (this.workshop && !view) {
      const past = withMentionsResolved(this.workshop.past, this.nameOf);
      if (!isSame(past, this.past)) this.past = past;
    }
    if (isSame(view, this.view)) return;
    // A person who arrives at the verdict has not done the lesson.
    const hasTakenPart = this.view?.id === view?.id && !this.view?.record;
    const finished = view?.record && hasTakenPart && lessonNamed(view.id);
    if (finished) completeLesson(finished);
    this.view = view;
  }

  #isDue(message: object): boolean {
    const text = JSON.stringify(message);
    if (text === this.#lastSent.text && this.#tickedAt - this.#lastSent.at < lessonRepeatMs)
      return false;
    this.#lastSent = { text, at: this.#tickedAt };
    return true;
  }
}
