/**
 * Tells a sender what this replica did with a message that a person has sent by hand. Such a message travels alone, in
 * an envelope with the field `receipt`. All other messages cost nothing here. Nobody can check a receipt: it is the
 * receiver's claim.
 */
import * as v from 'valibot';
import { messageKindSchema } from '#protocols/shared/checking/desk-act.ts';
import {
  commandsSummarySchema,
  summarizeBatch,
} from '#protocols/shared/contract/display/summary.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { Envelope } from '../environment.ts';
import { safeMessageSummary } from './message-summary.ts';

export const receiptLimits = {
  /** A receipt names at most this many notes, and as many kinds of answers. */
  itemsMax: 6,
  /** One sender gets at most this many receipts in each period, because each costs two summaries and a message. */
  perPeriodMax: 16,
  periodMs: 2_000,
} as const;

/** Why a message did not reach the core: an invalid signature, too many signatures at once, or too long a command. */
const inputRefusals = ['signature', 'overload', 'length'] as const;
export type InputRefusal = (typeof inputRefusals)[number];

const itemsOf = <T>(item: v.GenericSchema<unknown, T>) =>
  v.pipe(v.array(item), v.maxLength(receiptLimits.itemsMax));

export const receiptSchema = v.strictObject({
  /** The number from the envelope. */
  id: integerSchema,
  refusal: v.nullable(v.picklist(inputRefusals)),
  /** The core's notes. The sender's desk checks them with the protocol's schema. */
  notes: itemsOf(v.unknown()),
  /** The names of the messages that the replica sent to others in return. */
  sent: itemsOf(messageKindSchema),
  /** How many commands it executed, and the last of them. They need not be those of the message. */
  executed: integerSchema,
  lastExecuted: v.exactOptional(commandsSummarySchema),
  /** Whether it wrote to its disk, or its summary changed. */
  isChanged: v.boolean(),
});
export type MessageReceipt = Readonly<v.InferOutput<typeof receiptSchema>>;

export interface ReceiptContext {
  readonly self: MemberId;
  readonly protocol: Pick<
    ProtocolOutline<unknown, unknown, unknown>,
    'summarize' | 'summarizeMessage'
  >;
  readonly state: Readonly<unknown>;
  /** The true time in ms, which goes on while the replica's clock is stopped. */
  readonly now: () => number;
  readonly send: (to: MemberId, receipt: MessageReceipt) => void;
}

export class ReceiptWriter {
  readonly #context: ReceiptContext;
  readonly #periods = new MemberMap<{ readonly since: number; readonly count: number }>();

  constructor(context: ReceiptContext) {
    this.#context = context;
  }

  /** Counts a receipt as it is written, because a freeze or a pause lets many messages through at once. */
  #mayWriteTo(sender: MemberId): boolean {
    const now = this.#context.now();
    const last = this.#periods.get(sender);
    const { since, count } =
      last && now < last.since + receiptLimits.periodMs ? last : { since: now, count: 0 };
    this.#periods.set(sender, { since, count: count + 1 });
    return count < receiptLimits.perPeriodMax;
  }

  /** Call it when `envelope` is dropped before the core. */
  refused(from: MemberId, { receipt: id }: Envelope<unknown>, refusal: InputRefusal): void {
    if (id === undefined || !this.#mayWriteTo(from)) return;
    this.#context.send(from, { id, refusal, notes: [], sent: [], executed: 0, isChanged: false });
  }

  /** Runs `step`, which gives the core the message, and reports its effects. */
  observe(from: MemberId, id: number, step: () => readonly Effect<unknown, unknown>[]): void {
    if (!this.#mayWriteTo(from)) return void step();
    const { self, protocol, state, send } = this.#context;
    const before = structuredClone(protocol.summarize(state));
    const effects = step();
    const names = effects
      .filter((effect) => effect.type === 'send')
      .filter(({ to }) => to.some((receiver) => receiver !== self))
      .map(({ message }) => safeMessageSummary(protocol, message).name);
    const notes = effects.filter((effect) => effect.type === 'note').map(({ note }) => note);
    const executed = effects.flatMap((effect) =>
      (effect.type === 'apply' || effect.type === 'take') && effect.command
        ? { command: effect.command }
        : [],
    );
    send(from, {
      id,
      refusal: null,
      notes: notes.slice(0, receiptLimits.itemsMax),
      sent: [...new Set(names)].slice(0, receiptLimits.itemsMax),
      executed: executed.length,
      ...(executed.length > 0 && { lastExecuted: summarizeBatch(executed.slice(-1)) }),
      isChanged:
        effects.some(({ type }) => type === 'persist') ||
        !isSame(before, protocol.summarize(state)),
    });
  }
}
