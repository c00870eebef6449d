/** The checks in the handlers of HotStuff that no story needs, one by one. Replica 3 of four unless a test says otherwise. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import * as basicRules from '#protocols/hotstuff/basic.ts';
import { genesisCertificate } from '#protocols/hotstuff/certificates.ts';
import * as jolteonRules from '#protocols/hotstuff/jolteon.ts';
import {
  type Block,
  type Certificate,
  type HotStuffMessage,
  messageSchema,
  type Phase,
} from '#protocols/hotstuff/messages.ts';
import { basicHotStuff, hotStuff, jolteon } from '#protocols/hotstuff/protocol.ts';
import {
  certificateFormOf,
  checkpointOptions,
  leaderRotationOf,
} from '#protocols/hotstuff/setting.ts';
import {
  noteLines,
  replyLines,
  sendLines,
  timerLines,
  keysWrittenBefore,
} from '../fixtures/format-effects.ts';
import { c, put, r, request } from '../fixtures/ids.ts';
import { batch, signedRequest } from '../pbft/statements.ts';
import { HotStuffTestBench, sentOfType, sentVotesOf } from './test-bench.ts';
import {
  basicBench,
  phaseCertificate,
  block4,
  growChain,
  benchWithBlocks,
  benchMissingBlock,
  block1,
  syncMessage,
  block3,
  block2,
} from './fixtures.ts';
import {
  blockOf,
  certificate,
  digestOf,
  genesisSyncInfo,
  proposalOf,
  quorum,
  timeout,
  timeoutMessage,
  timeouts,
  vote,
} from './statements.ts';

const toOthers = (type: string): string => `${type} to 0 1 2`;
const voting = (by: number, block: Block, phase: Phase = 'generic'): HotStuffMessage => ({
  type: 'VOTE',
  statement: vote(by, block, { phase }),
});
const stage = (type: 'PRE-COMMIT' | 'COMMIT' | 'DECIDE', shown: Certificate): HotStuffMessage => ({
  type,
  certificate: shown,
});
const share = limits.requestsWaitingMax * limits.poolFractionMax;
const many = (from: number, length: number) =>
  Array.from({ length }, (_, i) => signedRequest(from + i));

describe('[H8] a request', () => {
  test('goes to all others once, and starts the timer; nothing else does in an idle cluster', () => {
    const bench = new HotStuffTestBench();
    const effects = bench.request(1);
    expect([sendLines(effects), noteLines(effects), timerLines('view', effects)]).toEqual([
      [toOthers('REQUEST')],
      [],
      ['300 to 600'],
    ]);
    expect([bench.startEffects, bench.request(1)]).toEqual([[], []]);
  });

  test('without a signature is reported', () => {
    const query = { client: c(0), query: 1, key: 'x', read: 'quorum', minIndex: 0 } as const;
    const effects = new HotStuffTestBench().step({
      type: 'request',
      requests: [request(1), query, signedRequest(2)],
    });
    expect(noteLines(effects)).toEqual(['requestsRefused count=2 reason=unsigned']);
  });

  test('[K11] is refused beyond the share of its member, and that of another member is not', () => {
    const bench = new HotStuffTestBench();
    const effects = bench.step({
      type: 'request',
      requests: [...many(1, share + 1), signedRequest(1, put('y', ''), c(1))],
    });
    expect([replyLines(effects), noteLines(effects)]).toEqual([
      [`overloaded ${share + 1}`],
      ['requestsRefused count=1 reason=overloaded'],
    ]);
    expect(sentOfType(effects, 'REQUEST').flatMap(({ requests }) => requests)).toHaveLength(
      share + 1,
    );
    bench.receive({ type: 'REQUEST', requests: batch(9_000) });
    expect(bench.state.requests.size).toBe(share + 1);
  });

  test('[K11] that another replica forwards waits unless it has executed, and brings no message', () => {
    const bench = new HotStuffTestBench();
    growChain(bench, 4);
    expect(bench.receive({ type: 'REQUEST', requests: [...batch(1), ...batch(9)] })).toEqual([]);
    expect([1, 9].map((seq) => bench.state.requests.has(signedRequest(seq)))).toEqual([
      false,
      true,
    ]);
  });

  test('[K11] of a second member is in the next block, however many the first has', () => {
    const bench = new HotStuffTestBench({ self: r(1) });
    const effects = bench.step({
      type: 'request',
      requests: [...many(1, 3), signedRequest(77, put('y', ''), c(1))],
    });
    expect(sentOfType(effects, 'PROPOSAL')[0]?.block.batch.map(({ seq }) => seq)).toEqual([
      1, 77, 2, 3,
    ]);
  });

  test('[C21] goes to all again with each timeout of its own, but not if the replica only joins others', () => {
    const bench = new HotStuffTestBench();
    bench.request(1);
    const own = ['TIMEOUT to 0 1 2 3', toOthers('REQUEST')];
    expect([1, 2].map(() => sendLines(bench.timeout('view')))).toEqual([own, own]);
    const joining = new HotStuffTestBench();
    joining.request(1);
    const effects = [0, 1].flatMap((i) => joining.receive(timeoutMessage(i, 1), r(i)));
    expect([sentOfType(effects, 'REQUEST'), noteLines(effects)]).toEqual([
      [],
      ['timedOut leader=1 reason=others view=1', 'viewEntered by=timeouts leader=2 view=2'],
    ]);
  });
});

describe('[C7] a commit', () => {
  function committing(requests: Block['batch']) {
    const bench = new HotStuffTestBench();
    const blocks = [{ ...block1, batch: requests }];
    for (const view of [2, 3, 4]) blocks.push(blockOf(view, blocks.at(-1) as Block));
    bench.propose(...blocks.slice(0, 3));
    return { bench, effects: bench.propose(blocks[3] as Block) };
  }

  test('applies each request, answers it, ends its wait, reports a repeated one, and stops the timer', () => {
    const { bench, effects } = committing([...batch(1), ...batch(1)]);
    expect(effects.filter(({ type }) => type === 'apply')).toMatchObject([
      { index: 1, command: put('x', '1') },
      { index: 2 },
    ]);
    expect([replyLines(effects), timerLines('view', effects), bench.state.requests.size]).toEqual([
      ['done 1', 'done 1'],
      ['cancelled'],
      0,
    ]);
    expect(noteLines(effects).slice(1)).toEqual([
      'repeated first=1 index=2',
      'committed height=1 view=1',
    ]);
    expect(bench.timeout('view')).toEqual([]);
  });

  test('reports the end of the epoch once', () => {
    const { bench, effects } = committing([
      signedRequest(1, { op: 'stop', successor: 's' }),
      ...batch(2),
    ]);
    expect(noteLines(effects).filter((line) => line.startsWith('epochEnded'))).toEqual([
      `epochEnded digest=${bench.service.digest()} index=1`,
    ]);
  });

  test('[H7] of a higher block on another branch stops the replica', () => {
    const bench = benchWithBlocks(block1, block2, block3, block4);
    const rival = [blockOf(10, null)];
    for (const view of [12, 13, 14]) rival.push(blockOf(view, rival.at(-1) as Block));
    benchMissingBlock(rival[3] as Block, bench).receive({
      type: 'BLOCKS',
      blocks: rival,
      lastQC: null,
    });
    expect(bench.state.stopped).toContain('conflicts');
  });
});

describe('a proposal', () => {
  test('[H1] [K2] is stored with its block before it is sent, and is made once in a view', () => {
    const bench = new HotStuffTestBench({ self: r(1) });
    const effects = bench.request(1);
    expect(keysWrittenBefore('PROPOSAL', effects)).toEqual(['block/1', 'proposal']);
    expect(noteLines(effects)).toEqual(['proposed commands=1 view=1']);
    expect(sentOfType(bench.request(2), 'PROPOSAL')).toEqual([]);
  });

  test('[C9] is not made in a view that its leader has given up', () => {
    const bench = new HotStuffTestBench({ n: 7, self: r(1) });
    for (const i of [0, 2, 3]) bench.receive(timeoutMessage(i, 1), r(i));
    expect(sentOfType(bench.request(1), 'PROPOSAL')).toEqual([]);
  });

  const signing = (message: ReturnType<typeof proposalOf>, change: object) => {
    const { statement } = message;
    return { ...message, statement: { ...statement, body: { ...statement.body, ...change } } };
  };
  const skipping = blockOf(4, block1);

  test.each<[string, HotStuffMessage, string]>([
    ['another signer than its proposer', proposalOf(block2, { by: r(1) }), 'not-leader'],
    ['a false height', proposalOf({ ...block2, height: 3 }), 'not-leader'],
    [
      'a certificate of another phase',
      proposalOf({ ...block2, justify: phaseCertificate('prepare', block1) }),
      'no-certificate',
    ],
    [
      'an invalid decision',
      { ...proposalOf(block2), decided: phaseCertificate('commit', block1, [0]) },
      'no-certificate',
    ],
    ['a signature for another view', signing(proposalOf(block2), { view: 6 }), 'other-block'],
    [
      'a signature for another certificate',
      signing(proposalOf(block2), { justifyView: 0 }),
      'other-block',
    ],
    [
      'a signature for other timeouts',
      signing(proposalOf(skipping), { highView: 0 }),
      'other-block',
    ],
    ['a certificate of its own view', proposalOf(blockOf(1, block1), { tc: null }), 'other-block'],
    ['timeouts of an earlier view', proposalOf(skipping, { tc: timeouts(2) }), 'unproven-view'],
    [
      'a certificate that names another view for its parent',
      proposalOf({
        ...blockOf(6, block1),
        justify: {
          ...certificate(block1),
          view: 5,
          votes: quorum().map((i) => vote(i, block1, { view: 5 })),
        },
      }),
      'not-leader',
    ],
  ])('[C8] with %s is refused', (_what, message, reason) => {
    const effects = benchWithBlocks(block1).receive(message);
    expect(noteLines(effects).at(-1)).toMatch(new RegExp(`^proposalRefused .*reason=${reason}`));
    expect(sentVotesOf(effects)).toEqual([]);
  });

  test('[K10] that comes again changes nothing, and one of an earlier view is not kept', () => {
    const bench = benchWithBlocks(block1, block2);
    expect(bench.propose(block2, { ...block1, batch: batch(1) })).toEqual([]);
  });

  test('that comes after its certificate is kept without a vote, and leaves room for the proposal of this view', () => {
    const bench = benchMissingBlock(block1, new HotStuffTestBench({ self: r(0) }));
    expect([noteLines(bench.propose(block1)), sentVotesOf(bench.propose(block2))]).toEqual([
      [],
      [[2, r(3)]],
    ]);
  });

  test('[C9] after the own timeout gets no vote, with its reason', () => {
    const bench = new HotStuffTestBench();
    bench.request(1);
    bench.timeout('view');
    expect(noteLines(bench.propose(block1))).toEqual(['voteWithheld from=1 reason=voted view=1']);
  });

  test('[C10] of Jolteon locks its parent, and its vote says so', () => {
    const bench = new HotStuffTestBench({ self: r(0), rules: jolteonRules });
    const [, second] = sentOfType(bench.propose(block1, block2), 'VOTE');
    expect([bench.state.lock, second?.statement.body.lockView]).toEqual([
      { view: 1, block: digestOf(block1) },
      1,
    ]);
  });

  test.each([
    ['Jolteon', jolteonRules, 2],
    ['chained HotStuff', undefined, 1],
  ])(
    '[C15] of %s names the last checkpoint that its certificate commits',
    (_name, rules, height) => {
      const bench = new HotStuffTestBench({
        self: r(0),
        ...(rules && { rules }),
        options: { checkpointEvery: 1 },
      });
      bench.propose(block1, block2, block3);
      bench.request(1);
      expect(
        sentOfType(bench.receive(syncMessage({ highQC: certificate(block3) })), 'PROPOSAL')[0]
          ?.block.checkpoint?.height,
      ).toBe(height);
    },
  );
});

describe('votes', () => {
  test('[H2] of a quorum are reported once, and make a certificate of no more than a quorum', () => {
    const bench = new HotStuffTestBench({ self: r(2) });
    const effects = [0, 1, 3, 2].flatMap((i) => bench.receive(voting(i, block1)));
    expect(noteLines(effects).slice(0, 2)).toEqual([
      `certified block=${digestOf(block1)} phase=generic view=1`,
      'viewEntered by=certificate leader=2 view=2',
    ]);
    expect([bench.state.highQC.votes, bench.state.votes.size]).toEqual([
      [0, 1, 3].map((i) => vote(i, block1)),
      3,
    ]);
  });

  test('[K11] are kept once for each voter: the first of its highest view', () => {
    const bench = new HotStuffTestBench();
    for (const block of [block1, block3, block2, { ...block3, batch: batch(1) }])
      bench.receive(voting(0, block));
    bench.receive(voting(9, block1));
    expect([...bench.state.votes.values()]).toEqual([vote(0, block3)]);
  });

  test('[C27] go with a timeout only while they have no certificate, and only without phases', () => {
    const certain = benchMissingBlock(block1, benchWithBlocks(block1));
    const phased = basicBench();
    phased.propose(block1);
    for (const bench of [certain, phased]) {
      bench.request(1);
      expect(sentOfType(bench.timeout('view'), 'TIMEOUT')[0]?.vote).toBeNull();
    }
  });
});

describe('with phases', () => {
  function leading() {
    const bench = basicBench({ self: r(1) });
    const block = sentOfType(bench.request(1), 'PROPOSAL')[0]?.block as Block;
    return { bench, block };
  }
  const counted = (
    bench: HotStuffTestBench,
    block: Block,
    phase: Phase,
    by = [0, 2, 3],
  ): string[] =>
    by.flatMap((i) =>
      sendLines(
        bench.receive({
          type: 'VOTE',
          statement: vote(i, block, { phase, lockView: Number(phase === 'commit') }),
        }),
      ),
    );

  test('the leader announces each certificate once', () => {
    const { bench, block } = leading();
    expect(
      (['prepare', 'pre-commit', 'commit'] as const).map((phase) => counted(bench, block, phase)),
    ).toEqual([
      ['PRE-COMMIT to 0 1 2 3', 'VOTE to 1'],
      ['COMMIT to 0 1 2 3', 'VOTE to 1'],
      ['DECIDE to 0 1 2 3', 'NEW-VIEW to 2'],
    ]);
  });

  test('a replica that does not lead announces nothing, nor does the leader for a later view', () => {
    expect(counted(basicBench(), block1, 'prepare', [0, 1, 2])).not.toContain(
      'PRE-COMMIT to 0 1 2 3',
    );
    expect(counted(basicBench({ self: r(1) }), blockOf(5, null), 'prepare')).not.toContain(
      'PRE-COMMIT to 0 1 2 3',
    );
  });

  test('[HI4] a leader that lost its prepare certificate in a crash does not lock on the votes of the next phase', () => {
    const { bench, block } = leading();
    const again = basicBench({ self: r(1), disk: bench.disk });
    expect([counted(again, block, 'pre-commit'), again.state.lock.view]).toEqual([[], 0]);
  });

  test('[HI4] the certificate of another block of the view, or of an earlier view, gets no vote', () => {
    const bench = basicBench();
    bench.propose(block1);
    bench.receive(stage('PRE-COMMIT', phaseCertificate('prepare', block1)));
    bench.receive(stage('COMMIT', phaseCertificate('pre-commit', { ...block1, batch: batch(1) })));
    bench.receive(
      syncMessage({ highQC: phaseCertificate('prepare', block1), highTC: timeouts(1) }),
    );
    expect([
      sentVotesOf(bench.receive(stage('COMMIT', phaseCertificate('pre-commit', block1)))),
      bench.state.lock.view,
    ]).toEqual([[], 0]);
  });

  test('[H4] a replica without the block gives no vote; one that missed the proposal and fetched it does', () => {
    const bench = basicBench();
    const prepared = stage('PRE-COMMIT', phaseCertificate('prepare', block1));
    expect(sendLines(bench.receive(prepared))).toEqual(['FETCH to 0']);
    bench.receive({ type: 'BLOCKS', blocks: [block1], lastQC: null });
    expect(sendLines(bench.receive(prepared))).toEqual(['VOTE to 1']);
  });

  test('[H2] the certificate of genesis ends no phase, and a chain has no such messages', () => {
    const refused = [
      basicBench().receive(stage('DECIDE', genesisCertificate)),
      new HotStuffTestBench().receive(stage('DECIDE', phaseCertificate('commit', block1))),
    ];
    expect(refused.map(noteLines)).toEqual([
      ['certificateRefused from=2'],
      ['certificateRefused from=2'],
    ]);
  });

  test('[H6] a proposal proves its view by the decision before it, and by no other', () => {
    const second = { ...block2, justify: phaseCertificate('prepare', block1) };
    const reply = (decided: Certificate | null) => {
      const bench = basicBench();
      bench.propose(block1);
      const effects = bench.receive({ ...proposalOf(second), decided });
      return [sentVotesOf(effects).length, bench.state.lastCommitted.height];
    };
    expect(
      [
        phaseCertificate('commit', block1),
        null,
        genesisCertificate,
        phaseCertificate('commit', blockOf(5, null)),
      ].map(reply),
    ).toEqual([
      [1, 1],
      [0, 0],
      [0, 0],
      [0, 0],
    ]);
  });

  test('[C4] a lower decision does not replace a higher one', () => {
    const bench = basicBench();
    for (const block of [blockOf(5, null), block1])
      bench.receive(stage('DECIDE', phaseCertificate('commit', block)));
    expect(bench.state.decided?.view).toBe(5);
  });

  test('[H5] [K9] the highest NEW-VIEW of each voter counts, and none of a stranger', () => {
    const bench = basicBench();
    for (const [view, from] of [
      [3, 0],
      [2, 0],
      [3, 9],
    ] as const)
      bench.receive({ type: 'NEW-VIEW', view, sync: genesisSyncInfo }, r(from));
    expect([...bench.state.newViews]).toEqual([[r(0), 3]]);
  });

  test('[C19] a prepared block with commands is work until it is committed', () => {
    const needs = (height: number) =>
      basicRules.needsEmptyBlock(
        { commandHeight: 1, committedHeight: 0 },
        { ...basicBench().state, lastCommitted: { ...basicBench().state.lastCommitted, height } },
      );
    expect([needs(0), needs(1)]).toEqual([true, false]);
  });

  test('[CS19] a restart keeps the decision and the state', () => {
    const bench = basicBench();
    const block = { ...block1, batch: batch(1) };
    bench.propose(block);
    bench.receive(stage('DECIDE', phaseCertificate('commit', block)));
    bench.request(2);
    bench.timeout('view');
    expect(basicBench({ disk: bench.disk }).state).toMatchObject({ view: 2, executedCount: 1 });
  });
});

test('an operation is refused with a note', () => {
  expect(
    noteLines(new HotStuffTestBench().step({ type: 'operate', operation: { type: 'toss' } })),
  ).toEqual(['operationRefused operation=toss']);
});

test.each([
  [[], { type: 'round-robin', views: 1 }, 'list'],
  [['steady-leaders'], { type: 'round-robin', views: 4 }, 'list'],
  [['reputation', 'aggregate-certificates'], { type: 'reputation' }, 'aggregate'],
])(
  '[C28] the switches %j choose the leaders and the form of certificates',
  (on, rotation, form) => {
    expect([leaderRotationOf(on), certificateFormOf(on), hotStuff.usesAggregates?.(on)]).toEqual([
      rotation,
      form,
      form === 'aggregate',
    ]);
  },
);

test('steady leaders and reputation exclude each other; a simulated world may set K', () => {
  expect(hotStuff.switches.map(({ excludes }) => excludes)).toEqual([
    undefined,
    undefined,
    ['reputation'],
    ['steady-leaders'],
    undefined,
  ]);
  expect([0, 4].map((every) => checkpointOptions({ ...quietWorld.snapshots, every }))).toEqual([
    {},
    { checkpointEvery: 4 },
  ]);
});

test.each([hotStuff, jolteon, basicHotStuff])(
  '[H8] $name signs, needs f + 1 answers, and orders every read',
  async (protocol) => {
    expect([
      protocol.signed,
      protocol.repliesNeeded(7, []),
      protocol.readModes([]),
      protocol.operations,
    ]).toEqual([true, 3, [], []]);
    expect([(await protocol.harness()).protocol, protocol.variant?.familyTitle]).toEqual([
      protocol,
      hotStuff.title,
    ]);
  },
);

test.each<[string, object]>([
  ['a vote of view 0', voting(0, { ...block1, view: 0 })],
  ['the state at height 0', { type: 'FETCH-STATE', height: 0, pieces: [] }],
  ['too many pieces at once', { type: 'FETCH-STATE', height: 1, pieces: new Array(9).fill(0) }],
  ['too long a piece', { type: 'DATA', height: 1, piece: 0, data: 'x'.repeat(4_097) }],
  [
    'too long a list',
    { type: 'STATE', height: 1, pieces: new Array(4_225).fill(digestOf(block1)) },
  ],
  ['too many blocks', { type: 'BLOCKS', blocks: new Array(65).fill(block1), lastQC: null }],
  ['too many timeouts', syncMessage({ highTC: new Array(32).fill(timeout(0, 1)) })],
])('[K7] the schema refuses %s', (_what, message) => {
  expect(v.is(messageSchema, message)).toBe(false);
});
