/**
 * Generates values that a valibot schema accepts. It prefers the extremes of every bound, and parts of real messages, so
 * that a value gets past the first checks of its receiver. It knows no message: a new row of the table needs no change
 * here.
 */
import * as fc from 'fast-check';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { SeededRandom } from '../random.ts';

/** The fields of valibot's schemas and actions that this file reads. */
interface Part {
  readonly kind: string;
  readonly type: string;
  readonly pipe?: readonly Part[];
  readonly requirement?: unknown;
  readonly entries?: Readonly<Record<string, Part>>;
  readonly item?: Part;
  readonly items?: readonly Part[];
  readonly key?: Part;
  readonly value?: Part;
  readonly options?: readonly unknown[];
  readonly literal?: unknown;
  readonly wrapped?: Part;
  readonly getter?: (input: unknown) => Part;
}

/** Tries for one value, before its parent tries something else. */
const triesMax = 12;
/** Real values kept for each field, and the largest of them in characters. */
const keptMax = 24;
const keptCharactersMax = 20_000;
/** For lists and texts whose schema has no bound. */
const lengthMax = 6_000;
const depthMax = 24;

const numbers = [0, 1, 2, 2 ** 31, 2 ** 32, 2 ** 50, limits.integerMax, Number.MAX_SAFE_INTEGER];
/** They are repeated to fill a text. */
const fillers = ['x', 'f', '0', 'W', ' ', '\u202e', '\u0301', '😀', '"', '\u0000', '<img src=x>'];
const words = ['__proto__', 'constructor', 'toString', 'length', '{L}'];

/** No value was found. It is no Error, since it is thrown very often and needs no stack. */
const undrawable = Symbol('undrawable');

export interface SchemaFuzzOptions {
  /** About how many bytes of JSON the value may have. Lists and texts end when they are spent. */
  readonly bytes: number;
  /** Free texts begin with this, so that a check can find them on a screen. */
  readonly mark: string;
}

/** Draws from the arbitrary itself, because `fc.sample` is asynchronous. */
function textsMatching(pattern: RegExp, seed: number): string[] {
  const texts = fc.stringMatching(pattern);
  const random = new fc.Random(xoroshiro128plus(seed));
  return Array.from({ length: 8 }, () => texts.generate(random, undefined).value);
}

export class SchemaFuzzer {
  readonly #random: SeededRandom;
  /** By the name of their field. */
  readonly #real = new Map<string, unknown[]>();
  /** Real texts of any field: ids, digests, keys. */
  readonly #texts: string[] = [];
  readonly #matches = new Map<RegExp, readonly string[]>();
  #bytesLeft = 0;
  #mark = '';
  /** The share of values that are real ones, in this draw. */
  #realShare = 0;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  /** Keeps `value` and all its parts for later draws. A whole message has the name of its row as `field`. */
  remember(field: string, value: unknown): void {
    if (value === undefined) return;
    const kept = this.#real.get(field) ?? [];
    this.#real.set(field, kept);
    if (JSON.stringify(value).length <= keptCharactersMax) this.#keep(kept, value, keptMax);
    if (typeof value === 'string') this.#keep(this.#texts, value, 8 * keptMax);
    if (typeof value !== 'object' || value === null) return;
    for (const [key, part] of Object.entries(value).slice(0, keptMax)) {
      this.remember(Array.isArray(value) ? `${field}[]` : key, part);
    }
  }

  /** `undefined` if it finds no value that `schema` accepts. */
  draw(field: string, schema: v.GenericSchema, { bytes, mark }: SchemaFuzzOptions): unknown {
    this.#bytesLeft = bytes;
    this.#mark = mark;
    this.#realShare = this.#pick([0.1, 0.5, 0.9]);
    const [real] = this.#random.some(this.#real.get(field) ?? [], 1);
    try {
      return this.#value(schema, field, this.#random.chance(0.5) ? real : undefined, 0);
    } catch (error) {
      if (error === undrawable) return undefined;
      throw error;
    }
  }

  #keep<T>(kept: T[], value: T, countMax: number): void {
    if (kept.includes(value)) return;
    kept[kept.length < countMax ? kept.length : this.#random.whole(0, countMax - 1)] = value;
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#random.whole(0, list.length - 1)] as T;
  }

  /** @param original the value at this place in a real message, of which this draw is a changed copy */
  #value(schema: Part, field: string, original: unknown, depth: number): unknown {
    if (depth > depthMax) throw undrawable;
    const parts = flat(schema);
    const real = this.#realValue(field, original, depth);
    if (real !== undefined && accepts(schema, real)) return this.#spent(real);
    // An object without a pipe is right if its parts are.
    const isChecked = parts.length > 1 || schema.type === 'custom';
    for (let tries = 0; tries < triesMax; tries++) {
      const bytesLeft = this.#bytesLeft;
      try {
        const value = this.#shaped(parts, field, original, depth + 1);
        if (!isChecked || accepts(schema, value)) return value;
      } catch (error) {
        if (error !== undrawable || tries >= 2) throw error;
      }
      this.#bytesLeft = bytesLeft;
    }
    const fallback = [...(this.#real.get(field) ?? []), ...this.#texts].find((one) =>
      accepts(schema, one),
    );
    if (fallback === undefined) throw undrawable;
    return this.#spent(fallback);
  }

  #realValue(field: string, original: unknown, depth: number): unknown {
    // A receiver ignores every message of another cluster.
    const share = field === 'cluster' ? 0.97 : depth === 0 ? 0.05 : this.#realShare;
    if (!this.#random.chance(share)) return undefined;
    const kept = this.#real.get(field);
    return original ?? (kept?.length ? this.#pick(kept) : undefined);
  }

  #spent<T>(value: T): T {
    this.#bytesLeft -= JSON.stringify(value).length + 1;
    return value;
  }

  /** A value of the right type, which the other checks of its pipe may still refuse. */
  #shaped(parts: readonly Part[], field: string, original: unknown, depth: number): unknown {
    const schemas = parts.filter(({ kind }) => kind === 'schema');
    const schema =
      schemas.find(({ type }) => type !== 'custom' && type !== 'unknown') ?? schemas[0];
    if (!schema) throw undrawable;
    const inner = (part: unknown, name = field, was = original): unknown =>
      this.#value(part as Part, name, was, depth);
    const at = (key: string | number): unknown =>
      (original as Record<string, unknown> | null)?.[key];
    if (schema.entries)
      return this.#object(schema.entries, (part, key) => inner(part, key, at(key) ?? null));
    if (schema.wrapped) {
      const isNull = schema.type.startsWith('null') && this.#random.chance(0.25);
      return isNull ? null : inner(schema.wrapped);
    }
    if (schema.items)
      return schema.items.map((item, i) => inner(item, `${field}[]`, at(i) ?? null));
    switch (schema.type) {
      case 'literal':
        return this.#spent(schema.literal);
      case 'picklist':
        return this.#spent(this.#pick(schema.options ?? []));
      case 'boolean':
        return this.#spent(this.#random.chance(0.5));
      case 'null':
        return null;
      case 'number':
        return this.#spent(this.#number(parts, original));
      case 'string':
        return this.#spent(this.#text(parts));
      case 'array':
        return this.#list(parts, (i) => inner(schema.item, `${field}[]`, at(i) ?? null));
      case 'record':
        return Object.fromEntries(
          this.#list(parts, (i) => [
            this.#key(schema.key as Part, i),
            inner(schema.value, field, null),
          ]),
        );
      case 'union':
      case 'variant':
        return inner(this.#option(schema.options as readonly Part[], original));
      case 'lazy':
        return inner(schema.getter?.(original));
      case 'custom':
        return this.#spent(this.#id());
      case 'unknown':
        return this.#spent(this.#anything());
      case 'never':
        throw undrawable;
      default:
        throw new Error(`cannot draw from a schema of the type “${schema.type}”`);
    }
  }

  #object(entries: Readonly<Record<string, Part>>, draw: (part: Part, key: string) => unknown) {
    const present = Object.entries(entries).filter(
      ([, { type }]) => !type.endsWith('optional') || this.#random.chance(0.5),
    );
    for (const [key] of present) this.#bytesLeft -= key.length + 3;
    return Object.fromEntries(present.map(([key, part]) => [key, draw(part, key)]));
  }

  #option(options: readonly Part[], original: unknown): Part {
    const same = original ? options.find((option) => accepts(option, original)) : undefined;
    return same && this.#random.chance(0.9) ? same : this.#pick(options);
  }

  #number(parts: readonly Part[], original: unknown): number {
    const min = Math.max(-Number.MAX_SAFE_INTEGER, ...required(parts, 'min_value'));
    const max = Math.min(Number.MAX_SAFE_INTEGER, ...required(parts, 'max_value'));
    const near = typeof original === 'number' ? original : this.#random.whole(0, 40);
    const wanted = this.#pick([
      min,
      max,
      max - 1,
      near + 1,
      near - 1,
      Date.now(),
      this.#pick(numbers),
    ]);
    return Math.min(max, Math.max(min, wanted));
  }

  /** The shortest, the longest that fits, or a short one. */
  #length(parts: readonly Part[]): { readonly min: number; readonly length: number } {
    const min = Math.max(0, ...required(parts, 'min_length', 'length'));
    const max = Math.min(
      ...required(parts, 'max_length', 'length', 'max_entries'),
      Math.max(min, lengthMax, this.#bytesLeft / 2),
    );
    const wanted = this.#pick([min, 1, 2, this.#random.whole(0, 8), max, max]);
    return { min, length: Math.floor(Math.max(min, Math.min(wanted, max, this.#bytesLeft))) };
  }

  #text(parts: readonly Part[]): string {
    const { length } = this.#length(parts);
    const pattern = parts.find(({ type }) => type === 'regex')?.requirement as RegExp | undefined;
    if (pattern) {
      const digits = this.#pick(['0', 'f']).repeat(length);
      return pattern.test(digits) ? digits : this.#pick(this.#matchesOf(pattern));
    }
    if (this.#random.chance(0.1)) return this.#pick([...words, this.#id()]);
    const text = this.#mark + this.#pick(fillers).repeat(length);
    return text.slice(0, length).toWellFormed();
  }

  #matchesOf(pattern: RegExp): readonly string[] {
    const matches = this.#matches.get(pattern) ?? textsMatching(pattern, this.#random.seed);
    this.#matches.set(pattern, matches);
    return matches;
  }

  /** An id of a member or of a client: mostly a real one. */
  #id(): string {
    const real = this.#texts.filter((text) => /^[\da-f]{32}(\/|$)/.test(text));
    if (real.length > 0 && this.#random.chance(0.7)) return this.#pick(real);
    const member = this.#random
      .whole(0, 2 ** 30)
      .toString(16)
      .padStart(32, '0');
    return this.#random.chance(0.5) ? member : `${member}/00000000`;
  }

  /** Keys must differ, or a long record would be a short one. */
  #key(schema: Part, place: number): unknown {
    const keys = [this.#id(), place.toString(36), place.toString(16).padStart(32, '0')];
    const key = (place < 8 ? keys : keys.slice(1)).find((one) => accepts(schema, one));
    return key === undefined ? this.#value(schema, 'key', null, depthMax - 2) : this.#spent(key);
  }

  #list<T>(parts: readonly Part[], draw: (place: number) => T): T[] {
    const { min, length } = this.#length(parts);
    const items: T[] = [];
    while (items.length < length && (items.length < min || this.#bytesLeft > 0)) {
      items.push(draw(items.length));
    }
    return items;
  }

  /** For a field that the protocol checks later: any real value, a long list, or deep nesting. */
  #anything(): unknown {
    const size = Math.max(0, Math.min(lengthMax, Math.floor(this.#bytesLeft / 4)));
    const real = this.#pick([[null], ...this.#real.values()]);
    const depth = Math.min(size, 500);
    return this.#pick([
      real,
      this.#pick([null, ...real]),
      Array.from({ length: size }, () => ({})),
      JSON.parse(`${'['.repeat(depth)}0${']'.repeat(depth)}`) as unknown,
    ]);
  }
}

const accepts = (schema: Part, value: unknown): boolean => v.is(schema as v.GenericSchema, value);

/** A pipe may begin with another pipe. */
const flat = (schema: Part): readonly Part[] => schema.pipe?.flatMap(flat) ?? [schema];

const required = (parts: readonly Part[], ...types: readonly string[]): number[] =>
  parts.filter(({ type }) => types.includes(type)).map(({ requirement }) => Number(requirement));
