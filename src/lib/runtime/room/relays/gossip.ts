/**
 * What pages tell each other besides consensus: the charter, which everybody forwards; what members say of themselves;
 * where epochs ended; and the states that new epochs start from.
 */
import { isLessonMessage } from '#features/workshop/lessons/messages.ts';
import { isBankingMessage } from '#features/banks/device/messages.ts';
import { isPrintingMessage } from '#features/printer/device/messages.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { Eventually } from '#runtime/host/crypto/signer.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock, TimerHandle } from '#runtime/tab/clock.ts';
import { Attendance, type AttendanceOptions } from '../charter/attendance.ts';
import { BaseStates, withEnd, type EndReport } from '../epoch/base-state.ts';
import { CharterKeeper, type CharterKeeperOptions } from '../charter/charter-keeper.ts';
import type { DeviceReport } from '../entry/device.ts';
import { keepWantsSeat } from '../entry/room-record.ts';
import type { FileMessage } from '../files/messages.ts';
import { Invitations } from '../invitations.ts';
import { Pairing } from '../charter/pairing.ts';
import { Members } from '../members.ts';
import { MembershipExchange } from '../membership-exchange.ts';
import type { SessionNews } from '../session.ts';
import { Overspenders } from '../guard/overspenders.ts';
import { sectionOf } from '../guard/sections.ts';
import type { ForensicsMessage, HistoryMessage, RoomMessage } from '../messages.ts';
import type { Messenger } from './messenger.ts';
import type { FromReplica } from '#runtime/tab/worker-messages.ts';
import type { Seat } from '../seats/seats.ts';
import { Recordings } from '../recording/recordings.ts';
import { ShareKeyRound } from '../accountability/share-key-round.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

/** Where this tab's replica executed the `stop`, and the state it left. */
type OwnEnd = Omit<Extract<FromReplica, { type: 'ended' }>, 'type'>;

/** Changed links are announced after this many quiet ms, and at the latest after {@link linksWaitMs}. */
const linksQuietMs = 500;
const linksWaitMs = 4_000;

/** Tabs learn the route to a member from the messages that it wrote, so each member writes one this often, in ms. */
const remindMs = 5_000;

export interface GossipOptions {
  readonly platform: PagePlatform;
  readonly seat: Seat;
  readonly messenger: Messenger;
  readonly clock: Clock;
  readonly code: string;
  readonly founder: MemberId;
  readonly mesh: AttendanceOptions['mesh'];
  readonly wantsSeat: boolean;
  /** The key that a member proved over a link; `null` before its first link. */
  readonly keyOf: (member: MemberId) => Uint8Array | null;
  readonly adopted: CharterKeeperOptions['adopted'];
  /** What `from` declares of its links. */
  readonly declared: (from: MemberId, cluster: string, faults: readonly LinkFault[]) => void;
  /** `from` asks for this tab's history, or gives its own. */
  readonly histories: (from: MemberId, said: HistoryMessage) => void;
  readonly files: (from: MemberId, said: FileMessage) => void;
  /** Messages that only screens need. */
  readonly forScreens: (news: SessionNews) => void;
  readonly steppedByHand: () => void;
  /** Returns what is wrong with it, `null` if nothing is. */
  readonly forensics: (from: MemberId, message: ForensicsMessage) => Eventually<string | null>;
  /** What a latecomer must hear of the running epoch. */
  readonly known: () => readonly RoomMessage[];
  /** Members or reports of ended epochs have changed. */
  readonly changed: () => void;
}

const isForScreens = (message: RoomMessage) =>
  isLessonMessage(message) ||
  isPrintingMessage(message) ||
  isBankingMessage(message) ||
  message.type === 'lookBack';

export class Gossip {
  readonly members = new Members();
  readonly attendance: Attendance;
  readonly keeper: CharterKeeper;
  readonly pairing: Pairing;
  readonly invitations: Invitations;
  readonly bases: BaseStates;
  readonly shareKeys: ShareKeyRound;
  readonly recordings: Recordings;
  readonly seats: MembershipExchange;
  readonly overspenders: Overspenders;
  readonly #options: GossipOptions;
  readonly #greeted = new MemberMap<number | null>();
  #ends: readonly EndReport[] = [];
  #wantsSeat: boolean;
  #declaration: RoomMessage | null = null;
  #introducedAt = -Infinity;
  /** Link changes not announced yet: since when, and the timer that will announce them. */
  #untold: { readonly since: number; readonly timer: TimerHandle } | null = null;

  constructor(options: GossipOptions) {
    const { seat, wantsSeat } = options;
    this.#options = options;
    this.#wantsSeat = wantsSeat;
    const say = (to: MemberId, message: RoomMessage): void => this.say(to, message);
    this.keeper = new CharterKeeper({
      ...options,
      heard: (signed) => this.tellAll({ type: 'charter', signed }),
    });
    this.attendance = new Attendance({
      ...options,
      self: seat.id,
      facilitators: () => this.keeper.facilitators,
      isRelayed: () => options.messenger.clusterMembers !== null,
    });
    this.pairing = new Pairing({ ...options, self: seat.id, keeper: this.keeper, say });
    this.invitations = new Invitations(this.attendance);
    this.bases = new BaseStates(seat, options.clock, (state) =>
      this.tellAll({ type: 'stateWanted', state }),
    );
    this.shareKeys = new ShareKeyRound(options, this.members, say);
    this.recordings = new Recordings(options, this.keeper, say);
    this.seats = new MembershipExchange({
      notes: options.platform.browserNotes,
      self: seat.id,
      isFacilitator: (member) => this.keeper.facilitators.includes(member),
      tellAll: (claim) => this.tellAll(claim),
      changed: options.changed,
    });
    this.overspenders = new Overspenders({
      ...options,
      self: seat.id,
      tellAll: (report) => this.tellAll(report),
    });
    this.members.note(seat.id, { name: seat.name, present: true, wantsSeat });
  }

  /** Who has reported that an epoch's `stop` was executed, this tab included. */
  get ends(): readonly EndReport[] {
    return this.#ends;
  }

  get wantsSeat(): boolean {
    return this.#wantsSeat;
  }

  setWantsSeat(wantsSeat: boolean): void {
    this.#wantsSeat = wantsSeat;
    const { seat, code } = this.#options;
    void keepWantsSeat(seat, code, wantsSeat);
    this.members.note(seat.id, { wantsSeat });
    this.introduce();
  }

  /** Tells everybody this tab's links, and whether it wants a seat. */
  introduce(): void {
    if (this.#untold) this.#options.clock.clear(this.#untold.timer);
    this.#untold = null;
    this.#introducedAt = this.#options.clock.now();
    this.tellAll(this.#introduction());
  }

  /**
   * To be called every second or two. Relayed messages find no route to a member that has long been silent, and a
   * silent facilitator counts as gone.
   */
  remind(): void {
    this.attendance.look();
    this.invitations.look();
    this.pairing.look();
    const { clock, messenger, seat } = this.#options;
    if (messenger.clusterMembers === null) return;
    const mustWrite =
      !messenger.clusterMembers.has(seat.id) || this.keeper.facilitators.includes(seat.id);
    if (mustWrite && clock.now() - this.#introducedAt >= remindMs) this.introduce();
  }

  /**
   * A link came up or went down. While n members gather, this happens n times in each tab. To announce each change to
   * everybody would take n³ messages.
   */
  linksChanged(): void {
    const { clock, seat, messenger } = this.#options;
    if (!this.members.note(seat.id, { linkedWith: messenger.linked() })) return;
    const now = clock.now();
    const since = this.#untold?.since ?? now;
    if (this.#untold) clock.clear(this.#untold.timer);
    const wait = Math.min(linksQuietMs, Math.max(0, since + linksWaitMs - now));
    this.#untold = { since, timer: clock.setTimeout(() => this.introduce(), wait) };
  }

  #introduction(): RoomMessage {
    const { messenger } = this.#options;
    return { type: 'member', wantsSeat: this.#wantsSeat, linkedWith: messenger.linked() };
  }

  /**
   * Sends a member all that it may have missed, in one message. `since`: when its link came up. Each link gets this
   * once: a member that was only silent for a while has lost nothing.
   */
  greet(peer: MemberId, since: number | null): void {
    // The signaling server may have dropped this member while it was silent.
    this.members.note(peer, { present: true });
    if (this.#greeted.get(peer) === since) return;
    this.#greeted.set(peer, since);
    const { seat, known } = this.#options;
    const { newest } = this.keeper;
    const ends = this.#ends.filter(({ from }) => from === seat.id);
    const all: RoomMessage[] = [
      this.#introduction(),
      ...(newest ? [{ type: 'charter', signed: newest } as const] : []),
      ...(this.#declaration ? [this.#declaration] : []),
      ...this.seats.known(),
      ...this.overspenders.known(),
      ...known(),
      ...ends.map(
        ({ cluster, index, state }) => ({ type: 'ended', cluster, index, state }) as const,
      ),
    ];
    this.#options.messenger.say(peer, all.map(sectionOf));
  }

  /** Tells everybody the faults of this tab's links. */
  declare(cluster: string, faults: readonly LinkFault[]): void {
    this.#declaration = { type: 'faults', cluster, faults };
    this.tellAll(this.#declaration);
  }

  /** Tells everybody what this device can do, and what it measured. */
  tellDevice(device: DeviceReport): void {
    this.members.note(this.#options.seat.id, { device });
    this.tellAll(device);
    this.#options.changed();
  }

  /** This tab's replica executed the `stop`. */
  async end(cluster: string, { index, digest, snapshot }: OwnEnd): Promise<void> {
    await this.bases.keep(digest, snapshot);
    const end = { cluster, index, state: digest };
    this.#noteEnd({ ...end, from: this.#options.seat.id });
    this.tellAll({ type: 'ended', ...end });
  }

  /** Handles a message that the guard let pass. Resolves to what is wrong with it, `null` if nothing is. */
  async receive(from: MemberId, message: RoomMessage): Promise<string | null> {
    if (isForScreens(message)) {
      this.#options.forScreens({ ...message, from });
      return null;
    }
    switch (message.type) {
      case 'charter':
        return this.keeper.offer(message.signed);
      case 'member': {
        const { wantsSeat, linkedWith } = message;
        this.attendance.heard(from);
        this.members.note(from, { wantsSeat, linkedWith, present: true });
        this.#options.changed();
        return null;
      }
      case 'pairRequest':
      case 'pairAnswer':
        this.pairing.onMessage(from, message);
        return null;
      case 'invitation':
        this.invitations.onInvitation(from, message);
        return null;
      case 'shareKeyWanted':
        await this.shareKeys.answer(from);
        return null;
      case 'shareKey':
        return this.shareKeys.onShareKey(from, message.shareKey);
      case 'device':
        this.members.note(from, { device: message });
        this.#options.changed();
        return null;
      case 'ended':
        this.#noteEnd({ ...message, from });
        return null;
      case 'seats':
        this.seats.onClaim(from, message);
        return null;
      case 'overspent':
        this.overspenders.onReport(from, message);
        return null;
      case 'faults':
        this.#options.declared(from, message.cluster, message.faults);
        return null;
      case 'stepped':
        this.#options.steppedByHand();
        return null;
      case 'stateWanted': {
        const { state } = message;
        const snapshot = await this.bases.find(state);
        if (snapshot !== null) this.say(from, { type: 'state', state, snapshot });
        return null;
      }
      case 'historyWanted':
      case 'history':
        this.#options.histories(from, message);
        return null;
      case 'fileClaim':
      case 'fileOffer':
        this.#options.files(from, message);
        return null;
      case 'recordingWanted':
      case 'recording':
        await this.recordings.onMessage(from, message);
        return null;
      case 'state':
        return this.bases.offer(message.state, message.snapshot);
      default:
        return this.#options.forensics(from, message);
    }
  }

  #noteEnd(end: Omit<EndReport, 'heardAt'>): void {
    this.#ends = withEnd(this.#ends, { ...end, heardAt: this.#options.clock.now() });
    this.#options.changed();
  }

  say(to: MemberId, message: RoomMessage): void {
    this.#options.messenger.say(to, [sectionOf(message)]);
  }

  tellAll(message: RoomMessage): void {
    this.#options.messenger.tellAll(sectionOf(message));
  }
}
