/** Runs strangers' files in QuickJS. Use it only in a worker or in Node, in a thread that somebody can end. */
import {
  type CompiledFile,
  FileError,
  type FileHost,
  type FileLife,
  type FileRuntime,
  type Sandbox,
} from '#protocols/shared/contract/sandbox.ts';
import quickJsBytes from '#quickjs';
import { QuickJsEngine, type QuickJsEngineImage, type WasmPointer } from './engine.ts';
import { describeSandboxError, tooMuchOutputText } from './failures.ts';
import { addFuelMetering } from './fuel.ts';
import { instrumentFile } from './instrument.ts';
import { parseSourceFile } from './parse.ts';
import { sandboxPrelude, wrapSandboxScript } from './prelude.ts';

/**
 * A unit is about one instruction of QuickJS. An instance starts with `max`, and each call adds `perCall` up to that.
 * So one call may do much, but not every call. The host's work for a text from inside costs `perHostCall`.
 */
const fuel = { max: 50_000_000, perCall: 2_000_000, perHostCall: 300 } as const;
/** All texts that leave the sandbox in one call. After a restart, a Raft commits its whole log in one. */
const outputCharactersMax = 16 * 2 ** 20;
/** Engines that wait for their next file. Each keeps its memory. */
const idleMax = 16;

/** A file that is compiled and has not run. */
interface Template {
  readonly image: QuickJsEngineImage;
  /** The function that serves calls. */
  readonly serve: WasmPointer;
  /** The buffer that `sandboxPrelude` describes. */
  readonly shared: WasmPointer;
  readonly lineCount: number;
}

class FileInstance implements FileLife {
  #engine: QuickJsEngine | null;
  readonly #serve: WasmPointer;
  readonly #release: (engine: QuickJsEngine) => void;
  #marks: Int32Array;

  constructor(
    engine: QuickJsEngine,
    template: Template,
    seed: number,
    release: (engine: QuickJsEngine) => void,
  ) {
    engine.restore(template.image);
    engine.fuel.value = fuel.max;
    new Uint32Array(engine.buffer, template.shared, 1)[0] = seed;
    this.#engine = engine;
    this.#serve = template.serve;
    this.#release = release;
    this.#marks = new Int32Array(engine.buffer, template.shared + 4, template.lineCount + 1);
  }

  call(text: string, host?: FileHost): string {
    const engine = this.#engine;
    if (!engine) throw new Error('this life has ended');
    let characters = 0;
    const counted = (output: string): string => {
      characters += output.length;
      if (characters > outputCharactersMax) throw new FileError(tooMuchOutputText, this.line());
      return output;
    };
    engine.host = (output) => {
      engine.fuel.value -= fuel.perHostCall;
      counted(output);
      return host?.(output);
    };
    engine.fuel.value = Math.min(fuel.max, engine.fuel.value + fuel.perCall);
    this.#marks.fill(0);
    try {
      return counted(engine.callWithText(this.#serve, text));
    } catch (error) {
      const description =
        error instanceof FileError ? null : describeSandboxError(error, engine.fuel.value);
      this.close();
      throw description === null ? error : new FileError(description, this.line());
    }
  }

  line(): number | null {
    const line = this.#marks[0] ?? 0;
    return line >= 1 && line < this.#marks.length ? line : null;
  }

  lines(): number[] {
    const lines: number[] = [];
    for (let line = 1; line < this.#marks.length; line++) if (this.#marks[line]) lines.push(line);
    return lines;
  }

  close(): void {
    if (!this.#engine) return;
    this.#marks = this.#marks.slice();
    this.#release(this.#engine);
    this.#engine = null;
  }
}

class QuickJsSandbox implements Sandbox {
  readonly #module: WebAssembly.Module;
  readonly #empty: QuickJsEngineImage;
  /** An instance that nobody closes is collected with its engine, so it leaks nothing. */
  readonly #idle: QuickJsEngine[] = [];

  constructor(module: WebAssembly.Module) {
    this.#module = module;
    const engine = this.#engine();
    engine.fuel.value = fuel.max;
    engine.boot();
    this.#empty = engine.save();
    this.#release(engine);
  }

  compile(source: string, runtime: FileRuntime): CompiledFile {
    const { script, lineCount, writers } = instrumentFile(parseSourceFile(source));
    const template = this.#templateOf(wrapSandboxScript(script, runtime), runtime, lineCount);
    return {
      open: (seed) => new FileInstance(this.#engine(), template, seed, this.#release),
      linesWriting: (name) => [...(writers.get(name) ?? [])],
    };
  }

  #templateOf(script: string, runtime: FileRuntime, lineCount: number): Template {
    const engine = this.#engine();
    engine.restore(this.#empty);
    engine.fuel.value = fuel.max;
    try {
      const shared = engine.newSharedBuffer(4 * (lineCount + 2));
      const serve = engine.call(engine.evaluate(sandboxPrelude), [
        engine.newHostFunction(),
        shared.value,
        engine.evaluate(script),
        engine.evaluate(`'use strict'; ${runtime.source}`),
      ]);
      return { image: engine.save(), serve, shared: shared.start, lineCount };
    } catch (error) {
      const description = describeSandboxError(error, engine.fuel.value);
      throw description === null ? error : new FileError(description, null);
    } finally {
      this.#release(engine);
    }
  }

  #engine(): QuickJsEngine {
    return this.#idle.pop() ?? new QuickJsEngine(this.#module);
  }

  readonly #release = (engine: QuickJsEngine): void => {
    if (this.#idle.length < idleMax) this.#idle.push(engine);
  };
}

/** Fetches and compiles QuickJS. Call it once in a worker. @throws if the engine does not load */
export async function loadSandbox(): Promise<Sandbox> {
  return new QuickJsSandbox(await WebAssembly.compile(addFuelMetering(await quickJsBytes())));
}
