/** A student in a workshop with experiments. */
import type { FaultAction } from '#runtime/controls/actions.ts';
import type { SeededRandom } from '#runtime/simulator/random.ts';
import { pbftLie } from '#protocols/pbft/faults/lie-ids.ts';
import { raftLie } from '#protocols/raft/faults/lie-ids.ts';
import type { Person } from '../person.ts';
import { Attendee } from './attendee.ts';

/** `obey`: presses what the screen asks for. `idle`: presses nothing. `random`: presses anything, about once a second. */
export const manners = ['obey', 'idle', 'random'] as const;
export type Manner = (typeof manners)[number];

const hesitationMsMax = 3_000;

const lieOf = (what: string): FaultAction => ({
  type: 'behave',
  behaviours: [{ what, to: null, with: [], when: null }],
});

/** An experiment's screen offers none of these. They stand for keys, open sheets and buttons that a change might forget. */
const faults: readonly FaultAction[] = [
  { type: 'crash' },
  { type: 'restart' },
  { type: 'restartWiped' },
  { type: 'pause' },
  { type: 'cutAll' },
  { type: 'behave', behaviours: [] },
  lieOf(raftLie.twoWords),
  lieOf(pbftLie.twoWords),
];

export class Student {
  readonly person: Person;
  readonly attendee: Attendee;
  readonly #manner: Manner;
  readonly #random: SeededRandom;
  #pressAt = 0;

  constructor(person: Person, manner: Manner) {
    this.person = person;
    this.attendee = new Attendee(person, hesitationMsMax);
    this.#manner = manner;
    this.#random = person.device.randomFor('student');
  }

  /** Looks at the screen. `now`: the time of the world, in ms. */
  look(now: number): void {
    if (this.#manner === 'idle' || this.person.device.isAsleep) return;
    this.attendee.look(now);
    if (now < this.#pressAt) return;
    this.#pressAt = now + this.#random.between(0, hesitationMsMax);
    if (this.#manner === 'random') this.#pressAnything();
    else if (this.person.groups?.experiment?.role) this.#actions?.playRole();
  }

  get #actions() {
    return this.person.tab.app?.groupActions;
  }

  #pressAnything(): void {
    const random = this.#random;
    const { groups, screen, sessions } = this.person;
    if (!groups) return;
    const first = random.between(0, 2);
    const presses = [
      () => this.#actions?.playRole(),
      () => this.#actions?.chooseWords([first, (first + random.between(1, 2)) % 3]),
      () => this.#actions?.choose(random.pick([random.between(1, 16), 'new' as const])),
      () => {
        const inGroup = sessions.filter(({ code }) => code === groups.place?.code);
        if (inGroup.length > 0) random.pick(inGroup).controls.perform(random.pick(faults));
      },
      () => {
        const command = { op: 'put', key: 'lunch', value: 'tacos' } as const;
        if (screen?.session.code === groups.place?.code)
          screen?.session.controls.perform({ type: 'send', command });
      },
    ];
    random.pick(presses)();
  }
}
