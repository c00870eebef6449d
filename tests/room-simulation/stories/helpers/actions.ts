/** What people do on their screens. Each function calls what the component of that control calls. */
import { expect } from 'vitest';
import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import { parseCommand } from '#ui/panels/controls/commands/parse-command.ts';
import type { EpochChoice } from '#ui/panels/epoch/epoch-choice.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { epochChoiceOf } from '../../fuzzer/acts/facilitator.ts';
import type { Person } from '../../person.ts';
import { commandLineOn, seatOn, sessionOf, viewOf } from './screen.ts';
import { expectWithin, screenWaitMsMax, waitFor } from './story.ts';

/** For what a sheet or a slider does to one's own replica. */
export const performAction = (person: Person, action: ReplicaAction): void =>
  sessionOf(person).controls.perform(action);

/** Waits for a button of *My replica* that acts at once, such as `Crash` or `Wake`, and presses it. */
export async function press(room: SimulatedRoom, person: Person, label: string): Promise<void> {
  const action = await waitFor(room, screenWaitMsMax, () => {
    const { buttons = [], moreButtons = [] } = person.view?.replica ?? {};
    const pressed = [...buttons, ...moreButtons].find((one) => one.label === label)?.press;
    return pressed?.type === 'perform' && pressed.action;
  });
  performAction(person, action);
}

/** Cuts the links of `person` to `others`, under *My links*. */
export function cutOff(person: Person, others: readonly Person[]): void {
  for (const other of others) {
    const peer = present(seatOn(person, other)).id;
    performAction(person, { type: 'setLink', fault: { peer, cut: 'both' } });
  }
}

export const healLinks = (person: Person): void => performAction(person, { type: 'healLinks' });

export function setClockRate(owners: readonly Person[], rate: ClockRate): void {
  for (const owner of owners)
    performAction(owner, { type: 'setDevice', device: { clock: { rate, offsetMs: 0 } } });
}

/** Types a command, such as `get colour by index`, and does not wait for its answer. */
export function sendCommand(person: Person, typed: string): void {
  const parsed = parseCommand(
    typed,
    viewOf(person).header.readModes,
    person.device.commandBytesMax,
  );
  if (!parsed.ok) throw new Error(parsed.error);
  performAction(person, { type: 'send', command: parsed.command });
}

/** Sends a command, and resolves to its line once that has an outcome. */
export async function runCommand(
  room: SimulatedRoom,
  person: Person,
  typed: string,
  msMax = screenWaitMsMax,
) {
  const before = commandLineOn(person, typed)?.id;
  sendCommand(person, typed);
  return waitFor(room, msMax, () => {
    const line = commandLineOn(person, typed);
    return line && line.id !== before && line.state !== 'waiting' && line;
  });
}

/** Sends `put key = value`, which must be done. */
export async function storeValue(room: SimulatedRoom, writer: Person, key: string, value: string) {
  const line = await runCommand(room, writer, `put ${key} = ${value}`);
  expect(line.state).toBe('done');
  return line;
}

/** Sends `put key = x`, which must be done within `msMax`. */
export async function writeKey(room: SimulatedRoom, person: Person, key: string, msMax = 5_000) {
  expect(await runCommand(room, person, `put ${key} = x`, msMax)).toMatchObject({ state: 'done' });
}

/** All `writers` keep `inFlight` commands under way, for at least one round. Resolves when all are answered. */
export async function runLoad(
  room: SimulatedRoom,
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
  await waitFor(room, durationMs + screenWaitMsMax, () => done === writers.length);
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
export async function startLying(room: SimulatedRoom, liar: Person, { what, to, along = [] }: Lie) {
  const placesOf = (some: readonly Person[]) => some.map((one) => present(seatOn(liar, one)).index);
  const own = () => present(viewOf(liar).forensics?.liar);
  const added = { what, to: to ? placesOf(to) : null, with: placesOf(along), when: null };
  performAction(liar, { type: 'behave', behaviours: [...own().lying, added] });
  await waitFor(room, screenWaitMsMax, () => own().lying.at(-1)?.what === what && !own().isLoading);
}

/** Orders a new epoch for all who want a seat. By default it keeps the protocol and the state. */
export function requestEpoch(facilitator: Person, choice: Partial<EpochChoice> = {}): void {
  const view = viewOf(facilitator);
  const protocol: RoomProtocolName = choice.protocol ?? view.header.protocol;
  const offered = present(epochChoiceOf(view, protocol, 'carried'));
  void present(facilitator.screen).facilitatorActions.newEpoch({ ...offered, ...choice });
}

/** The founder orders a new epoch, and waits until her screen shows it. */
export async function startNextEpoch(
  room: SimulatedRoom,
  choice: Partial<EpochChoice> = {},
): Promise<void> {
  const { founder } = room;
  const next = viewOf(founder).header.epoch + 1;
  requestEpoch(founder, choice);
  await expectWithin(room, screenWaitMsMax, () => founder.view?.header.epoch, next);
}
