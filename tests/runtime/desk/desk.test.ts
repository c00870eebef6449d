import { describe, expect, test } from 'vitest';
import { protocolNames } from '#protocols/registry.ts';
import { clocksStoppedMsMax } from '#runtime/controls/actions.ts';
import { deliveriesMax } from '#runtime/desk/desk.ts';
import { previewEdit } from '#runtime/desk/edit.ts';
import { listLimits } from '#runtime/desk/message-list.ts';
import { receiptLimits } from '#runtime/host/trace/receipts.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import { endDigestOf } from '#runtime/simulator/scripts/end-digest.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { deskCluster, number, pathOf, put, signer, word } from './desk-cluster.ts';

const termsOf = ({ simulation }) => simulation.machines.map((_, i) => simulation.summary(i)?.term);

describe('the list', () => {
  test('does not change the run', async () => {
    const { script, harness, playback } = await deskCluster('hotstuff');
    const closed = playbackOf(script, harness, { checkers: 'off', hasForensics: true });
    closed.simulation.start();
    while (closed.next <= script.until) closed.runNext();
    expect(closed.simulation.machines[0].desk).toBeNull();
    expect(endDigestOf(closed)).toBe(endDigestOf(playback));
  });

  test('gives all heartbeats from one sender one routine row', async () => {
    const cluster = await deskCluster('raft');
    const { routine, recent } = cluster.state(cluster.others[0]);
    const heartbeats = routine.filter(({ kind }) => kind === 'Heartbeat');
    expect(heartbeats).toHaveLength(1);
    expect(heartbeats[0].count).toBeGreaterThan(20);
    expect(recent.map(({ kind }) => kind)).not.toContain('Heartbeat');
  });

  test('keeps a NEW-VIEW, however many votes follow it', async () => {
    const cluster = await deskCluster('pbft');
    cluster.step({ type: 'crash', machine: 0, write: 'lost' });
    for (let i = 0; i < 20; i++) cluster.write(2, `dish ${i}`);
    const kinds = cluster.state(2).recent.map(({ kind }) => kind);
    expect(kinds).toContain('NEW-VIEW');
    expect(kinds.length).toBeLessThanOrEqual(listLimits.recent.rowsMax + listLimits.rare.rowsMax);
  });

  test('keeps the open row while others go', async () => {
    const cluster = await deskCluster('pbft');
    const { id } = cluster.last(0, 'PRE-PREPARE');
    const other = cluster.last(0, 'COMMIT');
    cluster.simulation.machines[0].desk.pin(id);
    for (let i = 0; i < 15; i++) cluster.write(0, `dish ${i}`);
    const { recent } = cluster.state(0);
    expect(recent[0].id).toBe(id);
    cluster.act(0, { type: 'repeat', ids: [other.id] });
    expect(cluster.state(0).problem).toBe('That message is no longer in the list.');
  });
});

describe('holding', () => {
  test('lets heartbeats pass unless they are chosen', async () => {
    const cluster = await deskCluster('raft');
    cluster.stopAt(cluster.leader, 'out', 'AppendEntries');
    expect(cluster.state(cluster.leader).held).toEqual([]);
    cluster.stopAt(cluster.leader, 'out', 'Heartbeat');
    expect(cluster.state(cluster.leader).held[0].kind).toBe('Heartbeat');
  });

  test('stops all clocks until the last desk lets go, and is no lie', async () => {
    const cluster = await deskCluster('raft');
    const { others, simulation } = cluster;
    const terms = termsOf(cluster);
    const kinds = [{ direction: 'in', kind: 'AppendEntries' }];
    for (const machine of others.slice(0, 2)) cluster.act(machine, { type: 'stopAt', kinds });
    cluster.write(cluster.leader, 'soup');
    expect(simulation.desks.holders).toHaveLength(2);
    cluster.act(others[0], { type: 'clear' });
    expect(simulation.desks.holders).toEqual([others[1]]);
    expect(cluster.logs[cluster.leader]).toContain('soup');
    cluster.step({ type: 'crash', machine: others[1], write: 'lost' });
    expect(simulation.desks.holders).toEqual([]);
    expect(termsOf(cluster)).toEqual(terms.with(others[1], undefined));
    expect(simulation.liars.size).toBe(0);
  });

  test('by a second desk does not extend a stop', async () => {
    const cluster = await deskCluster('raft');
    const { leader, others, simulation } = cluster;
    cluster.stopAt(others[0], 'in', 'Heartbeat');
    cluster.run(clocksStoppedMsMax / 2);
    cluster.stopAt(leader, 'out', 'AppendEntries');
    cluster.write(leader, 'soup');
    expect(simulation.desks.holders).toHaveLength(2);
    cluster.run(clocksStoppedMsMax / 2);
    expect(simulation.desks.holders).toEqual([]);
  });

  test('stops the clocks for ten minutes at most', async () => {
    const cluster = await deskCluster('raft');
    const terms = termsOf(cluster);
    cluster.stopAt(cluster.leader, 'out', 'Heartbeat');
    cluster.run(clocksStoppedMsMax - 20_000);
    expect(termsOf(cluster)).toEqual(terms);
    cluster.run(30_000);
    expect(cluster.simulation.desks.holders).toEqual([]);
    expect(termsOf(cluster)[0]).toBeGreaterThan(terms[0]);
  });

  if (isFullSize) {
    test('for ten minutes of writes stays within its bounds, and counts what it loses', async () => {
      const cluster = await deskCluster('pbft');
      const kinds = ['PRE-PREPARE', 'PREPARE', 'COMMIT'].map((kind) => ({ direction: 'in', kind }));
      cluster.step({ type: 'desk', machine: 3, act: { type: 'stopAt', kinds }, keepsClocks: true });
      cluster.step({ type: 'writer', client: 0, pauseTicks: 2_500 }, 600_000);
      const { held, recent, lost } = cluster.state(3);
      expect(held).toHaveLength(3 * listLimits.held.rowsPerSenderMax);
      expect(recent.length).toBeLessThanOrEqual(
        listLimits.recent.rowsMax + listLimits.rare.rowsMax,
      );
      expect(lost).toBeGreaterThan(500);
    });
  }

  test('a dropped message never arrives, and one that is sent to some stays held for the others', async () => {
    const cluster = await deskCluster('pbft');
    const { idOf } = cluster.simulation;
    cluster.stopAt(0, 'out', 'PRE-PREPARE');
    cluster.write(0, 'soup');
    const [{ id }] = cluster.state(0).held;
    cluster.act(0, { type: 'deliver', ids: [id], to: [1] });
    expect(cluster.state(0).held[0].heldFor).toEqual([idOf(2), idOf(3)]);
    cluster.act(0, { type: 'drop', ids: [id] }, 500);
    const slots = [1, 2].map((i) => cluster.last(i, 'PRE-PREPARE', 0).message.statement.body.n);
    expect(slots).toEqual([2, 1]);
    expect(cluster.deeds.map(({ act }) => act)).toEqual(['hold', 'deliver', 'drop']);
  });
});

describe('an edit', () => {
  test('is a lie also without a change, if the message goes to a new receiver', async () => {
    const cluster = await deskCluster('raft');
    const { leader, others, simulation } = cluster;
    const answer = cluster.last(others[0], 'AppendEntriesResponse');
    cluster.send(others[0], answer, [], [], [leader]);
    expect(simulation.liars.size).toBe(0);
    cluster.send(others[0], answer, [], [], [others[1]]);
    expect(simulation.liars.of(simulation.idOf(others[0]))).toMatchObject([{ what: 'X2' }]);
  });

  test('[T6] makes a word a request of the own client, and a screen foresees its digest', async () => {
    const cluster = await deskCluster('hotstuff');
    const { protocol, simulation } = cluster;
    const row = cluster.last(1, 'PROPOSAL');
    const changes = [word('block.batch.0', 'sushi')];
    cluster.send(1, row, changes, [3]);
    const { message } = cluster.state(1).recent.find(({ mark }) => mark === 'edited');
    const self = simulation.idOf(1);
    const editor = { protocol, self, voters: simulation.machines.map((one) => one.self) };
    expect(message.block.batch).toMatchObject([{ command: put('sushi') }]);
    expect(message.block.batch[0].client).toContain(self);
    expect(message.statement.body.block).not.toBe(row.message.statement.body.block);
    expect(previewEdit(row, changes, editor).value.statement.body).toEqual(message.statement.body);
    expect(cluster.receipt(1, 3).refusal).toBeNull();
  });

  test('leaves out several items by their indices in the original', async () => {
    const { protocol, simulation, last } = await deskCluster('hotstuff');
    const row = last(2, 'PROPOSAL');
    const editor = {
      protocol,
      self: simulation.idOf(2),
      voters: simulation.machines.map((one) => one.self),
    };
    const omit = (i) => ({ type: 'omit', path: pathOf(`block.justify.votes.${i}`) });
    const { value } = previewEdit(row, [omit(0), omit(1)], editor);
    expect(value.block.justify.votes).toEqual(row.message.block.justify.votes.slice(2));
  });

  test.each([
    [number('statement.body.missing', 1), 'This message has no number at statement.body.missing.'],
    [number('__proto__.x', 1), 'This message has no number at __proto__.x.'],
    [number('batch.length', 0), 'This message has no number at batch.length.'],
    [word('batch.0.command.value', 'x'), 'This message has no word at batch.0.command.value.'],
    [number('statement.body.n', 0), 'This is no message of PBFT: statement.body.n cannot be 0.'],
  ])('that does not fit sends nothing, and says why: %j', async (change, problem) => {
    const cluster = await deskCluster('pbft');
    cluster.send(0, cluster.last(0, 'PRE-PREPARE'), [change], [1]);
    expect(cluster.state(0)).toMatchObject({ problem, deliveries: [] });
    expect(cluster.simulation.liars.size).toBe(0);
  });

  test('is not sent by a paused replica', async () => {
    const cluster = await deskCluster('pbft');
    cluster.step({ type: 'pause', machine: 1 });
    cluster.send(1, cluster.last(1, 'COMMIT'), [signer(2)], [3]);
    cluster.act(1, { type: 'repeat', ids: [cluster.last(1, 'COMMIT').id] });
    expect(cluster.state(1).deliveries).toEqual([]);
  });
});

describe('receipts', () => {
  test('are limited for each sender, and the desk keeps a bounded number', async () => {
    const cluster = await deskCluster('pbft');
    const act = { type: 'repeat', ids: [cluster.last(1, 'COMMIT').id], to: [2] };
    for (let i = 0; i < 100; i++) cluster.act(1, act, 2);
    cluster.run(1_000);
    const answered = cluster.state(1).deliveries.filter(({ receipt }) => receipt);
    expect(answered).toHaveLength(receiptLimits.perPeriodMax);
    for (let i = 0; i < 100; i++) cluster.act(1, act, 2);
    expect(cluster.state(1).deliveries).toHaveLength(deliveriesMax);
  });

  test('count only once, from the receiver, and with notes of the protocol', async () => {
    const cluster = await deskCluster('pbft');
    const { machines, idOf } = cluster.simulation;
    cluster.step({ type: 'crash', machine: 2, write: 'lost' });
    cluster.act(1, { type: 'repeat', ids: [cluster.last(1, 'COMMIT').id], to: [2] });
    const receipt = { id: 1, refusal: null, notes: [], sent: [], executed: 0, isChanged: false };
    machines[1].desk.onReceipt(idOf(3), receipt);
    machines[1].desk.onReceipt(idOf(2), { ...receipt, notes: [{ note: 'my own words' }] });
    expect(cluster.receipt(1, 2)).toBeNull();
    machines[1].desk.onReceipt(idOf(2), receipt);
    machines[1].desk.onReceipt(idOf(2), { ...receipt, executed: 5 });
    expect(cluster.receipt(1, 2)).toEqual(receipt);
  });
});

if (isFullSize) {
  test.each(protocolNames)('under %s, random acts make no replica throw', (name) => {
    const harness = harnessOf(name);
    const liars = Math.min(1, harness.behaviours.length);
    const run = { seed: 1, nodes: 5, mode: 'safety', eventsMax: 1_200, liars } as const;
    const { violation, steps } = runSeed(
      { harness, checkers: 'off' },
      { ...run, tactics: ['quiet', 'desk'] },
    );
    expect(violation).toBeNull();
    expect(steps.some(({ type }) => type === 'desk')).toBe(harness.timing !== 'synchronous');
  });
}
