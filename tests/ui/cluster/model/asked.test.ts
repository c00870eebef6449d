/** The outcome of a request to a leader, as its sender reads it. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { RaftNote } from '#protocols/raft/events.ts';
import type { ShownEvent } from '#runtime/host/trace-wire.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { RequestLines } from '#ui/cluster/model/story/asked.ts';
import { entryOf, idOf, summaryOf } from './fixtures.ts';
import { batchOf, cutOf } from './cuts.ts';

const ana = idOf(0);
const ben = idOf(1);
const eva = idOf(2);
const zoe = idOf(3);
const yan = idOf(4);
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
let asked: RequestLines;
beforeEach(() => {
  asked = new RequestLines(
    (id) => id === ana,
    (id) => names.get(id) ?? '?',
  );
});

/** `from` takes one or several steps with notes. Returns what Ana reads then. */
function hear(
  from: MemberId,
  notes: readonly RaftNote[] | readonly (readonly RaftNote[])[],
  { operation, ...over }: Partial<ReplicaSummary> & { operation?: OperatorRequest } = {},
): string {
  const cause = operation ? { type: 'operate', operation } : { type: 'wake', elapsedTicks: 0 };
  const events = (notes.some(Array.isArray) ? notes : [notes]).map((noted, i) => ({
    number: i,
    at: 0,
    lamport: i,
    clock: [],
    cause: cause as ShownEvent<unknown>['cause'],
    effects: (noted as readonly RaftNote[]).map((note) => ({ type: 'note', note }) as const),
    elided: 0,
  }));
  asked.addCut(cutOf(from, batchOf({ events, summary: summaryOf(over) })), raft);
  return asked.text;
}

describe('a newcomer', () => {
  test('learns first, then votes; later requests of others change nothing here', () => {
    expect(hear(ben, [learns], { operation: admitZoe })).toBe('');
    expect(hear(ana, [learns], { operation: admitZoe })).toBe(
      'A first sends the log to Z, who cannot vote yet',
    );
    hear(ana, [committed([], [zoe])]);
    // A summary shows only the end of its batch. The notes say more.
    const caughtUp: RaftNote = { note: 'learnerCaughtUp', learner: zoe, rounds: 1 };
    const end = { configuration: { voters: admitZoe.voters, votersOld: [], learners: [] } };
    const done = hear(ana, [[caughtUp], [committed([zoe])]], end);
    expect(done).toBe('The membership change is committed at 5. Z can vote now');
    expect(hear(ben, [committed([yan])])).toBe(done);
  });

  test('is still admitted by the next leader, or given up with a reason', () => {
    hear(ana, [learns], { operation: admitZoe });
    expect(hear(ben, [leads, learns])).toBe('B first sends the log to Z, who cannot vote yet');
    const why = 'B gives up the change of voters: Z does not answer';
    const abandoned = { note: 'changeAbandoned', newcomer: zoe, reason: 'no-answer' } as const;
    expect(hear(ben, [abandoned])).toBe(why);
    expect(hear(ben, [committed([])])).toBe(why);
  });

  test('needs a new request if the next leader does not know of the change', () => {
    hear(ana, [learns], { operation: admitZoe });
    const lost = { note: 'changeOverwritten', index: 4 } as const;
    // An earlier change, by another leader.
    expect(hear(eva, [lost])).toBe('A first sends the log to Z, who cannot vote yet');
    expect(hear(ana, [lost])).toBe(
      'A gives up the change of voters: the next leader does not have entry 4',
    );
  });

  test('votes by this tab’s log, if this tab’s replica was cut off and missed the note', () => {
    hear(ana, [learns], { operation: admitZoe });
    const configuration = { voters: [ana, ben, eva, zoe], votersOld: [], learners: [] };
    const log = [{ ...entryOf(4, 1), kind: 'config' }] as const;
    // In force in its own log, which the next leader may overwrite.
    const before = hear(ana, [], { configuration, log, commitIndex: 3 });
    expect(before).toBe('A first sends the log to Z, who cannot vote yet');
    expect(hear(ana, [], { configuration, log, commitIndex: 4 })).toBe('A, B, E and Z vote now');
  });

  test('is reported to a person who asked again meanwhile', () => {
    hear(ana, [learns], { operation: admitZoe });
    const refused = { operation: 'changeMembership', reason: 'change-under-way' } as const;
    expect(hear(ana, [{ note: 'operationRefused', ...refused }], { operation: admitZoe })).toBe(
      'A cannot change who votes: another change is in progress',
    );
    expect(hear(ana, [committed([zoe])])).toContain('Z can vote now');
  });
});

describe('a transfer', () => {
  const operation: OperatorRequest = { type: 'transferLeadership', to: ben };
  const started: RaftNote = { note: 'transferStarted', to: ben, term: 1 };

  test('is over when there is a new leader', () => {
    expect(hear(ana, [started], { operation })).toBe('A transfers leadership to B');
    // A change that was under way.
    expect(hear(ana, [committed([])])).toBe('A transfers leadership to B');
    expect(hear(ben, [leads])).toBe('B leads term 2, elected by B and E');
  });

  test('that fails says why', () => {
    hear(ana, [started], { operation });
    const aborted = { note: 'transferAborted', to: ben, term: 1, reason: 'stepped-down' } as const;
    expect(hear(ana, [aborted])).toBe('A does not transfer leadership to B: it stepped down first');
  });
});
