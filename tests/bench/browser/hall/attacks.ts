/** What a script with many keys does to a hall. */
import type { HallGuestMessage } from '#runtime/hall/messages.ts';
import type { ScriptedRoomAddress } from '../../../runtime/hall/scripted-connection.ts';
import { HostileKey } from './hostile-key.ts';
import { pollUntil } from './questions.ts';

/** Each key acts once in a round. The server passes on two frames of a guest a second. In ms. */
const roundMs = 520;
/** The server lets about a hundred sockets of one address enter in a second. */
const replacedPerRound = 50;

interface Round {
  /** From 1. */
  readonly number: number;
  /** That of the open question. */
  readonly turn: number;
}

/** It changes the vote and the hand, and asks for the whole state. */
const statusIn = ({ number, turn }: Round): HallGuestMessage => ({
  type: 'status',
  state: 0,
  vote: { turn, answer: number % 2 },
  hand: number % 2 === 0 ? null : number,
  isWatching: false,
});

/** In the order in which they run. */
const attacks = {
  statuses: (key: HostileKey, round: Round) => key.send(statusIn(round)),
  /** Meanwhile, keys leave and new ones come. */
  churn: (key: HostileKey, round: Round) => key.send(statusIn(round)),
  pairing: (key: HostileKey) => key.send({ type: 'pair', code: 'K7PQ2X' }),
  excess(key: HostileKey, round: Round): void {
    for (let i = 0; i < 3; i++) key.send(statusIn(round));
  },
} as const;

export type AttackName = keyof typeof attacks;
export const attackNames = Object.keys(attacks) as AttackName[];

export class HostileScript {
  readonly #keys: HostileKey[] = [];
  #made = 0;
  readonly #room: ScriptedRoomAddress;

  constructor(room: ScriptedRoomAddress) {
    this.#room = room;
  }

  /** Resolves when the host has welcomed all of them. */
  async enter(count: number): Promise<void> {
    await this.#add(count);
    if (!(await pollUntil(() => this.#keys.every(({ isWelcomed }) => isWelcomed))))
      throw new Error('The host has not welcomed all hostile keys.');
  }

  /** Returns a function that ends the attack. @param turn that of the open question */
  attack(name: AttackName, turn: () => number): () => void {
    let number = 0;
    const timer = setInterval(() => {
      const round = { number: ++number, turn: turn() };
      for (const key of this.#keys) attacks[name](key, round);
      if (name !== 'churn') return;
      const leaving = this.#keys.splice(0, replacedPerRound);
      for (const key of leaving) key.leave();
      void this.#add(leaving.length);
    }, roundMs);
    return () => clearInterval(timer);
  }

  leave(): void {
    for (const key of this.#keys) key.leave();
  }

  /** The names differ only at their ends, so *People* takes them for one person's devices. */
  async #add(count: number): Promise<void> {
    for (let i = 0; i < count; i++) {
      const name = `A key of one script ${String(++this.#made).padStart(4, '0')}`;
      this.#keys.push(await HostileKey.enter(this.#room, name));
    }
  }
}
