/**
 * How tabs learn of membership changes (T4). Traces of other tabs never change the seats. A tab believes its own
 * replica, a majority of the voters that it knows so far, and a facilitator. The last is for latecomers: after several
 * changes, the voters of the genesis may all have left.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import {
  compareLogFreshness,
  configurationKeyOf,
  configurationAtLogEndSchema,
  type Membership,
  type ConfigurationAtLogEnd,
} from '#runtime/membership/membership.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

/** The configuration that the sender's tab believes. Facilitators and present or former seats send it. */
export const membershipClaimSchema = v.strictObject({
  type: v.literal('seats'),
  cluster: clusterIdSchema,
  latest: configurationAtLogEndSchema,
});
export type MembershipClaim = v.InferOutput<typeof membershipClaimSchema>;

const storedSchema = v.pipe(v.string(), v.parseJson(), membershipClaimSchema);

/** How many members' claims are kept, so that Sybil identities cannot fill the memory. */
const claimsMax = 256;

export interface MembershipExchangeOptions {
  /** Keeps the known membership across a reload. */
  readonly storage: KeyValueStorage;
  readonly self: MemberId;
  readonly isFacilitator: (member: MemberId) => boolean;
  readonly broadcast: (claim: MembershipClaim) => void;
  /** Called when the cluster's membership has changed. */
  readonly changed: () => void;
}

interface Epoch {
  readonly setting: Pick<EpochConfig, 'cluster' | 'protocol'>;
  readonly membership: Membership;
}

export class MembershipExchange {
  readonly #options: MembershipExchangeOptions;
  /** The newest claim of each member. It may arrive before the room config of its epoch. */
  readonly #claims = new Map<MemberId, MembershipClaim>();
  /** The running epoch; `null` unless its protocol supports membership changes. */
  #epoch: Epoch | null = null;
  /** The configuration that this tab has stored and broadcast, by {@link configurationKeyOf}. */
  #settled = '';
  #hasChanged = false;
  #hasSat = false;

  constructor(options: MembershipExchangeOptions) {
    this.#options = options;
  }

  /** Starts an epoch, from what this browser knew of it before a reload. */
  begin(epoch: Epoch): void {
    const { setting, membership } = epoch;
    const mayChange = protocolNamed(setting.protocol).operations.includes('changeMembership');
    this.#epoch = mayChange ? epoch : null;
    if (!mayChange) return;
    this.#settled = configurationKeyOf(membership.latest);
    this.#hasChanged = false;
    this.#hasSat = membership.members.includes(this.#options.self);
    const stored = v.safeParse(storedSchema, this.#options.storage.get(this.#storageKey));
    if (stored.success && stored.output.cluster === setting.cluster) {
      membership.adopt(stored.output.latest);
    }
    this.#settle();
  }

  /** Handles a summary of this tab's own replica. */
  learn(summary: ReplicaSummary): void {
    this.#epoch?.membership.learn(summary);
    this.#settle();
  }

  /** Handles the configuration that `from` claims to be current. */
  onClaim(from: MemberId, claim: MembershipClaim): void {
    const isKept = this.#claims.has(from) || this.#claims.size < claimsMax || this.#counts(from);
    if (isKept) this.#claims.set(from, claim);
    this.#settle();
  }

  /** This tab's claim about the changed membership, if it has one, to send to a member who connects later. */
  catchUpMessages(): readonly MembershipClaim[] {
    const { self, isFacilitator } = this.#options;
    const speaks = this.#hasSat || isFacilitator(self);
    return this.#epoch && this.#hasChanged && speaks ? [claimOf(this.#epoch)] : [];
  }

  #counts(member: MemberId): boolean {
    const isSeat = this.#epoch?.membership.members.includes(member) ?? false;
    return isSeat || this.#options.isFacilitator(member);
  }

  #settle(): void {
    const epoch = this.#epoch;
    if (!epoch) return;
    const { membership } = epoch;
    for (let next = this.#newer(epoch); next; next = this.#newer(epoch)) membership.adopt(next);
    if (configurationKeyOf(membership.latest) === this.#settled) return;
    const { self, broadcast, changed } = this.#options;
    this.#settled = configurationKeyOf(membership.latest);
    this.#hasChanged = true;
    this.#hasSat ||= membership.members.includes(self);
    this.#options.storage.set(this.#storageKey, JSON.stringify(claimOf(epoch)));
    for (const claim of this.catchUpMessages()) broadcast(claim);
    changed();
  }

  /** A confirmed configuration from a newer log than the known one. */
  #newer({ setting, membership }: Epoch): ConfigurationAtLogEnd | undefined {
    const claimsOf = (members: readonly MemberId[]): readonly ConfigurationAtLogEnd[] =>
      members.flatMap((member) => {
        const claim = this.#claims.get(member);
        return claim?.cluster === setting.cluster ? claim.latest : [];
      });
    const ofFacilitators = claimsOf([...this.#claims.keys()].filter(this.#options.isFacilitator));
    const ofMajorities = [membership.voters, membership.votersOld].flatMap((voters) =>
      confirmed(claimsOf(voters), majority(voters.length)),
    );
    return [...ofFacilitators, ...ofMajorities].find(
      (latest) => compareLogFreshness(latest, membership.latest) > 0,
    );
  }

  get #storageKey(): string {
    return `synod-seats/${this.#options.self}`;
  }
}

const claimOf = ({ setting, membership }: Epoch): MembershipClaim => ({
  type: 'seats',
  cluster: setting.cluster,
  latest: membership.latest,
});

/**
 * The configurations that `needed` claims agree on. Each has the log position that all these claims have reached, so a
 * Byzantine replica cannot inflate it.
 */
function confirmed(
  claims: readonly ConfigurationAtLogEnd[],
  needed: number,
): readonly ConfigurationAtLogEnd[] {
  const counts = new Map<string, number>();
  const newestFirst = claims.toSorted((one, other) => compareLogFreshness(other, one));
  return newestFirst.filter((latest) => {
    const count = (counts.get(configurationKeyOf(latest)) ?? 0) + 1;
    counts.set(configurationKeyOf(latest), count);
    return count === needed;
  });
}
