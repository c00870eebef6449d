/** What people do to their own replicas and clients. They press what their screens show. */
import { lyingDisk, slowDisk } from '#protocols/shared/contract/disk-fault.ts';
import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import type { ReplicaControl } from '#ui/panels/controls/replica-buttons.ts';
import { loadLieMenu } from '#ui/cluster/lies/menu/lie-and-bug-menus.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import type { Person } from '../../person.ts';
import {
  screenFuzzAction,
  withRandomItem,
  type FuzzAction,
  type ScreenFuzzContext,
} from './fuzz-action.ts';
import { startCheck } from '../../timeline.ts';

/** By protocol: its menu of lies. */
const menus = new Map(
  await Promise.all(
    roomProtocolNames.map(async (name) => [name, await loadLieMenu(name)] as const),
  ),
);

const perform = ({ screen }: ScreenFuzzContext, action: ReplicaAction): void =>
  screen.session.controls.perform(action);

/** Presses a button of the replica. If that opens a choice, `choose` gives the action, or `null` to close it. */
function press(
  context: ScreenFuzzContext,
  control: ReplicaControl,
  choose: () => ReplicaAction | null = () => null,
): boolean {
  const { buttons = [], moreButtons = [] } = context.view.replica ?? {};
  const pressed = [...buttons, ...moreButtons].find((one) => one.control === control)?.press;
  if (!pressed || pressed.type === 'refuse') return false;
  const action = pressed.type === 'perform' ? pressed.action : choose();
  if (action) perform(context, action);
  return action !== null;
}

/** Most people stay within what the protocol tolerates. */
export function mayLie({ oracle, screen, random }: ScreenFuzzContext): boolean {
  if (!oracle.toleratesLie(screen.session) && !random.chance(150)) return false;
  oracle.noteLiar(screen.session);
  return true;
}

function lie(context: ScreenFuzzContext): ReplicaAction | null {
  const { header, seats } = context.view;
  const isLeader = seats.some((seat) => seat.mine && isLeading(seat));
  // The sizes only change the forecasts.
  const room = { n: seats.length, f: 0, liarCount: 1, isLeader };
  const menu = menus.get(header.protocol)?.(room) ?? [];
  if (menu.length === 0 || !mayLie(context)) return null;
  // Many people take the first line.
  const { id } = context.random.pick(context.random.chance(500) ? menu.slice(0, 1) : menu);
  const behaviour = { what: id, to: null, with: [], when: null };
  return { type: 'behave', behaviours: [behaviour] };
}

function write(context: ScreenFuzzContext): boolean {
  const { view, random, oracle, screen } = context;
  if (view.header.phase !== 'running') return false;
  if (protocolNamed(view.header.protocol).instances)
    return proposeIfWaiting(screen.session, view, random.pick([0, 1]));
  perform(context, { type: 'send', command: { op: 'put', ...oracle.writes.newPut() } });
  return true;
}

/** Gives the replica the input or the toss that it waits for. Returns whether it waited for one. */
export function proposeIfWaiting(
  { controls }: ScreenFuzzContext['screen']['session'],
  { seats }: ScreenFuzzContext['view'],
  value: 0 | 1,
): boolean {
  const open = seats.find(({ mine }) => mine)?.summary?.instances?.open;
  if (open?.wantsToss) controls.perform({ type: 'operate', operation: { type: 'toss' } });
  if (!open?.wantsInput) return open?.wantsToss ?? false;
  controls.perform({
    type: 'operate',
    operation: { type: 'propose', instance: open.instance, value },
  });
  return true;
}

const linkFaults = [
  { cut: 'both' },
  { cut: 'in' },
  { cut: 'out' },
  { delayMs: 2_000, jitterMs: 500 },
  { loss: 300, duplicate: 200, reorder: 200 },
] as const;

const lieAct = screenFuzzAction(3, (context) => press(context, 'Lie', () => lie(context)));

export const controlFuzzActions = {
  write: screenFuzzAction(12, write),
  read: screenFuzzAction(4, (context) => {
    const { header } = context.view;
    if (header.phase !== 'running' || protocolNamed(header.protocol).instances) return false;
    const read = context.random.pick(header.readModes);
    if (read === 'lease') context.oracle.noteLeaseRead();
    // A stale replica lacks the newest write first.
    const key = context.oracle.writes.acknowledged.at(-1)?.key ?? 'k1';
    perform(context, { type: 'send', command: { op: 'get', key, read } });
    return true;
  }),
  crash: screenFuzzAction(6, (context) => press(context, 'Crash')),
  pause: screenFuzzAction(2, (context) => press(context, 'Pause')),
  cut: screenFuzzAction(3, (context) => press(context, 'Cut')),
  'link fault': screenFuzzAction(2, (context) => {
    const { view, random } = context;
    const others = view.seats.filter(({ mine }) => !mine && view.header.seated);
    return withRandomItem(random, others, ({ id: peer }) =>
      perform(context, { type: 'setLink', fault: { peer, ...random.pick(linkFaults) } }),
    );
  }),
  lie: lieAct,
  'lie as the leader': {
    weight: 2,
    by: 'whoever',
    run(context) {
      const leads = ({ view, isLooking }: Person) =>
        isLooking && view?.seats.some((seat) => seat.mine && isLeading(seat));
      const person = context.room.people.find(leads);
      return person !== undefined && lieAct.run({ ...context, person });
    },
  },
  clock: screenFuzzAction(2, (context) =>
    press(context, 'Clock', () => {
      const rate = context.random.pick([0.01, 0.5, 10] as const);
      context.oracle.noteWrongClock();
      return { type: 'setDevice', device: { clock: { rate, offsetMs: 0 } } };
    }),
  ),
  'slow disk': screenFuzzAction(2, (context) =>
    press(context, 'Disk', () => {
      const disk = slowDisk(context.random.pick([200, 1_000, 5_000]));
      return { type: 'setDevice', device: { disk } };
    }),
  ),
  'lying disk': screenFuzzAction(1, (context) =>
    press(context, 'Disk', () =>
      context.view.header.lies && mayLie(context)
        ? { type: 'setDevice', device: { disk: lyingDisk } }
        : null,
    ),
  ),
  wipe: screenFuzzAction(2, (context) => {
    if (context.view.replica?.wipeDisabledBecause !== null) return false;
    perform(context, { type: 'crash' });
    perform(context, { type: 'restartWiped' });
    return true;
  }),
  /** Hands over, admits or removes. */
  'lead the cluster': {
    weight: 3,
    by: 'whoever',
    run({ room, random }) {
      const leader = room.people.find(({ isLooking, view }) => isLooking && view?.leadership);
      const actions = leader?.view?.leadership?.flatMap((member) => member.actions) ?? [];
      const offered = actions.filter(({ disabledBecause }) => disabledBecause === null);
      return withRandomItem(random, offered, ({ operation }) =>
        leader?.screen?.session.controls.perform({ type: 'operate', operation }),
      );
    },
  },
  'check the history': screenFuzzAction(1, ({ screen }) => void startCheck({ screen })),
  'change the wish for a seat': screenFuzzAction(1, ({ screen: { session } }) =>
    session.presence.setWantsSeat(!session.presence.wantsSeat),
  ),
} satisfies Record<string, FuzzAction>;
