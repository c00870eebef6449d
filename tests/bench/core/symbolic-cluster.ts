/**
 * A protocol core of this project with symbolic signatures. They are made and checked in the same places as in a host,
 * unless a message has no effect. Digests are real. Writes finish at once, and no timer fires. Replicas pass the same
 * objects to each other, but each core computes all hashes itself.
 */
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event, Replica } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { signatureClaimsIn, type SignatureClaims } from '#runtime/host/crypto/signature-claims.ts';
import { MessageSigner } from '#runtime/host/crypto/message-signer.ts';
import { SymbolicKeys } from '#runtime/simulator/signatures/symbolic.ts';
import type { BenchedProtocol } from './benched-protocols.ts';
import {
  serviceForLoad,
  ClosedLoopLoad,
  benchRequestOf,
  type BenchLoad,
  type BenchCluster,
} from './closed-loop.ts';

interface Node<M, S, N> {
  readonly self: ReplicaId;
  readonly replica: Replica<M, S, N>;
  readonly signing: MessageSigner;
  inbox: Received<M>[];
}
type Received<M> = Extract<Event<M>, { type: 'receive' }>;
type Asked<M> = Extract<Event<M>, { type: 'request' }>;

export class SymbolicCluster<M, S, N> implements BenchCluster {
  readonly #measured: BenchedProtocol<M, S, N>;
  readonly #nodes: Node<M, S, N>[];
  readonly #keys: SymbolicKeys;
  readonly #places: ReadonlyMap<ReplicaId, number>;
  readonly #client = ownerOf(benchRequestOf(1, 1).client);
  #committed = 0;
  #answered = 0;
  /** Submitted batches, and how many of them were proposed. */
  #handed = 0;
  #proposed = 0;

  constructor(measured: BenchedProtocol<M, S, N>, n: number) {
    const { name: protocol, version, create } = measured.protocol;
    const domain = { protocol, version, cluster: 'ab'.repeat(32), epoch: 1 };
    const ids = Array.from({ length: n }, (_, i) => i.toString(16).padStart(32, '0') as ReplicaId);
    this.#measured = measured;
    this.#keys = new SymbolicKeys(1, domain, ids);
    this.#places = new Map(ids.map((id, i) => [id, i]));
    this.#nodes = ids.map((self) => {
      const service = serviceForLoad();
      const context = { self, voters: ids, timing: profiles.fast, service };
      const signing = new MessageSigner(this.#keys.signerOf(self));
      return { self, replica: create(context), signing, inbox: [] };
    });
    const start = { type: 'start', durable: new Map(), incarnation: 1 } as const;
    for (const node of this.#nodes) this.#step(node, start);
  }

  /** Batches or blocks that the first replica has executed. */
  get decisions(): number {
    const [first] = this.#nodes as [Node<M, S, N>];
    return this.#measured.decisions(first.replica.state);
  }

  /**
   * The first replica takes all requests. Each batch is submitted once the previous one was proposed, so none grows.
   */
  commit(count: number, load: BenchLoad): void {
    const loop = new ClosedLoopLoad(this.#committed + 1, count, load);
    this.#committed += count;
    const client = this.#keys.signerOf(this.#client);
    const [first] = this.#nodes as [Node<M, S, N>];
    const due: SignedRequest[][] = [];
    while (!loop.isDone) {
      for (const batch of loop.due()) {
        due.push(batch.map((request) => client.signRequest(request) as SignedRequest));
      }
      this.#answered = 0;
      while (due.length > 0 && this.#proposed >= this.#handed) {
        this.#handed++;
        this.#receive(first, { type: 'request', requests: due.shift() ?? [] });
      }
      for (const node of this.#nodes) this.#turn(node);
      loop.answered(this.#answered);
    }
  }

  /** `node` handles all its messages. */
  #turn(node: Node<M, S, N>): void {
    const { inbox } = node;
    node.inbox = [];
    for (const event of inbox) this.#receive(node, event);
    node.signing.endTurn();
  }

  #receive(node: Node<M, S, N>, event: Received<M> | Asked<M>): void {
    const isMessage = event.type === 'receive';
    const { relevanceOf } = this.#measured.protocol;
    if (isMessage && relevanceOf?.(node.replica.state, event.message) === 'settled') {
      return this.#step(node, { ...event, type: 'unverified' });
    }
    if (this.#isGood(signatureClaimsIn(isMessage ? event.message : event.requests)))
      this.#step(node, event);
  }

  #isGood({ statements, requests }: SignatureClaims): boolean {
    for (const statement of statements) if (!this.#keys.verify(statement)) return false;
    for (const request of requests) if (!this.#keys.verifyRequest(request)) return false;
    return true;
  }

  #step(node: Node<M, S, N>, event: Event<M>): void {
    const { self } = node;
    for (const effect of node.replica.step(event)) {
      if (effect.type === 'reply' && node === this.#nodes[0]) this.#answered++;
      if (effect.type !== 'send') continue;
      if (this.#measured.proposes(effect.message)) this.#proposed++;
      const message = node.signing.sign(effect.message) as M;
      const received = { type: 'receive', from: self, message } as const;
      for (const to of effect.to) {
        if (to === self) this.#step(node, received);
        else this.#nodes[this.#places.get(to) as number]?.inbox.push(received);
      }
    }
  }
}
