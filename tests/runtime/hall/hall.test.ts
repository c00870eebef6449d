/** Host and guests of a hall, with real keys and a server that is not to be trusted. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { hallBroadcastId } from '#signaling/rules/messages.ts';
import { hallFrameKinds } from '#runtime/hall/sealed-frames.ts';
import { guestMessageRules } from '#runtime/hall/message-table.ts';
import { hallViewSchema, type HallView } from '#features/workshop/lessons/public-view.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { SchemaFuzzer } from '../../stress/hostile/schema-fuzzer.ts';
import { SeededRandom } from '../../stress/random.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { HallAttacker, hallMessageTypes } from './attacker.ts';
import { harnessRoomCode, HallHarness, type HarnessHost } from './hall-harness.ts';
import { createIdentity } from '../../setup/identities.ts';

/** Drawn, so that a new field of the view needs no change here. */
const anyLesson = present(
  Array.from({ length: 20 }, (_, seed) => {
    const view = new SchemaFuzzer(new SeededRandom(seed)).draw('view', hallViewSchema, {
      bytes: 0,
      mark: '',
    });
    return v.is(hallViewSchema, view) ? (view as HallView).lesson : null;
  }).find(Boolean),
);

function questionView(turn: number, answered = 0): HallView {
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
const votesOf = ({ events }: HarnessHost) =>
  events.flatMap((one) => (one.type === 'vote' ? one.vote : []));

/** A hall that shows question 1 to Ana. */
async function hallWithAna() {
  const harness = new HallHarness();
  await harness.signNextPolicy();
  const host = await harness.host();
  host.hall.show(questionView(1));
  const ana = harness.guest('Ana');
  await harness.until(() => turnOf(ana) === 1 && ana.state.name === 'Ana');
  return { bench: harness, host, ana };
}

async function attackerIn(harness: HallHarness) {
  const socket = harness.socket('Eve');
  const eve = new HallAttacker(
    socket,
    { code: harnessRoomCode, host: harness.founder.id },
    new SeededRandom(1),
  );
  await eve.send('hello');
  await harness.until(() => eve.answers > 0);
  return { eve, id: socket.identity.id };
}

describe('honest guests', () => {
  test('a question goes out at once and sealed, and its progress goes at most once a second', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    host.hall.show(questionView(2));
    await harness.until(() => turnOf(ana) === 2, 0);
    const before = harness.log.length;
    for (let answered = 1; answered <= 100; answered++) {
      host.hall.show(questionView(2, answered));
      harness.clock.advance(10);
    }
    harness.clock.advance(1_500);
    await harness.until(() => ana.state.view.lesson?.progress.answered === 100, 0);
    const broadcasts = harness.log.slice(before).filter(({ to }) => to === hallBroadcastId);
    expect(broadcasts.length).toBeLessThanOrEqual(2);
    expect(harness.log.filter(({ frame }) => Buffer.from(frame).includes('Question'))).toEqual([]);
  });

  test('a vote and a hand outlast lost frames, and a reload of both sides', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    harness.drops = () => true;
    ana.vote({ turn: 1, answer: 1 });
    ana.raiseHand(true);
    await harness.pass(3_000);
    expect(votesOf(host)).toEqual([]);
    ana.close();
    host.hall.close();
    harness.drops = () => false;
    const again = await harness.host();
    again.hall.show(questionView(1));
    const back = harness.guest('Ana', ana.identity);
    await harness.until(() => votesOf(again).length > 1);
    expect(back.state.own.vote).toBeNull();
    again.hall.sendVotes(ana.identity.id, { vote: { turn: 1, answer: 1 }, score: 3 });
    await harness.until(() => back.state.own.score === 3);
    expect(votesOf(again)[0]).toEqual({ turn: 1, answer: 1 });
    expect(again.hall.guests).toMatchObject([
      { name: 'Ana', handSince: expect.any(Number) as number },
    ]);
  });

  test('a hand that the host has lowered stays down, although the guest was away', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    ana.raiseHand(true);
    await harness.until(() => host.hall.guests[0]?.handSince);
    ana.close();
    host.hall.lowerHand(ana.identity.id, 'missed');
    const back = harness.guest('Ana', ana.identity);
    await harness.until(() => back.state.name === 'Ana');
    expect(back.state.isHandRaised).toBe(false);
    expect(host.hall.guests).toMatchObject([{ handSince: null }]);
  });

  test('a guest who missed a state asks for it, and gets its new name', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    const before = harness.log.length;
    harness.drops = () => true;
    host.hall.show(questionView(2));
    await harness.until(() => harness.log.length > before, 0);
    harness.drops = () => false;
    harness.names.set(ana.identity.id, 'Otter');
    await harness.until(() => turnOf(ana) === 2 && ana.state.name === 'Otter');
    expect(ana.state).toMatchObject({ isHostReachable: true, hostName: 'Leo', people: 1 });
  });

  test('a write gets the answer of the cluster, the next one the time to wait, and none runs in a lesson', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    const outcomeOf = async (value: string) => {
      expect(ana.write({ key: 'lunch', value })).toBe(true);
      await harness.until(() => {
        host.hall.settle(0, { index: 7, result: { ok: true, value: null } });
        return ana.state.writes[0]?.outcome.type !== 'waiting';
      }, 10);
      return ana.state.writes[0]?.outcome;
    };
    expect(await outcomeOf('early')).toEqual({ type: 'refused', why: 'lesson' });
    host.hall.show({ lesson: null, summary: null });
    expect(await outcomeOf('soup')).toMatchObject({ type: 'answered', index: 7 });
    expect(await outcomeOf('pizza')).toEqual({ type: 'refused', why: 'quota' });
    expect(ana.state.writeAt).toBeGreaterThan(harness.clock.now());
    expect(host.puts).toEqual([{ key: 'lunch', value: 'soup', writer: ana.identity.id }]);
  });
});

describe('a hostile server', () => {
  test('cannot repeat an old state or an old vote, also not after a reload of the guest', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    ana.vote({ turn: 1, answer: 0 });
    await harness.until(() => votesOf(host).length > 0);
    host.hall.show(questionView(2));
    await harness.until(() => turnOf(ana) === 2);
    const old = [...harness.log];
    ana.close();
    const back = harness.guest('Ana', ana.identity);
    const shown = new Set<number | undefined>();
    back.onChange(() => shown.add(turnOf(back)));
    for (const sent of old.filter(({ from }) => from === host.id)) harness.deliver(sent);
    await harness.until(() => turnOf(back) === 2);
    host.events.length = 0;
    for (const sent of old) {
      harness.deliver(sent);
      await harness.pass(250);
    }
    expect([...shown]).not.toContain(1);
    expect(votesOf(host)).toEqual([]);
  });

  test('cannot keep a guest with a deputy whom the founder has withdrawn', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    const identity = createIdentity(browserThreadPlatform);
    const before = await harness.signNextPolicy([identity.id]);
    const deputy = await harness.host(identity, () => before);
    deputy.rank = 0;
    deputy.hall.show(questionView(5));
    await harness.until(() => turnOf(ana) === 5);
    // The founder is followed only while the deputy is silent.
    await harness.signNextPolicy([]);
    harness.drops = ({ from }) => from === identity.id;
    host.hall.show(questionView(2));
    await harness.until(() => turnOf(ana) === 2, 250);
    harness.drops = ({ from }) => from === host.id;
    harness.emit(ana.identity.id, {
      type: 'inHall',
      code: harnessRoomCode,
      founder: host.id,
      delegation: before.delegation,
    });
    deputy.hall.show(questionView(6));
    await harness.pass(15_000);
    expect(turnOf(ana)).toBe(2);
  });
});

describe('a hostile guest', () => {
  test('[T3] sends every type of message: only those of a guest are answered, and none passes as the host’s', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    const { eve } = await attackerIn(harness);
    const answered: string[] = [];
    for (const row of nonEmpty(hallMessageTypes)) {
      const before = eve.answers;
      const frame = await eve.frameOf(row);
      harness.deliver({ from: host.id, to: ana.identity.id, frame });
      await eve.send(row);
      await harness.pass(1_000);
      if (row in guestMessageRules && row !== 'sealed')
        await harness.until(() => eve.answers > before);
      if (eve.answers > before) answered.push(row);
      eve.sendStatus();
      await harness.pass(500);
    }
    expect(answered).toEqual(Object.keys(guestMessageRules).filter((row) => row !== 'sealed'));
    expect(ana.state).toMatchObject({ hostName: 'Leo', name: 'Ana', view: questionView(1) });
  });

  test('who floods is muted and marked, and the others go on', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    const { eve, id } = await attackerIn(harness);
    for (let i = 0; i < 500; i++) eve.sendJson({ type: 'pair', code: harnessRoomCode });
    ana.vote({ turn: 1, answer: 0 });
    await harness.until(() => host.hall.guests.some((one) => one.id === id && one.isFlooding));
    await harness.until(() => votesOf(host).length > 0);
    expect(host.events.filter(({ type }) => type === 'pair')).toHaveLength(
      guestMessageRules.pair.rate.burst,
    );
  });

  test('who is removed reads nothing more, although the server keeps it', async () => {
    const { bench: harness, host, ana } = await hallWithAna();
    const { eve, id } = await attackerIn(harness);
    await harness.until(() => eve.readable > 0);
    await harness.signNextPolicy([], { removed: [id] });
    host.hall.show(questionView(2));
    await harness.until(() => turnOf(ana) === 2);
    const before = { readable: eve.readable, sent: harness.log.length };
    await eve.send('hello');
    host.hall.show(questionView(3));
    await harness.until(() => turnOf(ana) === 3);
    await harness.pass(1_000);
    expect(eve.readable).toBe(before.readable);
    const toEve = harness.log.slice(before.sent).filter(({ to }) => to === id);
    expect(toEve.filter(({ frame }) => frame[0] === hallFrameKinds.welcome)).toEqual([]);
  });
});
