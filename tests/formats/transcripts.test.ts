/** A transcript's signatures and convictions stay checkable when the core of its protocol changes. */
import { describe, expect, test } from 'vitest';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { rosterNameOf } from '#runtime/replay/verify/genesis-line.ts';
import { checkTranscript } from '#runtime/replay/verify/transcript.ts';
import { commit } from '../protocols/pbft/forensic-statements.ts';
import {
  buildTranscript,
  memberIdOfSeat,
  pbftVerificationContext,
  signedBySeat,
} from '../runtime/replay/verify/transcript-fixtures.ts';
import { present } from '../setup/present.ts';
import { expectedOf, fixturePaths, readFixture, shiftProtocolVersion } from './releases.ts';

const linesOf = (path: string): string[] => readFixture(path).toString().trimEnd().split('\n');

function check(lines: readonly string[]) {
  const findings = checkTranscript(lines);
  const { opening, statements, certificates } = findings;
  const named = (all: readonly Evidence[]) =>
    all.map(({ kind, accused }) => `${kind}: ${rosterNameOf(present(opening), accused)}`).sort();
  return {
    statements,
    certificates,
    forks: findings.forks.length,
    problems: findings.problems.length,
    unjudged: findings.unjudged.length,
    convictions: named(findings.convictions),
    accusations: named(findings.accusations),
  };
}

test.each(fixturePaths.filter((path) => path.endsWith('.ndjson')))(
  '%s shows all that it holds, also under a later version of its protocol',
  async (path) => {
    const lines = linesOf(path);
    const { genesis } = JSON.parse(present(lines[0])) as { genesis: { protocol: ProtocolName } };
    await shiftProtocolVersion(genesis.protocol, 1);
    const { story, ...expected } = expectedOf<{ story: string }>(path);
    expect(check(lines), story).toEqual({ ...expected, unjudged: 0, accusations: [] });
  },
);

test('under an earlier version of its protocol, a transcript’s signatures are checked, and nothing is judged', async () => {
  const lines = linesOf('0.6.0/pbft-fork.ndjson');
  const { genesis } = JSON.parse(present(lines[0])) as { genesis: { protocolVersion: number } };
  await shiftProtocolVersion('pbft', genesis.protocolVersion - 1 - protocolNamed('pbft').version);
  const forged = present(lines[1]).replace('"view":', '"view":1');
  expect(check([...lines, forged])).toEqual({
    statements: 7,
    certificates: 0,
    forks: 0,
    problems: 1,
    unjudged: lines.length - 1,
    convictions: [],
    accusations: ['E7: Ana', 'E7: Ben'],
  });
});

test('nobody can convict the signer of an aggregate by adding a false share to its vote', () => {
  const [genesis = '', ...lines] = linesOf('0.6.0/hotstuff-aggregates.ndjson');
  const statements = lines.flatMap((line) => {
    const { statement, votes } = JSON.parse(line) as { statement?: Signed; votes?: Signed[] };
    return statement ?? votes ?? [];
  });
  const vote = present(statements.find(({ signature }) => signature.length < 128));
  const statement = { ...vote, share: 'ab'.repeat(48) };
  const findings = check([genesis, JSON.stringify({ type: 'statement', statement })]);
  expect(findings).toMatchObject({ problems: 1, convictions: [] });
});

describe('statements with other fields than today’s', () => {
  /** Dan has signed COMMITs for two digests. `change` gives them the form of another release. */
  function doubleVoteWith(change: (body: ReturnType<typeof commit>) => object) {
    const parts = ['a', 'b'].map((name) =>
      signedBySeat(3, { kind: 'COMMIT', ...change(commit(0, 1, name)) }),
    );
    const { cluster, epoch } = pbftVerificationContext.domain;
    const accused = memberIdOfSeat(3);
    const evidence = { kind: 'E2', cluster, epoch, accused, parts, claim: 'voted twice' };
    return { parts, evidence };
  }

  test('convict if the rules need none of those fields', () => {
    const { parts } = doubleVoteWith((body) => ({ ...body, dropped: 1 }));
    expect(check(buildTranscript({ statements: parts }))).toMatchObject({
      statements: 2,
      problems: 0,
      unjudged: 0,
      convictions: ['E2: Dan'],
    });
  });

  test('convict although they lack a field, if the rules do not read it', () => {
    const parts = [1, 2].map((stable) => signedBySeat(3, { kind: 'VIEW-CHANGE', view: 1, stable }));
    const { evidence } = doubleVoteWith((body) => body);
    const claim = 'moved to view 1 with two different VIEW-CHANGEs';
    const lines = buildTranscript({ evidence: [{ ...evidence, kind: 'E8', parts, claim }] });
    expect(check(lines)).toMatchObject({ problems: 0, unjudged: 0, convictions: ['E8: Dan'] });
  });

  test('are not judged if a rule reads a field that they lack', () => {
    // An honest replica signs such COMMITs for two slots. A rule that compared `undefined` would see one slot.
    const { parts, evidence } = doubleVoteWith(({ view, digest }) => ({ view, digest }));
    expect(check(buildTranscript({ statements: parts, evidence: [evidence] }))).toMatchObject({
      statements: 2,
      problems: 0,
      unjudged: 3,
      convictions: [],
      accusations: ['E2: Dan'],
    });
  });

  test('are invalid if a field has another type, unless their version is an earlier one', async () => {
    const { parts } = doubleVoteWith((body) => ({ ...body, n: 'one' }));
    const lines = buildTranscript({ statements: parts });
    expect(check(lines)).toMatchObject({ problems: 2, unjudged: 0, convictions: [] });
    await shiftProtocolVersion('pbft', 1);
    expect(check(lines)).toMatchObject({ problems: 0, unjudged: 2, convictions: [] });
  });

  test('are invalid if somebody has added a field after they were signed', () => {
    const signed = signedBySeat(3, commit(0, 1, 'a'));
    const statements = [{ ...signed, body: { ...signed.body, added: 1 } }];
    expect(check(buildTranscript({ statements }))).toMatchObject({ statements: 0, problems: 1 });
  });

  test('convict in today’s words if an earlier version had other words', async () => {
    const lines = buildTranscript({ evidence: [doubleVoteWith((body) => body).evidence] });
    expect(check(lines)).toMatchObject({ problems: 1, convictions: [] });
    await shiftProtocolVersion('pbft', 1);
    expect(check(lines)).toMatchObject({ problems: 0, convictions: ['E2: Dan'], accusations: [] });
  });
});
