/** The configuration that all replicas of one cluster share, and the values derived from it. */
import type { ReadMode } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import { type SlotSetting, statementBytesMax } from '#protocols/shared/slots/setting.ts';
import { countAbsentInARow, type Outage } from '#protocols/shared/contract/display/outage.ts';
import { type Ticks } from '#protocols/shared/contract/replica.ts';

// Optimisations that an epoch may turn on (Castro and Liskov, OSDI '99, §5.1). They change what a client waits for.
const tentative: Switch = {
  name: 'tentative-execution',
  title: 'Tentative execution',
  benefit: 'Replicas answer once a slot is prepared, before it commits: one message delay less.',
  costs:
    'A client needs 2f + 1 such answers instead of f + 1, and a view change may undo the newest batch.',
};

const readOnly: Switch = {
  name: 'read-only',
  title: 'Read-only requests',
  benefit: 'A read is not ordered: every replica answers at once from its committed state.',
  costs:
    'Clients need 2f + 1 equal answers, for writes too. A primary that leaves out f replicas can make them wait.',
};

// Replicas complain before they leave a view, as in BFT-SMaRt and Concord-BFT (P24 to P26).
const complaints: Switch = {
  name: 'complaints',
  title: 'Complaints',
  benefit:
    'A backup that has waited too long complains, and keeps voting until f + 1 replicas complain.',
  costs: 'A view change takes one more round of signed messages.',
  isOnInRooms: true,
  messages: ['COMPLAINT'],
};

export const switches: readonly Switch[] = [tentative, readOnly, complaints];

/** Converts the names of the enabled switches into PBFT's options. */
export function optionsFromSwitches(
  names: readonly string[] = [],
): Pick<PbftOptions, 'tentative' | 'readOnly' | 'complaints'> {
  return {
    tentative: names.includes(tentative.name),
    readOnly: names.includes(readOnly.name),
    complaints: names.includes(complaints.name),
  };
}

/**
 * A client needs f + 1 equal replies, since one of them is honest (P1). With read-only requests it needs a quorum: a
 * write must reach f + 1 honest replicas, so that the quorum of every later read includes one of them.
 */
export function repliesNeeded(n: number, enabled: readonly string[]): number {
  return optionsFromSwitches(enabled).readOnly ? byzantineQuorum(n) : faultsTolerated(n) + 1;
}

/** The unordered read modes that a client may use with these switches. */
export function readModesOf(enabled: readonly string[]): readonly ReadMode[] {
  return optionsFromSwitches(enabled).readOnly ? ['quorum'] : [];
}

export interface Setting extends SlotSetting {
  /** Whether slots are executed before they are committed (`rules.ts`). */
  readonly tentative: boolean;
  /** Whether reads are answered without being ordered (`rules.ts`). */
  readonly readOnly: boolean;
  /** Whether a timeout leads to a complaint, and not yet to a view change (`complaints.ts`). */
  readonly complaints: boolean;
}

export interface PbftOptions {
  /** How often a checkpoint is taken, at most `limits.slotsInWindowMax / 2`. The window is twice as wide. */
  readonly checkpointEvery: number;
  readonly tentative: boolean;
  readonly readOnly: boolean;
  readonly complaints: boolean;
}

/** Limits the votes between two checkpoints, because a VIEW-CHANGE carries them all to every other replica. */
const votesPerIntervalMax = 96;

/**
 * Chooses the checkpoint interval K and the window L. They are below the 100 and 200 of OSDI '99: a NEW-VIEW with a
 * full window must fit one message, and a view change must take only seconds on a shared Wi-Fi network.
 */
export function settingOf(voters: readonly ReplicaId[], options: Partial<PbftOptions>): Setting {
  const quorum = byzantineQuorum(voters.length);
  const slots = Math.floor(limits.messageBytesMax / (quorum * quorum * statementBytesMax));
  const intervalMax = Math.floor(
    Math.min(slots / 2, limits.slotsInWindowMax / 2, votesPerIntervalMax / quorum),
  );
  const checkpointEvery = Math.max(
    1,
    Math.min(options.checkpointEvery ?? intervalMax, intervalMax),
  );
  const { tentative = false, readOnly = false, complaints = false } = options;
  return { voters, checkpointEvery, window: 2 * checkpointEvery, tentative, readOnly, complaints };
}

/** From 16 replicas on, timeouts are long, and the n² copies of VIEW-CHANGEs can fill a Wi-Fi for seconds (P28, P29). */
export const largeClusterMin = 16;
export const isLarge = ({ voters }: Setting): boolean => voters.length >= largeClusterMin;

/** v mod n (§4): the primary of a view. */
export function primaryOf(view: number, { voters }: Pick<Setting, 'voters'>): ReplicaId {
  return voters[view % voters.length] as ReplicaId;
}

/**
 * The delay that an outage causes: one timeout per failed primary in a row. At most f fail, so there is no backoff
 * (P19).
 */
export function failoverTicks(outage: Outage): Ticks {
  return countAbsentInARow(outage, outage.leader) * outage.timing.electionTicksMax;
}
