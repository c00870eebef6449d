/** Replica 0 of four under test, and the messages that the others may send it. */
import type { JobResult, Json } from '#protocols/shared/contract/replica.ts';
import { splitIntoParts } from '#protocols/honeybadger/catching-up.ts';
import type { BadgerNote } from '#protocols/honeybadger/events.ts';
import {
  type BadgerMessage,
  type BroadcastStatement,
  digestOfPayload,
  instanceOf,
  type Payload,
  type ProposalId,
  type Status,
} from '#protocols/honeybadger/messages.ts';
import { createReplica } from '#protocols/honeybadger/replica.ts';
import * as rules from '#protocols/honeybadger/rules.ts';
import type { BadgerOptions } from '#protocols/honeybadger/setting.ts';
import { type BadgerEffect, type BadgerState, proposalAt } from '#protocols/honeybadger/state.ts';
import { type AgreementStatement, messageOf } from '#protocols/shared/kit/agreement/messages.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { r } from '../fixtures/ids.ts';
import { ReplicaTestBench } from '../fixtures/replica-test-bench.ts';
import { checkpoint, signed, signedRequest, signAll } from '../pbft/statements.ts';

export type Effects = readonly BadgerEffect[];

export const at = (n: number, proposer: number): ProposalId => ({ n, proposer });

export function valMessage(position: ProposalId, payload: Payload, by = position.proposer) {
  const body = { kind: 'VAL', ...position, digest: digestOfPayload(payload) } as const;
  return { type: 'VAL', statement: signed<BroadcastStatement>(r(by), body), payload } as const;
}

export function vote(type: 'ECHO' | 'READY', by: number, position: ProposalId, payload: Payload) {
  const body = { kind: type, ...position, digest: digestOfPayload(payload) };
  return { type, statement: signed<BroadcastStatement>(r(by), body) };
}

export const agreementMessage = (by: number, body: AgreementStatement) =>
  signAll(r(by), messageOf(r(by), body));

export const decryptLabelOf = ({ n, proposer }: ProposalId) =>
  ({ kind: 'DECRYPT', instance: n, proposer }) as const;

export const sharesMessage = (by: number, position: ProposalId, share = 'a'.repeat(96)) =>
  ({ type: 'SHARES', shares: [{ ...signed(r(by), decryptLabelOf(position)), share }] }) as const;

export const statusMessage = (fields: Partial<Status> = {}): Status => ({
  type: 'STATUS',
  stable: 0,
  executed: 0,
  undelivered: [],
  running: [],
  hasRequests: false,
  asksBack: false,
  ...fields,
});

interface Setup extends BadgerOptions {
  readonly disk?: ReadonlyMap<string, Json>;
  readonly switches?: readonly string[];
}

export class BadgerTestBench extends ReplicaTestBench<BadgerMessage, BadgerState, BadgerNote> {
  constructor({ disk, switches, ...options }: Setup = {}) {
    super({ n: 4, self: r(0), disk, switches }, (context) =>
      createReplica(context, rules, options),
    );
  }

  proposal(position: ProposalId) {
    return proposalAt(this.state, position);
  }

  receive(from: number, message: BadgerMessage): Effects {
    return this.step({ type: 'receive', from: r(from), message });
  }

  receiveEach(from: readonly number[], messageOf: (by: number) => BadgerMessage): Effects {
    return from.flatMap((by) => this.receive(by, messageOf(by)));
  }

  timeout(timer: 'repeat' | 'fetch' | 'answers' | 'pause'): Effects {
    return this.step({ type: 'timeout', timer });
  }

  answer(answer: JobResult): Effects {
    return this.step({ type: 'answer', answer });
  }

  request(...seqs: readonly number[]): Effects {
    return this.step({ type: 'request', requests: seqs.map((seq) => signedRequest(seq)) });
  }

  deliver(position: ProposalId, payload: Payload): Effects {
    return [
      ...this.receive(position.proposer, valMessage(position, payload)),
      ...this.receiveEach([1, 2], (by) => vote('READY', by, position, payload)),
    ];
  }

  decide(position: ProposalId, value: 0 | 1): Effects {
    const body = { kind: 'DECIDED', instance: instanceOf(position), round: 1, value } as const;
    return this.receiveEach([1, 2], (by) => agreementMessage(by, body));
  }

  /** The next slot takes these batches of the places 1 to 3, and leaves out its own. */
  runSlot(...payloads: readonly Payload[]): Effects {
    const n = this.state.executed + 1;
    return [
      ...[1, 2, 3].flatMap((place) => this.deliver(at(n, place), payloads[place - 1] ?? [])),
      ...[1, 2, 3, 0].flatMap((place) => this.decide(at(n, place), place === 0 ? 0 : 1)),
    ];
  }

  /** These replicas say that they have executed `batch` in slot `n`. */
  announceExecuted(n: number, batch: Batch, from: readonly number[] = [1, 2]): Effects {
    return from.flatMap((by) => splitIntoParts(n, batch).flatMap((part) => this.receive(by, part)));
  }

  /** It is told the next `count` slots, with one request each. Two others sign each of its checkpoints. */
  advance(count: number): void {
    for (let i = 0; i < count; i++) {
      const n = this.state.executed + 1;
      this.announceExecuted(n, [signedRequest(n)]);
      const digest = this.state.snapshots.get(n)?.digest;
      if (digest === undefined) continue;
      this.receiveEach([1, 2], (by) => ({
        type: 'CHECKPOINT',
        statement: checkpoint(r(by), n, digest),
      }));
    }
  }
}

export function messagesIn<T extends BadgerMessage['type']>(effects: Effects, type: T) {
  const sent = effects.flatMap((effect) => (effect.type === 'send' ? effect.message : []));
  return sent.filter((message): message is BadgerMessage & { type: T } => message.type === type);
}

/** `ECHO 0123`: each message, and the places of its receivers. */
export const sentLines = (effects: Effects): string[] =>
  effects.flatMap((effect) =>
    effect.type === 'send' ? `${effect.message.type} ${effect.to.map(Number).join('')}` : [],
  );

export const noteEffectsIn = (effects: Effects): BadgerNote[] =>
  effects.flatMap((effect) => (effect.type === 'note' ? effect.note : []));

export const jobsIn = (effects: Effects) =>
  effects.flatMap((effect) => (effect.type === 'ask' ? effect.job : []));

/** The ticks of each setting of this timer. */
export const timersIn = (effects: Effects, timer: string): number[] =>
  effects.flatMap((effect) =>
    effect.type === 'setTimer' && effect.timer === timer ? effect.ticksMax : [],
  );
