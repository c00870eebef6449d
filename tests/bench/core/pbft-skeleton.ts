/**
 * A lower bound for JavaScript: only the messages of PBFT in a fault-free view, without any safety. There are no
 * digests, signatures or checkpoints. Votes are counted, and committed batches are executed in order and answered.
 */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import {
  serviceForLoad,
  ClosedLoopLoad,
  type BenchLoad,
  type BenchCluster,
} from './closed-loop.ts';

type Message =
  | { readonly type: 'pre-prepare'; readonly n: number; readonly batch: readonly ClientRequest[] }
  | { readonly type: 'prepare' | 'commit'; readonly n: number };

interface Slot {
  batch: readonly ClientRequest[] | null;
  prepares: number;
  commits: number;
  prepared: boolean;
}

interface Node {
  readonly slots: Map<number, Slot>;
  readonly service: Service;
  executed: number;
  index: number;
  inbox: Message[];
}

export class PbftSkeleton implements BenchCluster {
  readonly #nodes: Node[];
  readonly #quorum: number;
  #committed = 0;
  #proposed = 0;

  constructor(n: number) {
    this.#quorum = byzantineQuorum(n);
    this.#nodes = Array.from({ length: n }, () => {
      return { slots: new Map(), service: serviceForLoad(), executed: 0, index: 0, inbox: [] };
    });
  }

  get decisions(): number {
    return this.#nodes[0]?.executed ?? 0;
  }

  commit(count: number, load: BenchLoad): void {
    const loop = new ClosedLoopLoad(this.#committed + 1, count, load);
    this.#committed += count;
    const [primary] = this.#nodes as [Node];
    while (!loop.isDone) {
      for (const batch of loop.due())
        this.#broadcast({ type: 'pre-prepare', n: ++this.#proposed, batch });
      const before = primary.index;
      for (const node of this.#nodes) {
        const { inbox } = node;
        node.inbox = [];
        for (const message of inbox) this.#receive(node, message);
      }
      loop.answered(primary.index - before);
    }
  }

  #broadcast(message: Message): void {
    for (const node of this.#nodes) node.inbox.push(message);
  }

  #receive(node: Node, message: Message): void {
    let slot = node.slots.get(message.n);
    if (!slot) {
      // Ignore late votes for executed batches.
      if (message.n <= node.executed) return;
      slot = { batch: null, prepares: 0, commits: 0, prepared: false };
      node.slots.set(message.n, slot);
    }
    if (message.type === 'pre-prepare') {
      slot.batch = message.batch;
      if (node !== this.#nodes[0]) this.#broadcast({ type: 'prepare', n: message.n });
    } else if (message.type === 'prepare') slot.prepares++;
    else slot.commits++;
    if (!slot.prepared && slot.batch && slot.prepares >= this.#quorum - 1) {
      slot.prepared = true;
      this.#broadcast({ type: 'commit', n: message.n });
    }
    execute(node, this.#quorum);
  }
}

function execute(node: Node, quorum: number): void {
  for (;;) {
    const slot = node.slots.get(node.executed + 1);
    if (!slot?.batch || !slot.prepared || slot.commits < quorum) return;
    node.slots.delete(++node.executed);
    for (const request of slot.batch) node.service.execute(request, ++node.index);
  }
}
