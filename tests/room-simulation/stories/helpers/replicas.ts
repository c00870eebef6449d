/** What the stories of the protocols do to replicas, and read of them. */
import { render } from 'svelte/server';
import type { Component } from 'svelte';
import { expect } from 'vitest';
import type { ClockRate } from '#protocols/contract/device-clock.ts';
import type { ReplicaSummary } from '#protocols/contract/summary.ts';
import { batchText } from '#lib/ui/model/batch-text.ts';
import type { CloseUpProps } from '#lib/ui/protocols/protocol-screen.ts';
import { present } from '../../../setup/present.ts';
import Unexplained from '../../../ui/kit/Unexplained.svelte';
import type { Classroom } from '../../classroom.ts';
import type { Person } from '../../person.ts';
import { ask, perform } from './actions.ts';
import { eventsOn, seatOn, sessionOf, storeOn, viewOf } from './screen.ts';
import { expectOnScreens, screensMsMax, waitFor } from './story.ts';

/** What the replica of `person` says about itself, on that person's screen. */
export const summaryOf = (person: Person): ReplicaSummary =>
  present(seatOn(person, person)?.summary);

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

/** Sends `put key = value`, which must be done. */
export async function store(room: Classroom, writer: Person, key: string, value: string) {
  const line = await ask(room, writer, `put ${key} = ${value}`);
  expect(line.state).toBe('done');
  return line;
}

/** Waits until the stores of all `viewers` have these values, and maybe others. */
export function expectStored(
  room: Classroom,
  viewers: readonly Person[],
  values: Readonly<Record<string, string>>,
): Promise<void> {
  const look = (viewer: Person) =>
    Object.fromEntries(Object.entries(storeOn(viewer)).filter(([key]) => key in values));
  return expectOnScreens(room, viewers, look, values);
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

/** Waits until all `owners` show the logs of all of them as fully committed, not empty, and equal. */
export async function expectSameLogs(room: Classroom, owners: readonly Person[]): Promise<void> {
  const logs = (): string[] => {
    const all = owners.flatMap((viewer) =>
      owners.map((owner) => present(seatOn(viewer, owner)?.summary)),
    );
    // A replica that was sent a snapshot never held the entries before it.
    const compacted = Math.max(...all.map(({ snapshotIndex }) => snapshotIndex));
    const texts = all.map(({ log, lastIndex, commitIndex }) => {
      const entries = log
        .filter(({ index }) => index > compacted)
        .map(({ index, term, batch }) => `${index}/${term} ${batchText(batch)}`);
      const isWhole = lastIndex === commitIndex && commitIndex > 0;
      return `${isWhole ? 'committed' : 'open'} to ${lastIndex}: ${entries.join(', ')}`;
    });
    return [...new Set(texts)];
  };
  await room.until(screensMsMax, () => logs().length === 1 && logs()[0]?.startsWith('committed'));
  expect(logs()).toEqual([expect.stringMatching(/^committed/)]);
}

/** Waits until the text that `look` gives has `expected` in it. */
export async function expectText(
  room: Classroom,
  look: () => string,
  expected: string | RegExp,
  msMax = screensMsMax,
): Promise<void> {
  const has = (text: string) =>
    typeof expected === 'string' ? text.includes(expected) : expected.test(text);
  await room.until(msMax, () => has(look()));
  expect(look()).toMatch(expected);
}

/** Waits until the list of events of `viewer` has such a line. */
export const expectEvent = (room: Classroom, viewer: Person, line: string | RegExp) =>
  expectText(room, () => eventsOn(viewer).join('\n'), line);

/** The text of a component. The label of an element stands before its text, in brackets. */
export function textOf<Props extends object>(component: Component<Props>, props: Props): string {
  return render(component as Component<object>, { props })
    .body.replace(/<!--.*?-->/g, '')
    .replace(/<[^>]*aria-label="([^"]*)"[^>]*>/g, ' [$1] ')
    .replace(/<\/?(span|strong|b|i)\b[^>]*>/g, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ');
}

/** The text of a protocol's own picture on the screen of `viewer`. */
export function closeUpOn(viewer: Person, picture: Component<CloseUpProps>): string {
  const { seats, header } = viewOf(viewer);
  const time = present(viewer.screen).lookBack;
  return textOf(picture, { seats, switches: header.switches, time, Explained: Unexplained });
}
