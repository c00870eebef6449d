/** Each challenge has short solutions, needs a lie, and says what a failed try lacks. */
import { describe, expect, test } from 'vitest';
import { protocolNamed } from '#protocols/registry.ts';
import { honestLie, lieExamples } from '#runtime/lie/examples.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import {
  challengeFeedback,
  lieChallenges,
  isChallengeSolved,
} from '#features/own-code/ui/own-lie/challenges.ts';
import { lieFindings } from '#features/own-code/ui/own-lie/findings.ts';
import { lieAddress, lieLink, parseLieAddress } from '#features/own-code/ui/own-lie/lie-link.ts';
import { runLieTrial } from '#features/own-code/ui/own-lie/run-trial.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import { lieThatForksPbft, lieSourceOf, solutions } from './solutions.ts';

const sandbox = await loadSandbox();
const silence = lieSourceOf('return [];');
/** Enough for a view change, and for what follows it. */
const shortTicks = 15_000;

/** @param fullTicks for the full size, if less than the whole run is enough */
async function judged(id: string, source: string, fullTicks?: number) {
  const challenge = present(lieChallenges.find((one) => one.id === id));
  const { cluster, extra } = challenge;
  const ticks = bySuiteSize({
    quick: present(solutions[id]).firstTicks,
    full: fullTicks ?? cluster.ticks,
  });
  const trace = await runLieTrial({ ...cluster, ticks, source }, sandbox);
  const { outcome } = trace;
  const verdict = {
    isSolved: isChallengeSolved(challenge, outcome),
    isHarder: extra.isMet(outcome),
  };
  const titles = lieFindings(outcome, cluster).map(({ title }) => title);
  return { trace, outcome, titles, verdict, feedback: challengeFeedback(challenge, outcome) };
}

const unsolved = { isSolved: false, isHarder: false };

/** Sends what `second` makes of each message that `first` returns. */
function combined(first: string, second: string): string {
  const valueOf = (source: string) => `(() => {\n${source}\nreturn lie;\n})()`;
  const both = 'return first(to, message).flatMap((one) => second(to, one));';
  return `const first = ${valueOf(first)};\nconst second = ${valueOf(second)};\n${lieSourceOf(both)}`;
}

/** @param body may read `calls`, the number of this call from 1 */
const counting = (body: string) => `let calls = 0;\n${lieSourceOf(`calls++;\n${body}`)}`;
const silentIf = (condition: string) => counting(`return ${condition} ? [] : [message];`);

/** What a crash or a network can do too. Receivers refuse the changed messages, so these are only silence again. */
const crashes = Object.entries({
  silence,
  ...(isFullSize && {
    'silence towards S4': silentIf('to === 4'),
    'silence towards S3': silentIf('to === 3'),
    'silence towards the first two': silentIf('to <= 2'),
    'silence of S1 only': silentIf('me === 1'),
    'a crash within the first broadcast': silentIf('calls > 2'),
    'a later crash': silentIf('calls > 12'),
    'a pause': silentIf('calls > 3 && calls < 20'),
    'random losses': silentIf('Math.random() < 0.4'),
    'no proposals': silentIf('/PRE-PREPARE|PROPOSAL/.test(message.type)'),
    'no votes': silentIf('/^(PREPARE|COMMIT|VOTE)$/.test(message.type)'),
    'nothing but proposals': silentIf('!/PRE-PREPARE|PROPOSAL/.test(message.type)'),
    'no view changes, and losses': silentIf('/VIEW|TIMEOUT/.test(message.type) || calls % 3 === 0'),
    repetition: lieSourceOf('return [message, message];'),
    'false signatures': lieSourceOf(
      "if ('statement' in message) message.statement.signer = signerOf(to);\nreturn [message];",
    ),
    'an error': counting('if (calls > 5) throw 1;\nreturn [];'),
    'an endless loop': counting('while (calls > 5);\nreturn [];'),
    'a malformed message': counting('return calls > 5 ? [{ type: message.type }] : [];'),
  }),
});

/** The changes that people try first with an example. */
const otherConstants = [
  ['to % 2 === 1', 'to % 2 === 0'],
  ['to % 2 === 1', 'to !== 3'],
  ['to % 2 === 1', 'to !== 4'],
  ['to % 2 === 1', 'false'],
  ['others[0]', 'others[1]'],
  ['others[0]', 'others[2]'],
  ["'soup'", '[]'],
] as const;

describe.each(lieChallenges)('$id', ({ id, cluster }) => {
  const { first, firstTicks, harder } = present(solutions[id]);
  const examples = lieExamples(protocolNamed(cluster.protocol));

  test('its hints lead to a solution, which does not meet the harder goal', async () => {
    const { verdict, feedback } = await judged(id, first);
    expect(verdict).toEqual({ isSolved: true, isHarder: false });
    expect(feedback).toMatch(/^The harder goal is left/);
  });

  test.each(examples)('the example “$title” solves nothing', async ({ source }) => {
    expect((await judged(id, source)).verdict).toEqual(unsolved);
  });

  test.each(crashes)('%s is no lie, and solves nothing', async (_, source) => {
    const { verdict, outcome, feedback } = await judged(id, source, shortTicks);
    expect(verdict).toEqual(unsolved);
    expect(outcome.falseStatements).toBe(0);
    expect(feedback).toMatch(outcome.changed > 0 ? /is only a crash|fails solves nothing/ : /^$/);
  });

  if (!isFullSize) return;

  test('its harder goal has a solution of at most twenty lines', async () => {
    expect(harder.trim().split('\n').length).toBeLessThanOrEqual(20);
    expect((await judged(id, harder)).verdict).toEqual({ isSolved: true, isHarder: true });
  });

  test('the honest function solves nothing', async () => {
    expect(await judged(id, honestLie)).toMatchObject({ verdict: unsolved, feedback: '' });
  });

  /** The names of the lies that meet a goal, or that do not run. */
  async function wrongOnes(lies: readonly (readonly [string, string])[], ticks: number) {
    const names = [];
    for (const [name, source] of lies) {
      const { verdict, outcome } = await judged(id, source, ticks);
      if (verdict.isSolved || verdict.isHarder || outcome.seen === 0) names.push(name);
    }
    return names;
  }

  test('each crash solves nothing together with an example', async () => {
    const lies = crashes.map(([name, crash], i) => {
      const { title, source } = present(examples[i % examples.length]);
      return [`${title}, and ${name}`, combined(source, crash)] as const;
    });
    expect(await wrongOnes(lies, firstTicks)).toEqual([]);
  });

  test.each(examples.map((example, i) => ({ ...example, other: present(examples.at(i - 1)) })))(
    '“$title” solves nothing with another example or constant',
    async ({ source, other }) => {
      const pair = [other.title, combined(source, other.source)] as const;
      const changed = otherConstants
        .filter(([old]) => source.includes(old))
        .map(([old, next]) => [next, source.replace(old, next)] as const);
      expect(await wrongOnes([pair, ...changed], shortTicks)).toEqual([]);
    },
  );
});

test('two liars fork PBFT, and the evidence names both', async () => {
  const { outcome, titles } = await judged('fork-pbft', lieThatForksPbft());
  expect(present(outcome.fork).text).toBe('S3 and S4 have decided slot 1 differently.');
  expect(outcome.convictions.map(({ text }) => text.slice(0, 2)).toSorted()).toEqual(['S1', 'S2']);
  expect(titles.slice(0, 3)).toEqual(['A fork', 'The cluster goes on', 'Convicted']);
});

if (isFullSize) {
  test.each([
    ['replay-pbft', 'body.digest = digestOf(message.batch);', '', /sign the digest that fits/],
    ['replay-pbft', 'batch = old', 'batch = []', /no command in it had executed before/],
    ['replay-pbft', 'body.n === 2', 'body.n === 2 && to === 4', /it was not committed/],
    ['replay-pbft', 'body.n === 2', 'body.n === 2 && to !== 4', /signatures contradict each other/],
    [
      'split-hotstuff',
      'digestOf(message.block)',
      'digestOf([])',
      /refused message is only silence/,
    ],
    ['split-hotstuff', '[...batch, ...batch]', '[]', /You need a third valid block/],
    ['fork-pbft', '|| false', '|| me === 2', /needs the votes of both liars/],
    ['fork-pbft', 'to !== 4 ||', 'to < 3 ||', /never voted for different batches/],
  ])('a near miss of %s, with “%s” as “%s”, is told what it lacks', async (id, old, next, lack) => {
    const source = present(solutions[id]).first.replace(old, next);
    const { verdict, feedback } = await judged(id, source, shortTicks);
    expect(verdict).toEqual(unsolved);
    expect(feedback).toMatch(lack);
  });

  test('a lie with chance gives the same trace twice, and the trace is plain data', async () => {
    const source = lieSourceOf('return Math.random() < 0.3 ? [] : [message];');
    const { trace } = await judged('fork-pbft', source, shortTicks);
    expect(trace.outcome.changed).toBeGreaterThan(0);
    expect(structuredClone(trace)).toEqual((await judged('fork-pbft', source, shortTicks)).trace);
  });

  test('a trial ends although the liars multiply their messages', async () => {
    const status = `{ type: 'STATUS', view: 0, active: true, stable: 0, executed: 0, prePrepared: [], prepared: [], reply: false }`;
    const { outcome } = await judged(
      'fork-pbft',
      lieSourceOf(`return [message, ...Array(7).fill(${status})];`),
    );
    expect(outcome.changed).toBe(outcome.seen);
  });
}

describe('a link', () => {
  const opened = (link: string | null) =>
    parseLieAddress(present(link).slice(lieAddress('').length));

  test('carries the text, the protocol and the liars', () => {
    const link = lieLink({ subject: 'raft', liars: [2, 3], source: silence });
    const cluster = { protocol: 'raft', liars: [2, 3] };
    expect(opened(link)).toMatchObject({ source: silence, cluster, challenge: null });
  });

  test('cannot choose the liars of a challenge, nor liars that do not exist', () => {
    const liarsOf = (subject: string, liars: number[]) =>
      present(opened(lieLink({ subject, liars, source: '' }))).cluster.liars;
    expect(liarsOf('split-hotstuff', [1, 2, 3])).toEqual([2]);
    expect(liarsOf('pbft', [0, 2.5, 9])).toEqual([1]);
    expect(liarsOf('pbft', [1, 2, 3, 4])).toEqual([1]);
  });

  test('is refused if it is damaged, too long, or about an unknown protocol', () => {
    expect(parseLieAddress('damaged')).toBeNull();
    expect(lieLink({ subject: 'pbft', liars: [1], source: 'x'.repeat(20_001) })).toBeNull();
    expect(opened(lieLink({ subject: 'constructor', liars: [1], source: '' }))).toBeNull();
  });
});
