/**
 * A tab in its room. While the room is split, the tab is also in the room of its group, and shows that one. It does not
 * leave the big room meanwhile: it keeps links to the facilitators, so that everybody can be called back.
 */
import type { Json } from '#protocols/shared/contract/replica.ts';
import { setSeatOfTab } from '#runtime/tab/storage/seat-index.ts';
import { RoomEntry, type EnterNews, type EnterOptions, type RoomHandle } from './room-entry.ts';
import type { Seat } from '../seats/seats.ts';
import type { SignalingState } from './signaling-client.ts';
import { placeInSplit, type GroupPlace } from '../epoch/split.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';

export type TabSessionOptions = Omit<EnterOptions, 'code' | 'group'>;

const chosenRecord = 'group';

/** Stores the chosen group of somebody who was not in the draw. */
export async function chooseGroup(seat: Seat, code: string): Promise<void> {
  await seat.put(chosenRecord, code satisfies Json);
}

export class TabSession {
  readonly #options: TabSessionOptions;
  /** `inside` is sent again whenever another room is to be shown. */
  readonly #tell: (news: EnterNews) => void;
  readonly #home: RoomEntry;
  #visit: RoomHandle | null = null;
  #signaling: SignalingState = { state: 'closed' };
  #chosen: string | null = null;
  /** The code of a group whose runner keeps this member out. That gives the runner no right in the big room. */
  #removedFrom: string | null = null;
  #group: { readonly code: string; readonly entrance: RoomEntry } | null = null;
  #shown: RoomHandle | null = null;
  /** The group and the moderation config that was last copied to it. */
  #passedOn = '';
  #left = false;

  constructor(options: TabSessionOptions, tell: (news: EnterNews) => void) {
    this.#options = options;
    this.#tell = tell;
    const { room } = options.seat;
    const home = { ...options, code: room === '' ? null : room, group: null };
    this.#home = new RoomEntry(home, (news) => this.#onHome(news));
  }

  async go(): Promise<void> {
    const kept = await this.#options.seat.get(chosenRecord);
    if (kept.ok && typeof kept.value === 'string') this.#chosen = kept.value;
    await this.#home.go();
  }

  /** Joins the group with this code, for somebody who was not in the draw; `false` if there is none. */
  async choose(code: string): Promise<boolean> {
    const session = this.#visit?.session;
    const groups = session?.roomConfig?.split?.groups ?? [];
    if (session?.isFacilitator || !groups.some((group) => group.code === code)) return false;
    await chooseGroup(this.#options.seat, code);
    this.#chosen = code;
    this.#follow();
    return true;
  }

  /** Broadcasts this tab's lag. */
  report(): void {
    for (const entrance of this.#entrances()) entrance.report();
  }

  /** Replaces connections that do not answer at once. */
  probe(): void {
    for (const entrance of this.#entrances()) entrance.probe();
  }

  /** The network has changed: replaces all connections. */
  restart(): void {
    for (const entrance of this.#entrances()) entrance.restart();
  }

  /** The page is closing. */
  vanish(): void {
    for (const entrance of this.#entrances()) entrance.vanish();
  }

  /** Leaves every room, or gives up entering one. */
  leave(reason: CloseReason): void {
    if (this.#left) return;
    this.#left = true;
    for (const entrance of this.#entrances()) entrance.leave(reason);
  }

  #entrances(): readonly RoomEntry[] {
    return this.#group ? [this.#group.entrance, this.#home] : [this.#home];
  }

  #onHome(news: EnterNews): void {
    switch (news.type) {
      case 'inside':
        this.#visit = news.visit;
        news.visit.session.listen((heard) => {
          if (heard.type !== 'roomConfig') return;
          this.#follow();
          if (this.#group && this.#shown?.code === this.#group.code) this.#passOn(this.#shown);
        });
        return this.#follow();
      case 'signaling':
        this.#signaling = news.state;
        if (!this.#group) this.#tell(news);
        return;
      default:
        return this.#tell(news);
    }
  }

  /** Goes to the room that the room config of the big room names. */
  #follow(): void {
    const visit = this.#visit;
    if (!visit || this.#left) return;
    const { session } = visit;
    const who = { home: visit.code, member: session.id, chosen: this.#chosen };
    const split = session.roomConfig?.split;
    const drawn = split && !session.isFacilitator ? placeInSplit(split, who) : null;
    const place = drawn?.group.code === this.#removedFrom ? null : drawn;
    if (place?.group.code !== this.#group?.code) {
      const why = place ? 'it was drawn into another group' : 'it was called back';
      this.#group?.entrance.leave(why, 'forgotten');
      this.#group = null;
      if (place) this.#enter(place);
    }
    this.#home.narrow(place ? session.facilitators : null);
    if (!place && this.#shown !== visit) {
      this.#show(visit);
      this.#tell({ type: 'signaling', state: this.#signaling });
    }
  }

  #enter(place: GroupPlace): void {
    const { code } = place.group;
    setSeatOfTab(this.#options.platform, code, this.#options.seat.id);
    const entrance = new RoomEntry({ ...this.#options, code, group: place }, (news) => {
      if (this.#group?.entrance !== entrance) return;
      if (news.type === 'inside') this.#onGroup(news.visit, place);
      else if (['removed', 'locked', 'moved'].includes(news.type)) this.#leaveGroup(code);
      else if (news.type !== 'slept') this.#tell(news);
    });
    this.#group = { code, entrance };
    void entrance.go();
  }

  #leaveGroup(code: string): void {
    this.#removedFrom = code;
    this.#follow();
  }

  #onGroup(visit: RoomHandle, { group }: GroupPlace): void {
    const { session } = visit;
    if (this.#visit) session.moderation.follow(this.#visit.session.moderation);
    for (const { id, name } of group.members) {
      if (id !== session.id) session.noteMember(id, { name, present: false });
    }
    this.#show({ ...visit, home: this.#visit });
    this.#passOn(visit);
  }

  /** A screen that watches a group is not in the big room. So the group's first member repeats its moderation. */
  #passOn(group: RoomHandle): void {
    const home = this.#visit?.session;
    if (!home?.roomConfig || !group.session.isFacilitator) return;
    if (!group.session.roomConfig?.home)
      void group.facilitator.setHome({ code: home.options.code, founder: home.founder });
    const { moderation } = home.roomConfig;
    const text = JSON.stringify([group.code, moderation]);
    if (text !== this.#passedOn) void group.facilitator.moderate(() => moderation);
    this.#passedOn = text;
    const { members, door } = group.session;
    for (const id of home.door.removed) {
      if (members.get(id) && !door.removed.includes(id)) void group.door.remove(id);
    }
  }

  #show(visit: RoomHandle): void {
    this.#shown = visit;
    this.#tell({ type: 'inside', visit });
  }
}
