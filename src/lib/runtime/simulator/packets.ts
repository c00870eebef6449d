/** The packets of the simulated network, and how a schedule finds one message in them. */
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { ClientMessage, ClientReply } from '#protocols/shared/contract/service/client.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { isSameJson } from '#protocols/shared/kit/same.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import { envelopePart } from '#runtime/host/wire/envelope-part.ts';

export type Packet =
  | { readonly type: 'envelope'; readonly envelope: Envelope<unknown> }
  | { readonly type: 'requests'; readonly requests: readonly ClientMessage[] }
  /** Replies to one client. A later client in its place must not receive them. */
  | { readonly type: 'replies'; readonly to: string; readonly replies: readonly ClientReply[] };

/** A packet in transit. It never changes: another object with the same `id` replaces it. */
export interface PacketInTransit {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly packet: Packet;
  readonly sentAt: Ticks;
  /** The packet's delay. `dueAt` is its arrival time, unless it has to wait. */
  readonly ticks: Ticks;
  readonly dueAt: Ticks;
  readonly isHeld: boolean;
}

export const messagesInPacket = ({ packet }: PacketInTransit): readonly unknown[] =>
  packet.type === 'envelope' ? packet.envelope.messages : [];

/** A packet that was sent earlier, kept so that it can be replayed. */
export interface SentPacket {
  readonly at: Ticks;
  readonly packet: Packet;
}

type Where = Extract<ScriptStep, { type: 'pick' }>['where'];

/** The content of the least deeply nested field of this name in `objects`. */
function fieldOf(objects: readonly unknown[], name: string): unknown {
  const fields = objects.flatMap((one) =>
    typeof one === 'object' ? Object.entries(one ?? {}) : [],
  );
  if (fields.length === 0) return undefined;
  const found = fields.find(([key]) => key === name);
  return found
    ? found[1]
    : fieldOf(
        fields.map(([, inner]) => inner),
        name,
      );
}

/** Finds the oldest matching message. `one` is its packet, `picked` has only that message, and `rest` the others. */
export function pickMessageInTransit(
  transit: readonly PacketInTransit[],
  where: Where,
): { readonly one: PacketInTransit; readonly picked: Packet; readonly rest: Packet | null } | null {
  const matches = (message: unknown): boolean =>
    Object.entries(where).every(([field, content]) =>
      isSameJson(fieldOf([message], field), content),
    );
  for (const one of transit) {
    if (one.packet.type !== 'envelope') continue;
    const { envelope } = one.packet;
    const place = envelope.messages.findIndex(matches);
    if (place < 0) continue;
    const packetOf = (places: readonly number[]): Packet => ({
      type: 'envelope',
      envelope: envelopePart(envelope, places),
    });
    const others = [...envelope.messages.keys()].toSpliced(place, 1);
    const rest = others.length > 0 ? packetOf(others) : null;
    return { one, picked: packetOf([place]), rest };
  }
  return null;
}
