/** Each challenge has a short solution, and refuses lies that miss its goal. */
import { describe, expect, test } from 'vitest';
import { honestLie } from '#runtime/lie/examples.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import { lieChallenges, isChallengeSolved } from '#features/own-code/ui/own-lie/challenges.ts';
import { lieFindings } from '#features/own-code/ui/own-lie/findings.ts';
import { lieAddress, lieLink, parseLieAddress } from '#features/own-code/ui/own-lie/lie-link.ts';
import { runLieTrial } from '#features/own-code/ui/own-lie/run-trial.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import {
  lieThatForksPbft,
  lieSourceOf,
  lieThatSignsAsReceiver,
  lieThatSlowsHotStuff,
  lieThatStopsPbft,
} from './solutions.ts';

const sandbox = await loadSandbox();

async function judged(id: string, source: string) {
  const challenge = present(lieChallenges.find((one) => one.id === id));
  const ticks = bySuiteSize({ quick: 5_000, full: challenge.cluster.ticks });
  const trace = await runLieTrial({ ...challenge.cluster, ticks, source }, sandbox);
  const { outcome } = trace;
  const solved = isChallengeSolved(challenge, outcome);
  const titles = lieFindings(outcome, challenge.cluster).map(({ title }) => title);
  return { trace, outcome, titles, solved, isExtra: solved && challenge.extra.isMet(outcome) };
}

test('two liars fork PBFT, and the evidence names both', async () => {
  const { solved, isExtra, outcome, titles } = await judged('fork-pbft', lieThatForksPbft());
  expect({ solved, isExtra }).toEqual({ solved: true, isExtra: false });
  expect(present(outcome.fork).text).toBe('S3 and S4 have decided slot 1 differently.');
  expect(outcome.convictions.map(({ text }) => text.slice(0, 2)).toSorted()).toEqual(['S1', 'S2']);
  expect(titles.slice(0, 3)).toEqual(['A fork', 'The cluster goes on', 'Convicted']);
});

if (isFullSize) {
  test.each([
    ['stop-pbft', lieThatStopsPbft, false],
    ['stop-pbft', lieThatSignsAsReceiver, true],
    ['fork-pbft', lieThatForksPbft('body.n !== 1'), true],
    ['slow-hotstuff', lieThatSlowsHotStuff, false],
    ['slow-hotstuff', lieThatSignsAsReceiver, true],
  ])('%s has a solution of at most ten lines (%#)', async (id, source, isExtra) => {
    expect(source.trim().split('\n').length).toBeLessThanOrEqual(10);
    expect(await judged(id, source)).toMatchObject({ solved: true, isExtra });
  });

  const without = (type: string) =>
    lieSourceOf(`return message.type === '${type}' ? [] : [message];`);
  const twoProposals = lieSourceOf('return [to % 2 ? message : secondProposal(message)];');
  test.each([
    ...lieChallenges.map(({ id }) => [id, 'the honest function', honestLie]),
    ['stop-pbft', 'no proposals', without('PRE-PREPARE')],
    ['stop-pbft', 'no COMMIT', without('COMMIT')],
    ['stop-pbft', 'one silent liar', lieSourceOf('return me === 1 ? [] : [message];')],
    [
      'stop-pbft',
      'silence, and an error in one liar',
      `let n = 0;\n${lieSourceOf('if (me === 1 && ++n > 90) throw 1;\nreturn [];')}`,
    ],
    ['fork-pbft', 'silence', lieSourceOf('return [];')],
    ['fork-pbft', 'two proposals without votes', twoProposals],
    ['fork-pbft', 'one liar', lieThatForksPbft('me === 2')],
    ['slow-hotstuff', 'no votes', without('VOTE')],
    [
      'slow-hotstuff',
      'a second proposal for each',
      lieSourceOf(
        "return message.type === 'PROPOSAL' ? [to === 1 ? message : secondProposal(message)] : [];",
      ),
    ],
  ])('%s is not solved by %s', async (id, _, source) => {
    expect(await judged(id, source)).toMatchObject({ solved: false });
  });

  test('a lie with chance gives the same trace twice, and the trace is plain data', async () => {
    const source = lieSourceOf('return Math.random() < 0.3 ? [] : [message];');
    const { trace } = await judged('fork-pbft', source);
    expect(trace.outcome.withheld).toBeGreaterThan(0);
    expect(structuredClone(trace)).toEqual((await judged('fork-pbft', source)).trace);
  });

  test('a trial ends although the liars multiply their messages', async () => {
    const status = `{ type: 'STATUS', view: 0, active: true, stable: 0, executed: 0, prePrepared: [], prepared: [], reply: false }`;
    const { outcome } = await judged(
      'stop-pbft',
      lieSourceOf(`return [message, ...Array(7).fill(${status})];`),
    );
    expect(outcome.changed).toBe(outcome.seen);
  });
}

describe('a link', () => {
  const opened = (link: string | null) =>
    parseLieAddress(present(link).slice(lieAddress('').length));

  test('carries the text, the protocol and the liars', () => {
    const link = lieLink({ subject: 'raft', liars: [2, 3], source: lieThatStopsPbft });
    const cluster = { protocol: 'raft', liars: [2, 3] };
    expect(opened(link)).toMatchObject({ source: lieThatStopsPbft, cluster, challenge: null });
  });

  test('cannot choose the liars of a challenge, nor liars that do not exist', () => {
    const liarsOf = (subject: string, liars: number[]) =>
      present(opened(lieLink({ subject, liars, source: '' }))).cluster.liars;
    expect(liarsOf('slow-hotstuff', [1, 2, 3])).toEqual([2]);
    expect(liarsOf('pbft', [0, 2.5, 9])).toEqual([1]);
    expect(liarsOf('pbft', [1, 2, 3, 4])).toEqual([1]);
  });

  test('is refused if it is damaged, too long, or about an unknown protocol', () => {
    expect(parseLieAddress('damaged')).toBeNull();
    expect(lieLink({ subject: 'pbft', liars: [1], source: 'x'.repeat(20_001) })).toBeNull();
    expect(opened(lieLink({ subject: 'constructor', liars: [1], source: '' }))).toBeNull();
  });
});
