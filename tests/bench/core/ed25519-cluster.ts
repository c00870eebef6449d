/**
 * A cluster with Ed25519 in one process: whole hosts with their message checks, real signatures of replicas and
 * clients, and an environment of plain function calls. Writes finish at once, and no alarm fires.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { clientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import {
  createEd25519Sign,
  createEd25519Verify,
  type Ed25519Sign,
  type Ed25519Verify,
} from '#runtime/host/crypto/ed25519.ts';
import type { HostEnvironment, OutgoingMessages } from '#runtime/host/environment.ts';
import { ReplicaHost } from '#runtime/host/host.ts';
import { InboundVerifier } from '#runtime/host/inbound-verifier.ts';
import { createEpochSigner, EpochVerifier } from '#runtime/host/crypto/signatures.ts';
import { createKeyCheck } from '#runtime/host/crypto/key-check.ts';
import { runInTimeSlice } from '#runtime/host/time/time-slices.ts';
import type { BenchedProtocol } from './benched-protocols.ts';
import { serviceForLoad, benchRequestOf } from './closed-loop.ts';

const cluster = 'ab'.repeat(32);
const { subtle } = crypto;

/** Batches in flight, so that the processor never waits for an answer. */
const inFlight = 8;

interface Seat {
  readonly self: ReplicaId;
  readonly publicKey: Uint8Array;
  readonly sign: Ed25519Sign;
}

/** Signatures really made and checked by all replicas, without cached ones. */
export interface SignatureCounts {
  signed: number;
  verified: number;
}

export class Ed25519Cluster<M, S, N> {
  readonly signatures: SignatureCounts = { signed: 0, verified: 0 };
  readonly #measured: BenchedProtocol<M, S, N>;
  readonly #domain: SigningDomain;
  readonly #seats: readonly Seat[];
  readonly #keys: ReadonlyMap<ReplicaId, string>;
  readonly #intakes = new Map<ReplicaId, InboundVerifier<M>>();
  #asked = 0;
  /** Submits the next batches; set while requests are in flight. */
  #onProgress: (answered: number, proposed: number) => void = () => undefined;

  private constructor(measured: BenchedProtocol<M, S, N>, seats: readonly Seat[]) {
    const { name: protocol, version } = measured.protocol;
    this.#measured = measured;
    this.#domain = { protocol, version, cluster, epoch: 1 };
    this.#seats = seats;
    this.#keys = new Map(seats.map(({ self, publicKey }) => [self, bytesToHex(publicKey)]));
    for (const seat of seats) this.#start(seat);
  }

  static async of<M, S, N>(
    measured: BenchedProtocol<M, S, N>,
    n: number,
  ): Promise<Ed25519Cluster<M, S, N>> {
    const seats = await Promise.all(Array.from({ length: n }, (_, i) => seatOf(i)));
    return new Ed25519Cluster(measured, seats);
  }

  /** Requests signed in advance, because clients do this on their own machines. */
  async requests(batches: number, batch: number): Promise<SignedRequest[][]> {
    const [seat] = this.#seats as [Seat];
    const signer = createEpochSigner(seat, this.#domain);
    const client = clientId(seat.self, '00000001');
    const all: SignedRequest[][] = [];
    for (let i = 0; i < batches; i++) {
      const requests = Array.from({ length: batch }, () =>
        signer.signRequest({ ...benchRequestOf(++this.#asked, batch * inFlight), client }),
      );
      all.push(await Promise.all(requests));
    }
    return all;
  }

  /** Resolves when the first replica has answered all batches. Each is submitted once the previous one was proposed. */
  decide(batches: readonly SignedRequest[][]): Promise<void> {
    const [{ self }] = this.#seats as [Seat];
    const total = batches.reduce((sum, { length }) => sum + length, 0);
    const size = total / batches.length;
    let handed = 0;
    let answered = 0;
    let proposed = 0;
    return new Promise((resolve) => {
      this.#onProgress = (moreAnswered, moreProposed) => {
        answered += moreAnswered;
        proposed += moreProposed;
        if (answered === total) return resolve();
        const isDue = proposed >= handed && handed - answered / size < inFlight;
        const requests = isDue ? batches[handed] : undefined;
        if (!requests) return;
        handed++;
        this.#intakes.get(self)?.receive(self, { type: 'requests', requests });
      };
      this.#onProgress(0, 0);
    });
  }

  #start({ self, publicKey, sign }: Seat): void {
    const voters = this.#seats.map((seat) => seat.self);
    const verify = createEd25519Verify(subtle);
    const counted: Seat = {
      self,
      publicKey,
      sign: (message) => {
        this.signatures.signed++;
        return sign(message);
      },
    };
    const countedVerify: Ed25519Verify = (...question) => {
      this.signatures.verified++;
      return verify(...question);
    };
    const context = { self, voters, timing: profiles.fast, service: serviceForLoad(voters) };
    const { create, relevanceOf } = this.#measured.protocol;
    const replica = create(context);
    const verifier = new EpochVerifier(this.#domain, this.#keys, {
      verify: countedVerify,
      isAcceptableKey: createKeyCheck(runInTimeSlice),
    });
    const host = new ReplicaHost(replica, this.#environment(self), {
      self,
      voters,
      cluster: cluster.slice(0, 16),
      incarnation: 1,
      stallTicks: Infinity,
      signer: createEpochSigner(counted, this.#domain, verifier),
      onStatement: null,
      turnEnded: () => intake.turnEnded(),
    });
    const intake = new InboundVerifier<M>({
      verifier,
      deliver: (arrival) => host.receive(arrival),
      refused: (from, why) => fail(`from ${from}: ${why}`),
      relevanceOf: (message) => relevanceOf?.(replica.state, message) ?? 'needed',
      onStatement: null,
    });
    this.#intakes.set(self, intake);
    host.start(new Map());
  }

  #environment(self: ReplicaId): HostEnvironment<M, N> {
    return {
      now: () => 0,
      setAlarm: () => undefined,
      random: () => 0,
      wallClock: () => 0,
      send: (outgoing) => this.#deliver(self, outgoing),
      persist: (_writes, done) => done({ ok: true }),
      halted: fail,
    };
  }

  #deliver(from: ReplicaId, { messages, replies }: OutgoingMessages<M>): void {
    let proposed = 0;
    for (const { to, envelope } of messages) {
      proposed += envelope.messages.filter((message) => this.#measured.proposes(message)).length;
      const arrival = { type: 'envelope', from, envelope } as const;
      for (const receiver of to) this.#intakes.get(receiver)?.receive(from, arrival);
    }
    this.#onProgress(from === this.#seats[0]?.self ? replies.length : 0, proposed);
  }
}

async function seatOf(place: number): Promise<Seat> {
  const secretKey = new Uint8Array(32).fill(place + 1);
  const publicKey = ed25519.getPublicKey(secretKey);
  return {
    self: memberIdOf(publicKey),
    publicKey,
    sign: await createEd25519Sign(secretKey, subtle),
  };
}

function fail(why: string): never {
  throw new Error(why);
}
