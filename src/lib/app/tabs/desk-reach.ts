/**
 * The message desks that one member's screen uses, and the screens that use this member's desk. The desk follows the dock.
 * A desk that has lost the dock keeps its list and what it holds until the screen closes its panel, so that one person
 * can play two accomplices.
 */
import * as v from 'valibot';
import { protocolNamed } from '#protocols/registry.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { DeskView, DeskWatch } from '#runtime/tab/desk-view.ts';
import type { ReachMessage } from './reach-channel.ts';

type MessageOf<Type> = Extract<ReachMessage, { type: Type }>;
export type DeskReachMessage = MessageOf<'watchDesk' | 'desk'>;
/** One desk, without tags. */
export type DeskSnapshot = Omit<MessageOf<'desk'>, 'type'>;

export interface DeskReachOptions {
  readonly session: ScreenSession;
  readonly isDemo: () => boolean;
  /** The replica that has the dock; `null` for this member's own. */
  readonly docked: () => MemberId | null;
  /** The same object of each member in this tab. */
  readonly inTab: () => readonly DeskReach[];
  /** Sends to the other tabs of a demo. */
  readonly send: (message: DeskReachMessage) => void;
  readonly redraw: () => void;
}

interface Watcher {
  /** Whether its screen shows this desk, and which row is open there. */
  readonly isShown: boolean;
  readonly opened: string | null;
  /** Whether its screen has shown this desk since its panel opened. */
  readonly wasShown: boolean;
}

export class DeskReach {
  readonly #options: DeskReachOptions;
  readonly #session: ScreenSession;
  /** What this member's screen wants; `null` while its panel is closed. */
  #watch: DeskWatch | null = null;
  /** The last desk that another member has sent to this screen. */
  #received: DeskSnapshot | null = null;
  readonly #watchers = new Map<MemberId, Watcher>();
  /** What the replica was last told. */
  #applied: DeskWatch | null = null;

  constructor(options: DeskReachOptions) {
    this.#options = options;
    this.#session = options.session;
  }

  /** The desk that this member's screen shows; `null` while its panel is closed. */
  get shown(): DeskSnapshot | null {
    if (!this.#watch) return null;
    const member = this.#docked;
    const local = this.#inTab(member);
    if (local) return local.#snapshot;
    const isCurrent = this.#received?.member === member;
    return isCurrent ? this.#received : { member, view: null, isUnanswered: false };
  }

  watch(watch: DeskWatch | null): void {
    const wasOpen = this.#watch !== null;
    this.#watch = watch;
    if (!watch) this.#received = null;
    if (watch || wasOpen) this.#tell();
  }

  /** Repeats what an open panel wants, for tabs that are new. Call it also when the dock has moved. */
  ask(): void {
    if (this.#watch) this.#tell();
  }

  /** Handles a message from another tab. Members of this tab are called directly. */
  onMessage(message: DeskReachMessage): void {
    if (this.#inTab(message.type === 'desk' ? message.member : message.watcher)) return;
    if (message.type === 'watchDesk') return this.#onWatch(message);
    if (!this.#watch || message.member !== this.#docked || !this.#isReadable(message.view)) return;
    if (isSame(message, this.#received)) return;
    this.#received = message;
    this.#options.redraw();
  }

  /** The tab of `member` has closed. */
  onGone(member: MemberId): void {
    if (this.#received?.member === member) this.#received = null;
    this.#onWatch({ watcher: member, shown: null });
  }

  /** Forgets the watchers that have left the room. A tab that dies says no goodbye, and a hidden one does not ask. */
  dropAbsent(): void {
    for (const id of this.#watchers.keys()) {
      if (!this.#inTab(id) && !this.#session.members.get(id)?.present) this.onGone(id);
    }
  }

  /** Gives this member's desk to the screens that show it. */
  publish(): void {
    const showing = [...this.#watchers].flatMap(([id, { isShown }]) => (isShown ? id : []));
    const local = showing.flatMap((id) => this.#inTab(id) ?? []);
    for (const reach of local) reach.#options.redraw();
    if (local.length < showing.length) this.#options.send({ type: 'desk', ...this.#snapshot });
  }

  get #docked(): MemberId {
    return this.#options.docked() ?? this.#session.id;
  }

  get #snapshot(): DeskSnapshot {
    const { id, desk } = this.#session;
    return { member: id, view: desk.view, isUnanswered: desk.isUnanswered };
  }

  #inTab(member: MemberId): DeskReach | undefined {
    if (member === this.#session.id) return this;
    return this.#options.inTab().find((reach) => reach.#session.id === member);
  }

  #tell(): void {
    const shown = this.#watch && { docked: this.#docked, opened: this.#watch.opened };
    const message = { type: 'watchDesk', watcher: this.#session.id, shown } as const;
    for (const reach of new Set([this, ...this.#options.inTab()])) reach.#onWatch(message);
    this.#options.send(message);
  }

  #onWatch({ watcher, shown }: Omit<MessageOf<'watchDesk'>, 'type'>): void {
    const { id, desk, controls } = this.#session;
    const before = this.#watchers.get(watcher);
    const isShown = shown?.docked === id;
    // In a demo all replicas list their messages, so that an accomplice has seen those that it needs.
    if (shown && (isShown || before || this.#options.isDemo())) {
      const wasShown = isShown || (before?.wasShown ?? false);
      this.#watchers.set(watcher, { isShown, wasShown, opened: isShown ? shown.opened : null });
    } else this.#watchers.delete(watcher);
    const watchers = [...this.#watchers.values()];
    const isHidden = !watchers.some((one) => one.isShown);
    if (!shown && before?.wasShown && isHidden)
      controls.perform({ type: 'desk', command: { type: 'clear' } });
    const opened = watchers.findLast((one) => one.opened !== null)?.opened ?? null;
    const watch = watchers.length > 0 ? { opened, ...(isHidden && { isHidden }) } : null;
    if (!isSame(watch, this.#applied)) desk.watch(watch);
    this.#applied = watch;
    if (isShown && (!before?.isShown || !this.#inTab(watcher))) this.publish();
  }

  /** Checks the parts of `view` whose form depends on the protocol. */
  #isReadable(view: DeskView | null): boolean {
    const { run } = this.#session;
    if (!view || !run) return true;
    const { message, events } = protocolNamed(run.setting.protocol);
    const notes = view.deliveries.flatMap(({ receipt }) => receipt?.notes ?? []);
    return (
      (!view.opened || v.is(message, view.opened.message)) && v.is(v.array(events.schema), notes)
    );
  }
}
