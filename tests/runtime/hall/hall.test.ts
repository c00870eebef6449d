/** Host and guests of a hall, with real keys and a server that is not to be trusted. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { wholeHall } from '#signaling/rules/messages.ts';
import { frameKinds } from '#runtime/hall/seal.ts';
import { guestRows } from '#runtime/hall/table.ts';
import { HallWrites, writeLimits } from '#runtime/hall/writes.ts';
import { hallViewSchema, type HallView } from '#features/workshop/lessons/public-view.ts';
import { createIdentity } from '#runtime/room/seats/identity.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { Drawer } from '../../long/hostile/draw.ts';
import { Random } from '../../long/random.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { HallAttacker, hallRowNames } from './attacker.ts';
import { code, HallBench, type BenchHost } from './bench.ts';

/** Drawn, so that a new field of the view needs no change here. */
const anyLesson = present(
  Array.from({ length: 20 }, (_, seed) => {
    const view = new Drawer(new Random(seed)).draw('view', hallViewSchema, { bytes: 0, mark: '' });
    return v.is(hallViewSchema, view) ? (view as HallView).lesson : null;
  }).find(Boolean),
);

function asking(turn: number, answered = 0): HallView {
  const text = `Question ${turn}`;
  const question = {
    turn,
    round: 1,
    isByName: false,
    given: '',
    text,
    answers: [],
    isAccusation: false,
  } as const;
  const progress = { ...anyLesson.progress, answered };
  return {
    lesson: { ...anyLesson, phase: 'ask', record: null, question, progress },
    summary: null,
  };
}

const turnOf = ({ state }: { state: { view: HallView } }) => state.view.lesson?.question?.turn;
const votesOf = ({ news }: BenchHost) =>
  news.flatMap((one) => (one.type === 'vote' ? one.vote : []));

/** A hall that shows question 1 to Ana. */
async function hallWithAna() {
  const bench = new HallBench();
  await bench.give();
  const host = await bench.host();
  host.hall.show(asking(1));
  const ana = bench.guest('Ana');
  await bench.until(() => turnOf(ana) === 1 && ana.state.name === 'Ana');
  return { bench, host, ana };
}

async function attackerIn(bench: HallBench) {
  const socket = bench.socket('Eve');
  const eve = new HallAttacker(socket, { code, host: bench.founder.id }, new Random(1));
  await eve.send('hello');
  await bench.until(() => eve.answers > 0);
  return { eve, id: socket.identity.id };
}

describe('honest guests', () => {
  test('a question goes out at once and sealed, and its progress goes at most once a second', async () => {
    const { bench, host, ana } = await hallWithAna();
    host.hall.show(asking(2));
    await bench.until(() => turnOf(ana) === 2, 0);
    const before = bench.log.length;
    for (let answered = 1; answered <= 100; answered++) {
      host.hall.show(asking(2, answered));
      bench.clock.advance(10);
    }
    bench.clock.advance(1_500);
    await bench.until(() => ana.state.view.lesson?.progress.answered === 100, 0);
    const broadcasts = bench.log.slice(before).filter(({ to }) => to === wholeHall);
    expect(broadcasts.length).toBeLessThanOrEqual(2);
    expect(bench.log.filter(({ frame }) => Buffer.from(frame).includes('Question'))).toEqual([]);
  });

  test('a vote and a hand outlast lost frames, and a reload of both sides', async () => {
    const { bench, host, ana } = await hallWithAna();
    bench.drops = () => true;
    ana.vote({ turn: 1, answer: 1 });
    ana.raiseHand(true);
    await bench.pass(3_000);
    expect(votesOf(host)).toEqual([]);
    ana.close();
    host.hall.close();
    bench.drops = () => false;
    const again = await bench.host();
    again.hall.show(asking(1));
    const back = bench.guest('Ana', ana.identity);
    await bench.until(() => votesOf(again).length > 1);
    expect(back.state.own.vote).toBeNull();
    again.hall.tell(ana.identity.id, { vote: { turn: 1, answer: 1 }, score: 3 });
    await bench.until(() => back.state.own.score === 3);
    expect(votesOf(again)[0]).toEqual({ turn: 1, answer: 1 });
    expect(again.hall.guests).toMatchObject([
      { name: 'Ana', handSince: expect.any(Number) as number },
    ]);
  });

  test('a hand that the host has lowered stays down, although the guest was away', async () => {
    const { bench, host, ana } = await hallWithAna();
    ana.raiseHand(true);
    await bench.until(() => host.hall.guests[0]?.handSince);
    ana.close();
    host.hall.lowerHand(ana.identity.id);
    const back = bench.guest('Ana', ana.identity);
    await bench.until(() => back.state.name === 'Ana');
    expect(back.state.isHandRaised).toBe(false);
    expect(host.hall.guests).toMatchObject([{ handSince: null }]);
  });

  test('a guest who missed a state asks for it, and gets its new name', async () => {
    const { bench, host, ana } = await hallWithAna();
    const before = bench.log.length;
    bench.drops = () => true;
    host.hall.show(asking(2));
    await bench.until(() => bench.log.length > before, 0);
    bench.drops = () => false;
    bench.names.set(ana.identity.id, 'Otter');
    await bench.until(() => turnOf(ana) === 2 && ana.state.name === 'Otter');
    expect(ana.state).toMatchObject({ isHostHeard: true, hostName: 'Leo', people: 1 });
  });

  test('a write gets the answer of the cluster, the next one the time to wait, and none runs in a lesson', async () => {
    const { bench, host, ana } = await hallWithAna();
    const outcomeOf = async (value: string) => {
      expect(ana.write({ key: 'lunch', value })).toBe(true);
      await bench.until(() => {
        host.hall.settle(0, { index: 7, result: { ok: true, value: null } });
        return ana.state.writes[0]?.outcome.type !== 'waiting';
      }, 10);
      return ana.state.writes[0]?.outcome;
    };
    expect(await outcomeOf('early')).toEqual({ type: 'refused', why: 'lesson' });
    host.hall.show({ lesson: null, summary: null });
    expect(await outcomeOf('soup')).toMatchObject({ type: 'answered', index: 7 });
    expect(await outcomeOf('pizza')).toEqual({ type: 'refused', why: 'quota' });
    expect(ana.state.writeAt).toBeGreaterThan(bench.clock.now());
    expect(host.puts).toEqual([{ key: 'lunch', value: 'soup', writer: ana.identity.id }]);
  });

  test.each([
    { batchMs: writeLimits.batchEveryMs, least: 3, most: 4 },
    // So slow that writes expire in the queue.
    { batchMs: 2 * writeLimits.batchEveryMs, least: 2, most: 5 },
  ])(
    '300 eager writers share the quota, with a batch in $batchMs ms: each gets $least to $most of 960',
    ({ batchMs, least, most }) => {
      const clock = new ManualClock();
      const written: MemberId[] = [];
      const submit = (_put: unknown, writer: MemberId) => written.push(writer);
      const writes = new HallWrites({ clock, writing: () => 'open', submit, changed() {} });
      const guests = Array.from({ length: 300 }, (_, i) => `${i}` as MemberId);
      const steps = 960 / writeLimits.batchMax;
      for (let step = 0; step < steps; step++) {
        const before = written.length;
        // The first ten ignore their pause.
        for (const id of guests.filter((one, i) => i < 10 || writes.ownOf(one).writeInMs === 0))
          writes.add(id, step, { key: 'k', value: '' });
        writes.look();
        for (let id = before + 1; id <= written.length; id++)
          writes.settle(id, { index: id, result: { ok: true, value: null } });
        clock.advance(batchMs);
      }
      expect(written.length).toBeLessThanOrEqual(steps * writeLimits.batchMax);
      const shares = guests.map((id) => written.filter((writer) => writer === id).length);
      expect(Math.min(...shares)).toBeGreaterThanOrEqual(least);
      expect(Math.max(...shares)).toBeLessThanOrEqual(most);
    },
  );
});

describe('a hostile server', () => {
  test('cannot repeat an old state or an old vote, also not after a reload of the guest', async () => {
    const { bench, host, ana } = await hallWithAna();
    ana.vote({ turn: 1, answer: 0 });
    await bench.until(() => votesOf(host).length > 0);
    host.hall.show(asking(2));
    await bench.until(() => turnOf(ana) === 2);
    const old = [...bench.log];
    ana.close();
    const back = bench.guest('Ana', ana.identity);
    const shown = new Set<number | undefined>();
    back.onChange(() => shown.add(turnOf(back)));
    for (const sent of old.filter(({ from }) => from === host.id)) bench.deliver(sent);
    await bench.until(() => turnOf(back) === 2);
    host.news.length = 0;
    for (const sent of old) {
      bench.deliver(sent);
      await bench.pass(250);
    }
    expect([...shown]).not.toContain(1);
    expect(votesOf(host)).toEqual([]);
  });

  test('cannot keep a guest with a deputy whom the founder has withdrawn', async () => {
    const { bench, host, ana } = await hallWithAna();
    const identity = createIdentity(browserThread);
    const before = await bench.give([identity.id]);
    const deputy = await bench.host(identity, () => before);
    deputy.rank = 0;
    deputy.hall.show(asking(5));
    await bench.until(() => turnOf(ana) === 5);
    // The founder is followed only while the deputy is silent.
    await bench.give([]);
    bench.drops = ({ from }) => from === identity.id;
    host.hall.show(asking(2));
    await bench.until(() => turnOf(ana) === 2, 250);
    bench.drops = ({ from }) => from === host.id;
    bench.tell(ana.identity.id, {
      type: 'inHall',
      code,
      founder: host.id,
      delegation: before.delegation,
    });
    deputy.hall.show(asking(6));
    await bench.pass(15_000);
    expect(turnOf(ana)).toBe(2);
  });
});

describe('a hostile guest', () => {
  test('[T3] sends every type of message: only those of a guest are answered, and none passes as the host’s', async () => {
    const { bench, host, ana } = await hallWithAna();
    const { eve } = await attackerIn(bench);
    const answered: string[] = [];
    for (const row of nonEmpty(hallRowNames)) {
      const before = eve.answers;
      const frame = await eve.frameOf(row);
      bench.deliver({ from: host.id, to: ana.identity.id, frame });
      await eve.send(row);
      await bench.pass(1_000);
      if (row in guestRows && row !== 'sealed') await bench.until(() => eve.answers > before);
      if (eve.answers > before) answered.push(row);
      eve.sayStatus();
      await bench.pass(500);
    }
    expect(answered).toEqual(Object.keys(guestRows).filter((row) => row !== 'sealed'));
    expect(ana.state).toMatchObject({ hostName: 'Leo', name: 'Ana', view: asking(1) });
  });

  test('who floods is muted and marked, and the others go on', async () => {
    const { bench, host, ana } = await hallWithAna();
    const { eve, id } = await attackerIn(bench);
    for (let i = 0; i < 500; i++) eve.say({ type: 'pair', code });
    ana.vote({ turn: 1, answer: 0 });
    await bench.until(() => host.hall.guests.some((one) => one.id === id && one.isFlooding));
    await bench.until(() => votesOf(host).length > 0);
    expect(host.news.filter(({ type }) => type === 'pair')).toHaveLength(guestRows.pair.rate.burst);
  });

  test('who is removed reads nothing more, although the server keeps it', async () => {
    const { bench, host, ana } = await hallWithAna();
    const { eve, id } = await attackerIn(bench);
    await bench.until(() => eve.readable > 0);
    await bench.give([], { removed: [id] });
    host.hall.show(asking(2));
    await bench.until(() => turnOf(ana) === 2);
    const before = { readable: eve.readable, sent: bench.log.length };
    await eve.send('hello');
    host.hall.show(asking(3));
    await bench.until(() => turnOf(ana) === 3);
    await bench.pass(1_000);
    expect(eve.readable).toBe(before.readable);
    const toEve = bench.log.slice(before.sent).filter(({ to }) => to === id);
    expect(toEve.filter(({ frame }) => frame[0] === frameKinds.welcome)).toEqual([]);
  });
});
