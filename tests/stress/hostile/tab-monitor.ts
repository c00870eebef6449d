/** What an honest tab accepts from the attackers, and what its screen shows. Runs in the page. */
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { decodeReplies } from '#runtime/host/wire/wire.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import type { OnMessageAdmitted } from '#runtime/room/guard/guard.ts';
import type { MessageRule } from '#runtime/room/guard/message-rule.ts';
import type { ClassifiedSection } from '#runtime/room/guard/sections.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import type { InspectedScreen } from '../../setup/inspected-app.ts';
import { allMessageSchemasOf } from '../../runtime/room/guard/schemas.ts';
import { clusterCommitIndex } from '#ui/cluster/model/confirmed-state.ts';

/** Calls `taken` with each message that the table lets through to its handler. */
export function onAcceptedMessage(
  session: RoomSession,
  taken: (from: MemberId, message: ClassifiedSection) => void,
) {
  const { guard } = session.network;
  const fromLink = guard.fromLink.bind(guard);
  const fromRelay = guard.fromRelay.bind(guard);
  const noting =
    (from: MemberId, pass: OnMessageAdmitted): OnMessageAdmitted =>
    (message) => {
      taken(from, message);
      pass(message);
    };
  guard.fromLink = (from, section, pass) => fromLink(from, section, noting(from, pass));
  guard.fromRelay = (forwarded, pass) => fromRelay(forwarded, noting(forwarded.author, pass));
}

/** Tells a drawn message from those that the attacker's tab sends by itself. It begins with the row. */
export function fingerprintOf({ type, body }: Pick<ClassifiedSection, 'type' | 'body'>): string {
  let hash = 0;
  for (const byte of body) hash = (Math.imul(hash, 31) + byte) | 0;
  return `${type} ${hash}`;
}

/** A digest. It leaves out `proxies`, `reviews` and the count of changes: the facilitator's tab signs those by itself. */
function ordersOf({ policy, roomConfig }: RoomSession): string {
  if (!policy || !roomConfig) return 'none';
  const moderation = { ...roomConfig.moderation, proxies: [], reviews: [] };
  const settings = { ...roomConfig, moderation, changes: [] };
  return sha256Hex(canonicalJson([policy.signerKey, policy.delegation, policy.door, settings]));
}

/** The state of an honest tab at one moment. */
export interface TabSnapshot {
  readonly facilitators: readonly MemberId[];
  /** Everything that only a facilitator may change. */
  readonly orders: string;
  readonly ring: readonly MemberId[];
  /** The highest commit index that this screen shows for the cluster or for an honest seat. */
  readonly committed: number;
  /** What the screen shows outside the circle and the column of a hostile seat, one line for each part. */
  readonly lines: readonly string[];
  readonly muted: readonly MemberId[];
}

export class TabMonitor {
  /** The indices that attackers have named in answers to commands. */
  readonly claimedIndices = new Set<number>();
  /** By attacker and fingerprint. */
  readonly #taken = new Map<MemberId, Map<string, number>>();
  readonly #screen: InspectedScreen;
  #lastEvent = -1;
  #answeredAt = 0;
  #silenceMs = 0;

  constructor(screen: InspectedScreen, attackers: readonly MemberId[]) {
    const { session } = screen;
    this.#screen = screen;
    for (const id of attackers) this.#taken.set(id, new Map());
    onAcceptedMessage(session, (from, message) => {
      const counts = this.#taken.get(from);
      if (!counts) return;
      if (message.type === 'reply') this.#noteClaims(message.body);
      const fingerprint = fingerprintOf(message);
      counts.set(fingerprint, (counts.get(fingerprint) ?? 0) + 1);
    });
  }

  #noteClaims(body: Uint8Array): void {
    const decoded = decodeReplies(body);
    if (!decoded.ok) return;
    for (const { client, reply } of decoded.value.replies) {
      const isForThisTab = ownerOf(client) === this.#screen.session.id;
      if (isForThisTab && reply.type === 'done') this.claimedIndices.add(reply.index);
    }
  }

  /** Returns what was accepted from `attacker` since the last call. */
  acceptedFrom(attacker: MemberId): [fingerprint: string, count: number][] {
    const counts = [...(this.#taken.get(attacker) ?? [])];
    this.#taken.set(attacker, new Map());
    return counts;
  }

  /** The rows with a schema in this tab's table. */
  rows(protocol: ProtocolName): [type: string, rule: MessageRule][] {
    const { table } = this.#screen.session.network.guard;
    const types = [...allMessageSchemasOf(table, protocolNamed(protocol)).keys()];
    return types.map((type) => [type, table.ruleOf(type)]);
  }

  refusedOf(attacker: MemberId): number {
    return this.#screen.session.network.guard.budgets.refused.get(attacker) ?? 0;
  }

  /** From now on, measures the time between the answers to this tab's writes. */
  timeAnswers(): void {
    this.#answeredAt = performance.now();
    this.#screen.session.listen(({ type }) => {
      if (type !== 'settled') return;
      this.#silenceMs = this.longestSilenceMs;
      this.#answeredAt = performance.now();
    });
  }

  get longestSilenceMs(): number {
    return Math.max(this.#silenceMs, performance.now() - this.#answeredAt);
  }

  /** Each event is in the lines of one look only. */
  look(): TabSnapshot {
    const { session, view, lessons } = this.#screen;
    if (!view) throw new Error('the screen shows nothing');
    const { phase, epoch, frozen } = view.header;
    const honest = view.seats.filter(({ id }) => !this.#taken.has(id));
    const events = view.events.filter(({ id }) => id > this.#lastEvent);
    this.#lastEvent = Math.max(this.#lastEvent, ...events.map(({ id }) => id));
    const { holder, entries } = view.store;
    return {
      facilitators: session.facilitators,
      orders: JSON.stringify([phase, epoch, frozen, lessons?.isOn, ordersOf(session)]),
      ring: view.seats.map(({ id }) => id),
      committed: Math.max(
        clusterCommitIndex(view.seats),
        ...honest.map(({ summary }) => summary?.commitIndex ?? 0),
      ),
      lines: [
        ...events.map(({ text }) => text),
        ...entries.map(({ key, value }) => `The store of ${holder} has ${key} = ${value}`),
        ...honest.flatMap(({ summary }) => summary?.log.map(({ batch }) => batchText(batch)) ?? []),
      ],
      muted: [...this.#taken.keys()].filter((id) => session.network.guard.budgets.isMuted(id)),
    };
  }
}
