/** P12 in the slot layer: what a replica that is behind asks and accepts, and what the others answer. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { takeRequests } from '#protocols/shared/slots/clients.ts';
import { executedAbove, historyOf } from '#protocols/shared/slots/execution.ts';
import type { SlotMessage } from '#protocols/shared/slots/messages.ts';
import { catchUp, helperIfLagging, onFetchTimeout } from '#protocols/shared/slots/transfer.ts';
import { diskKeysOf, noteLines, sendLines, timerLines } from '../../fixtures/format-effects.ts';
import { r } from '../../fixtures/ids.ts';
import { batch } from '../../pbft/statements.ts';
import { type Effects, SlotTestBench, messagesIn, stableMessage } from './test-bench.ts';

/** A replica that has only the state after slot `last`, of which each slot wrote one piece. */
function giverAt(last: number): SlotTestBench {
  const layer = new SlotTestBench().goOn(last, limits.chunkCharactersMax);
  layer.signed([3], last);
  return layer;
}

const giver = giverAt(10);
const later = giverAt(12);
const pieces = giver.state.stableSnapshot?.pieces ?? [];
const piece = (i: number, data = pieces[i] ?? '') =>
  ({ type: 'DATA', n: 10, piece: i, data }) as const;

function offerOf({
  state: { stable, stableSnapshot },
}: SlotTestBench): Extract<SlotMessage, { type: 'STATE' }> {
  return {
    type: 'STATE',
    checkpoints: stable.checkpoints,
    pieces: stableSnapshot?.pieceDigests ?? [],
  };
}

/** It knows that checkpoint 20 is proven, and has asked replica 2. */
function behind(layer = new SlotTestBench()): SlotTestBench {
  layer.receive(0, stableMessage(20));
  return layer;
}

/** Replica 2 has offered the state after slot 10. */
function fetching(layer = new SlotTestBench()): SlotTestBench {
  behind(layer).receive(2, offerOf(giver));
  return layer;
}

const timeout = (layer: SlotTestBench): Effects => layer.step(onFetchTimeout);

/** Executes up to slot `last`, and returns the questions for decisions: `2 up to 64` asks replica 2. */
function questionsUntil(layer: SlotTestBench, last: number): string[] {
  const effects: Effects = [];
  while (layer.state.executed < last) {
    effects.push(...layer.decide([]));
    if (layer.state.executed % 2 === 0) effects.push(...layer.signed([0, 2], layer.state.executed));
  }
  return questionsIn(effects);
}

function questionsIn(effects: Effects): string[] {
  return effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'FETCH-DECIDED'
      ? `${sendLines([effect])[0]?.at(-1)} up to ${effect.message.last}`
      : [],
  );
}

function farBehind(): SlotTestBench {
  const layer = new SlotTestBench();
  layer.receive(0, stableMessage(2_000));
  return layer;
}

describe('a replica that is behind', () => {
  test('asks the next replica for the decisions after its own, once, when it is sent a proof', () => {
    const layer = new SlotTestBench().goOn(3);
    const effects = layer.receive(0, stableMessage(6));
    expect(sendLines(effects)).toEqual(['FETCH-DECIDED to 2']);
    expect(messagesIn(effects)).toMatchObject([{ stable: 2, executed: 3, last: 67 }]);
    expect(layer.receive(0, stableMessage(8))).toEqual([]);
  });

  test('asks by itself only if it kept no votes for the proven slot, and never without a proof', () => {
    expect(new SlotTestBench().step(catchUp)).toEqual([]);
    expect(sendLines(new SlotTestBench().signed([0, 2, 3], 36))).toEqual([]);
    expect(sendLines(new SlotTestBench().signed([0, 2, 3], 38))).toEqual(['FETCH-DECIDED to 2']);
  });

  test('asks the others in turn, and waits twice as long after every f + 1, up to four times', () => {
    const layer = behind();
    const effects = [1, 2, 3, 4, 5, 6].flatMap(() => timeout(layer));
    expect(sendLines(effects).map((line) => line.at(-1))).toEqual(['3', '0', '2', '3', '0', '2']);
    expect(timerLines('fetch', effects)).toEqual(['150', '300', '300', '600', '600', '600']);
  });

  test('asks the same helper for twice as many slots after each full answer, up to a limit', () => {
    expect(questionsUntil(farBehind(), 448)).toEqual(['2 up to 192', '2 up to 446', '2 up to 700']);
  });

  test('[K23] asks the next helper for half as many after a part of an answer, and waits no longer', () => {
    const layer = farBehind();
    const effects = [1, 2, 3].flatMap((n) => {
      questionsUntil(layer, n);
      return timeout(layer);
    });
    expect(questionsIn(effects)).toEqual(['3 up to 33', '0 up to 18', '2 up to 19']);
    expect(timerLines('fetch', effects)).toEqual(['150', '150', '150']);
  });

  test('[K23] lets a helper that has answered in full finish its open question, and no more', () => {
    const finishing = farBehind();
    const stalling = farBehind();
    for (const layer of [finishing, stalling]) {
      questionsUntil(layer, 64);
      expect(questionsIn(timeout(layer))).toEqual([]);
    }
    expect(questionsUntil(finishing, 192)).toEqual(['3 up to 446']);
    expect(questionsIn(timeout(stalling))).toEqual(['3 up to 128']);
  });

  test('ends the transfer when it has reached the proven checkpoint', () => {
    const layer = new SlotTestBench();
    layer.receive(0, stableMessage(2, new SlotTestBench().goOn(2).state.stable.digest));
    expect(layer.goOn(3).state.transfer).toBeNull();
    expect(timeout(layer)).toEqual([]);
  });

  test('[K23] names the next helper while it lacks what f + 1 others had at the last timeout', () => {
    const layer = new SlotTestBench().goOn(3);
    const helperAt = (...positions: number[]) => helperIfLagging(layer.state, positions);
    const oneIsAhead = [helperAt(90, 3, 3), helperAt(90, 3, 3)];
    const twoAreAhead = [helperAt(90, 4, 3), helperAt(90, 5, 3), helperAt(90, 5, 3)];
    expect([...oneIsAhead, ...twoAreAhead]).toEqual([null, null, null, r(3), r(0)]);
    layer.goOn(5);
    expect(helperAt(90, 9, 9)).toBeNull();
  });

  test('[K23] names no helper during a transfer, unless the others are far beyond its proof', () => {
    const { state } = behind();
    const helpers = [24, 24, 25, 25].map((n) => helperIfLagging(state, [n, n, n]));
    expect(helpers).toEqual([null, null, null, r(3)]);
  });
});

describe('an offered state', () => {
  test.each([2, 3])('of replica %i is asked of all others', (from) => {
    const effects = behind().receive(from, offerOf(giver));
    expect(noteLines(effects)).toEqual([`stateFetched from=${from} n=10`]);
    expect(sendLines(effects).toSorted()).toEqual(['FETCH to 0', 'FETCH to 2', 'FETCH to 3']);
    expect(messagesIn(effects)[0]).toEqual({ type: 'FETCH', n: 10, pieces: [0, 1] });
  });

  test.each<[string, () => SlotTestBench, number]>([
    ['nobody was asked', () => new SlotTestBench(), 2],
    ['its sender is no voter', behind, 9],
    ['it has executed that slot', () => behind(giverAt(10)), 2],
    ['it is being fetched', fetching, 3],
  ])('is ignored if %s', (_what, made, from) => {
    expect(made().receive(from, offerOf(giver))).toEqual([]);
  });

  test.each([
    ['without a quorum', { checkpoints: offerOf(giver).checkpoints.slice(1) }, 0],
    ['with another list of pieces', { pieces: offerOf(later).pieces }, 10],
  ])('is refused %s, and the next replica is asked if the helper sent it', (_what, change, n) => {
    const layer = behind();
    const effects = [0, 2].flatMap((from) => layer.receive(from, { ...offerOf(giver), ...change }));
    expect([noteLines(effects), sendLines(effects)]).toEqual([
      [`stateRefused from=0 n=${n}`, `stateRefused from=2 n=${n}`],
      ['FETCH-DECIDED to 3'],
    ]);
  });

  test('is fetched beside another one; [K11] a second offer of the same replica is ignored', () => {
    const layer = fetching();
    expect(layer.receive(2, offerOf(later))).toEqual([]);
    const effects = layer.receive(3, offerOf(later));
    expect([noteLines(effects), sendLines(effects)]).toEqual([
      ['stateFetched from=3 n=12'],
      ['FETCH to 3'],
    ]);
    expect(sendLines(layer.receive(2, piece(0)))).toEqual(['FETCH to 2']);
  });

  test('[K23] does not end the turns: a helper that has given no piece is asked for decisions', () => {
    const layer = fetching();
    layer.receive(3, piece(4));
    expect([1, 2].map(() => questionsIn(timeout(layer)))).toEqual([[], ['0 up to 16']]);
  });

  test('is dropped once decisions have brought the replica that far', () => {
    const layer = fetching().goOn(9);
    expect(layer.state.transfer?.downloads.sources.size).toBe(3);
    layer.decide();
    expect(layer.state.transfer?.downloads.sources.size).toBe(0);
  });
});

describe('a piece', () => {
  test('of another state is ignored, and so is any while no state is being fetched', () => {
    expect(fetching().receive(2, { ...piece(1), n: 12 })).toEqual([]);
    expect(new SlotTestBench().receive(2, piece(0))).toEqual([]);
    expect(behind().receive(2, piece(0))).toEqual([]);
  });

  test('that is false is refused, and its sender is asked for no more', () => {
    const layer = fetching();
    const effects = [piece(0, 'lie'), piece(1)].flatMap((message) => layer.receive(2, message));
    expect([noteLines(effects), sendLines(effects)]).toEqual([['stateRefused from=2 n=10'], []]);
  });

  test('that is the last installs the state, its history and h at once; the fastest source is asked for the later decisions', () => {
    const layer = fetching(new SlotTestBench().goOn(1));
    layer.step((core) => takeRequests(core, [...batch(5), ...batch(50)]));
    for (let i = 1; i < pieces.length; i++) layer.receive(0, piece(i));
    expect(layer.state.executed).toBe(1);
    const effects = layer.receive(3, piece(0));
    expect(noteLines(effects)).toEqual(['checkpointStable n=10', 'stateInstalled from=3 n=10']);
    expect(messagesIn(effects)).toEqual([
      { type: 'FETCH-DECIDED', stable: 10, executed: 10, last: 74 },
    ]);
    expect(sendLines(effects)).toEqual(['FETCH-DECIDED to 0']);
    expect(layer.service.digest()).toBe(giver.service.digest());
    expect(executedAbove(layer.state, 0)).toEqual([
      { n: 10, digest: null, history: historyOf(giver.state) },
    ]);
    expect(diskKeysOf(layer.disk)).toEqual(diskKeysOf(giver.disk));
    expect(layer.state.past.map(({ start }) => start.n)).toEqual([10]);
    expect([layer.calls.slice(-2), layer.state.requests.size]).toEqual([
      ['restored', 'executeReady'],
      1,
    ]);
  });
});

describe('a replica that helps', () => {
  const numbered = (effects: Effects): string =>
    messagesIn(effects)
      .map((m) =>
        m.type === 'STABLE' ? `proof${m.checkpoints[0]?.body.n}` : 'n' in m ? m.n : m.type,
      )
      .join(' ');
  const asked = (layer: SlotTestBench, stable: number, executed: number, last = 999): string =>
    numbered(layer.receive(3, { type: 'FETCH-DECIDED', stable, executed, last }));

  test('sends the decisions after those of the asker, each window with its proof; [K11] once in a period', () => {
    const layer = new SlotTestBench().goOn(9);
    expect(asked(layer, 2, 5)).toBe('proof4 6 proof6 7 8 proof8 9');
    expect(asked(layer, 0, 3)).toBe('proof2 4 5');
  });

  test('sends no decision after the last that is asked for', () => {
    expect(asked(new SlotTestBench().goOn(9), 2, 3, 5)).toBe('4 proof4 5');
  });

  test('[K11] sends a limited number of decisions for one question', () => {
    const layer = new SlotTestBench();
    for (let i = 0; i < 300; i++) layer.decide([]);
    expect(asked(layer, 2, 256)).toBe('257 258');
  });

  test('finds the decisions in both stretches, and offers the later state if older ones are asked for', () => {
    const layer = new SlotTestBench();
    layer.decisionBytes = 300_000;
    layer.goOn(10);
    expect(asked(layer, 4, 4)).toBe('5 6 proof6 7 8 proof8 9 10 proof10');
    const effects = layer.receive(3, { type: 'FETCH-DECIDED', stable: 2, executed: 3, last: 9 });
    expect(messagesIn(effects)).toMatchObject([
      { type: 'STATE', checkpoints: { 0: { body: { n: 8 } } } },
    ]);
    expect(numbered(layer.receive(3, { type: 'FETCH', n: 4, pieces: [0] }))).toBe('4');
  });

  test('sends the pieces that exist; [K11] once in a period', () => {
    const effects = giverAt(10).receive(3, { type: 'FETCH', n: 10, pieces: [1, 99, 1, 2] });
    expect(sendLines(effects)).toEqual(['DATA to 3', 'DATA to 3']);
    expect(messagesIn(effects)).toEqual([piece(1), piece(2)]);
  });

  test('offers its state instead of one that it has deleted, once in a period, if it has one', () => {
    const layer = giverAt(10);
    const question = { type: 'FETCH', n: 8, pieces: [0] } as const;
    expect([1, 2].flatMap(() => messagesIn(layer.receive(3, question)))).toEqual([offerOf(giver)]);
    expect(new SlotTestBench().receive(3, question)).toEqual([]);
    layer.goOn(12, limits.chunkCharactersMax).signed([3], 12);
    expect(messagesIn(layer.receive(3, question))).toEqual([offerOf(later)]);
  });

  test.each([9, 1])('[K9] gives replica %i nothing: it is no other voter', (from) => {
    expect(giver.receive(from, { type: 'FETCH', n: 10, pieces: [0] })).toEqual([]);
  });
});
