/** What people do on their screens. Each function calls what the component of that control calls. */
import { expect } from 'vitest';
import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import { parseCommand } from '#ui/panels/controls/commands/commands.ts';
import type { EpochChoice } from '#ui/panels/epoch/choice.ts';
import { present } from '../../../setup/present.ts';
import type { Classroom } from '../../classroom.ts';
import { epochOf } from '../../fuzzer/acts/orders.ts';
import type { Person } from '../../person.ts';
import { lineOn, seatOn, sessionOf, viewOf } from './screen.ts';
import { expectWithin, screensMsMax, waitFor } from './story.ts';

/** For what a sheet or a slider does to one's own replica. */
export const perform = (person: Person, action: ReplicaAction): void =>
  sessionOf(person).controls.perform(action);

/** Waits for a button of *My replica* that acts at once, such as `Crash` or `Heal`, and presses it. */
export async function press(room: Classroom, person: Person, label: string): Promise<void> {
  const action = await waitFor(room, screensMsMax, () => {
    const pressed = person.view?.replica?.buttons.find((one) => one.label === label)?.press;
    return pressed?.type === 'perform' && pressed.action;
  });
  perform(person, action);
}

/** Cuts the links of `person` to `others`, under *My links*. */
export function cutOff(person: Person, others: readonly Person[]): void {
  for (const other of others) {
    const peer = present(seatOn(person, other)).id;
    perform(person, { type: 'setLink', fault: { peer, cut: 'both' } });
  }
}

export const healLinks = (person: Person): void => perform(person, { type: 'healLinks' });

export function setClockRate(owners: readonly Person[], rate: ClockRate): void {
  for (const owner of owners)
    perform(owner, { type: 'setDevice', device: { clock: { rate, offsetMs: 0 } } });
}

/** Types a command, such as `get colour by index`, and does not wait for its answer. */
export function send(person: Person, typed: string): void {
  const parsed = parseCommand(typed, viewOf(person).header.ways);
  if (!parsed.ok) throw new Error(parsed.error);
  perform(person, { type: 'send', command: parsed.command });
}

/** Sends a command, and resolves to its line once that has an outcome. */
export async function ask(room: Classroom, person: Person, typed: string, msMax = screensMsMax) {
  const before = lineOn(person, typed)?.id;
  send(person, typed);
  return waitFor(room, msMax, () => {
    const line = lineOn(person, typed);
    return line && line.id !== before && line.state !== 'waiting' && line;
  });
}

/** Sends `put key = value`, which must be done. */
export async function store(room: Classroom, writer: Person, key: string, value: string) {
  const line = await ask(room, writer, `put ${key} = ${value}`);
  expect(line.state).toBe('done');
  return line;
}

/** Sends `put key = x`, which must be done within `msMax`. */
export async function write(room: Classroom, person: Person, key: string, msMax = 5_000) {
  expect(await ask(room, person, `put ${key} = x`, msMax)).toMatchObject({ state: 'done' });
}

/** All `writers` keep `inFlight` commands under way, for at least one round. Resolves when all are answered. */
export async function load(
  room: Classroom,
  writers: readonly Person[],
  { inFlight = 4, durationMs = 100 } = {},
): Promise<void> {
  let done = 0;
  for (const writer of writers) {
    const options = { inFlight, durationMs, prefix: writer.name };
    void present(sessionOf(writer).run)
      .load(options)
      .then(() => done++);
  }
  await waitFor(room, durationMs + screensMsMax, () => done === writers.length);
}

interface Lie {
  /** Its id on the menu: `PB1`. */
  readonly what: string;
  /** The victims; by default, everybody. */
  readonly to?: readonly Person[];
  /** The accomplices. */
  readonly along?: readonly Person[];
}

/** Makes the replica of `liar` tell this lie too, and waits until it is in force. */
export async function lie(room: Classroom, liar: Person, { what, to, along = [] }: Lie) {
  const placesOf = (some: readonly Person[]) => some.map((one) => present(seatOn(liar, one)).index);
  const own = () => present(viewOf(liar).forensics?.liar);
  const added = { what, to: to ? placesOf(to) : null, with: placesOf(along), when: null };
  perform(liar, { type: 'behave', behaviours: [...own().lying, added] });
  await waitFor(room, screensMsMax, () => own().lying.at(-1)?.what === what && !own().isLoading);
}

/** Orders a new epoch for all who want a seat. By default it keeps the protocol and the state. */
export function orderEpoch(facilitator: Person, choice: Partial<EpochChoice> = {}): void {
  const view = viewOf(facilitator);
  const protocol: RoomProtocolName = choice.protocol ?? view.header.protocol;
  const offered = present(epochOf(view, protocol, 'carried'));
  void present(facilitator.screen).orders.newEpoch({ ...offered, ...choice });
}

/** The founder orders a new epoch, and waits until her screen shows it. */
export async function nextEpoch(room: Classroom, choice: Partial<EpochChoice> = {}): Promise<void> {
  const { founder } = room;
  const next = viewOf(founder).header.epoch + 1;
  orderEpoch(founder, choice);
  await expectWithin(room, screensMsMax, () => founder.view?.header.epoch, next);
}
