/** A replica that starts to lie at some point: from then on the lie runs between the host and the protocol. */
import type {
  Behaviour,
  BehaviourKind,
  Lie,
  LiarContext,
} from '#protocols/shared/checking/behaviour.ts';
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';

type Send<M, N> = Extract<Effect<M, N>, { type: 'send' }>;
/** Effects that leave the machine. */
type Said<M, N> = Extract<Effect<M, N>, { type: 'send' | 'reply' }>;
/** Events from other machines. */
type Heard<M> = Extract<Event<M>, { type: 'receive' | 'request' }>;

/** How one step differed from that of an honest replica, for the liar's own screen. */
export interface LieTold<M, N> {
  /** What an honest replica would have sent, and the liar did not. */
  readonly instead: readonly Said<M, N>[];
  readonly sent: readonly Said<M, N>[];
  /** The received event, if it was altered or ignored; else empty. */
  readonly heard: readonly Heard<M>[];
  /** The altered event; empty if it was ignored, or nothing was altered. */
  readonly taken: readonly Heard<M>[];
}

/** The lie to run, its victims, and a listener for the messages that it changes. */
export interface LieAndAudience<M, S, N> {
  readonly kind: BehaviourKind<M, S, N>;
  readonly behaviour: Behaviour;
  /** The lie's context without the state, which is the replica's own. */
  readonly context: Omit<LiarContext<M, S, N>, 'state'>;
  /** The term or view of the replica. */
  readonly viewOf: (state: Readonly<S>) => number;
  readonly tell?: (told: LieTold<M, N>) => void;
}

/** Wraps the honest `replica`, so that the lie can change its events and its effects. */
export function byzantine<M, S, N>(
  replica: Replica<M, S, N>,
  turn: LieAndAudience<M, S, N>,
): Replica<M, S, N> {
  const { kind, behaviour, context, viewOf, tell } = turn;
  const { state } = replica;
  const lie: Lie<M, N> = kind.begin(behaviour, { ...context, state });
  return {
    state,
    step(event: Event<M>) {
      if (!isTime(behaviour, () => viewOf(state))) return replica.step(event);
      const honest: Effect<M, N>[] = [];
      const given: Event<M>[] = [];
      const effects = lie(event, (altered) => {
        const made = replica.step(altered);
        given.push(altered);
        honest.push(...made);
        return made;
      });
      const heard = kind.mishears ? misheard(event, given) : nothing;
      if (tell) tellDifference({ ...heard, honest, effects }, tell);
      return effects;
    },
  };
}

function isTime({ when }: Behaviour, viewNow: () => number): boolean {
  if (when === null) return true;
  const view = viewNow();
  return view >= when.from && view <= when.until;
}

type Misheard<M> = Pick<LieTold<M, unknown>, 'heard' | 'taken'>;

const nothing = { heard: [], taken: [] } as const;

/** @param given the events that the honest replica was stepped with when `event` arrived */
function misheard<M>(event: Event<M>, given: readonly Event<M>[]): Misheard<M> {
  if (!isHeard(event) || (given.length === 1 && isSameEvent(event, given[0]))) return nothing;
  return { heard: [event], taken: given.filter(isHeard) };
}

interface Step<M, N> extends Misheard<M> {
  readonly honest: readonly Effect<M, N>[];
  readonly effects: readonly Effect<M, N>[];
}

function tellDifference<M, N>(
  { heard, taken, honest, effects }: Step<M, N>,
  tell: (told: LieTold<M, N>) => void,
): void {
  const said = new Set(effects);
  const due = new Set(honest);
  const instead = honest.filter(isSaid).filter((effect) => !said.has(effect));
  const sent = effects.filter(isSaid).filter((effect) => !due.has(effect));
  if (instead.length + sent.length + heard.length > 0) tell({ instead, sent, heard, taken });
}

/** One message or reply for one receiver. */
interface Delivery {
  readonly to: string;
  readonly content: unknown;
}

function deliveriesOf<M, N>(effects: readonly Said<M, N>[]): Delivery[] {
  return effects.flatMap((effect): Delivery[] =>
    effect.type === 'send'
      ? effect.to.map((to) => ({ to, content: effect.message }))
      : [{ to: effect.to, content: effect.reply }],
  );
}

/**
 * How many messages a lie changed, added or withheld. One that it only passed on in a new effect does not count.
 *
 * @param areEqual by default, a copy of a message counts as changed
 */
export function changesIn<M, N>(
  { instead, sent, heard }: LieTold<M, N>,
  areEqual: (due: unknown, sent: unknown) => boolean = Object.is,
): number {
  const withheld = deliveriesOf(instead);
  let added = 0;
  for (const { to, content } of deliveriesOf(sent)) {
    const same = withheld.findIndex((due) => due.to === to && areEqual(due.content, content));
    if (same === -1) added++;
    else withheld.splice(same, 1);
  }
  return Math.max(withheld.length, added) + heard.length;
}

/** Whether anybody can notice the difference. Many lies rebuild each heartbeat, and change nothing in it. */
export const isRealLie = <M, N>(told: LieTold<M, N>): boolean => changesIn(told, isSame) > 0;

function isSameEvent<M>(event: Heard<M>, given: Event<M> | undefined): boolean {
  if (event === given) return true;
  if (event.type === 'receive') return given?.type === 'receive' && given.message === event.message;
  if (given?.type !== 'request' || given.requests.length !== event.requests.length) return false;
  return event.requests.every((request, i) => request === given.requests[i]);
}

function isHeard<M>(event: Event<M>): event is Heard<M> {
  return event.type === 'receive' || event.type === 'request';
}

function isSaid<M, N>(effect: Effect<M, N>): effect is Said<M, N> {
  return effect.type === 'send' || effect.type === 'reply';
}

export function isSend<M, N>(effect: Effect<M, N>): effect is Send<M, N> {
  return effect.type === 'send';
}
