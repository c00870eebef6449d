/**
 * One member's side of lessons in a room. The room config names the presenter. That tab sends the state of
 * the workshop, and every tab reports on its own part. Both are whole states, not changes: so a latecomer, a reload and
 * another presenter need nothing else.
 */
import * as v from 'valibot';
import { lessonChannelOf } from '#features/workshop/activity.ts';
import type { Agenda } from '#features/workshop/lessons/agenda.ts';
import { lessonNamed, lessonOf } from '#features/workshop/lessons/content/index.ts';
import { replicaIdSchema } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { noProgress } from '#features/workshop/lessons/conductor.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonReplica } from '#features/workshop/lessons/replica.ts';
import {
  memorySchema,
  workshopSchema,
  type Best,
  type LessonMessage,
  type LessonRecord,
  type LessonReport,
  type LessonRun,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';
import { Participant } from '#features/workshop/lessons/participant.ts';
import { withKnownScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import { shownVerdict, type PublicView } from '#features/workshop/lessons/public-view.ts';
import { withNames } from '#features/workshop/lessons/run.ts';
import { areRolesSecret, withCard } from '#features/workshop/lessons/roles/secret-roles.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import type { TimerHandle } from '#runtime/tab/clock.ts';
import { noteFinished } from '#features/workshop/ui/learn/standing.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { WorkshopController, type FacilitatorScreen } from './conducting.ts';
import { LessonSeals } from './envelopes.ts';
import { readyAgenda } from '#features/workshop/ui/lessons/agendas/kept-agendas.ts';
import { Lead } from './lead.svelte.ts';
import { RoomVotes } from './room-votes.ts';
import { SharedAgenda } from './shared-agenda.ts';
import { tabReplica } from './tab-replica.ts';
import {
  earlierView,
  lessonView,
  ownPart,
  partWithNames,
  viewWithNames,
  type LessonActions,
  type LessonView,
  type NameOf,
} from '#features/workshop/ui/lessons/view.ts';

/** In ms: how often a tab ticks, and how often it repeats a message that has not changed. */
const tickMs = 200;
const repeatMs = 2_000;
/** Without lessons, only facilitators tick, and only so that a remote can start them. In ms. */
const idleTickMs = 1_000;
/** A member gets the whole workshop at most this often, in ms: a small report must not cause a large answer each time. */
const workshopPauseMs = 1_000;

const noWorkshop: Workshop = {
  run: null,
  cards: [],
  agenda: null,
  isScored: false,
  best: [],
  isByName: false,
  past: [],
};
const noReport: LessonReport = { turn: 0, replica: null, actedBy: null };

const hasItem = ({ run, earlier }: Workshop): boolean => Boolean(run?.item ?? earlier?.run.item);

/** A workshop, and the presenter that it comes from. */
const keptSchema = v.strictObject({ by: replicaIdSchema, workshop: workshopSchema });
interface Kept {
  readonly by: MemberId;
  readonly workshop: Workshop;
}

export class RoomLessons implements LessonActions {
  /** Whether the room shows lessons. */
  isOn = $state(false);
  /** As every member knows it; `null` until it has arrived. */
  workshop = $state.raw<Workshop | null>(null);
  /** The agenda that was started last; `null` for a guest. */
  agenda = $state.raw<Agenda | null>(null);
  view = $state.raw<LessonView | null>(null);
  /** The finished lessons, with names; up to date only while no lesson runs. */
  past = $state.raw<readonly LessonRecord[]>([]);
  /** `null` unless this member is a facilitator. */
  conducting = $state.raw<WorkshopController | null>(null);
  /** Whether this tab is the presenter, and the presenter's name. */
  isConductor = $state(false);
  conductorName = $state('');
  /** All that a facilitator does to the lessons goes through this. */
  readonly lead: Lead;
  readonly nameOf: NameOf;
  readonly #visit: RoomHandle;
  readonly #screen: FacilitatorScreen;
  readonly #replica: LessonReplica;
  readonly #envelopes: LessonSeals;
  readonly #votes: RoomVotes;
  readonly #shared: SharedAgenda;
  readonly #stop: () => void;
  #participant: Participant | null = null;
  #progress = noProgress;
  #version = 0;
  /** The last known workshop, at first from the disk; `null` while that is read, and after `close`. */
  #kept: Kept | null = null;
  #timer: TimerHandle | null = null;
  #tickedAt = 0;
  #said = { text: '', at: 0 };
  /** By member: when it last got the whole workshop as an answer. */
  readonly #answeredAt = new MemberMap<number>();

  constructor(visit: RoomHandle, screen: FacilitatorScreen, nameOf: NameOf) {
    const { session } = visit;
    const { seat } = session.options;
    this.#visit = visit;
    this.#screen = screen;
    this.nameOf = nameOf;
    this.#envelopes = new LessonSeals(session.options.platform, seat.identity, (member) =>
      session.relays.keyOf(member),
    );
    this.#votes = new RoomVotes(visit, this.#envelopes, (from, vote) =>
      this.conducting?.onVote(from, vote),
    );
    this.lead = new Lead(visit, this.#envelopes, () => this.#tick());
    this.#shared = new SharedAgenda(session, this.#envelopes);
    this.#replica = tabReplica(session, {
      noted: (event) => this.#participant?.note(event),
      wipe: () => void this.#wipe(),
      desk: () => screen.activities.printer.instance?.desk ?? null,
    });
    const stops = [
      session.listen(({ type }) => type === 'roomConfig' && this.#tick()),
      lessonChannelOf(session).listen((from, message) => this.#onMessage(from, message)),
    ];
    this.isOn = session.conductor !== null;
    const loaded = Promise.all([seat.get(this.#key), this.#votes.load()]).then(([kept]) => {
      const parsed = v.safeParse(keptSchema, kept.ok ? kept.value : null);
      this.#kept ??= parsed.success ? parsed.output : { by: session.id, workshop: noWorkshop };
      this.#tick();
    });
    this.#stop = () => {
      for (const stop of stops) stop();
      this.#votes.close();
      void loaded.then(() => (this.#kept = null));
    };
  }

  /** A guest runs a group, so a group shows no custom questions or sentences. */
  get isGroup(): boolean {
    return Boolean(this.#visit.group);
  }

  /** The finished lessons, with names, and with the scenes that this tab has seen. */
  get pastWithScenes(): readonly LessonRecord[] {
    return withNames(this.#kept?.workshop.past ?? [], this.nameOf);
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

  get #key(): string {
    return `synod-lessons/${this.#visit.code}/${this.#visit.session.id}`;
  }

  #onMessage(from: MemberId, message: LessonMessage): void {
    if (message.type === 'lessonReport' && this.isConductor) {
      const { report, version } = message;
      const opened = typeof report === 'string' ? this.#opened(from, report) : report;
      if (opened) this.conducting?.onReport(from, opened);
      if (version !== this.#version) this.#sendWorkshop(from);
    }
    if (message.type === 'lesson' && from === this.#visit.session.conductor) {
      this.#progress = message.progress;
      if (message.workshop && !(this.isGroup && hasItem(message.workshop))) {
        this.#follow(from, message.workshop);
        this.#adopt(message.workshop, message.version);
      }
      this.#tick();
    }
    if (message.type === 'lessonAgenda' && from === this.lead.owner) {
      const agenda = this.conducting && this.#envelopes.openAgenda(from, message.sealed);
      if (agenda) this.conducting?.followAgenda(agenda);
    }
    if ('sealed' in message) this.#votes.receive(from, message);
    this.lead.receive(from, message);
  }

  /** A facilitator stores it, so that it has the results also after the lessons and a reload. */
  #follow(by: MemberId, sent: Workshop): void {
    const workshop = withKnownScenes(sent, this.#kept?.workshop ?? noWorkshop);
    this.#kept = { by, workshop };
    if (!this.conducting) return;
    this.conducting.follow(workshop);
    const kept = { by, workshop: { ...workshop, agenda: this.conducting.workshop.agenda } };
    void this.#visit.session.options.seat.put(this.#key, kept as unknown as Json);
  }

  /** Only players seal their reports. */
  #opened(from: MemberId, sealed: string): LessonReport | null {
    const isPlayer = this.workshop?.run?.cast.some(({ id }) => id === from);
    return isPlayer ? this.#envelopes.openReport(from, sealed) : null;
  }

  #sendWorkshop(to: MemberId): void {
    const { options } = this.#visit.session;
    const now = options.clock.now();
    if (now - (this.#answeredAt.get(to) ?? -Infinity) < workshopPauseMs) return;
    this.#answeredAt.set(to, now);
    lessonChannelOf(this.#visit.session).send(to, this.#message(this.workshop));
    this.#votes.remind(to);
    this.#shared.remind(to);
  }

  #adopt(workshop: Workshop, version: number): void {
    if (workshop.run?.lesson !== this.workshop?.run?.lesson) this.#participant = null;
    this.workshop = workshop;
    this.#version = version;
  }

  #message(workshop: Workshop | null) {
    return { type: 'lesson', version: this.#version, workshop, progress: this.#progress } as const;
  }

  #tick(): void {
    const { session } = this.#visit;
    const { clock } = session.options;
    const { conductor } = session;
    if (this.#timer !== null) clock.clear(this.#timer);
    this.isOn = conductor !== null;
    this.isConductor = conductor === session.id;
    if (!this.#kept) return;
    if (session.roomConfig && !session.facilitators.includes(this.#kept.by)) {
      // A withdrawn deputy may have written anything. None of it stays on a screen, or keeps running.
      this.#kept = { by: session.founder, workshop: noWorkshop };
      this.conducting?.follow(noWorkshop);
      this.conducting?.followAgenda(null);
      this.#votes.counter.follow();
      this.lead.obeying?.forgetPages();
      this.#forget();
    }
    this.conducting = session.isFacilitator
      ? (this.conducting ??
        new WorkshopController(this.#visit, this.#screen, this.#envelopes, {
          workshop: this.#kept.workshop,
          counter: this.#votes.counter,
        }))
      : null;
    this.agenda = this.conducting?.workshop.agenda ?? null;
    if (conductor === null) return this.#idle();
    this.#timer = clock.setTimeout(() => this.#tick(), tickMs);
    // The time for which a tab has slept does not count.
    const ms = Math.min(repeatMs, clock.now() - this.#tickedAt);
    this.#tickedAt = clock.now();
    if (this.conducting && this.isConductor) this.#conduct(this.conducting, ms);
    const passedMs = session.freeze.frozen || this.workshop?.earlier ? 0 : ms;
    this.#takePart(conductor, passedMs);
    this.lead.tick(this.conducting);
    const { answered, voters } = this.#progress;
    const run = this.workshop?.run;
    if (run) this.lead.obeying?.note({ run, answered, voters }, passedMs);
  }

  #idle(): void {
    const { id, founder, facilitators, options } = this.#visit.session;
    this.#forget();
    // The room was started with an agenda. A clicker or a remote can begin it.
    const ready = id === founder && !this.agenda && !this.isGroup ? readyAgenda() : null;
    if (ready) this.conducting?.followAgenda(ready.agenda);
    this.agenda = this.conducting?.workshop.agenda ?? null;
    this.lead.tick(this.conducting);
    if (!this.conducting || facilitators.length === 1) return;
    this.#timer = options.clock.setTimeout(() => this.#tick(), idleTickMs);
    if (this.agenda && id === founder) this.#shared.share(this.agenda);
  }

  #forget(): void {
    this.workshop = null;
    this.view = null;
    this.#participant = null;
    this.#version = 0;
    this.#visit.session.setSecret(false);
    // A new bot does not have the room config yet, and shares the hall of its tab.
    if (this.#visit.session.isFacilitator) this.#visit.hall.show({ lesson: null, summary: null });
  }

  #conduct(conducting: WorkshopController, ms: number): void {
    const { options, id } = this.#visit.session;
    conducting.tick(ms);
    const { workshop, progress } = conducting;
    const isNew =
      workshop !== this.#kept?.workshop || !this.workshop || this.#hasMoreCards(conducting);
    this.#progress = progress;
    if (workshop.agenda) this.#shared.share(workshop.agenda);
    if (isNew) {
      // It has the true roles, so that the lesson can go on after a reload.
      this.#kept = { by: id, workshop };
      void options.seat.put(this.#key, this.#kept as unknown as Json);
      const now = options.clock.wallClock();
      this.#adopt(conducting.publicWorkshop(), now === this.#version ? now + 1 : now);
    }
    if (this.#isDue(this.#message(null)))
      lessonChannelOf(this.#visit.session).broadcast(this.#message(isNew ? this.workshop : null));
  }

  /** After a reload, the keys of the players arrive one by one. */
  #hasMoreCards(conducting: WorkshopController): boolean {
    const { run, cards } = this.workshop ?? noWorkshop;
    const areMissing = this.#visit.session.isSecret && cards.length < (run?.cast.length ?? 0);
    return areMissing && conducting.publicWorkshop().cards.length > cards.length;
  }

  #takePart(conductor: MemberId, ms: number): void {
    const { session } = this.#visit;
    const lesson = lessonOf(this.workshop?.run);
    const run = this.workshop?.run;
    const isSecret = lesson && run ? areRolesSecret(lesson, run) : false;
    session.setSecret(isSecret);
    const known = run && isSecret ? this.#withOwnCard(run) : run;
    const participant = lesson && known ? this.#participantIn(lesson, known) : null;
    if (known) participant?.follow(known, ms);
    this.#report(conductor, participant?.report ?? noReport);

    const best = this.workshop?.isScored ? this.workshop.best : null;
    const present =
      lesson && run
        ? viewWithNames(lessonView(lesson, run, this.#progress, best), this.nameOf)
        : null;
    this.#votes.tick(conductor, present);
    const { earlier } = this.workshop ?? noWorkshop;
    const shown = lessonOf(earlier?.run);
    const view =
      earlier && shown ? viewWithNames(earlierView(shown, earlier, best), this.nameOf) : present;
    const role =
      lesson && known && participant && session.presence.wantsSeat && !earlier
        ? ownPart(lesson, known, participant)
        : null;
    const own = view && role && partWithNames(role, this.#votes.answerIn(view), this.nameOf);
    this.#show(conductor, view && { ...view, own });
    if (session.isFacilitator) this.#showHall(view, best);
  }

  /** `view` is made from the public run, so the hall learns no more than a member without a role. */
  #showHall(view: PublicView | null, best: Best | null): void {
    const { hall, session } = this.#visit;
    const isLive = hall.isHost && !session.isSecret && !this.workshop?.earlier;
    const live = isLive && view && !view.scene && this.conducting?.liveScene;
    const lesson = live ? { ...view, scene: withNames(live, this.nameOf) } : view;
    const isOver = this.workshop?.run === null && !lesson;
    const verdicts = this.past.map(shownVerdict);
    hall.show({ lesson, summary: isOver ? { verdicts, best } : null });
  }

  /** `null` for a player who cannot read its card yet. */
  #withOwnCard(run: LessonRun): LessonRun | null {
    const { id } = this.#visit.session;
    if (run.epoch === 0 || !run.cast.some((one) => one.id === id)) return run;
    const card = this.workshop?.cards.find(({ holder }) => holder === id);
    const role = card && this.#kept && this.#envelopes.openCard(this.#kept.by, card.role);
    return role ? withCard(run, id, role) : null;
  }

  #participantIn(lesson: Lesson, run: LessonRun): Participant {
    if (this.#participant) return this.#participant;
    this.#participant = new Participant(this.#visit.session.id, this.#replica, lesson, run);
    const memory = v.safeParse(
      v.pipe(v.string(), v.parseJson(), memorySchema),
      this.#visit.session.options.platform.tabStorage.get(this.#key),
    );
    if (memory.success) this.#participant.remember(memory.output);
    return this.#participant;
  }

  #report(conductor: MemberId, report: LessonReport): void {
    const { id, isSecret } = this.#visit.session;
    const message = { type: 'lessonReport', version: this.#version, report } as const;
    if (conductor === id) return this.conducting?.onReport(id, report);
    if (!this.#isDue(message)) return;
    const sent =
      isSecret && report.replica ? this.#envelopes.sealReport(conductor, report) : report;
    if (sent) lessonChannelOf(this.#visit.session).send(conductor, { ...message, report: sent });
  }

  /** Names are looked up anew each time: the facilitator can change them. */
  #show(conductor: MemberId, view: LessonView | null): void {
    this.conductorName = this.nameOf(conductor);
    if (this.workshop && !view) {
      const past = withNames(this.workshop.past, this.nameOf);
      if (!isSame(past, this.past)) this.past = past;
    }
    if (isSame(view, this.view)) return;
    const finished = view?.record && !this.view?.record && lessonNamed(view.id);
    if (finished) noteFinished(finished);
    this.view = view;
    if (this.#participant)
      this.#visit.session.options.platform.tabStorage.set(
        this.#key,
        JSON.stringify(this.#participant.memory),
      );
  }

  #isDue(message: object): boolean {
    const text = JSON.stringify(message);
    if (text === this.#said.text && this.#tickedAt - this.#said.at < repeatMs) return false;
    this.#said = { text, at: this.#tickedAt };
    return true;
  }

  /**
   * A wipe takes the key with it, and what the founder has given to that key: a place in the big room, or a deputy's
   * rights. So neither a deputy nor the guest who runs a group can order it for such a key (T1).
   */
  async #wipe(): Promise<void> {
    const { session, bots, group } = this.#visit;
    const isPerson = session.options.seat.role !== 'bot';
    if (isPerson && (group || session.isFacilitator)) return;
    if (session.controls.onWipe) return session.controls.perform({ type: 'restartWiped' });
    await session.forensics.loseDisk();
    await bots.remove(session.id);
  }
}
