/**
 * One member in one room: all that must run although nobody looks at it. A person always has a screen too. A bot has
 * one only while somebody looks at that screen or at the bot's card, and without one it gets no traces of the others.
 */
import { deleteChroniclesWhenOrdered } from '#runtime/chronicle/chronicle.ts';
import { ReplicaReach } from '#app/tabs/replica-reach.ts';
import { LessonsLoader } from '#features/workshop/in-room/lessons-loader.svelte.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import type { SignalingView } from '#ui/cluster/status/signaling-view.ts';
import {
  type FacilitatorActions,
  facilitatorActionsOf,
} from '#ui/panels/facilitator/facilitator-actions.ts';
import { openActivityControllers, type ActivityControllers } from './activities.ts';
import { RoomScreen } from './room-screen.svelte.ts';
import { SeatChoice } from './seat-choice.svelte.ts';

/** A bot's screen closes when nobody has used it for this long, in ms. Until then it keeps its events and its past. */
export const botScreenKeptMs = 60_000;

/** What all screens of a tab say about that tab. */
export interface TabFacts {
  readonly signaling: SignalingView;
  /** Whether the browser has promised to keep the disk, in words; empty until that is known. */
  readonly storage: string;
  /** The base URL of invitations: the address at which other devices can open this site. */
  readonly siteUrl: string;
}

/** What a member knows of its tab. */
export interface MemberTab {
  /** The hash part of the invitation URL, including the `#`. */
  readonly inviteHash: string;
  /** Whether the tab's main room is a demo of this browser. */
  readonly isDemo: () => boolean;
  readonly facts: () => TabFacts;
  /** The tab's person and bots. */
  readonly members: () => readonly RoomMember[];
}

export class RoomMember {
  /** `null` for a bot that nobody looks at. */
  screen = $state.raw<RoomScreen | null>(null);
  readonly handle: JoinedRoom;
  readonly session: ScreenSession;
  readonly tab: MemberTab;
  readonly seatChoice: SeatChoice;
  /** The facilitator's buttons. */
  readonly facilitatorActions: FacilitatorActions;
  readonly reach: ReplicaReach;
  readonly activities: ActivityControllers;
  readonly lessonsLoader: LessonsLoader;
  /** Whether this member's room is a demo of this browser. */
  readonly isDemo = (): boolean => this.tab.isDemo() && !this.handle.group;
  readonly #stopDeleting: () => void;
  #isShown = false;
  #closeTimer: TimerHandle | null = null;

  constructor(handle: JoinedRoom, tab: MemberTab) {
    const { session } = handle;
    this.handle = handle;
    this.session = session;
    this.tab = tab;
    this.#stopDeleting = deleteChroniclesWhenOrdered(handle);
    this.seatChoice = new SeatChoice(handle);
    this.facilitatorActions = facilitatorActionsOf(handle, (text) => this.screen?.setProblem(text));
    this.reach = new ReplicaReach({
      session,
      isDemo: this.isDemo,
      inTab: () => tab.members().map(({ reach }) => reach),
      ownCard: () => this.useScreen().card(),
      redraw: () => this.screen?.redraw,
    });
    this.activities = openActivityControllers(handle);
    this.lessonsLoader = new LessonsLoader(session, {
      isGroup: handle.group !== null,
      isDemo: this.isDemo,
      importCode: async () => {
        const { openLessons } = await import('./open-lessons.ts');
        return () => openLessons(this);
      },
    });
    if (!this.#isBot) this.useScreen();
  }

  /** Shows or hides this member's screen: a page shows one at a time. */
  show(isShown: boolean): void {
    const isUsed = isShown || this.#isShown;
    this.#isShown = isShown;
    if (isUsed) this.useScreen().show(isShown);
  }

  close(): void {
    this.#closeScreen();
    this.#stopDeleting();
    this.reach.close();
    this.lessonsLoader.close();
    for (const controller of this.activities.all) controller.close();
  }

  /** Opens the screen if it is closed, and keeps it open for a while. */
  useScreen(): RoomScreen {
    this.#cancelClose();
    if (this.#isBot && !this.#isShown) {
      const { clock } = this.session.platform;
      this.#closeTimer = clock.setTimeout(() => this.#closeUnusedScreen(), botScreenKeptMs);
    }
    if (this.screen) return this.screen;
    this.screen = new RoomScreen(this);
    this.screen.show(this.#isShown);
    return this.screen;
  }

  get #isBot(): boolean {
    return this.handle.seat.role === 'bot';
  }

  #closeUnusedScreen(): void {
    this.#closeScreen();
    this.reach.giveDock(null);
    this.session.traces.receiver.want('none');
  }

  #closeScreen(): void {
    this.#cancelClose();
    this.screen?.close();
    this.screen = null;
  }

  #cancelClose(): void {
    if (this.#closeTimer !== null) this.session.platform.clock.clear(this.#closeTimer);
    this.#closeTimer = null;
  }
}
