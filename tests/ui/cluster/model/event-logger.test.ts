import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { RaftNote } from '#protocols/raft/events.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import type { WireTraceEvent, TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { FaultDeclaration } from '#runtime/reports/fault-declaration.ts';
import { CausalOrderBuffer, type ConsistentCut } from '#runtime/cluster/causal-order.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { SeatTracker } from '#runtime/cluster/seat-tracker.ts';
import { EventLogger } from '#ui/cluster/model/events/event-logger.ts';
import { summaryFixture } from './fixtures.ts';
import { traceBatchOf, singleBatchCut } from './trace-fixtures.ts';

const id = (n: number): ReplicaId => n.toString(16).padStart(32, '0') as ReplicaId;
const names = new Map([
  [id(1), 'Ana'],
  [id(2), 'Ben'],
  [id(3), 'Eva'],
]);
const name = (member: ReplicaId): string => names.get(member) ?? '?';

const step = (
  number: number,
  effects: WireTraceEvent<unknown>['effects'],
  more: Partial<WireTraceEvent<unknown>> = {},
): WireTraceEvent<unknown> => ({
  number,
  at: 1_000 + number,
  lamport: number,
  cause: { type: 'timeout', timer: 'election', silentTicks: 1_900 },
  effects,
  elided: 0,
  ...more,
});
const lies = (...kinds: readonly string[]): FaultDeclaration => ({
  behaviours: kinds.map((what) => ({ what, to: null, with: [], when: null })),
  lostDisk: false,
  lostWrites: false,
  hasLied: false,
});
const note = (note: RaftNote) => ({ type: 'note', note }) as const;
const apply = (index: number) =>
  ({
    type: 'apply',
    index,
    command: { op: 'put', key: 'x', value: String(index) },
    result: { ok: true, value: null },
  }) as const;
const plain = { name: 'PreVoteResponse', term: 3, shape: 'granted', heavy: true } as const;

function createLogger() {
  const eventLog = new EventLog();
  const logger = new EventLogger(eventLog, name);
  const addCut = (cut: ConsistentCut) => logger.addCut(cut, 'raft');
  return {
    eventLog,
    teller: logger,
    addCut,
    receive: (from: ReplicaId, events: readonly WireTraceEvent<unknown>[], commitIndex = 0) =>
      addCut(
        singleBatchCut(from, traceBatchOf({ events, summary: summaryFixture({ commitIndex }) })),
      ),
    texts: () => eventLog.lines.map(({ text }) => text),
  };
}

describe('the event list', () => {
  test('says in plain words who stood for election and why', () => {
    const { receive, texts } = createLogger();
    receive(id(1), [step(1, [note({ note: 'electionStarted', term: 3 })])]);
    expect(texts()).toEqual(['Ana heard nothing for 1.9 s and stands for election in term 3']);
  });

  test('says why a vote was refused', () => {
    const { receive, texts } = createLogger();
    const refused = {
      note: 'voteRefused',
      to: id(1),
      term: 3,
      reason: 'already-voted',
      preVote: false,
    } as const;
    receive(id(2), [step(1, [note({ ...refused, votedFor: id(3) })])]);
    expect(texts()).toEqual(['Ben does not vote for Ana: it already voted for Eva in this term']);
  });

  test('logs a pre-vote, the election after it, and the loss of leadership', () => {
    const { receive, texts } = createLogger();
    const received = { type: 'receive', from: id(2), message: plain } as const;
    receive(id(1), [step(1, [note({ note: 'preVoteStarted', term: 3 })])]);
    receive(id(2), [step(1, [note({ note: 'voteGranted', to: id(1), term: 3, preVote: true })])]);
    const started = [note({ note: 'electionStarted', term: 3 })];
    receive(id(1), [{ ...step(2, started), cause: received }]);
    const lost = { note: 'steppedDown', from: 'leader', term: 3, reason: 'quorum-lost' } as const;
    receive(id(1), [step(3, [note(lost)])]);
    expect(texts()).toEqual([
      'Ana heard nothing for 1.9 s and asks who would vote for it in term 3',
      'Ana stands for election in term 3',
      'Ana no longer leads: it no longer hears a majority',
    ]);
  });

  test('logs each commit once', () => {
    const { receive, texts } = createLogger();
    receive(id(1), [step(1, [apply(1)])]);
    receive(id(2), [step(1, [apply(1)])]);
    expect(texts()).toEqual(['Committed at 1: put x = 1']);
  });

  test('counts many commits in one line, which it keeps updating', () => {
    const { receive, texts } = createLogger();
    receive(id(1), [step(1, [1, 2, 3, 4, 5].map(apply))]);
    receive(id(1), [step(2, [6, 7].map(apply))]);
    expect(texts()).toEqual(['7 entries are committed, up to 7']);
  });

  test('counts commits by index if a busy replica shows only some of its steps', () => {
    const { eventLog, receive, texts } = createLogger();
    receive(id(1), [step(40, [apply(90)])], 96);
    receive(id(2), [], 90);
    expect(texts()).toEqual(['96 entries are committed, up to 96']);
    expect(eventLog.lines).toHaveLength(1);
  });

  test('uses the singular for one commit', () => {
    const { receive, texts } = createLogger();
    receive(id(1), [], 1);
    expect(texts()).toEqual(['1 entry is committed, up to 1']);
  });

  test('waits for the vote that decided an election', () => {
    const { addCut, texts } = createLogger();
    const order = new CausalOrderBuffer(id(3), 1_000);
    const receive = (from: ReplicaId, over: Partial<TraceBatch<unknown>>): void => {
      order.receive({ type: 'steps', from, batch: traceBatchOf(over) }, 2_000);
      addCut(order.next(2_000));
    };
    const led = step(9, [note({ note: 'becameLeader', term: 3, votes: [id(1), id(2)] })]);
    receive(id(1), { events: [led], lamport: 9, heard: { [id(2)]: [1, 7] } });
    expect(texts()).toEqual([]);
    const voted = note({ note: 'voteGranted', to: id(1), term: 3, preVote: false });
    // The clock of its machine is an hour ahead.
    const ahead = { at: 3_600_000 };
    receive(id(2), { events: [step(7, [voted], ahead)], lamport: 7, ...ahead });
    expect(texts()).toEqual([
      'Ben votes for Ana in term 3',
      'Ana leads term 3, elected by Ana and Ben',
    ]);
  });

  test('logs once that a lost write came back because its client asked again', () => {
    const { receive, texts } = createLogger();
    const again = note({ note: 'askedAgain', index: 7, before: 5 });
    receive(id(1), [step(1, [again])]);
    receive(id(2), [step(1, [again])]);
    expect(texts()).toEqual([
      'Entry 7 repeats the write lost as entry 5: its client still waited for an answer',
    ]);
  });

  test('stays bounded', () => {
    const { eventLog } = createLogger();
    for (let i = 0; i < 3_000; i++) eventLog.add(String(i), 'plain', []);
    expect(eventLog.lines).toHaveLength(2_000);
    expect(eventLog.lines.at(-1)?.text).toBe('2999');
  });

  test('logs the cut links of a person in one line', () => {
    const { teller: logger, texts } = createLogger();
    const fault = { delayMs: 0, jitterMs: 0, loss: 0, duplicate: 0, reorder: 0 };
    const cut = [id(2), id(3)].map((peer) => ({ ...fault, peer, cut: 'both' as const }));
    const whole = { condition: 'running', lag: null, settings: noReplicaSettings } as const;
    const cutOff = { ...whole, settings: { ...noReplicaSettings, faults: cut } };
    logger.seat(id(1), whole, cutOff, 1);
    logger.seat(id(1), cutOff, whole, 2);
    expect(texts()).toEqual([
      'Ana cuts the link to Ben and Eva',
      'Ana heals the link to Ben and Eva',
    ]);
  });

  test('logs a delay of all links once, although the links are reported one by one', () => {
    const { teller: logger, texts } = createLogger();
    const fault = { cut: null, delayMs: 500, jitterMs: 0, loss: 0, duplicate: 0, reorder: 0 };
    const slow = (...peers: number[]) => {
      const faults = peers.map((peer) => ({ ...fault, peer: id(peer) }));
      return {
        condition: 'running',
        lag: null,
        settings: { ...noReplicaSettings, faults },
      } as const;
    };
    logger.seat(id(1), slow(), slow(2), 1);
    logger.seat(id(1), slow(2), slow(2, 3), 20);
    expect(texts()).toEqual(['Ana changes the delay or loss of its links']);
    logger.seat(id(1), slow(2, 3), slow(), 5_000);
    expect(texts()).toHaveLength(2);
  });
});

describe('the picture of a seat', () => {
  test('ignores traces from before a restart', () => {
    const tracker = new SeatTracker();
    tracker.applySteps(traceBatchOf({ incarnation: 2 }), ['election'], 100);
    expect(tracker.applySteps(traceBatchOf(), ['election'], 200)).toBe(false);
    expect(tracker.state.heardAt).toBe(100);
  });

  test('remembers what a replica held after a silence, but not after a restart', () => {
    const tracker = new SeatTracker();
    const heard = (at: number, incarnation: number): void => {
      tracker.applySteps(traceBatchOf({ at, incarnation }), ['election'], at);
    };
    heard(1_000, 1);
    heard(2_000, 1);
    expect(tracker.state.silence).toBeNull();
    heard(12_000, 1);
    expect(tracker.state.silence).toMatchObject({ from: 2_000, to: 12_000 });
    heard(30_000, 2);
    expect(tracker.state.silence).toMatchObject({ from: 2_000, to: 12_000 });
  });

  test('a silence lasts until a batch arrives, also if the batch has waited for its link', () => {
    const tracker = new SeatTracker();
    tracker.applySteps(traceBatchOf({ at: 1_000 }), ['election'], 1_010);
    tracker.applySteps(traceBatchOf({ at: 4_000 }), ['election'], 4_800);
    expect(tracker.state.silence).toMatchObject({ from: 1_000, to: 4_800 });
  });

  test('batches that are all equally late leave no silence', () => {
    const tracker = new SeatTracker();
    for (const at of [1_000, 2_000])
      tracker.applySteps(traceBatchOf({ at }), ['election'], at + 3_000);
    expect(tracker.state.silence).toBeNull();
  });

  test('counts missing events as gaps', () => {
    const tracker = new SeatTracker();
    const events = [1, 2, 6].map((number) => step(number, []));
    tracker.applySteps(traceBatchOf({ events }), ['election'], 100);
    expect(tracker.state.gaps).toBe(3);
  });

  test('starts the arc when the timer was set', () => {
    const tracker = new SeatTracker();
    const set = step(1, [{ type: 'setTimer', timer: 'election', ticks: 500 }], { at: 900 });
    tracker.applySteps(traceBatchOf({ events: [set] }), ['election'], 1_000);
    expect(tracker.state.timer).toEqual({ setAt: 900, ticks: 500 });
  });

  test('does not take declared faults for a sign of life', () => {
    const tracker = new SeatTracker();
    tracker.applyFaults([]);
    expect(tracker.state.heardAt).toBeNull();
  });
});

describe('events about lies', () => {
  const describeEvents = (
    ...sessionEvents: readonly Parameters<EventLogger['forensics']>[0][]
  ): string[] => {
    const eventLog = new EventLog();
    const eventLogger = new EventLogger(eventLog, name);
    for (const one of sessionEvents) eventLogger.forensics(one);
    return eventLog.lines.map(({ text }) => text);
  };
  const declared = (before: FaultDeclaration, declaration: FaultDeclaration) =>
    describeEvents({ type: 'declared', from: id(2), before, declaration })[0];

  test('a declaration is logged as the person’s own statement', () => {
    expect(declared(lies(), lies('PB1', 'PB5', 'PB1'))).toBe(
      "Ben's replica declares: it lies (PB1, PB5)",
    );
    expect(declared(lies(), { ...lies('G9'), lostDisk: true })).toBe(
      "Ben's replica declares: it lost its disk, runs twice with one key and lies (G9)",
    );
    expect(declared(lies('PB1'), lies())).toBe("Ben's replica says it is honest again");
  });

  test('a conviction is logged with the claim that the evidence proves', () => {
    const part = { body: { kind: 'COMMIT' }, signer: id(2), signature: '' };
    const evidence = { kind: 'E2', cluster: '', epoch: 1, accused: id(2), parts: [part] };
    expect(
      describeEvents({ type: 'convicted', evidence: { ...evidence, claim: 'signed twice' } }),
    ).toEqual(['Ben is convicted (E2): signed twice']);
  });

  test('[V1] a claim without votes is logged as unproved, and accuses nobody', () => {
    expect(describeEvents({ type: 'doubt', replica: id(2), slot: 5 })).toEqual([
      'Ben claims a different decision for slot 5 than yours. No votes prove it',
    ]);
  });

  test('[V2] a fork is logged with the names in the evidence, or says that it cannot tell', () => {
    const evidence = [1, 2].map((n) => {
      return { kind: 'E2', cluster: '', epoch: 1, accused: id(n), parts: [], claim: '' };
    });
    const sides = [
      { replica: id(1), votes: [] },
      { replica: id(2), votes: [] },
    ] as const;
    const fork = { what: 'slot 3', sides };
    const verdict = { evidence, explanation: '' };
    expect(
      describeEvents(
        { type: 'forked', fork: { ...fork, verdict: { ...verdict, verdict: 'liars' } } },
        { type: 'forked', fork: { ...fork, verdict: { ...verdict, verdict: 'cannot tell' } } },
      ),
    ).toEqual([
      'Fork: slot 3 is decided twice; the evidence names Ana and Ben',
      'Fork: slot 3 is decided twice; the evidence cannot tell who lied',
    ]);
  });
});
