/**
 * Keeps a tab in the group that the coordinator has assigned. The tab stays in the big room meanwhile, as a member or in
 * the hall, and may move between the two. It stores its place, so that a reload needs no facilitator.
 */
import * as v from 'valibot';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { HallStore } from '#runtime/hall/connection.ts';
import type { RollCallStep } from '#runtime/hall/roll-call.ts';
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import { repeatOnClock, type Clock } from '#runtime/platform/clock.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { ExperimentName, Trial, WordPair } from '#runtime/hall/experiment-messages.ts';
import type { OwnRole } from './experiments/role-player.ts';
import type { GroupEntry, GroupEntryHost } from './group-entry.ts';
import {
  groupChoiceSchema,
  groupOrderSchema,
  groupPlaceSchema,
  type GroupAssignment,
  type GroupBoard,
  type GroupChoice,
  type GroupOrder,
  type GroupPlace,
  type GroupRefusal,
  type GroupStatus,
} from '#runtime/hall/group-messages.ts';

/** A tab's connection to the coordinator of the groups, either through the hall or over a member's link. */
export interface GroupChannel {
  /** The facilitators' settings for all groups; `null` if the room is not split, `undefined` if not known yet. */
  order(): GroupOrder | null | undefined;
  /** The last assignment received. It may belong to an earlier split. */
  assignment(): GroupAssignment | null;
  isCoordinatorHere(): boolean;
  send(status: GroupStatus): void;
  /** The current step of the big room's roll call, which people in groups answer too. */
  rollCall(): RollCallStep | null;
  answerRollCall(code: string): void;
  /** Calls `changed` after each new order or assignment, as long as the tab uses this channel. */
  onChange(changed: () => void): void;
}

/** What a screen shows while its room is split. */
export interface GroupState {
  readonly instruction: string;
  /** The running experiment, and this tab's group and role in it; `null` in free play. */
  readonly experiment: {
    readonly name: ExperimentName;
    readonly trial: Trial | null;
    readonly role: OwnRole | null;
  } | null;
  /** Whether the coordinator has answered. */
  readonly isAnswered: boolean;
  readonly isCoordinatorHere: boolean;
  readonly place: GroupPlace | null;
  readonly waitsFor: GroupAssignment['waitsFor'];
  /** Whether this tab's group has just been formed anew, with an empty store. */
  readonly isFormedAnew: boolean;
  /** The group that this person has asked for, until it is granted. */
  readonly request: { readonly number: GroupChoice; readonly refusal: GroupRefusal | null } | null;
  readonly board: GroupBoard | null;
  readonly rollCall: RollCallStep | null;
}

export type GroupFollowerEvent =
  /** The state has changed. It is `null` if the room is not split. */
  | { readonly type: 'groups'; readonly state: GroupState | null }
  /** The tab has entered the room of its group; `null`: it has left that room. */
  | { readonly type: 'inGroup'; readonly handle: JoinedRoom | null };

export interface GroupFollowerOptions {
  readonly clock: Clock;
  readonly store: HallStore;
  /** The group to ask for at the start: the one that this person was in before wiping their seat. */
  readonly wantedGroup: number | null;
  /** Lazily loads the modules that a group member needs. Resolves to `null` if that fails. */
  readonly load: () => Promise<((host: GroupEntryHost) => GroupEntry) | null>;
  readonly emit: (event: GroupFollowerEvent) => void;
}

const recordKey = 'group';
const storedSchema = v.strictObject({ order: groupOrderSchema, place: groupPlaceSchema });

/** How often the follower reads its channel and checks whether a status is due. */
const tickMs = 500;
/**
 * An unchanged status is resent at this interval. Tabs without a group or a board use the longer interval, because
 * there may be a thousand of them.
 */
const repeatMs = 5_000;
const idleRepeatMs = 20_000;
/** How long a screen says that its group was formed anew. */
const formedAnewMs = 30_000;

export class GroupFollower {
  /** This tab's membership of its group's room; `null` outside a group, and while its modules load. */
  entry: GroupEntry | null = null;
  readonly #options: GroupFollowerOptions;
  #channel: GroupChannel | null = null;
  #order: GroupOrder | null = null;
  #assignment: GroupAssignment | null = null;
  #request: GroupStatus['request'] = null;
  #refusal: GroupRefusal | null = null;
  /** The group's room that this tab is in, or is entering. */
  #target: { readonly code: string } | null = null;
  #sent: { readonly status: GroupStatus; readonly at: number } | null = null;
  #state: GroupState | null = null;
  #stored: unknown = null;
  #stopTicks: (() => void) | null = null;
  #formedAnewAt = -Infinity;
  #isKeptOut = false;
  #isClosed = false;

  constructor(options: GroupFollowerOptions) {
    this.#options = options;
    if (options.wantedGroup !== null) this.#request = { attempt: 0, number: options.wantedGroup };
  }

  /** Restores the place that was stored before the page was reloaded. */
  async load(): Promise<void> {
    const stored = v.safeParse(storedSchema, (await this.#options.store.get(recordKey)).value);
    if (!stored.success) return;
    const { order, place } = stored.output;
    this.#stored = stored.output;
    this.#order = order;
    this.#assignment = { split: order.id, place, waitsFor: null, reply: null, board: null };
  }

  /** Switches to `channel`. Pass `null` while the tab moves between the hall and the members' links. */
  follow(channel: GroupChannel | null): void {
    this.#channel = channel;
    this.#sent = null;
    channel?.onChange(() => this.#update());
    if (channel) this.#update();
  }

  /**
   * Sets whether the big room denies this person entry. If so, the tab joins no group, and gets no messages from the
   * coordinator.
   */
  setKeptOut(isKeptOut: boolean): void {
    this.#isKeptOut = isKeptOut;
    if (this.#channel) this.#update();
  }

  /** Asks to move to the group with this number, or to a new one. The answer appears in {@link GroupState}. */
  choose(number: GroupChoice): void {
    const attempt = Math.max(this.#options.clock.wallClock(), (this.#request?.attempt ?? 0) + 1);
    this.#request = { attempt, number };
    this.#refusal = v.is(groupChoiceSchema, number) ? null : 'no such group';
    this.#update();
  }

  /** Chooses the two words of this tab's lie in an experiment. */
  chooseWords(words: WordPair): void {
    this.entry?.player?.choose(words);
    this.#update();
  }

  /** Presses the button of this tab's role in an experiment. */
  playRole(): void {
    this.entry?.player?.press();
    this.#update();
  }

  answerRollCall(code: string): void {
    this.#channel?.answerRollCall(code);
    this.#update();
  }

  /** Call it when the tab leaves the big room. The stored place is kept, so the tab can return to its group. */
  close(reason: CloseReason): void {
    this.#isClosed = true;
    this.#target = null;
    this.#stopTicks?.();
    this.entry?.room.leave(reason, 'kept');
  }

  #update(): void {
    if (this.#isClosed) return;
    this.#read();
    const order = this.#isKeptOut ? null : this.#order;
    this.#publish(order);
    // A group has no room while people gather.
    const place = order && this.#assignment?.waitsFor === null ? this.#assignment.place : null;
    if (place?.code !== this.#target?.code) this.#move(order, place);
    if (order && place) this.entry?.obey(order, place);
    const record = place && { order, place };
    if (!isSame(record, this.#stored)) void this.#options.store.put(recordKey, record);
    this.#stored = record;
    if (order) {
      this.#sendStatus(order);
      this.#stopTicks ??= repeatOnClock(this.#options.clock, tickMs, () => this.#update());
    } else {
      this.#stopTicks?.();
      this.#stopTicks = null;
    }
  }

  #read(): void {
    const order = this.#channel?.order();
    if (order !== undefined) {
      if (order?.id !== this.#order?.id) this.#assignment = null;
      if (!order || (this.#order && order.id !== this.#order.id)) this.#request = null;
      this.#order = order;
    }
    const assignment = this.#channel?.assignment();
    if (!assignment || assignment.split !== this.#order?.id) return;
    const { place, reply } = assignment;
    const before = this.#assignment?.place;
    this.#assignment = assignment;
    if (place?.code !== before?.code) {
      const isAnew = this.#target !== null && place?.number === before?.number;
      this.#formedAnewAt = isAnew ? this.#options.clock.now() : -Infinity;
    }
    if (!reply || reply.attempt !== this.#request?.attempt) return;
    this.#refusal = reply.refusal;
    if (!reply.refusal) this.#request = null;
  }

  #publish(order: GroupOrder | null): void {
    const isCoordinatorHere = this.#channel?.isCoordinatorHere() ?? false;
    const trial = this.#assignment?.place?.trial;
    const isCurrent = trial && trial.tries === order?.tries;
    const state = order && {
      instruction: order.instruction,
      experiment: order.experiment
        ? {
            name: order.experiment,
            trial: isCurrent ? trial : null,
            role: (isCurrent && this.entry?.player?.role) || null,
          }
        : null,
      isAnswered: this.#assignment !== null,
      isCoordinatorHere,
      place: this.#assignment?.place ?? null,
      waitsFor: this.#assignment?.waitsFor ?? null,
      isFormedAnew: this.#options.clock.now() - this.#formedAnewAt < formedAnewMs,
      request: this.#request && { number: this.#request.number, refusal: this.#refusal },
      // Hide the board while the coordinator is away: a stale board would show clusters that may have stopped.
      board: isCoordinatorHere ? (this.#assignment?.board ?? null) : null,
      rollCall: this.#channel?.rollCall() ?? null,
    };
    if (isSame(state, this.#state)) return;
    this.#state = state;
    this.#options.emit({ type: 'groups', state });
  }

  #move(order: GroupOrder | null, place: GroupPlace | null): void {
    const { entry } = this;
    this.entry = null;
    this.#target = null;
    if (entry) this.#options.emit({ type: 'inGroup', handle: null });
    entry?.room.leave(
      place ? 'it was drawn into another group' : 'it was called back',
      'forgotten',
    );
    if (order && place) void this.#enter(order, place);
  }

  async #enter(order: GroupOrder, place: GroupPlace): Promise<void> {
    const { load, emit } = this.#options;
    const target = { code: place.code };
    this.#target = target;
    const open = await load();
    if (!open || this.#target !== target) return;
    this.entry = open({
      order,
      place,
      isCoordinatorHere: () => this.#state?.isCoordinatorHere ?? false,
      onInside: (handle) => emit({ type: 'inGroup', handle }),
      onTick: () => this.#update(),
    });
    await this.entry.room.start();
  }

  #sendStatus(order: GroupOrder): void {
    const now = this.#options.clock.now();
    const request = this.#refusal ? null : this.#request;
    const status = { split: order.id, request, report: this.entry?.report ?? null };
    const isIdle = this.#assignment?.place === null && !this.#assignment.board && !request;
    const sent = this.#sent;
    if (sent && isSame(status, sent.status) && now - sent.at < (isIdle ? idleRepeatMs : repeatMs))
      return;
    const channel = this.#channel?.isCoordinatorHere() ? this.#channel : null;
    this.#sent = channel && { status, at: now };
    channel?.send(status);
  }
}
