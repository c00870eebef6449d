/** What facilitators order. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { rosterProblem } from '#runtime/room/epoch/genesis.ts';
import { seatOrder } from '#ui/panels/bots/bots.ts';
import type { EpochChoice } from '#ui/panels/epoch/choice.ts';
import type { RoomView } from '#ui/screens/room/view.ts';
import { order, withOne, type Act, type ScreenContext } from './act.ts';

/** More bots make a run slower, and show nothing new. */
const botsMax = 4;

/** An epoch of `protocol` for all who want a seat, as the sheet *New epoch* offers it; `null` if they are too few. */
export function epochOf(
  { members, header, bots }: RoomView,
  protocol: RoomProtocolName,
  state: EpochChoice['state'],
): EpochChoice | null {
  const willing = members.filter(({ wantsSeat, hasLinked }) => wantsSeat && hasLinked);
  const ids = willing.map(({ id }) => id).slice(0, protocolNamed(protocol).votersMax);
  if (rosterProblem(protocol, ids.length) !== null) return null;
  const seats = seatOrder(protocol, ids, bots.bots);
  return { protocol, profile: header.profile, seats, state, bug: null, switches: [] };
}

function newEpoch(
  { person, screen, view, random, ledger }: ScreenContext,
  state: EpochChoice['state'],
) {
  const running = view.header.protocol;
  const protocol = random.pick([running, running, running, 'raft', 'pbft', 'hotstuff'] as const);
  const choice = epochOf(view, protocol, state) ?? epochOf(view, 'raft', state);
  if (!choice) return false;
  if (view.header.phase === 'lobby') return void screen.orders.start();
  return void ledger.watchOrder(person, screen.orders.newEpoch(choice));
}

/** The people on the screen who are no facilitators. */
const guestsOn = ({ members }: RoomView): readonly MemberId[] =>
  members.filter(({ facilitator, bot }) => !facilitator && bot === '').map(({ id }) => id);

/** The drawable people, in a random order; `null` if the room cannot be split. */
export const drawn = ({ view: { split, header }, random }: ScreenContext) =>
  split.disabledBecause === null && !header.group ? random.shuffle(split.drawable) : null;

export const orderActs = {
  'new epoch': order(5, (context) => newEpoch(context, 'carried')),
  'empty epoch': order(1, (context) => newEpoch(context, 'empty')),
  freeze: order(2, ({ screen, view }) => screen.orders.freeze(!view.header.frozen)),
  'play by hand': order(1, ({ screen }) => screen.orders.playByHand()),
  'heal all': order(2, ({ screen }) => screen.orders.healAll()),
  partition: order(2, ({ screen, view, random }) => {
    const ids = random.shuffle(view.seats.map(({ id }) => id));
    if (ids.length < 2) return false;
    const left = random.between(1, ids.length - 1);
    return screen.orders.partition([ids.slice(0, left), ids.slice(left)]);
  }),
  door: order(2, ({ screen, random }) =>
    screen.orders.setEntry(random.pick(['open', 'approval', 'locked'])),
  ),
  admit: order(2, ({ screen, view, random }) => {
    const waiting = view.door?.waiting.map(({ id }) => id) ?? [];
    return withOne(random, [...waiting, ...screen.session.door.removed], (id) =>
      screen.orders.admit([id]),
    );
  }),
  remove: order(1, ({ screen, view, random }) => {
    const ids = [...guestsOn(view), ...view.bots.bots.map(({ id }) => id)];
    return withOne(random, ids, (id) => screen.orders.remove(id));
  }),
  'allow lies': order(1, ({ screen, view }) => screen.orders.allowLies(!view.header.lies)),
  record: order(1, ({ screen, view }) => screen.orders.record(!view.header.recorded)),
  moderate: order(1, ({ screen: { orders }, view, random }) =>
    random.pick([
      () => orders.drawName(random.pick(view.members).id),
      () => orders.drawNames(random.chance(700)),
      () => orders.blankWall(!view.people.isBlank),
    ])(),
  ),
  'add a bot': order(
    1,
    ({ screen, view }) => view.bots.bots.length < botsMax && screen.orders.addBots(1),
  ),
  'show another screen': order(2, ({ person, random }) => {
    const screens = person.tab.app?.screens;
    if (!screens || screens.all.length < 2) return false;
    return screens.choose(random.between(0, screens.all.length - 1));
  }),
  "give a bot's seat": order(3, ({ screen, view, random }) =>
    withOne(random, view.gifts, (gift) => screen.orders.giveSeat(gift)),
  ),
  delegate: order(3, ({ screen, view, random }) =>
    withOne(random, guestsOn(view), (id) => screen.orders.delegate(id)),
  ),
  withdraw: order(1, ({ screen: { session, orders }, random }) =>
    withOne(random, session.facilitators.slice(1), (id) => orders.withdraw(id)),
  ),
  /** The next step of pairing a second device. */
  pair: order(2, ({ screen: { orders }, view, room, random }) => {
    const { pairing } = view.header.facilitation;
    if (pairing.step === 'confirming') return orders.confirmPairing();
    if (pairing.step !== 'offering') return orders.offerPairing();
    const { screen, guest } = random.pick(room.people.filter(({ isLooking }) => isLooking));
    return (screen?.orders ?? guest)?.askPairing(pairing.code);
  }),
  hall: order(
    3,
    ({ screen, view: { hall } }) =>
      hall.fixedBecause === null && screen.orders.setHall(!hall.isOpen),
  ),
  'send to the hall': order(3, ({ screen, view, random }) =>
    withOne(random, view.hall.isOpen ? guestsOn(view) : [], (id) => screen.orders.sendToHall(id)),
  ),
  'seat a guest': order(3, ({ screen, view, random }) =>
    withOne(random, view.hall.guests, ({ id }) => screen.orders.giveSeats([id])),
  ),
  groups: order(2, (context) => {
    if (context.view.split.groups) return context.screen.orders.callBack();
    const people = drawn(context);
    return people !== null && context.screen.orders.split([people.slice(0, 2), people.slice(2)]);
  }),
} satisfies Record<string, Act>;
