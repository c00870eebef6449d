/** Guests who come and go cannot stop the commits of a demo, or lose its store. */
import { expect, test } from 'vitest';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { guestChangeEveryMs, guestChangesAtOnce, seatKeptMs } from '#app/tabs/seater.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isReleaseSize } from '../../setup/suite-size.ts';
import { testIdentity } from '../../signaling/test-identity.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { roomsPageHash } from '../world/tab.ts';
import { runCommand, writeKey } from './helpers/actions.ts';
import {
  addYourPhone,
  guestStatesOn,
  hasRunningReplica,
  inDemo,
  pressGiveSeat,
  seatPhone,
} from './helpers/demo-guests.ts';
import { inviteAs, SilentSocket } from './helpers/guests.ts';
import { epochOn, expectStored, replicaNamesOn, sessionOf } from './helpers/screen.ts';
import { expectWithin, screenWaitMsMax } from './helpers/story.ts';

const waysToGo: readonly ((guest: Person) => void)[] = [
  ({ tab }) => tab.navigate(roomsPageHash),
  ({ tab }) => tab.close(),
  ({ tab }) => tab.close('vanished'),
  (guest) => guest.setNetwork('silent'),
];

/** Writes `key`. A write that meets the end of a cluster is refused or forgotten, so the person sends it once more. */
async function commitKey(room: SimulatedRoom, writer: Person, key: string): Promise<void> {
  const epoch = epochOn(writer);
  const { state } = await runCommand(room, writer, `put ${key} = x`, 30_000);
  if (state === 'done') return;
  await expectWithin(room, screenWaitMsMax, () => epochOn(writer) !== epoch, true);
  await commitKey(room, writer, key);
}

/** Lets time pass until `host` has ordered the next cluster, for at most `msMax`. With bots, that order waits only a few ms. */
async function passUntilChange(room: SimulatedRoom, host: Person, msMax: number): Promise<boolean> {
  for (const end = room.now + msMax; room.now < end; await room.pass(2)) {
    if (sessionOf(host).roomConfig?.next) return true;
  }
  return false;
}

const rows = [
  ['raft', 'one tab'],
  ['pbft', 'no tab'],
  ['hotstuff', 'one tab'],
  ['raft', 'all tabs'],
  ['pbft', 'all tabs'],
  ['hotstuff', 'all tabs'],
] as const;
const demos = bySuiteSize({ quick: [], full: rows.slice(0, 4), release: [...rows] });
const rounds = isReleaseSize ? [0, 1, 2] : [0];
const runs = rounds.flatMap((round) =>
  demos.map(([protocol, tabs], i) => ({ protocol, tabs, seed: 1 + i + round * rows.length })),
);

test.each(runs)('twenty people come and go: $protocol, $tabs, seed $seed', (setup) =>
  inDemo(async (room, ana) => {
    const random = new SeededRandom(setup.seed, 'guests');
    const tabs = room.people.map(({ name }) => name);
    const here = new Set<Person>();
    const written: Record<string, string> = { before: 'x' };
    const seen = { seated: 0, leftDuringChange: 0 };
    const leave = (guest: Person): void => {
      if (hasRunningReplica(guest)) seen.seated++;
      if (sessionOf(ana).roomConfig?.next) seen.leftDuringChange++;
      here.delete(guest);
      random.pick(waysToGo)(guest);
    };
    addYourPhone(ana);
    for (let number = 1; number <= 20; number++) {
      here.add(inviteAs(room, `Guest ${number}`));
      if (number % 3 !== 1) await room.pass(random.pick([500, 3_000, 6_000]));
      else if (await passUntilChange(room, ana, 10_000)) leave(random.pick([...here]));
      for (const guest of here) if (here.size > 3 || random.chance(400)) leave(guest);
      const waiting = Object.entries(guestStatesOn(ana)).find(([, s]) => s === 'needs a press');
      const isSmall = replicaNamesOn(ana).length < 6;
      if (waiting && isSmall && random.chance(300)) pressGiveSeat(ana, waiting[0]);
      await commitKey(room, ana, `key${number}`);
      written[`key${number}`] = 'x';
    }
    for (const guest of here) leave(guest);
    const people = () => replicaNamesOn(ana).filter((name) => name !== 'a bot');
    await expectWithin(room, 3 * seatKeptMs, people, tabs);
    await writeKey(room, ana, 'after', screenWaitMsMax);
    await expectStored(room, [ana], written);
    expect(seen.seated).toBeGreaterThan(0);
    expect(seen.leftDuringChange).toBeGreaterThan(0);
  }, setup),
);

test('a guest who joins and leaves in a loop starts only a few clusters', () =>
  inDemo(async (room, ana) => {
    addYourPhone(ana);
    const zoe = await seatPhone(room, 'Zoe');
    const loopMs = 90_000;
    for (const end = room.now + loopMs; room.now < end;) {
      zoe.tab.navigate(roomsPageHash);
      await room.until(guestChangeEveryMs, () => !replicaNamesOn(ana).includes('Zoe'));
      zoe.comeBack();
      await room.until(guestChangeEveryMs, () => hasRunningReplica(zoe));
    }
    const changes = present(epochOn(ana)) - 2;
    expect(changes).toBeGreaterThan(guestChangesAtOnce);
    expect(changes).toBeLessThanOrEqual(guestChangesAtOnce + 2 + loopMs / guestChangeEveryMs);
    await expectStored(room, [ana], { before: 'x' });
  }));

test('keys without a link get no seat, and do not keep a phone from its seat', () =>
  inDemo(async (room, ana) => {
    addYourPhone(ana);
    for (let number = 0; number < 40; number++)
      new SilentSocket(room, testIdentity(`Key ${number}`));
    await room.pass(5_000);
    await seatPhone(room, 'Zoe');
    expect([epochOn(ana), guestStatesOn(ana)]).toEqual([2, { Zoe: 'seated' }]);
  }));
