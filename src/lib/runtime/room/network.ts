/**
 * The way of a member's messages. One that arrives over the mesh passes the relays and the guard, and then goes to a
 * worker, to the traces or to the router. Any kind of link will do: WebRTC, or loopback in one page.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import { Gossip } from './gossip/gossip.ts';
import { FloodReports } from './guard/flood-reports.ts';
import { MessageGuard } from './guard/guard.ts';
import { mutedCloseReason, type GuardRefusal } from './guard/member-budgets.ts';
import type { SenderRole } from './guard/message-rule.ts';
import {
  hasRuleIn,
  MessageTable,
  traceMessageRules,
  workerMessageRules,
} from './guard/message-table.ts';
import type { ClassifiedSection } from './guard/sections.ts';
import {
  catchUpMessagesOf,
  gossipItemsOf,
  messageRoutesOf,
  routeGossipSummary,
} from './message-routes.ts';
import { RelayManager, roomTopologyOf } from './relays/relay-manager.ts';
import { RoomRouter } from './router.ts';
import type { RoomSession } from './session.ts';
import type { PartOptions } from './session-options.ts';

export class RoomNetwork {
  /** Checks every incoming message against the message table, and tracks each peer's budget for violations. */
  readonly guard: MessageGuard;
  readonly relays: RelayManager;
  readonly router: RoomRouter;
  readonly gossip: Gossip;
  readonly floodReports: FloodReports;
  readonly #session: RoomSession;
  readonly #options: PartOptions;

  constructor(session: RoomSession, options: PartOptions) {
    const { mesh, activities } = options;
    const table = new MessageTable(activities);
    this.#session = session;
    this.#options = options;
    this.guard = new MessageGuard({
      ...options,
      table,
      rolesOf: (member) => this.#rolesOf(member),
      isReady: (from, type) =>
        !hasRuleIn(workerMessageRules, type) || (session.run?.isReadyFor(from, type) ?? true),
      muted: (member, ms) => this.#mute(member, ms),
    });
    this.relays = new RelayManager({
      ...options,
      now: () => roomTopologyOf(session),
      knows: (member) => session.members.get(member) !== undefined,
      hasScreen: (member) => session.traces.sender.hasScreen(member),
      guard: this.guard,
      receive: (from, message) => this.#receive(from, message),
    });
    const { messenger } = this.relays;
    this.router = new RoomRouter({
      messenger,
      table,
      routes: messageRoutesOf(session),
      activities,
    });
    this.gossip = new Gossip({
      ...options,
      items: () => gossipItemsOf(session),
      onSummary: (from, summary) => routeGossipSummary(session, from, summary),
    });
    this.floodReports = new FloodReports(options);
    mesh.onSections((from, sections) => {
      for (const section of sections) messenger.onSection(from, section);
    });
    mesh.onLink((status) => this.#onLink(status));
  }

  /** Charges a refused message to the budget of its sender, unless that is this member. */
  refuse(from: MemberId, refusal: GuardRefusal): void {
    if (from !== this.#session.id) this.guard.budgets.refuse(from, refusal);
  }

  #rolesOf(member: MemberId): readonly SenderRole[] {
    const { moderation, run, trustedFacilitators } = this.#session;
    if (moderation.rules.removed.has(member)) return [];
    const role = run?.membership.members.includes(member) ? 'seat' : 'watcher';
    return trustedFacilitators.includes(member) ? ['facilitator', role] : [role];
  }

  /** Handles a message that the guard let pass. */
  #receive(from: MemberId, message: ClassifiedSection): void {
    const session = this.#session;
    const { type, body } = message;
    if (session.hasLeft || (type === 'request' && session.isSecretlyCutOff)) return;
    if (hasRuleIn(workerMessageRules, type)) session.run?.deliver(from, type, body);
    else if (hasRuleIn(traceMessageRules, type)) {
      if (type === 'traceDelta') session.traces.receiver.onDelta(from, message);
      else session.traces.receive(from, type, body);
    } else void this.router.dispatch(from, message).then((why) => why && this.refuse(from, why));
  }

  /** Closes the link to a flooding member for `ms`. Merely ignoring it would still cost an event for each frame. */
  #mute(member: MemberId, ms: number): void {
    const { dialler, clock, platform } = this.#options;
    platform.warn(`Member ${member} sent too much. This tab does not listen for ${ms / 1_000} s.`);
    dialler.drop(member, mutedCloseReason);
    this.floodReports.muted(member, ms);
    clock.setTimeout(() => {
      if (this.#rolesOf(member).length > 0) dialler.dial(member, this.#session.tabOf(member));
    }, ms + 1);
  }

  #onLink(status: LinkStatus): void {
    const { presence, traces, emit, changed } = this.#session;
    const { peer, state, since } = status;
    if (state === 'up') {
      presence.greet(peer, since, () => catchUpMessagesOf(this.#session, peer));
      traces.reporter.onLinkUp(peer);
    } else presence.onLinkLost(status);
    this.relays.onLinkStatus(status);
    if (state !== 'connecting') presence.linksChanged();
    if (this.relays.needs(status)) emit({ type: 'link', status });
    changed();
  }
}
