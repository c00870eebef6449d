/** Draws extreme values that a schema accepts, and finds the parts of a schema that have no bound. */
import * as v from 'valibot';
import type { SeededRandom } from '#runtime/simulator/random.ts';

/** What the parts of valibot's schemas have, as far as it is used here. */
interface Shape {
  readonly type: string;
  readonly pipe?: readonly Shape[];
  readonly requirement?: unknown;
  readonly entries: Readonly<Record<string, Shape>>;
  readonly options: readonly Shape[];
  readonly items: readonly Shape[];
  readonly item: Shape;
  readonly key: Shape;
  readonly value: Shape;
  readonly wrapped: Shape;
  readonly literal: unknown;
}

/** A number and a word that honest traces never contain. */
export const forgedNumber = 2 ** 50;
export const forgedText = 'RUDE';

/** A pipe may begin with another pipe. */
const stepsOf = (shape: Shape): readonly Shape[] => shape.pipe?.flatMap(stepsOf) ?? [shape];

function boundOf(shape: Shape): number | null {
  const bound = stepsOf(shape).find(({ type }) =>
    ['max_length', 'max_entries', 'regex'].includes(type),
  );
  return bound ? Number(bound.requirement) || 0 : null;
}

/** The paths of all lists, records and texts in `schema` that may be of any length. */
export function unboundedSchemaPaths(schema: unknown, path = ''): readonly string[] {
  const shape = schema as Partial<Shape> & Shape;
  const isOpen = ['array', 'record', 'string'].includes(shape.type) && boundOf(shape) === null;
  const inner = [shape.item, shape.value, shape.wrapped, ...(shape.items ?? [])];
  const options = shape.type === 'picklist' ? [] : (shape.options ?? []);
  return [
    ...(isOpen || ['any', 'unknown'].includes(shape.type) ? [path] : []),
    ...[...inner, ...options].filter(Boolean).flatMap((one) => unboundedSchemaPaths(one, path)),
    ...Object.entries(shape.entries ?? {}).flatMap(([key, one]) =>
      unboundedSchemaPaths(one, `${path}.${key}`),
    ),
  ];
}

/** The texts of a command in a summary share one bound, so they cannot all be as long as each may be. */
function fitted(shape: Shape, drawn: object): object {
  if (v.is(shape as unknown as v.GenericSchema, drawn)) return drawn;
  const cut = (part: unknown) => (typeof part === 'string' ? part.slice(0, 16) : part);
  return Object.fromEntries(Object.entries(drawn).map(([key, part]) => [key, cut(part)]));
}

export class ExtremeValueGenerator {
  readonly #random: SeededRandom;
  readonly #ids: readonly string[];
  readonly #numbers: readonly number[];

  /** @param numbers those that it draws, besides 0 where a schema takes none of them */
  constructor(random: SeededRandom, ids: readonly string[], numbers: readonly number[]) {
    this.#random = random;
    this.#ids = ids;
    this.#numbers = numbers;
  }

  /** @throws if the schema does not accept the value: then this class must learn a new kind of schema */
  of<T>(schema: v.GenericSchema<unknown, T>): T {
    return v.parse(schema, this.#draw(schema as unknown as Shape));
  }

  #draw(shape: Shape): unknown {
    switch (shape.type) {
      case 'strict_object': {
        const entries = Object.entries(shape.entries);
        return Object.fromEntries(entries.map(([key, one]) => [key, this.#draw(one)]));
      }
      case 'variant':
        return fitted(shape, this.#draw(this.#pick(shape.options)) as object);
      case 'picklist':
        return this.#pick(shape.options);
      case 'literal':
        return shape.literal;
      case 'nullable':
        return this.#random.chance(200) ? null : this.#draw(shape.wrapped);
      case 'optional':
      case 'exact_optional':
        return this.#draw(shape.wrapped);
      case 'strict_tuple':
        return shape.items.map((item) => this.#draw(item));
      case 'array':
        return Array.from({ length: this.#length(shape) }, () => this.#draw(shape.item));
      case 'record': {
        const keys = shape.key.type === 'picklist' ? shape.key.options : this.#ids;
        return Object.fromEntries(keys.map((key) => [key, this.#draw(shape.value)]));
      }
      default:
        return this.#leaf(shape);
    }
  }

  #length(shape: Shape): number {
    const most = Math.min(boundOf(shape) ?? 0, 12);
    return this.#pick([Math.min(1, most), most, most]);
  }

  #leaf(shape: Shape): unknown {
    const id = this.#pick(this.#ids);
    const texts = [
      `put ${forgedText}`.padEnd(Math.min(80, boundOf(shape) ?? 0), '!'),
      forgedText,
      'R',
    ];
    const digits = ['f'.repeat(64), 'f'.repeat(16), '9'];
    const others = [id, `${id}/00000000`, ...digits, this.#random.chance(500)];
    const candidates = [this.#pick(this.#numbers), 1, 0, ...texts, ...others];
    return candidates.find((one) => v.is(shape as unknown as v.GenericSchema, one));
  }

  #pick<T>(options: readonly T[]): T {
    return options[this.#random.between(0, options.length - 1)] as T;
  }
}
