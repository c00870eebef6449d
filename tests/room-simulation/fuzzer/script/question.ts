/** A question to the room, which the script answers first. */
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { ownAnswer, type OwnAnswer } from '#features/workshop/lessons/public-view.ts';
import type { Person } from '../../person.ts';
import { RoomFailure } from '../../simulated-room.ts';
import type { Script } from './script.ts';

/** Time for a vote to be counted, also if a dead connection must be replaced first, in ms. */
const countMsMax = 60_000;

export const rightAnswer = 1;

const quiz: Agenda = {
  version: 1,
  title: 'Quiz',
  items: [
    {
      type: 'question',
      text: 'How many are a majority of five?',
      answers: ['Two', 'Three', 'Four'],
      right: rightAnswer,
      why: '',
    },
  ],
};

export function askQuestion({ screen }: Person): void {
  const choice = { agenda: quiz, index: 0 };
  for (const option of ['isScored', 'isByName'] as const)
    void screen?.lessons?.controls.dispatch({ type: 'setOption', option, isOn: true });
  void screen?.lessons?.controls.dispatch({ type: 'start', choice, holder: null });
}

/** The open question on the screen of a voter, and that voter's answer; `null` on any other screen. */
export function ballotOn({ guest, screen, link }: Person): (OwnAnswer & { turn: number }) | null {
  const slide = guest ? guest.state.view.lesson : screen?.lessons?.view;
  if (slide?.phase !== 'ask' || !slide.question || link.includes('watch')) return null;
  const own = guest
    ? ownAnswer(slide, guest.state.own, guest.state.sent)
    : screen?.lessons?.view?.own;
  return own ? { ...own, turn: slide.question.turn } : null;
}

/** The turn of the quiz, while it is open on the screen of `lecturer`. */
export function openTurnOn({ screen }: Person): number | null {
  const slide = screen?.lessons?.view;
  const isOpen = slide?.phase === 'ask' && slide.item?.type === 'question';
  return (isOpen && slide.question?.turn) || null;
}

/** Half of the people are right. */
export const answerOf = ({ room }: Script, person: Person): number =>
  room.people.indexOf(person) % 2 === 0 ? rightAnswer : 0;

/**
 * The script votes and floods, and then everybody votes who sees the question of this `turn`.
 *
 * @param isOwed whether the vote of this person must be counted. Once it is not, that person is excused.
 * @returns those who were owed to the end, and whose screens show their votes as counted
 * @throws RoomFailure if such a vote is not counted
 */
export async function collectVotes(
  script: Script,
  turn: number,
  isOwed: (person: Person) => boolean,
): Promise<readonly Person[]> {
  const { room } = script;
  script.vote();
  script.flood();
  await room.pass(500);
  let owed = room.people;
  const counted = new Set<Person>();
  const missing = () => owed.filter((person) => !counted.has(person));
  await room.until(countMsMax, () => {
    for (const person of room.people) {
      const ballot = person.isLooking ? ballotOn(person) : null;
      if (ballot?.turn !== turn) continue;
      const answer = answerOf(script, person);
      if (ballot.chosen === answer && ballot.isCounted) counted.add(person);
      if (ballot.chosen === answer) continue;
      script.noteVote(person, turn);
      person.guest?.vote({ turn, answer });
      person.screen?.lessons?.answer(answer);
    }
    owed = owed.filter((person) => counted.has(person) || isOwed(person));
    return missing().length === 0;
  });
  if (missing().length === 0) return owed;
  const words = missing().map((one) => `${one.name} (${JSON.stringify(ballotOn(one))})`);
  throw new RoomFailure('vote not counted', words.join(', '));
}

/** Whether the screen of `person` offers answers: a wall and a screen that watches have none. */
export const mayVote = ({ guest, screen, link }: Person): boolean =>
  !link.includes('watch') && (guest !== null || screen?.session.presence.wantsSeat === true);
