/** Scripted guests of a hall. Each has the product's own client and `HallGuest`, over a real socket. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { HallGuest, type HallGuestState } from '#runtime/hall/guest.ts';
import type { HallStore } from '#runtime/hall/connection.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { hallContentSchemas, type HallView } from '#features/workshop/lessons/public-view.ts';
import {
  openScriptedConnection,
  type ScriptedConnection,
  type ScriptedRoomAddress,
} from '../../../runtime/hall/scripted-connection.ts';

function memoryStore(): HallStore {
  const records = new Map<string, unknown>();
  return {
    get: (key) => Promise.resolve({ ok: true, value: records.get(key) }),
    put: (key, value) => Promise.resolve(records.set(key, value)),
  };
}

export class ScriptedGuest {
  /** When the host first answered it, in ms since 1970. */
  inAt: number | null = null;
  /** By the text of a question: when it first came, in ms since 1970. */
  readonly askedAt = new Map<string, number>();
  readonly #store = memoryStore();
  #guest: HallGuest<HallView> | null = null;
  readonly #room: ScriptedRoomAddress;
  readonly #scripted: ScriptedConnection;

  private constructor(room: ScriptedRoomAddress, scripted: ScriptedConnection) {
    this.#room = room;
    this.#scripted = scripted;
  }

  static async create(room: ScriptedRoomAddress, name: string): Promise<ScriptedGuest> {
    return new ScriptedGuest(room, await openScriptedConnection(name, room));
  }

  get id(): MemberId {
    return this.#scripted.identity.id;
  }

  /** `null` while it is away. */
  get state(): HallGuestState<HallView> | null {
    return this.#guest?.state ?? null;
  }

  get isVoteConfirmed(): boolean {
    const { state } = this;
    return state !== null && state.sent !== null && isSame(state.sent, state.own.vote);
  }

  /** Enters, or comes back as after a reload: with its key and its stored records. */
  enter(): void {
    const { connection, identity } = this.#scripted;
    const { code, founder } = this.#room;
    const { crypto } = browserThreadPlatform;
    const guest = new HallGuest({
      connection,
      identity,
      crypto,
      clock: new PlainClock(),
      schemas: hallContentSchemas,
      store: this.#store,
    });
    guest.onChange(() => this.#note(guest.state));
    this.#guest = guest;
    if (this.inAt === null) this.#scripted.enter();
    else connection.enter({ type: 'resume', code, founder });
  }

  /** As a tab that is closed. */
  leave(): void {
    this.#guest?.close();
    this.#guest = null;
    this.#scripted.connection.close();
  }

  /** Returns whether it has this question, and so has voted. */
  vote(text: string, answer: number): boolean {
    const question = this.state?.view.lesson?.question;
    if (question?.text !== text) return false;
    this.#guest?.vote({ turn: question.turn, answer });
    return true;
  }

  #note({ isHostReachable, name, view }: HallGuestState<HallView>): void {
    if (isHostReachable && name !== '') this.inAt ??= Date.now();
    const text = view.lesson?.question?.text;
    if (text !== undefined && !this.askedAt.has(text)) this.askedAt.set(text, Date.now());
  }
}
