/** The slot layer of replica 1 of four, under a protocol that decides whatever the test says. K = 2, L = 4. */
import * as v from 'valibot';
import { eventTable } from '#protocols/shared/contract/display/events.ts';
import type { Effect, Json } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { checkpointIfDue } from '#protocols/shared/slots/checkpoints.ts';
import { batchWrite } from '#protocols/shared/slots/durable.ts';
import { slotEvents, type SlotNote } from '#protocols/shared/slots/events.ts';
import { executeSlot } from '#protocols/shared/slots/execution.ts';
import {
  digestOf,
  type SlotMessage,
  slotMessageSchemas,
} from '#protocols/shared/slots/messages.ts';
import { onSlotMessage } from '#protocols/shared/slots/replica.ts';
import * as rules from '#protocols/shared/slots/rules.ts';
import { type SlotsCore, initialSlotState, type SlotState } from '#protocols/shared/slots/state.ts';
import { updateTransfer } from '#protocols/shared/slots/transfer.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { assertSchemasAccept } from '../../fixtures/format-effects.ts';
import { put, r, roster } from '../../fixtures/ids.ts';
import { batch, checkpoint, signedRequest, signAll } from '../../pbft/statements.ts';
import { testService } from '../../fixtures/service.ts';

interface Decided {
  readonly type: 'DECIDED';
  readonly n: number;
  readonly requests: Batch;
}

export type Effects = Effect<SlotMessage | Decided, SlotNote>[];

export const toySlotEvents = eventTable(
  slotEvents({ title: 'Toy', slotNoun: 'slot', checkpointRule: 'P11', transferRule: 'P12' }),
);
const decidedSchema = v.object({ type: v.literal('DECIDED') });
const wire = {
  message: v.variant('type', [...slotMessageSchemas, decidedSchema]),
  events: toySlotEvents,
};

export class SlotTestBench {
  readonly service = testService();
  readonly disk = new Map<string, Json>();
  readonly state: SlotState<Decided>;
  /** The layer's calls of the protocol. */
  readonly calls: string[] = [];
  /** The size that the protocol reports for each decision. */
  decisionBytes = 100;
  readonly #decided = new Map<number, Decided>();
  readonly #effects: Effects = [];
  readonly #core: SlotsCore<Decided>;

  constructor(n = 4) {
    const self = r(1);
    const voters = roster(n);
    const { service } = this;
    this.state = initialSlotState(self, { voters, checkpointEvery: 2, window: 4 });
    this.#core = {
      state: this.state,
      context: { self, voters, timing: profiles.fast, service },
      rules,
      effects: this.#effects,
      ordering: {
        slotKeyPrefixes: ['batch/'],
        leader: () => r(0),
        decisionAt: (slot) => this.#decided.get(slot) ?? null,
        decisionBytes: () => this.decisionBytes,
        discardUpTo: (upTo) => {
          for (const slot of this.#decided.keys()) if (slot <= upTo) this.#decided.delete(slot);
        },
        onRestored: () => this.calls.push('restored'),
        executeReady: () => this.calls.push('executeReady'),
        askForStatus: () => this.calls.push('askForStatus'),
        onWaiting: ({ seq }) => this.calls.push(`waiting ${seq}`),
        onStopped: () => this.calls.push('stopped'),
      },
    };
  }

  /** One step. Its messages to itself come back signed. */
  step(act: (core: SlotsCore<Decided>) => unknown): Effects {
    act(this.#core);
    updateTransfer(this.#core);
    const effects = this.#effects.splice(0);
    assertSchemasAccept(wire, r(1), effects);
    for (const effect of effects.slice()) {
      if (effect.type === 'persist') applyWrites(this.disk, effect.writes);
      if (effect.type !== 'send' || !effect.to.includes(r(1))) continue;
      effects.push(...this.receive(1, signAll(r(1), effect.message as SlotMessage)));
    }
    return effects;
  }

  receive(from: number, message: SlotMessage): Effects {
    return this.step((core) => onSlotMessage(core, r(from), message));
  }

  /** Executes the next slot. */
  decide(requests: Batch = batch(this.state.executed + 1)): Effects {
    const n = this.state.executed + 1;
    this.#decided.set(n, { type: 'DECIDED', n, requests });
    return this.step((core) => {
      core.effects.push({ type: 'persist', writes: [batchWrite(n, digestOf(requests), requests)] });
      executeSlot(core, { digest: digestOf(requests), batch: requests });
      checkpointIfDue(core);
    });
  }

  /** The replicas `by` sign checkpoint `n`; by default with the digest that this replica has. */
  signed(by: readonly number[], n: number, digest = this.state.snapshots.get(n)?.digest): Effects {
    return by.flatMap((i) =>
      this.receive(i, {
        type: 'CHECKPOINT',
        statement: checkpoint(r(i), n, digest ?? unknownDigest),
      }),
    );
  }

  /** Executes up to slot `last`, with values of this length. Replicas 0 and 2 sign each checkpoint; replica 3 is away. */
  goOn(last: number, characters = 1): this {
    for (let n = this.state.executed + 1; n <= last; n++) {
      this.decide([signedRequest(n, put(`k${n}`, `${n % 10}`.repeat(characters)))]);
      if (n % 2 === 0) this.signed([0, 2], n);
    }
    return this;
  }
}

/** The digest of a state that nobody has. */
export const unknownDigest = 'f'.repeat(64);

/** The proof of checkpoint `n`. */
export const stableMessage = (n: number, digest = unknownDigest, by = [0, 2, 3]) =>
  ({ type: 'STABLE', checkpoints: by.map((i) => checkpoint(r(i), n, digest)) }) as const;

export const messagesIn = (effects: Effects) =>
  effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
