/** The fuzzer's oracle finds faults that are planted in the product, and raises no false alarm. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { pbftOutline } from '#protocols/pbft/outline.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { KeyValueStore } from '#protocols/shared/contract/service/state-machine.ts';
import type { GroupClusterReport, GroupReplicaReport } from '#runtime/hall/group-messages.ts';
import { GroupReporter } from '#runtime/groups/reporter.ts';
import { hallWriteLimits } from '#runtime/hall/write-queue.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { ClusterStarter } from '#ui/panels/facilitator/cluster-starter.ts';
import { present } from '../setup/present.ts';
import { bySuiteSize } from '../setup/suite-size.ts';
import { campaignReportOf } from './fuzzer/campaign.ts';
import { BoardCheck } from './fuzzer/groups/board-check.ts';
import { FuzzOracle } from './fuzzer/oracle.ts';
import { parseFuzzPlan } from './fuzzer/plan.ts';
import { playFuzzPlan } from './fuzzer/play-plan.ts';
import { WriteLedger } from './fuzzer/write-ledger.ts';
import { Person } from './person.ts';
import { performAction } from './stories/helpers/actions.ts';
import { splitIntoGroups } from './stories/helpers/groups.ts';
import { inLobby, inRoom, plainDevices } from './stories/helpers/story.ts';

afterEach(() => vi.restoreAllMocks());

const play = (plan: string) => playFuzzPlan(parseFuzzPlan(plan));
const afterWrite = (acts: string) => play(`1 raft wifi; Ana, Ben; write 1 0 3000, ${acts}`);
const lesson = 'start a lesson 0 0 1000';

/** Every store acknowledges the first write, and keeps `value` for it; with `null`, nothing. */
function storeFirstWriteAs(value: string | null): void {
  const { apply } = KeyValueStore.prototype;
  vi.spyOn(KeyValueStore.prototype, 'apply').mockImplementation(function (
    this: KeyValueStore,
    command,
    ...rest
  ) {
    const result = apply.call(this, command, ...rest);
    if (command.op === 'put' && command.key === 'k1') this.overwrite({ key: 'k1', value });
    return result;
  });
}

describe.each([lesson, 'empty epoch 0 0 1000'])('before “%s”', (act) => {
  test('a lost write is found', async () => {
    storeFirstWriteAs(null);
    expect((await afterWrite(act)).failure?.message).toMatch(/^lost write: .* lacks k1$/);
  });

  test('a changed value is found, although all replicas agree on it', async () => {
    storeFirstWriteAs('v2');
    expect((await afterWrite(act)).failure?.message).toMatch(/^changed value: .* k1 = v2, not v1$/);
  });
});

test('a write that a new epoch does not carry is found before a lesson', async () => {
  vi.spyOn(KeyValueStore.prototype, 'restore').mockImplementation(() => undefined);
  expect((await afterWrite(`new epoch 0 0 3000, ${lesson}`)).failure?.kind).toBe('lost write');
});

test('what only the end of a run shows is found before a lesson, and the plan ends there', async () => {
  const { query } = Service.prototype;
  vi.spyOn(Service.prototype, 'query').mockImplementation(function (this: Service, key) {
    // The empty epoch after the lesson has no k1, and answers well.
    return this.store.read('k1') === null ? query.call(this, key) : { ok: true, value: null };
  });
  const { failure, plan } = await afterWrite(lesson);
  expect(failure?.kind).toBe('stale read');
  expect(plan.steps.map(({ act }) => act)).toEqual(['write']);
});

test('a stale read is found although a reload has lost a part of the history', async () => {
  vi.spyOn(Service.prototype, 'query').mockReturnValue({ ok: true, value: null });
  const { failure } = await afterWrite('reload 1 0 3000');
  expect(failure?.message).toMatch(/^stale read: .* lacks k\d$/);
});

test('the verdict on linearizability is read', async () => {
  vi.spyOn(Service.prototype, 'query').mockReturnValue({ ok: true, value: null });
  vi.spyOn(WriteLedger.prototype, 'checkReads').mockImplementation(() => undefined);
  expect((await afterWrite('')).failure?.kind).toBe('not linearizable');
});

test.each([
  ['false conviction', { liar: 'convicted' }],
  ['fork', { fork: {} }],
])('a lesson does not excuse a %s that a screen has shown before it', (kind, mark) =>
  inRoom(async (room, [ana]) => {
    const view = present(ana.view);
    const seats = view.seats.map((seat) => ({ ...seat, ...mark }) as SeatView);
    present(ana.screen).view = { ...view, seats };
    expect(() => new FuzzOracle(room).noteLesson()).toThrow(`${kind}: Ana sees`);
  }),
);

test.each([
  ['after the faults', 'Ana, Ben; write 1 0 500', 'the cores say otherwise'],
  [
    'beside a crash',
    'Ana, Ben, Cleo; crash 1 0 500, read the headlines 0 0 0',
    'the cores say otherwise',
  ],
  ['beside a cut', 'Ana, Ben, Cleo; cut 1 0 500, read the headlines 0 0 0', 'no write commits'],
])('a dock that always says “goes on” is found %s', async (_, plan, truth) => {
  const line = { before: 'Without you,', main: 'the cluster goes on.', tone: 'plain' } as const;
  vi.spyOn(Person.prototype, 'view', 'get').mockImplementation(function (this: Person) {
    const { view } = this.tab;
    return view?.replica?.line.before ? { ...view, replica: { ...view.replica, line } } : view;
  });
  const { failure } = await play(`1 raft wifi; ${plan}`);
  expect(failure?.message).toMatch(new RegExp(`^forecast: .*${truth}$`));
});

test('a lie that waits for the next view, and says that it waits for a message, is found', async () => {
  const plan = '1 pbft wifi -complaints; Ana, Ben, Cleo, Dan; cut 3 0 500, write 3 0 8000';
  expect((await play(plan)).failure).toBeNull();
  vi.spyOn(pbftOutline, 'neverRejoinsView', 'get').mockReturnValue(undefined as never);
  expect((await play(plan)).failure?.message).toMatch(/^first lie: .* waits for the next message$/);
});

test('without a planted fault the same room passes, and the report counts it as excused', async () => {
  const run = await afterWrite(lesson);
  expect(run).toMatchObject({ failure: null, recovered: { verdict: 'ok' } });
  const outcome = {
    ...run,
    seed: 1,
    protocol: 'raft',
    venue: 'ideal',
    keys: null,
    acts: [],
    failure: null,
  };
  const report = campaignReportOf([outcome, { ...outcome, excusedBy: null }]).lines.join('\n');
  expect(report).toMatch(/^1 of 2 runs were excused .*: 1 after a lesson, 0 after too many lies/m);
  expect(report).toContain(': 1 linearizable, 0 undecided');
});

test('a screen that has just woken may take more than a second to draw an order', async () => {
  // With the last pause, the oracle looks just after a second.
  const acts = 'crash 1 0 1000, write 0 0 50, sleep 0 0 1000, new epoch 0 0 1010';
  const { failure, plan } = await play(`1 raft wifi; Ana, Ben; ${acts}`);
  expect([failure, plan.steps.length]).toEqual([null, 4]);
});

test('a replica that is cut off owes no later write, although HotStuff counts empty blocks', async () => {
  const acts = 'write 0 0 1000, write 0 0 1000, cut 3 0 1000, write 0 0 12000';
  const { failure, plan } = await play(`1 hotstuff wifi; Ana, Ben, Cleo, Dan; ${acts}`);
  expect([failure, plan.steps.length]).toEqual([null, 4]);
});

test('a guest of the hall gets the answer of a slow cluster after “unknown”', async () => {
  const acts = 'hall 0 857 3000, clear the site data 1 467 1000';
  const { failure, recovered } = await play(
    `1 hotstuff lecture writing; Ana, Ben, Cleo, Dan, Eva; ${acts}`,
  );
  expect(failure).toBeNull();
  expect(present(recovered).tookMs).toBeGreaterThan(hallWriteLimits.timeoutMs);
});

test('a lie that is told before its reopened page has news of the others does not wait', async () => {
  const acts = 'close 2 0 8000, lie from the menu 2 0 0, read the screens 0 0 0';
  const { failure } = await play(`1 pbft wifi writing demo; Ana, Ben, Cleo, Dan; ${acts}`);
  expect(failure).toBeNull();
});

test('the offer of PBFT orders nothing in a room that runs it', async () => {
  const offer = vi.spyOn(ClusterStarter.prototype, 'repeatLieUnder');
  const { failure } = await play('1 pbft wifi; Ana, Ben, Cleo, Dan; change the cluster 0 609 3000');
  expect(offer).toHaveBeenCalledOnce();
  expect(failure).toBeNull();
});

describe('the board of a group whose person has crashed the replica', () => {
  type Fault = (cluster: GroupClusterReport) => GroupClusterReport;
  const inReplicas =
    (change: Partial<GroupReplicaReport>): Fault =>
    (cluster) => ({ ...cluster, replicas: cluster.replicas.map((one) => ({ ...one, ...change })) });
  const faults: readonly (readonly [string, Fault, RegExp])[] = [
    ['a false conviction', (cluster) => ({ ...cluster, convicted: [0] }), /shows Ben convicted$/],
    ['a false fork', (cluster) => ({ ...cluster, harm: 'forked' }), /no two cores differ$/],
    ['a hidden crash', inReplicas({ condition: 'running' }), /its seats are Ben crashed/],
    ['a missing leader', inReplicas({ leader: null }), /seat \d leads$/],
    ['a false standstill', inReplicas({ commits: false }), /a write commits$/],
  ];

  test.each(bySuiteSize({ quick: faults.slice(0, 1), full: faults }))(
    '%s is found',
    (_, fault, message) =>
      inLobby(
        async (room, [, ben]) => {
          const oracle = new FuzzOracle(room);
          room.onPoll = () => oracle.look();
          await splitIntoGroups(room, 'pbft', [1]);
          performAction(ben, { type: 'crash' });
          await new BoardCheck(room, oracle).runWithFaults();
          const { report } = GroupReporter.prototype;
          vi.spyOn(GroupReporter.prototype, 'report').mockImplementation(function (
            this: GroupReporter,
            player,
          ) {
            const { code, cluster } = report.call(this, player);
            return { code, cluster: cluster && fault(cluster) };
          });
          await expect(new BoardCheck(room, oracle).runWithFaults()).rejects.toThrow(message);
        },
        { people: plainDevices(2) },
      ),
  );
});
