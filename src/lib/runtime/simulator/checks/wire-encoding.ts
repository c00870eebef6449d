/** Passes envelopes through the simulated network: mostly as objects, sometimes encoded as bytes. */
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import type { DecodeResult } from '#runtime/host/wire/wire.ts';

/** One envelope in this many is encoded as bytes. Passing objects is a hundred times faster. */
const asBytesEvery = 256;

export class WireEncodingCheck {
  readonly #wire: EnvelopeCodec<unknown>;
  /** Called when encoding and decoding changed an honest replica's message. */
  readonly #damaged: (text: string) => void;
  #envelopes = 0;

  constructor(protocol: AnyHarness['protocol'], damaged: (text: string) => void) {
    this.#wire = new EnvelopeCodec(protocol);
    this.#damaged = damaged;
  }

  /** Passes an honest replica's envelope, which encoding and decoding must not change. */
  fromHonest(envelope: Envelope<unknown>): Envelope<unknown> {
    if (!this.#isSampled()) return envelope;
    const decoded = this.#overTheWire(envelope);
    if (!decoded.ok) {
      this.#damaged(`an envelope is ${decoded.error}`);
      return envelope;
    }
    const { value } = decoded;
    if (textOf(value) !== textOf(envelope)) {
      this.#damaged('an envelope came out of the bytes changed');
    }
    return value;
  }

  /** Passes a liar's envelope; `null`: it is malformed, and every receiver refuses it. */
  fromLiar(envelope: Envelope<unknown>): Envelope<unknown> | null {
    if (!this.#isSampled()) return this.#wire.validate(envelope).ok ? envelope : null;
    const decoded = this.#overTheWire(envelope);
    return decoded.ok ? decoded.value : null;
  }

  #isSampled(): boolean {
    return ++this.#envelopes % asBytesEvery === 0;
  }

  /** Encodes and decodes an envelope, in several parts if necessary. */
  #overTheWire(envelope: Envelope<unknown>): DecodeResult<Envelope<unknown>> {
    const parts = this.#wire.encode(envelope).map((bytes) => this.#wire.decode(bytes));
    return parts.reduce((whole, part) => {
      if (!whole.ok || !part.ok) return whole.ok ? part : whole;
      const steps = [...whole.value.steps, ...part.value.steps];
      const messages = [...whole.value.messages, ...part.value.messages];
      return { ok: true, value: { ...part.value, steps, messages } };
    });
  }
}

function textOf(envelope: Envelope<unknown>): string {
  return canonicalJson(envelope as unknown as Json);
}
