/** A liar chooses two words, and who is told which. Nobody else writes. */
import { describe, expect, test, vi } from 'vitest';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import type { LieWords } from '#protocols/shared/checking/behaviour.ts';
import { commandsIn } from '#runtime/host/trace/message-summary.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { harnessOf, logProtocols, protocolsWithLies } from '../../protocols/fixtures/harnesses.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { startFirstLie } from '../fuzzer/first-lie-check.ts';
import { headlineTextOn } from '../fuzzer/headline-check.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { performAction, runCommand, sendCommand } from './helpers/actions.ts';
import { ownLiarViewOn } from './helpers/evidence.ts';
import { gunzipText, replayFile, saveRun } from './helpers/saved-run.ts';
import {
  convictedNamesOn,
  peopleExcept,
  seatOn,
  sessionOf,
  traceOn,
  viewOf,
} from './helpers/screen.ts';
import {
  screenWaitMsMax,
  expectOnScreens,
  expectWithin,
  inOrderedRoom,
  waitFor,
} from './helpers/story.ts';

const words: LieWords = ['gnocchi', 'falafel'];
const [first, second] = words;

const coreOf = (room: SimulatedRoom, person: Person) =>
  present(room.world.inspectReplicas().find(({ id }) => id === sessionOf(person).id)).summary;

const lunchOf = (room: SimulatedRoom, person: Person) => coreOf(room, person).lastWrite?.value;

/** Lets the room eat soup and come to rest. Resolves to the leader, or to another person. */
async function chooseLiar(room: SimulatedRoom, leads: boolean): Promise<Person> {
  await runCommand(room, room.founder, 'put lunch = soup');
  await room.pass(3_000);
  const { people } = room;
  return people.findLast((one) => isLeading(present(seatOn(one, one))) === leads) ?? room.founder;
}

function tell(liar: Person, victims: readonly Person[], told = words): void {
  const places = victims.map((one) => present(seatOn(liar, one)).index);
  present(startFirstLie(liar, { victims: places, accomplices: [], words: told }));
}

/** The words in the arrows that `viewer` draws, each with the names of its receivers. */
function arrowsOn(room: SimulatedRoom, viewer: Person) {
  const versions = viewOf(viewer).lie?.versions ?? [];
  const namesOf = (ids: readonly string[]) =>
    room.people.filter((one) => ids.includes(sessionOf(one).id)).map(({ name }) => name);
  return Object.fromEntries(versions.map(({ text, to }) => [text, namesOf(to)]));
}

const arrowsFor = (toFirst: readonly Person[], toSecond: readonly Person[]) => ({
  [`lunch = ${first}`]: toFirst.map(({ name }) => name),
  [`lunch = ${second}`]: toSecond.map(({ name }) => name),
});

/** For each replica, the first of the words that it got from `liar`, by its own recording. The run must also replay. */
async function wordsReceivedFrom(room: SimulatedRoom, liar: Person) {
  const { file } = await saveRun(room, room.founder);
  const { incarnations } = await replayFile(file);
  expect(incarnations.map(({ difference }) => difference)).toEqual(room.people.map(() => null));
  const received: Record<string, string> = {};
  let name = '';
  for (const text of gunzipText(file).trimEnd().split('\n')) {
    const line = JSON.parse(text) as { type: string; name: string; event?: { from?: string } };
    if (line.type === 'life') name = line.name;
    if (line.type !== 'step') continue;
    if (name === liar.name || line.event?.from !== sessionOf(liar).id) continue;
    const values = commandsIn(line.event).flatMap((one) => ('value' in one ? one.value : []));
    const word = values.find((value) => words.includes(value));
    if (word) received[name] ??= word;
  }
  return received;
}

/** Every screen shows each replica's last write as its core has it. */
function expectTrueFaces(room: SimulatedRoom): Promise<void> {
  const { people } = room;
  const facesOn = (viewer: Person) =>
    people.map((one) => seatOn(viewer, one)?.summary?.lastWrite?.value);
  const truth = people.map((one) => lunchOf(room, one));
  return expectOnScreens(room, people, facesOn, truth);
}

/** The ways to tell three others two words: who of them is told the second. */
const splits = [[0], [1], [2], [0, 1], [0, 2], [1, 2]];

const ways = bySuiteSize({ quick: [[0, 2]], full: splits }).flatMap((split) =>
  [true, false].map((leads) => ({ split, leads })),
);

/** Plays one way, and checks the arrows and the faces against the cores. */
function playWay(protocol: ProtocolName, { split, leads }: (typeof ways)[number]): Promise<void> {
  return inOrderedRoom({ protocol }, async (room) => {
    const liar = await chooseLiar(room, leads);
    const others = peopleExcept(room.people, liar);
    const victims = others.filter((_, i) => split.includes(i));
    const rest = others.filter((one) => !victims.includes(one));
    const told = (one: Person) => (victims.includes(one) ? second : first);
    const { signed } = protocolNamed(protocol);
    const menu = harnessOf(protocol).behaviours;
    const canVoteTwice = menu.some(({ tellsWords }) => tellsWords === 'voting twice');
    const votesTwice = !leads && canVoteTwice;
    const indexBefore = coreOf(room, liar).commitIndex;
    tell(liar, victims);

    if (signed) await expectOnScreens(room, room.people, convictedNamesOn, [liar.name]);
    // A leader also votes twice if it sees no sign that its second proposal came in time. That may convict it first.
    const isProvedByVotes =
      canVoteTwice && viewOf(liar).convictions[0].statements[0].subject.act === 'vote';
    // Two votes prove something only to the victims, who got both.
    const arrows = arrowsFor(votesTwice || isProvedByVotes ? victims : rest, victims);
    const viewers = signed ? room.people : [liar];
    if (protocol !== 'honeybadger') {
      await expectOnScreens(room, viewers, (viewer) => arrowsOn(room, viewer), arrows);
    }

    await room.pass(20_000);
    const lunches = others.map((one) => lunchOf(room, one));
    if (signed) expect([[first], [second]]).toContainEqual([...new Set(lunches)]);
    else expect(lunches).toEqual(others.map(told));
    await expectTrueFaces(room);
    const logs = others.map((one) => coreOf(room, one).log);
    const writes = logs.flat().filter(({ index, batch }) => index > indexBefore && batch.command);
    expect([...new Set(writes.map(({ writer }) => writer))]).toEqual([sessionOf(liar).id]);
    // Two words, and at most one read for each turn that the liar waits.
    expect(new Set(writes.map(({ index }) => index)).size).toBeLessThanOrEqual(
      2 + room.people.length,
    );
    expect(ownLiarViewOn(liar)).toMatchObject({ isTold: true, waitsFor: null });

    const received = await wordsReceivedFrom(room, liar);
    // A vote names only a digest, and HoneyBadger encrypts its batches.
    if (votesTwice || protocol === 'honeybadger') return;
    expect(received).toEqual(Object.fromEntries(others.map((one) => [one.name, told(one)])));
  });
}

const lyingLogs = logProtocols.filter((name) => protocolsWithLies.includes(name));
const staged: readonly ProtocolName[] = ['raft', 'pbft', 'hotstuff'];

describe.each(staged)('%s', (protocol) => {
  test.each(ways)('the second word goes to $split; the liar leads: $leads', (way) =>
    playWay(protocol, way),
  );

  test.each(bySuiteSize({ quick: [true], full: [true, false] }))(
    '[T6] a removal hides both words; the liar leads: %s',
    (leads) =>
      inOrderedRoom({ protocol, seats: 5 }, async (room, [ana]) => {
        // The founder cannot be removed, so another must lead.
        if (leads && isLeading(present(seatOn(ana, ana)))) performAction(ana, { type: 'pause' });
        await runCommand(room, present(room.people[1]), 'put lunch = rice');
        performAction(ana, { type: 'wake' });
        await room.pass(3_000);
        const guests = peopleExcept(room.people, ana);
        const liar =
          guests.find((one) => isLeading(present(seatOn(one, one))) === leads) ??
          present(guests[0]);
        const others = peopleExcept(room.people, liar);
        tell(liar, others.slice(0, 2));
        for (const word of words) {
          await expectOnScreens(room, others, (one) => traceOn(one, word)?.includes(word), true);
        }
        void room.facilitatorActions.remove(sessionOf(liar).id);
        await expectOnScreens(room, others, (one) => traceOn(one, words.join('|')), null);
      }),
  );
});

describe.each(protocolRows(lyingLogs.filter((name) => !staged.includes(name))))(
  '%s',
  (protocol) => {
    test.each(ways)('the second word goes to $split; the liar leads: $leads', (way) =>
      playWay(protocol, way),
    );
  },
);

describe.each(protocolRows(lyingLogs))('%s, after a crash', (protocol) => {
  test.each(bySuiteSize({ quick: [false], full: [true, false] }))(
    'the lie has a result, and then rests; the liar leads: %s',
    (leads) =>
      inOrderedRoom(
        { protocol, switches: protocol === 'hotstuff' ? ['steady-leaders'] : [] },
        async (room) => {
          const liar = await chooseLiar(room, leads);
          const others = peopleExcept(room.people, liar);
          const crashed = present(others.findLast((one) => !isLeading(present(seatOn(one, one)))));
          performAction(crashed, { type: 'crash' });
          await expectOnScreens(room, [liar], (one) => seatOn(one, crashed)?.condition, 'crashed');
          const running = peopleExcept(others, crashed);
          tell(liar, running.slice(0, 1));
          await waitFor(room, 30_000, () =>
            protocolNamed(protocol).signed
              ? running.every((one) => convictedNamesOn(one).includes(liar.name))
              : new Set(running.map((one) => lunchOf(room, one))).size === 2,
          );
          await room.pass(30_000);
          const progress = () => running.map((one) => coreOf(room, one).commitIndex);
          const before = progress();
          await room.pass(15_000);
          expect(progress()).toEqual(before);
        },
      ),
  );
});

test.each(staged.flatMap((protocol) => [true, false].map((leads) => ({ protocol, leads }))))(
  '$protocol: the two words have their slot for themselves while others write; the liar leads: $leads',
  ({ protocol, leads }) =>
    inOrderedRoom({ protocol }, async (room) => {
      const liar = await chooseLiar(room, leads);
      const others = peopleExcept(room.people, liar);
      tell(liar, others.slice(0, 1));
      for (let i = 0; i < 30; i++) {
        sendCommand(present(others[i % others.length]), `put other = ${i}`);
        await room.pass(20);
      }
      const told = words.map((word) => `lunch = ${word}`).sort();
      await expectOnScreens(room, [liar], (one) => Object.keys(arrowsOn(room, one)).sort(), told);
    }),
);

test.each(bySuiteSize({ quick: ['pbft'], full: staged }))(
  '%s: new words tell a new lie',
  (protocol) =>
    inOrderedRoom({ protocol }, async (room) => {
      const liar = await chooseLiar(room, true);
      const [victim, ...rest] = peopleExcept(room.people, liar);
      tell(liar, [present(victim)], ['rice', 'tea']);
      await room.pass(20_000);
      tell(liar, [present(victim)]);
      await expectOnScreens(
        room,
        // With signatures, the first proof is all that the others get.
        protocolNamed(protocol).signed ? [liar] : room.people,
        (one) => arrowsOn(room, one),
        arrowsFor(rest, [present(victim)]),
      );
      await waitFor(room, 15_000, () =>
        room.people.every((one) => words.includes(lunchOf(room, one) ?? '')),
      );
    }),
);

describe('hotstuff', () => {
  const helpOn = (viewer: Person) => viewOf(viewer).convictions.map(({ hasHelped }) => hasHelped);

  test('[HB21] a slow voter, whom reputation skips, proposes out of turn, and reads that', () =>
    inOrderedRoom(
      { protocol: 'hotstuff', switches: ['reputation'] },
      async (room, [ana, ben, cleo, dan]) => {
        for (const other of [ana, ben, cleo]) {
          performAction(dan, {
            type: 'setLink',
            fault: { peer: sessionOf(other).id, delayMs: 200 },
          });
        }
        for (const lunch of ['rice', 'soup']) await runCommand(room, ana, `put lunch = ${lunch}`);
        tell(dan, [ben]);
        await room.pass(1_000);
        expect(headlineTextOn(dan)).toMatch(
          /^Your lie waits for your turn to lead.* Without a turn, you propose out of turn\./,
        );
        const convicted = room.people.map(() => ['Dan']);
        await expectWithin(room, 30_000, () => room.people.map(convictedNamesOn), convicted);
        await room.pass(1_000);
        expect(headlineTextOn(dan)).toContain('You got no turn, so you proposed out of turn.');
        const { versions } = present(viewOf(cleo).convictions[0]);
        expect(versions.map(({ text }) => text).sort()).toEqual(
          words.map((word) => `lunch = ${word}`).sort(),
        );
        await waitFor(room, 15_000, () => room.people.every((one) => lunchOf(room, one) === first));
      },
    ));

  test('[HB21] every screen says that the liar has helped its conviction', () =>
    inOrderedRoom({ protocol: 'hotstuff' }, async (room, [ana, ben, cleo]) => {
      tell(ben, [cleo]);
      await expectOnScreens(room, room.people, helpOn, [true]);
      await room.pass(1_000);
      expect(headlineTextOn(ana)).toContain('That is equivocation. The liar helped to prove it.');
      expect(headlineTextOn(ben)).toContain(
        'That is equivocation. Your replica helped to prove it.',
      );
    }));
});

/** Makes a person's tab tell screens another word than its replica holds: in its traces, or beside its proofs. */
function mislabel(forger: Person, where: 'traces' | 'proofs'): void {
  const forge = (text: string) => text.replaceAll(second, 'forgery');
  const { traces, forensics } = sessionOf(forger);
  const sendTrace = traces.sender.send.bind(traces.sender);
  const items = forensics.gossipItems.bind(forensics);
  if (where === 'traces') {
    vi.spyOn(traces.sender, 'send').mockImplementation((run, bytes, batch) =>
      sendTrace(run, new TextEncoder().encode(forge(new TextDecoder().decode(bytes))), batch),
    );
  } else {
    vi.spyOn(forensics, 'gossipItems').mockImplementation(() =>
      JSON.parse(forge(JSON.stringify(items()))),
    );
  }
}

test.each([
  { protocol: 'pbft', where: 'traces', shown: `lunch = ${second}` },
  { protocol: 'pbft', where: 'proofs', shown: 'something else' },
  ...bySuiteSize({ quick: [], full: ['hotstuff', 'tendermint'] }).map((protocol) => {
    return { protocol, where: 'traces', shown: `lunch = ${second}` };
  }),
])('[T4] $protocol: false $where put no other command into a proof', ({ protocol, where, shown }) =>
  inOrderedRoom({ protocol }, async (room) => {
    const liar = await chooseLiar(room, true);
    const seated = [...room.people];
    const proofOn = (viewer: Person) =>
      viewer.view?.forensics?.convictions[0]?.versions.map(({ text }) => text).sort();
    const proof = [`lunch = ${first}`, shown].sort();
    const watcher = room.invite();
    await waitFor(room, 5_000, () => watcher.view?.forensics);
    for (const one of seated) mislabel(one, where);
    tell(liar, peopleExcept(seated, liar).slice(0, 1));
    await waitFor(room, screenWaitMsMax, () => proofOn(watcher));
    await room.pass(5_000);
    expect(proofOn(watcher)).toEqual(proof);
    // A latecomer gets no trace of the proposal that lost.
    await expectOnScreens(room, [room.invite()], proofOn, proof);
  }),
);

test('[T6] the words are neither in the declaration of the lie, nor in an anonymous saved run', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo]) => {
    tell(ben, [cleo]);
    await expectOnScreens(room, [ana], convictedNamesOn, ['Ben']);
    const { behaviours } = sessionOf(ana).forensics.declarationOf(sessionOf(ben).id);
    const { file } = await saveRun(room, ana, { anonymous: true });
    for (const text of [JSON.stringify(behaviours), gunzipText(file)]) {
      expect(text).toContain('PB24');
      expect(text).not.toMatch(new RegExp(words.join('|')));
    }
  }));
