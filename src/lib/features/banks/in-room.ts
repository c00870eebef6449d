/** One member's part in the banks of a lesson: a player's client, and Hill Bank in the presenter's tab. */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import type { ActivityChannel } from '#runtime/room/router.ts';
import { runClientProgram } from '#runtime/room/run-client-program.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { RoomHandle } from '#runtime/room/handle.ts';
import { banksActivity } from './activity.ts';
import { BankClient } from './device/bank-client.ts';
import type { HillBank } from './device/hill-bank.ts';
import type { BankAnswer, BankingMessage, BankRequest } from './device/messages.ts';
import { RoomTimeEstimator } from './device/room-time-estimator.ts';
import type { BankSwitches } from './program/ledger.ts';

/** The rate limit per player, so that nobody can overload the tab. A transfer needs about four requests. */
export const bankRequestsPerSecondMax = 15;
/** A player asks for the room's time this often, in ms. */
const timePauseMs = 1_000;
/** Only the newest requests, up to this number, are remembered; answers to older ones are ignored. */
const unansweredMax = 64;

/** The setup of the banks for one epoch. The member must already be in that epoch. */
export interface RoomBanksSetup {
  readonly epoch: number;
  readonly presenter: MemberId;
  /** The owner of each account. */
  readonly players: readonly MemberId[];
  readonly switches: BankSwitches;
  /** The simulated second bank. It runs only in the presenter's tab, and its state is lost if that tab reloads. */
  readonly hillBank: HillBank | null;
}

interface PendingRequest {
  readonly sentAt: number;
  readonly answer: ((result: Result) => void) | undefined;
}

export class RoomBanksDriver {
  /** This player's bank client; `null` if the member has no account, or does not know the room's time yet. */
  client: BankClient | null = null;
  readonly #room: RoomHandle;
  readonly #setup: RoomBanksSetup;
  readonly #channel: ActivityChannel<BankingMessage>;
  readonly #stopListening: () => void;
  /** Used in the presenter's tab: a rate limiter per account, and the local time at which the room's time was 0. */
  readonly #limiters: readonly RateLimiter[];
  readonly #openedAt: number;
  readonly #time = new RoomTimeEstimator();
  readonly #unanswered = new Map<number, PendingRequest>();
  #nextId: number;
  #timer: TimerHandle | null = null;

  constructor(room: RoomHandle, setup: RoomBanksSetup) {
    this.#room = room;
    this.#setup = setup;
    this.#channel = room.channel(banksActivity);
    this.#stopListening = this.#channel.listen((from, message) => this.#onMessage(from, message));
    this.#limiters = setup.players.map(() => new RateLimiter(1_000));
    this.#openedAt = this.#now;
    // Start at a random id, so that a late answer from before a reload matches no new request.
    this.#nextId = Math.floor(room.platform.random() * 2 ** 44);
    if (setup.players.includes(room.id)) this.#askForTime();
  }

  close(): void {
    this.#stopListening();
    if (this.#timer !== null) this.#room.clock.clear(this.#timer);
    this.client?.close();
  }

  get #now(): number {
    return this.#room.clock.now();
  }

  #askForTime(): void {
    this.#timer = this.#room.clock.setTimeout(() => this.#askForTime(), timePauseMs);
    this.#request(null);
  }

  #request(command: ProgramCommand | null, answer?: (result: Result) => void): void {
    const { presenter, epoch } = this.#setup;
    const id = this.#nextId++;
    this.#unanswered.set(id, { sentAt: this.#now, answer });
    this.#unanswered.delete(id - unansweredMax);
    this.#send(presenter, { type: 'bankRequest', epoch, id, command });
  }

  #send(to: MemberId, message: BankingMessage): void {
    if (to === this.#room.id) this.#onMessage(to, message);
    else this.#channel.send(to, message);
  }

  #onMessage(from: MemberId, message: BankingMessage): void {
    if (message.epoch !== this.#setup.epoch) return;
    if (message.type === 'bankRequest') this.#onRequest(from, message);
    else if (from === this.#setup.presenter) this.#onAnswer(message);
  }

  #onRequest(from: MemberId, { epoch, id, command }: BankRequest): void {
    const { hillBank, players } = this.#setup;
    const sender = players.indexOf(from);
    const costMs = 1_000 / bankRequestsPerSecondMax;
    if (!hillBank || !this.#limiters[sender]?.trySpend(costMs, this.#now)) return;
    const result = command && hillBank.execute(command, sender);
    const roomTime = Math.round(this.#now - this.#openedAt);
    this.#send(from, { type: 'bankAnswer', epoch, id, result, roomTime });
  }

  #onAnswer({ id, result, roomTime }: BankAnswer): void {
    const request = this.#unanswered.get(id);
    if (!request) return;
    this.#unanswered.delete(id);
    if (!request.answer) {
      this.#time.add(request.sentAt, roomTime, this.#now);
      this.client ??= this.#openClient();
    } else if (result) request.answer(result);
  }

  #openClient(): BankClient {
    const room = this.#room;
    const { players, switches } = this.#setup;
    return new BankClient({
      self: players.indexOf(room.id),
      switches,
      roomTime: () => {
        const { differenceMs = 0, errorMs = 0 } = this.#time.best ?? {};
        return { ms: Math.round(this.#now + differenceMs), errorMs };
      },
      run: (program, owner) => runClientProgram(room, program, owner),
      sendToOtherBank: (command, answer) => this.#request(command, answer),
    });
  }
}
