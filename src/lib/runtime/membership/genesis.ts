/** The founding statement of an epoch: who votes and who has a grant, under which rules and timing, from which state. */
import * as v from 'valibot';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { digestSchema, sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { initialRightsSchema } from '#protocols/shared/contract/service/rights.ts';
import { switchesProblem, votersMinOf } from '#protocols/shared/contract/switches.ts';
import { paceSchema, clusterTiming, type Timing } from '#protocols/shared/contract/timing.ts';
import { protocolNamed, roomProtocolNames, type RoomProtocolName } from '#protocols/registry.ts';
import { nameSchema } from '#signaling/rules/names.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { shareKeySchema } from './share-key.ts';

export const publicKeySchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));
export const roomCodeFieldSchema = v.pipe(v.string(), v.maxLength(16));
export const protocolNameSchema = v.picklist(roomProtocolNames);

const planNameSchema = v.pipe(v.string(), v.regex(/^[a-z][a-z-]{0,63}$/));

/** Names of switches, each once. Unknown names have no effect. */
export const switchNamesSchema = v.pipe(
  v.array(planNameSchema),
  v.maxLength(16),
  v.check((names) => new Set(names).size === names.length, 'a switch twice'),
);

/** Whether replicas make aggregates in an epoch with these switches: then each seat needs a BLS key. */
export function usesAggregateSignatures(
  protocol: RoomProtocolName,
  switches: readonly string[],
): boolean {
  return protocolNamed(protocol).usesAggregates?.(switches) ?? false;
}

const hexSchema = (digits: number) => v.pipe(v.string(), v.length(digits), v.regex(/^[0-9a-f]*$/));
const perSeat = (digits: number) =>
  v.pipe(v.array(hexSchema(digits)), v.maxLength(limits.votersMax));

/** The threshold keys: see `ThresholdKeyDeal` in `host/crypto/threshold-bls.ts`. Each seat checks its own part. */
const dealSchema = v.strictObject({
  commitments: v.strictObject({ COIN: perSeat(192), DECRYPT: perSeat(192) }),
  dealerKey: publicKeySchema,
  sealed: perSeat(160),
});

export const genesisSchema = v.pipe(
  v.strictObject({
    version: v.literal(1),
    room: roomCodeFieldSchema,
    /** The epoch's number, counted from 1. */
    epoch: integerSchema,
    protocol: protocolNameSchema,
    protocolVersion: integerSchema,
    profile: paceSchema,
    /** The voters. Their order sets the places on the ring and the columns of vector clocks. */
    roster: v.pipe(
      v.array(
        v.strictObject({
          id: replicaIdSchema,
          publicKey: publicKeySchema,
          /** Only up to 0.7.0. All signatures of the epoch cover it, so it cannot be left out of a proof. */
          name: v.exactOptional(nameSchema),
          /** The seat's BLS key. Present if and only if the protocol aggregates signatures. */
          shareKey: v.exactOptional(shareKeySchema),
        }),
      ),
      v.minLength(1),
      v.maxLength(limits.votersMax),
      v.check(
        (roster) => new Set(roster.map(({ id }) => id)).size === roster.length,
        'a seat twice',
      ),
    ),
    /** The room's founder, whose orders the cluster follows. */
    founder: replicaIdSchema,
    /** The members that have a grant, besides the founder and the voters (`rights.ts`). */
    members: initialRightsSchema.entries.members,
    /** The dealt threshold keys. The field is present if and only if the protocol needs them. */
    deal: v.exactOptional(dealSchema),
    /** The end of the previous epoch, where this one continues; `null`: it starts empty. */
    carried: v.nullable(
      v.strictObject({ cluster: digestSchema, index: integerSchema, state: digestSchema }),
    ),
    /** A classic bug that every replica of this epoch has, by its name in the harness; `null`: none. */
    bug: v.nullable(planNameSchema),
    /** The protocol's switches that are on, by name. */
    switches: switchNamesSchema,
    /** The switches that the number of seats has decided. It decides them again for the next epoch. */
    autoSwitches: v.exactOptional(switchNamesSchema),
    /** Set by *Try it under PBFT*: the first seat tells the two words again that it told in the previous epoch. */
    repeatsLie: v.exactOptional(v.literal(true)),
    /**
     * The creation time, in Unix ms on the facilitator's machine. An epoch that carries the state over keeps its
     * predecessor's time, so that two facilitators who order the same epoch get the same cluster id.
     */
    createdAt: integerSchema,
  }),
  v.check(
    ({ protocol, switches }) =>
      switchesProblem(switches, protocolNamed(protocol).switches) === null,
    'switches that exclude each other',
  ),
  v.check(
    ({ protocol, switches, roster }) =>
      roster.every(
        ({ shareKey }) => (shareKey !== undefined) === usesAggregateSignatures(protocol, switches),
      ),
    'BLS keys where none are used, or none where they are',
  ),
  v.check(({ protocol, roster: { length: n }, deal }) => {
    if (!protocolNamed(protocol).needsDealer) return deal === undefined;
    const isOfDegreeF = ({ length }: string[]) => length === sharesNeeded(n);
    return deal?.sealed.length === n && Object.values(deal.commitments).every(isOfDegreeF);
  }, 'threshold keys that do not fit the protocol or the roster'),
);
export type Genesis = v.InferOutput<typeof genesisSchema>;
export type RosterSeat = Genesis['roster'][number];

/** The names of a roster's seats. They stay outside the genesis, so that hiding one invalidates no signature. */
export const seatNamesSchema = v.pipe(
  v.array(v.strictObject({ id: replicaIdSchema, name: nameSchema })),
  v.maxLength(limits.votersMax),
);
export type SeatNames = v.InferOutput<typeof seatNamesSchema>;

/** The seats of `genesis` that have a name, in their order. A name in the genesis itself comes before `names`. */
export const namedRosterOf = ({ roster }: Genesis, names: SeatNames = []): SeatNames =>
  roster.flatMap(({ id, name: signed }) => {
    const name = signed ?? names.find((one) => one.id === id)?.name;
    return name === undefined ? [] : { id, name };
  });

/** What the facilitator signs. */
export const genesisText = (genesis: Genesis): string =>
  `synod/genesis/1 ${canonicalJson(genesis)}`;

/** 64 hex digits that name the cluster, in full. */
export const genesisDigest = (genesis: Genesis): string => sha256Hex(genesisText(genesis));

/** Whether `genesis` starts with the store at which `before` ended. */
export const continuesEpoch = (genesis: Genesis, before: Genesis): boolean =>
  genesis.carried?.cluster === genesisDigest(before);

/** Whether both have the same number, rules and seats. Two orders of one plan may differ in random keys. */
export const isSameEpochPlan = (one: Genesis, other: Genesis): boolean =>
  isSame(planOf(one), planOf(other));

function planOf({ epoch, protocol, profile, roster, bug, switches }: Genesis) {
  return { epoch, protocol, profile, seats: roster.map(({ id }) => id), bug, switches };
}

/** The short name of the cluster that every envelope carries: 16 hex digits. */
export const clusterIdOf = (genesis: Genesis): string => genesisDigest(genesis).slice(0, 16);

export const epochTimingOf = ({ profile, protocol, roster }: Genesis): Timing =>
  clusterTiming(profile, protocolNamed(protocol), roster.length);

/** The settings for the epoch's replicas and clients. */
export function epochSettingOf(genesis: Genesis): EpochConfig {
  const { founder, members } = genesis;
  const voters = genesis.roster.map(({ id }) => id);
  const { signed: toleratesLiars, folder } = protocolNamed(genesis.protocol);
  return {
    cluster: clusterIdOf(genesis),
    genesis: genesisDigest(genesis),
    number: genesis.epoch,
    protocol: genesis.protocol,
    protocolVersion: genesis.protocolVersion,
    protocolFolder: folder,
    voters,
    keys: genesis.roster.map(({ publicKey }) => publicKey),
    shareKeys: genesis.roster.flatMap(({ shareKey }) => shareKey?.key ?? []),
    ...(genesis.deal && { deal: genesis.deal }),
    timing: epochTimingOf(genesis),
    bug: genesis.bug,
    switches: genesis.switches,
    rights: { founder, seats: voters, members, toleratesLiars },
  };
}

/**
 * An error message if the cluster has a newer version of its protocol than this page, otherwise `null`. An older cluster
 * goes on: the door admits only one build, so all its replicas have today's core, and sign with the genesis's version.
 */
export function protocolVersionProblem({ protocol, protocolVersion }: Genesis): string | null {
  const { title, version } = protocolNamed(protocol);
  if (protocolVersion <= version) return null;
  return `This cluster runs a newer ${title} than this page has. Reload every tab, then change the cluster.`;
}

/** Why an epoch with this roster cannot start, in words, or `null`. */
export function rosterProblem(
  protocol: Genesis['protocol'],
  seats: number,
  on: readonly string[] = [],
): string | null {
  const { title, votersMax } = protocolNamed(protocol);
  const votersMin = votersMinOf(protocolNamed(protocol), on);
  if (seats < votersMin)
    return `${title} needs at least ${votersMin === 1 ? 'one replica' : `${votersMin} replicas`}; there are ${seats}.`;
  if (seats > votersMax) return `${title} takes at most ${votersMax} replicas; there are ${seats}.`;
  return null;
}
