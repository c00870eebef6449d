/** One hostile guest. It runs in a real tab, and sends drawn messages over that tab's links. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn } from '#protocols/registry.ts';
import type { Section } from '#runtime/mesh/transport.ts';
import { refusalMs } from '#runtime/room/guard/budgets.ts';
import { isRelayable } from '#runtime/room/guard/guard.ts';
import type { MessageRule } from '#runtime/room/guard/rule.ts';
import { typed } from '#runtime/room/guard/sections.ts';
import { costMsOf, type MessageTable, type MessageType } from '#runtime/room/guard/table.ts';
import { writeRelayed, type RelayedKind } from '#runtime/room/relays/relayed-message.ts';
import { createSigner, identityOf } from '#runtime/room/seats/identity.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { domainOf } from '#runtime/tab/epoch-keys.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { Random } from '../random.ts';
import { HostileMessages, type Drawn } from './messages.ts';
import { fingerprintOf, onTaken } from './witness.ts';

export type Standing = 'watcher' | 'seat' | 'removed';

export interface Plan {
  readonly standing: Standing;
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
const heardShare = 0.1;

export class Attacker {
  /** By row: the messages that a link has accepted, counted once for each target. */
  readonly sent: Record<MessageType, number> = {};
  readonly fingerprints = new Set<string>();
  readonly standing: Standing;
  isFlooding = false;
  readonly #session: RoomSession;
  readonly #plan: Plan;
  readonly #random: Random;
  readonly #messages: HostileMessages;
  readonly #signer: ReturnType<typeof createSigner>;
  /** In turn. */
  readonly #table: MessageTable;
  readonly #types: MessageType[];
  readonly #dueAt = new Map<MessageType, number>();
  readonly #newest = new Map<MessageType, Drawn>();
  /** When the receivers have forgotten the refusals so far. */
  #paidAt = 0;
  #relayedNumber = 2 ** 40;
  #isStopped = false;

  constructor(session: RoomSession, plan: Plan) {
    const { run, options, configStore, members } = session;
    if (!run) throw new Error('the attacker has no epoch');
    const { protocol, cluster } = run.setting;
    if (!isBuiltIn(protocol)) throw new Error('the attacker knows only built-in protocols');
    const { forwardsFor, mark, standing, seed } = plan;
    const identity = forwardsFor ? identityOf(new Uint8Array(forwardsFor)) : options.seat.identity;
    this.standing = standing;
    this.#session = session;
    this.#table = session.guard.table;
    this.#plan = plan;
    this.#random = new Random(seed);
    this.#signer = createSigner(browserThread, identity);
    const domain = domainOf(run.setting);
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
    const { drawer } = this.#messages;
    drawer.remember('cluster', cluster);
    drawer.remember('roomConfig', { type: 'roomConfig', signed: configStore.newest });
    for (const { id } of members.all()) drawer.remember('id', id);
    const heard = new Set<string>();
    onTaken(session, (from, message) => {
      const isWanted = !heard.has(message.type) || this.#random.chance(heardShare);
      if (!isWanted || !plan.targets.includes(from)) return;
      heard.add(message.type);
      this.#messages.hear(message);
    });
    if (standing === 'removed' && !forwardsFor) ignoreRemoval(session);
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
      now + Math.max(pauseMsMin, costMsOf(this.#table.ruleOf(type), bytes) / carefulShare),
    );
  }

  /** What a drawn message of this row will probably cost. A removed guest has nothing to lose. */
  #refusalMsOf(type: MessageType): number {
    const { standing } = this;
    const { from, answers, travels } = this.#table.ruleOf(type);
    if (standing === 'removed') return 0;
    if (answers) return refusalMs.unasked;
    if (!from.includes(standing)) return refusalMs.role;
    // Such a message proves itself by signatures, which a drawn one lacks.
    return travels === 'onward' ? refusalMs.invalid : 0;
  }

  async #send(type: MessageType): Promise<Drawn> {
    const drawn = this.#messages.draw(type);
    const { targets, forwardsFor } = this.#plan;
    this.fingerprints.add(
      fingerprintOf(typed(drawn.section, this.#table) ?? { type, body: drawn.section.bytes }),
    );
    this.#newest.set(type, drawn);
    const isRelayed =
      forwardsFor !== null ||
      (mayRelay(this.#table.ruleOf(type)) && this.#random.chance(relayedShare));
    for (const to of targets) {
      this.#put(to, type, isRelayed ? await this.#relayed(to, drawn.section) : drawn.section);
    }
    if (isRelayed && this.#random.chance(0.02)) {
      const ask = new Uint8Array([this.#random.whole(0, 1)]);
      for (const to of targets) this.#session.mesh.send(to, [{ kind: 'relayed', bytes: ask }]);
    }
    return drawn;
  }

  async #relayed(to: MemberId, { kind, bytes }: Section): Promise<Section> {
    const header = { kind: kind as RelayedKind, number: ++this.#relayedNumber, to };
    const context = { room: this.#session.options.code, signer: await this.#signer };
    const relayed = await writeRelayed(header, bytes, context);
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

  #put(to: MemberId, type: MessageType, section: Section) {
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
  session.configStore.offer = () => Promise.resolve(null);
}
