/** Files of saved runs, made from simulated replicas. */
import { sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';
import { protocols, type ProtocolName } from '#protocols/registry.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type {
  IncarnationHeader,
  SavedRunHeader,
} from '#runtime/room/recording/saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { concatChunks, encodeJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import {
  recordIncarnations,
  type RecordedIncarnation,
  type RecordedRunOptions,
} from '../../protocols/fixtures/recordings.ts';
import { memberOfClient } from '#runtime/simulator/client-members.ts';
import { gzip } from '#runtime/platform/gzip.ts';

export const testCodeVersion = '0123456789abcdef';
export const testSavedRunHeader: SavedRunHeader = {
  type: 'run',
  // The last format without a chronicle.
  version: 4,
  room: 'K7PQ2X',
  savedAt: 0,
  anonymous: false,
  missing: [],
  names: [],
  recordBytes: 0,
  gaps: [],
  omitted: [],
};

/** Has only the form of a deal: a replay takes coins and batches from the recorded answers. */
function dealFor(n: number): NonNullable<Genesis['deal']> {
  const zeros = (count: number, digits: number) => Array<string>(count).fill('0'.repeat(digits));
  const points = zeros(sharesNeeded(n), 192);
  const commitments = { COIN: points, DECRYPT: points };
  return { commitments, dealerKey: '0'.repeat(64), sealed: zeros(n, 160) };
}

export function genesisOf(
  protocol: ProtocolName,
  { createArgs: [context], rights }: RecordedIncarnation,
): Genesis {
  return {
    version: 1,
    room: testSavedRunHeader.room,
    epoch: 1,
    protocol,
    protocolVersion: protocols[protocol].version,
    profile: 'fast',
    roster: context.voters.map((id, i) => ({
      id,
      publicKey: '0'.repeat(64),
      name: `Replica ${i}`,
    })),
    ...(protocols[protocol].needsDealer && { deal: dealFor(context.voters.length) }),
    founder: memberOfClient(0),
    members: rights.members,
    carried: null,
    bug: null,
    switches: [...(context.switches ?? [])],
    createdAt: 0,
  };
}

/** The incarnation as a tab records it: with the protocol's own rule for snapshots. */
export function recordLikeTabs(
  protocol: ProtocolName,
  size: RecordedRunOptions = { eventsMax: 1_500 },
): readonly RecordedIncarnation[] {
  const harness = harnessOf(protocol);
  const create = (context: Parameters<typeof harness.create>[0]) =>
    harness.protocol.create(context);
  return recordIncarnations({ ...harness, create }, 1, size);
}

interface Changes {
  readonly run?: Partial<SavedRunHeader>;
  readonly genesis?: Partial<Genesis>;
  readonly code?: string;
}

export async function savedRunFileOf(
  protocol: ProtocolName,
  incarnations: readonly RecordedIncarnation[],
  changes: Changes = {},
): Promise<Bytes> {
  const parts = [await gzip([encodeJsonLine({ ...testSavedRunHeader, ...changes.run })])];
  for (const [i, incarnation] of incarnations.entries()) {
    const head: IncarnationHeader = {
      type: 'life',
      member: incarnation.createArgs[0].self,
      name: `Replica ${i}`,
      incarnation: incarnationNumberOf(incarnation),
      genesis: { ...genesisOf(protocol, incarnation), ...changes.genesis },
      base: null,
      code: changes.code ?? testCodeVersion,
    };
    parts.push(await gzip([encodeJsonLine(head), new TextEncoder().encode(incarnation.text)]));
  }
  return concatChunks(parts);
}

/** Counts the starts of its replica. */
export const incarnationNumberOf = ({ text }: RecordedIncarnation): number =>
  Number(/"incarnation":(\d+)/.exec(text)?.[1] ?? 1);
