/** P12 in the slot layer: what a replica that is behind asks and accepts, and what the others answer. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { acceptClientRequests } from '#protocols/shared/slots/clients.ts';
import { executedAbove, historyDigestOf } from '#protocols/shared/slots/execution.ts';
import type { SlotMessage } from '#protocols/shared/slots/messages.ts';
import { catchUp, peerIfLagging, onFetchTimeout } from '#protocols/shared/slots/transfer.ts';
import { anySize } from '../../fixtures/answer-sizes.ts';
import { diskKeysOf, noteLines, sendLines, timerLines } from '../../fixtures/format-effects.ts';
import { put, r } from '../../fixtures/ids.ts';
import { batch, signedRequest } from '../../pbft/statements.ts';
import { type Effects, SlotTestBench, messagesIn, stableMessage } from './test-bench.ts';

/** A replica that has only the state after slot `last`, of which each slot wrote one piece. */
function giverAt(last: number): SlotTestBench {
  const layer = new SlotTestBench().goOn(last, limits.chunkCharactersMax);
  layer.signed([3], last);
  return layer;
}

const giver = giverAt(10);
const later = giverAt(12);
const pieces = giver.state.stableSnapshot?.chunks ?? [];
const piece = (i: number, data = pieces[i] ?? '') =>
  ({ type: 'DATA', n: 10, piece: i, data }) as const;

function offerOf({
  state: { stable, stableSnapshot },
}: SlotTestBench): Extract<SlotMessage, { type: 'STATE' }> {
  return {
    type: 'STATE',
    checkpoints: stable.checkpoints,
    pieces: stableSnapshot?.chunkDigests ?? [],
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

/** Replica `from` answers with one decision of about this size. Returns the questions that follow. */
function answer(layer: SlotTestBench, from: number, characters: number): string[] {
  const effects = layer.decide([
    signedRequest(layer.state.executed + 1, put('k', 'v'.repeat(characters))),
  ]);
  expect(questionsIn(effects)).toEqual([]);
  return questionsIn(layer.receive(from, ahead(2_000)));
}

const ahead = (executed: number) => ({ type: 'AHEAD', executed }) as const;

/** The questions for decisions: `2 for 20k` asks replica 2 for a size of 20,000. */
function questionsIn(effects: Effects): string[] {
  return effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'FETCH-DECIDED'
      ? `${sendLines([effect])[0]?.at(-1)} for ${Math.round(effect.message.size / 1_000)}k`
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
    expect(messagesIn(effects)).toMatchObject([{ stable: 2, executed: 3, size: 20_000 }]);
    expect(layer.receive(0, stableMessage(8))).toEqual([]);
  });

  test('asks by itself only if it kept no votes for the proven slot, and never without a proof', () => {
    expect(new SlotTestBench().step(catchUp)).toEqual([]);
    expect(sendLines(new SlotTestBench().signed([0, 2, 3], 36))).toEqual([]);
    expect(sendLines(new SlotTestBench().signed([0, 2, 3], 38))).toEqual(['FETCH-DECIDED to 2']);
  });

  test('asks the others in turn, and waits twice as long after every f + 1, up to eight times', () => {
    const layer = behind();
    const effects = [1, 2, 3, 4, 5, 6].flatMap(() => timeout(layer));
    expect(sendLines(effects).map((line) => line.at(-1))).toEqual(['3', '0', '2', '3', '0', '2']);
    expect(timerLines('fetch', effects)).toEqual(['150', '300', '300', '600', '600', '1200']);
  });

  test('[K24] asks the same helper for more at the end of each answer, and for no other word of it', () => {
    const layer = farBehind();
    expect([1, 2].flatMap(() => answer(layer, 2, 15_000))).toEqual(['2 for 20k', '2 for 31k']);
    expect(layer.receive(2, ahead(2_000))).toEqual([]);
    expect(answer(layer, 3, 15_000)).toEqual([]);
  });

  test('[K23] asks the next helper at the timeout, although small answers have come', () => {
    const layer = farBehind();
    answer(layer, 2, 1);
    const effects = timeout(layer);
    expect([questionsIn(effects), timerLines('fetch', effects)]).toEqual([['3 for 20k'], ['150']]);
  });

  test('[K23] lets a helper that has answered in full finish its open question, and no more', () => {
    const finishing = farBehind();
    const stalling = farBehind();
    for (const layer of [finishing, stalling]) {
      answer(layer, 2, 15_000);
      expect(questionsIn(timeout(layer))).toEqual([]);
    }
    expect(answer(finishing, 2, 15_000)).toEqual(['3 for 23k']);
    expect(questionsIn(timeout(stalling))).toEqual(['3 for 20k']);
  });

  test('[K24] asks the next helper at once if the answer is lost, unless it fetches a state', () => {
    const asked = [behind(), fetching()].map((layer) =>
      questionsIn(layer.receive(2, { type: 'PROBE', tag: 1, isReply: true })),
    );
    expect(asked).toEqual([['3 for 20k'], []]);
  });

  test('[K24] asks only the first of the voters that say that they are ahead, and then these in turn', () => {
    const layer = new SlotTestBench();
    const effects = [9, 0, 3].flatMap((from) => layer.receive(from, ahead(3)));
    expect(questionsIn(effects)).toEqual(['0 for 20k']);
    expect(questionsIn(timeout(layer))).toEqual(['3 for 20k']);
  });

  test('[K22] asks once if only a liar says that it is ahead', () => {
    const layer = new SlotTestBench();
    const effects = [3, 4, 5].flatMap((n) => layer.receive(0, ahead(n)));
    expect(questionsIn([...effects, ...timeout(layer)])).toEqual(['0 for 20k']);
    expect(layer.state.transfer).toBeNull();
  });

  test('ends the transfer with a last question when it has reached the proven checkpoint', () => {
    const layer = new SlotTestBench();
    layer.receive(0, stableMessage(2, new SlotTestBench().goOn(2).state.stable.digest));
    expect(questionsIn(layer.goOn(3).receive(2, ahead(3)))).toEqual(['2 for 20k']);
    expect(layer.state.transfer).toBeNull();
    expect(timeout(layer)).toEqual([]);
  });

  test('[K23] names the next helper while it lacks what f + 1 others had at the last timeout', () => {
    const layer = new SlotTestBench().goOn(3);
    const helperAt = (...positions: number[]) => peerIfLagging(layer.state, positions);
    const oneIsAhead = [helperAt(90, 3, 3), helperAt(90, 3, 3)];
    const twoAreAhead = [helperAt(90, 4, 3), helperAt(90, 5, 3), helperAt(90, 5, 3)];
    expect([...oneIsAhead, ...twoAreAhead]).toEqual([null, null, null, r(3), r(0)]);
    layer.goOn(5);
    expect(helperAt(90, 9, 9)).toBeNull();
  });

  test('[K23] names no helper during a transfer, unless the others are far beyond its proof', () => {
    const { state } = behind();
    const helpers = [24, 24, 25, 25].map((n) => peerIfLagging(state, [n, n, n]));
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
    expect([1, 2].map(() => questionsIn(timeout(layer)))).toEqual([[], ['0 for 20k']]);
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
    layer.step((core) => acceptClientRequests(core, [...batch(5), ...batch(50)]));
    for (let i = 1; i < pieces.length; i++) layer.receive(0, piece(i));
    expect(layer.state.executed).toBe(1);
    const effects = layer.receive(3, piece(0));
    expect(noteLines(effects)).toEqual(['checkpointStable n=10', 'stateInstalled from=3 n=10']);
    expect(messagesIn(effects)).toEqual([
      { type: 'FETCH-DECIDED', stable: 10, executed: 10, size: 20_000, takesState: false },
    ]);
    expect(sendLines(effects)).toEqual(['FETCH-DECIDED to 0']);
    expect(layer.service.digest()).toBe(giver.service.digest());
    expect(executedAbove(layer.state, 0)).toEqual([
      { n: 10, digest: null, history: historyDigestOf(giver.state) },
    ]);
    expect(diskKeysOf(layer.disk)).toEqual(diskKeysOf(giver.disk));
    expect(layer.state.historySegments.map(({ baseCheckpoint }) => baseCheckpoint.n)).toEqual([10]);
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
  const asked = (layer: SlotTestBench, stable: number, executed: number, size = anySize): string =>
    numbered(
      layer.receive(3, {
        type: 'FETCH-DECIDED',
        stable,
        executed,
        size,
        takesState: false,
      }),
    );

  test('sends the decisions after those of the asker, each window with its proof; [K11] once in a period', () => {
    const layer = new SlotTestBench().goOn(9);
    expect(asked(layer, 2, 5)).toBe('proof4 6 proof6 7 8 proof8 9 AHEAD');
    expect(asked(layer, 0, 3)).toBe('proof2 4 5 AHEAD');
  });

  test('[K24] sends the decisions that fit the size, and one at least', () => {
    const answers = [0, 12_000].map((size) =>
      asked(new SlotTestBench().goOn(9, 5_000), 2, 3, size),
    );
    expect(answers).toEqual(['4 proof4 AHEAD', '4 proof4 5 AHEAD']);
  });

  test('[K24] offers a state that saves much, unless the asker has just taken one', () => {
    const layer = new SlotTestBench();
    for (let n = 1; n <= 8; n++) {
      layer.decide([signedRequest(1, put('k', 'v'.repeat(16_000)))]);
      if (n % 2 === 0) layer.signed([0, 2], n);
    }
    const answerTo = (executed: number, takesState: boolean) =>
      numbered(
        layer.receive(3, {
          type: 'FETCH-DECIDED',
          stable: executed,
          executed,
          size: 0,
          takesState,
        }),
      );
    expect([answerTo(0, true), answerTo(0, false), answerTo(4, true)]).toEqual([
      'STATE',
      '1 AHEAD',
      '5 AHEAD',
    ]);
  });

  test('[K11] sends a limited number of decisions for one question', () => {
    const layer = new SlotTestBench();
    for (let i = 0; i < 300; i++) layer.decide([]);
    expect(asked(layer, 2, 256)).toBe('257 258 AHEAD');
  });

  test('finds the decisions in both stretches, and keeps the state that it offers for older ones', () => {
    const layer = new SlotTestBench();
    layer.decisionBytes = 300_000;
    layer.goOn(10);
    expect(asked(layer, 4, 4)).toBe('5 6 proof6 7 8 proof8 9 10 proof10 AHEAD');
    const effects = layer.receive(3, {
      type: 'FETCH-DECIDED',
      stable: 2,
      executed: 3,
      size: anySize,
      takesState: false,
    });
    expect(messagesIn(effects)).toMatchObject([
      { type: 'STATE', checkpoints: { 0: { body: { n: 10 } } } },
    ]);
    expect(numbered(layer.goOn(14).receive(3, { type: 'FETCH', n: 10, pieces: [0] }))).toBe('10');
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

describe('[K11] liars', () => {
  const ahead = { type: 'AHEAD', executed: 1e6 } as const;

  test('begin only a few transfers in a period', () => {
    const layer = new SlotTestBench();
    const effects = Array.from({ length: 100 }, (_, i) => [
      ...layer.receive(3, ahead),
      ...layer.receive(3, { type: 'PROBE', tag: i + 1, isReply: true }),
    ]);
    expect(sendLines(effects.flat())).toHaveLength(limits.statusesAnsweredMax);
  });

  test('cannot keep a transfer open by renewing their claims in turn', () => {
    const layer = new SlotTestBench(7);
    const isOpen = [1, 2].map(() => {
      for (const liar of [5, 6]) layer.receive(liar, ahead);
      layer.step(onFetchTimeout);
      return layer.state.transfer !== null;
    });
    expect(isOpen).toEqual([true, false]);
  });

  test.each([
    [2, true],
    [100, false],
  ])('that have sent one question %i times are still heard: %s', (times, isHeard) => {
    const layer = new SlotTestBench();
    const ask = () =>
      layer.receive(3, {
        type: 'FETCH-DECIDED',
        stable: 0,
        executed: 0,
        size: 1e9,
        takesState: false,
      });
    layer.decide(batch(1));
    for (let i = 0; i < times; i++) ask();
    layer.decide(batch(2));
    expect(sendLines(ask()).length > 0).toBe(isHeard);
  });
});
