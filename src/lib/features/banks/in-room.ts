/** One tab's part in two banks: the hub, a phone, or only a screen. `features/banks/simulation` does the same alone. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { banksActivity } from './activity.ts';
import { bankRulesAt } from './program/rules.ts';
import { bankOf } from './program/account-encoding.ts';
import { initialBanksBoard } from './device/status-board.ts';
import { banksReportTimeoutMs, banksTickMs, type BankingDevice } from './device/device.ts';
import { BanksHub, type BanksHubStorage } from './device/hub.ts';
import { type BankingMessage, type BanksConfig, type BanksStatusBoard } from './device/messages.ts';
import { BankPhone, type BankPhoneDevice } from './device/phone.ts';
import type { TimerHandle } from '#runtime/tab/clock.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { runClientProgram } from '#runtime/room/run-client-program.ts';
import type { ActivityChannel } from '#runtime/room/router.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

const storedEpochsSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.strictObject({
    startedAt: v.number(),
    ledger: v.number(),
    epochs: v.array(v.strictTuple([v.number(), v.number()])),
  }),
);

function storageOf(tabStorage: KeyValueStorage, { tab, startedAt }: BanksConfig): BanksHubStorage {
  const key = `synod-banks/${tab}`;
  return {
    stored(ledger) {
      const parsed = v.safeParse(storedEpochsSchema, tabStorage.get(key));
      if (!parsed.success || parsed.output.startedAt !== startedAt) return [];
      return parsed.output.ledger === ledger ? parsed.output.epochs : [];
    },
    save: (ledger, epochs) =>
      void tabStorage.set(key, JSON.stringify({ startedAt, ledger, epochs })),
  };
}

/** It follows all configs with one hub and one start. All its messages travel in the big room. */
export class RoomBanksDriver {
  /** The hub's newest. */
  board: BanksStatusBoard;
  /** `null` in a tab without an account. */
  readonly phone: BankPhone | null = null;
  readonly #hub: BanksHub | null = null;
  readonly #home: RoomSession;
  /** In a group, the session of its room; otherwise {@link #home}. */
  readonly #session: RoomSession;
  readonly #channel: ActivityChannel<BankingMessage>;
  readonly #onChange: () => void;
  readonly #stop: readonly (() => void)[];
  #config: BanksConfig;
  #timer: TimerHandle;
  #receivedAt: number;
  /** As the own replica sees it, or without one the last that was reported. */
  #leader: MemberId | null = null;

  /** @param onChange called a few times a second */
  constructor({ session, home, group }: RoomHandle, config: BanksConfig, onChange: () => void) {
    this.#session = session;
    this.#home = home?.session ?? session;
    this.#channel = this.#home.router.channel(banksActivity);
    this.#config = config;
    this.#onChange = onChange;
    this.board = initialBanksBoard(config.people.length);
    const { clock } = session.options;
    this.#receivedAt = clock.now();
    const self = config.people.indexOf(session.id);
    if (config.tab === session.id) this.#hub = this.#openHub();
    else if (self >= 0 && group?.number === bankOf(self) + 1) this.phone = this.#openPhone(self);
    this.#stop = [
      this.#channel.listen((from, message) => this.#onMessage(from, message)),
      session.listen((event) => this.#watchLeader(event)),
    ];
    this.#timer = clock.setTimeout(() => this.#tick(), 0);
  }

  get isHubSilent(): boolean {
    return this.#session.options.clock.now() - this.#receivedAt > banksReportTimeoutMs;
  }

  update(config: BanksConfig): void {
    if (config.game.ledger !== this.#config.game.ledger) {
      // A quick second press must still know who is here.
      const { clusters, votes, accounts: before } = this.board;
      const opening = initialBanksBoard(config.people.length);
      const accounts = opening.accounts.map((one, i) => ({ ...one, isHere: !!before[i]?.isHere }));
      this.board = { ...opening, clusters, votes, accounts };
    }
    this.#config = config;
    (this.#hub ?? this.phone)?.update(config.game);
  }

  close(): void {
    for (const stop of this.#stop) stop();
    this.#session.options.clock.clear(this.#timer);
    (this.#hub ?? this.phone)?.close();
  }

  #onMessage(from: MemberId, message: BankingMessage): void {
    const { tab, people, game } = this.#config;
    if (people.includes(from)) this.#hub?.onMessage(people.indexOf(from), message);
    if (from !== tab) return;
    this.phone?.onMessage(message);
    if (message.type !== 'bankBoard' || message.ledger !== game.ledger) return;
    this.board = message.board;
    this.#receivedAt = this.#session.options.clock.now();
  }

  #watchLeader(event: SessionEvent): void {
    const { id, run } = this.#session;
    if (event.type === 'steps' && (event.from === id || !run?.seated)) {
      this.#leader = event.batch.summary.leader as MemberId | null;
    } else if (
      event.type === 'machine' &&
      event.from === id &&
      event.report.condition !== 'running'
    ) {
      this.#leader = null;
    }
  }

  #tick(): void {
    this.#timer = this.#session.options.clock.setTimeout(() => this.#tick(), banksTickMs);
    (this.#hub ?? this.phone)?.tick();
    this.#onChange();
  }

  #device(): BankingDevice {
    const session = this.#session;
    return {
      accounts: this.#config.people.length,
      // Both banks start at the pace of the big room.
      rules: bankRulesAt(timingOf(this.#home.roomConfig?.profile ?? 'wifi')),
      now: () => session.options.clock.now(),
      random: session.options.platform.random,
      run: (program, owner) => runClientProgram(session, program, owner),
    };
  }

  /** The time of day is read once, so that the room's time goes on after a reload, and does not jump otherwise. */
  #openHub(): BanksHub {
    const { options, id } = this.#home;
    const { startedAt, people, game } = this.#config;
    const differenceMs = options.clock.wallClock() - startedAt - options.clock.now();
    return new BanksHub(
      {
        ...this.#device(),
        now: () => options.clock.now() + differenceMs,
        storage: storageOf(options.platform.tabStorage, this.#config),
        send: (account, message) => this.#channel.send(people[account] as MemberId, message),
        broadcast: (message) => {
          this.#channel.broadcast(message);
          this.#onMessage(id, message);
        },
      },
      game,
    );
  }

  #openPhone(self: number): BankPhone {
    const { tab, game } = this.#config;
    const send = (message: BankingMessage): void => this.#channel.send(tab as MemberId, message);
    return new BankPhone({ ...this.#device(), self, send, bank: () => this.#bank() }, game);
  }

  #bank(): ReturnType<BankPhoneDevice['bank']> {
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
