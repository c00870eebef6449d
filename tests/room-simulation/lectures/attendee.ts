/** Somebody in a lecture, who reads the own screen, and after a while presses what it offers. */
import { ownAnswer, type PublicLessonView } from '#features/workshop/lessons/public-view.ts';
import type { SeededRandom } from '#runtime/simulator/random.ts';
import type { Person } from '../person.ts';

/** The lesson on the screen of a member or of a guest in the hall; `null` on any other screen. */
export function lessonShownTo({ guest, screen, tab }: Person): PublicLessonView | null {
  if (guest) return guest.state.view.lesson;
  const { selected } = tab;
  const isSlide = selected?.type === 'slide' && selected.content.type === 'lesson';
  return isSlide ? (screen?.lessons?.view ?? null) : null;
}

export class Attendee {
  readonly person: Person;
  /** By the turn of a question: the answer that this person has pressed, and whether the screen has confirmed it. */
  readonly votes = new Map<number, { readonly answer: number; isCounted: boolean }>();
  readonly #random: SeededRandom;
  readonly #hesitationMsMax: number;
  /** What the screen offers, and when this person will press it. */
  #due = { offer: '', at: 0 };

  constructor(person: Person, hesitationMsMax: number) {
    this.person = person;
    this.#random = person.device.randomFor('attendee');
    this.#hesitationMsMax = hesitationMsMax;
  }

  /** Looks at the screen. `now`: the time of the world, in ms. */
  look(now: number): void {
    const { guest, screen } = this.person;
    const view = lessonShownTo(this.person);
    const memberPart = screen?.lessons?.view?.own;
    const own = view && guest ? ownAnswer(view, guest.state.own, guest.state.sent) : memberPart;
    if (!view || !own) return;
    const { question, phase, turn } = view;
    const vote = question && this.votes.get(question.turn);
    if (vote && own.isCounted && own.chosen === vote.answer) vote.isCounted = true;
    if (question && phase === 'ask' && own.chosen === null) {
      if (!this.#hasDecided(`question ${question.turn}`, now)) return;
      const answer = vote?.answer ?? this.#random.pick(question.answers).answer;
      this.votes.set(question.turn, { answer, isCounted: false });
      if (guest) guest.vote({ turn: question.turn, answer });
      else screen?.lessons?.answer(answer);
    } else if (memberPart?.button && this.#hasDecided(`act ${turn}`, now)) screen?.lessons?.press();
  }

  #hasDecided(offer: string, now: number): boolean {
    if (offer !== this.#due.offer)
      this.#due = { offer, at: now + this.#random.between(0, this.#hesitationMsMax) };
    return now >= this.#due.at;
  }
}
