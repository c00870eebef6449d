/** Plays a recorded incarnation again on a new core, with changed events. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';
import { signAll } from '../pbft/statements.ts';
import type {
  AnyEffect,
  AnyEvent,
  AnyReplica,
  Incarnation,
  ProtocolUnderTest,
} from './recording-cluster.ts';
import { testService } from '../fixtures/service.ts';

export type ReceiveEvent = Extract<AnyEvent, { type: 'receive' }>;

/** The events of `incarnation` that come from outside. A replay makes the replica's messages to itself anew. */
export const inputEventsOf = ({ self, steps }: Incarnation): AnyEvent[] =>
  steps.map(({ event }) => event).filter((event) => !('from' in event) || event.from !== self);

export class CoreReplay {
  readonly replica: AnyReplica;
  readonly effects: AnyEffect[] = [];
  /** The timers that run. */
  readonly timers = new Set<string>();
  readonly #self: ReplicaId;
  #jobs = 0;

  constructor(
    { harness }: ProtocolUnderTest,
    { self, createArgs: [context, snapshots] }: Incarnation,
  ) {
    this.replica = harness.create({ ...context, service: testService() }, snapshots);
    this.#self = self;
  }

  /** As a host does it: only a running timer ends, only a job is answered, and a sleep stops all timers. */
  play(events: readonly AnyEvent[]): this {
    for (const event of events) {
      if (event.type === 'timeout' && !this.timers.delete(event.timer)) continue;
      if (event.type === 'answer' && this.#jobs === 0) continue;
      if (event.type === 'answer') this.#jobs--;
      if (event.type === 'wake') this.timers.clear();
      this.#step(event);
    }
    return this;
  }

  #step(first: AnyEvent): void {
    const from = this.#self;
    const due = [first];
    for (const event of due) {
      for (const effect of this.replica.step(event)) {
        this.effects.push(effect);
        if (effect.type === 'ask') this.#jobs++;
        if (effect.type === 'setTimer') this.timers.add(effect.timer);
        if (effect.type === 'cancelTimer') this.timers.delete(effect.timer);
        if (effect.type !== 'send' || !effect.to.includes(from)) continue;
        due.push({ type: 'receive', from, message: signAll(from, effect.message) });
      }
    }
  }
}

/** The statements that `from` makes in its message, without those that it passes on. */
export const statementsBy = (from: ReplicaId, message: unknown): Signed[] =>
  signatureClaimsIn(message).statements.filter(({ signer }) => signer === from);

/** Whether screens show the message as a yes within a term, view or ballot. */
export function isAcknowledgement({ harness }: ProtocolUnderTest, message: unknown): boolean {
  const { shape, term } = harness.protocol.summarizeMessage(message);
  return shape === 'granted' && term !== null;
}

/** Whether the message may count towards a quorum: an acknowledgement, or a statement of its sender. */
export const isVote = (subject: ProtocolUnderTest, from: ReplicaId, message: unknown): boolean =>
  isAcknowledgement(subject, message) || statementsBy(from, message).length > 0;

export const hasCommands = (message: unknown): boolean =>
  JSON.stringify(message).includes('"command":{');

export const messageNameOf = ({ harness }: ProtocolUnderTest, message: unknown): string =>
  harness.protocol.summarizeMessage(message).name;

/** The same message from `as`: on its link, and with its signature in place of the sender's. Other fields stay. */
export function withSender(as: ReplicaId, { from, message }: ReceiveEvent): ReceiveEvent {
  const text = JSON.stringify(message, (_, part: unknown) => {
    const isOwn = typeof part === 'object' && part && isSigned(part) && part.signer === from;
    return isOwn ? { ...part, signer: as } : part;
  });
  return { type: 'receive', from: as, message: JSON.parse(text) };
}

/** Every copy of `message` in which one of the first `most` numbers is changed. */
export function numberMutationsOf(
  message: unknown,
  change: (number: number) => number,
  most = Infinity,
): unknown[] {
  const text = JSON.stringify(message);
  return [...text.matchAll(/(?<=[:,[])\d+(?=[,}\]])/g)]
    .slice(0, most)
    .map(({ index, 0: digits }) =>
      JSON.parse(text.slice(0, index) + change(Number(digits)) + text.slice(index + digits.length)),
    );
}

/** What a replica does only after it has counted votes: it executes, leads, decides, or votes in a next step. */
export function quorumActionsOf(
  subject: ProtocolUnderTest,
  self: ReplicaId,
  effects: readonly AnyEffect[],
) {
  const { protocol, milestoneOf } = subject.harness;
  const actions = new Set<string>();
  for (const effect of effects) {
    if (effect.type === 'apply') actions.add(`executes ${effect.index}`);
    if (effect.type === 'note') {
      const milestone = milestoneOf(effect.note);
      if (milestone) actions.add(`reaches ${Object.values(milestone).join(' ')}`);
    }
    if (effect.type === 'send' && isVote(subject, self, effect.message)) {
      const { name, term } = protocol.summarizeMessage(effect.message);
      actions.add(`sends ${name} in ${term}`);
    }
  }
  return actions;
}
