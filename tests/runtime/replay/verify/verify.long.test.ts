/** `npm run synod -- verify`: checks a room's export outside the room. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { buildEvidence } from '#protocols/shared/kit/evidence/evidence.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { StatementArchive } from '#protocols/shared/kit/evidence/statement-archive.ts';
import { doubleVote } from '#protocols/pbft/evidence.ts';
import { tendermintAccountability } from '#protocols/tendermint/evidence.ts';
import { verificationContextOf } from '#runtime/room/accountability/verification-context.ts';
import { checkTranscript } from '#runtime/replay/verify/transcript.ts';
import {
  certificate,
  commit,
  prePrepare,
  viewChange,
} from '../../../protocols/pbft/forensic-statements.ts';
import { phaseVote, vote } from '../../../protocols/hotstuff/forensic-statements.ts';
import {
  signedBySeat,
  pbftGenesis,
  genesisFor,
  pbftVerificationContext,
  signedGenesisLine,
  memberIdOfSeat,
  buildTranscript,
} from './transcript-fixtures.ts';
import { isFullSize } from '../../../setup/suite-size.ts';

const votes = (signers: readonly number[], name: string) =>
  signers.map((i) => signedBySeat(i, commit(0, 1, name)));
const twice = [signedBySeat(3, commit(0, 1, 'a')), signedBySeat(3, commit(0, 1, 'b'))];
const evidence = buildEvidence(doubleVote, twice, pbftVerificationContext);
if (!evidence) throw new Error('no evidence');

const convicted = (lines: readonly string[]): string[] =>
  checkTranscript(lines).convictions.map(({ kind, accused }) => `${kind} ${accused}`);
const reasons = (lines: readonly string[]): string[] =>
  checkTranscript(lines).problems.map(({ line, reason }) => `${line}: ${reason}`);
const line = (value: unknown): string => JSON.stringify(value);

describe('a valid transcript', () => {
  test('statements and certificates of honest replicas convict nobody', () => {
    const lines = buildTranscript({
      statements: [signedBySeat(0, prePrepare(0, 1, 'a')), ...votes([0, 1, 2, 3], 'a')],
      certificates: [votes([0, 1, 2], 'a'), votes([1, 2, 3], 'a')],
    });
    const findings = checkTranscript(lines);
    expect(findings).toMatchObject({ problems: [], convictions: [], forks: [] });
    expect([findings.statements, findings.certificates]).toEqual([5, 2]);
  });

  test('evidence convicts', () => {
    expect(convicted(buildTranscript({ evidence: [evidence] }))).toEqual([
      `E2 ${memberIdOfSeat(3)}`,
    ]);
  });

  test('statements convict even without an accusation', () => {
    expect(convicted(buildTranscript({ statements: twice }))).toEqual([`E2 ${memberIdOfSeat(3)}`]);
  });

  test('[TMS15] a fork names the liars also if their prevotes stand only in evidence', () => {
    const of = genesisFor('tendermint');
    const context = verificationContextOf(of);
    const at = (round: number) => ({ height: 1, round, digest: `${round}`.repeat(64) });
    const precommit = (i: number, round: number) =>
      signedBySeat(i, { kind: 'PRECOMMIT', ...at(round) } as const, context);
    const watch = tendermintAccountability.createWatch(context);
    const forgotten = [2, 3]
      .flatMap((i) => [
        precommit(i, 0),
        signedBySeat(i, { kind: 'PREVOTE', ...at(1), validRound: null } as const, context),
      ])
      .flatMap((statement) => watch.addVerified(statement));
    const certificates = [0, 1].map((round) => [round, 2, 3].map((i) => precommit(i, round)));
    const { forks, problems } = checkTranscript(
      buildTranscript({ of, certificates, evidence: forgotten }),
    );
    expect(problems).toEqual([]);
    expect(forks[0]?.verdict.evidence.map(({ accused }) => accused)).toEqual(
      [2, 3].map(memberIdOfSeat),
    );
  });

  test('[PS36, V2] a fork: the evidence names both liars', () => {
    const certificates = [votes([0, 2, 3], 'a'), votes([1, 2, 3], 'b')];
    const { forks, problems, convictions } = checkTranscript(buildTranscript({ certificates }));
    expect(problems).toEqual([]);
    expect(forks).toMatchObject([{ what: 'slot 1', lines: [2, 3], verdict: { verdict: 'liars' } }]);
    expect(convictions.map(({ accused }) => accused).sort()).toEqual(
      [memberIdOfSeat(2), memberIdOfSeat(3)].sort(),
    );
  });

  test.each(['hotstuff', 'jolteon', 'basichotstuff'] as const)(
    '[BH13, V2] a fork by %s: the evidence names both liars',
    (protocol) => {
      const cast = protocol === 'basichotstuff' ? phaseVote.bind(null, 'prepare') : vote;
      const of = genesisFor(protocol);
      const verification = verificationContextOf(of);
      const certificates = [
        [0, 2, 3].map((i) => signedBySeat(i, cast(7, 'a'), verification)),
        [1, 2, 3].map((i) => signedBySeat(i, cast(7, 'b'), verification)),
      ];
      const lines = buildTranscript({ of, certificates });
      const { forks, problems, convictions } = checkTranscript(lines);
      expect(problems).toEqual([]);
      expect(forks).toMatchObject([{ what: 'view 7', verdict: { verdict: 'liars' } }]);
      expect(convictions.map(({ accused }) => accused).sort()).toEqual(
        [memberIdOfSeat(2), memberIdOfSeat(3)].sort(),
      );
    },
  );
});

describe('invalid lines', () => {
  const forged = {
    ...signedBySeat(1, commit(0, 1, 'a')),
    signature: signedBySeat(1, commit(0, 2, 'a')).signature,
  };

  test.each<[string, string, string]>([
    ['no JSON', '{', 'not JSON'],
    ['another format', line({ type: 'rumour' }), 'not the agreed format'],
    ['too long', `"${'x'.repeat(4 * limits.messageBytesMax)}"`, 'longer than any honest line'],
    ['a false signature', line({ type: 'statement', statement: forged }), 'a false signature'],
    [
      'too few votes',
      line({ type: 'certificate', replica: memberIdOfSeat(0), votes: votes([0, 1], 'a') }),
      'no certificate: 2 signers, and it takes 3',
    ],
    [
      'a forged vote',
      line({
        type: 'certificate',
        replica: memberIdOfSeat(0),
        votes: [...votes([0, 2], 'a'), forged],
      }),
      'no certificate: a false signature',
    ],
    [
      'evidence with a forged part',
      line({
        type: 'evidence',
        evidence: { ...evidence, accused: memberIdOfSeat(1), parts: [forged, forged] },
      }),
      'no evidence: a part has a false signature',
    ],
    [
      'evidence of another epoch',
      line({ type: 'evidence', evidence: { ...evidence, epoch: 2 } }),
      'epoch',
    ],
  ])('%s', (_what, bad, reason) => {
    const [first = ''] = buildTranscript({});
    const [told] = reasons([first, bad]);
    expect(told).toContain(`2: `);
    expect(told).toContain(reason);
    expect(convicted([first, bad])).toEqual([]);
  });

  test('a forged statement inside a valid one convicts the outer signer, not the forged one', () => {
    const entry = certificate(0, 1, 'a');
    const inner = {
      ...entry,
      prepares: [{ ...signedBySeat(1, commit(0, 1, 'a')), body: entry.prepares[0]?.body }],
    };
    const whole = signedBySeat(3, viewChange(1, { prepared: [inner as typeof entry] }));
    const rival = signedBySeat(1, {
      kind: 'PREPARE',
      view: 0,
      n: 1,
      digest: 'ab'.repeat(32),
    } as const);
    const lines = buildTranscript({ statements: [whole, rival] });
    expect(reasons(lines)).toEqual(['2: a false signature inside a true one']);
    expect(convicted(lines)).toEqual([`E5 ${memberIdOfSeat(3)}`]);
  });
});

describe('without a genesis nothing can be checked', () => {
  test.each<[string, unknown, string]>([
    ['another line first', { type: 'evidence', evidence }, 'not a genesis'],
    [
      'a false signature',
      { type: 'genesis', ...signedGenesisLine(), signature: 'ab'.repeat(64) },
      'false signature',
    ],
    [
      'a roster with a key of another',
      {
        type: 'genesis',
        ...signedGenesisLine({
          ...pbftGenesis,
          roster: pbftGenesis.roster.map((seat, i) => ({
            ...seat,
            publicKey: (pbftGenesis.roster[(i + 1) % 4] as typeof seat).publicKey,
          })),
        }),
      },
      'not that of the key',
    ],
    [
      'a protocol that signs nothing',
      { type: 'genesis', ...signedGenesisLine(genesisFor('raft')) },
      'nobody signs',
    ],
  ])('%s', (_what, first, reason) => {
    const [told] = reasons([line(first), ...buildTranscript({ evidence: [evidence] }).slice(1)]);
    expect(told).toContain('1: ');
    expect(told).toContain(reason);
  });

  test('an empty file', () => expect(reasons([])).toEqual(['1: there is no genesis']));
});

test('an archive keeps each statement once, and a flood displaces only the sender’s own', () => {
  const archive = new StatementArchive();
  const calm = signedBySeat(0, commit(0, 1, 'a'));
  archive.addVerified(calm);
  archive.addVerified({ ...calm });
  expect(archive.size).toBe(1);
  for (let i = 0; i < limits.statementsArchivedMax + 5; i++) {
    archive.addVerified({ ...calm, signer: memberIdOfSeat(1), signature: String(i) });
  }
  expect(archive.size).toBe(limits.statementsArchivedMax);
  expect([...archive.statements()][0]).toBe(calm);
});

test('[T9] the check ends after a hundred invalid lines', () => {
  const { problems } = checkTranscript([
    ...buildTranscript({}),
    ...Array<string>(5_000).fill('{}'),
  ]);
  expect(problems).toHaveLength(101);
  expect(problems.at(-1)?.reason).toContain('not checked from here on');
});

test('[T9] JSON that is dear to parse is not parsed', () => {
  expect(checkTranscript(['['.repeat(1e6)]).problems[0]?.reason).toContain('600 levels');
});

test('[T9] the check can be ended between the signatures of one line', () => {
  const lines = buildTranscript({ certificates: [votes([0, 2, 3], 'a')] });
  const spent: number[] = [];
  checkTranscript(lines, (line) => spent.push(line));
  expect(spent.filter((line) => line === 2).length).toBeGreaterThan(3);
});

test('[T9] copies of a certificate are not compared with each other', () => {
  const [genesis = '', certificate = ''] = buildTranscript({
    certificates: [votes([0, 2, 3], 'a')],
  });
  const copies = Array<string>(200).fill(certificate);
  let pieces = 0;
  expect(checkTranscript([genesis, ...copies], () => pieces++).certificates).toBe(copies.length);
  expect(pieces).toBeLessThan(10 * copies.length);
});

// Each test starts a process, which takes seconds.
if (isFullSize) {
  describe('the command', () => {
    const folder = mkdtempSync(join(tmpdir(), 'verify-'));
    afterAll(() => rmSync(folder, { recursive: true }));

    function run(lines: readonly string[] | null) {
      const file = join(folder, 'trace.ndjson');
      if (lines) writeFileSync(file, lines.join('\n'));
      const args = ['src/cli/synod.ts', 'verify', lines ? file : join(folder, 'none')];
      return spawnSync(process.execPath, args, { encoding: 'utf8' });
    }

    test('prints the convictions, and ends with 0 if every line is valid', () => {
      const certificates = [votes([0, 2, 3], 'a'), votes([1, 2, 3], 'b')];
      const { stdout, status } = run(buildTranscript({ certificates }));
      expect(stdout).toContain('FORK: lines 2 and 3 decide slot 1 differently');
      expect(stdout).toContain('the evidence names Caro, Dan');
      expect(stdout).toContain('no signature covers the names');
      expect(stdout).toContain(`${pbftGenesis.roster[3].publicKey} Dan`);
      expect(stdout).toMatch(/E2: Dan signed COMMIT for .{8} and .{8} in slot 1 of view 0/);
      expect(status).toBe(0);
    });

    test('prints line and reason, and ends with 1', () => {
      const { stdout, status } = run([...buildTranscript({}), '{}']);
      expect(stdout).toContain('line 2: not the agreed format');
      expect(stdout).toContain('nobody is convicted');
      expect(status).toBe(1);
    });

    test('a missing file gives an error', () => {
      const { stderr, status } = run(null);
      expect(stderr).toContain('cannot be read');
      expect(status).toBe(2);
    });
  });
}
