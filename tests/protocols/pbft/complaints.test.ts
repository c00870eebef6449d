/** The switch `complaints`. A bench is replica 1 of four, so two complaints make it leave its view. */
import { describe, expect, test } from 'vitest';
import type { Complaint, PbftMessage } from '#protocols/pbft/messages.ts';
import { present } from '../../setup/present.ts';
import { r } from '../fixtures/ids.ts';
import { batch, messageWith, newView, signed, viewChange } from './statements.ts';
import { statusMessage } from './fixtures.ts';
import { PbftTestBench, sentOfType } from './test-bench.ts';
import { PbftTestCluster } from './test-cluster.ts';
import { emptyViewChanges, receiveViewChanges } from './view-change-fixtures.ts';

const switches = ['complaints'];
const complaint = (by: number, view = 1) => signed<Complaint>(r(by), { kind: 'COMPLAINT', view });

const hear = (bench: PbftTestBench, by: number, view = 1) =>
  bench.receive({ type: 'COMPLAINT', statement: complaint(by, view) }, r(by));

const viewChangeWith = (complaints: ReturnType<typeof complaint>[], view = 1): PbftMessage => ({
  type: 'VIEW-CHANGE',
  statement: viewChange(r(3), view),
  complaints,
});

/** It has waited too long for request 1. */
function complainingBench(): PbftTestBench {
  const bench = new PbftTestBench({ switches });
  bench.request(1);
  expect(sentOfType(bench.timeout('request'), 'COMPLAINT')).toHaveLength(1);
  return bench;
}

describe('[P24] a complaint', () => {
  test('leaves its signer voting, and is repeated although other requests execute', () => {
    const bench = complainingBench();
    expect(sentOfType(bench.decide(1, batch(2)), 'COMMIT')).toHaveLength(1);
    const effects = bench.timeout('request');
    expect(sentOfType(effects, 'COMPLAINT')).toHaveLength(1);
    expect(effects).toContainEqual(expect.objectContaining({ type: 'setTimer', timer: 'request' }));
    expect(bench.state).toMatchObject({ view: 0, isViewActive: true });
  });

  test('[K11] of one liar moves nobody and takes one place, however many it sends', () => {
    const bench = new PbftTestBench({ switches });
    for (const view of [1, 1, 2, 3, 1_000]) hear(bench, 3, view);
    hear(bench, 9, 1_000);
    expect([bench.state.view, bench.state.complaints.size]).toEqual([0, 1]);
  });

  test('counts for nothing without the switch', () => {
    const bench = new PbftTestBench();
    for (const by of [2, 3]) hear(bench, by);
    bench.receive(viewChangeWith([complaint(2), complaint(3)]));
    expect(bench.state.view).toBe(0);
  });

  test('about a late NEW-VIEW lets its signer still enter that view', () => {
    const bench = new PbftTestBench({ switches });
    const viewChanges = emptyViewChanges(2, [2, 0, 3]);
    receiveViewChanges(bench, viewChanges);
    expect(sentOfType(bench.timeout('new view'), 'COMPLAINT')).toMatchObject([
      { statement: { body: { view: 3 } } },
    ]);
    bench.receive(messageWith(newView(2, viewChanges)));
    expect(bench.state).toMatchObject({ view: 2, isViewActive: true, overdueWait: null });
  });
});

describe('[P25] f + 1 complaints', () => {
  test('travel with the VIEW-CHANGE that they cause, also after a restart', () => {
    const bench = complainingBench();
    const shown = [{ complaints: [complaint(1), complaint(2)] }];
    expect(sentOfType(hear(bench, 2), 'VIEW-CHANGE')).toMatchObject(shown);
    const restarted = new PbftTestBench({ switches, disk: bench.disk });
    expect(sentOfType(restarted.receive(statusMessage()), 'VIEW-CHANGE')).toMatchObject(shown);
  });

  test('move a replica that is several views behind, and do so once', () => {
    const bench = new PbftTestBench({ switches });
    const message = viewChangeWith([complaint(2, 6), complaint(3, 6)], 6);
    expect(sentOfType(bench.receive(message), 'VIEW-CHANGE')).toHaveLength(1);
    expect(sentOfType(bench.receive(message), 'VIEW-CHANGE')).toEqual([]);
    expect(bench.state.view).toBe(6);
  });

  test.each([
    ['one signer twice', [complaint(3, 2), complaint(3, 2)]],
    ['a stranger', [complaint(3, 2), complaint(9, 2)]],
    ['one for an earlier view', [complaint(3, 2), complaint(2, 1)]],
  ])('with %s move nobody', (_, complaints) => {
    const bench = new PbftTestBench({ switches });
    bench.receive(viewChangeWith(complaints, 2));
    expect(bench.state.view).toBe(0);
  });

  test('replace a primary although only one replica gets them', () => {
    const cluster = new PbftTestCluster(4, { switches });
    cluster.stop = (_from, to, { type }) => type === 'COMPLAINT' && to !== r(3);
    cluster.crash(0);
    cluster.writeEach(1);
    cluster.run(5_000);
    expect([1, 2, 3].map((i) => cluster.state(i).executed)).toEqual([1, 1, 1]);
  });
});

describe('[P26] a complaint whose request has executed', () => {
  const withdrawal = () => present(sentOfType(complainingBench().decide(1, batch(1)), 'STATUS')[0]);

  test('counts no more for its signer', () => {
    const bench = complainingBench();
    bench.decide(1, batch(1));
    hear(bench, 1);
    hear(bench, 2);
    expect(bench.state.view).toBe(0);
  });

  test('counts no more for the others, even if a liar repeats it', () => {
    const bench = new PbftTestBench({ switches });
    hear(bench, 2);
    bench.receive(withdrawal(), r(2));
    bench.receive({ type: 'COMPLAINT', statement: complaint(2) }, r(3));
    hear(bench, 3);
    expect(bench.state.view).toBe(0);
  });

  test('is asked about, because its withdrawal may be lost; one that stands counts on', () => {
    const bench = new PbftTestBench({ switches });
    hear(bench, 2);
    expect(bench.timeout('status')[0]).toMatchObject({ to: [r(2)], message: { type: 'STATUS' } });
    const [standing] = sentOfType(complainingBench().timeout('status'), 'STATUS');
    bench.receive(present(standing), r(2));
    hear(bench, 3);
    expect(bench.state.view).toBe(1);
  });
});
