/** One HotStuff replica on the bench. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event, Json } from '#protocols/shared/contract/replica.ts';
import * as chainedRules from '#protocols/hotstuff/chained.ts';
import type { Block, HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { HotStuffNote } from '#protocols/hotstuff/events.ts';
import { createReplica } from '#protocols/hotstuff/replica.ts';
import type { Rules } from '#protocols/hotstuff/rules.ts';
import type { HotStuffEffect, HotStuffState } from '#protocols/hotstuff/state.ts';
import type { HotStuffOptions } from '#protocols/hotstuff/setting.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import { assertSchemasAccept } from '../fixtures/format-effects.ts';
import { r } from '../fixtures/ids.ts';
import { ReplicaTestBench } from '../fixtures/replica-test-bench.ts';
import { signedRequest } from '../pbft/statements.ts';
import { proposalOf } from './statements.ts';

export interface HotStuffBenchOptions {
  readonly n?: number;
  readonly self?: ReplicaId;
  readonly disk?: ReadonlyMap<string, Json>;
  readonly rules?: Rules;
  readonly options?: Partial<HotStuffOptions>;
}

export class HotStuffTestBench extends ReplicaTestBench<
  HotStuffMessage,
  HotStuffState,
  HotStuffNote
> {
  constructor({
    n = 4,
    self = r(3),
    disk,
    rules = chainedRules,
    options,
  }: HotStuffBenchOptions = {}) {
    super({ n, self, disk }, (context) => createReplica(context, rules, options));
  }

  override step(event: Event<HotStuffMessage>): readonly HotStuffEffect[] {
    const effects = super.step(event);
    assertSchemasAccept(hotStuff, this.state.self, effects);
    return effects;
  }

  /** Requests of the replica's own client, by their numbers. */
  request(...seqs: number[]): readonly HotStuffEffect[] {
    return this.step({ type: 'request', requests: seqs.map((seq) => signedRequest(seq)) });
  }

  timeout(timer: 'view' | 'fetch' | 'probe' | 'laggards' | 'answers'): readonly HotStuffEffect[] {
    return this.step({ type: 'timeout', timer });
  }

  receive(message: HotStuffMessage, from = r(2)): readonly HotStuffEffect[] {
    return this.step({ type: 'receive', from, message });
  }

  /** The proposals of these blocks, one after the other. */
  propose(...blocks: readonly Block[]): readonly HotStuffEffect[] {
    return blocks.flatMap((block) => this.receive(proposalOf(block), block.proposer));
  }
}

export function sentOfType<T extends HotStuffMessage['type']>(
  effects: readonly HotStuffEffect[],
  type: T,
) {
  return effects.flatMap((e) =>
    e.type === 'send' && e.message.type === type
      ? [{ to: e.to, ...(e.message as Extract<HotStuffMessage, { type: T }>) }]
      : [],
  );
}

export function noteEffectsOf(effects: readonly HotStuffEffect[]): HotStuffNote[] {
  return effects.flatMap((e) => (e.type === 'note' ? [e.note] : []));
}

export function noteReasonsOf(effects: readonly HotStuffEffect[]): string[] {
  return noteEffectsOf(effects).flatMap((note) => ('reason' in note ? [note.reason] : []));
}

/** The views of the votes that are sent, with their receivers. */
export function sentVotesOf(effects: readonly HotStuffEffect[]): [number, ReplicaId | undefined][] {
  return sentOfType(effects, 'VOTE').map(({ to, statement }) => [statement.body.view, to[0]]);
}
