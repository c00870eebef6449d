/**
 * Lets a facilitator lead lessons from any device: it receives the presenter's status, and sends commands to that tab.
 * Before the lessons, the founder's tab executes commands. So a phone can start them, and the bots run on the wall.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  commandRefusals,
  type CommandRefusal,
  type Desk,
  type LecturerCommand,
  type SentCommand,
} from '#features/workshop/lessons/commands.ts';
import type { LessonMessage } from '#features/workshop/lessons/messages.ts';
import { lessonChannelOf } from '#features/workshop/activity.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { OpenQuestions } from '#runtime/room/questions.ts';
import type { WorkshopController } from './conducting.ts';
import type { LessonSeals } from './envelopes.ts';
import { LessonCommandHandler } from './obeying.ts';

/** In ms: the status is resent this often, and counts as lost after this long. A command times out then too. */
const repeatMs = 1_000;
const lostMs = 5_000;

/** Has the id of the seat that this browser uses as a remote. */
const remoteNote = 'synod-remote';

export class Lead {
  /** The last one that came; `null` for a guest, and before the first. */
  desk = $state.raw<Desk | null>(null);
  isConnected = $state(false);
  /** Whether the tab of `owner` has left the room, as far as this one can tell. */
  isOwnerGone = $state(false);
  /** Whether this device shows the remote instead of the lesson. */
  isRemote = $state(false);
  /** Why the last press did nothing. Each press makes a new object. */
  ignored = $state.raw<{ readonly why: string } | null>(null);
  readonly #visit: RoomHandle;
  readonly #envelopes: LessonSeals;
  readonly #changed: () => void;
  readonly #answers: OpenQuestions<number, { readonly refusal: CommandRefusal | null }>;
  #own: { readonly conducting: WorkshopController; readonly obeying: LessonCommandHandler } | null =
    null;
  #heardAt = -Infinity;
  #toldAt = -Infinity;
  #lastId: number;

  /** @param changed shows a change of the workshop at once */
  constructor(visit: RoomHandle, envelopes: LessonSeals, changed: () => void) {
    const { id, options } = visit.session;
    this.#visit = visit;
    this.#envelopes = envelopes;
    this.#changed = changed;
    this.#answers = new OpenQuestions(options.clock);
    this.#lastId = options.clock.wallClock();
    this.isRemote = options.platform.browserStorage.get(remoteNote) === id;
  }

  /** The facilitator whose tab executes commands: the presenter, or else the founder. */
  get owner(): MemberId {
    const { conductor, founder } = this.#visit.session;
    return conductor ?? founder;
  }

  /** Only in a facilitator's tab. */
  get obeying(): LessonCommandHandler | undefined {
    return this.#own?.obeying;
  }

  /** A remote takes no seat, no role and no vote. */
  beRemote(isRemote: boolean): void {
    const { session } = this.#visit;
    const { browserStorage } = session.options.platform;
    this.isRemote = isRemote;
    if (isRemote) browserStorage.set(remoteNote, session.id);
    else browserStorage.drop(remoteNote);
    if (isRemote) session.setWantsSeat(false);
  }

  /** Resolves to whether it was executed. If not, `ignored` says why. A start in this tab resolves when it is done. */
  async give(command: LecturerCommand): Promise<boolean> {
    const refusal = await (this.#isForOwnTab(command) ? this.#obey(command) : this.#send(command));
    this.ignore(refusal);
    return refusal === null;
  }

  /** Says why a press did nothing; `null` takes that away. */
  ignore(refusal: CommandRefusal | null): void {
    this.ignored = refusal && { why: commandRefusals[refusal] };
  }

  /** @param conducting `null` unless this member is a facilitator */
  tick(conducting: WorkshopController | null): void {
    const { id, facilitators, attendance, members, options } = this.#visit.session;
    if (conducting !== (this.#own?.conducting ?? null))
      this.#own = conducting && {
        conducting,
        obeying: new LessonCommandHandler(this.#visit, conducting),
      };
    if (!this.#own) {
      this.desk = null;
      return;
    }
    const now = options.clock.now();
    const isOwner = this.owner === id;
    this.isConnected = isOwner || now - this.#heardAt < lostMs;
    this.isOwnerGone = !this.isConnected && !attendance.isHere(this.owner);
    if (!isOwner) return;
    const { desk } = this.#own.obeying;
    const isNew = !isSame(desk, this.desk);
    if (isNew) this.desk = desk;
    if (!isNew && now - this.#toldAt < repeatMs) return;
    this.#toldAt = now;
    for (const { id: member } of members.present())
      if (member !== id && facilitators.includes(member))
        lessonChannelOf(this.#visit.session).send(member, { type: 'lessonDesk', desk });
  }

  /** The guard has checked that a facilitator sent it. */
  receive(from: MemberId, message: LessonMessage): void {
    const { options } = this.#visit.session;
    if (message.type === 'lessonDesk' && from === this.owner && this.#own) {
      this.#heardAt = options.clock.now();
      this.isConnected = true;
      this.isOwnerGone = false;
      if (!isSame(message.desk, this.desk)) this.desk = message.desk;
      this.#own.obeying.follow(message.desk);
      this.#followHall(from, message.desk);
    }
    if (message.type === 'lessonObeyed') this.#answers.answer(message.id, message);
    if (message.type !== 'lessonCommand') return;
    const sent = this.#own && this.#envelopes.openCommand(from, message.command);
    if (!sent) return;
    const refusal = this.owner === this.#visit.session.id ? this.#obeyNow(sent) : 'elsewhere';
    lessonChannelOf(this.#visit.session).send(from, {
      type: 'lessonObeyed',
      id: message.id,
      refusal,
    });
  }

  /** Guests of the hall talk only with its host. With the host's status, *People* works on a remote as it does there. */
  #followHall(host: MemberId, { firstHands, written }: Desk): void {
    const { hall, session } = this.#visit;
    if (!hall.isHost) hall.followHands(firstHands);
    for (const one of written) session.moderation.writers.hearPassedOn(one, host);
  }

  /** A facilitator who starts a lesson becomes the presenter, unless the device is a remote of a tab that is here. */
  #isForOwnTab({ type }: LecturerCommand): boolean {
    if (this.owner === this.#visit.session.id) return true;
    if (this.isRemote) return type === 'start' && this.isOwnerGone;
    return type === 'start' || type === 'leave';
  }

  async #obey(command: LecturerCommand): Promise<CommandRefusal | null> {
    if (!this.#own) return 'elsewhere';
    const { obeying, conducting } = this.#own;
    const shown = this.owner === this.#visit.session.id ? this.desk : null;
    const refusal = this.#obeyNow({ seen: (shown ?? obeying.desk).seen, command });
    if (refusal === null && command.type === 'start') await conducting.finished;
    return refusal;
  }

  #obeyNow(sent: SentCommand): CommandRefusal | null {
    if (!this.#own) return 'elsewhere';
    const refusal = this.#own.obeying.obey(sent);
    this.#changed();
    void this.#own.conducting.finished.then(this.#changed);
    return refusal;
  }

  async #send(command: LecturerCommand): Promise<CommandRefusal | null> {
    const { desk, owner } = this;
    const sealed =
      desk && this.isConnected && this.#envelopes.sealCommand(owner, { seen: desk.seen, command });
    if (!sealed) return 'silent';
    const id = ++this.#lastId;
    const message = { type: 'lessonCommand', id, command: sealed } as const;
    const send = (): void => lessonChannelOf(this.#visit.session).send(owner, message);
    const answer = await this.#answers.ask(id, { send, waitMs: lostMs });
    return answer ? answer.refusal : 'silent';
  }
}
