/**
 * One instance of QuickJS with its own memory, called through its C interface. We avoid the package's JavaScript
 * wrapper: it starts instances only asynchronously, exposes the clock, and keeps state outside the memory. Here the
 * memory is the whole state, so restoring a snapshot starts a file in microseconds, whatever the previous file did.
 */
import { fuelExportName } from './fuel.ts';

/** The QuickJS build minifies its export and import names. A test checks both tables against the package. */
export const quickJsExportNames = {
  malloc: 'v',
  free: 'M',
  QTS_RuntimeSetMaxStackSize: 'D',
  QTS_GetUndefined: 'E',
  QTS_NewRuntime: 'K',
  QTS_NewContext: 'N',
  QTS_FreeValuePointer: 'P',
  QTS_FreeCString: 'S',
  QTS_NewArrayBuffer: 'X',
  QTS_NewString: '_',
  QTS_GetString: '$',
  QTS_Call: 'ma',
  QTS_ResolveException: 'na',
  QTS_Eval: 'pa',
  QTS_NewFunction: 'Da',
} as const;
const startupNames = { construct: 'u', setStack: 'Ma', getStack: 'Oa' } as const;
export const quickJsImportNames = { memory: 'a', growMemory: 'k', callHost: 's' } as const;

type Functions<Names> = Record<keyof Names, (...values: number[]) => number>;
/** An address in the engine's memory. */
export type WasmPointer = number;

export const sandboxMemoryMiB = 32;
const pages = sandboxMemoryMiB * 16;
/** The build reserves this much between its static data and its heap. */
const stackAreaBytes = 5 * 2 ** 20;
/** The part of the stack area that QuickJS may use. It must overflow before the browser's own stack does. */
const stackBytes = 64 * 1_024;
/** An allocation of this size finds the end of the heap, because no gap is this large before the file has run. */
const gapBytesMax = 8 * 2 ** 20;
/** The number of bytes at the end of the memory that are left to the allocator itself. */
const lastBytes = 16 * 1_024;
const longText = 2 ** 16;

/** The engine asked for more than its memory. */
export class SandboxMemoryError extends Error {}
/** The code in the engine threw. The message is the thrown value as text. */
export class SandboxThrownError extends Error {}

/** The state of an engine between two calls. */
export interface QuickJsEngineImage {
  readonly context: WasmPointer;
  readonly data: Uint8Array;
  readonly heap: Uint8Array;
  /** The last bytes of the memory. */
  readonly end: Uint8Array;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

function named<Names extends Record<string, string>>(names: Names, from: WebAssembly.Exports) {
  const pairs = Object.entries(names).map(([name, short]) => [name, from[short]]);
  return Object.fromEntries(pairs) as Functions<Names>;
}

export class QuickJsEngine {
  /** Handles the calls that sandboxed code makes to the function from {@link newHostFunction}. */
  host: (text: string) => string | undefined = () => undefined;
  readonly fuel: { value: number };
  readonly buffer: ArrayBuffer;
  readonly #bytes: Uint8Array;
  readonly #words: Uint32Array;
  readonly #c: Functions<typeof quickJsExportNames>;
  readonly #startup: Functions<typeof startupNames>;
  /** The stack grows down from here, and the heap up. */
  readonly #heapStart: WasmPointer;
  #context: WasmPointer = 0;

  /** @param module QuickJS, after `addFuelMetering` */
  constructor(module: WebAssembly.Module) {
    const memory = new WebAssembly.Memory({ initial: pages, maximum: pages });
    // Stub out the imports for the clock, the time zone, the environment and files: each returns 0.
    const nothing = WebAssembly.Module.imports(module).map(({ name }) => [name, () => 0]);
    const imports = {
      ...Object.fromEntries(nothing),
      [quickJsImportNames.memory]: memory,
      [quickJsImportNames.growMemory]: () => {
        throw new SandboxMemoryError();
      },
      [quickJsImportNames.callHost]: (
        _context: WasmPointer,
        _self: WasmPointer,
        count: number,
        first: WasmPointer,
      ) => {
        const answer = this.host(count > 0 ? this.#textOf(first) : '');
        return answer === undefined ? 0 : this.#newString(answer);
      },
    };
    const { exports } = new WebAssembly.Instance(module, { a: imports });
    this.buffer = memory.buffer;
    this.#bytes = new Uint8Array(memory.buffer);
    this.#words = new Uint32Array(memory.buffer);
    this.#c = named(quickJsExportNames, exports);
    this.#startup = named(startupNames, exports);
    this.fuel = exports[fuelExportName] as WebAssembly.Global;
    this.#heapStart = this.#startup.getStack();
  }

  /** Makes the context of a new engine. All other engines get theirs from {@link restore}. */
  boot(): void {
    this.#startup.construct();
    const runtime = this.#c.QTS_NewRuntime();
    this.#c.QTS_RuntimeSetMaxStackSize(runtime, stackBytes);
    this.#context = this.#c.QTS_NewContext(runtime, 0);
  }

  save(): QuickJsEngineImage {
    const heapEnd = this.#freeBlockOf(gapBytesMax);
    return {
      context: this.#context,
      data: this.#bytes.slice(0, this.#heapStart - stackAreaBytes),
      heap: this.#bytes.slice(this.#heapStart, heapEnd),
      end: this.#bytes.slice(-lastBytes),
    };
  }

  /**
   * Like {@link save}, but for a file that has run, whose heap may have gaps of any size. To confirm the end of the
   * heap, it allocates one block from there to the end of the memory.
   * @returns `null` if the heap is larger than `heapBytesMax`
   */
  saveSmall(heapBytesMax: number): QuickJsEngineImage | null {
    try {
      const heapEnd = this.#freeBlockOf(gapBytesMax);
      if (heapEnd - this.#heapStart > heapBytesMax) return null;
      const rest = this.#bytes.length - lastBytes - heapEnd;
      return this.#freeBlockOf(rest) === heapEnd ? this.save() : null;
    } catch (error) {
      if (!(error instanceof SandboxMemoryError)) throw error;
      this.#startup.setStack(this.#heapStart);
      return null;
    }
  }

  /** Restores a snapshot. This also repairs an engine that was interrupted in the middle of a call. */
  restore({ context, data, heap, end }: QuickJsEngineImage): void {
    this.#context = context;
    this.#bytes.set(data);
    this.#bytes.set(heap, this.#heapStart);
    this.#bytes.set(end, this.#bytes.length - lastBytes);
    this.#startup.setStack(this.#heapStart);
  }

  /**
   * Evaluates a script in the engine, and returns a pointer to its value.
   * @throws SandboxThrownError
   */
  evaluate(script: string): WasmPointer {
    const { start, length } = this.#write(script);
    const name = this.#write('file').start;
    const value = this.#c.QTS_Eval(this.#context, start, length, name, 0, 0);
    this.#c.free(start);
    return this.#unlessThrown(value);
  }

  newHostFunction(): WasmPointer {
    return this.#c.QTS_NewFunction(this.#context, this.#write('host').start, 1, 0, 1);
  }

  /** An `ArrayBuffer` of zeros in the engine, and the place in {@link buffer} where we can read it. */
  newSharedBuffer(length: number): { readonly value: WasmPointer; readonly start: WasmPointer } {
    const start = this.#c.malloc(length);
    this.#bytes.fill(0, start, start + length);
    return { value: this.#c.QTS_NewArrayBuffer(this.#context, start, length), start };
  }

  /**
   * Calls a function in the engine.
   * @throws SandboxThrownError if that function throws
   */
  call(callee: WasmPointer, values: readonly WasmPointer[]): WasmPointer {
    const c = this.#c;
    const list = c.malloc(4 * values.length);
    this.#words.set(values, list / 4);
    const result = c.QTS_Call(this.#context, callee, c.QTS_GetUndefined(), values.length, list);
    c.free(list);
    return this.#unlessThrown(result);
  }

  /**
   * Calls a function in the engine that takes a string and returns one.
   * @throws SandboxThrownError
   */
  callWithText(callee: WasmPointer, text: string): string {
    const value = this.#newString(text);
    const result = this.call(callee, [value]);
    const answer = this.#textOf(result);
    this.#c.QTS_FreeValuePointer(this.#context, value);
    this.#c.QTS_FreeValuePointer(this.#context, result);
    return answer;
  }

  /**
   * Returns the address of a free block of `length` bytes.
   * @throws SandboxMemoryError
   */
  #freeBlockOf(length: number): WasmPointer {
    const start = this.#c.malloc(length);
    this.#c.free(start);
    return start;
  }

  #unlessThrown(value: WasmPointer): WasmPointer {
    const thrown = this.#c.QTS_ResolveException(this.#context, value);
    if (thrown !== 0) throw new SandboxThrownError(this.#textOf(thrown));
    return value;
  }

  /** Writes a C string, which the caller frees. */
  #write(text: string): { readonly start: WasmPointer; readonly length: number } {
    // For a short text, allocate the UTF-8 worst case, which is faster. For a long one, count bytes to save memory.
    const room = text.length < longText ? 3 * text.length : encoder.encode(text).length;
    const start = this.#c.malloc(room + 1);
    const { written } = encoder.encodeInto(text, this.#bytes.subarray(start, start + room));
    this.#bytes[start + written] = 0;
    return { start, length: written };
  }

  #newString(text: string): WasmPointer {
    const { start } = this.#write(text);
    const value = this.#c.QTS_NewString(this.#context, start);
    this.#c.free(start);
    return value;
  }

  #textOf(value: WasmPointer): string {
    const start = this.#c.QTS_GetString(this.#context, value);
    if (start === 0) return '';
    const text = decoder.decode(this.#bytes.subarray(start, this.#bytes.indexOf(0, start)));
    this.#c.QTS_FreeCString(this.#context, start);
    return text;
  }
}
