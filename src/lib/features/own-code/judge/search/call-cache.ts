/**
 * Memoizes the calls into a student's file across runs. The file is deterministic, so all incarnations with the same
 * start form a tree of calls. Only a call that is not in the tree runs in the sandbox, from the nearest snapshot.
 */
import type { FileCall, FileStep, OpenFile, RunningFile } from '#protocols/own/calls.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';

/** The most sandbox snapshots that the cache keeps. Each takes about 300 KB, and at most 1.2 MB. */
const snapshotsMax = 64;
/** An incarnation that ends after this many sandbox calls saves a snapshot, which is cheaper than repeating them. */
const callsWorthSaving = 4;

/** The state of an incarnation after some calls. */
interface IncarnationNode {
  /** How to get here: by a call from another node, or by opening the file. */
  readonly origin:
    | { readonly node: IncarnationNode; readonly call: FileCall }
    | (() => RunningFile);
  /** The result and the next node of each cached call from this state. The key is the call as JSON. */
  readonly next: Map<string, { readonly step: FileStep; readonly node: IncarnationNode }>;
}

export class CallCache {
  /** An LRU cache of sandbox snapshots. */
  readonly #snapshots = new BoundedMap<IncarnationNode, () => RunningFile>(snapshotsMax, 'write');
  readonly #onSandboxCall: (step: FileStep) => void;

  /** @param onSandboxCall called after each call that the cache cannot answer */
  constructor(onSandboxCall: (step: FileStep) => void) {
    this.#onSandboxCall = onSandboxCall;
  }

  /** Wraps `open` with the cache. A cached incarnation can be saved at no cost at any time, even after it has ended. */
  wrap(open: OpenFile): OpenFile {
    const starts = new Map<string, IncarnationNode>();
    return (setting) => {
      const fixed = { ...setting, diskRecords: new Map(setting.diskRecords) };
      const key = JSON.stringify({ ...setting, diskRecords: [...setting.diskRecords] });
      const start = starts.get(key) ?? { origin: () => open(fixed), next: new Map() };
      starts.set(key, start);
      return new CachedFile(this, start);
    };
  }

  /** Runs `call` in the sandbox. */
  run(file: RunningFile, call: FileCall): FileStep {
    const step = file.call(call);
    this.#onSandboxCall(step);
    return step;
  }

  /** Restores the state of `node` in the sandbox, by replaying the calls since the nearest snapshot. */
  openAt(node: IncarnationNode): RunningFile {
    const calls: FileCall[] = [];
    let origin = this.#snapshotOf(node) ?? node.origin;
    while (typeof origin !== 'function') {
      calls.unshift(origin.call);
      origin = this.#snapshotOf(origin.node) ?? origin.node.origin;
    }
    const file = origin();
    for (const call of calls) this.run(file, call);
    if (calls.length > 0) this.saveAt(node, file);
    return file;
  }

  saveAt(node: IncarnationNode, file: RunningFile): void {
    const snapshot = file.save();
    if (snapshot) this.#snapshots.set(node, snapshot);
  }

  #snapshotOf(node: IncarnationNode): (() => RunningFile) | undefined {
    const snapshot = this.#snapshots.get(node);
    if (snapshot) this.#snapshots.set(node, snapshot);
    return snapshot;
  }
}

class CachedFile implements RunningFile {
  readonly #cache: CallCache;
  #node: IncarnationNode;
  /** The running sandbox instance, if there is one in the state of `#node`. A cache miss opens it. */
  #live: { readonly file: RunningFile; calls: number } | null = null;

  constructor(cache: CallCache, node: IncarnationNode) {
    this.#cache = cache;
    this.#node = node;
  }

  call(call: FileCall): FileStep {
    const node = this.#node;
    const key = JSON.stringify(call);
    let edge = node.next.get(key);
    if (edge) this.close();
    else {
      const live = (this.#live ??= { file: this.#cache.openAt(node), calls: 0 });
      live.calls++;
      edge = {
        step: this.#cache.run(live.file, call),
        node: { origin: { node, call }, next: new Map() },
      };
      node.next.set(key, edge);
      // A failure has ended the incarnation.
      if (edge.step.failure) this.#live = null;
    }
    this.#node = edge.node;
    return edge.step;
  }

  save(): () => RunningFile {
    const node = this.#node;
    return () => new CachedFile(this.#cache, node);
  }

  close(): void {
    if (!this.#live) return;
    const { file, calls } = this.#live;
    if (calls >= callsWorthSaving) this.#cache.saveAt(this.#node, file);
    file.close();
    this.#live = null;
  }
}
