/**
 * Notes what the headline and each tab of *Details* say after an act. Later *Look back* must say the same of that moment.
 * The real components draw both texts.
 */
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import Headline from '#ui/cluster/headline/Headline.svelte';
import { linesShownAt } from '#ui/cluster/model/events/event-log.ts';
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
    }).replaceAll(/\d\d:\d\d:\d\d/g, '');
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

/** The sentences that the list of events has at `at`. The list itself is shorter in the past, and gets late events. */
const sentencesAt = ({ view }: RoomScreen, at: number): string[] =>
  linesShownAt(view.events, at).map(({ text }) => text);

/** What changes the past on purpose: a new name, and a facilitator's removal of a text or of a member. */
function moderationOf({ session, view }: RoomScreen, seats = view.seats): string {
  const { moderation } = session;
  const { hidden, removed } = moderation.rules;
  const names = seats.map(({ id }) => moderation.nameOf(id));
  return JSON.stringify([hidden, [...removed], [...moderation.verdicts], names]);
}

interface Note {
  readonly name: string;
  readonly screen: RoomScreen;
  readonly at: number;
  readonly seats: RoomScreen['view']['seats'];
  readonly moderation: string;
  readonly texts: PanelTexts;
  readonly sentences: readonly string[];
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
      sentences: sentencesAt(screen, Infinity),
    });
  }

  compareAll(): void {
    for (const note of this.#notes) this.#compare(note);
  }

  #compare(note: Note): void {
    const { name, screen, at, seats, moderation, texts, sentences } = note;
    const isOpen = this.#room.people.some((person) => person.screen === screen);
    const isKept = screen.timeTravel.run.moments.some((moment) => moment.at === at);
    if (!isOpen || !isKept || moderationOf(screen, seats) !== moderation) return;
    this.compared++;
    const fail = (panel: Panel, then: string, now: string): never => {
      const same = then.split('').findIndex((letter, i) => letter !== now[i]);
      const [one, other] = [then, now].map((text) =>
        text.slice(Math.max(0, same - 80)).slice(0, 240),
      );
      throw new RoomFailure('look back', `${name}’s ${panel} said “${one}”\nand says “${other}”`);
    };
    const listed = new Set(sentencesAt(screen, at));
    const lost = sentences.find((sentence) => !listed.has(sentence));
    if (lost) fail('Events', lost, '');
    const past = panelTextsOf(screen, at);
    for (const panel of Object.keys(texts) as Panel[]) {
      if (panel === 'Events' || (panel === 'headline' && ageOf(note) > wholeHistoryMs)) continue;
      if (texts[panel] !== past[panel]) fail(panel, texts[panel], past[panel]);
    }
  }
}

const ageOf = ({ screen, at }: Note): number => screen.session.clock.now() - at;
