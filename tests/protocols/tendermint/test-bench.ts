/** Statements of Tendermint for tests, and one replica of four that is fed with them by hand. */
import * as v from 'valibot';
import type { Event, Json } from '#protocols/shared/contract/replica.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { tendermintEvents, type TendermintNote } from '#protocols/tendermint/events.ts';
import type {
  Precommit,
  Prevote,
  Prevotes,
  Proposal,
  Status,
  TendermintMessage,
} from '#protocols/tendermint/messages.ts';
import { createReplica } from '#protocols/tendermint/replica.ts';
import type { TendermintEffect, TendermintState } from '#protocols/tendermint/state.ts';
import { r } from '../fixtures/ids.ts';
import { ReplicaTestBench } from '../fixtures/replica-test-bench.ts';
import { batch } from '../pbft/statements.ts';
import { signedBy } from '../pbft/forensic-statements.ts';

export const A = batch(1);
export const B = batch(2);
/** `null`: nil. */
type Value = Batch | null;
const digest = (value: Value): string | null => value && digestOf(value);

export const prevote = (i: number, round: number, value: Value, validRound: number | null = null) =>
  signedBy<Prevote>(i, { kind: 'PREVOTE', height: 1, round, digest: digest(value), validRound });

export const precommit = (i: number, round: number, value: Value, height = 1) =>
  signedBy<Precommit>(i, { kind: 'PRECOMMIT', height, round, digest: digest(value) });

export const proofOf = (
  round: number,
  value: Batch,
  signers = [0, 1, 2],
  validRound: number | null = null,
): Prevotes => signers.map((i) => prevote(i, round, value, validRound));

export function proposal(
  round: number,
  value: Batch,
  proof: Prevotes = [],
  change: Partial<Proposal> & { by?: number } = {},
) {
  const { by: signer = round % 4, ...changed } = change;
  const validRound = proof[0]?.body.round ?? null;
  return signedBy<Proposal>(signer, {
    kind: 'PROPOSAL',
    height: 1,
    round,
    digest: digestOf(value),
    validRound,
    proof,
    ...changed,
  });
}

/** What the effects send, in short: `PREVOTE 1 A`, `PRECOMMIT 0 nil`, `STATUS`. */
export function sentLines(effects: readonly TendermintEffect[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type !== 'send') return [];
    const { message } = effect;
    if (!('statement' in message) || message.type === 'CHECKPOINT') return message.type;
    const { round, digest: voted } = message.statement.body;
    return `${message.type} ${round} ${voted === null ? 'nil' : voted === digest(A) ? 'A' : voted === digest(B) ? 'B' : '?'}`;
  });
}

export const messagesIn = (effects: readonly TendermintEffect[]): TendermintMessage[] =>
  effects.flatMap((effect) => (effect.type === 'send' ? effect.message : []));

export const noteEffectsIn = (effects: readonly TendermintEffect[]): TendermintNote[] =>
  effects.flatMap((effect) => (effect.type === 'note' ? effect.note : []));

export const timersIn = (effects: readonly TendermintEffect[]): string[] =>
  effects.flatMap((effect) =>
    effect.type === 'setTimer' && effect.timer !== 'status'
      ? `${effect.timer} ${effect.ticksMin}`
      : [],
  );

export const noteReasonsIn = (effects: readonly TendermintEffect[]): string[] =>
  noteEffectsIn(effects).flatMap((note) => ('reason' in note ? note.reason : []));

/** The messages with the places of their receivers. */
export const addressedMessages = (effects: readonly TendermintEffect[]) =>
  effects.flatMap((effect) =>
    effect.type === 'send' ? { ...effect.message, to: effect.to.map((id) => Number(id)) } : [],
  );

/** Of a replica that has nothing, and wants no STATUS back. */
export const emptyStatusMessage: Status = {
  type: 'STATUS',
  height: 1,
  round: 0,
  hasProposal: false,
  lacksFrom: 0,
  stable: 0,
  reply: true,
};

export const decision = (height: number, value = batch(height), signers = [0, 1, 2]) =>
  ({
    type: 'DECISION',
    batch: value,
    precommits: signers.map((i) => precommit(i, 0, value, height)),
  }) as const;

export class TendermintTestBench extends ReplicaTestBench<
  TendermintMessage,
  TendermintState,
  TendermintNote
> {
  readonly #place: number;

  constructor(place = 3, disk?: ReadonlyMap<string, Json>) {
    super({ n: 4, self: r(place), disk }, (context) => createReplica(context));
    this.#place = place;
  }

  /** Whatever a test does, the replica's notes must pass their schemas. */
  override step(event: Event<TendermintMessage>): readonly TendermintEffect[] {
    const effects = super.step(event);
    for (const note of noteEffectsIn(effects)) v.assert(tendermintEvents.schema, note);
    return effects;
  }

  restarted(): TendermintTestBench {
    return new TendermintTestBench(this.#place, this.disk);
  }

  receive(from: number, message: TendermintMessage) {
    return this.step({ type: 'receive', from: r(from), message });
  }

  proposed(statement: ReturnType<typeof proposal>, value: Batch) {
    return this.step({
      type: 'receive',
      from: statement.signer,
      message: { type: 'PROPOSAL', statement, batch: value },
    });
  }

  /** The proposer of the round proposes the value. */
  offer(round: number, value: Batch, proof: Prevotes = []) {
    return this.proposed(proposal(round, value, proof), value);
  }

  prevotes(from: readonly number[], round: number, value: Value, validRound: number | null = null) {
    return from.flatMap((i) =>
      this.receive(i, { type: 'PREVOTE', statement: prevote(i, round, value, validRound) }),
    );
  }

  precommits(from: readonly number[], round: number, value: Value, proof: Prevotes = []) {
    return from.flatMap((i) =>
      this.receive(i, { type: 'PRECOMMIT', statement: precommit(i, round, value), proof }),
    );
  }

  request(requests = A) {
    return this.step({ type: 'request', requests });
  }

  /** It is told the decisions up to `height`. */
  decideUpTo(height: number, valueOf = batch): this {
    for (let n = this.state.executed + 1; n <= height; n++)
      this.receive(0, decision(n, valueOf(n)));
    return this;
  }

  /** Replicas 0 and 1 sign its checkpoint of `n` too. */
  confirm(n: number) {
    const body = {
      kind: 'CHECKPOINT',
      n,
      digest: this.state.snapshots.get(n)?.digest ?? '',
    } as const;
    return [0, 1].flatMap((i) =>
      this.receive(i, { type: 'CHECKPOINT', statement: signedBy(i, body) }),
    );
  }

  expire(timer: string) {
    return this.step({ type: 'timeout', timer });
  }

  /** f + 1 others are in that round. */
  drawInto(round: number) {
    return this.precommits([0, 1, 2, 3].filter((i) => i !== this.#place).slice(0, 2), round, null);
  }

  /** Replica 3 locks on the value in that round. */
  lock(round: number, value: Batch): this {
    if (round > 0) this.drawInto(round);
    this.offer(round, value);
    this.prevotes([0, 1, 2], round, value);
    return this;
  }

  get lockedOn(): [round: number, value: Value] | null {
    const { locked, batches } = this.state.currentHeight;
    return locked && [locked.round, batches.get(locked.digest) ?? null];
  }
}
