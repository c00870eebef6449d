/** What a guest with many keys does, and what the lecturer does about it. Only a room with a script has these acts. */
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { FuzzOracle } from '../oracle.ts';
import { askQuestion, ballotOn, collectVotes, openTurnOn } from '../script/question.ts';
import { removeScript } from '../script/removal.ts';
import { fillMs, floodMs, type Script } from '../script/script.ts';
import { facilitatorFuzzAction, type FuzzAction, type FuzzActionContext } from './fuzz-action.ts';

/** Time for a press to show on all screens, in ms. */
const shownMs = 2_000;

/** It is possible unless `attack` returns `false`. */
const byScript = (
  weight: number,
  attack: (script: Script, context: FuzzActionContext) => boolean,
): FuzzAction => ({
  weight,
  by: 'whoever',
  run: (context) => context.oracle.script !== null && attack(context.oracle.script, context),
});

/** The seat of its first tab brings Sybil identities, and sends `stop`, if the protocol tolerates a liar. Returns whether it does. */
export function tellLies({ tabs }: Script, oracle: FuzzOracle): boolean {
  const session = tabs[0]?.screen?.session;
  if (!session?.run?.seated || !oracle.toleratesLie(session)) return false;
  if (!hasLog(protocolNamed(session.run.genesis.protocol))) return false;
  oracle.noteLiar(session);
  const behaviours = ['G22', 'G23'].map((what) => ({ what, to: null, with: [], when: null }));
  session.controls.perform({ type: 'behave', behaviours });
  return true;
}

const isConnected = ({ world }: SimulatedRoom, { isLooking, device }: Person): boolean =>
  world.server.isUp && isLooking && device.isReachable;

/** Whatever faults stand, an earlier person's vote is counted if that person and the presenter stay connected. */
async function checkVotes({ room, oracle, person: lecturer }: Omit<FuzzActionContext, 'random'>) {
  const { script } = oracle;
  const turn = openTurnOn(lecturer);
  if (!script || turn === null) return;
  const isOpen = () => openTurnOn(lecturer) === turn && lecturer.screen?.lessons?.isPresenter;
  await collectVotes(script, turn, (person) => {
    const isAsked = isOpen() === true && ballotOn(person)?.turn === turn;
    const areConnected = isConnected(room, person) && isConnected(room, lecturer);
    return script.cameEarlier(person) && isAsked && areConnected;
  });
}

export const scriptFuzzActions = {
  'keys enter': byScript(12, (script, { random }) =>
    script.bringKeys(Math.ceil(script.setup.keys / random.pick([1, 2, 10]))),
  ),
  'keys leave': byScript(5, ({ keys }, { random }) => {
    const perMille = random.pick([300, 1_000]);
    const leaving = keys.filter(({ isInside }) => isInside && random.chance(perMille));
    for (const key of leaving) key.leave();
    return leaving.length > 0;
  }),
  'keys return': byScript(10, ({ keys }) => {
    const outside = keys.filter(({ place }) => place === 'outside');
    for (const key of outside) key.enter();
    return outside.length > 0;
  }),
  'keys vote': byScript(12, (script) => script.vote()),
  'keys raise hands': byScript(8, (script) => script.raiseHands()),
  'keys write': byScript(10, (script) => script.write()),
  'keys forge statuses': byScript(
    12,
    ({ forger, keys }, { room, random }) =>
      room.people.some(({ groups }) => groups) && forger.add(keys, random.pick([1, 1, 2, 3, 12])),
  ),
  'keys flood': { ...byScript(4, (script) => script.flood()), lastsMs: floodMs },
  /** The founder wants to lead from her phone, and the script is faster. */
  'keys send the pairing code': {
    ...byScript(5, (script, { room }) => {
      if (!room.founder.screen || !room.founder.isLooking) return false;
      room.facilitatorActions.offerPairing();
      room.world.scheduler.after(shownMs / 2, () => script.askPairing());
      return true;
    }),
    lastsMs: shownMs,
  },
  'script opens a tab': byScript(4, (script) => script.openTab()),
  'script fills the store': { ...byScript(3, (script) => script.fillStore()), lastsMs: fillMs },
  'script gives orders': byScript(5, (script) => script.giveOrders()),
  'script lies': byScript(8, (script, { oracle }) => tellLies(script, oracle)),
  "switch the hall's writes": facilitatorFuzzAction(2, ({ screen }) =>
    screen.facilitatorActions.allowHallWrites(!screen.session.roomConfig?.hallWrites),
  ),
  'ask a question': {
    ...facilitatorFuzzAction(6, ({ person, view }) => !view.split.plan && askQuestion(person)),
    lastsMs: shownMs,
    check: checkVotes,
  },
  /** With the faults that stand, so it may not reach everybody. The script may come back, or bring more keys. */
  'remove the script': {
    ...facilitatorFuzzAction(3, ({ oracle }) => oracle.script !== null),
    check: async ({ oracle: { script }, person }) =>
      script && removeScript(script, person, script.setup.way),
  },
} satisfies Record<string, FuzzAction>;
