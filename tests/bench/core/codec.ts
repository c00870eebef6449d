/** Compares the cost of encoding and decoding a message with the binary codec and with JSON. */
import type { RaftMessage } from '#protocols/raft/messages.ts';
import { raft } from '#protocols/raft/protocol.ts';
import { EnvelopeCodec } from '#runtime/host/envelope-codec.ts';
import {
  measureInterleaved,
  median,
  medianRatio,
  secondsToRun,
  type BenchOptions,
  type ResultRow,
} from './measure.ts';
import { benchRequestOf } from './closed-loop.ts';

function append(count: number): RaftMessage {
  const entries = Array.from({ length: count }, (_, i) => {
    return { kind: 'command', term: 3, request: benchRequestOf(100_000 + i, 64) } as const;
  });
  const term = 3;
  const prevLogIndex = 100_002;
  const prevLogTerm = 3;
  const leaderCommit = 100_002;
  const round = 77;
  return { type: 'AppendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit, round };
}

const messages: Readonly<Record<string, RaftMessage>> = {
  'AppendEntries, 1 entry': append(1),
  'AppendEntries, 64 entries': append(64),
  AppendEntriesResponse: {
    type: 'AppendEntriesResponse',
    success: true,
    term: 3,
    matchIndex: 100_066,
    round: 77,
  },
};

const binaryEnvelopes = new EnvelopeCodec(raft);
const jsonEnvelopes = new EnvelopeCodec({ message: raft.message });

function bytesOf(envelopes: EnvelopeCodec<RaftMessage>, message: RaftMessage): Uint8Array {
  const head = { cluster: '0123456789abcdef', incarnation: 1, lamport: 12_345 };
  const [bytes] = envelopes.encode({ ...head, clock: [1_234, 2_345, 3_456], messages: [message] });
  return bytes as Uint8Array;
}
const through = (envelopes: EnvelopeCodec<RaftMessage>, message: RaftMessage) =>
  envelopes.decode(bytesOf(envelopes, message));

/** Repeats each message until a measurement takes some ten milliseconds. */
export async function* measureCodec(options: BenchOptions): AsyncGenerator<ResultRow> {
  if (!options.includes('raft')) return;
  for (const [name, message] of Object.entries(messages)) {
    const times = name.includes('64') ? 500 : 20_000;
    const cost = (envelopes: EnvelopeCodec<RaftMessage>) => () => {
      const run = () => {
        for (let i = 0; i < times; i++) through(envelopes, message);
      };
      return (secondsToRun(run) / times) * 1e6;
    };
    const binary = cost(binaryEnvelopes);
    const json = cost(jsonEnvelopes);
    for (const warm of [binary, json]) warm();
    const all = await measureInterleaved(options, name, { binary, json });
    yield {
      message: name,
      'binary µs': Number(median(all.binary).toFixed(2)),
      'json µs': Number(median(all.json).toFixed(2)),
      'json : binary': Number(medianRatio(all.json, all.binary).toFixed(1)),
      'binary bytes': bytesOf(binaryEnvelopes, message).length,
      'json bytes': bytesOf(jsonEnvelopes, message).length,
    };
  }
}
