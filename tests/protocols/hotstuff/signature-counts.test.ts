/** How many replica signatures the host of each replica checks for a block. */
import { expect, test } from 'vitest';
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { clientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import type { HostEnvironment } from '#runtime/host/environment.ts';
import { ReplicaHost } from '#runtime/host/host.ts';
import { InboundVerifier } from '#runtime/host/inbound-verifier.ts';
import { createEpochSigner, EpochVerifier } from '#runtime/host/crypto/signatures.ts';
import { createKeyCheck } from '#runtime/host/crypto/key-check.ts';
import { runInTimeSlice } from '#runtime/host/time/time-slices.ts';
import { nonEmpty } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { testService } from '../fixtures/service.ts';

const cluster = 'ab'.repeat(32);
const domain = { protocol: 'hotstuff', version: hotStuff.version, cluster, epoch: 1 };

interface Seat {
  readonly self: ReplicaId;
  readonly publicKey: Uint8Array;
}
const seatOf = (place: number): Seat => {
  const publicKey = ed25519.getPublicKey(new Uint8Array(32).fill(place + 1));
  return { self: memberIdOf(publicKey), publicKey };
};

/** Every signature is 64 empty bytes: this test only counts them. Messages arrive in the order they were sent. */
class Cluster {
  readonly seats: readonly Seat[];
  readonly states = new Map<ReplicaId, Readonly<HotStuffState>>();
  /** By replica: texts of the statements that it checked. */
  readonly verified = new Map<ReplicaId, string[]>();
  readonly intakes = new Map<ReplicaId, InboundVerifier<HotStuffMessage>>();
  /** Everything that was sent, with its sender. */
  readonly sent: { readonly from: ReplicaId; readonly message: HotStuffMessage }[] = [];
  /** Statements that a replica checked although it had signed them itself. */
  ownVerified = 0;
  #way: (() => void)[] = [];
  #seq = 0;

  constructor(n: number) {
    this.seats = Array.from({ length: n }, (_, i) => seatOf(i));
    for (const seat of this.seats) this.#start(seat);
  }

  /** All execute one more command. */
  async write(): Promise<void> {
    const [{ self, publicKey }] = this.seats as [Seat];
    const holder = { self, publicKey, sign: () => Promise.resolve(new Uint8Array(64)) };
    const client = clientId(self, '00000001');
    const seq = ++this.#seq;
    const command = { op: 'put', key: 'k', value: String(seq) } as const;
    const request: SignedRequest = await createEpochSigner(holder, domain).signRequest({
      client,
      seq,
      ackedBelow: seq,
      command,
    });
    for (const intake of this.intakes.values()) {
      intake.receive(self, { type: 'requests', requests: [request] });
    }
    await this.settle();
  }

  /** Delivers messages until none is left. */
  async settle(): Promise<void> {
    for (let idle = 0; idle < 20; idle++) {
      await new Promise((resolve) => setImmediate(resolve));
      const way = this.#way;
      this.#way = [];
      if (way.length > 0) idle = 0;
      for (const arrive of way) arrive();
    }
  }

  #start({ self, publicKey }: Seat): void {
    const voters = this.seats.map((seat) => seat.self);
    const replica = hotStuff.create({
      self,
      voters,
      timing: profiles.fast,
      service: testService(),
    });
    const seen: string[] = [];
    this.verified.set(self, seen);
    this.states.set(self, replica.state);
    const keys = new Map(this.seats.map((seat) => [seat.self, bytesToHex(seat.publicKey)]));
    const verify = (key: Uint8Array, text: Uint8Array) => {
      const read = new TextDecoder().decode(text);
      const isStatement = read.startsWith('synod/statement');
      if (isStatement) seen.push(read);
      if (isStatement && bytesToHex(key) === bytesToHex(publicKey)) this.ownVerified++;
      return Promise.resolve(true);
    };
    const verifier = new EpochVerifier(domain, keys, {
      verify,
      isAcceptableKey: createKeyCheck(runInTimeSlice),
    });
    const sign = (text: Uint8Array) => {
      const short = utf8ToBytes(`${self} ${new TextDecoder().decode(text).slice(-60)}`);
      return Promise.resolve(Uint8Array.from({ length: 64 }, (_, i) => short[i] ?? 0));
    };
    const host = new ReplicaHost(replica, this.#environment(self), {
      self,
      voters,
      cluster: cluster.slice(0, 16),
      incarnation: 1,
      stallTicks: Infinity,
      signer: createEpochSigner({ self, publicKey, sign }, domain, verifier),
      onStatement: null,
      turnEnded: () => intake.turnEnded(),
    });
    const intake = new InboundVerifier<HotStuffMessage>({
      verifier,
      deliver: (arrival) => host.receive(arrival),
      refused: (from, why) => {
        throw new Error(`from ${from}: ${why}`);
      },
      relevanceOf: (message) => hotStuff.relevanceOf?.(replica.state, message) ?? 'needed',
      onStatement: null,
    });
    this.intakes.set(self, intake);
    host.start(new Map());
  }

  #environment(self: ReplicaId): HostEnvironment<HotStuffMessage, never> {
    return {
      now: () => 0,
      setAlarm: () => undefined,
      random: () => 0,
      wallClock: () => 0,
      persist: (_writes, done) => done({ ok: true }),
      halted: (why) => {
        throw new Error(why);
      },
      send: ({ messages }) => {
        for (const { to, envelope } of messages) {
          for (const message of envelope.messages) this.sent.push({ from: self, message });
          const arrival = { type: 'envelope', from: self, envelope } as const;
          for (const id of to) {
            this.#way.push(() => this.intakes.get(id)?.receive(self, arrival));
          }
        }
      },
    };
  }
}

/** How often each is there. */
function countBy(texts: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return counts;
}

test.each(bySuiteSize({ quick: [4], full: [4, 16, 31] }))(
  '%i replicas: for a block each checks a quorum of votes once, and the proposal',
  async (n) => {
    const quorum = byzantineQuorum(n);
    const cluster = new Cluster(n);
    for (let i = 0; i < 6; i++) await cluster.write();
    const heights = [...cluster.states.values()].map(({ lastCommitted }) => lastCommitted.height);
    expect(Math.min(...heights)).toBeGreaterThanOrEqual(6);
    for (const texts of nonEmpty(cluster.verified.values())) {
      const proposals = texts.filter((text) => text.includes('"PROPOSAL"'));
      expect(new Set(proposals).size).toBe(proposals.length);
      const votes = countBy(texts.filter((text) => text.includes('"VOTE"')));
      for (const count of nonEmpty(votes.values())) expect(count).toBeLessThanOrEqual(quorum);
      expect(votes.size + 1).toBeGreaterThanOrEqual(6);
    }
    expect(cluster.ownVerified).toBe(0);
    // Repeated messages cost nothing: here the newest proposal with its certificate.
    const last = cluster.sent.findLast(({ message }) => message.type === 'PROPOSAL');
    if (!last) throw new Error('nothing was proposed');
    const before = [...cluster.verified.values()].map(({ length }) => length);
    const envelope = {
      cluster: '',
      incarnation: 1,
      lamport: 1,
      clock: [],
      steps: [],
      messages: [],
    };
    for (const [id, intake] of cluster.intakes) {
      if (id === last.from) continue;
      const messages = [last.message];
      intake.receive(last.from, {
        type: 'envelope',
        from: last.from,
        envelope: { ...envelope, messages },
      });
    }
    await cluster.settle();
    expect([...cluster.verified.values()].map(({ length }) => length)).toEqual(before);
  },
);
