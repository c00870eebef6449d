/** What facilitators and guests do about the experiments of groups. */
import { offeredWords } from '#runtime/controls/sample-commands.ts';
import {
  experimentNames,
  experiments,
  isLieExperiment,
} from '#runtime/hall/experiment-messages.ts';
import { BoardCheck } from '../groups/board-check.ts';
import { facilitatorFuzzAction, withRandomItem, type FuzzAction } from './fuzz-action.ts';

/** An act of anybody whose phone shows the button of a role. */
const roleFuzzAction = (weight: number, press: 'playRole' | 'chooseWords'): FuzzAction => ({
  weight,
  by: 'whoever',
  run({ room, random }) {
    const players = room.people.filter((one) => one.isLooking && one.groups?.experiment?.role);
    const last = offeredWords.length - 1;
    const first = random.between(0, last);
    const second = (first + random.between(1, last)) % offeredWords.length;
    return withRandomItem(random, players, ({ tab }) =>
      tab.app?.groupActions?.[press]([first, second]),
    );
  },
});

export const experimentFuzzActions = {
  /** It splits the room, ends a gathering, or begins a new try. Beside a script, people do not lie. */
  'begin an experiment': facilitatorFuzzAction(4, ({ screen, view: { split }, random, oracle }) => {
    if (!split.plan && split.disabledBecause !== null) return false;
    const experiment = random.pick(
      experimentNames.filter((name) => !oracle.script || !isLieExperiment(name)),
    );
    if (isLieExperiment(experiment)) oracle.noteLieExperiment();
    const { protocol } = experiments[experiment];
    return screen.facilitatorActions.split({ protocol, instruction: experiment, experiment });
  }),
  'play freely': facilitatorFuzzAction(
    1,
    ({ screen, person }) =>
      Boolean(person.groups?.experiment) && screen.facilitatorActions.playFreely(),
  ),
  'play a role': roleFuzzAction(8, 'playRole'),
  'choose the words': roleFuzzAction(4, 'chooseWords'),
  'wait for the groups': {
    ...facilitatorFuzzAction(4, ({ person }) => Boolean(person.groups?.experiment)),
    check: ({ room, oracle }) => new BoardCheck(room, oracle).runExperiment(),
  },
} satisfies Record<string, FuzzAction>;
