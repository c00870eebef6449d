/** One hostile guest. It runs in a real tab, and sends drawn messages over that tab's links. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn } from '#protocols/registry.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import { refusalCostMs } from '#runtime/room/guard/member-budgets.ts';
import { isRelayable } from '#runtime/room/guard/guard.ts';
import type { MessageRule } from '#runtime/room/guard/message-rule.ts';
import { classifySection } from '#runtime/room/guard/sections.ts';
import {
  messageCostMsOf,
  type MessageTable,
  type MessageType,
} from '#runtime/room/guard/message-table.ts';
import { encodeRelayedMessage, type RelayedKind } from '#runtime/room/relays/relayed-message.ts';
import { createIdentitySigner } from '#runtime/room/seats/identity.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { signingDomainOf } from '#runtime/tab/epoch-keys.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { SeededRandom } from '../random.ts';
import { HostileMessages, type FuzzedMessage } from './messages.ts';
import { fingerprintOf, onAcceptedMessage } from './tab-monitor.ts';
import { identityOf } from '../../setup/identities.ts';

export type AttackerRole = 'watcher' | 'seat' | 'removed';

export interface AttackPlan {
  readonly role: AttackerRole;
  readonly seed: number;
  readonly mark: string;
  readonly targets: readonly MemberId[];
  /** The secret key of another guest, whose messages this tab forwards; `null`: it sends its own. */
  readonly forwardsFor: readonly number[] | null;
}

const turnMs = 25;
/** Inside its budget, it uses this share of each row's rate, and of the time that refusals may cost. */
const carefulShare = 0.5;
/** The pause between two messages of a row that costs nothing. */
const pauseMsMin = 500;
/** It rests this many times as long as it has drawn. A real attacker would not use the processor of its victims. */
const restToWork = 12;
const restMsMax = 2_000;
/** The share of messages that it sends by relay, where their row allows that. */
const relayedShare = 0.15;
/** A flood repeats the newest messages, so many in each turn. */
const floodPerTurn = 100;
/** The share of real messages that it keeps for changed copies, once it has the first ones. */
const sampleShare = 0.1;

export class Attacker {
  /** By row: the messages that a link has accepted, counted once for each target. */
  readonly sent: Record<MessageType, number> = {};
  readonly fingerprints = new Set<string>();
  readonly role: AttackerRole;
  isFlooding = false;
  readonly #session: RoomSession;
  readonly #plan: AttackPlan;
  readonly #random: SeededRandom;
  readonly #messages: HostileMessages;
  readonly #signer: ReturnType<typeof createIdentitySigner>;
  /** In turn. */
  readonly #table: MessageTable;
  readonly #types: MessageType[];
  readonly #dueAt = new Map<MessageType, number>();
  readonly #newest = new Map<MessageType, FuzzedMessage>();
  /** When the receivers have forgotten the refusals so far. */
  #paidAt = 0;
  #relayedNumber = 2 ** 40;
  #isStopped = false;

  constructor(session: RoomSession, plan: AttackPlan) {
    const { run, seat, config, members } = session;
    if (!run) throw new Error('the attacker has no epoch');
    const { protocol, cluster } = run.setting;
    if (!isBuiltIn(protocol)) throw new Error('the attacker knows only built-in protocols');
    const { forwardsFor, mark, role, seed } = plan;
    const identity = forwardsFor ? identityOf(new Uint8Array(forwardsFor)) : seat.identity;
    this.role = role;
    this.#session = session;
    this.#table = session.network.guard.table;
    this.#plan = plan;
    this.#random = new SeededRandom(seed);
    this.#signer = createIdentitySigner(browserThreadPlatform, identity);
    const domain = signingDomainOf(run.setting);
    this.#messages = new HostileMessages(
      { identity, mark, protocol, domain, table: this.#table },
      this.#random,
    );
    // Raft promises nothing if a seat lies in the protocol.
    this.#types = this.#messages.types.filter(
      (type) =>
        (type !== 'consensus' || protocol === 'pbft') &&
        (!forwardsFor || mayRelay(this.#table.ruleOf(type))),
    );
    const { fuzzer } = this.#messages;
    fuzzer.remember('cluster', cluster);
    fuzzer.remember('roomConfig', { type: 'roomConfig', signed: config.store.newest });
    for (const { id } of members.all()) fuzzer.remember('id', id);
    const received = new Set<string>();
    onAcceptedMessage(session, (from, message) => {
      const isWanted = !received.has(message.type) || this.#random.chance(sampleShare);
      if (!isWanted || !plan.targets.includes(from)) return;
      received.add(message.type);
      this.#messages.addSample(message);
    });
    if (role === 'removed' && !forwardsFor) ignoreRemoval(session);
  }

  /** Resolves after {@link stop}. */
  async attack(): Promise<void> {
    while (!this.#isStopped) {
      const startedAt = performance.now();
      if (this.isFlooding) this.#flood();
      else await this.#sendDue();
      const restMs = Math.min(restMsMax, restToWork * (performance.now() - startedAt));
      await new Promise((resolve) =>
        setTimeout(resolve, this.isFlooding ? turnMs : Math.max(turnMs, restMs)),
      );
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Rows that will be refused take turns, as fast as the budget allows. The others follow their rates. */
  async #sendDue(): Promise<void> {
    const now = performance.now();
    const costly = this.#types.find((type) => this.#refusalMsOf(type) > 0);
    if (costly && this.#paidAt <= now) {
      this.#paidAt = now + this.#refusalMsOf(costly) / carefulShare;
      this.#types.push(...this.#types.splice(this.#types.indexOf(costly), 1));
      await this.#send(costly);
    }
    const dueAt = (type: MessageType): number => this.#dueAt.get(type) ?? 0;
    const [type] = this.#types
      .filter((one) => this.#refusalMsOf(one) === 0 && dueAt(one) <= now)
      .sort((a, b) => dueAt(a) - dueAt(b));
    if (!type) return;
    const { bytes } = await this.#send(type);
    this.#dueAt.set(
      type,
      now + Math.max(pauseMsMin, messageCostMsOf(this.#table.ruleOf(type), bytes) / carefulShare),
    );
  }

  /** What a drawn message of this row will probably cost. A removed guest has nothing to lose. */
  #refusalMsOf(type: MessageType): number {
    const { role } = this;
    const { from, answers, travels } = this.#table.ruleOf(type);
    if (role === 'removed') return 0;
    if (answers) return refusalCostMs.unasked;
    if (!from.includes(role)) return refusalCostMs.role;
    // Such a message proves itself by signatures, which a drawn one lacks.
    return travels === 'onward' ? refusalCostMs.invalid : 0;
  }

  async #send(type: MessageType): Promise<FuzzedMessage> {
    const drawn = this.#messages.draw(type);
    const { targets, forwardsFor } = this.#plan;
    this.fingerprints.add(
      fingerprintOf(
        classifySection(drawn.section, this.#table) ?? { type, body: drawn.section.bytes },
      ),
    );
    this.#newest.set(type, drawn);
    const isRelayed =
      forwardsFor !== null ||
      (mayRelay(this.#table.ruleOf(type)) && this.#random.chance(relayedShare));
    for (const to of targets) {
      this.#put(to, type, isRelayed ? await this.#relayed(to, drawn.section) : drawn.section);
    }
    if (isRelayed && this.#random.chance(0.02)) {
      const ask = new Uint8Array([0, this.#random.whole(0, 2)]);
      for (const to of targets) this.#session.mesh.send(to, [{ kind: 'relayed', bytes: ask }]);
    }
    return drawn;
  }

  async #relayed(to: MemberId, { kind, bytes }: FrameSection): Promise<FrameSection> {
    const header = { kind: kind as RelayedKind, number: ++this.#relayedNumber, to };
    const context = { room: this.#session.code, signer: await this.#signer };
    const relayed = await encodeRelayedMessage(header, bytes, context);
    return { kind: kind === 'trace' ? 'relayedTrace' : 'relayed', bytes: relayed };
  }

  #flood(): void {
    const newest = [...this.#newest.values()];
    for (const to of this.#plan.targets) {
      for (let i = 0; i < floodPerTurn; i++) {
        const [drawn] = this.#random.some(newest, 1);
        if (!drawn || this.#put(to, drawn.type, drawn.section) !== 'queued') break;
      }
    }
  }

  #put(to: MemberId, type: MessageType, section: FrameSection) {
    const outcome = this.#session.mesh.send(to, [section]);
    if (outcome !== 'no-link') this.sent[type] = (this.sent[type] ?? 0) + 1;
    return outcome;
  }
}

const mayRelay = (rule: MessageRule): boolean => isRelayable(rule, '' as MemberId);

/** A hostile page does not leave when it is told to. */
function ignoreRemoval(session: RoomSession): void {
  session.leave = () => undefined;
  session.mesh.leave = () => undefined;
  session.config.store.offer = () => Promise.resolve(null);
}
