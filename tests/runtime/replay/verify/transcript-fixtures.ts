/** A PBFT room with real keys, and its export. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { DecisionCertificate, Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import {
  signedText,
  type Signed,
  type Statement,
} from '#protocols/shared/kit/signatures/signed.ts';
import { transcriptLines } from '#protocols/shared/kit/evidence/transcript.ts';
import { genesisText, type Genesis } from '#runtime/membership/genesis.ts';
import type { Identity } from '#runtime/room/seats/identity.ts';
import { verificationContextOf } from '#runtime/room/accountability/verification-context.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { protocols, type ProtocolName } from '#protocols/registry.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { identityOf } from '../../../setup/identities.ts';

/** A fixed key pair for each number. */
const identity = (i: number): Identity => identityOf(new Uint8Array(32).fill(i + 1));

const names = ['Ana', 'Ben', 'Caro', 'Dan'];
const seats = names.map((_, i) => identity(i));
const facilitator = identity(9);

export const pbftGenesis: Genesis = {
  version: 1,
  room: 'ABCD',
  epoch: 1,
  protocol: 'pbft',
  protocolVersion: protocols.pbft.version,
  profile: 'wifi',
  roster: seats.map(({ id, publicKey }) => ({ id, publicKey: bytesToHex(publicKey) })),
  founder: replicaIdOfNumber(0),
  members: [],
  carried: null,
  bug: null,
  switches: [],
  createdAt: 1_000,
};

/** The same room under another protocol. */
export const genesisFor = (protocol: ProtocolName): Genesis => ({
  ...pbftGenesis,
  protocol,
  protocolVersion: protocols[protocol].version,
});

export const pbftVerificationContext = verificationContextOf(pbftGenesis);
export const memberIdOfSeat = (i: number) => (seats[i] as Identity).id;

const signText = (text: string, { secretKey }: Identity): string =>
  bytesToHex(ed25519.sign(utf8ToBytes(text), secretKey));

/** `body` signed by seat `i`. */
export function signedBySeat<B extends Statement>(
  i: number,
  body: B,
  { domain } = pbftVerificationContext,
): Signed<B> {
  const { id, secretKey, publicKey } = seats[i] as Identity;
  const signature = signText(signedText(domain, body), { id, secretKey, publicKey });
  return { body, signer: id, signature };
}

/** The first line, signed by the facilitator. */
export function signedGenesisLine(of: Genesis = pbftGenesis) {
  const publicKey = bytesToHex(facilitator.publicKey);
  const { version } = storedFormats.transcript;
  const signature = signText(genesisText(of), facilitator);
  const named = of.roster.map(({ id }, i) => ({ id, name: names[i] }));
  return { version, genesis: of, publicKey, signature, names: named };
}

export function buildTranscript({
  of = pbftGenesis,
  statements = [],
  certificates = [],
  evidence = [],
}: {
  readonly of?: Genesis;
  readonly statements?: readonly Signed[];
  readonly certificates?: readonly DecisionCertificate[];
  readonly evidence?: readonly Evidence[];
}): string[] {
  const held = certificates.map((votes, i) => ({ replica: memberIdOfSeat(i), votes }));
  return [
    ...transcriptLines({
      genesis: signedGenesisLine(of),
      statements,
      certificates: held,
      evidence,
    }),
  ];
}
