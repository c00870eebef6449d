/** *What happened* in a room: the operations of all clients reach every screen, and its chronicle. */
import { describe, expect, test, vi } from 'vitest';
import { chaptersOf } from '#ui/cluster/timeline/chapters.ts';
import { describeOperation } from '#ui/cluster/timeline/operation-text.ts';
import { shownOperationsOf, timelineOf } from '#ui/cluster/timeline/timeline.ts';
import { anonymousWordingOf, wordingOf } from '#ui/cluster/timeline/wording.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { present } from '../../setup/present.ts';
import { timelineOn } from '../timeline.ts';
import { press, runCommand, sendCommand, startNextEpoch, storeValue } from './helpers/actions.ts';
import { gunzipText, saveRun } from './helpers/saved-run.ts';
import {
  commandLineOn,
  peopleExcept,
  sessionOf,
  traceOn,
  waitForLeader,
} from './helpers/screen.ts';
import { stalls } from './helpers/slowness.ts';
import {
  expectOnScreens,
  inOrderedRoom,
  inRoom,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';
import { openTimeline } from './helpers/timeline.ts';

const commandsIn = (operations) => operations.map(({ title }) => /^.*”/.exec(title)?.[0]);
const commandsOn = (viewer) => commandsIn(timelineOn(viewer).operations);
const waitForScreen = (room, person) =>
  waitFor(room, screenWaitMsMax, () => person.view?.seats.every(({ summary }) => summary));

/** Sends a report in the name of the client of `sender`. */
function forgeReport(sender, fields) {
  const { run, network, clock } = sessionOf(sender);
  const head = { cluster: run.setting.cluster, client: run.client, now: Math.floor(clock.now()) };
  const report = { type: 'operations', since: 0, upTo: 0, total: 0, operations: [] };
  network.router.broadcast({ ...report, ...head, ...fields });
}

function forgedRead(sender, value, number = 0) {
  const at = Math.floor(sessionOf(sender).clock.now());
  const answer = { at, result: { ok: true, value }, index: 0 };
  return { number, command: { op: 'get', key: 'lunch' }, served: 'index', calledAt: at, answer };
}

test.each(['raft', 'pbft'] as const)(
  'under %s, the screens of two writers show the outage, who caused it, and why each write waited',
  (protocol) =>
    inOrderedRoom({ protocol }, async (room) => {
      await storeValue(room, room.founder, 'tea', 'green');
      const leader = await waitForLeader(room, room.people);
      const writers = peopleExcept(room.people, leader).slice(-2);
      await press(room, leader, 'Crash');
      for (const writer of writers) sendCommand(writer, `put ${writer.name} = x`);
      const stateOn = (writer) => commandLineOn(writer, `put ${writer.name} = x`)?.state;
      await expectOnScreens(room, writers, stateOn, 'done');
      await room.pass(1_000);
      for (const viewer of writers) {
        const { chapters, operations, last } = await openTimeline(room, viewer);
        const outages = chapters.filter(({ kind }) => kind === 'outage');
        expect(outages.map(({ text }) => text)).toEqual([
          expect.stringMatching(`^Outage: ${leader.name} has crashed.*2 operations waited$`),
        ]);
        expect(last?.title).toContain('One order explains all answers: 3 operations');
        for (const [i, { parts, calledAt, endAt, phases }] of operations.slice(1).entries()) {
          const causes = parts.map(({ text }) => text).join();
          expect(causes).toMatch(/waited for a timeout.*(election|view change).*commit/);
          expect(phases.length).toBeGreaterThan(3);
          const writer = present(
            writers.find(({ name }) => operations[i + 1].title.startsWith(name)),
          );
          const { latencyMs } = present(commandLineOn(writer, `put ${writer.name} = x`));
          expect(Math.abs(endAt - calledAt - latencyMs)).toBeLessThan(20);
          expect(outages[0].to - outages[0].from).toBeGreaterThan(0.7 * latencyMs);
        }
      }
    }),
);

test('a leader that is cut off sees the short outage of the others, and its own write waits for a quorum', () =>
  inOrderedRoom({ protocol: 'raft' }, async (room) => {
    const leader = await waitForLeader(room, room.people);
    const other = present(peopleExcept(room.people, leader)[0]);
    await press(room, leader, 'Cut off');
    await room.pass(100);
    sendCommand(leader, 'put drink = water');
    const { latencyMs } = await storeValue(room, other, 'drink', 'cocoa');
    await room.pass(8_000);
    await storeValue(room, other, 'drink', 'tea');
    for (const isHealed of [false, true]) {
      if (isHealed) await press(room, leader, 'Reconnect');
      await room.pass(5_000);
      const { chapters, operations } = await openTimeline(room, leader);
      const outages = chapters.filter(({ kind }) => kind === 'outage');
      expect(outages).toHaveLength(1);
      expect(Math.abs(outages[0].to - outages[0].from - latencyMs)).toBeLessThan(400);
      expect(operations.find(({ title }) => title.includes('water')).parts[0].cause).toBe(
        'noQuorum',
      );
    }
  }));

test('a tab that falls silent is named as the cause, although it is noticed after the outage', () =>
  inOrderedRoom({ protocol: 'hotstuff' }, async (room, [, ben, cleo]) => {
    await storeValue(room, cleo, 'tea', 'green');
    await room.pass(2_000);
    ben.setNetwork('silent');
    await storeValue(room, cleo, 'tea', 'black');
    await room.pass(15_000);
    const { chapters } = await openTimeline(room, cleo);
    expect(chapters.find(({ kind }) => kind === 'outage')?.text).toContain(
      'Ben’s tab is closed or silent',
    );
  }));

test('after a reload, a screen explains an earlier outage as before', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, , cleo]) => {
    await press(room, ana, 'Crash');
    await storeValue(room, cleo, 'lunch', 'soup');
    await room.pass(2_000);
    const explained = async () => {
      const { chapters, operations } = await openTimeline(room, cleo);
      const [{ parts, phases }] = operations;
      return [chapters.map(({ kind }) => kind), parts.map(({ cause }) => cause), phases.length];
    };
    const before = await explained();
    expect(before[1]).toEqual(['timeout', 'change', 'commit']);
    cleo.tab.reload();
    await waitFor(room, screenWaitMsMax, () => cleo.view?.seats.length);
    await room.pass(3_000);
    expect(await explained()).toEqual(before);
  }));

test('what a tab has sent without a network reaches the others later, and it gets theirs', () =>
  inRoom(async (room) => {
    const leader = await waitForLeader(room, room.people);
    const away = present(peopleExcept(room.people, leader, room.founder)[0]);
    away.setNetwork('offline');
    await room.pass(20_000);
    await runCommand(room, away, 'get lunch by local');
    await storeValue(room, leader, 'lunch', 'soup');
    await room.pass(5_000);
    expect(commandsOn(leader)).toEqual([`${leader.name}: “put lunch = soup”`]);
    away.setNetwork('online');
    await room.pass(20_000);
    const all = [`${away.name}: “get lunch”`, `${leader.name}: “put lunch = soup”`];
    await expectOnScreens(room, room.people, (one) => commandsOn(one).toSorted(), all.toSorted());
  }));

test('operations outlast a reload and a new epoch, and each epoch gets its verdict', () =>
  inRoom(async (room, [ana, ben]) => {
    await storeValue(room, ben, 'lunch', 'soup');
    await room.pass(3_000);
    ben.tab.reload();
    await waitForScreen(room, ben);
    await runCommand(room, ben, 'get lunch');
    await startNextEpoch(room);
    await runCommand(room, ana, 'get lunch');
    await room.pass(1_000);
    for (const viewer of [ana, ben]) {
      const { operations, chapters, verdicts } = await openTimeline(room, viewer);
      expect(commandsIn(operations)).toEqual([
        'Ben: “put lunch = soup”',
        'Ben: “get lunch”',
        'Ana: “get lunch”',
      ]);
      const epochs = chapters.filter(({ kind }) => kind === 'epoch');
      expect(epochs.map(({ title }) => title)).toEqual(['Cluster 1: Raft', 'Cluster 2: Raft']);
      expect(verdicts.map(({ verdict }) => verdict)).toEqual(['ok', 'ok']);
    }
  }));

test('a saved run has the operations and chapters of the screen, and an anonymous one no names or values', () =>
  inRoom(async (room, [ana, ben]) => {
    await storeValue(room, ben, 'SECRET', 'TYPED');
    const live = await openTimeline(room, ana);
    const textsOf = (timeline, wording) => ({
      chapters: chaptersOf(timeline, wording).map(({ title }) => title),
      operations: shownOperationsOf(timeline).map((one) => describeOperation(one, wording)),
    });
    for (const anonymous of [false, true]) {
      const { file } = await saveRun(room, ana, { anonymous });
      const recorder = present((await playSavedRun(file, null, () => undefined)).timeline);
      const timeline = timelineOf(recorder, Infinity);
      const saved = textsOf(timeline, wordingOf(recorder));
      expect(saved.chapters).toEqual(live.chapters.map(({ title }) => title));
      expect(saved.operations).toHaveLength(1);
      expect(/Ben.*SECRET.*TYPED/.test(saved.operations[0])).toBe(!anonymous);
      expect(/SECRET|TYPED|"Ben"/.test(gunzipText(file))).toBe(!anonymous);
      const report = textsOf(timeline, anonymousWordingOf(recorder, wordingOf(recorder)));
      expect(report.operations[0]).toMatch(/^Replica \d: “put .*\d.* = .*\d.*” took/);
    }
  }));

test('[T6] the operations of a secret role reach the others when it is revealed', () =>
  inRoom(async (room, [ana, ben]) => {
    sessionOf(ben).setSecret(true);
    await storeValue(room, ben, 'tea', 'green');
    await room.pass(2_000);
    expect((await openTimeline(room, ana)).operations).toEqual([]);
    sessionOf(ben).setSecret(false);
    const { operations } = await openTimeline(room, ana);
    expect(commandsIn(operations)).toEqual(['Ben: “put tea = green”']);
  }));

test('a tab that stalls, and timeouts that the room has stretched, are among the faults', () =>
  inRoom(
    async (room, [ana, ben]) => {
      await waitForLeader(room, room.people);
      const end = stalls(2_000)(room, [ben]);
      await room.pass(15_000);
      end();
      const [{ spans }] = present(ana.screen).cluster.timeline.epochs;
      expect(spans).toContainEqual(
        expect.objectContaining({ kind: 'stall', seats: [ben.memberId] }),
      );
      expect(spans).toContainEqual(expect.objectContaining({ kind: 'stretch' }));
    },
    { pace: 'automatic' },
  ));

test('a refused write is marked as refused', () =>
  inRoom(async (room, [ana, ben]) => {
    for (let i = 0; i < 11; i++) {
      sendCommand(ben, `append long = ${'x'.repeat(1_500)}`);
      await room.pass(500);
    }
    const { operations } = await openTimeline(room, ana);
    expect([operations[0].state, operations.at(-1).state]).toEqual(['done', 'refused']);
  }));

describe('a guest’s word', () => {
  test('[T4] about the client of another member is refused', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      const { client } = present(sessionOf(ben).run);
      forgeReport(cleo, { client, total: 1, operations: [forgedRead(cleo, 'false')] });
      await room.pass(1_000);
      expect(commandsOn(ana)).toEqual([]);
    }));

  test('[T4] is named as the source of a violation, and a gap in it leaves that undecided', () =>
    inRoom(async (room, [ana, , cleo]) => {
      await storeValue(room, ana, 'lunch', 'soup');
      await room.pass(1_000);
      forgeReport(cleo, { total: 1, operations: [forgedRead(cleo, 'false')] });
      await room.pass(1_000);
      expect((await openTimeline(room, ana)).last).toMatchObject({
        verdict: 'violation',
        notes: expect.stringContaining('This rests on the word of Cleo.'),
      });
      forgeReport(cleo, { total: 2 });
      await room.pass(1_000);
      expect((await openTimeline(room, ana)).last).toMatchObject({
        verdict: 'unknown',
        notes: 'Operations of Cleo may be missing.',
      });
    }));

  test('[T5] is limited in rate, and others still get through', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      for (const one of [ana, ben]) vi.spyOn(sessionOf(one).platform, 'warn').mockReturnValue();
      for (let number = 0; number < 3_000; number++) {
        forgeReport(cleo, { total: number + 1, operations: [forgedRead(cleo, null, number)] });
        if (number % 100 === 0) await room.pass(20);
      }
      await storeValue(room, ben, 'tea', 'green');
      await room.pass(1_000);
      expect(commandsOn(ana)).toContain('Ben: “put tea = green”');
      expect(commandsOn(ana).length).toBeLessThan(500);
    }));

  test('[T6] can be hidden also if no replica has seen it, and leaves with its sender, also after a reload', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      await runCommand(room, cleo, 'get RUDEKEY by local');
      await room.pass(1_000);
      forgeReport(cleo, { total: 2, operations: [forgedRead(cleo, 'RUDEVALUE', 1)] });
      await room.pass(3_000);
      ben.tab.reload();
      await waitForScreen(room, ben);
      await openTimeline(room, ben);
      const shows = (words) => (viewer) => traceOn(viewer, words)?.includes(words) ?? false;
      await expectOnScreens(room, [ana, ben], shows('RUDEVALUE'), true);

      const rows = present(ana.screen).filterText(room.facilitatorActions.written());
      const { fingerprints } = present(rows.find(({ text }) => text === 'RUDEVALUE'));
      void room.facilitatorActions.hide(fingerprints, true);
      await expectOnScreens(room, [ana, ben], shows('RUDEVALUE'), false);
      await expectOnScreens(room, [ana, ben], shows('RUDEKEY'), true);
      const { id } = sessionOf(cleo);
      expect(gunzipText((await saveRun(room, ana)).file)).toContain(
        `"type":"operations","from":"${id}"`,
      );
      void room.facilitatorActions.remove(id);
      await expectOnScreens(room, [ana, ben], (viewer) => traceOn(viewer, 'RUDE|Cleo'), null);
      const saved = gunzipText((await saveRun(room, ana)).file);
      expect(saved).not.toContain('RUDE');
      expect(saved).not.toContain(`"type":"operations","from":"${id}"`);
    }));

  test('[T5] within the rate does not push the run out of the chronicle', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      for (let number = 0; number < 400; number++) {
        const operations = [forgedRead(cleo, 'x'.repeat(16_000), number)];
        forgeReport(cleo, { total: number + 1, operations });
        await room.pass(50);
      }
      await storeValue(room, ben, 'tea', 'green');
      await room.pass(1_000);
      const reports = gunzipText((await saveRun(room, ana)).file)
        .split('\n')
        .filter((line) => line.includes('"type":"operations"'))
        .join();
      expect(reports).toContain('green');
      expect(reports.length).toBeGreaterThan(1_000_000);
      expect(reports.length).toBeLessThan(2_300_000);
    }));
});
