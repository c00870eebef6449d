/**
 * K7: however large the batch that a leader proposes, every later message that carries it fits the size limit. Tested
 * with 31 replicas, the largest numbers, and texts in which every character takes six bytes.
 */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  batchSchema,
  firstBatch,
  type Batch,
} from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Block, Certificate, HotStuffMessage, Vote } from '#protocols/hotstuff/messages.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import type { Commit, PbftMessage } from '#protocols/pbft/messages.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import type {
  Precommit,
  Prevote,
  Proposal,
  TendermintMessage,
} from '#protocols/tendermint/messages.ts';
import { tendermint } from '#protocols/tendermint/protocol.ts';
import { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import { put, r, roster } from './fixtures/ids.ts';
import { blockOf, proposalOf, timeouts } from './hotstuff/statements.ts';
import { signed, signedRequest } from './pbft/statements.ts';

const most = limits.integerMax - 1;
const digest = 'd'.repeat(64);
const everybody = roster(limits.votersMax);
const long = (characters: number): string => '\u0001'.repeat(characters);

/** As many of the longest texts as an honest leader accepts, followed by shorter ones. */
function largest(): Batch {
  const requests = [limits.valueCharactersMax, 1_000, 50, 0].flatMap((characters) =>
    Array.from({ length: 200 }, (_, i) => signedRequest(most - i, put('k', long(characters)))),
  );
  let batch: Batch = [];
  for (const request of requests) {
    const more = firstBatch([...batch, request]);
    if (more.length > batch.length) batch = more;
  }
  return batch;
}
const batch = largest();

const vote: Vote = {
  kind: 'VOTE',
  phase: 'pre-commit',
  view: most,
  block: digest,
  justifyView: most,
  lockView: most,
};
const certificate: Certificate = {
  phase: 'pre-commit',
  view: most,
  block: digest,
  votes: everybody.map((id) => ({ ...signed(id, vote), share: 'a'.repeat(96) })),
};
const block: Block = {
  ...blockOf(1, null),
  view: most,
  height: most,
  justify: certificate,
  checkpoint: { height: most, digest },
  batch,
};
const tc = timeouts(most, [...everybody.keys()], most);
const hotStuffMessages: readonly HotStuffMessage[] = [
  { ...proposalOf(block, { tc }), decided: certificate },
  { type: 'BLOCKS', blocks: [block], lastQC: certificate },
  { type: 'STABLE', block, certificate },
  { type: 'REQUEST', requests: batch },
];

const commit: Commit = { kind: 'COMMIT', view: most, n: most, digest };
const commits = everybody.map((id) => signed(id, commit));
const pbftMessages: readonly PbftMessage[] = [
  { type: 'PRE-PREPARE', statement: signed(r(0), { ...commit, kind: 'PRE-PREPARE' }), batch },
  { type: 'DECIDED', batch, commits },
  { type: 'BATCH', n: most, batch },
];

const precommit: Precommit = { kind: 'PRECOMMIT', height: most, round: most, digest };
const prevote: Prevote = { ...precommit, kind: 'PREVOTE', validRound: most };
const proposal: Proposal = {
  ...prevote,
  kind: 'PROPOSAL',
  digest,
  proof: everybody.map((id) => signed(id, prevote)),
};
const tendermintMessages: readonly TendermintMessage[] = [
  { type: 'PROPOSAL', statement: signed(r(0), proposal), batch },
  { type: 'DECISION', batch, precommits: everybody.map((id) => signed(id, precommit)) },
];

/** Each message has an envelope of its own, as the host sends large ones. */
function arrives<M>(envelopes: EnvelopeCodec<M>, message: M): boolean {
  const clock = everybody.map(() => limits.integerMax);
  const heading = { cluster: 'c'.repeat(16), incarnation: most, lamport: most, clock };
  const [bytes] = envelopes.encode({ ...heading, steps: [most], messages: [message] });
  return bytes !== undefined && envelopes.decode(bytes).ok;
}

test('the largest batch fills more than 90 % of a message', () => {
  expect(JSON.stringify(batch).length).toBeGreaterThan(0.9 * limits.messageBytesMax);
});

test.each(hotStuffMessages.map((message) => [message.type, message] as const))(
  'the largest batch fits a %s of HotStuff',
  (_type, message) => expect(arrives(new EnvelopeCodec(hotStuff), message)).toBe(true),
);

test.each(pbftMessages.map((message) => [message.type, message] as const))(
  'the largest batch fits a %s of PBFT',
  (_type, message) => expect(arrives(new EnvelopeCodec(pbft), message)).toBe(true),
);

test.each(tendermintMessages.map((message) => [message.type, message] as const))(
  'the largest batch fits a %s of Tendermint',
  (_type, message) => expect(arrives(new EnvelopeCodec(tendermint), message)).toBe(true),
);

test('a liar cannot add a request to the largest batch', () => {
  expect(v.is(batchSchema, batch)).toBe(true);
  expect(v.is(batchSchema, [...batch, signedRequest(1)])).toBe(false);
});
