/** A written lie works in every protocol of the registry, without code of that protocol for it. */
import { describe, expect, test } from 'vitest';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { lieDeclarations } from '#runtime/lie/declarations.ts';
import { honestLie, lieExamples } from '#runtime/lie/examples.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import { defaultLieTrialCluster } from '#features/own-code/ui/own-lie/trial-cluster.ts';
import { runLieTrial } from '#features/own-code/ui/own-lie/run-trial.ts';
import { protocolRows, sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import { lieSourceOf } from './solutions.ts';

const sandbox = await loadSandbox();
const ticks = bySuiteSize({ quick: 2_500, full: 12_000 });

/** Every replica but the second lies, so a leader is among them. */
function tried(protocol: ProtocolName, source: string) {
  const cluster = defaultLieTrialCluster(protocol, []);
  const liars = cluster.names.map((_, i) => i + 1).filter((id) => id !== 2);
  return runLieTrial({ ...cluster, liars, ticks, source }, sandbox);
}

/** Returns an equal message whose fields stand in another order, so that it passes all checks. */
const reordering = lieSourceOf('return [Object.fromEntries(Object.entries(message).reverse())];');

describe.each(sampleProtocols(protocolNames))('%s', (protocol) => {
  const { message } = protocolNamed(protocol);

  test('its messages pass the sandbox unchanged, and nobody is drawn as a liar', async () => {
    const { outcome, run } = await tried(protocol, reordering);
    expect(outcome).toMatchObject({ failure: null, changed: 0, refused: 0, convictions: [] });
    expect(outcome.seen).toBeGreaterThan(0);
    expect(outcome.decided).toBe(outcome.decidedHonestly);
    const marks = run.moments.flatMap(({ picture }) => picture.seats.map(({ liar }) => liar));
    expect(new Set(marks)).toEqual(new Set([null]));
  });

  test('each field of its messages has a type', () => {
    expect(lieDeclarations(message)).not.toMatch(/: unknown\b(?!\[\]\): void)/);
  });

  if (!isFullSize || !protocolRows(protocolNames, ['fastpaxos']).includes(protocol)) return;

  test.each(lieExamples(protocolNamed(protocol)))(
    'the example “$title” changes messages',
    async ({ title, source }) => {
      const { outcome, run } = await tried(protocol, source);
      expect(outcome.failure).toBeNull();
      // Without a collision, clients of Fast Paxos propose, and no leader does. A second proposal needs a menu of lies.
      const hasNoMenu = (await protocolNamed(protocol).harness()).behaviours.length === 0;
      const isIdle = (protocol === 'fastpaxos' || hasNoMenu) && title === 'Two proposals';
      expect(outcome.changed > 0).toBe(!isIdle);
      const isMarked = run.moments.some(({ picture }) => picture.seats.some(({ liar }) => liar));
      expect(isMarked).toBe(!isIdle);
    },
  );

  test('TypeScript accepts its examples and its real messages, and finds a misspelt field', async () => {
    const { messages } = await tried(
      protocol,
      lieSourceOf('console.log(message);\nreturn [message];'),
    );
    const printed = messages.flatMap(({ samples }) => samples.flatMap(({ rows }) => rows));
    const whole = printed.flatMap(({ prints }) => prints).filter((text) => text.endsWith('}'));
    const real = `const real: Message[] = [${whole.join()}];`;
    const files = [
      honestLie,
      real,
      ...lieExamples(protocolNamed(protocol)).map(({ source }) => source),
    ];
    const wrong = lieSourceOf('return message.typ ? [] : [];');
    const problems = await typeProblems(lieDeclarations(message), [...files, wrong]);
    expect(problems).toEqual([expect.stringContaining("Property 'typ' does not exist")]);
  });
});

const parsedLibraries = new Map<string, unknown>();

/** Checks each of `sources` as a module beside the declarations. */
async function typeProblems(declarations: string, sources: readonly string[]): Promise<string[]> {
  const { default: ts } = await import('typescript');
  const files = new Map(sources.map((source, i) => [`/lie${i}.ts`, `${source}\nexport {};`]));
  files.set('/api.d.ts', declarations);
  const options = { strict: true, lib: ['lib.es2023.d.ts'], types: [], skipDefaultLibCheck: true };
  const host = ts.createCompilerHost(options);
  const getSourceFile: typeof host.getSourceFile = (name, version) => {
    const text = files.get(name);
    if (text !== undefined) return ts.createSourceFile(name, text, version);
    if (!parsedLibraries.has(name)) parsedLibraries.set(name, host.getSourceFile(name, version));
    return parsedLibraries.get(name) as ReturnType<typeof host.getSourceFile>;
  };
  const program = ts.createProgram([...files.keys()], options, { ...host, getSourceFile });
  return ts
    .getPreEmitDiagnostics(program)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '));
}
