/** Liars keep their votes to themselves, so that only they are prepared, and choose when to show that (P31, P32). */
import { describe, expect, test } from 'vitest';
import type { PbftMessage, ViewChange } from '#protocols/pbft/messages.ts';
import { newViewPrePrepares } from '#protocols/pbft/rules.ts';
import type { PbftEffect, PbftState } from '#protocols/pbft/state.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { present } from '../../setup/present.ts';
import { sendLines } from '../fixtures/format-effects.ts';
import { r } from '../fixtures/ids.ts';
import { benchInView, benchInViewChange, newViewMessage } from './fixtures.ts';
import { liarThatRewrites } from './liars.ts';
import { batch, certificate, messageWith, viewChange } from './statements.ts';
import { PbftTestBench, sentOfType } from './test-bench.ts';
import { PbftTestCluster } from './test-cluster.ts';
import { receiveViewChanges } from './view-change-fixtures.ts';

type Send = Extract<PbftEffect, { type: 'send' }>;

const range = (from: number, end: number): number[] =>
  Array.from({ length: end - from }, (_, i) => from + i);

function viewChangeSend(to: Send['to'], { self }: Readonly<PbftState>, body: ViewChange): Send {
  return { type: 'send', to, message: { type: 'VIEW-CHANGE', statement: toBeSigned(self, body) } };
}

/** Runs until `isDone` holds, for a minute at most. */
function runUntil(cluster: PbftTestCluster, isDone: () => boolean): void {
  for (let ticks = 0; ticks < 60_000 && !isDone(); ticks += 10) cluster.run(10);
  expect(isDone()).toBe(true);
}

test('[P31] two valid NEW-VIEWs of one liar stop nobody: the other three answer without it', () => {
  let hidden: ViewChange | undefined;
  let secondNewView: PbftMessage | undefined;
  const liar = liarThatRewrites((send, { state }): Send[] => {
    const { message } = send;
    const to = send.to.filter((id) => id !== r(3));
    if (message.type === 'PREPARE' || message.type === 'COMMIT')
      return [{ ...send, to: message.statement.body.view === 0 ? [state.self] : to }];
    if (message.type === 'VIEW-CHANGE') {
      hidden ??= message.statement.body;
      return [viewChangeSend(to, state, { ...hidden, prepared: [] })];
    }
    if (message.type === 'NEW-VIEW' && hidden) {
      const { body } = message.statement;
      const viewChanges = [toBeSigned(state.self, hidden), ...body.viewChanges.slice(1)];
      const prePrepares = newViewPrePrepares(viewChanges).slots.map((slot) =>
        toBeSigned(state.self, { kind: 'PRE-PREPARE', view: 1, ...slot } as const),
      );
      const statement = toBeSigned(state.self, { ...body, viewChanges, prePrepares });
      secondNewView ??= { type: 'NEW-VIEW', statement };
    }
    const slot = state.slots.get(1);
    if (!slot?.decision || !secondNewView) return [{ ...send, to }];
    const { commits, digest } = slot.decision;
    const decided = { type: 'DECIDED', commits, batch: slot.batches.get(digest) ?? [] } as const;
    return [decided, secondNewView].map((one) => ({ type: 'send', to: [r(3)], message: one }));
  });
  const cluster = new PbftTestCluster(4, { liars: new Map([[r(1), liar]]) });
  cluster.stop = (from, to) => to === r(3) || from === r(3);
  // The second request makes the batch of view 1 differ from that of view 0.
  for (const ticks of [50, 0]) {
    cluster.write();
    cluster.run(ticks);
  }
  runUntil(cluster, () => cluster.settled.size === 2);
  cluster.stop = (from, to, { type }) =>
    to === r(3) && (from !== r(1) || (type === 'NEW-VIEW' && cluster.state(3).executed === 0));
  runUntil(cluster, () => cluster.state(3).newView !== null);
  expect(cluster.state(3).stopReason).toBeNull();
  const { prePrepare, decision } = cluster.state(3).slots.get(1) ?? {};
  expect(decision?.commits[0]?.body.view).toBe(1);
  expect(present(prePrepare).body.digest).not.toBe(present(decision).digest);

  cluster.stop = (from) => from === r(1);
  cluster.writeEach(1);
  expect(cluster.settled.size).toBe(3);
});

/**
 * One of f liars in the seats from 1 on. As primary it gives every replica another batch. From view `shownFrom` on, its
 * VIEW-CHANGE comes first, and has the certificate of view 0. It never hands over a batch.
 */
function hidingLiar(f: number, shownFrom: number) {
  let hidden: ViewChange | undefined;
  return liarThatRewrites((send, { state }): Send[] => {
    const { message, to } = send;
    const liars = state.setting.voters.slice(1, f + 1);
    const viewChangeTo = (view: number): Send[] => {
      if (!hidden) return [];
      const prepared = view < shownFrom ? [] : hidden.prepared;
      return [viewChangeSend(to, state, { ...hidden, view, prepared })];
    };
    switch (message.type) {
      case 'PREPARE':
      case 'COMMIT':
        return [{ ...send, to: to.filter((id) => liars.includes(id)) }];
      case 'VIEW-CHANGE':
        hidden ??= message.statement.body;
        return viewChangeTo(message.statement.body.view);
      case 'STATUS':
        return state.isViewActive ? [send, ...viewChangeTo(state.view + 1)] : [send];
      case 'PRE-PREPARE':
        if (message.statement.signer !== state.self) return [];
        return to.map((id, i) => {
          const other = range(0, 2 + i).flatMap(() => message.batch);
          const body = { ...message.statement.body, digest: digestOf(other) };
          const statement = toBeSigned(state.self, body);
          return { ...send, to: [id], message: { ...message, statement, batch: other } };
        });
      default:
        return 'batch' in message ? [] : [send];
    }
  });
}

interface Story {
  readonly n: number;
  readonly shownFrom: number;
  readonly switches: string[];
  /** What the honest replicas or the liars do when the network heals. */
  readonly sequel: 'restart' | 'fall silent';
}

describe('[P32] liars show a certificate whose batch every honest replica has replaced', () => {
  test.each<[string, Partial<Story>]>([
    ['one of four', {}],
    ['one of four, without complaints', { switches: [] }],
    ['one of four, after it was the primary three times', { shownFrom: 10 }],
    ['one of four, and the others restart', { sequel: 'restart' }],
    ['one of four, which then falls silent', { sequel: 'fall silent' }],
    [
      'two of seven, with tentative execution',
      { n: 7, shownFrom: 3, switches: ['complaints', 'tentative-execution'] },
    ],
    ['three of ten', { n: 10, shownFrom: 4 }],
  ])('%s: the next honest primary commits', (_who, story) => {
    const { n = 4, shownFrom = 2, switches = ['complaints'], sequel } = story;
    const f = faultsTolerated(n);
    const liars = new Map(range(1, f + 1).map((i) => [r(i), hidingLiar(f, shownFrom)]));
    const cluster = new PbftTestCluster(n, { liars, switches });
    const connected = [0, ...range(f + 1, n - f)];
    cluster.cutOff(...range(n - f, n));
    cluster.write();
    cluster.run(50);
    const lost = cluster.state(1).slots.get(1)?.preparedCertificate?.prePrepare.body.digest;
    runUntil(cluster, () => cluster.state(0).newView?.body.view === shownFrom);
    expect(cluster.state(0).newView?.body.prePrepares).toMatchObject([{ body: { digest: lost } }]);
    const holders = connected.filter((i) =>
      cluster
        .state(i)
        .slots.get(1)
        ?.batches.has(lost ?? ''),
    );
    expect([holders, cluster.settled.size]).toEqual([[], 0]);

    for (const i of sequel === 'restart' ? connected : []) {
      cluster.crash(i);
      cluster.restart(i);
    }
    if (sequel === 'fall silent') cluster.stop = (from) => liars.has(from);
    cluster.mend();
    runUntil(cluster, () => cluster.settled.size === 1);
    expect(cluster.state(0).view).toBe(shownFrom + 1);
  });
});

describe('[P32] the primary of view 5, which lacks the batch of a certificate,', () => {
  const showing = (by: number, view = 0) =>
    viewChange(r(by), 5, { prepared: [certificate(view, 1, batch(1))] });
  const proposedBy = (effects: readonly PbftEffect[]) =>
    sentOfType(effects, 'NEW-VIEW').map(({ statement }) =>
      statement.body.prePrepares.map(({ body }) => body.digest),
    );
  const withBatch = [[digestOf(batch(1))]];

  function waitingPrimary(): PbftTestBench {
    const bench = new PbftTestBench();
    const effects = receiveViewChanges(bench, [showing(0), viewChange(r(2), 5)]);
    expect([proposedBy(effects), sendLines(effects).at(-1)]).toEqual([[], 'FETCH-BATCH to 0']);
    return bench;
  }

  test('proposes the batch once it arrives, and has it on its disk', () => {
    const bench = waitingPrimary();
    expect(proposedBy(bench.receive({ type: 'BATCH', n: 1, batch: batch(2) }))).toEqual([]);
    expect(proposedBy(bench.receive({ type: 'BATCH', n: 1, batch: batch(1) }))).toEqual(withBatch);
    const again = new PbftTestBench({ disk: bench.disk });
    const asked = again.receive({ type: 'FETCH-BATCH', n: 1, digest: digestOf(batch(1)) });
    expect(sentOfType(asked, 'BATCH')).toHaveLength(1);
  });

  test('keeps a batch that has arrived while it waits for another, whatever a liar proposes', () => {
    const bench = new PbftTestBench();
    const prepared = [1, 2].map((n) => certificate(0, n, batch(n)));
    receiveViewChanges(bench, [viewChange(r(0), 5, { prepared }), viewChange(r(2), 5)]);
    bench.receive({ type: 'BATCH', n: 1, batch: batch(1) });
    bench.prePrepare(3, 1, batch(7));
    expect(proposedBy(bench.receive({ type: 'BATCH', n: 2, batch: batch(2) }))).toHaveLength(1);
  });

  test('takes another quorum as soon as there is one', () => {
    expect(proposedBy(waitingPrimary().receive(messageWith(viewChange(r(3), 5))))).toEqual([[]]);
  });

  test('takes the quorum that it has before the backups give up', () => {
    const effects = waitingPrimary().step({ type: 'timeout', timer: 'batches' });
    expect(proposedBy(effects)).toEqual(withBatch);
  });

  test.each([
    ['f + 1 replicas show it', [showing(0), showing(2)]],
    ['it is of the view before', [showing(0, 4), viewChange(r(2), 5)]],
  ])('does not wait if %s', (_why, viewChanges) => {
    expect(proposedBy(receiveViewChanges(new PbftTestBench(), viewChanges))).toEqual(withBatch);
  });
});

describe('[P32] a backup', () => {
  test('keeps the batch of its last vote for the next view, also after a restart', () => {
    const bench = new PbftTestBench({ self: r(3) });
    bench.prePrepare(0, 1, batch(1));
    const again = new PbftTestBench({ self: r(3), disk: benchInViewChange(bench).disk });
    again.prePrepare(0, 1, batch(2));
    const effects = again.receive(newViewMessage(1, { prepared: [certificate(0, 1, batch(1))] }));
    expect(sentOfType(effects, 'PREPARE')).toHaveLength(1);
  });

  test('[K11] keeps two batches of a slot for which a liar proposes in view after view', () => {
    const bench = new PbftTestBench();
    for (const view of range(1, 30).map((turn) => 4 * turn)) {
      benchInView(view, {}, bench).prePrepare(view, 1, batch(view));
      benchInViewChange(bench);
      for (const other of range(1, 4)) bench.prePrepare(view, 1, batch(view + other));
    }
    const stored = [...bench.disk.keys()].filter((key) => key.startsWith('batch/'));
    expect([bench.state.slots.get(1)?.batches.size, stored.length]).toEqual([2, 2]);
  });
});
