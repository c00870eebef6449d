/** The people of a trial. They write all along, do the fuzzer's acts, and wait for what a right file must achieve. */
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { fuzzActions, type FuzzActionName } from '../fuzzer/acts/index.ts';
import type { FuzzOracle } from '../fuzzer/oracle.ts';
import type { Person } from '../person.ts';
import { commandLineOf, RoomFailure, sendPut, type SimulatedRoom } from '../simulated-room.ts';

/** How long a room may take for each thing that it promises, in its longest election timeouts. */
const patienceTimeouts = 20;
/** Time for a press to show on its screen, in ms. */
const pressMs = 300;

/** The true state of the person's replica, whatever screens have heard; `undefined` while it does not run. */
export const summaryOf = ({ device }: Person) => [...device.replicas].at(-1)?.inspect()?.summary;

export class TrialPeople {
  readonly timing: Timing;
  /** {@link patienceTimeouts} in ms. */
  readonly patienceMs: number;
  readonly #room: SimulatedRoom;
  readonly #oracle: FuzzOracle;
  readonly #random: SeededRandom;
  #wroteAt = 0;

  constructor(room: SimulatedRoom, oracle: FuzzOracle, timing: Timing) {
    this.timing = timing;
    this.patienceMs = patienceTimeouts * timing.electionTicksMax;
    this.#room = room;
    this.#oracle = oracle;
    this.#random = new SeededRandom(room.world.seed, 'class');
  }

  get people(): readonly Person[] {
    return this.#room.people;
  }

  /** In a random order. */
  othersThan(some: readonly Person[]): readonly Person[] {
    return this.#random.shuffle(this.people.filter((person) => !some.includes(person)));
  }

  /** All of `people` do `act` at the same moment. A button such as *Crash* becomes its opposite. */
  async press(act: FuzzActionName, people: readonly Person[]): Promise<void> {
    for (const person of people) {
      if (!this.#act(act, person)) throw new RoomFailure('stuck', `${person.name} cannot ${act}`);
    }
    await this.#room.pass(pressMs);
  }

  setAllLinks(fault: Partial<Omit<LinkFault, 'peer'>>): void {
    for (const { screen, view } of this.people) {
      for (const { id: peer } of view?.seats.filter(({ mine }) => !mine) ?? [])
        screen?.session.controls.perform({ type: 'setLink', fault: { ...fault, peer } });
    }
  }

  /** Lets `count` of the longest election timeouts pass. */
  async passTimeouts(count: number): Promise<void> {
    await this.#writeUntil(count * this.timing.electionTicksMax, () => false);
  }

  /** Waits until all tabs are in the room, and all replicas have the term of a leader. Resolves to its person. */
  async expectLeader(): Promise<Person> {
    const leader = await this.#writeUntil(this.patienceMs, () =>
      this.people.find((person) => {
        const own = summaryOf(person);
        const follows = (one: Person) =>
          one.view?.header.phase === 'running' && summaryOf(one)?.term === own?.term;
        return own?.role === 'leader' && this.people.every(follows);
      }),
    );
    if (!leader) throw new RoomFailure('no leader', this.#describeWait());
    return leader;
  }

  /** One of `people` writes, and must get the answer. */
  async expectCommitAmong(people: readonly Person[]): Promise<void> {
    const writer = this.#random.pick(people);
    const put = this.#oracle.writes.newPut();
    sendPut(writer, put);
    const isDone = () => commandLineOf(writer, put.key)?.state === 'done';
    if (!(await this.#writeUntil(this.patienceMs, isDone)))
      throw new RoomFailure('no answer', `${writer.name}, ${this.#describeWait()}`);
  }

  /** Nobody writes any more. Every write must be answered, and all replicas must have committed equally far. */
  async expectRest(): Promise<void> {
    const waits = ({ view }: Person) => view?.commands.some(({ state }) => state !== 'done');
    if (!(await this.#room.until(this.patienceMs, () => !this.people.some(waits))))
      throw new RoomFailure('no answer', this.#describeWait());
    const indices = () => new Set(this.people.map((person) => summaryOf(person)?.commitIndex));
    if (!(await this.#room.until(this.patienceMs, () => indices().size === 1)))
      throw new RoomFailure('replicas differ', this.#describeWait());
  }

  describeReplicas(): string {
    const describe = (person: Person): string => {
      const summary = summaryOf(person);
      if (!summary) return `${person.name} is down`;
      const { role, term, commitIndex, lastIndex } = summary;
      return `${person.name} is ${role} in term ${term} (${commitIndex} of ${lastIndex} committed)`;
    };
    return this.people.map(describe).join(', ');
  }

  #describeWait(): string {
    return `after ${patienceTimeouts} election timeouts: ${this.describeReplicas()}`;
  }

  /** Meanwhile somebody writes once in each shortest election timeout. */
  #writeUntil<T>(msMax: number, read: () => T): Promise<T> {
    const room = this.#room;
    return room.until(msMax, () => {
      if (room.now - this.#wroteAt >= this.timing.electionTicksMin) {
        this.#wroteAt = room.now;
        this.#act('write', this.#random.pick(this.people));
      }
      return read();
    });
  }

  #act(act: FuzzActionName, person: Person): boolean {
    const context = { room: this.#room, oracle: this.#oracle, random: this.#random };
    return fuzzActions[act].run({ ...context, person, choice: 0 });
  }
}
