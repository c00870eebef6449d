/** A snapshot goes from a leader to a follower (§7, dissertation chapter 5; R35). */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import type { InstallSnapshot, InstallSnapshotResponse } from '#protocols/raft/messages.ts';
import * as rules from '#protocols/raft/rules.ts';
import { slicesOf } from '#protocols/shared/kit/encoding/slices.ts';
import {
  appendAck,
  append,
  RaftTestBench,
  noteEffectsOf,
  progressOf,
  appendRefusal,
  messagesSentTo,
  staleTerm,
  effectTypes,
} from '../fixtures/raft-test-bench.ts';
import { c, put, r, request, roster } from '../fixtures/ids.ts';
import { nonEmpty } from '../../setup/present.ts';
import { testService } from '../fixtures/service.ts';

const ben = r(1);
const eva = r(2);
const configuration = { voters: roster(3), votersOld: [], learners: [] };

/** The text of a snapshot with `count` puts, each long enough to need pieces of its own. */
function dataOf(count: number): string {
  const service = testService();
  for (let seq = 1; seq <= count; seq++) {
    service.execute(request(seq, put(`k${seq}`, 'v'.repeat(5_000))), seq);
  }
  return JSON.stringify(service.checkpoint());
}

/** The InstallSnapshots of one snapshot, in order. */
function pieces(term: number, index: number, data = dataOf(3)): InstallSnapshot[] {
  let offset = 0;
  return slicesOf(data, limits.chunkCharactersMax).map((piece) => {
    const at = offset;
    offset += piece.length;
    return {
      type: 'InstallSnapshot',
      term,
      lastIncludedIndex: index,
      lastIncludedTerm: 1,
      configuration,
      offset: at,
      data: piece,
      done: offset === data.length,
    };
  });
}

const [first, ...others] = pieces(3, 10) as [InstallSnapshot, ...InstallSnapshot[]];
const answers = (
  bench: RaftTestBench,
  message: InstallSnapshot,
  from = ben,
): InstallSnapshotResponse => {
  const [answer] = messagesSentTo(bench.receive(from, message), from);
  if (answer?.type !== 'InstallSnapshotResponse') throw new Error('no answer');
  return answer;
};

describe('follower', () => {
  test('[R35] a snapshot comes in pieces; the last one puts it and its configuration in force', () => {
    const bench = new RaftTestBench({ term: 2, terms: [2, 2] });
    const voters = roster(5);
    const joint = { voters, votersOld: roster(3), learners: [r(7)] };
    expect(answers(bench, { ...first, configuration: joint })).toMatchObject({
      offset: first.data.length,
      installed: false,
    });
    const effects = others.flatMap((piece) => bench.receive(ben, piece));
    expect(bench.state).toMatchObject({
      commitIndex: 10,
      lastApplied: 10,
      currentTerm: 3,
      log: { baseIndex: 10, baseTerm: 1, entries: [], configurations: [{ configuration: joint }] },
    });
    expect(bench.service.store.entries()).toHaveLength(3);
    // Durable before the answer is sent.
    expect(effectTypes(effects).slice(-6)).toEqual([
      'setTimer',
      'restore',
      'persist',
      'note',
      'send',
      'note',
    ]);
    expect(messagesSentTo(effects, ben).at(-1)).toMatchObject({
      lastIncludedIndex: 10,
      installed: true,
    });
    expect(messagesSentTo(bench.receive(ben, append(3, [10, 1], [3])), ben)).toMatchObject([
      { success: true, matchIndex: 11 },
    ]);
  });

  test('[RS27] a repeated piece, and one out of order, changes nothing', () => {
    const bench = new RaftTestBench({ term: 2 });
    const offset = first.data.length;
    expect(answers(bench, others[1] as InstallSnapshot)).toMatchObject({ offset: 0 });
    expect(answers(bench, first)).toMatchObject({ offset, installed: false });
    expect(answers(bench, first)).toMatchObject({ offset, installed: false });
    expect(answers(bench, others[1] as InstallSnapshot)).toMatchObject({ offset });
    for (const piece of others) bench.receive(ben, piece);
    expect(bench.state.lastApplied).toBe(10);
    const digest = bench.service.digest();
    for (const piece of [first, ...others]) {
      expect(answers(bench, piece)).toMatchObject({ installed: true });
    }
    expect(bench.service.digest()).toBe(digest);
  });

  test('[RS27] a snapshot begun again begins at nothing, by another leader too', () => {
    const bench = new RaftTestBench({ term: 2 });
    answers(bench, first);
    const [again, ...rest] = pieces(4, 10) as [InstallSnapshot, ...InstallSnapshot[]];
    expect(answers(bench, rest[0] as InstallSnapshot, eva)).toMatchObject({ offset: 0 });
    expect(answers(bench, again, eva)).toMatchObject({ offset: again.data.length });
    expect(rest.map((piece) => answers(bench, piece, eva)).at(-1)).toMatchObject({
      installed: true,
    });
  });

  test('[RS27, I10] an older snapshot that comes late is acknowledged and ignored', () => {
    const bench = new RaftTestBench({ term: 2 });
    for (const piece of pieces(3, 10)) bench.receive(ben, piece);
    const digest = bench.service.digest();
    for (const index of [9, 10]) {
      expect(answers(bench, pieces(3, index, dataOf(1))[0] as InstallSnapshot)).toMatchObject({
        lastIncludedIndex: index,
        installed: true,
      });
    }
    expect(bench.state).toMatchObject({ lastApplied: 10, snapshot: { lastIncludedIndex: 10 } });
    expect(bench.service.digest()).toBe(digest);
  });

  test('an older snapshot does not replace a newer one that has arrived in part', () => {
    const bench = new RaftTestBench({ term: 2 });
    answers(bench, first);
    expect(answers(bench, pieces(3, 8)[0] as InstallSnapshot)).toMatchObject({ offset: 0 });
    expect(bench.state.incomingSnapshot?.position.index).toBe(10);
  });

  test('the log is kept if it holds the last included entry, and dropped otherwise', () => {
    const keeps = new RaftTestBench({ term: 1, terms: [1, 1, 1] });
    expect(answers(keeps, { ...first, lastIncludedIndex: 2 })).toMatchObject({ installed: true });
    expect(keeps.terms).toEqual([1, 1, 1]);
    expect(keeps.state).toMatchObject({ commitIndex: 2, lastApplied: 2, snapshot: null });

    const drops = new RaftTestBench({ term: 2, terms: [1, 2, 2] });
    for (const piece of pieces(3, 2)) drops.receive(ben, piece);
    expect(drops.terms).toEqual([]);
    expect(drops.state).toMatchObject({ commitIndex: 2, log: { baseIndex: 2, baseTerm: 1 } });
  });

  test('[R1, R2] a snapshot brings its leader’s term, and never lowers it', () => {
    const bench = new RaftTestBench({ term: 5 });
    expect(messagesSentTo(bench.receive(ben, first), ben)).toEqual([staleTerm(5)]);
    expect(bench.state).toMatchObject({ currentTerm: 5, incomingSnapshot: null, leaderId: null });
    for (const piece of pieces(6, 10)) bench.receive(ben, piece);
    expect(bench.state).toMatchObject({ currentTerm: 6, leaderId: ben, log: { baseTerm: 1 } });
  });

  test.each<[string, InstallSnapshot]>([
    ['of an entry younger than its term', { ...first, lastIncludedTerm: 4 }],
    ['at an index that nobody can have counted to', { ...first, lastIncludedIndex: 2 ** 52 }],
    ['with a text that is none', { ...first, data: '{', done: true }],
  ])('[K11] a snapshot %s is refused', (_what, message) => {
    const bench = new RaftTestBench({ term: 2 });
    expect(noteEffectsOf(bench.receive(ben, message)).at(-1)).toMatchObject({
      note: 'snapshotRefused',
      reason: 'impossible',
    });
    expect(bench.state).toMatchObject({ lastApplied: 0, snapshot: null, incomingSnapshot: null });
  });

  test('[K11] a replica keeps a liar’s pieces only up to a bound', () => {
    const bench = new RaftTestBench({ term: 2 });
    const data = '.'.repeat(limits.chunkCharactersMax);
    const count = limits.snapshotCharactersMax / data.length;
    for (let i = 0; i < count + 5; i++) {
      bench.receive(ben, { ...first, offset: i * data.length, data, done: false });
    }
    expect(bench.state.incomingSnapshot?.data.length).toBe(limits.snapshotCharactersMax);
  });

  test('a stop within the epoch survives its snapshot', () => {
    const before = testService();
    before.execute(request(1, { op: 'stop', successor: 'pbft' }), 7);
    const bench = new RaftTestBench({ term: 2 });
    const [piece] = pieces(3, 9, JSON.stringify(before.checkpoint()));
    const effects = bench.receive(ben, piece as InstallSnapshot);
    expect(bench.service.stoppedAt).toBe(7);
    expect(noteEffectsOf(effects)).toContainEqual({
      note: 'epochEnded',
      index: 7,
      digest: before.digest(),
    });
    expect(bench.service.execute(request(2), 10).result).toMatchObject({ error: 'epoch-ended' });
  });
});

describe('leader', () => {
  /** Leads term 2 with a log that begins at 5, a snapshot of 6, and a last index of 8. */
  function leader(): RaftTestBench {
    const bench = new RaftTestBench({ rules: withSnapshotInterval(rules, { every: 6, kept: 1 }) });
    bench.service.execute(request(1, put('long', 'v'.repeat(14_000)), c(1)), 1);
    bench.receive(eva, append(1, [0, 0], [1, 1, 1, 1, 1, 1, 1], 6));
    bench.lead();
    expect(bench.state.log.baseIndex).toBe(5);
    return bench;
  }
  const held = (offset: number, installed = false, lastIncludedIndex = 6) =>
    ({
      type: 'InstallSnapshotResponse',
      term: 2,
      lastIncludedIndex,
      offset,
      installed,
    }) as const;

  test('[R15] only a follower that has installed the snapshot holds its entries', () => {
    const bench = leader();
    bench.receive(ben, appendRefusal(2, 7, [3, 1]));
    bench.receive(ben, held(5));
    expect(progressOf(bench, ben)).toMatchObject({ matchIndex: 0, transfer: { ackedOffset: 5 } });
    bench.receive(ben, held(limits.snapshotCharactersMax));
    expect(progressOf(bench, ben).transfer?.ackedOffset).toBe(5);
    bench.receive(ben, held(0, true));
    expect(progressOf(bench, ben)).toMatchObject({
      matchIndex: 6,
      mode: 'replicate',
      transfer: null,
    });
  });

  test('a snapshot is sent to its end, even if the leader takes a newer one', () => {
    const bench = leader();
    bench.receive(ben, appendRefusal(2, 7, [3, 1]));
    bench.receive(ben, held(5));
    bench.loopback(bench.request(4));
    bench.receive(eva, appendAck(2, 12));
    expect(bench.state.snapshot?.lastIncludedIndex).toBe(12);
    refused(bench);
    expect(progressOf(bench, ben).transfer).toMatchObject({ snapshot: { lastIncludedIndex: 6 } });
  });

  /** The messages to Ben after he refuses the next heartbeat. */
  function refused(bench: RaftTestBench) {
    bench.timeout('heartbeat');
    const { role } = bench.state;
    const round = role.name === 'leader' ? role.round : 0;
    return messagesSentTo(bench.receive(ben, appendRefusal(2, 6, [3, 1], round)), ben);
  }

  test('[R16] a follower behind the log’s beginning gets the snapshot, the rest with its answers', () => {
    const bench = leader();
    const sent = messagesSentTo(bench.receive(ben, appendRefusal(2, 7, [3, 1])), ben);
    expect(sent.length).toBeGreaterThan(3);
    expect(nonEmpty(sent).every(({ type }) => type === 'InstallSnapshot')).toBe(true);
    expect(sent[0]).toMatchObject({ lastIncludedIndex: 6, lastIncludedTerm: 1, offset: 0 });
    expect(sent.at(-1)).toMatchObject({ done: true });
    expect(nonEmpty(sent).every((message) => JSON.stringify(message).length < 16_384)).toBe(true);
    expect(progressOf(bench, ben)).toMatchObject({ mode: 'snapshot', nextIndex: 7 });

    const effects = bench.receive(ben, held(0, true));
    expect(progressOf(bench, ben)).toMatchObject({
      mode: 'replicate',
      matchIndex: 6,
      nextIndex: 9,
    });
    expect(messagesSentTo(effects, ben)).toMatchObject([
      { type: 'AppendEntries', prevLogIndex: 6 },
    ]);
    // K24: the answer to an earlier heartbeat does not bring the entries again.
    expect(messagesSentTo(bench.receive(ben, appendAck(2, 6)), ben)).toEqual([]);
    bench.receive(ben, appendAck(2, 8));
    expect(bench.state.commitIndex).toBe(8);
  });

  test('one within the tail needs no snapshot', () => {
    const bench = leader();
    const sent = messagesSentTo(bench.receive(ben, appendRefusal(2, 7, [5, 1])), ben);
    expect(sent).toMatchObject([{ type: 'AppendEntries', prevLogIndex: 5 }]);
    expect(messagesSentTo(bench.receive(ben, appendRefusal(2, 5, [5, 1])), ben)[0]).toMatchObject({
      offset: 0,
    });
  });

  test('[R21] pieces are bounded in flight; what is lost is sent again when heartbeats show it', () => {
    const bench = leader();
    bench.receive(ben, appendRefusal(2, 7, [3, 1]));
    const transfer = progressOf(bench, ben).transfer;
    expect(transfer?.sentOffset).toBeLessThanOrEqual(
      limits.chunksInFlightMax * limits.chunkCharactersMax,
    );
    bench.receive(ben, held(limits.chunkCharactersMax));
    expect(refused(bench)).toEqual([]);
    expect(refused(bench)[0]).toMatchObject({ offset: limits.chunkCharactersMax });
    // A follower that restarted says that it holds nothing.
    bench.receive(ben, held(0));
    refused(bench);
    expect(refused(bench)[0]).toMatchObject({ offset: 0 });
  });

  test('[R21] a follower that answers many old heartbeats at once gets each piece only once', () => {
    const bench = leader();
    for (let i = 0; i < 100; i++) bench.timeout('heartbeat');
    const sent = Array.from({ length: 100 }, (_, round) => {
      return messagesSentTo(
        bench.receive(ben, appendRefusal(2, round === 0 ? 7 : 6, [3, 1], round)),
        ben,
      );
    }).flat();
    expect(sent.length).toBeGreaterThan(3);
    expect(new Set(sent.map((message) => JSON.stringify(message))).size).toBe(sent.length);
  });

  test('a heartbeat asks about the snapshot, and a silent replica is sent no pieces', () => {
    const bench = leader();
    bench.receive(ben, appendRefusal(2, 7, [3, 1]));
    const sent = messagesSentTo(bench.timeout('heartbeat'), ben);
    expect(sent).toMatchObject([{ type: 'AppendEntries', prevLogIndex: 6, prevLogTerm: 1 }]);
  });

  test('[snapshot_succeed_via_app_resp] an acknowledgement of entries ends the snapshot too', () => {
    const bench = leader();
    bench.receive(ben, appendRefusal(2, 7, [3, 1]));
    bench.receive(ben, appendAck(2, 6));
    expect(progressOf(bench, ben)).toMatchObject({
      mode: 'replicate',
      matchIndex: 6,
      transfer: null,
    });
  });

  test('[R15] answers about an older snapshot, or one never sent, move nothing back or beyond', () => {
    const bench = leader();
    bench.receive(ben, appendAck(2, 8));
    bench.receive(ben, held(0, true, 3));
    bench.receive(ben, held(0, true, 99));
    expect(progressOf(bench, ben)).toMatchObject({
      mode: 'replicate',
      matchIndex: 8,
      nextIndex: 9,
    });
  });
});
