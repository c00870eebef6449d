/**
 * One member's side of lessons in a room. The facilitator's tab sends the state of the workshop, and every tab reports
 * on its own part. Both are whole states, not changes: so a latecomer, a reload and a new facilitator need nothing else.
 */
import * as v from 'valibot';
import { lessonNamed } from '#lessons/index.ts';
import type { Json } from '#protocols/contract/replica.ts';
import { noProgress } from '../../lesson/conductor.ts';
import { memorySchema, workshopSchema, type Report, type Workshop } from '../../lesson/messages.ts';
import type { Machine } from '../../lesson/machine.ts';
import { Participant } from '../../lesson/participant.ts';
import type { Visit } from '../../room/entry/room-entry.ts';
import type { SessionNews } from '../../room/session-news.ts';
import type { TimerHandle } from '../../tab/clock.ts';
import { tabNotes } from '../../tab/storage/site-data.ts';
import type { RoomScreen } from '../room-screen.svelte.ts';
import { Conducting } from './conducting.ts';
import { tabMachine } from './tab-machine.ts';
import { lessonView, ownPart, type LessonActions, type LessonView } from './view.ts';

/** In ms: how often a tab looks at its part, and how often it repeats a message that has not changed. */
const tickMs = 200;
const repeatMs = 2_000;

const noWorkshop: Workshop = { run: null, agenda: null, isScored: false, past: [] };
const noReport: Report = { turn: 0, replica: null, actedBy: null, seal: null, opened: [] };

export class RoomLessons implements LessonActions {
  /** Whether the room shows lessons. */
  isOn = $state(false);
  /** `null` until it has arrived. */
  workshop = $state.raw<Workshop | null>(null);
  view = $state.raw<LessonView | null>(null);
  /** `null` for a guest, and while another facilitator conducts a lesson. */
  conducting = $state.raw<Conducting | null>(null);
  /** Set by the page: wipes the disk of this tab's user. */
  onWipe: (() => void) | null = null;
  readonly #visit: Visit;
  readonly #screen: RoomScreen;
  readonly #machine: Machine;
  readonly #stop: () => void;
  #participant: Participant | null = null;
  #progress = noProgress;
  #version = 0;
  /** The last known workshop, at first from the disk; `null` while that is read, and after `close`. */
  #kept: Workshop | null = null;
  #timer: TimerHandle | null = null;
  #tickedAt = 0;
  #said = { text: '', at: 0 };

  constructor(visit: Visit, screen: RoomScreen) {
    this.#visit = visit;
    this.#screen = screen;
    this.#machine = tabMachine(screen, {
      noted: (note) => this.#participant?.note(note),
      wipe: () => void this.#wipe(),
    });
    const stop = visit.session.listen((news) => this.#take(news));
    this.isOn = visit.session.charter?.lessons ?? false;
    const loaded = visit.session.options.seat.get(this.#key).then((kept) => {
      this.#kept ??=
        kept.ok && v.is(workshopSchema, kept.value) ? (kept.value as Workshop) : noWorkshop;
      this.#tick();
    });
    this.#stop = () => (stop(), void loaded.then(() => (this.#kept = null)));
  }

  answer(answer: number): void {
    this.#participant?.answer(answer);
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

  #take(news: SessionNews): void {
    if (news.type === 'lessonReport' && this.conducting) {
      this.conducting.take(news.from, news.report);
      if (news.version !== this.#version)
        this.#visit.session.gossip.say(news.from, this.#message(this.workshop));
    }
    if (news.type === 'lesson') {
      this.#progress = news.progress;
      if (news.workshop) this.#adopt(news.workshop, news.version);
    }
    if (news.type === 'lesson' || news.type === 'charter') this.#tick();
  }

  #adopt(workshop: Workshop, version: number): void {
    const { run } = workshop;
    const lesson = lessonNamed(run?.lesson);
    if (run?.lesson !== this.workshop?.run?.lesson) {
      this.#participant =
        lesson && run ? new Participant(this.#visit.session.id, this.#machine, lesson, run) : null;
      const memory = v.safeParse(
        v.pipe(v.string(), v.parseJson(), memorySchema),
        tabNotes.get(this.#key),
      );
      if (memory.success) this.#participant?.remember(memory.output);
    }
    [this.workshop, this.#kept, this.#version] = [workshop, workshop, version];
  }

  #message(workshop: Workshop | null) {
    return { type: 'lesson', version: this.#version, workshop, progress: this.#progress } as const;
  }

  #tick(): void {
    const { session } = this.#visit;
    const { clock } = session.options;
    if (this.#timer !== null) clock.clear(this.#timer);
    this.isOn = session.charter?.lessons ?? false;
    if (!this.#kept) return;
    const mayConduct = this.isOn ? session.facilitator === session.id : session.isFacilitator;
    this.conducting = mayConduct
      ? (this.conducting ?? new Conducting(this.#visit, this.#screen, this.#kept))
      : null;
    if (!this.isOn) {
      [this.workshop, this.view, this.#participant, this.#version] = [null, null, null, 0];
      return;
    }
    this.#timer = clock.setTimeout(() => this.#tick(), tickMs);
    // The time for which a tab has slept does not count.
    const ms = Math.min(repeatMs, clock.now() - this.#tickedAt);
    this.#tickedAt = clock.now();
    if (this.conducting) this.#conduct(this.conducting, ms);
    this.#takePart(session.freeze.frozen ? 0 : ms);
  }

  #conduct(conducting: Conducting, ms: number): void {
    const { gossip, options } = this.#visit.session;
    conducting.tick(ms);
    const { workshop, progress } = conducting;
    const isNew = workshop !== this.workshop;
    this.#progress = progress;
    if (isNew) {
      this.#adopt(workshop, Math.max(Date.now(), this.#version + 1));
      void options.seat.put(this.#key, workshop as unknown as Json);
    }
    if (this.#isDue(this.#message(null))) gossip.tellAll(this.#message(isNew ? workshop : null));
  }

  #takePart(ms: number): void {
    const { gossip, facilitator, id } = this.#visit.session;
    const [run, participant] = [this.workshop?.run, this.#participant];
    const lesson = lessonNamed(run?.lesson);
    if (run) participant?.follow(run, ms);
    const message = {
      type: 'lessonReport',
      version: this.#version,
      report: participant?.report ?? noReport,
    } as const;
    if (this.conducting) this.conducting.take(id, message.report);
    else if (this.#isDue(message)) gossip.say(facilitator, message);
    const own =
      lesson && run && participant && gossip.wantsSeat ? ownPart(lesson, run, participant) : null;
    const view = lesson && run ? lessonView(lesson, run, this.#progress, own) : null;
    if (JSON.stringify(view) === JSON.stringify(this.view)) return;
    this.view = view;
    if (participant) tabNotes.set(this.#key, JSON.stringify(participant.memory));
  }

  #isDue(message: object): boolean {
    const text = JSON.stringify(message);
    if (text === this.#said.text && this.#tickedAt - this.#said.at < repeatMs) return false;
    this.#said = { text, at: this.#tickedAt };
    return true;
  }

  async #wipe(): Promise<void> {
    const { session, bots } = this.#visit;
    if (this.onWipe) return this.onWipe();
    await session.forensics.loseDisk();
    await bots.remove(session.id);
  }
}
