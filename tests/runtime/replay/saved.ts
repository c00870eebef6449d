/** Files of saved runs, made from simulated replicas. */
import { sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';
import { protocols, type ProtocolName } from '#protocols/registry.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { LifeLine, RunLine } from '#runtime/room/recording/lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip, joined, lineOf } from '#runtime/room/recording/text.ts';
import { formats } from '#runtime/version/formats.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { livesOf, type Life, type Size } from '../../protocols/fixtures/lives.ts';

export const code = '0123456789abcdef';
export const run: RunLine = {
  type: 'run',
  version: formats.savedRun.version,
  room: 'K7PQ2X',
  savedAt: 0,
  anonymous: false,
  missing: [],
};

/** Has only the form of a deal: a replay takes coins and batches from the recorded answers. */
function dealFor(n: number): NonNullable<Genesis['deal']> {
  const zeros = (count: number, digits: number) => Array<string>(count).fill('0'.repeat(digits));
  const points = zeros(sharesNeeded(n), 192);
  const commitments = { COIN: points, DECRYPT: points };
  return { commitments, dealerKey: '0'.repeat(64), sealed: zeros(n, 160) };
}

export function genesisOf(protocol: ProtocolName, { born: [context] }: Life): Genesis {
  return {
    version: 1,
    room: run.room,
    epoch: 1,
    protocol,
    protocolVersion: protocols[protocol].version,
    profile: 'fast',
    roster: context.voters.map((id, i) => ({
      id,
      publicKey: '0'.repeat(64),
      name: `Replica ${i}`,
    })),
    ...(protocols[protocol].isDealt && { deal: dealFor(context.voters.length) }),
    carried: null,
    bug: null,
    switches: [...(context.switches ?? [])],
    createdAt: 0,
  };
}

/** The incarnation as a tab records it: with the protocol's own rule for snapshots. */
export function recorded(
  protocol: ProtocolName,
  size: Size = { eventsMax: 1_500 },
  harness = harnessOf(protocol),
): readonly Life[] {
  const create = (context: Parameters<typeof harness.create>[0]) =>
    harness.protocol.create(context);
  return livesOf({ ...harness, create }, 1, size);
}

interface Changes {
  readonly run?: Partial<RunLine>;
  readonly genesis?: Partial<Genesis>;
  readonly code?: string;
}

export async function fileOf(
  protocol: ProtocolName,
  lives: readonly Life[],
  changes: Changes = {},
): Promise<Bytes> {
  const parts = [await gzip([lineOf({ ...run, ...changes.run })])];
  for (const [i, life] of lives.entries()) {
    const head: LifeLine = {
      type: 'life',
      member: life.born[0].self,
      name: `Replica ${i}`,
      incarnation: incarnationOf(life),
      genesis: { ...genesisOf(protocol, life), ...changes.genesis },
      base: null,
      code: changes.code ?? code,
    };
    parts.push(await gzip([lineOf(head), new TextEncoder().encode(life.text)]));
  }
  return joined(parts);
}

/** Counts the starts of its replica. */
export const incarnationOf = ({ text }: Life): number =>
  Number(/"incarnation":(\d+)/.exec(text)?.[1] ?? 1);
