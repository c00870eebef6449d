/** A replica that starts to lie at some point: from then on the lie runs between the host and the protocol. */
import type {
  Behaviour,
  BehaviourKind,
  Lie,
  LiarContext,
} from '#protocols/shared/checking/behaviour.ts';
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { type MemberId, ownerOf } from '#protocols/shared/contract/ids.ts';

type SendEffect<M, N> = Extract<Effect<M, N>, { type: 'send' }>;
/** Effects that leave the machine. */
type OutgoingEffect<M, N> = Extract<Effect<M, N>, { type: 'send' | 'reply' }>;
/** Events from other machines. */
type IncomingEvent<M> = Extract<Event<M>, { type: 'receive' | 'request' }>;

/** How one step differed from that of an honest replica, for the liar's own screen. */
export interface Tampering<M, N> {
  /** What an honest replica would have sent, and the liar did not. */
  readonly withheldEffects: readonly OutgoingEffect<M, N>[];
  readonly addedEffects: readonly OutgoingEffect<M, N>[];
  /** The received event, if it was altered or ignored; else empty. */
  readonly received: readonly IncomingEvent<M>[];
  /** The altered event; empty if it was ignored, or nothing was altered. */
  readonly substituted: readonly IncomingEvent<M>[];
}

/** The lie to run, its victims, and a listener for the messages that it changes. */
export interface LieSetup<M, S, N> {
  readonly kind: Pick<BehaviourKind<M, S, N>, 'begin' | 'altersInput'>;
  readonly behaviour: Behaviour;
  /** The lie's context without the state, which is the replica's own. */
  readonly context: Omit<LiarContext<M, S, N>, 'state'>;
  /** The term or view of the replica. */
  readonly viewOf: (state: Readonly<S>) => number;
  readonly onTamper?: (tampering: Tampering<M, N>) => void;
}

/** Wraps the honest `replica`, so that the lie can change its events and its effects. */
export function withLie<M, S, N>(
  replica: Replica<M, S, N>,
  options: LieSetup<M, S, N>,
): Replica<M, S, N> {
  const { kind, behaviour, context, viewOf, onTamper } = options;
  const { state } = replica;
  const lie: Lie<M, N> = kind.begin(behaviour, { ...context, state });
  return {
    state,
    step(event: Event<M>) {
      if (!isLieActive(behaviour, () => viewOf(state))) return replica.step(event);
      const honestEffects: Effect<M, N>[] = [];
      const inputs: Event<M>[] = [];
      const actualEffects = lie(event, (altered) => {
        const outputs = replica.step(altered);
        inputs.push(altered);
        honestEffects.push(...outputs);
        return outputs;
      });
      const received = kind.altersInput ? inputChange(event, inputs) : noInputChange;
      if (onTamper) reportTampering({ ...received, honestEffects, actualEffects }, onTamper);
      return actualEffects;
    },
  };
}

function isLieActive({ when }: Behaviour, viewNow: () => number): boolean {
  if (when === null) return true;
  const view = viewNow();
  return view >= when.from && view <= when.until;
}

type InputChange<M> = Pick<Tampering<M, unknown>, 'received' | 'substituted'>;

const noInputChange = { received: [], substituted: [] } as const;

/**
 * Reports whether the lie altered or dropped an incoming `event`.
 * @param inputs the events that the honest replica was stepped with when `event` arrived
 */
function inputChange<M>(event: Event<M>, inputs: readonly Event<M>[]): InputChange<M> {
  if (!isIncoming(event) || (inputs.length === 1 && isSameEvent(event, inputs[0])))
    return noInputChange;
  return { received: [event], substituted: inputs.filter(isIncoming) };
}

interface TamperedStep<M, N> extends InputChange<M> {
  readonly honestEffects: readonly Effect<M, N>[];
  readonly actualEffects: readonly Effect<M, N>[];
}

function reportTampering<M, N>(
  { received, substituted, honestEffects, actualEffects }: TamperedStep<M, N>,
  onTamper: (tampering: Tampering<M, N>) => void,
): void {
  const actual = new Set(actualEffects);
  const expected = new Set(honestEffects);
  const withheldEffects = honestEffects.filter(isOutgoing).filter((effect) => !actual.has(effect));
  const addedEffects = actualEffects.filter(isOutgoing).filter((effect) => !expected.has(effect));
  if (withheldEffects.length + addedEffects.length + received.length > 0)
    onTamper({ withheldEffects, addedEffects, received, substituted });
}

/** One message or reply for one receiver. */
interface Delivery {
  readonly to: MemberId;
  readonly content: unknown;
}

function deliveriesOf<M, N>(effects: readonly OutgoingEffect<M, N>[]): Delivery[] {
  return effects.flatMap((effect): Delivery[] =>
    effect.type === 'send'
      ? effect.to.map((to) => ({ to, content: effect.message }))
      : [{ to: ownerOf(effect.to), content: effect.reply }],
  );
}

/** The deliveries in which a lie differs from the honest step. One that it only passed on in a new effect is in neither list. */
function changedDeliveries<M, N>(
  { withheldEffects, addedEffects }: Tampering<M, N>,
  areEqual: (expected: unknown, sent: unknown) => boolean,
): { readonly withheld: Delivery[]; readonly added: Delivery[] } {
  const withheld = deliveriesOf(withheldEffects);
  const added: Delivery[] = [];
  for (const sent of deliveriesOf(addedEffects)) {
    const matchIndex = withheld.findIndex(
      ({ to, content }) => to === sent.to && areEqual(content, sent.content),
    );
    if (matchIndex === -1) added.push(sent);
    else withheld.splice(matchIndex, 1);
  }
  return { withheld, added };
}

/** How many messages a lie changed, added or withheld. A copy of a message counts as changed. */
export function countChanges<M, N>(tampering: Tampering<M, N>): number {
  const { withheld, added } = changedDeliveries(tampering, Object.is);
  return Math.max(withheld.length, added.length) + tampering.received.length;
}

/**
 * The members for whose replica or client the lie changed the content of a message, in either direction. It may be empty,
 * because many lies rebuild each heartbeat without changing it.
 */
export function affectedMembers<M, N>(tampering: Tampering<M, N>): MemberId[] {
  const { withheld, added } = changedDeliveries(tampering, isSame);
  const senders = tampering.received.flatMap((event) =>
    event.type === 'receive' ? event.from : event.requests.map(({ client }) => ownerOf(client)),
  );
  return [...new Set([...withheld, ...added].map(({ to }) => to).concat(senders))];
}

function isSameEvent<M>(event: IncomingEvent<M>, inputs: Event<M> | undefined): boolean {
  if (event === inputs) return true;
  if (event.type === 'receive')
    return inputs?.type === 'receive' && inputs.message === event.message;
  if (inputs?.type !== 'request' || inputs.requests.length !== event.requests.length) return false;
  return event.requests.every((request, i) => request === inputs.requests[i]);
}

function isIncoming<M>(event: Event<M>): event is IncomingEvent<M> {
  return event.type === 'receive' || event.type === 'request';
}

function isOutgoing<M, N>(effect: Effect<M, N>): effect is OutgoingEffect<M, N> {
  return effect.type === 'send' || effect.type === 'reply';
}

export function isSend<M, N>(effect: Effect<M, N>): effect is SendEffect<M, N> {
  return effect.type === 'send';
}
