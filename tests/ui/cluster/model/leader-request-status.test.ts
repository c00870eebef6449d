/** The outcome of a request to a leader, as its sender reads it. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { RaftNote } from '#protocols/raft/events.ts';
import type { WireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { LeaderRequestStatus } from '#ui/cluster/model/events/leader-request-status.ts';
import { logEntryFixture, testMemberId, summaryFixture } from './fixtures.ts';
import { traceBatchOf, singleBatchCut } from './trace-fixtures.ts';

const ana = testMemberId(0);
const ben = testMemberId(1);
const eva = testMemberId(2);
const zoe = testMemberId(3);
const yan = testMemberId(4);
const names = new Map([ana, ben, eva, zoe, yan].map((id, i) => [id, 'ABEZY'.charAt(i)]));
const admitZoe = {
  type: 'changeMembership',
  voters: [ana, ben, eva, zoe],
  learners: [],
} as const;
const learns: RaftNote = { note: 'learnersAdded', learners: [zoe] };
const committed = (promoted: MemberId[], learners: MemberId[] = []): RaftNote => {
  return { note: 'membershipChanged', index: 5, promoted, removed: [], learners };
};
const leads: RaftNote = { note: 'becameLeader', term: 2, votes: [ben, eva] };

const raft = protocolNamed('raft');

/** The screen of Ana. */
let requestStatus: LeaderRequestStatus;
beforeEach(() => {
  requestStatus = new LeaderRequestStatus(
    (id) => id === ana,
    (id) => names.get(id) ?? '?',
  );
});

/** `from` takes one or several steps with notes. Returns what Ana reads then. */
function receive(
  from: MemberId,
  notes: readonly RaftNote[] | readonly (readonly RaftNote[])[],
  { operation, ...over }: Partial<ReplicaSummary> & { operation?: OperatorRequest } = {},
): string {
  const cause = operation ? { type: 'operate', operation } : { type: 'wake', elapsedTicks: 0 };
  const events = (notes.some(Array.isArray) ? notes : [notes]).map((noted, i) => ({
    number: i,
    at: 0,
    lamport: i,
    cause: cause as WireTraceEvent<unknown>['cause'],
    effects: (noted as readonly RaftNote[]).map((note) => ({ type: 'note', note }) as const),
    elided: 0,
  }));
  requestStatus.addCut(
    singleBatchCut(from, traceBatchOf({ events, summary: summaryFixture(over) })),
    raft,
  );
  return requestStatus.text;
}

describe('a newcomer', () => {
  test('learns first, then votes; later requests of others change nothing here', () => {
    expect(receive(ben, [learns], { operation: admitZoe })).toBe('');
    expect(receive(ana, [learns], { operation: admitZoe })).toBe(
      'A first sends the log to Z, who cannot vote yet',
    );
    receive(ana, [committed([], [zoe])]);
    // A summary shows only the end of its batch. The notes say more.
    const caughtUp: RaftNote = { note: 'learnerCaughtUp', learner: zoe, rounds: 1 };
    const end = { configuration: { voters: admitZoe.voters, votersOld: [], learners: [] } };
    const done = receive(ana, [[caughtUp], [committed([zoe])]], end);
    expect(done).toBe('The membership change is committed at 5. Z can vote now');
    expect(receive(ben, [committed([yan])])).toBe(done);
  });

  test('is still admitted by the next leader, or given up with a reason', () => {
    receive(ana, [learns], { operation: admitZoe });
    expect(receive(ben, [leads, learns])).toBe('B first sends the log to Z, who cannot vote yet');
    const why = 'B gives up the change of voters: Z does not answer';
    const abandoned = { note: 'changeAbandoned', newcomer: zoe, reason: 'no-answer' } as const;
    expect(receive(ben, [abandoned])).toBe(why);
    expect(receive(ben, [committed([])])).toBe(why);
  });

  test('needs a new request if the next leader does not know of the change', () => {
    receive(ana, [learns], { operation: admitZoe });
    const lost = { note: 'changeOverwritten', index: 4 } as const;
    // An earlier change, by another leader.
    expect(receive(eva, [lost])).toBe('A first sends the log to Z, who cannot vote yet');
    expect(receive(ana, [lost])).toBe(
      'A gives up the change of voters: the next leader does not have entry 4',
    );
  });

  test('votes by this tab’s log, if this tab’s replica was cut off and missed the note', () => {
    receive(ana, [learns], { operation: admitZoe });
    const configuration = { voters: [ana, ben, eva, zoe], votersOld: [], learners: [] };
    const log = [{ ...logEntryFixture(4, 1), kind: 'config' }] as const;
    // In force in its own log, which the next leader may overwrite.
    const before = receive(ana, [], { configuration, log, commitIndex: 3 });
    expect(before).toBe('A first sends the log to Z, who cannot vote yet');
    expect(receive(ana, [], { configuration, log, commitIndex: 4 })).toBe('A, B, E and Z vote now');
  });

  test('is reported to a person who asked again meanwhile', () => {
    receive(ana, [learns], { operation: admitZoe });
    const refused = { operation: 'changeMembership', reason: 'change-under-way' } as const;
    expect(receive(ana, [{ note: 'operationRefused', ...refused }], { operation: admitZoe })).toBe(
      'A cannot change who votes: another change is in progress',
    );
    expect(receive(ana, [committed([zoe])])).toContain('Z can vote now');
  });
});

describe('a transfer', () => {
  const operation: OperatorRequest = { type: 'transferLeadership', to: ben };
  const started: RaftNote = { note: 'transferStarted', to: ben, term: 1 };

  test('is over when there is a new leader', () => {
    expect(receive(ana, [started], { operation })).toBe('A transfers leadership to B');
    // A change that was under way.
    expect(receive(ana, [committed([])])).toBe('A transfers leadership to B');
    expect(receive(ben, [leads])).toBe('B leads term 2, elected by B and E');
  });

  test('that fails says why', () => {
    receive(ana, [started], { operation });
    const aborted = { note: 'transferAborted', to: ben, term: 1, reason: 'stepped-down' } as const;
    expect(receive(ana, [aborted])).toBe(
      'A does not transfer leadership to B: it stepped down first',
    );
  });
});
