/** The configuration that all replicas of one cluster share. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import type { SlotSetting } from '#protocols/shared/slots/setting.ts';

export const realCoinsSwitch: Switch = {
  name: 'real-coins',
  title: 'A real coin in every round',
  benefit: 'The agreements run as in the paper. Otherwise only every third round has a real coin.',
  costs:
    'A slot takes twice the messages, three times the delays, and a pairing check for each coin.',
};

export const noEncryptionSwitch: Switch = {
  name: 'no-encryption',
  title: 'No encryption',
  benefit: 'Batches travel as they are: one message delay less, and nothing to decrypt.',
  costs: 'The network can read the batches, and keep a command out by delaying its batch.',
};

export interface Setting extends SlotSetting {
  /** The paper's batch size B: a replica samples its batch from this many pending requests (HBR1). */
  readonly requestsPerSlot: number;
  readonly usesEncryption: boolean;
  /** Whether only every third round of an agreement has a real coin (CC11). */
  readonly usesFixedCoins: boolean;
}

export type BadgerOptions = Partial<Pick<Setting, 'checkpointEvery' | 'requestsPerSlot'>>;

/** Checkpoints are frequent, because a restarted replica replays all slots after its stable checkpoint. */
const checkpointEveryMax = 8;

export function settingOf(
  voters: readonly ReplicaId[],
  switches: readonly string[],
  options: BadgerOptions = {},
): Setting {
  const checkpointEvery = Math.min(options.checkpointEvery ?? Infinity, checkpointEveryMax);
  return {
    voters,
    checkpointEvery,
    window: 2 * checkpointEvery,
    requestsPerSlot: options.requestsPerSlot ?? limits.requestsPerMessageMax,
    usesEncryption: !switches.includes(noEncryptionSwitch.name),
    usesFixedCoins: !switches.includes(realCoinsSwitch.name),
  };
}
