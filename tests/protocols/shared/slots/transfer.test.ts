/** P12 in the slot layer: what a replica that is behind asks and accepts, and what the others answer. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { takeRequests } from '#protocols/shared/slots/clients.ts';
import { executedAbove, historyOf } from '#protocols/shared/slots/execution.ts';
import type { SlotMessage } from '#protocols/shared/slots/messages.ts';
import { catchUp } from '#protocols/shared/slots/transfer.ts';
import { diskKeysOf, noteLines, sendLines } from '../../fixtures/format-effects.ts';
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

const silence = (layer: SlotTestBench): Effects => layer.step(catchUp);

describe('a replica that is behind', () => {
  test('asks the next replica for the decisions after its own, once, when it is sent a proof', () => {
    const layer = new SlotTestBench().goOn(3);
    const effects = layer.receive(0, stableMessage(6));
    expect(sendLines(effects)).toEqual(['FETCH-DECIDED to 2']);
    expect(messagesIn(effects)).toMatchObject([{ stable: 2, executed: 3 }]);
    expect(layer.receive(0, stableMessage(8))).toEqual([]);
  });

  test('asks by itself only if it kept no votes for the proven slot, and never without a proof', () => {
    expect(silence(new SlotTestBench())).toEqual([]);
    expect(sendLines(new SlotTestBench().signed([0, 2, 3], 36))).toEqual([]);
    expect(sendLines(new SlotTestBench().signed([0, 2, 3], 38))).toEqual(['FETCH-DECIDED to 2']);
  });

  test('asks the others in turn, and waits twice as long after every f + 1, up to four times', () => {
    const layer = behind();
    const asked = Array.from({ length: 18 }, () => sendLines(silence(layer))[0]?.at(-1) ?? '.');
    expect(asked.join('')).toBe('30.2.3...0...2...3');
  });

  test('asks on whenever h moves, and asks a replier that helped once more after a silence', () => {
    const layer = behind();
    layer.decide();
    layer.decide();
    expect(messagesIn(layer.signed([0, 2], 2))).toEqual([
      { type: 'FETCH-DECIDED', stable: 2, executed: 2 },
    ]);
    expect([1, 2].flatMap(() => sendLines(silence(layer)))).toEqual([
      'FETCH-DECIDED to 2',
      'FETCH-DECIDED to 3',
    ]);
  });

  test('ends the transfer when it has reached the proven checkpoint', () => {
    const layer = new SlotTestBench();
    layer.receive(0, stableMessage(2, new SlotTestBench().goOn(2).state.stable.digest));
    expect(layer.goOn(3).state.transfer).toBeNull();
  });
});

describe('an offered state', () => {
  test('is asked for, eight pieces at a time', () => {
    const effects = behind().receive(2, offerOf(giver));
    expect(noteLines(effects)).toEqual(['stateFetched from=2 n=10']);
    expect(messagesIn(effects)).toEqual([
      { type: 'FETCH', n: 10, pieces: [0, 1, 2, 3, 4, 5, 6, 7] },
    ]);
  });

  test.each<[string, () => SlotTestBench, number]>([
    ['nobody was asked', () => new SlotTestBench(), 2],
    ['another replica was asked', behind, 3],
    ['it has executed that slot', () => behind(giverAt(10)), 2],
    ['it is being fetched', fetching, 2],
  ])('is ignored if %s', (_what, made, from) => {
    expect(made().receive(from, offerOf(giver))).toEqual([]);
  });

  test.each([
    ['without a quorum', { checkpoints: offerOf(giver).checkpoints.slice(1) }, 0],
    ['with another list of pieces', { pieces: offerOf(later).pieces }, 10],
  ])('is refused %s, and the next replica is asked', (_what, change, n) => {
    const effects = behind().receive(2, { ...offerOf(giver), ...change });
    expect([noteLines(effects), sendLines(effects)]).toEqual([
      [`stateRefused from=2 n=${n}`],
      ['FETCH-DECIDED to 3'],
    ]);
  });

  test('is replaced by the offer of the next replier, but not by a second one of the same', () => {
    const layer = fetching();
    layer.receive(2, piece(1));
    const effects = layer.receive(2, offerOf(later));
    expect([noteLines(effects), sendLines(effects)]).toEqual([[], ['FETCH to 3']]);
    expect(noteLines(layer.receive(3, offerOf(later)))).toEqual(['stateFetched from=3 n=12']);
  });

  test('is dropped once decisions have brought the replica that far', () => {
    const layer = fetching().goOn(9);
    expect(layer.state.transfer?.incoming?.proof.n).toBe(10);
    layer.decide();
    expect(layer.state.transfer?.incoming).toBeNull();
  });
});

describe('a piece', () => {
  test('of any replica is kept, and the replier is asked for one more while there are any', () => {
    const layer = fetching();
    const effects = [...pieces.keys()].slice(0, -1).flatMap((i) => layer.receive(3, piece(i)));
    expect(new Set(sendLines(effects))).toEqual(new Set(['FETCH to 2']));
    expect(messagesIn(effects)).toMatchObject(
      [...pieces.keys()].slice(8).map((i) => ({ pieces: [i] })),
    );
  });

  test.each<[string, number, SlotMessage]>([
    ['that is here already', 2, piece(0)],
    ['beyond the list', 2, piece(99)],
    ['of another state', 2, { ...piece(1), n: 12 }],
    ['that is false, from a replica that was not asked', 3, piece(1, 'lie')],
  ])('%s is ignored', (_what, from, message) => {
    const layer = fetching();
    layer.receive(2, piece(0));
    expect(layer.receive(from, message)).toEqual([]);
    expect(layer.state.transfer?.incoming?.missing).toBe(pieces.length - 1);
  });

  test('is ignored while no state is being fetched', () => {
    expect([new SlotTestBench(), behind()].flatMap((layer) => layer.receive(2, piece(0)))).toEqual(
      [],
    );
  });

  test('that is false makes the replica ask the next one for the missing pieces', () => {
    const layer = fetching();
    layer.receive(2, piece(0));
    const effects = layer.receive(2, piece(1, 'lie'));
    expect([noteLines(effects), sendLines(effects)]).toEqual([
      ['stateRefused from=2 n=10'],
      ['FETCH to 3'],
    ]);
    expect(messagesIn(effects)).toMatchObject([{ pieces: [1, 2, 3, 4, 5, 6, 7, 8] }]);
  });

  test('shows that the replier helps, so it is asked once more after a silence', () => {
    const layer = fetching();
    layer.receive(2, piece(0));
    expect([1, 2].flatMap(() => sendLines(silence(layer)))).toEqual(['FETCH to 2', 'FETCH to 3']);
  });

  test('that is the last installs the state, its history and h at once; the later decisions are asked for', () => {
    const layer = fetching(new SlotTestBench().goOn(1));
    layer.step((core) => takeRequests(core, [...batch(5), ...batch(50)]));
    for (let i = 1; i < pieces.length; i++) layer.receive(2, piece(i));
    expect(layer.state.executed).toBe(1);
    const effects = layer.receive(3, piece(0));
    expect(noteLines(effects)).toEqual(['checkpointStable n=10', 'stateInstalled from=3 n=10']);
    expect(messagesIn(effects)).toEqual([{ type: 'FETCH-DECIDED', stable: 10, executed: 10 }]);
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
  const asked = (layer: SlotTestBench, stable: number, executed: number): string =>
    numbered(layer.receive(3, { type: 'FETCH-DECIDED', stable, executed }));

  test('sends the decisions after those of the asker, each window with its proof; [K11] once in a period', () => {
    const layer = new SlotTestBench().goOn(9);
    expect(asked(layer, 2, 5)).toBe('proof4 6 proof6 7 8 proof8 9');
    expect(asked(layer, 0, 3)).toBe('proof2 4 5');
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
    const effects = layer.receive(3, { type: 'FETCH-DECIDED', stable: 2, executed: 3 });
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
