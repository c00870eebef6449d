/** What keeps a large cluster within one Wi-Fi: few batches at once, few copies of a NEW-VIEW, and few bytes. */
import { hash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import { settingOf } from '#protocols/pbft/setting.ts';
import { suspicionTicks } from '#protocols/shared/client/core.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { present } from '../../setup/present.ts';
import { r } from '../fixtures/ids.ts';
import { ProgressCluster } from '../progress/cluster.ts';
import { statusMessage, unknownDigest } from './fixtures.ts';
import {
  batch,
  checkpoint,
  commit,
  messageWith,
  newView,
  prepare,
  prePrepare,
  signed,
  viewChange,
} from './statements.ts';
import { PbftTestBench, sentOfType } from './test-bench.ts';

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

test.each([
  [4, 8],
  [7, 2],
  [25, 1],
])('[P4] the primary of %i replicas has %i batches in progress', (n, batches) => {
  const bench = new PbftTestBench({ n, self: r(0) });
  const effects = upTo(20).flatMap((i) => bench.request(i + 1));
  expect(sentOfType(effects, 'PRE-PREPARE')).toHaveLength(batches);
});

test('[P22] three of twelve replicas answer a question with the NEW-VIEW, and each within four questions', () => {
  const begun = messageWith(
    newView(
      1,
      upTo(9).map((i) => viewChange(r(i), 1)),
    ),
  );
  const benches = upTo(12).map((i) => new PbftTestBench({ n: 13, self: r(i) }));
  for (const bench of benches) bench.receive(begun, r(1));
  const answers = (bench: PbftTestBench): boolean => {
    bench.timeout('answers');
    return sentOfType(bench.receive(statusMessage(), r(12)), 'NEW-VIEW').length > 0;
  };
  const senders = upTo(4).map(() => benches.filter(answers));
  expect(senders.map(({ length }) => length)).toEqual([3, 3, 3, 3]);
  expect(new Set(senders.flat()).size).toBe(12);
});

describe('on the wire', () => {
  const wire = new EnvelopeCodec(pbft);
  const head = { cluster: 'ab'.repeat(8), incarnation: 1, lamport: 1, clock: [], steps: [1] };
  const bytesOf = (message: object) =>
    present(wire.encode({ ...head, messages: [message as PbftMessage] })[0]);
  /** Real signatures do not compress. */
  const real = <S extends Signed>(statement: S): S => ({
    ...statement,
    signature: hash('sha512', JSON.stringify(statement)),
  });
  const vote = real(prepare(r(1), 0, 1, batch(1)));
  const complaint = signed(r(1), { kind: 'COMPLAINT', view: 1 });

  /** Each replica has heard another quorum for its checkpoint and for each of `slots`. */
  function fullNewView(n: number, slots: number): PbftMessage {
    const random = new SeededRandom(1, 'quorums');
    const quorum = () => random.shuffle(upTo(n).map((i) => r(i))).slice(0, byzantineQuorum(n));
    const certificateOf = (slot: number) => ({
      prePrepare: real(prePrepare(0, slot, batch(slot))),
      prepares: quorum()
        .slice(1)
        .map((id) => real(prepare(id, 0, slot, batch(slot)))),
    });
    const viewChanges = quorum().map((id) => {
      const checkpoints = quorum().map((other) => real(checkpoint(other, 16, unknownDigest)));
      const prepared = upTo(slots).map((i) => certificateOf(17 + i));
      return real(viewChange(id, 1, { stable: 16, checkpoints, prepared }));
    });
    return messageWith(newView(1, viewChanges));
  }

  test.each([
    messageWith(vote),
    messageWith(commit(r(1), 0, 1, batch(1))),
    messageWith(checkpoint(r(1), 16, unknownDigest)),
    { type: 'COMPLAINT', statement: complaint },
    messageWith(viewChange(r(1), 1)),
    { ...messageWith(viewChange(r(1), 1)), complaints: [complaint] },
    fullNewView(4, 2),
  ])('a $type arrives unchanged, in less than half the bytes of its JSON', (message) => {
    const bytes = bytesOf(message);
    expect(wire.decode(bytes)).toEqual({ ok: true, value: { ...head, messages: [message] } });
    expect(bytes.length).toBeLessThan(JSON.stringify(message).length / 2);
  });

  test.each([
    ['a further field', { ...vote, share: 'ab' }],
    ['a short signature', { ...vote, signature: 'ab' }],
    ['a digest in capitals', { ...vote, body: { ...vote.body, digest: 'AB'.repeat(32) } }],
    ['another kind', commit(r(1), 0, 1, batch(1))],
  ])("a liar's vote with %s stays malformed", (_, statement) => {
    expect(wire.decode(bytesOf({ type: 'PREPARE', statement })).ok).toBe(false);
  });

  test.each(upTo(25).map((i) => i + 7))(
    'the NEW-VIEW of %i replicas just before a checkpoint has less than 32 kB',
    (n) => {
      const { checkpointEvery } = settingOf(
        upTo(n).map((i) => r(i)),
        {},
      );
      expect(bytesOf(fullNewView(n, checkpointEvery)).length).toBeLessThan(32_000);
    },
  );

  test('a NEW-VIEW that would not fit one message as evidence is refused', () => {
    expect(wire.decode(bytesOf(fullNewView(31, 10)))).toEqual({ ok: false, error: 'too large' });
  });
});

test.each([
  ['only the next primary', [0], 1],
  ['all, if the next primary is absent too', [0, 1], 14],
])('[P28] after complaints, the VIEW-CHANGEs of 16 replicas reach %s', (_whom, crashed, count) => {
  const cluster = new ProgressCluster('pbft', { nodes: 16, switches: ['complaints'] });
  const receivers = new Set<number>();
  cluster.onEnvelope = ({ from, to }, messages) => {
    const isViewChange = (messages as PbftMessage[]).some(({ type }) => type === 'VIEW-CHANGE');
    if (isViewChange && from !== to && !crashed.includes(to)) receivers.add(to);
  };
  for (const seat of crashed) cluster.crash(seat);
  expect(cluster.write(5)).toBeLessThan((crashed.length + 1) * cluster.timeout);
  expect(receivers.size).toBe(count);
});

test('[P29] 16 replicas leave a crashed primary before their timeout, and one that still talks after it', () => {
  const [crashed, talking] = [
    { type: 'crash', machine: 0, write: 'lost' } as const,
    { type: 'filter', from: 0, to: null, message: 'PRE-PREPARE' } as const,
  ].map((fault) => {
    const cluster = new ProgressCluster('pbft', { nodes: 16, switches: ['complaints'] });
    const {
      clientRetryTicks: retryTicks,
      flightTicks,
      electionTicksMin,
    } = cluster.simulation.timing;
    cluster.act(fault);
    return (cluster.write(5) - suspicionTicks({ retryTicks, flightTicks })) / electionTicksMin;
  });
  expect(crashed).toBeLessThan(1);
  expect(talking).toBeGreaterThan(1);
  expect(talking).toBeLessThan(2);
});
