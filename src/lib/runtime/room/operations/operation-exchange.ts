/**
 * Tells the room what this member's client has called and got, and collects that of the others for its screen. Reports
 * travel as room messages, which no declared fault cuts. A tab that has missed one asks for what it lacks. The time of
 * that round trip also bounds the other tab's clock.
 */
import { ownerOf, type ClientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { OperationEvent } from '#runtime/tab/client/client-machine.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import { encodeSection } from '../guard/sections.ts';
import { PeerRequests } from '../peer-requests.ts';
import type { RoomSession } from '../session.ts';
import type {
  ClientReport,
  OperationsMessage,
  OperationsWantedMessage,
} from '#runtime/reports/operations.ts';
import { OwnOperations } from './own-operations.ts';

/**
 * How long changes are collected for one report, in ms. A quick operation then needs only one. The pause grows with the
 * room, so that a tab gets at most 32 reports a second from all honest members together. It also grows with this
 * tab's links through the server, which so relays at most 64 reports a second for the room. More would delay consensus.
 */
export const collectMsFor = (members: number, relayedLinks: number): number =>
  Math.max(250, (members * 1_000) / 32, (members * relayedLinks * 1_000) / 64);

/** How long to wait for one answer, and for all that one member sends, in ms. */
const answerMsMax = 10_000;
const catchUpMsMax = 30_000;

const reportIn = ({
  cluster: _cluster,
  since: _since,
  upTo: _upTo,
  hasMore: _hasMore,
  question: _question,
  ...report
}: OperationsMessage): ClientReport => report;

export class OperationExchange {
  readonly #session: RoomSession;
  readonly #requests: PeerRequests<MemberId, OperationsMessage>;
  /** For each member's newest client, the revision up to which the screen has all changes. */
  readonly #known = new MemberMap<{ readonly client: ClientId; readonly revision: number }>();
  #own: OwnOperations | null = null;
  /** The last reports of an epoch arrive in the next one. */
  #before: Pick<OwnOperations, 'cluster' | 'epoch'> | null = null;
  #reportedUpTo = 0;
  #timer: TimerHandle | null = null;
  #questions = 0;
  #stopListening: (() => void) | null = null;

  constructor(session: RoomSession) {
    this.#session = session;
    this.#requests = new PeerRequests(session.clock);
  }

  /** The client of `run` takes the place of the one before. */
  begin(run: EpochRun): void {
    const { platform } = this.#session;
    this.#before = this.#own && { cluster: this.#own.cluster, epoch: this.#own.epoch };
    this.#own = new OwnOperations(run, platform);
    this.#reportedUpTo = 0;
    this.#known.clear();
    this.#stopListening = platform.onTabEvent(({ type }) => {
      if (type === 'pagehide') this.#report({ isLast: true });
    });
  }

  /** The client stops. Call this while its epoch still runs. */
  end(): void {
    this.#stopListening?.();
    this.#report({ isLast: true });
  }

  /** A new screen lacks all reports so far. */
  forgetKnown(): void {
    this.#known.clear();
  }

  onOwnEvent(event: OperationEvent): void {
    this.#own?.add(event);
    this.#reportSoon();
  }

  onExecuted(clients: readonly ClientId[]): void {
    if (this.#own) this.#own.executed = clients;
  }

  /** A report without operations shows the peer of a new link what it has missed. */
  catchUpMessages(): readonly OperationsMessage[] {
    const own = this.#own;
    return own?.revision && !this.#session.isSecret ? [own.report(own.revision)] : [];
  }

  onWanted(from: MemberId, message: OperationsWantedMessage): void {
    const answer = !this.#session.isSecret && this.#answerTo(message);
    if (answer) this.#session.network.router.send(from, answer);
  }

  /** Returns why the report is refused, if it names the client of another member (T4). */
  onReport(from: MemberId, message: OperationsMessage): string | null {
    if (ownerOf(message.client) !== from) return 'it is about the client of another member';
    if (message.question !== undefined) this.#requests.answer(from, message);
    else this.#onBroadcast(from, message);
    return null;
  }

  /** Asks all present members for what the screen lacks. Resolves when they have answered, or after `msMax`. */
  async catchUpWithAll(msMax = catchUpMsMax): Promise<void> {
    const { id, members, clock } = this.#session;
    const all = new Set([id, ...members.present().map((member) => member.id)]);
    const until = clock.now() + msMax;
    await Promise.all([...all].map((one) => this.#catchUp(one, { wantsExecuted: true, until })));
  }

  #onBroadcast(from: MemberId, message: OperationsMessage): void {
    const { id, clock } = this.#session;
    const known = this.#known.get(from);
    const isComplete = known?.client === message.client && known.revision >= message.since;
    this.#take(from, message);
    if (isComplete || message.isLast || message.cluster !== this.#own?.cluster) return;
    // This tab's own clock needs no round trip, and its screen asks for a gap when that matters.
    if (from !== id && !this.#requests.isOpen(from))
      void this.#catchUp(from, { wantsExecuted: false, until: clock.now() + catchUpMsMax });
  }

  #take(from: MemberId, message: OperationsMessage, roundTripMs?: number): void {
    const { type, cluster, since, upTo } = message;
    const report = reportIn(message);
    const epoch = [this.#own, this.#before].find((one) => one?.cluster === cluster)?.epoch;
    if (epoch === undefined) return;
    if (cluster === this.#own?.cluster) {
      const known = this.#known.get(from);
      const revision = known?.client === report.client ? known.revision : 0;
      if (since <= revision)
        this.#known.set(from, { client: report.client, revision: Math.max(revision, upTo) });
    }
    this.#session.emit({
      type,
      from,
      epoch,
      ...report,
      ...(roundTripMs !== undefined && { roundTripMs }),
    });
  }

  async #catchUp(
    member: MemberId,
    { wantsExecuted, until }: { readonly wantsExecuted: boolean; readonly until: number },
  ): Promise<void> {
    const { id, clock, network } = this.#session;
    const cluster = this.#own?.cluster;
    while (cluster && cluster === this.#own?.cluster) {
      const { client = null, revision: since = 0 } = this.#known.get(member) ?? {};
      const question = ++this.#questions;
      const type = 'operationsWanted';
      const wanted = { type, cluster, question, client, since, wantsExecuted } as const;
      const askedAt = clock.now();
      const answer =
        member === id
          ? this.#answerTo(wanted)
          : await this.#requests.ask(member, {
              send: () => network.router.send(member, wanted),
              accepts: (report) => report.question === question,
              waitMs: answerMsMax,
              until,
            });
      if (answer) this.#take(member, answer, Math.ceil(clock.now() - askedAt));
      if (!answer?.hasMore) return;
    }
  }

  #answerTo(wanted: OperationsWantedMessage): OperationsMessage | null {
    const own = this.#own;
    if (wanted.cluster !== own?.cluster) return null;
    const since = wanted.client === own.client ? wanted.since : 0;
    return { ...own.report(since, wanted), question: wanted.question };
  }

  #reportSoon(): void {
    const { clock, members, mesh } = this.#session;
    if (this.#timer !== null || (this.#own?.revision ?? 0) === this.#reportedUpTo) return;
    const relayedLinks = mesh.links().filter(({ path }) => path === 'relayed').length;
    const waitMs = collectMsFor(members.present().length, relayedLinks);
    this.#timer = clock.setTimeout(() => this.#report({ isLast: false }), waitMs);
  }

  #report({ isLast }: { readonly isLast: boolean }): void {
    const { id, clock, network, traces, isSecret } = this.#session;
    const own = this.#own;
    if (this.#timer !== null) clock.clear(this.#timer);
    this.#timer = null;
    if (!own) return;
    const { executed, ...changes } = own.report(this.#reportedUpTo, { wantsExecuted: isLast });
    const report = { ...changes, ...(isLast && { isLast }) };
    this.#reportedUpTo = report.upTo;
    this.#take(id, { ...report, ...(executed && { executed }) });
    // Unanswered operations would betray the fault of a secret role. The others ask for them later.
    if (own.hasCalled && !isSecret) {
      const screenless = network.relays.messenger
        .linked()
        .filter((peer) => !traces.sender.hasScreen(peer));
      network.relays.messenger.broadcast(encodeSection(report), new Set(screenless));
    }
    if (!isLast) this.#reportSoon();
  }
}
