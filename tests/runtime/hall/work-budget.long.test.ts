/** The hall's one budget, under a manual clock: first alone with a thousand keys, then in a host. */
import { describe, expect, test } from 'vitest';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { HallWorkBudget, hallWorkRate } from '#runtime/hall/work-budget.ts';
import { SeededRandom } from '../../stress/random.ts';
import { present } from '../../setup/present.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { HallAttacker } from './attacker.ts';
import { harnessRoomCode, HallHarness } from './hall-harness.ts';

/** A frame and its answer. */
const turnCost = 2;

class Guest {
  turnsWanted = 0;
  servedAt = -Infinity;
  readonly place: number;

  constructor(place: number) {
    this.place = place;
  }

  get hasWork(): boolean {
    return this.turnsWanted > 0;
  }
}

class Crowd {
  readonly clock = new ManualClock();
  spent = 0;
  readonly #budget = new HallWorkBudget<Guest>(this.clock, (guest) => {
    guest.turnsWanted--;
    guest.servedAt = this.clock.now();
    this.spent += turnCost;
    return turnCost;
  });

  ask(guests: readonly Guest[], turns: number): void {
    for (const guest of guests) {
      guest.turnsWanted += turns;
      this.#budget.request(guest);
    }
  }

  /** The ms until each of `guests` has had one turn; `Infinity` after a minute. */
  msToServe(guests: readonly Guest[]): number {
    const startedAt = this.clock.now();
    this.ask(guests, 1);
    while (guests.some(({ hasWork }) => hasWork)) {
      if (this.clock.now() - startedAt > 60_000) return Infinity;
      this.clock.advance(50);
    }
    return Math.max(...guests.map(({ servedAt }) => servedAt)) - startedAt;
  }
}

const guestsAt = (length: number, placeOf: (i: number) => number): Guest[] =>
  Array.from({ length }, (_, i) => new Guest(placeOf(i)));

describe('the budget', () => {
  test('a full hall of honest guests votes within a second', () => {
    const guests = guestsAt(signalingLimits.hallGuestsMax, (i) => i);
    expect(new Crowd().msToServe(guests)).toBeLessThanOrEqual(1_000);
  });

  // In the first seconds, the keys still have the bursts of their quotas.
  test.each([
    { keys: 'after', afterMs: 2_000, mostMs: 1_600, student: (i: number) => i },
    { keys: 'after', afterMs: 30_000, mostMs: 1_600, student: (i: number) => i },
    { keys: 'among', afterMs: 2_000, mostMs: 8_000, student: (i: number) => 300 + 4 * i },
    { keys: 'before', afterMs: 2_000, mostMs: 8_000, student: (i: number) => 1_500 + i },
    { keys: 'before', afterMs: 30_000, mostMs: 8_000, student: (i: number) => 1_500 + i },
  ])(
    '[T5] 1,200 keys came $keys 300 students, and have flooded for $afterMs ms: all votes are in after $mostMs ms',
    ({ afterMs, mostMs, student }) => {
      const crowd = new Crowd();
      const startedAt = crowd.clock.now();
      crowd.ask(
        guestsAt(1_200, (i) => 300 + i),
        Infinity,
      );
      crowd.clock.advance(afterMs);
      expect(crowd.msToServe(guestsAt(300, student))).toBeLessThanOrEqual(mostMs);
      const seconds = (crowd.clock.now() - startedAt) / 1_000;
      const allowed = hallWorkRate.burst + seconds * hallWorkRate.perSecond;
      expect(crowd.spent).toBeLessThanOrEqual(allowed + turnCost);
    },
  );

  test('a guest who has used up its quota is served while new keys keep coming', () => {
    const crowd = new Crowd();
    const nervous = new Guest(0);
    crowd.ask([nervous], 20);
    for (let second = 0; second < 30; second++) {
      crowd.ask(
        guestsAt(100, (i) => 1 + 100 * second + i),
        5,
      );
      crowd.clock.advance(1_000);
    }
    expect(nervous.turnsWanted).toBe(0);
  });
});

describe('a host', () => {
  async function hallWithEve() {
    const harness = new HallHarness();
    await harness.signNextPolicy();
    const host = await harness.host();
    const socket = harness.socket('Eve');
    const room = { code: harnessRoomCode, host: host.id };
    const eve = new HallAttacker(socket, room, new SeededRandom(1));
    // The host begins with its next tick.
    await harness.pass(250);
    await eve.send('hello');
    await harness.until(() => eve.answers > 0);
    const vote = (answer: number) =>
      eve.sendJson({
        type: 'status',
        state: 1,
        vote: { turn: 1, answer },
        hand: null,
        isWatching: false,
      });
    const answers = () =>
      host.events.flatMap((one) => (one.type === 'vote' ? one.vote.answer : []));
    return { harness, host, id: socket.identity.id, vote, answers };
  }

  test('opens three of the frames that wait, and the newest is among them', async () => {
    const { harness, vote, answers } = await hallWithEve();
    for (const answer of [0, 1, 2, 3, 4, 5]) vote(answer);
    await harness.pass(1_000);
    expect(answers()).toEqual([0, 1, 5]);
  });

  test('counts a vote whose guest has left while it waited', async () => {
    const { harness, host, id, vote, answers } = await hallWithEve();
    harness.socket('Ana');
    vote(1);
    await Promise.resolve();
    harness.emit(host.id, { type: 'hall', came: [], left: [id] });
    await harness.pass(1_000);
    expect([answers(), host.hall.mayVote(id)]).toEqual([[1], true]);
  });

  test('gives screens few new lists of a large hall, however often keys come and go', async () => {
    const { harness, host } = await hallWithEve();
    const keys = Array.from({ length: 1_000 }, (_, i) => harness.bareKey(`Key ${i}`));
    harness.emit(host.id, { type: 'hall', came: keys, left: [] });
    const lists = new Set<unknown>();
    for (const key of keys.slice(0, 300)) {
      harness.emit(host.id, { type: 'hall', came: [], left: [key.id] });
      harness.clock.advance(10);
      lists.add(host.hall.listed).add(host.hall.named);
    }
    expect(lists.size).toBeLessThanOrEqual(4);
    harness.clock.advance(3_000);
    expect(host.hall.named).toHaveLength(701);
  });

  test('knows after a reload who came earlier, in whatever order the server names them', async () => {
    const harness = new HallHarness();
    await harness.signNextPolicy();
    const host = await harness.host();
    for (const name of ['Ana', 'Ben']) {
      const guest = harness.guest(name);
      await harness.until(() => guest.state.name === name);
    }
    await harness.pass(3_000);
    host.hall.close();
    const ben = present(host.hall.guests[1]).id;
    const again = await harness.host(undefined, undefined, [ben]);
    expect(again.hall.listed.map(({ name }) => name)).toEqual(['Ana', 'Ben']);
  });
});
