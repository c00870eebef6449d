/** Runs untrusted files in QuickJS. Use it only in a worker or in Node, in a thread that can be killed. */
import {
  type CompiledFile,
  FileError,
  type HostCallHandler,
  type FileIncarnation,
  type CoverageProbe,
  type FileRuntime,
  type Sandbox,
} from '#protocols/shared/contract/sandbox.ts';
import quickJsBytes from '#quickjs';
import { QuickJsEngine, type QuickJsEngineImage, type WasmPointer } from './engine.ts';
import { describeSandboxError, tooMuchOutputText } from './failures.ts';
import { addFuelMetering } from './fuel.ts';
import { instrumentFile, type InstrumentedFile } from './instrument.ts';
import { parseSourceFile } from './parse.ts';
import { sandboxPrelude, wrapSandboxScript } from './prelude.ts';

/**
 * A token bucket for CPU work; one unit is about one QuickJS instruction. An instance starts with `max`, and each call
 * refills `perCall`, up to `max`. Each call from the sandbox to the host costs `perHostCall`.
 */
const fuel = { max: 50_000_000, perCall: 2_000_000, perHostCall: 300 } as const;
/** The limit on all output of one call. It is large because a restarted Raft commits its whole log in one call. */
const outputCharactersMax = 16 * 2 ** 20;
/** The size of the pool of idle engines, each of which keeps its memory. The judge's largest cluster needs 31. */
const idleMax = 32;
/** The largest heap that a snapshot may have. A Raft with a short log needs about a fifth of it. */
const savedHeapBytesMax = 2 ** 20;

/** A memory snapshot of the engine with a compiled file, taken before the first call or between two calls. */
interface Template {
  readonly image: QuickJsEngineImage;
  readonly fuelLeft: number;
  /** The function inside the engine that handles the host's calls. */
  readonly serve: WasmPointer;
  /** The buffer shared with the sandbox: the state of `Math.random`, then the probes' marks (`sandboxPrelude`). */
  readonly shared: WasmPointer;
  readonly lineCount: number;
  readonly probes: readonly CoverageProbe[];
}

interface EnginePool {
  take(): QuickJsEngine;
  release(engine: QuickJsEngine): void;
}

class FileInstance implements FileIncarnation {
  #engine: QuickJsEngine | null;
  readonly #template: Template;
  readonly #pool: EnginePool;
  #marks: Int32Array;

  /** @param seed the seed of `Math.random`; `null` continues the random sequence of the template */
  constructor(pool: EnginePool, template: Template, seed: number | null) {
    const engine = pool.take();
    engine.restore(template.image);
    engine.fuel.value = template.fuelLeft;
    if (seed !== null) new Uint32Array(engine.buffer, template.shared, 1)[0] = seed;
    this.#engine = engine;
    this.#template = template;
    this.#pool = pool;
    this.#marks = new Int32Array(engine.buffer, template.shared + 4, template.probes.length + 1);
  }

  call(text: string, host?: HostCallHandler): string {
    const engine = this.#running();
    let characters = 0;
    const counted = (output: string): string => {
      characters += output.length;
      if (characters > outputCharactersMax)
        throw new FileError(tooMuchOutputText, this.currentLine());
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
      return counted(engine.callWithText(this.#template.serve, text));
    } catch (error) {
      const description =
        error instanceof FileError ? null : describeSandboxError(error, engine.fuel.value);
      this.close();
      throw description === null ? error : new FileError(description, this.currentLine());
    }
  }

  currentLine(): number | null {
    const line = this.#marks[0] ?? 0;
    return line >= 1 && line <= this.#template.lineCount ? line : null;
  }

  executedLines(): number[] {
    const statements = this.executedProbes().filter(({ kind }) => kind === 'statement');
    return [...new Set(statements.map(({ line }) => line))];
  }

  executedProbes(): CoverageProbe[] {
    return this.#template.probes.filter((_, i) => this.#marks[i + 1] !== 0);
  }

  save(): (() => FileIncarnation) | null {
    const engine = this.#running();
    const fuelLeft = engine.fuel.value;
    // Refill the fuel while saving: the allocator consumes fuel, which must not count against the student's file.
    engine.fuel.value = fuel.max;
    const image = engine.saveSmall(savedHeapBytesMax);
    engine.fuel.value = fuelLeft;
    if (!image) return null;
    const template = { ...this.#template, image, fuelLeft };
    return () => new FileInstance(this.#pool, template, null);
  }

  close(): void {
    if (!this.#engine) return;
    this.#marks = this.#marks.slice();
    this.#pool.release(this.#engine);
    this.#engine = null;
  }

  #running(): QuickJsEngine {
    if (!this.#engine) throw new Error('this incarnation has ended');
    return this.#engine;
  }
}

class QuickJsSandbox implements Sandbox, EnginePool {
  readonly #module: WebAssembly.Module;
  readonly #empty: QuickJsEngineImage;
  /** The pool references only idle engines, so an unclosed instance is garbage-collected with its engine. */
  readonly #idle: QuickJsEngine[] = [];

  constructor(module: WebAssembly.Module) {
    this.#module = module;
    const engine = this.take();
    engine.fuel.value = fuel.max;
    engine.boot();
    this.#empty = engine.save();
    this.release(engine);
  }

  compile(source: string, runtime: FileRuntime): CompiledFile {
    const file = instrumentFile(parseSourceFile(source, runtime.sourceCharactersMax));
    const template = this.#templateOf(file, runtime);
    return {
      probes: file.probes,
      startIncarnation: (seed) => new FileInstance(this, template, seed),
      linesWriting: (name) => [...(file.writers.get(name) ?? [])],
    };
  }

  #templateOf({ script, lineCount, probes }: InstrumentedFile, runtime: FileRuntime): Template {
    const engine = this.take();
    engine.restore(this.#empty);
    engine.fuel.value = fuel.max;
    try {
      const shared = engine.newSharedBuffer(4 * (probes.length + 2));
      const serve = engine.call(engine.evaluate(sandboxPrelude), [
        engine.newHostFunction(),
        shared.value,
        engine.evaluate(wrapSandboxScript(script, runtime)),
        engine.evaluate(`'use strict'; ${runtime.source}`),
      ]);
      const image = engine.save();
      return { image, fuelLeft: fuel.max, serve, shared: shared.start, lineCount, probes };
    } catch (error) {
      const description = describeSandboxError(error, engine.fuel.value);
      throw description === null ? error : new FileError(description, null);
    } finally {
      this.release(engine);
    }
  }

  take(): QuickJsEngine {
    return this.#idle.pop() ?? new QuickJsEngine(this.#module);
  }

  release(engine: QuickJsEngine): void {
    if (this.#idle.length < idleMax) this.#idle.push(engine);
  }
}

/** Fetches and compiles QuickJS. Call it once in a worker. @throws if the engine does not load */
export async function loadSandbox(): Promise<Sandbox> {
  return new QuickJsSandbox(await WebAssembly.compile(addFuelMetering(await quickJsBytes())));
}
