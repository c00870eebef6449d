/** The TypeScript declarations that the editor shows for a lie. Message types are generated from the protocol's schema. */
import type { GenericSchema } from 'valibot';

/** The parts of a valibot schema that say which values it accepts. */
interface Shape {
  readonly kind: string;
  readonly type: string;
  readonly pipe?: readonly Shape[];
  readonly entries?: Readonly<Record<string, Shape>>;
  readonly options?: readonly unknown[];
  readonly literal?: unknown;
  readonly item?: Shape;
  readonly wrapped?: Shape;
}

/** What a lie can call, in every protocol. */
const lieApi = `/** A replica's place on the roster, from 1. */
type Id = number;

/** The replica that runs this file. */
declare const me: Id;
declare const others: Id[];

/**
 * Another version of your proposal for the same place in the log, with a matching digest.
 * It has the commands in another order, another command that waits, or none.
 * Where nothing is signed, it has an invented command. Other messages come back unchanged.
 */
declare function secondProposal<M extends Message>(message: M): M;

/** The digest of a batch, of a block or of any text, as the replicas compute it. */
declare function digestOf(value: string | object): string;

/** How a statement names this replica in its field "signer". */
declare function signerOf(id: Id): string;

/** Its output stands beside the message. */
declare const console: { log(...values: unknown[]): void };
`;

const signedType = `/**
 * Your key signs each statement that names you as its signer, after lie() has returned.
 * A statement of another replica stays valid only if you change nothing in it.
 */
interface Signed<Body> {
  body: Body;
  signer: string;
  /** Empty until your key has signed. */
  signature: string;
  /** A part of a signature of many. Leave it empty, and your key makes it. */
  share?: string;
}`;

/** TypeScript that declares `Message`: all values that the schema `message` may accept. */
export function messageTypeDeclarations(message: GenericSchema): string {
  const types = new NamedTypes();
  const union = optionsOf(message as unknown as Shape).map((one) => types.textOf(one, 'Message'));
  return (
    [`type Message =\n  | ${union.join('\n  | ')};`, ...types.declarations].join('\n\n') + '\n'
  );
}

/** The whole `.d.ts` for a lie about these messages. */
export const lieDeclarations = (message: GenericSchema): string =>
  `${lieApi}\n${messageTypeDeclarations(message)}`;

/** Returns the last, most specific schema of a valibot pipe. A list's first schema checks only its length. */
const lastOf = (shape: Shape): Shape => {
  const last = shape.pipe?.findLast(({ kind }) => kind === 'schema');
  return last ? lastOf(last) : shape;
};

function optionsOf(shape: Shape): Shape[] {
  const { type, options } = lastOf(shape);
  if (type !== 'variant' && type !== 'union') return [shape];
  return (options as readonly Shape[]).flatMap(optionsOf);
}

const quoted = (value: unknown): string =>
  typeof value === 'string' ? `'${value}'` : String(value);

/** `PRE-PREPARE` and `prePrepare` give `PrePrepare`. */
function pascalCase(words: string): string {
  const parts = (words === words.toUpperCase() ? words.toLowerCase() : words).split(/[^a-z\d]+/i);
  return parts.map((part) => part.charAt(0).toUpperCase() + part.slice(1)).join('');
}

/** Names that are already declared. A generated interface must avoid them, or TypeScript would merge the two. */
const reservedNames = ['Id', 'Message', 'Signed', 'Promise', 'Record', 'Map', 'Set', 'Error'];

/** Gives each object of a schema an interface. Equal objects share one. */
class NamedTypes {
  /** The name of each interface, keyed by the text of its fields. Inner objects come first. */
  readonly #names = new Map<string, string>();
  #hasSigned = false;

  /** The source text of all interfaces, with those of messages first. */
  get declarations(): string[] {
    const all = [...this.#names].map(([fields, name]) => `interface ${name} {\n${fields}}`);
    const isMessage = (text: string): boolean => /^interface \w+Message\d* /.test(text);
    const parts = all.filter((text) => !isMessage(text));
    return [...all.filter(isMessage), ...(this.#hasSigned ? [signedType] : []), ...parts];
  }

  /**
   * Returns the TypeScript type for the schema `given`.
   * @param field the name of the field that holds the value; it is used to name new interfaces
   */
  textOf(given: Shape, field: string): string {
    const shape = lastOf(given);
    const { type, entries, options = [], item, wrapped } = shape;
    if (entries) return this.#objectText(entries, field);
    if (item) {
      const text = this.textOf(item, field.replace(/ies$/, 'y').replace(/s$/, ''));
      return text.includes(' | ') ? `(${text})[]` : `${text}[]`;
    }
    if (wrapped) return this.textOf(wrapped, field) + (type === 'nullable' ? ' | null' : '');
    switch (type) {
      case 'variant':
      case 'union':
        return [...new Set(optionsOf(shape).map((one) => this.textOf(one, field)))].join(' | ');
      case 'picklist':
        return options.map(quoted).join(' | ');
      case 'literal':
        return quoted(shape.literal);
      case 'string':
      case 'number':
      case 'boolean':
      case 'null':
        return type;
      // The custom schemas are those of member ids and client ids, which are strings.
      case 'custom':
        return 'string';
      default:
        return 'unknown';
    }
  }

  #objectText(entries: NonNullable<Shape['entries']>, field: string): string {
    const { body, signer, client } = entries;
    if (body && signer) {
      this.#hasSigned = true;
      return `Signed<${this.textOf(body, field)}>`;
    }
    const fields = Object.entries(entries).map(([name, shape]) => {
      const mark = shape.type.endsWith('optional') ? '?' : '';
      return `  ${name}${mark}: ${this.textOf(shape, name)};\n`;
    });
    const tag = entries['kind'] ?? entries['type'] ?? entries['op'];
    const word = tag?.literal ?? tag?.options?.join(' or ') ?? (client ? 'request' : field);
    const suffix = field === 'Message' || field === 'command' ? pascalCase(field) : '';
    const words = String(word).split(' ').map(pascalCase);
    return this.#named(fields.join(''), words.join('') + suffix);
  }

  #named(fields: string, wanted: string): string {
    const known = this.#names.get(fields);
    if (known !== undefined) return known;
    const taken = new Set([...reservedNames, ...this.#names.values()]);
    let name = wanted;
    for (let number = 2; taken.has(name); number++) name = `${wanted}${number}`;
    this.#names.set(fields, name);
    return name;
  }
}
