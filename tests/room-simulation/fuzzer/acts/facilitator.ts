/** What facilitators order. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  defaultRoomSwitches,
  defaultSwitchChoice,
  protocolNamed,
  seatsForOneFault,
  type RoomProtocolName,
} from '#protocols/registry.ts';
import { rosterProblem } from '#runtime/membership/genesis.ts';
import { seatOrder } from '#ui/panels/bots/bot-seats.ts';
import type { EpochChoice } from '#ui/panels/epoch/epoch-choice.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import {
  facilitatorFuzzAction,
  withRandomItem,
  type FuzzAction,
  type ScreenFuzzContext,
} from './fuzz-action.ts';

/** More bots make a run slower, and show nothing new. */
const botsMax = 4;

/** An epoch of `protocol` for all who want a seat, without new bots; `null` if they are too few. */
export function epochChoiceOf(
  { members, header, bots }: RoomView,
  protocol: RoomProtocolName,
  state: EpochChoice['state'],
): EpochChoice | null {
  const willing = members.filter(({ wantsSeat, hasLinked }) => wantsSeat && hasLinked);
  const ids = willing.map(({ id }) => id).slice(0, protocolNamed(protocol).votersMax);
  if (rosterProblem(protocol, ids.length) !== null) return null;
  const seats = seatOrder(protocol, ids, bots.bots);
  // A default switch that the room has turned off stays off.
  const switches = defaultRoomSwitches(protocol).filter(
    (name) => protocol !== header.protocol || header.switches.includes(name),
  );
  const { autoSwitches } = defaultSwitchChoice(protocol);
  return {
    protocol,
    profile: header.chosenProfile,
    seats,
    state,
    bug: null,
    switches,
    autoSwitches,
  };
}

function drawNextProtocol({ view, random }: ScreenFuzzContext): RoomProtocolName {
  const running = view.header.protocol;
  return random.pick([running, running, running, 'raft', 'pbft', 'hotstuff'] as const);
}

function newEpoch(context: ScreenFuzzContext, state: EpochChoice['state']) {
  const { person, screen, view, oracle } = context;
  const protocol = drawNextProtocol(context);
  const choice = epochChoiceOf(view, protocol, state) ?? epochChoiceOf(view, 'raft', state);
  if (!choice || view.split.plan) return false;
  if (view.header.phase === 'lobby') return void screen.facilitatorActions.start();
  return void oracle.watchOrder(person, screen.facilitatorActions.newEpoch(choice));
}

/** *Change the cluster…*, or the headline's offer of PBFT. Both add the bots that are missing. */
function changeCluster(context: ScreenFuzzContext) {
  const { person, screen, view, random, oracle } = context;
  if (view.header.phase === 'lobby' || view.bots.bots.length >= botsMax) return false;
  const { facilitatorActions } = screen;
  const protocol = drawNextProtocol(context);
  const size = seatsForOneFault(protocol) + random.between(0, 1);
  const switchToPbft = () => facilitatorActions.repeatLieUnder('pbft');
  const order = random.pick([
    () => facilitatorActions.changeCluster({ protocol }),
    () => facilitatorActions.changeCluster({ protocol, switches: [], size }),
    switchToPbft,
  ]);
  // An offer that a screen still shows under PBFT orders nothing.
  const running = screen.session.roomConfig?.genesis?.genesis.protocol;
  if (order === switchToPbft && running === 'pbft') return void order();
  return void oracle.watchOrder(person, order());
}

/** The people on the screen who are no facilitators. */
const guestsOn = ({ members }: RoomView): readonly MemberId[] =>
  members.filter(({ facilitator, bot }) => !facilitator && bot === '').map(({ id }) => id);

export const facilitatorFuzzActions = {
  'new epoch': facilitatorFuzzAction(5, (context) => newEpoch(context, 'carried')),
  'empty epoch': facilitatorFuzzAction(1, (context) => newEpoch(context, 'empty')),
  'change the cluster': facilitatorFuzzAction(4, changeCluster),
  freeze: facilitatorFuzzAction(2, ({ screen, view }) =>
    screen.facilitatorActions.freeze(!view.header.frozen),
  ),
  'play by hand': facilitatorFuzzAction(1, ({ screen }) => screen.facilitatorActions.playByHand()),
  'heal all': facilitatorFuzzAction(2, ({ screen }) => screen.facilitatorActions.healAll()),
  partition: facilitatorFuzzAction(2, ({ screen, view, random }) => {
    const ids = random.shuffle(view.seats.map(({ id }) => id));
    if (ids.length < 2) return false;
    const left = random.between(1, ids.length - 1);
    return screen.facilitatorActions.partition([ids.slice(0, left), ids.slice(left)]);
  }),
  door: facilitatorFuzzAction(2, ({ screen, random }) =>
    screen.facilitatorActions.setEntry(random.pick(['open', 'approval', 'locked'])),
  ),
  admit: facilitatorFuzzAction(2, ({ screen, view, random }) => {
    const waiting = view.door?.waiting.map(({ id }) => id) ?? [];
    return withRandomItem(random, [...waiting, ...screen.session.door.removed], (id) =>
      screen.facilitatorActions.admit([id]),
    );
  }),
  remove: facilitatorFuzzAction(1, ({ screen, view, random }) => {
    const ids = [...guestsOn(view), ...view.bots.bots.map(({ id }) => id)];
    return withRandomItem(random, ids, (id) => screen.facilitatorActions.remove(id));
  }),
  'allow lies': facilitatorFuzzAction(1, ({ screen, view }) =>
    screen.facilitatorActions.allowLies(!view.header.lies),
  ),
  'keep writing': facilitatorFuzzAction(2, ({ screen: { session, facilitatorActions } }) =>
    facilitatorActions.keepWriting(!session.roomConfig?.keepWriting),
  ),
  record: facilitatorFuzzAction(1, ({ screen: { facilitatorActions }, view: { header } }) =>
    header.isRunKept && !header.recorded && header.epoch % 2 === 0
      ? facilitatorActions.deleteRun()
      : facilitatorActions.record(!header.recorded),
  ),
  moderate: facilitatorFuzzAction(1, ({ screen: { facilitatorActions }, view, random }) =>
    random.pick([
      () => facilitatorActions.drawName(random.pick(view.members).id),
      () => facilitatorActions.drawNames(random.chance(700)),
      () => facilitatorActions.blankWall(!view.people.isBlank),
    ])(),
  ),
  'add a bot': facilitatorFuzzAction(
    1,
    ({ screen, view }) => view.bots.bots.length < botsMax && screen.facilitatorActions.addBots(1),
  ),
  'show another screen': facilitatorFuzzAction(2, ({ person, random }) => {
    const screens = person.tab.app?.screens;
    if (!screens || screens.members.length < 2) return false;
    return screens.choose(random.between(0, screens.members.length - 1));
  }),
  "give a bot's seat": facilitatorFuzzAction(3, ({ screen, view, random }) =>
    withRandomItem(random, view.seatTransfers, (gift) => screen.facilitatorActions.giveSeat(gift)),
  ),
  delegate: facilitatorFuzzAction(3, ({ screen, view, random, oracle }) => {
    const trusted = guestsOn(view).filter((id) => !oracle.script?.owns(id));
    return withRandomItem(random, trusted, (id) => screen.facilitatorActions.delegate(id));
  }),
  withdraw: facilitatorFuzzAction(1, ({ screen: { session, facilitatorActions }, random }) =>
    withRandomItem(random, session.facilitators.slice(1), (id) => facilitatorActions.withdraw(id)),
  ),
  /** The next step of pairing a second device. */
  pair: facilitatorFuzzAction(2, ({ screen, room, random, oracle }) => {
    const { facilitatorActions } = screen;
    const pairing = screen.session.config.pairing.state;
    if (pairing.step !== 'offering') return facilitatorActions.offerPairing();
    const own = pairing.devices.find(({ id }) => !oracle.script?.owns(id));
    if (own) return facilitatorActions.confirmPairing(own.number);
    const device = random.pick(room.people.filter(({ isLooking }) => isLooking));
    return (device.screen?.facilitatorActions ?? device.guest)?.askPairing(pairing.code);
  }),
  hall: facilitatorFuzzAction(
    3,
    ({ screen, view: { hall } }) =>
      hall.fixedBecause === null && screen.facilitatorActions.setHall(!hall.isOpen),
  ),
  'send to the hall': facilitatorFuzzAction(3, ({ screen, view, random }) =>
    withRandomItem(random, view.hall.isOpen ? guestsOn(view) : [], (id) =>
      screen.facilitatorActions.sendToHall(id),
    ),
  ),
  'seat a guest': facilitatorFuzzAction(3, ({ screen, view, random }) =>
    withRandomItem(random, view.hall.guests, ({ id }) => screen.facilitatorActions.giveSeats([id])),
  ),
} satisfies Record<string, FuzzAction>;
