/**
 * Sends what a tab says to the others: over its links, and in a room with more people than seats also as relayed
 * messages along a tree (relay-tree.ts). A tab checks the author's signature before it forwards a message for
 * everybody, and remembers which peer delivered it: messages to that author take the same way back.
 */
import type { MemberId } from '#protocols/contract/ids.ts';
import { isAcceptableKey } from '#protocols/contract/keys.ts';
import { limits } from '#protocols/contract/limits.ts';
import type { Signer, Verify } from '../../mesh/hello.ts';
import type { MeshTransport, Section } from '../../mesh/transport.ts';
import type { Clock } from '../../tab/clock.ts';
import { Answers } from '../epoch/answers.ts';
import { RelayedLog } from './relayed-log.ts';
import {
  type RelayedHeader,
  type RelayedMessage,
  type RelayedKind,
  passedOn,
  readRelayed,
  signedBytes,
  type Subject,
  writeRelayed,
} from './relayed-message.ts';
import { TraceQueue } from './trace-queue.ts';

/** At most this many messages wait for a signature check. More are dropped: a flood must not fill the memory. */
const checkingMax = 1_024;

/** One byte sent to the parent instead of a message: start or stop forwarding to this tab. */
const asks = { pass: 1, stop: 0 } as const;

export interface MessengerOptions {
  readonly self: MemberId;
  /** Room code: it is signed with each message, which is therefore valid in this room only. */
  readonly room: string;
  readonly mesh: MeshTransport;
  readonly clock: Clock;
  readonly signer: Signer;
  readonly verify: Verify;
  /** The number of this page load. */
  readonly incarnation: number;
  /** Whether `member` is known here. New keys are free, but each message costs every tab a signature check. */
  readonly knows: (member: MemberId) => boolean;
  /** Handles a relayed section for this tab. */
  readonly receive: (from: MemberId, section: Section) => void;
  /** `from` sent something malformed or false. */
  readonly refuse: (from: MemberId) => void;
}

export class Messenger {
  /** Members of the running cluster, who are linked with each other; `null`: everybody is linked with everybody. */
  fellows: ReadonlySet<MemberId> | null = null;
  /** Members whose pages are hidden. */
  readonly unseen = new Set<MemberId>();
  readonly #options: MessengerOptions;
  readonly #answers: Answers;
  readonly #traces: TraceQueue;
  readonly #log = new RelayedLog();
  readonly #keys = new Map<MemberId, Uint8Array>();
  /** By author: the peer that delivered its last message. */
  readonly #ways = new Map<MemberId, MemberId>();
  readonly #children = new Set<MemberId>();
  #parent: MemberId | null = null;
  #written: number;
  #checking = 0;
  /** Messages are handled in the order in which they came, however long their signature checks take. */
  #order: Promise<void> = Promise.resolve();

  constructor(options: MessengerOptions) {
    this.#options = options;
    this.#answers = new Answers(options.clock);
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

  /** The key by which `author` signed its messages; `null` before the first. */
  keyOf(author: MemberId): Uint8Array | null {
    return this.#keys.get(author) ?? null;
  }

  /** The tab that forwards relayed messages to this one; `null`: none. */
  get parent(): MemberId | null {
    return this.#parent;
  }

  /** Changes the parent. The old one stops forwarding; the new one and this tab send each other the newest messages. */
  attachTo(above: MemberId | null): void {
    const before = this.#parent;
    this.#parent = above;
    if (before && before !== above) this.#ask(before, 'stop');
    if (!above) return;
    this.#ask(above, 'pass');
    this.#catchUp(above);
  }

  /** Whether `peer` has asked this tab to forward messages to it. */
  isChild(peer: MemberId): boolean {
    return this.#children.has(peer);
  }

  /** The link to `peer` is gone: it is neither parent nor child any more. */
  lost(peer: MemberId): void {
    this.#children.delete(peer);
    if (this.#parent === peer) this.#parent = null;
  }

  /** Sends to one member: over a link if there is one, otherwise by relay. */
  say(to: MemberId, sections: readonly Section[]): void {
    const { mesh } = this.#options;
    if (mesh.send(to, sections) !== 'no-link' || !this.fellows) return;
    for (const section of sections) void this.#write(section, { to, subject: 'other' });
  }

  /** Sends to all linked members. A receiver forwards it if it is new to that receiver. */
  tellLinked(section: Section): void {
    for (const peer of this.linked()) this.#options.mesh.send(peer, [section]);
  }

  /** Sends to everybody. */
  tellAll(section: Section, subject: Subject): void {
    for (const peer of this.#direct()) this.#options.mesh.send(peer, [section]);
    if (this.fellows) void this.#write(section, { to: null, subject });
  }

  /**
   * Sends a batch of trace to every screen, as soon as its link is idle. In a small room hidden pages get it too, so
   * that they can show all of it later.
   */
  tellScreens(bytes: Uint8Array): void {
    const section = { kind: 'trace', bytes } as const;
    const screens = this.#direct();
    const isSmall = screens.length < limits.smallRoomMax;
    const seen = isSmall ? screens : screens.filter((peer) => !this.unseen.has(peer));
    this.#traces.add(seen, section, this.#options.self);
    if (this.fellows) void this.#write(section, { to: null, subject: 'other' });
  }

  /** Sends the content of the store to everybody but `members`, who have a copy. */
  tellWatchers(members: readonly MemberId[], report: () => Uint8Array): void {
    const watching = this.linked().filter((peer) => !members.includes(peer));
    if (!this.fellows && watching.length === 0) return;
    const section = { kind: 'trace', bytes: report() } as const;
    if (this.fellows) return void this.#write(section, { to: null, subject: 'store' });
    for (const peer of watching) this.#options.mesh.send(peer, [section]);
  }

  /** Handles a section of kind `relayed` or `relayedTrace`. */
  receive(from: MemberId, bytes: Uint8Array): void {
    if (bytes.byteLength === 1) return this.#asked(from, bytes[0] === asks.pass);
    const message = readRelayed(bytes);
    if (!message) return this.#options.refuse(from);
    const { self, room, verify, knows } = this.#options;
    const { author, to, publicKey, signature } = message;
    if (author === self || !knows(author)) return;
    if (to !== null && to !== self) return this.#passTo(to, message, from);
    if (this.#log.isRead(message) || this.#checking >= checkingMax) return;
    this.#checking++;
    const isGood = verify(publicKey, signedBytes(bytes, room), signature);
    this.#order = this.#order.then(async () => {
      const good = (await isGood) && this.#hasGoodKey(message);
      this.#checking--;
      if (good) this.#take(message, from);
      else this.#options.refuse(from);
    });
  }

  #hasGoodKey({ author, publicKey }: RelayedMessage): boolean {
    if (this.#keys.has(author)) return true;
    if (!isAcceptableKey(publicKey)) return false;
    this.#keys.set(author, publicKey);
    return true;
  }

  #take(message: RelayedMessage, from: MemberId): void {
    if (this.#log.isRead(message)) return;
    const { self, clock, receive } = this.#options;
    const { author, section, to } = message;
    const news = this.#log.read(message, clock.now());
    if (news === 'flood') return;
    this.#ways.set(author, from);
    if (to === null) this.#spread(message, from);
    if (news === 'news' && isFor(self, message, this.fellows)) receive(author, section);
  }

  async #write(
    { kind, bytes: body }: Section,
    about: Pick<RelayedHeader, 'to' | 'subject'>,
  ): Promise<void> {
    // Consensus is never relayed: replicas of one cluster are linked with each other, or cut off on purpose.
    if (kind === 'consensus') return;
    const { room, signer, clock } = this.#options;
    const header = { ...about, kind: kind as RelayedKind, number: ++this.#written };
    const message = readRelayed(await writeRelayed(header, body, { room, signer }));
    if (!message) return;
    if (message.to) return this.#passTo(message.to, message, null);
    if (this.#log.read(message, clock.now()) !== 'flood') this.#spread(message, null);
  }

  /** Forwards to the parent and the children, but not back to `from`. */
  #spread(message: RelayedMessage, from: MemberId | null): void {
    const branches = [...this.#children, ...(this.#parent ? [this.#parent] : [])];
    this.#send(
      branches.filter((peer) => peer !== from && this.#leadsTo(peer, message)),
      message,
    );
  }

  #passTo(to: MemberId, message: RelayedMessage, from: MemberId | null): void {
    const linked = new Set(this.linked());
    const ways = [to, this.#ways.get(to), this.#parent];
    const next = ways.find((peer) => peer && peer !== from && linked.has(peer));
    if (next) this.#send([next], message);
  }

  #send(to: readonly MemberId[], message: RelayedMessage): void {
    const bytes = passedOn(message);
    if (!bytes) return;
    if (message.kind === 'trace')
      return this.#traces.add(to, { kind: 'relayedTrace', bytes }, message.author);
    for (const peer of to) this.#options.mesh.send(peer, [{ kind: 'relayed', bytes }]);
  }

  #ask(peer: MemberId, what: keyof typeof asks): void {
    this.#options.mesh.send(peer, [{ kind: 'relayed', bytes: new Uint8Array([asks[what]]) }]);
  }

  #asked(peer: MemberId, pass: boolean): void {
    if (!pass) return void this.#children.delete(peer);
    this.#children.add(peer);
    if (this.#answers.mayGive(peer, 'last words')) this.#catchUp(peer);
  }

  #catchUp(peer: MemberId): void {
    for (const message of this.#log.newest()) {
      if (message.author !== peer && this.#leadsTo(peer, message)) this.#send([peer], message);
    }
  }

  /** The parent gets every message, to forward it: a bot's parent may itself be a member of the cluster. */
  #leadsTo(peer: MemberId, message: RelayedMessage): boolean {
    return peer === this.#parent || isFor(peer, message, this.fellows);
  }

  /** Members that this tab tells over links: all; with a relay tree only those of the cluster, if it is one of them. */
  #direct(): readonly MemberId[] {
    const { fellows } = this;
    if (!fellows) return this.linked();
    return fellows.has(this.#options.self) ? this.linked().filter((peer) => fellows.has(peer)) : [];
  }
}

/** Members of the cluster tell each other over links only: a relay must not bypass a cut link. */
function isFor(
  peer: MemberId,
  { author }: RelayedMessage,
  fellows: ReadonlySet<MemberId> | null,
): boolean {
  return !fellows?.has(peer) || !fellows.has(author);
}
