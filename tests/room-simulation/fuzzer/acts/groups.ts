/** What facilitators and guests do about groups. Inside a group, people have the acts of any other room. */
import { roomProtocolNames, type RoomProtocolName } from '#protocols/registry.ts';
import type { SeededRandom } from '#runtime/simulator/random.ts';
import { startFirstLie } from '../first-lie-check.ts';
import { BoardCheck } from '../groups/board-check.ts';
import {
  facilitatorFuzzAction,
  screenFuzzAction,
  withRandomItem,
  type FuzzAction,
  type ScreenFuzzContext,
} from './fuzz-action.ts';

const instructions = ['', 'Crash your leader', 'One of you lies'];

/** Most groups run a protocol that is cheap to simulate. */
const drawProtocol = (random: SeededRandom): RoomProtocolName =>
  random.pick(random.chance(850) ? (['raft', 'pbft'] as const) : roomProtocolNames);

const whileSplit = (weight: number, press: (context: ScreenFuzzContext) => unknown): FuzzAction =>
  facilitatorFuzzAction(weight, (context) => context.view.split.plan !== null && press(context));

export const groupFuzzActions = {
  split: facilitatorFuzzAction(1, ({ screen, view: { split }, random }) => {
    if (split.plan?.isGathering) return screen.facilitatorActions.split(split.plan);
    if (split.plan || split.disabledBecause !== null) return false;
    const plan = { protocol: drawProtocol(random), instruction: random.pick(instructions) };
    return screen.facilitatorActions[random.chance(400) ? 'gather' : 'split'](plan);
  }),
  'call back': whileSplit(4, ({ screen }) => screen.facilitatorActions.callBack()),
  'instruct the groups': whileSplit(2, ({ screen, random }) =>
    screen.facilitatorActions.instructGroups(random.pick(instructions)),
  ),
  'heal the groups': whileSplit(2, ({ screen }) => screen.facilitatorActions.healGroups()),
  "change the groups' protocol": whileSplit(2, ({ screen, random }) =>
    screen.facilitatorActions.setGroupProtocol(drawProtocol(random)),
  ),
  'form a group anew': whileSplit(2, ({ screen, person, random }) =>
    withRandomItem(random, person.groups?.board?.groups ?? [], ({ number }) =>
      screen.facilitatorActions.formGroupAnew(number),
    ),
  ),
  'remove from a group': whileSplit(2, ({ screen, view, random }) =>
    withRandomItem(random, view.split.groups.flat(), (id) => screen.facilitatorActions.remove(id)),
  ),
  /** That of a neighbour, a new one, or a number that may have no group. */
  'choose a group': {
    weight: 4,
    run({ room, person, random }) {
      const own = person.groups?.place?.number;
      if (own === undefined && person.groups?.waitsFor !== 'start') return false;
      const numbers = room.people.flatMap(({ groups }) => groups?.place?.number ?? []);
      const others = numbers.filter((number) => number !== own);
      person.tab.app?.groupActions?.choose(
        random.pick([...others, random.between(0, 4), 'new' as const]),
      );
      return true;
    },
  },
  /** As the lecturer asks, whether the protocol tolerates it or not. Usually the board is read next. */
  'lie in a group': {
    ...screenFuzzAction(6, ({ person, screen, view, oracle }) => {
      if (!view.header.group || !startFirstLie(person)) return false;
      return oracle.noteLiar(screen.session);
    }),
    async check({ room, oracle, choice }) {
      if (choice % 4 === 0) return;
      await room.pass(5_000);
      await new BoardCheck(room, oracle).runWithFaults();
    },
  },
  'read the board': {
    ...whileSplit(2, () => true),
    check: ({ room, oracle }) => new BoardCheck(room, oracle).runWithFaults(),
  },
} satisfies Record<string, FuzzAction>;
