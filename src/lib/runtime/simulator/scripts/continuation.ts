/**
 * Continues a real room in the simulator. Each core takes its recorded events again, so it has the state and the disk
 * that it had. A recording has no private keys: the world accepts the real signatures that replicas had accepted, and
 * signs everything new with its own keys.
 */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { PastIncarnation } from '#protocols/shared/checking/schedule.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type {
  JobResult,
  CryptoResult,
  Effect,
  Event,
  Json,
  Replica,
} from '#protocols/shared/contract/replica.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import {
  notYetSigned,
  type Signed,
  type Statement,
} from '#protocols/shared/kit/signatures/signed.ts';
import { signatureClaimsIn, type SignatureClaims } from '#runtime/host/crypto/signature-claims.ts';
import type { SimulatedDisk } from '../disk.ts';

type AnyReplica = Replica<unknown, unknown, unknown>;
type AnyEffect = Effect<unknown, unknown>;

const textOf = (value: object): string => canonicalJson({ ...value } as Json);

/** The signatures that this replica's host verified or made in the recorded room. */
function acceptedIn({ inputs }: PastIncarnation): SignatureClaims {
  const claims = signatureClaimsIn(
    inputs.filter((one) => 'event' in one && one.event.type !== 'unverified'),
  );
  const statements = claims.statements.filter(({ signature }) => signature !== notYetSigned);
  return { ...claims, statements };
}

const isOpening = (answer: JobResult) => answer.type === 'coin' || answer.type === 'decrypted';

export class RecordedSignatures {
  readonly #valid = new Set<string>();
  readonly #shares = new Map<string, string>();
  readonly #opened = new Map<string, CryptoResult>();

  constructor(incarnations: readonly PastIncarnation[]) {
    for (const input of incarnations.flatMap(({ inputs }) => inputs)) {
      const event = 'event' in input ? (input.event as Event<unknown>) : null;
      if (event?.type !== 'answer' || !isOpening(event.answer)) continue;
      this.#opened.set(textOf(event.answer.body), event.answer);
    }
    const all = incarnations.flatMap((past) => [acceptedIn(past), signatureClaimsIn(past.sent)]);
    for (const { statements, requests, aggregates } of all) {
      for (const one of [...statements, ...requests, ...aggregates]) this.#valid.add(textOf(one));
      for (const { signer, body, share } of statements) {
        if (share) this.#shares.set(textOf({ signer, body }), share);
      }
    }
  }

  /** Whether exactly this statement, request or aggregate was accepted in the room. */
  has(signed: object): boolean {
    return this.#valid.has(textOf(signed));
  }

  /** The recorded result for the same coin or encrypted batch. A batch that no replica decrypted in the room is lost. */
  openedLike(answer: CryptoResult): CryptoResult | undefined {
    return isOpening(answer) ? this.#opened.get(textOf(answer.body)) : undefined;
  }

  shareOf(signer: MemberId, body: Statement): string | undefined {
    return this.#shares.get(textOf({ signer, body }));
  }
}

interface ContinuationContext {
  readonly disk: SimulatedDisk;
  /** Adds a lie; `null` ends all lies. */
  readonly turn: (behaviour: Behaviour | null) => void;
  readonly onStatement: (statement: Signed) => void;
}

/** Wraps `replica` so that its first start replays all of `past`. Later starts are ordinary ones. */
export function withRecordedPast(
  replica: AnyReplica,
  past: PastIncarnation,
  context: ContinuationContext,
): AnyReplica {
  const isPast = (event: Event<unknown>): boolean =>
    event.type === 'start' && event.incarnation === past.incarnation && past.inputs.length > 0;
  return {
    state: replica.state,
    step: (event) => (isPast(event) ? replay(replica, past, context) : replica.step(event)),
  };
}

/** Feeds the recorded inputs to `replica`, and returns the effects still pending at the end. Timers restart. */
function replay(
  replica: AnyReplica,
  past: PastIncarnation,
  { disk, turn, onStatement }: ContinuationContext,
) {
  const timers = new Map<string, AnyEffect>();
  const jobs: AnyEffect[] = [];
  const toItself: AnyEffect[] = [];
  for (const input of past.inputs) {
    if ('lies' in input) {
      for (const behaviour of [null, ...input.lies]) turn(behaviour);
      continue;
    }
    let event = input.event as Event<unknown>;
    if (event.type === 'start') {
      event = { ...event, durable: new Map(event.durable) };
      disk.load([...event.durable].map(([key, value]) => ({ type: 'put', key, value })));
    }
    if (event.type === 'wake') timers.clear();
    if (event.type === 'timeout') timers.delete(event.timer);
    if (event.type === 'answer') jobs.shift();
    if (event.type === 'receive' && event.from === past.id) toItself.shift();
    for (const effect of replica.step(event)) {
      if (effect.type === 'persist') disk.load(effect.writes);
      if (effect.type === 'setTimer') timers.set(effect.timer, effect);
      if (effect.type === 'cancelTimer') timers.delete(effect.timer);
      if (effect.type === 'ask') jobs.push(effect);
      if (effect.type === 'send' && effect.to.includes(past.id)) {
        toItself.push({ ...effect, to: [past.id] });
      }
    }
  }
  acceptedIn(past).statements.forEach(onStatement);
  const sent = past.sent.map(({ to, message }): AnyEffect => ({ type: 'send', to: [to], message }));
  return [...timers.values(), ...jobs, ...toItself, ...sent];
}
