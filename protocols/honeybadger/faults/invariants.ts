/** The invariants of HoneyBadger, checked from outside after every step of every honest replica. */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { agreementKey } from '#protocols/shared/kit/agreement/agreement.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { differsFromFirst, SlotInvariants } from '#protocols/shared/slots/faults.ts';
import { broadcastKey } from '../durable.ts';
import type { BadgerNote } from '../events.ts';
import { topicOf } from '../evidence.ts';
import { type BadgerMessage, type BadgerStatement, instanceOf, proposalIdOf } from '../messages.ts';
import { digestWithVotes } from '../rules.ts';
import type { BadgerEffect, BadgerState, Slot } from '../state.ts';

type ReportViolation = (id: string, text: string) => void;

export function createChecker(diskOf: DiskLookup): Checker<BadgerMessage, BadgerState, BadgerNote> {
  const slotInvariants = new SlotInvariants({
    execution: 'HBI1',
    bounds: 'K11',
    checkpoints: 'HBI1',
  });
  const firstSeen: FirstOutcomes = {
    subsets: new Map(),
    deliveredDigests: new Map(),
    agreementOutputs: new Map(),
  };
  /** The first statement that each signer has sent on each topic, to detect equivocation. */
  const sentByTopic = new Map<string, BadgerStatement>();
  return {
    check(state, effects) {
      const violations: Violation[] = [];
      const fail: ReportViolation = (id, text) =>
        violations.push({ id, text: `${state.self} ${text}` });
      const { slots, executed, stable, setting } = state;
      for (let n = Math.max(stable.n + 1, executed); n <= executed + 2; n++) {
        const slot = slots.get(n);
        if (slot) checkSlot(slot, firstSeen, fail);
      }
      for (const effect of effects) checkShares(state, effect, fail);
      if (slots.size > 2 * setting.window + 4) fail('K11', `keeps ${slots.size} slots`);
      slotInvariants.check(state, effects, violations);
      return violations;
    },
    checkSent(self, effect) {
      if (effect.type !== 'send' || !('statement' in effect.message)) return [];
      const { body, signer } = effect.message.statement;
      if (signer !== self) return [];
      const topic = `${self} ${topicOf(body)}`;
      const first = sentByTopic.get(topic);
      if (first) return isSame(first, body) ? [] : [{ id: 'HBI6', text: `${topic}: two versions` }];
      sentByTopic.set(topic, body);
      return isDurable(body, diskOf, self) ? [] : [{ id: 'K2', text: `${topic}: not on its disk` }];
    },
    markCrashed: () => undefined,
    markByzantine: () => undefined,
  };
}

/** The first subset of each slot, and the first delivery and output of each instance, at any honest replica. */
interface FirstOutcomes {
  readonly subsets: Map<number, string>;
  readonly deliveredDigests: Map<number, string>;
  readonly agreementOutputs: Map<number, number>;
}

function checkSlot(
  { n, proposals, subset }: Slot,
  firstSeen: FirstOutcomes,
  fail: ReportViolation,
): void {
  for (const proposal of proposals) {
    const { deliveredBatch, agreement, proposer, readyDigest, readies } = proposal;
    const instance = instanceOf(proposal);
    if (
      deliveredBatch &&
      differsFromFirst(firstSeen.deliveredDigests, instance, deliveredBatch.digest)
    ) {
      fail('HBI3', `delivered another batch of place ${proposer} in slot ${n}`);
    }
    if (
      readyDigest === null &&
      digestWithVotes(faultsTolerated(proposals.length) + 1, readies) !== null
    ) {
      fail('HBI3', `does not pass READY on in slot ${n}, so the others may never deliver`);
    }
    if (!agreement.ownDecision) continue;
    if (differsFromFirst(firstSeen.agreementOutputs, instance, agreement.ownDecision.value)) {
      fail('HBI1', `has another output in agreement ${instance}`);
    }
    if (agreement.ownDecision.value === 1 && !firstSeen.deliveredDigests.has(instance)) {
      fail('HBI3', `takes the batch of place ${proposer} in slot ${n}, which nobody has delivered`);
    }
  }
  if (!subset) return;
  if (differsFromFirst(firstSeen.subsets, n, subset.map(({ proposer }) => proposer).join())) {
    fail('HBI1', `has another subset in slot ${n}`);
  }
  if (subset.length < proposals.length - faultsTolerated(proposals.length)) {
    fail('HBI2', `has only ${subset.length} batches in slot ${n}`);
  }
}

function checkShares(
  { slots }: Readonly<BadgerState>,
  effect: BadgerEffect,
  fail: ReportViolation,
): void {
  if (effect.type !== 'send' || effect.message.type !== 'SHARES') return;
  for (const { instance: n, proposer } of effect.message.shares.map(({ body }) => body)) {
    const slot = slots.get(n);
    if (!slot || slot.subset?.some((proposal) => proposal.proposer === proposer)) continue;
    fail('HBI4', `helps to decrypt a batch before it is known to be in the subset of slot ${n}`);
  }
}

/** Whether the statement is on disk, or a stable checkpoint has replaced its record. */
function isDurable(body: BadgerStatement, diskOf: DiskLookup, self: ReplicaId): boolean {
  if (body.kind === 'CHECKPOINT' || body.kind === 'DECRYPT') return true;
  const disk = diskOf(self);
  const stable = (disk.get('stable') as { readonly n: number } | undefined)?.n ?? 0;
  if ('instance' in body) {
    return disk.has(agreementKey(body.instance)) || proposalIdOf(body.instance).n <= stable;
  }
  return (
    disk.has(broadcastKey(body.kind === 'READY' ? 'readied' : 'echoed', body)) || body.n <= stable
  );
}
