/** What a written lie may send, what the liar's key signs, and how a lie fails. */
import { describe, expect, test } from 'vitest';
import { invalidSignature } from '#protocols/shared/byzantine/mutator.ts';
import { declaredLies, ownLieId } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { FileFailure } from '#protocols/shared/contract/sandbox.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { notYetSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { compareLieCalls, type LieCall } from '#runtime/lie/comparison.ts';
import { ownLieKind } from '#runtime/lie/own-lie.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { defaultLieTrialCluster } from '#features/own-code/ui/own-lie/trial-cluster.ts';
import { runLieTrial } from '#features/own-code/ui/own-lie/run-trial.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { lieSourceOf } from './solutions.ts';

const sandbox = await loadSandbox();
const pbft = protocolNamed('pbft');
const harness = await pbft.harness();
const voters = [0, 1, 2, 3].map(replicaIdOfNumber);
const [self, second, third, fourth] = voters as [ReplicaId, ReplicaId, ReplicaId, ReplicaId];
const behaviour = { what: ownLieId, to: null, with: [], when: null };

const body = { kind: 'COMMIT', view: 0, n: 1, digest: 'ab'.repeat(32) };
const commit = { type: 'COMMIT', statement: { body, signer: self, signature: notYetSigned } };
const signedBy = (signer: ReplicaId) => ({ body, signer, signature: 'c'.repeat(128) });
const decided = { type: 'DECIDED', batch: [], commits: [signedBy(self), signedBy(second)] };

/** The first replica of PBFT, with this file. `send` makes its honest core send a message. */
function liarWith(source: string) {
  const failures: FileFailure[] = [];
  const exchanges: LieCall[] = [];
  const setting = { self, voters, timing: timingOf('fast') };
  const createTwin = () => harness.protocol.create({ ...setting, service: new Service() });
  const lie = ownLieKind(harness, sandbox, {
    stepped: (_, calls) => exchanges.push(...calls),
    failed: (_, failure) => failures.push(failure),
  }).begin(
    { ...behaviour, source },
    { ...setting, state: createTwin().state, createTwin, readDisk: () => new Map() },
  );
  function send(message: unknown, to: readonly ReplicaId[] = [second]) {
    const honest: Effect<unknown, unknown> = { type: 'send', to, message };
    const effects = lie({ type: 'timeout', timer: 'any' }, () => [honest]);
    const sent = effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
    return { effects, sent, isHonest: effects.length === 1 && effects[0] === honest };
  }
  return { send, failures, exchanges };
}

const sentFor = (message: unknown, edit: string) =>
  liarWith(lieSourceOf(`${edit};\nreturn [message];`)).send(message).sent;

describe('signatures', () => {
  test('a changed statement of the liar waits for its key, whatever signature the lie gave it', () => {
    const [sent] = sentFor(decided, 'message.commits[0].body.n = 2');
    const changed = { body: { ...body, n: 2 }, signer: self, signature: notYetSigned };
    expect(sent).toEqual({ ...decided, commits: [changed, signedBy(second)] });
  });

  test('a statement in the name of another replica gets a false signature', () => {
    const [sent] = sentFor(commit, 'message.statement.signer = signerOf(3)');
    expect(sent).toEqual({
      ...commit,
      statement: { body, signer: third, signature: invalidSignature },
    });
  });

  test('genuine statements pass unchanged in a changed message', () => {
    const [sent] = sentFor(decided, 'message.commits.reverse()');
    expect(sent).toEqual({ ...decided, commits: decided.commits.toReversed() });
  });

  test('the key signs nothing inside a statement of another replica', () => {
    const checkpoint = `{ body: { kind: 'CHECKPOINT', n: 8, digest: digestOf('') }, signer: signerOf(me), signature: '' }`;
    const inner = `{ kind: 'VIEW-CHANGE', view: 1, stable: 8, checkpoints: [${checkpoint}], prepared: [] }`;
    const edit = `message = { type: 'VIEW-CHANGE', statement: { body: ${inner}, signer: signerOf(2), signature: '' } }`;
    const signature = invalidSignature;
    expect(sentFor(commit, edit)).toMatchObject([
      { statement: { signature, body: { checkpoints: [{ signer: self, signature }] } } },
    ]);
  });
});

test('receivers of equal messages share an effect, and the liar’s own copy stays honest', () => {
  const liar = liarWith(
    lieSourceOf('message.statement.body.n = to === 4 ? 7 : 6;\nreturn [message];'),
  );
  const numbered = (n: number) => ({ statement: { body: { n } } });
  expect(liar.send(commit, voters).effects).toMatchObject([
    { to: [self], message: numbered(1) },
    { to: [second, third], message: numbered(6) },
    { to: [fourth], message: numbered(7) },
  ]);
});

test('the comparison marks the changed field, and has the lines and the prints', () => {
  const source = lieSourceOf(`if (to === 2) return [message];
if (to === 3) return [];
console.log('for', to);
message.statement.body.digest = digestOf([]);
return [message];`);
  const liar = liarWith(source);
  liar.send(commit, voters);
  const [comparison] = compareLieCalls(liar.exchanges, voters);
  const field = {
    path: 'statement.body.digest',
    value: { type: 'digest', digits: digestOf([]).slice(0, 8) },
    isChanged: true,
  };
  const fields = [{ isChanged: false }, { isChanged: false }, field, { isChanged: false }];
  expect(comparison).toMatchObject({
    type: 'COMMIT',
    rows: [
      { to: [2], isChanged: false, lines: [2] },
      { to: [3], isChanged: true, sent: [], lines: [2, 3] },
      { to: [4], isChanged: true, sent: [{ fields }], prints: ['for 4'] },
    ],
  });
});

describe('a lie that fails ends with a sentence and a line, and the replica is honest', () => {
  const then = '\nreturn [message];';
  test.each([
    ['wrong syntax', lieSourceOf('return [message;'), /^The syntax is wrong/, 2],
    ['no function', 'const a = 1;', /^The file declares no function lie/, 1],
    ['an error at its top', `\nnull.a;\n${lieSourceOf(then)}`, /of null/, 2],
    ['no list', lieSourceOf('return message;'), /^lie must return a list/, 2],
    ['no return', lieSourceOf('message.a = 1;'), /^lie must return a list/, 2],
    ['nine messages', lieSourceOf('return Array(9).fill(message);'), /8 messages, not 9/, 2],
    ['too much data', lieSourceOf("return ['x'.repeat(70000)];"), /far more data/, 2],
    [
      'a further field',
      lieSourceOf(`message.a = 1;${then}`),
      /no message of PBFT: it has no field a\.$/,
      3,
    ],
    [
      'a missing field',
      lieSourceOf(`delete message.statement.body.n;${then}`),
      /statement.body.n is missing/,
      3,
    ],
    [
      'a short digest',
      lieSourceOf(`message.statement.body.digest = 'bad';${then}`),
      /digest must have 64 hex digits/,
      3,
    ],
    [
      'a negative view',
      lieSourceOf(`message.statement.body.view = -1;${then}`),
      /view cannot be -1/,
      3,
    ],
    [
      'a text to sign',
      lieSourceOf(`message.statement.body = { kind: 'room config' };${then}`),
      /kind must be "COMMIT"/,
      3,
    ],
    ['no message', lieSourceOf('return [message, null];'), /^Item 2 of the list is no message/, 2],
    [
      'a key of the prototype',
      lieSourceOf(`message.constructor = 1;${then}`),
      /cannot use this value/,
      3,
    ],
    [
      'a signed field that every object inherits',
      lieSourceOf(`message.statement.body.valueOf = 'a room config';${then}`),
      /it has no field statement\.body\.valueOf/,
      3,
    ],
    [
      'a field beside a signature',
      lieSourceOf(`message.statement.proof = 'a room config';${then}`),
      /is no message of PBFT/,
      3,
    ],
    ['a wrong use of digestOf', lieSourceOf(`digestOf(5);${then}`), /^digestOf needs a batch/, 2],
    [
      'a wrong use of secondProposal',
      lieSourceOf(`secondProposal();${then}`),
      /^The argument of secondProposal/,
      2,
    ],
    [
      'a flood of helpers',
      lieSourceOf(`for (;;) try { digestOf(''); } catch {}`),
      /a helper 16 times/,
      2,
    ],
    ['the network', lieSourceOf(`fetch('/');${then}`), /cannot reach the page/, 2],
    ...(isFullSize
      ? ([
          ['an endless loop', lieSourceOf('for (;;);'), /does not end/, 2],
          [
            'an endless built-in',
            lieSourceOf('[].indexOf.call({ length: 2 ** 53 - 1 }, 1);'),
            /does not end/,
            2,
          ],
        ] as const)
      : []),
  ] as const)('%s', (_, source, text, line) => {
    const liar = liarWith(source);
    expect([liar.send(commit, voters).isHonest, liar.send(commit).isHonest]).toEqual([true, true]);
    expect(liar.failures).toEqual([{ text: expect.stringMatching(text), line }]);
  });
});

test('others learn of a written lie only once it has lied, and never get its source', () => {
  const silent = { ...behaviour, what: 'G1' };
  const both = [silent, { ...behaviour, source: 'secret' }];
  expect(declaredLies(both, { hasLied: false })).toEqual([silent]);
  expect(declaredLies(both, { hasLied: true })).toStrictEqual([silent, behaviour]);
});

test('HotStuff accepts a block that a lie has changed and named with digestOf', async () => {
  const source = lieSourceOf(`if (message.type !== 'PROPOSAL' || to !== 3) return [message];
if (digestOf(message.block) !== message.statement.body.block) throw new Error('another digest');
message.block.batch = [];
message.statement.body.block = digestOf(message.block);
return [message];`);
  const trial = { ...defaultLieTrialCluster('hotstuff', [1, 2]), ticks: 5_000, source };
  // The worker posts all of it to the page.
  const { outcome } = structuredClone(await runLieTrial(trial, sandbox));
  expect(outcome).toMatchObject({ failure: null, refused: 0 });
  expect(outcome.convictions).toMatchObject([{ text: expect.stringContaining('two proposals') }]);
});
