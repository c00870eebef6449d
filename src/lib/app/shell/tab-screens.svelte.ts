/** The screens of all members in this tab: its owner and its bots. */
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import type { SignalingView } from '#ui/cluster/status/signaling.ts';
import type { TabPlace } from './place.ts';
import {
  selectScreen,
  type DisplayFacts,
  type MemberFacts,
  type OpenActivity,
  type TabScreen,
} from './select-screen.ts';

export class TabScreens {
  all = $state.raw<readonly RoomScreen[]>([]);
  /** The index of the visible screen. */
  chosen = $state(0);
  /** Whether the person has asked for the controls. It also holds for the screen that is chosen next. */
  wantsControls = $state(false);
  #signaling: SignalingView = { state: 'none', text: '' };
  #storage = '';

  /** The visible screen. */
  get shown(): RoomScreen | null {
    return this.all[this.chosen] ?? null;
  }

  /** What the tab shows at `place`. */
  select(place: TabPlace, display: DisplayFacts): TabScreen {
    return selectScreen(place, this.shown && factsOf(this.shown, this.wantsControls), display);
  }

  /** Makes the screens match `handles`. Existing screens stay, and so does the choice of the visible one. */
  hold(visits: readonly RoomHandle[], open: (visit: RoomHandle) => RoomScreen): void {
    const before = this.all;
    const shown = this.shown?.session;
    this.all = visits.map((visit) => {
      const known = before.find(({ session }) => session === visit.session);
      return known ?? this.#informed(open(visit));
    });
    for (const screen of before) if (!this.all.includes(screen)) screen.close();
    this.choose(
      Math.max(
        0,
        visits.findIndex(({ session }) => session === shown),
      ),
    );
  }

  close(): void {
    for (const screen of this.all) screen.close();
    this.all = [];
    this.chosen = 0;
    this.wantsControls = false;
  }

  choose(index: number): void {
    this.chosen = index;
    for (const [i, screen] of this.all.entries()) screen.show(i === index);
  }

  setSignaling(signaling: SignalingView): void {
    this.#signaling = signaling;
    for (const screen of this.all) screen.setSignaling(signaling);
  }

  setStorage(storage: string): void {
    this.#storage = storage;
    for (const screen of this.all) screen.setStorage(storage);
  }

  #informed(screen: RoomScreen): RoomScreen {
    screen.setSignaling(this.#signaling);
    screen.setStorage(this.#storage);
    return screen;
  }
}

/** `null` before the first view of `screen`. */
function factsOf(screen: RoomScreen, wantsControls: boolean): MemberFacts | null {
  const { view, lessons } = screen;
  if (!view) return null;
  const { workshop } = lessons;
  const lessonFacts = {
    workshop: workshop && { isOver: !workshop.run, isRewound: workshop.earlier !== undefined },
    step: lessons.view && { isHidden: lessons.view.isHidden, epoch: lessons.view.epoch },
  };
  return {
    isFacilitator: view.header.facilitator,
    isSeatless: screen.isSeatless,
    isRemote: lessons.lead.isRemote,
    isWallChosen: screen.isWallChosen,
    wantsControls,
    epoch: view.header.epoch,
    isRunning: view.header.phase === 'running',
    hasGroups: Boolean(view.split.groups),
    isWallBlank: view.people.isBlank,
    lessons: lessons.isOn ? lessonFacts : null,
    activities: openActivitiesOf(screen),
  };
}

function openActivitiesOf({ activities }: RoomScreen): OpenActivity[] {
  return activities.all
    .filter(({ config }) => config !== null)
    .map(({ ui: { activity, noun } }) => ({ name: activity.name, noun, scope: activity.scope }));
}
