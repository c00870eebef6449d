/** One tab's part in two banks: the hub, a phone, or only a screen. `features/banks/simulation` does the same alone. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { banksActivity } from './activity.ts';
import { bankRules } from './program/rules.ts';
import { bankOf } from './program/texts.ts';
import { openingBoard } from './device/board.ts';
import { silentMs, lookMs, type BankingDevice } from './device/device.ts';
import { Hub, type HubDisk } from './device/hub.ts';
import { type BankingMessage, type BanksOrder, type Board } from './device/messages.ts';
import { Phone, type PhoneDevice } from './device/phone.ts';
import type { TimerHandle } from '#runtime/tab/clock.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { runProgram } from '#runtime/room/programs.ts';
import type { ActivityChannel } from '#runtime/room/router.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

const noteSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.strictObject({
    startedAt: v.number(),
    ledger: v.number(),
    epochs: v.array(v.strictTuple([v.number(), v.number()])),
  }),
);

function diskOf(tabStorage: KeyValueStorage, { tab, startedAt }: BanksOrder): HubDisk {
  const key = `synod-banks/${tab}`;
  return {
    kept(ledger) {
      const note = v.safeParse(noteSchema, tabStorage.get(key));
      if (!note.success || note.output.startedAt !== startedAt) return [];
      return note.output.ledger === ledger ? note.output.epochs : [];
    },
    keep: (ledger, epochs) =>
      void tabStorage.set(key, JSON.stringify({ startedAt, ledger, epochs })),
  };
}

/** It follows all configs with one hub and one start. All its messages travel in the big room. */
export class RoomBanking {
  /** The hub's newest. */
  board: Board;
  /** `null` in a tab without an account. */
  readonly phone: Phone | null = null;
  readonly #hub: Hub | null = null;
  readonly #home: RoomSession;
  /** In a group, the session of its room; otherwise {@link #home}. */
  readonly #session: RoomSession;
  readonly #channel: ActivityChannel<BankingMessage>;
  readonly #changed: () => void;
  readonly #stop: readonly (() => void)[];
  #order: BanksOrder;
  #timer: TimerHandle;
  #heardAt: number;
  /** As the own replica sees it, or without one the last that was reported. */
  #leader: MemberId | null = null;

  /** @param changed called a few times a second */
  constructor({ session, home, group }: RoomHandle, order: BanksOrder, changed: () => void) {
    this.#session = session;
    this.#home = home?.session ?? session;
    this.#channel = this.#home.router.channel(banksActivity);
    this.#order = order;
    this.#changed = changed;
    this.board = openingBoard(order.people.length);
    const { clock } = session.options;
    this.#heardAt = clock.now();
    const self = order.people.indexOf(session.id);
    if (order.tab === session.id) this.#hub = this.#openHub();
    else if (self >= 0 && group?.number === bankOf(self) + 1) this.phone = this.#openPhone(self);
    this.#stop = [
      this.#channel.listen((from, message) => this.#onMessage(from, message)),
      session.listen((news) => this.#watchLeader(news)),
    ];
    this.#timer = clock.setTimeout(() => this.#tick(), 0);
  }

  get isHubSilent(): boolean {
    return this.#session.options.clock.now() - this.#heardAt > silentMs;
  }

  follow(order: BanksOrder): void {
    if (order.game.ledger !== this.#order.game.ledger) {
      // A quick second press must still know who is here.
      const { clusters, votes, accounts: before } = this.board;
      const opening = openingBoard(order.people.length);
      const accounts = opening.accounts.map((one, i) => ({ ...one, isHere: !!before[i]?.isHere }));
      this.board = { ...opening, clusters, votes, accounts };
    }
    this.#order = order;
    (this.#hub ?? this.phone)?.follow(order.game);
  }

  close(): void {
    for (const stop of this.#stop) stop();
    this.#session.options.clock.clear(this.#timer);
    (this.#hub ?? this.phone)?.close();
  }

  #onMessage(from: MemberId, message: BankingMessage): void {
    const { tab, people, game } = this.#order;
    if (people.includes(from)) this.#hub?.onMessage(people.indexOf(from), message);
    if (from !== tab) return;
    this.phone?.onMessage(message);
    if (message.type !== 'bankBoard' || message.ledger !== game.ledger) return;
    this.board = message.board;
    this.#heardAt = this.#session.options.clock.now();
  }

  #watchLeader(news: SessionEvent): void {
    const { id, run } = this.#session;
    if (news.type === 'steps' && (news.from === id || !run?.seated)) {
      this.#leader = news.batch.summary.leader as MemberId | null;
    } else if (news.type === 'machine' && news.from === id && news.report.condition !== 'running') {
      this.#leader = null;
    }
  }

  #tick(): void {
    this.#timer = this.#session.options.clock.setTimeout(() => this.#tick(), lookMs);
    (this.#hub ?? this.phone)?.tick();
    this.#changed();
  }

  #device(): BankingDevice {
    const session = this.#session;
    return {
      accounts: this.#order.people.length,
      rules: bankRules,
      now: () => session.options.clock.now(),
      random: session.options.platform.random,
      run: (program, owner) => runProgram(session, program, owner),
    };
  }

  /** The time of day is read once, so that the room's time goes on after a reload, and does not jump otherwise. */
  #openHub(): Hub {
    const { options, id } = this.#home;
    const { startedAt, people, game } = this.#order;
    const differenceMs = options.clock.wallClock() - startedAt - options.clock.now();
    return new Hub(
      {
        ...this.#device(),
        now: () => options.clock.now() + differenceMs,
        disk: diskOf(options.platform.tabStorage, this.#order),
        say: (account, message) => this.#channel.send(people[account] as MemberId, message),
        broadcast: (message) => {
          this.#channel.broadcast(message);
          this.#onMessage(id, message);
        },
      },
      game,
    );
  }

  #openPhone(self: number): Phone {
    const { tab, game } = this.#order;
    const say = (message: BankingMessage): void => this.#channel.send(tab as MemberId, message);
    return new Phone({ ...this.#device(), self, say, bank: () => this.#bank() }, game);
  }

  #bank(): ReturnType<PhoneDevice['bank']> {
    const { run } = this.#session;
    if (!run) return null;
    const { protocol, epoch, carried } = run.genesis;
    const { voters } = run.membership;
    const leader = voters.findIndex((id) => id === this.#leader);
    return {
      cluster: { protocol, seats: voters.length, leader: leader < 0 ? null : leader },
      epoch: { number: epoch, isCarried: carried !== null },
    };
  }
}
