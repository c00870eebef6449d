/** The measured clusters: replicas connected by plain function calls, under constant load. */
import { clientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';

export interface BenchLoad {
  /** Commands in one event for the leader. */
  readonly batch: number;
  /** Such events in flight. The next is submitted when one is answered. */
  readonly inFlight: number;
}

/** A cluster with a leader. */
export interface BenchCluster {
  /** Commits `count` commands (a multiple of the batch) and returns when the leader has executed the last. */
  commit(count: number, load: BenchLoad): void;
}

/** Creates a cluster of `n` with an elected leader. */
export type ClusterFactory = (n: number) => BenchCluster;

const founder = '0'.repeat(32) as MemberId;
const client = clientId(founder, '00000001');

/** A service in which the client of the load has a grant, and so do the clients of `seats`. */
export const serviceForLoad = (seats: readonly MemberId[] = []): Service =>
  new Service({ founder, seats: [...seats], members: [], toleratesLiars: false });

/**
 * Command number `seq`, from 1: a put on one of 100 keys, by a client that has all answers except the last `window`.
 */
export function benchRequestOf(seq: number, window: number): ClientRequest {
  const command = { op: 'put', key: `key-${seq % 100}`, value: `value-${seq}` } as const;
  return { client, seq, ackedBelow: Math.max(1, seq - window), command };
}

/** Counts the batches to submit in a closed loop: first all, then one for each answer. */
export class ClosedLoopLoad {
  readonly #load: BenchLoad;
  #seq: number;
  #left: number;
  #answered = 0;
  #handed = 0;

  constructor(firstSeq: number, count: number, load: BenchLoad) {
    this.#load = load;
    this.#seq = firstSeq;
    this.#left = count;
  }

  get isDone(): boolean {
    return this.#left === 0 && this.#answered === this.#handed;
  }

  answered(count: number): void {
    this.#answered += count;
  }

  /** The batches to submit now. */
  due(): ClientRequest[][] {
    const { batch, inFlight } = this.#load;
    const batches: ClientRequest[][] = [];
    while (this.#left > 0 && this.#handed - this.#answered + batch <= batch * inFlight) {
      const window = batch * inFlight;
      const requests: ClientRequest[] = [];
      for (let i = 0; i < batch; i++) requests.push(benchRequestOf(this.#seq++, window));
      batches.push(requests);
      this.#handed += batch;
      this.#left -= batch;
    }
    return batches;
  }
}
