/**
 * Manages the links of a tab in a room with more people than seats: members of the cluster are linked with each other,
 * and everybody with their parent in the relay tree (relay-tree.ts). A silent parent counts as gone, whatever the
 * signaling server says, and the tab chooses another one. Links that nobody needs any more are dropped after a while.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { LinkStatus, MeshTransport, FrameSection } from '#runtime/mesh/transport.ts';
import type { MachineReport } from '#runtime/reports/machine.ts';
import { RoomMessenger, type MessengerOptions } from './messenger.ts';
import { relayTreeOf } from './relay-tree.ts';
import { periodicCheckSlackMs } from '#runtime/platform/clock.ts';
import { reportIntervalMsFor } from '../status-reports.ts';
import type { Seat } from '../seats/seats.ts';
import type { RoomSession } from '../session.ts';
import type { SessionOptions } from '../session-options.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** The most people in a full mesh; a larger room uses the relay tree. It equals the largest cluster size. */
export const fullMeshMembersMax = limits.votersMax;

/** How often the links are polled, in ms. */
const pollMs = 500;
/** Pause before a member is dialled again, in ms. */
const dialEveryMs = 3_000;
/** A parent that has no link after this long, in ms, is replaced. Thirty links at once take a phone some seconds. */
const linkMsMax = 12_000;
/** How long a silent tab is not chosen as a parent, in ms, unless it is heard again. */
const avoidMs = 30_000;
/** How long an unneeded link is kept, in ms. The peer may have a different view of the room and still need it. */
const graceMs = 10_000;

/** Makes and ends links. */
export interface LinkDialer {
  /** @param tab the member in whose tab `peer` runs: `peer` itself unless it is a bot. */
  dial(peer: MemberId, tab: MemberId): void;
  drop(peer: MemberId, why: CloseReason): void;
}

/** How many replicas report their stores to watchers. There are several, because one may lag or be cut off. */
const storeReportersMax = 3;
/** A replica counts as a store reporter only if it has reported that it runs within this time. */
const unheardMs = 3 * reportIntervalMsFor(limits.votersMax);

/** What the relay tree depends on, as this tab knows it. */
export interface RoomTopology {
  /** Whether the room uses the relay tree. */
  readonly relayed: boolean;
  /** The members of the running cluster; none in the lobby. */
  readonly members: readonly MemberId[];
  /** Every person who is present. */
  readonly present: readonly MemberId[];
  /** By bot: the member in whose tab it runs, and over whose links it is reached. */
  readonly tabs: ReadonlyMap<MemberId, MemberId>;
}

export interface RelayManagerOptions extends Pick<
  SessionOptions,
  'code' | 'clock' | 'keyOf' | 'dialler'
> {
  readonly seat: Pick<Seat, 'id' | 'signer' | 'pageIncarnation'>;
  readonly platform: Pick<Platform, 'crypto'>;
  readonly mesh: MeshTransport;
  readonly now: () => RoomTopology;
  readonly knows: MessengerOptions['knows'];
  readonly hasScreen: MessengerOptions['hasScreen'];
  readonly receive: MessengerOptions['receive'];
  readonly guard: MessengerOptions['guard'];
}

/** The topology as a session knows it. Before the first room config, the number of people decides on relaying. */
export function roomTopologyOf({
  roomConfig,
  run,
  members,
}: Pick<RoomSession, 'roomConfig' | 'run' | 'members'>): RoomTopology {
  const tabs = new Map(roomConfig?.bots.map(({ id, tab }) => [id, tab]));
  const present = members.present().flatMap(({ id }) => (tabs.has(id) ? [] : id));
  const relayed = roomConfig
    ? roomConfig.relayed && !roomConfig.split
    : present.length > fullMeshMembersMax;
  return { relayed, members: run?.membership.members ?? [], present, tabs };
}

export class RelayManager {
  readonly messenger: RoomMessenger;
  readonly #self: MemberId;
  readonly #options: RelayManagerOptions;
  readonly #dialledAt = new MemberMap<number>();
  /** For each member, the time until which it is not chosen as this tab's parent in the relay tree. */
  readonly #avoided = new MemberMap<number>();
  /** For each member, the incarnation of its page at the last link update. A new number means a reload. */
  readonly #pages = new MemberMap<number>();
  readonly #needlessSince = new Map<MemberId, number>();
  /** When each replica last reported that it was running. */
  readonly #ranAt = new Map<MemberId, number>();
  #parent: { readonly id: MemberId; readonly since: number } | null = null;
  #wasRelayed = false;
  #isOver = false;

  constructor(options: RelayManagerOptions) {
    const { seat, code, mesh, clock, knows, hasScreen, receive, guard } = options;
    this.#options = options;
    this.#self = seat.id;
    this.messenger = new RoomMessenger({
      self: seat.id,
      room: code,
      mesh,
      clock,
      signer: seat.signer,
      verify: options.platform.crypto.verify,
      isAcceptableKey: options.platform.crypto.isAcceptableKey,
      incarnation: seat.pageIncarnation,
      // The signaling server does not know the bots: the room config names them.
      knows: (id) => knows(id) || options.now().tabs.has(id),
      hasScreen,
      receive,
      guard,
    });
  }

  /** The public key that `member` has proved, over a link or by a signed message; `null` if it has not yet. */
  keyOf(member: MemberId): Uint8Array | null {
    return this.#options.keyOf(member) ?? this.messenger.keyOf(member);
  }

  begin(): void {
    if (this.#isOver) return;
    this.tick();
    this.#options.clock.setTimeout(() => this.begin(), pollMs, periodicCheckSlackMs);
  }

  end(): void {
    this.#isOver = true;
  }

  /** Whether to link with `peer` as soon as it arrives. */
  wants(peer: MemberId): boolean {
    const now = this.#options.now();
    return !now.relayed || this.#directPeersOf(now).has(peer);
  }

  /** Whether the state of this link matters to this tab's user: not if the link was dropped as needless. */
  needs({ peer, state }: Pick<LinkStatus, 'peer' | 'state'>): boolean {
    return state === 'up' || state === 'suspect' || this.#parent?.id === peer || this.wants(peer);
  }

  /** Records from a member's report whether its replica is running and whether its page is visible. */
  reported(member: MemberId, { condition, lag }: Pick<MachineReport, 'condition' | 'lag'>): void {
    if (condition === 'running') this.#ranAt.set(member, this.#options.clock.now());
    else this.#ranAt.delete(member);
    if (lag && lag.presence !== 'visible') this.messenger.unseen.add(member);
    else this.messenger.unseen.delete(member);
  }

  /** Shows the store to watchers. With a relay tree, only the first {@link storeReportersMax} running members do so. */
  reportStore(report: () => FrameSection): void {
    const { relayed, members } = this.#options.now();
    const freshest = this.#options.clock.now() - unheardMs;
    const running = members.filter((id) => {
      return id === this.#self || (this.#ranAt.get(id) ?? -Infinity) >= freshest;
    });
    if (relayed && running.indexOf(this.#self) >= storeReportersMax) return;
    this.messenger.sendToWatchers(members, report);
  }

  /** Resets the backoff for a peer that has joined or rejoined. */
  arrived(peer: MemberId): void {
    this.#avoided.delete(peer);
    this.#dialledAt.delete(peer);
  }

  /** A link has changed. */
  onLinkStatus({ peer, state, incarnation }: LinkStatus): void {
    const { clock } = this.#options;
    if (state === 'up') this.#avoided.delete(peer);
    // Drop the peer as parent or child if its link is down or it has reloaded: a reload loses its relay state.
    if (state === 'down' || this.#pages.get(peer) !== incarnation) this.messenger.lost(peer);
    this.#pages.set(peer, incarnation);
    const isSilent = state === 'suspect' || state === 'down';
    if (isSilent && this.#parent?.id === peer) this.#avoided.set(peer, clock.now() + avoidMs);
    if (state !== 'connecting') this.tick();
  }

  /** Makes the links that are wanted, and attaches to the right parent. */
  tick(): void {
    const { messenger } = this;
    const self = this.#self;
    const { dialler, now } = this.#options;
    const room = now();
    const { relayed, members, present } = room;
    messenger.clusterMembers = relayed ? new Set(members) : null;
    if (!relayed) {
      if (this.#wasRelayed) for (const id of present) if (id !== self) dialler.dial(id, id);
      if (messenger.parent) messenger.attachTo(null);
      this.#wasRelayed = false;
      return;
    }
    this.#wasRelayed = true;
    const up = new Set(messenger.linked());
    const tree = this.#tree(room);
    const above = room.tabs.get(self) ?? this.#choose(tree);
    // Dial the children too: after this page reloads, they think that their old links still work.
    const below = [...tree].flatMap(([id, its]) => (its === self ? id : []));
    const wanted = new Set([...(above ? [above] : []), ...below, ...this.#directPeersOf(room)]);
    for (const id of wanted) if (!up.has(id)) this.#dial(id, room.tabs.get(id) ?? id);
    if (above !== messenger.parent && (above === null || up.has(above))) messenger.attachTo(above);
    if (members.length > 0) this.#giveUp([...up].filter((id) => !wanted.has(id)));
  }

  /** Links needed besides the tree: to own bots, and to the cluster if this tab or one of its bots is in it. */
  #directPeersOf({ members, tabs }: RoomTopology): ReadonlySet<MemberId> {
    const self = this.#self;
    const peers = new Set(members.flatMap((id) => [id, tabs.get(id) ?? id]));
    const own = [...tabs].flatMap(([bot, tab]) => (tab === self ? bot : []));
    const wanted = new Set([...(peers.has(self) ? peers : []), ...own]);
    wanted.delete(self);
    return wanted;
  }

  /** Computes the relay tree without the bots. A bot's parent is always the person in whose tab it runs. */
  #tree({ members, present, tabs }: RoomTopology): ReturnType<typeof relayTreeOf> {
    const self = this.#self;
    const at = this.#options.clock.now();
    const isHere = (id: MemberId): boolean => id === self || (this.#avoided.get(id) ?? 0) <= at;
    const watchers = present.filter((id) => !members.includes(id) && isHere(id));
    return relayTreeOf({ members: members.filter((id) => !tabs.has(id)), watchers });
  }

  /** The parent in the relay tree. One that has had no link for too long is avoided from the next tick on. */
  #choose(tree: ReturnType<typeof relayTreeOf>): MemberId | null {
    const at = this.#options.clock.now();
    const id = tree.get(this.#self) ?? null;
    if (id !== (this.#parent?.id ?? null)) this.#parent = id && { id, since: at };
    const isLate = this.#parent !== null && at - this.#parent.since > linkMsMax;
    if (id && isLate && this.messenger.parent !== id) this.#avoided.set(id, at + avoidMs);
    return id;
  }

  #dial(id: MemberId, tab: MemberId): void {
    const { clock, dialler } = this.#options;
    const at = clock.now();
    if (at - (this.#dialledAt.get(id) ?? -Infinity) < dialEveryMs) return;
    this.#dialledAt.set(id, at);
    dialler.dial(id, tab);
  }

  #giveUp(needless: readonly MemberId[]): void {
    const { messenger } = this;
    const { clock, dialler } = this.#options;
    const at = clock.now();
    const rest = new Set(
      needless.filter((id) => !messenger.isChild(id) && messenger.parent !== id),
    );
    for (const id of this.#needlessSince.keys()) if (!rest.has(id)) this.#needlessSince.delete(id);
    for (const id of rest) {
      const since = this.#needlessSince.get(id) ?? at;
      this.#needlessSince.set(id, since);
      if (at - since < graceMs) continue;
      this.#needlessSince.delete(id);
      dialler.drop(id, 'others pass on what it says');
    }
  }
}
