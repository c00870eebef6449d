import { describe, expect, test } from 'vitest';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import { emptyPeopleDirectory } from '#ui/cluster/model/people-context.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { LostWritesFinder } from '#ui/cluster/protocols/protocol-ui.ts';
import type { HistoryMoment } from '#ui/cluster/time/stage-history.ts';
import { writeLineOf } from '#ui/panels/controls/commands/write-line.ts';
import type { ControlsView } from '#ui/panels/controls/controls-view.ts';
import { dockLineText } from '#ui/panels/controls/dock-line.ts';
import {
  linkFaultFixture,
  seatFixture,
  summaryFixture,
  testMemberId,
} from '../../cluster/model/fixtures.ts';

const sent: CommandHistoryEntry = {
  id: 1,
  moment: 10,
  text: 'put drink = tea',
  state: 'waiting',
  outcome: '',
  served: '',
  latencyMs: null,
  index: null,
};

/** Ana's screen of three replicas. Ben leads. */
const cluster = (summary: Partial<ReplicaSummary> = {}, over: Partial<SeatView> = {}) =>
  [0, 1, 2].map((n) => {
    const role = n === 1 ? 'leader' : 'follower';
    return seatFixture(n, {
      mine: n === 0,
      summary: summaryFixture({ role, ...summary }),
      ...over,
    });
  });

interface Situation {
  readonly commands?: readonly CommandHistoryEntry[];
  readonly seats?: readonly SeatView[];
  /** When the command was sent. */
  readonly before?: readonly SeatView[];
  readonly writing?: ControlsView['header']['writing'];
  readonly findLostWrites?: LostWritesFinder;
}

function line(situation: Situation): string {
  const { commands = [sent], seats = cluster(), before = cluster(), writing = 'off' } = situation;
  const header: ControlsView['header'] = {
    epoch: 1,
    protocol: 'raft',
    switches: [],
    readModes: ['log'],
    voters: 3,
    unseatedBecause: '',
    profile: 'wifi',
    lies: true,
    writing,
    writingBlocker: null,
  };
  const context = {
    run: { moments: [{ at: 0, picture: { seats: before } } as HistoryMoment] },
    people: emptyPeopleDirectory,
    findLostWrites: situation.findLostWrites ?? null,
  };
  return dockLineText(writeLineOf({ header, seats, commands }, context));
}

test('without a command of its own, a tab says whether the room writes', () => {
  expect(line({ commands: [], writing: 'on' })).toContain('by itself');
  expect(line({ commands: [], writing: 'resting' })).toContain('rests');
  expect(line({ commands: [], writing: 'off' })).toContain('Press a word');
});

test('a command waits, with the reason that the screen sees', () => {
  expect(line({})).toBe('Your drink = tea waits.');
  expect(line({ seats: cluster({ role: 'follower' }) })).toContain('waits: there is no leader.');
  expect(line({ seats: cluster({}, { condition: 'frozen' }) })).toContain('the room is frozen');
  const faults = [1, 2].map((peer) => linkFaultFixture(peer, { cut: 'both' }));
  const seats = cluster().map((seat) => (seat.mine ? { ...seat, faults } : seat));
  expect(line({ seats })).toContain('waits: you are cut off.');
});

describe('committed, and not acknowledged', () => {
  const command = { op: 'put', key: 'drink', value: 'tea' } as const;
  const entry = { index: 1, term: 1, kind: 'command', batch: { command } } as const;
  const writtenBy = (writer: number, commitIndex = 1) =>
    cluster({ lastIndex: 1, commitIndex, log: [{ ...entry, writer: testMemberId(writer) }] });

  test('is said once the replicas have committed the command', () => {
    expect(line({ seats: writtenBy(0, 0) })).toContain('waits');
    expect(line({ seats: writtenBy(0) })).toContain('is committed. It is not acknowledged yet.');
  });

  test('is not said of an equal command of another person, or of an earlier one', () => {
    expect(line({ seats: writtenBy(1) })).toContain('waits');
    expect(line({ seats: writtenBy(0), before: writtenBy(0) })).toContain('waits');
    expect(line({ seats: writtenBy(0), commands: [sent, { ...sent, id: 2 }] })).toContain('waits');
  });
});

test.each<[Partial<CommandHistoryEntry>, string]>([
  [{ state: 'done' }, 'Your drink = tea is acknowledged.'],
  [{ state: 'done', text: 'get x', outcome: '= tea' }, 'Your get x is acknowledged: tea'],
  [
    { state: 'refused', outcome: 'refused: it is full' },
    'Your drink = tea is refused: it is full.',
  ],
  [{ state: 'refused', outcome: 'unknown: read it' }, 'Your drink = tea is unknown: read it.'],
])('an answer %j', (answer, expected) => {
  expect(line({ commands: [{ ...sent, ...answer }] })).toBe(expected);
});

test('a lost write replaces its answer, unless the room wrote it', () => {
  const seats = cluster();
  const losing =
    (value: string): LostWritesFinder =>
    (some) =>
      some === seats
        ? [{ text: 'Lost.', isMine: true, key: 'drink', value, id: '1', winner: '' }]
        : [];
  const commands = [{ ...sent, state: 'done' } as const];
  expect(line({ seats, commands, findLostWrites: losing('tea') })).toBe('Lost.');
  expect(line({ seats, commands, findLostWrites: losing('milk') })).toContain('is acknowledged');
});
