/**
 * Adds fuel metering to a WebAssembly module. QuickJS polls its own interrupt handler only between statements, so a
 * built-in function could run forever. Here each iteration of every loop in the engine costs one unit of fuel, and a
 * memory copy costs in proportion to its length. The module traps when the fuel is below zero, at the same point on
 * every device. The opcodes are from the WebAssembly specification, chapter 5 (binary format).
 */

/** The name of the exported global that holds the fuel: a signed 32-bit integer. */
export const fuelExportName = 'fuel';

const sections = { globals: 6, exports: 7, code: 10 } as const;
const headerBytes = 8;
const op = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  branchTable: 0x0e,
  callIndirect: 0x11,
  globalGet: 0x23,
  globalSet: 0x24,
  i32: 0x41,
  f32: 0x43,
  f64: 0x44,
  lessThan: 0x48,
  subtract: 0x6b,
  shiftRight: 0x76,
  extended: 0xfc,
} as const;
const extended = { lastConversion: 7, copy: 10, fill: 11 } as const;
const noResult = 0x40;
const mutableZero = [0x7f, 0x01, op.i32, 0, op.end];
const globalKind = 3;
/** A memory copy costs one unit of fuel per 2^4 bytes. */
const bytesPerUnitLog = 4;

class Reader {
  at = 0;
  readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get isDone(): boolean {
    return this.at >= this.bytes.length;
  }

  byte(): number {
    return this.bytes[this.at++] ?? 0;
  }

  /** Reads an unsigned LEB128 number. It can also be used to skip a signed one. */
  number(): number {
    let value = 0;
    for (let weight = 1; ; weight *= 128) {
      const byte = this.byte();
      value += (byte & 127) * weight;
      if (byte < 128) return value;
    }
  }

  skipNumbers(count: number): void {
    for (let i = 0; i < count; i++) this.number();
  }

  /** Reads a length-prefixed byte string. */
  sized(): Uint8Array {
    const length = this.number();
    return this.bytes.subarray(this.at, (this.at += length));
  }

  rest(): Uint8Array {
    return this.bytes.subarray(this.at);
  }
}

type Part = ArrayLike<number>;

const leb = (value: number): number[] =>
  value < 128 ? [value] : [(value & 127) | 128, ...leb(value >>> 7)];
const lengthOf = (parts: readonly Part[]): number =>
  parts.reduce((sum, { length }) => sum + length, 0);
const sized = (parts: readonly Part[]): Part[] => [leb(lengthOf(parts)), ...parts];

/** Skips one instruction, and says what it costs. @throws for an instruction that QuickJS's build does not use */
function readInstruction(code: Reader): 'loop' | 'copy' | 'nothing' {
  const byte = code.byte();
  const isIn = (first: number, last: number) => first <= byte && byte <= last;
  if (byte === op.extended) {
    const kind = code.number();
    if (kind <= extended.lastConversion) return 'nothing';
    if (kind !== extended.copy && kind !== extended.fill) throw new Error(`instruction fc ${kind}`);
    code.skipNumbers(kind === extended.copy ? 2 : 1);
    return 'copy';
  }
  const isBranchOrCall = isIn(0x0c, 0x0d) || byte === 0x10;
  const isVariable = isIn(0x20, 0x24);
  const isSizeOrInteger = isIn(0x3f, 0x42);
  const isLoadOrStore = isIn(0x28, 0x3e);
  if (isIn(op.block, op.if) || isBranchOrCall || isVariable || isSizeOrInteger) code.number();
  else if (isLoadOrStore || byte === op.callIndirect) code.skipNumbers(2);
  else if (byte === op.branchTable) code.skipNumbers(code.number() + 1);
  else if (byte === op.f32) code.at += 4;
  else if (byte === op.f64) code.at += 8;
  else if (!isIn(0x45, 0xc4) && ![0x00, 0x01, 0x05, op.end, 0x0f, 0x1a, 0x1b].includes(byte)) {
    throw new Error(`instruction ${byte.toString(16)}`);
  }
  return byte === op.loop ? 'loop' : 'nothing';
}

/**
 * Rewrites the code section so that loops and memory copies consume fuel.
 * @param fuel the index of the global that holds the fuel. The next global is a temporary for the length of a copy.
 */
function meteredCode(section: Reader, fuel: number): Part[] {
  const get = (index: number) => [op.globalGet, ...leb(index)];
  const set = (index: number) => [op.globalSet, ...leb(index)];
  const pay = (cost: readonly number[]) => [...get(fuel), ...cost, op.subtract, ...set(fuel)];
  const check = [...get(fuel), op.i32, 0, op.lessThan, op.if, noResult, op.unreachable, op.end];
  const inLoop = Uint8Array.from([...pay([op.i32, 1]), ...check]);
  const length = get(fuel + 1);
  const costOfCopy = [...length, op.i32, bytesPerUnitLog, op.shiftRight];
  const beforeCopy = Uint8Array.from([...set(fuel + 1), ...pay(costOfCopy), ...length]);

  const all: Part[] = [leb(section.number())];
  while (!section.isDone) {
    const code = new Reader(section.sized());
    const parts: Part[] = [];
    let copied = 0;
    // Local variables come as pairs of a count and a type.
    code.skipNumbers(2 * code.number());
    while (!code.isDone) {
      const start = code.at;
      const cost = readInstruction(code);
      if (cost === 'nothing') continue;
      const place = cost === 'loop' ? code.at : start;
      parts.push(code.bytes.subarray(copied, place), cost === 'loop' ? inLoop : beforeCopy);
      copied = place;
    }
    all.push(...sized([...parts, code.bytes.subarray(copied)]));
  }
  return all;
}

/**
 * Rewrites a WebAssembly module so that its loops and memory copies consume fuel.
 * @param wasm a module that has globals of its own, and imports none
 */
export function addFuelMetering(wasm: Uint8Array): Uint8Array<ArrayBuffer> {
  const module = new Reader(wasm.subarray(headerBytes));
  let all: Part[] = [wasm.subarray(0, headerBytes)];
  let fuel = 0;
  while (!module.isDone) {
    const id = module.byte();
    const section = new Reader(module.sized());
    let parts: Part[] = [section.bytes];
    if (id === sections.globals) {
      fuel = section.number();
      parts = [leb(fuel + 2), section.rest(), mutableZero, mutableZero];
    } else if (id === sections.exports) {
      const name = sized([new TextEncoder().encode(fuelExportName)]);
      parts = [leb(section.number() + 1), section.rest(), ...name, [globalKind], leb(fuel)];
    } else if (id === sections.code) parts = meteredCode(section, fuel);
    all = all.concat([[id]], sized(parts));
  }
  const result = new Uint8Array(lengthOf(all));
  let at = 0;
  for (const part of all) {
    result.set(part, at);
    at += part.length;
  }
  return result;
}
