/**
 * Sends a tab's messages to the others: over its links, and in a room with more people than seats also as relayed
 * messages along a tree (relay-tree.ts). A tab remembers which peer delivered an author's message: messages to that
 * author take the same way back.
 *
 * Nobody can get an honest tab punished (T5). A tab forwards only what has a valid signature and has passed its own
 * guard, and never more than half of what the next tab allows. So a false signature is the forwarder's fault, and bad
 * content with a valid signature is the author's.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { KeyCheck } from '#runtime/host/crypto/key-check.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import type { HelloSigner, HelloVerifier } from '#runtime/mesh/hello.ts';
import type { MeshTransport, FrameSection } from '#runtime/mesh/transport.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { guardBurstMs, fitsSizeLimit, isRelayable, type MessageGuard } from '../guard/guard.ts';
import { classifySection, type ClassifiedSection } from '../guard/sections.ts';
import { builtInMessageRules, messageCostMsOf } from '../guard/message-table.ts';
import { decodeRelayAsk, encodeRelayAsk, type RelayAsk, type RelayRequest } from './relay-ask.ts';
import { RelayRateLimiter } from './relay-rate-limiter.ts';
import { RelayedMessageLog } from './relayed-message-log.ts';
import {
  type RelayedMessage,
  type RelayedKind,
  bytesForNextHop,
  decodeRelayedMessage,
  relayedBytesToSign,
  encodeRelayedMessage,
} from './relayed-message.ts';
import { TraceQueue } from './trace-queue.ts';

/**
 * At most this many messages of one forwarder wait for a signature check. More are dropped: a flood must not fill the
 * memory.
 */
const checkingMax = 1_024;

export interface MessengerOptions {
  readonly self: MemberId;
  /** Room code: it is signed with each message, which is therefore valid in this room only. */
  readonly room: string;
  readonly mesh: MeshTransport;
  readonly clock: Clock;
  readonly signer: HelloSigner;
  readonly verify: HelloVerifier;
  readonly isAcceptableKey: KeyCheck;
  /** The number of this page load. */
  readonly incarnation: number;
  /**
   * Whether this tab knows `member`. Unknown authors are ignored, because Sybil identities cost an attacker nothing,
   * while each message costs every tab a signature check.
   */
  readonly knows: (member: MemberId) => boolean;
  /** Whether `peer` has a screen. A bot has none until somebody opens it, and gets no traces or stores. */
  readonly hasScreen: (peer: MemberId) => boolean;
  readonly guard: MessageGuard;
  /** Handles a message for this tab that the guard let pass. */
  readonly receive: (from: MemberId, message: ClassifiedSection) => void;
}

export class RoomMessenger {
  /** Members of the running cluster, who are linked with each other; `null`: everybody is linked with everybody. */
  clusterMembers: ReadonlySet<MemberId> | null = null;
  /** Members whose pages are hidden. */
  readonly unseen = new Set<MemberId>();
  readonly #options: MessengerOptions;
  readonly #traces: TraceQueue;
  readonly #log = new RelayedMessageLog();
  readonly #ownLimiter = new RelayRateLimiter();
  readonly #keys = new MemberMap<Uint8Array>();
  /** The routing table: for each author, the peer that delivered that author's last message. */
  readonly #nextHops = new MemberMap<MemberId>();
  readonly #children = new Set<MemberId>();
  /** For each forwarder, the number of its messages that wait for a signature check. */
  readonly #checking = new MemberMap<number>();
  /** The rate limiters for the messages that this tab forwards to each peer. */
  readonly #limiters = new MemberMap<Record<'relayed' | 'relayedTrace', RateLimiter>>();
  /** What was replayed over the link to each peer. A peer that claims to lack it again gets no second copy. */
  readonly #replayed = new MemberMap<WeakSet<RelayedMessage>>();
  #parent: MemberId | null = null;
  #written: number;
  /** Messages are handled in the order in which they came, however long their signature checks take. */
  #inOrder: Promise<void> = Promise.resolve();

  constructor(options: MessengerOptions) {
    this.#options = options;
    this.#traces = new TraceQueue(options.mesh, options.clock);
    this.#written = options.incarnation * 2 ** 32;
  }

  /** Members whose links carry frames. */
  linked(): MemberId[] {
    const up = this.#options.mesh
      .links()
      .filter(({ state }) => state === 'up' || state === 'suspect');
    return up.map(({ peer }) => peer);
  }

  /** The public key of `author`; `null` until a relayed message from that author has been verified. */
  keyOf(author: MemberId): Uint8Array | null {
    return this.#keys.get(author) ?? null;
  }

  /** The tab that forwards relayed messages to this one; `null` if there is none. */
  get parent(): MemberId | null {
    return this.#parent;
  }

  /** Changes the parent. The old one stops forwarding; the new one and this tab replay what the other lacks. */
  attachTo(above: MemberId | null): void {
    const before = this.#parent;
    this.#parent = above;
    if (before && before !== above) this.#ask(before, 'stop');
    if (above) this.#ask(above, 'pass');
  }

  /** This tab's children and its parent. */
  get branches(): readonly MemberId[] {
    return [...this.#children, ...(this.#parent ? [this.#parent] : [])];
  }

  /** Whether `peer` has asked this tab to forward messages to it. */
  isChild(peer: MemberId): boolean {
    return this.#children.has(peer);
  }

  /** The link to `peer` is gone: it is neither parent nor child any more. */
  lost(peer: MemberId): void {
    this.#children.delete(peer);
    this.#replayed.delete(peer);
    if (this.#parent === peer) this.#parent = null;
  }

  /** Sends to one member: over a link if there is one, otherwise by relay. */
  send(to: MemberId, all: readonly FrameSection[]): void {
    const sections = all.filter((section) => this.#isSendable(section));
    const { mesh, guard, clock } = this.#options;
    for (const section of sections) guard.sent(to, section);
    if (mesh.send(to, sections) !== 'no-link' || !this.clusterMembers) return;
    for (const section of sections) {
      if (this.#ownLimiter.trySpend(to, this.#messageOf(section), clock.now()))
        void this.#write(section, to);
    }
  }

  /** Sends to all members, or only to directly linked ones if the message's rule forbids relaying. */
  broadcast(section: FrameSection, except?: ReadonlySet<MemberId>): void {
    if (!this.#isSendable(section)) return;
    const { mesh, guard } = this.#options;
    const isRelayed = isRelayable(this.#messageOf(section).rule, null);
    for (const peer of isRelayed ? this.#direct() : this.linked()) {
      if (except?.has(peer)) continue;
      guard.sent(peer, section);
      mesh.send(peer, [section]);
    }
    if (this.clusterMembers) void this.#write(section, null);
  }

  /**
   * The peers that follow this tab's replica over a direct link. Hidden pages are included only in a small room, where
   * they can show the trace later.
   */
  observers(): readonly MemberId[] {
    const peers = this.#direct();
    const isSmall = peers.length < limits.smallRoomMax;
    return isSmall ? peers : peers.filter((peer) => !this.unseen.has(peer));
  }

  /** The observers that get this tab's trace. */
  screens(): readonly MemberId[] {
    return this.observers().filter(this.#options.hasScreen);
  }

  /** Sends a batch of trace to every screen, as soon as its link is idle. */
  sendToScreens(section: FrameSection, except?: ReadonlySet<MemberId>): void {
    if (!this.#isSendable(section)) return;
    const screens = this.screens().filter((peer) => !except?.has(peer));
    this.#traces.add(screens, section, this.#options.self);
    if (this.clusterMembers) void this.#write(section, null);
  }

  /** Sends the content of the store to all screens but those of `members`, who have a copy. */
  sendToWatchers(members: readonly MemberId[], report: () => FrameSection): void {
    const { mesh, hasScreen } = this.#options;
    const watching = this.linked().filter((peer) => !members.includes(peer) && hasScreen(peer));
    if (!this.clusterMembers && watching.length === 0) return;
    const section = report();
    if (this.clusterMembers) return void this.#write(section, null);
    for (const peer of watching) mesh.send(peer, [section]);
  }

  /** Handles a frame section that arrived over the direct link from `from`, once the guard admits it. */
  onSection(from: MemberId, section: FrameSection): void {
    const { guard, receive } = this.#options;
    guard.fromLink(from, section, (message) => {
      const { type, body } = message;
      if (type === 'relayAsk') this.#asked(from, body);
      else if (type === 'relayed' || type === 'relayedTrace') this.#check(from, body);
      else receive(from, message);
    });
  }

  #check(from: MemberId, bytes: Uint8Array): void {
    const { self, room, verify, knows, guard } = this.#options;
    const message = decodeRelayedMessage(bytes);
    if (!message) return guard.budgets.refuse(from, 'invalid');
    const { author, publicKey, signature } = message;
    if (author === self || !knows(author) || guard.budgets.isMuted(author)) return;
    const checking = this.#checking.get(from) ?? 0;
    if (this.#log.isRead(message) || checking >= checkingMax) return;
    this.#checking.set(from, checking + 1);
    const isGood = verify(publicKey, relayedBytesToSign(bytes, room), signature);
    this.#inOrder = this.#inOrder.then(async () => {
      const good = (await isGood) && (await this.#hasGoodKey(message));
      this.#checking.set(from, (this.#checking.get(from) ?? 1) - 1);
      // Run the handler outside this promise chain, or one exception would block all later messages.
      if (good) queueMicrotask(() => this.#admit(message, from));
      else guard.budgets.refuse(from, 'invalid');
    });
  }

  async #hasGoodKey({ author, publicKey }: RelayedMessage): Promise<boolean> {
    if (this.#keys.has(author)) return true;
    if (!(await this.#options.isAcceptableKey(publicKey))) return false;
    this.#keys.set(author, publicKey);
    return true;
  }

  #admit(relayed: RelayedMessage, forwarder: MemberId): void {
    if (this.#log.isRead(relayed)) return;
    this.#log.read(relayed);
    const { self, guard, receive } = this.#options;
    const { author, to } = relayed;
    guard.fromRelay({ ...relayed, forwarder }, (message) => {
      this.#nextHops.set(author, forwarder);
      if (to !== null && to !== self) return this.#passTo(to, relayed, forwarder);
      if (to === null) this.#flood(relayed, forwarder);
      const isNewer = this.#retain(relayed, message);
      if (isNewer && isFor(self, relayed, this.clusterMembers)) receive(author, message);
    });
  }

  /** Keeps a message for latecomers if its rule asks for that. Returns `false` if a newer one has superseded it. */
  #retain(message: RelayedMessage, { type, rule }: ClassifiedSection): boolean {
    const isKept = message.to === null && rule.travels === 'newest';
    return !isKept || this.#log.retain(message, type);
  }

  async #write(section: FrameSection, to: MemberId | null): Promise<void> {
    const content = this.#messageOf(section);
    if (!isRelayable(content.rule, to)) return;
    const { room, signer } = this.#options;
    const header = { to, kind: section.kind as RelayedKind, number: ++this.#written };
    const message = decodeRelayedMessage(
      await encodeRelayedMessage(header, section.bytes, { room, signer }),
    );
    if (!message) return;
    if (to) return this.#passTo(to, message, null);
    this.#retain(message, content);
    this.#flood(message, null);
  }

  /** Forwards to the parent and the children, but not back to `from`. */
  #flood(message: RelayedMessage, from: MemberId | null): void {
    this.#forward(
      this.branches.filter((peer) => peer !== from && this.#leadsTo(peer, message)),
      message,
    );
  }

  #passTo(to: MemberId, message: RelayedMessage, from: MemberId | null): void {
    const linked = new Set(this.linked());
    const nextHops = [to, this.#nextHops.get(to), this.#parent];
    const next = nextHops.find((peer) => peer && peer !== from && linked.has(peer));
    if (next) this.#forward([next], message);
  }

  #forward(to: readonly MemberId[], message: RelayedMessage): void {
    const bytes = bytesForNextHop(message);
    if (!bytes) return;
    const kind = message.kind === 'trace' ? 'relayedTrace' : 'relayed';
    const { mesh, clock } = this.#options;
    const costMs = 2 * messageCostMsOf(builtInMessageRules[kind], bytes.byteLength);
    const peers = to.filter((peer) => this.#limitersOf(peer)[kind].trySpend(costMs, clock.now()));
    if (kind === 'relayedTrace') this.#traces.add(peers, { kind, bytes }, message.author);
    else for (const peer of peers) mesh.send(peer, [{ kind, bytes }]);
  }

  #limitersOf(peer: MemberId): Record<'relayed' | 'relayedTrace', RateLimiter> {
    return this.#limiters.getOrCreate(peer, () => ({
      relayed: new RateLimiter(guardBurstMs),
      relayedTrace: new RateLimiter(guardBurstMs),
    }));
  }

  #ask(peer: MemberId, request: RelayRequest): void {
    const inventory = request === 'stop' ? new Map() : this.#log.inventory();
    const bytes = encodeRelayAsk({ request, inventory });
    this.#options.mesh.send(peer, [{ kind: 'relayed', bytes }]);
  }

  #asked(peer: MemberId, bytes: Uint8Array): void {
    const ask = decodeRelayAsk(bytes);
    if (!ask) return this.#options.guard.budgets.refuse(peer, 'invalid');
    if (ask.request === 'stop') return void this.#children.delete(peer);
    if (ask.request === 'pass') {
      this.#children.add(peer);
      this.#ask(peer, 'replay');
    }
    if (this.branches.includes(peer)) this.#catchUp(peer, ask);
  }

  #catchUp(peer: MemberId, { inventory }: RelayAsk): void {
    const replayed = this.#replayed.getOrCreate(peer, () => new WeakSet());
    for (const message of this.#log.newerThan(inventory)) {
      if (message.author === peer || !this.#leadsTo(peer, message)) continue;
      if (replayed.has(message)) continue;
      replayed.add(message);
      this.#forward([peer], message);
    }
  }

  /** Whether to forward `message` to `peer`. The parent always gets it, even if it is in the cluster, as a bot's may be. */
  #leadsTo(peer: MemberId, message: RelayedMessage): boolean {
    if (peer === this.#parent) return true;
    if (message.kind === 'trace' && !this.#options.hasScreen(peer)) return false;
    return isFor(peer, message, this.clusterMembers);
  }

  /** The peers that get broadcasts over a direct link: all of them, or with a relay tree only fellow cluster members. */
  #direct(): readonly MemberId[] {
    const { clusterMembers } = this;
    if (!clusterMembers) return this.linked();
    return clusterMembers.has(this.#options.self)
      ? this.linked().filter((peer) => clusterMembers.has(peer))
      : [];
  }

  /** The message in a section that this tab has written. */
  #messageOf(section: FrameSection): ClassifiedSection {
    const message = classifySection(section, this.#options.guard.table);
    if (!message) throw new Error('this message has no row in the table');
    return message;
  }

  /**
   * Whether a message fits its size limit. A Byzantine peer may inflate an honest tab's message, and the receiver would
   * then blame this tab.
   */
  #isSendable(section: FrameSection): boolean {
    const message = classifySection(section, this.#options.guard.table);
    if (message && fitsSizeLimit(message)) return true;
    console.error(`A message of type ${message?.type} is too large, and was not sent.`);
    return false;
  }
}

/** Members of the cluster reach each other over links only: a relay must not bypass a cut link. */
function isFor(
  peer: MemberId,
  { author }: RelayedMessage,
  clusterMembers: ReadonlySet<MemberId> | null,
): boolean {
  return !clusterMembers?.has(peer) || !clusterMembers.has(author);
}
