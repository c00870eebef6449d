/** K7, K11: the limits of a message, and what a replica keeps for a member that floods it with well-formed messages. */
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { standardRunOf, type ConformanceCheck, type Incarnation } from './recording-cluster.ts';
import {
  hasCommands,
  inputEventsOf,
  messageNameOf,
  CoreReplay,
  numberMutationsOf,
  type ReceiveEvent,
} from './replay.ts';

/** The number of values that can be reached from `root`. */
function sizeOf(root: unknown): number {
  const seen = new Set([root]);
  let size = 0;
  for (const value of seen) {
    const isCollection = value instanceof Map || value instanceof Set;
    for (const part of isCollection ? value.values() : Object.values(value as object)) {
      size++;
      if (typeof part === 'object' && part !== null) seen.add(part);
    }
  }
  return size;
}

/** The numbers of a message that are changed: the first ones, which say where it belongs. */
const numbersMax = 4;
/** No window of a protocol is as wide as this. */
const widthMax = 4_096;

/**
 * One member sends each kind of message that it sent in the standard run again and again. Each time, one of its numbers is
 * higher. The flood doubles until the replica's memory and disk stop growing with it.
 */
export const floodsUseBoundedMemory: ConformanceCheck = (subject) => {
  const incarnation = standardRunOf(subject).reduce((a: Incarnation, b) =>
    b.steps.length > a.steps.length ? b : a,
  );
  const inputs = inputEventsOf(incarnation);
  const received = inputs.filter((event): event is ReceiveEvent => event.type === 'receive');
  // A protocol for crashes trusts its members, and logs all commands that they bring.
  const sent = received.filter(
    ({ message }) => subject.harness.protocol.signed || !hasCommands(message),
  );
  const lastOfEach = new Map(sent.map((one) => [messageNameOf(subject, one.message), one]));
  return [...lastOfEach].flatMap(([name, { from, message }]) => {
    const replay = new CoreReplay(subject, incarnation).play(inputs);
    const disk = new Map<string, Json>();
    const sizeAfter = (first: number, count: number): number => {
      for (let by = first; by < first + count; by++) {
        const all = numberMutationsOf(message, (number) => number + by, numbersMax);
        const valid = all.filter((one) => v.is(subject.harness.protocol.message, one));
        replay.play(valid.map((one) => ({ type: 'receive', from, message: one })));
      }
      for (const effect of replay.effects.splice(0)) {
        if (effect.type === 'persist') applyWrites(disk, effect.writes);
      }
      return sizeOf([replay.replica.state, disk]);
    };
    let size = sizeAfter(1, 31);
    for (let width = 32; width <= widthMax; width *= 2) {
      const before = size;
      size = sizeAfter(width, width);
      if (size - before < width / 2) return [];
    }
    return `${name} fills the memory or the disk without end.`;
  });
};

const tooLong = 'a'.repeat(limits.messageBytesMax + 1);
/** Lists of numbers or digests may be longer than lists of objects. */
const tooMany = (item: unknown): number => (typeof item === 'object' ? 1_025 : 20_000);

/** Every copy of `value` in which one number, text or list, however deep, is beyond all limits. With its path. */
function* beyondLimits(value: unknown, path: string): Generator<[string, unknown]> {
  if (typeof value === 'number') for (const bad of [-1, 0.5, 2 ** 53]) yield [path, bad];
  if (typeof value === 'string') yield [path, tooLong];
  if (typeof value !== 'object' || value === null) return;
  if (!Array.isArray(value)) {
    for (const [key, part] of Object.entries(value)) {
      for (const [where, bad] of beyondLimits(part, `${path}.${key}`)) {
        yield [where, { ...value, [key]: bad }];
      }
    }
  } else if (value.length > 0) {
    const [first, ...rest] = value as unknown[];
    yield [path, Array<unknown>(tooMany(first)).fill(first)];
    for (const [where, bad] of beyondLimits(first, `${path}[0]`)) yield [where, [bad, ...rest]];
  }
}

/** K7: the schema refuses the longest message of each kind in the standard run, if any part of it is out of bounds. */
export const everyFieldIsBounded: ConformanceCheck = (subject) => {
  const messages = standardRunOf(subject)
    .flatMap(inputEventsOf)
    .flatMap((event) => (event.type === 'receive' ? JSON.stringify(event.message) : []))
    .sort((a, b) => a.length - b.length)
    .map((text): unknown => JSON.parse(text));
  const longest = new Map(messages.map((message) => [messageNameOf(subject, message), message]));
  return [...longest].flatMap(([name, message]) =>
    [...beyondLimits(message, name)]
      .filter(([, bad]) => v.is(subject.harness.protocol.message, bad))
      .map(([path]) => `${path} has no limit.`),
  );
};
