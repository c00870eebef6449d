/**
 * Lets a facilitator control lessons from any device, by sending commands to the presenter's tab and receiving its
 * status. Until there is a presenter, the founder's tab executes commands. So a phone can start a lesson whose bots run
 * on the wall's computer.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  commandRefusalLabels,
  type CommandRefusal,
  type PresenterStatus,
  type LecturerCommand,
  type VersionedCommand,
  type WorkshopOptions,
} from '#features/workshop/lessons/runner/commands.ts';
import type { LessonMessage } from '#features/workshop/lessons/messages.ts';
import { lessonsActivity } from '#features/workshop/activity.ts';
import { PeerRequests } from '#runtime/room/peer-requests.ts';
import type { FacilitatorScreen, WorkshopController } from './workshop-controller.ts';
import { LessonCommandHandler } from './lesson-command-handler.ts';
import type { WorkshopRoom } from './workshop-room.ts';

/** In ms: the interval for resending the status, and the timeout for both the status and a command. */
const repeatMs = 1_000;
const lostMs = 5_000;

export class LessonControls {
  /** The presenter's latest status; `null` for a guest, and until the first one arrives. */
  status = $state.raw<PresenterStatus | null>(null);
  /** The options with which the next lesson would start. */
  options = $state.raw<WorkshopOptions>({ isScored: false, isByName: false });
  isConnected = $state(false);
  /** Whether the tab of `owner` has left the room, as far as this one can tell. */
  isOwnerGone = $state(false);
  /** Why the last button press was ignored. Each ignored press creates a new object. */
  ignored = $state.raw<{ readonly why: string } | null>(null);
  readonly #handle: WorkshopRoom;
  readonly #seatChoice: FacilitatorScreen['seatChoice'];
  readonly #changed: () => void;
  readonly #answers: PeerRequests<number, { readonly refusal: CommandRefusal | null }>;
  #own: {
    readonly controller: WorkshopController;
    readonly commandHandler: LessonCommandHandler;
  } | null = null;
  #receivedAt = -Infinity;
  #sentAt = -Infinity;
  #announcedAt = -Infinity;
  #lastId: number;

  /** @param changed a callback that refreshes the screen after the workshop's state has changed */
  constructor(
    handle: WorkshopRoom,
    seatChoice: FacilitatorScreen['seatChoice'],
    changed: () => void,
  ) {
    const { clock } = handle.room;
    this.#handle = handle;
    this.#seatChoice = seatChoice;
    this.#changed = changed;
    this.#answers = new PeerRequests(clock);
    this.#lastId = clock.wallClock();
  }

  /** The facilitator whose tab executes commands: the presenter, or else the founder. */
  get owner(): MemberId {
    const { presenter, founder } = this.#handle.room;
    return presenter ?? founder;
  }

  /** The handler of commands. It exists only in a facilitator's tab. */
  get commandHandler(): LessonCommandHandler | undefined {
    return this.#own?.commandHandler;
  }

  /** Whether this device shows the remote instead of the lesson. */
  get isRemote(): boolean {
    return this.#seatChoice.isRemote;
  }

  /**
   * Executes `command` here or sends it to `owner`, and resolves to whether it was executed. If not, `ignored` says
   * why. A `start` in this tab resolves only when the start is complete.
   */
  async dispatch(command: LecturerCommand): Promise<boolean> {
    const refusal = await (this.#isForOwnTab(command)
      ? this.#execute(command)
      : this.#send(command));
    this.ignore(refusal);
    return refusal === null;
  }

  /** Shows why a button press was ignored; `null` clears the message. */
  ignore(refusal: CommandRefusal | null): void {
    this.ignored = refusal && { why: commandRefusalLabels[refusal] };
  }

  /** @param controller `null` unless this member is a facilitator */
  tick(controller: WorkshopController | null): void {
    const { id, facilitators, members, clock } = this.#handle.room;
    if (controller !== (this.#own?.controller ?? null))
      this.#own = controller && {
        controller,
        commandHandler: new LessonCommandHandler(this.#handle, controller),
      };
    if (!this.#own) {
      this.status = null;
      return;
    }
    this.#showOptions(this.#own.controller);
    const now = clock.now();
    const isOwner = this.owner === id;
    this.isConnected = isOwner || now - this.#receivedAt < lostMs;
    this.isOwnerGone = !this.isConnected && !this.#handle.isFacilitatorHere(this.owner);
    if (this.isRemote) this.#announceRemote(now);
    if (!isOwner) return;
    const { status } = this.#own.commandHandler;
    const isNew = !isSame(status, this.status);
    if (isNew) this.status = status;
    if (!isNew && now - this.#sentAt < repeatMs) return;
    this.#sentAt = now;
    for (const { id: member } of members.present())
      if (member !== id && facilitators.includes(member))
        this.#handle.room.channel(lessonsActivity).send(member, { type: 'lessonStatus', status });
  }

  /** Handles a status, a command or a reply. The guard has checked that these come from a facilitator. */
  receive(from: MemberId, message: LessonMessage): void {
    const { clock } = this.#handle.room;
    if (message.type === 'lessonStatus' && from === this.owner && this.#own) {
      this.#receivedAt = clock.now();
      this.isConnected = true;
      this.isOwnerGone = false;
      if (!isSame(message.status, this.status)) this.status = message.status;
      this.#own.commandHandler.follow(message.status);
      this.#showOptions(this.#own.controller);
      this.#followHall(from, message.status);
    }
    if (message.type === 'lessonReply') this.#answers.answer(message.id, message);
    if (message.type !== 'lessonCommand') return;
    const sent = this.#own && this.#handle.cipher.openCommand(from, message.command);
    if (!sent) return;
    const refusal = this.owner === this.#handle.room.id ? this.#executeNow(sent) : 'elsewhere';
    this.#handle.room.channel(lessonsActivity).send(from, {
      type: 'lessonReply',
      id: message.id,
      refusal,
    });
  }

  #showOptions({ options }: WorkshopController): void {
    if (!isSame(options, this.options)) this.options = options;
  }

  /** Tells the founder's tab that a remote exists, so that it becomes a wall. Repeated, as that tab may be reloading. */
  #announceRemote(now: number): void {
    const { room } = this.#handle;
    if (room.id === room.founder || now - this.#announcedAt < lostMs) return;
    this.#announcedAt = now;
    room.channel(lessonsActivity).send(room.founder, { type: 'lessonRemote' });
  }

  /**
   * Copies raised hands and guests' writes from the status of the hall's host, so that the panel *People* works on a
   * remote too. Guests of the hall talk only with the host.
   */
  #followHall(host: MemberId, { firstHands, written }: PresenterStatus): void {
    const { hall, moderation } = this.#handle;
    if (!hall.isHost) hall.followHands(firstHands);
    for (const one of written) moderation.writers.onProxiedWrite(one, host);
  }

  /**
   * Whether this tab executes the command itself. A facilitator who starts a lesson becomes the presenter, unless the
   * device is a remote and the tab that it controls is still present.
   */
  #isForOwnTab({ type }: LecturerCommand): boolean {
    if (this.owner === this.#handle.room.id) return true;
    if (type === 'setOption') return this.isOwnerGone;
    if (this.isRemote) return type === 'start' && this.isOwnerGone;
    return type === 'start' || type === 'leave';
  }

  async #execute(command: LecturerCommand): Promise<CommandRefusal | null> {
    if (!this.#own) return 'elsewhere';
    const { commandHandler, controller } = this.#own;
    const shown = this.owner === this.#handle.room.id ? this.status : null;
    const refusal = this.#executeNow({
      version: (shown ?? commandHandler.status).version,
      command,
    });
    if (refusal === null && command.type === 'start') await controller.finished;
    return refusal;
  }

  #executeNow(sent: VersionedCommand): CommandRefusal | null {
    if (!this.#own) return 'elsewhere';
    const refusal = this.#own.commandHandler.execute(sent);
    this.#changed();
    void this.#own.controller.finished.then(this.#changed);
    return refusal;
  }

  async #send(command: LecturerCommand): Promise<CommandRefusal | null> {
    const { status, owner } = this;
    const sealed =
      status &&
      this.isConnected &&
      this.#handle.cipher.sealCommand(owner, { version: status.version, command });
    if (!sealed) return 'silent';
    const id = ++this.#lastId;
    const message = { type: 'lessonCommand', id, command: sealed } as const;
    const send = (): void => this.#handle.room.channel(lessonsActivity).send(owner, message);
    const answer = await this.#answers.ask(id, { send, waitMs: lostMs });
    return answer ? answer.refusal : 'silent';
  }
}
