/**
 * Notes what the headline and each tab of *Details* say after an act. Later *Look back* must say the same of that moment.
 * The real components draw both texts.
 */
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import Headline from '#ui/cluster/headline/Headline.svelte';
import {
  isEventLogFull,
  linesShownAt,
  type EventLogLine,
} from '#ui/cluster/model/events/event-log.ts';
import { stepsShownAt } from '#ui/cluster/model/events/space-time-chart.ts';
import { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
import { inspectorTabs, type InspectorTab } from '#ui/panels/inspector/inspector-state.svelte.ts';
import RoomDetails from '#ui/screens/room/RoomDetails.svelte';
import { shownMomentOf } from '#ui/screens/room/room-view.ts';
import InScreen from '../../ui/screens/InScreen.svelte';
import type { Person } from '../person.ts';
import { RoomFailure, type SimulatedRoom } from '../simulated-room.ts';
import { renderToText } from '../stories/helpers/components.ts';

/** A headline reads the last half minute. *Look back* keeps all of that for a moment of at most this age, in ms. */
const wholeHistoryMs = 55_000;

type Panel = InspectorTab | 'headline';
type PanelTexts = Record<Panel, string>;

const nothing = (): void => undefined;

/** What the panels of `screen` say of `at`, or of the present. The screen itself stays where it is. */
export function panelTextsOf(screen: RoomScreen, at: number | null): PanelTexts {
  const { view, filterText, peopleDirectory } = screen;
  const pageClock = screen.session.clock;
  const timeTravel = new TimeTravel({
    run: () => screen.timeTravel.run,
    broadcast: nothing,
    pageClock,
  });
  if (at !== null) timeTravel.show(at);
  // The chart has grown since the screen has drawn it.
  const drawn = view.steps && stepsShownAt(view.steps, timeTravel.history.now);
  const moment = shownMomentOf({ ...view, steps: drawn }, timeTravel);
  // Times of day come from the real clock, so they may round either way.
  const textOf = (Part, props): string =>
    renderToText(InScreen, {
      Part,
      props,
      protocol: moment.header.protocol,
      screen: { timeTravel, filterText, peopleDirectory },
    }).replaceAll(/\d\d:\d\d:\d\d /g, '');
  // The panels leave out their acts, and the check of the clients' history, if the view has another epoch.
  const details = { moment, view: { ...view, header: { ...view.header, epoch: -1 } }, actions: {} };
  const snippets = { seatActions: nothing, memberChoice: nothing, files: nothing };
  const tabs = inspectorTabs.map((tab) => [
    tab,
    textOf(RoomDetails, { ...details, ...snippets, inspector: { tab, seat: null } }),
  ]);
  const { header, forensics, steps } = moment;
  const headline = textOf(Headline, { picture: moment, room: header, liar: forensics?.liar });
  const texts = { headline, ...Object.fromEntries(tabs) };
  // The diagram draws only once it has a size.
  const points = steps ? stepsShownAt(steps, timeTravel.shownAt).chart.points : [];
  timeTravel.close();
  return {
    ...texts,
    Log: texts.Log.replace(/Known later .*/, ''),
    Steps: `${texts.Steps} ${points.at(-1)?.id}`,
  };
}

/**
 * A line that the list of events had at `at`, and lacks in the past. The list itself is shorter there, and gets late
 * events. A line may be reworded by a new name or a confirmation, and forgotten with its reporter or in a full list.
 */
function lostLineOf({ screen: { view }, at, events }: Note): EventLogLine | undefined {
  const shown = linesShownAt(view.events, at);
  const ids = new Set(shown.map(({ id }) => id));
  const mayBeGone = ({ id, reportedBy }: EventLogLine): boolean =>
    (reportedBy || isEventLogFull(view.events)) && !view.events.some((line) => line.id === id);
  return events.find(
    (line) =>
      !ids.has(line.id) && !shown.some(({ text }) => text === line.text) && !mayBeGone(line),
  );
}

/** What changes the past on purpose: a new name, and a facilitator's removal of a text or of a member. */
function moderationOf({ session, view }: RoomScreen, seats = view.seats): string {
  const { moderation } = session;
  const { hidden, removed, hasRemoved } = moderation.rules;
  const names = seats.map(({ id }) => moderation.nameOf(id));
  return JSON.stringify([hidden, hasRemoved, [...removed], [...moderation.verdicts], names]);
}

interface Note {
  readonly name: string;
  readonly screen: RoomScreen;
  readonly at: number;
  readonly seats: RoomScreen['view']['seats'];
  readonly moderation: string;
  readonly texts: PanelTexts;
  readonly events: readonly EventLogLine[];
}

export class LookBackCheck {
  compared = 0;
  readonly #room: SimulatedRoom;
  #notes: Note[] = [];

  constructor(room: SimulatedRoom) {
    this.#room = room;
  }

  /** Notes the screen of `person`. A note is compared after the next act, and again when it is old. */
  look({ name, screen, view }: Person): void {
    const old = this.#notes.filter((note) => ageOf(note) >= wholeHistoryMs / 2);
    for (const note of new Set([...old, ...this.#notes.slice(-1)])) this.#compare(note);
    this.#notes = this.#notes.filter((note) => !old.includes(note));
    const newest = screen?.timeTravel.run.moments.at(-1);
    if (!newest || newest.picture.seats !== view?.seats) return;
    this.#notes.push({
      name,
      screen,
      at: newest.at,
      seats: view.seats,
      moderation: moderationOf(screen),
      texts: panelTextsOf(screen, null),
      events: view.events,
    });
  }

  compareAll(): void {
    for (const note of this.#notes) this.#compare(note);
  }

  #compare(note: Note): void {
    const { name, screen, at, seats, moderation, texts } = note;
    const isOpen = this.#room.people.some((person) => person.screen === screen);
    const kept = screen.timeTravel.run.moments.find((moment) => moment.at === at)?.picture;
    // The screen may have drawn a seat once more after its removal.
    const isKept = kept?.seats.every(({ name }, i) => name === seats[i].name);
    if (!isOpen || !isKept || moderationOf(screen, seats) !== moderation) return;
    this.compared++;
    const fail = (panel: Panel, then: string, now: string): never => {
      const same = then.split('').findIndex((letter, i) => letter !== now[i]);
      const [one, other] = [then, now].map((text) =>
        text.slice(Math.max(0, same - 80)).slice(0, 240),
      );
      throw new RoomFailure('look back', `${name}’s ${panel} said “${one}”\nand says “${other}”`);
    };
    const lost = lostLineOf(note);
    if (lost) fail('Events', lost.text, '');
    const past = panelTextsOf(screen, at);
    for (const panel of Object.keys(texts) as Panel[]) {
      if (panel === 'Events' || (panel === 'headline' && ageOf(note) > wholeHistoryMs)) continue;
      if (texts[panel] !== past[panel]) fail(panel, texts[panel], past[panel]);
    }
  }
}

const ageOf = ({ screen, at }: Note): number => screen.session.clock.now() - at;
