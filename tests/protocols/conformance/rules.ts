/** The checks that the conformance suite runs on every protocol, each with the sentence that it checks. */
import { withSwitch } from '#protocols/shared/contract/switches.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import { everyFieldIsBounded, floodsUseBoundedMemory } from './bounds.ts';
import type { ConformanceCheck, ProtocolUnderTest } from './recording-cluster.ts';
import * as counting from './vote-counting.ts';
import * as durability from './durability.ts';
import { resumesAfterSleep, timersAreSetAgain } from './sleep.ts';

export interface ConformanceRule {
  readonly title: string;
  readonly check: ConformanceCheck;
  /** The protocols for which the rule means something; all by default. */
  readonly appliesTo?: (subject: ProtocolUnderTest) => boolean;
}

const hasDisk = ({ harness, switches }: ProtocolUnderTest): boolean =>
  !harness.crashLosesState(switches);
const isSigned = ({ harness }: ProtocolUnderTest): boolean => harness.protocol.signed;
/** A synchronous protocol decides when its time is over, also without a quorum. */
const waitsForQuorum = (subject: ProtocolUnderTest): boolean =>
  hasDisk(subject) && subject.harness.timing !== 'synchronous';

export const conformanceRules: readonly ConformanceRule[] = [
  {
    title: '[K2] [K4] no new vote leaves before the write of its step',
    check: durability.writesComeFirst,
  },
  {
    title: '[K2] a crash after each kind of vote, with a slow disk, breaks nothing',
    check: durability.crashesLoseNothing,
    appliesTo: hasDisk,
  },
  {
    title: '[K3] an acknowledgement counts for no later term',
    check: counting.acknowledgementsNameTheirTerm,
  },
  {
    title: '[K3] a signed vote executes nothing but its digest',
    check: counting.votesNameTheirDigest,
    appliesTo: isSigned,
  },
  {
    title: '[K2] [K4] a bare quorum decides nothing while one of its disks stalls',
    check: durability.everyDiskCounts,
    appliesTo: waitsForQuorum,
  },
  {
    title: '[K5] nothing is committed in the step that brings it, also in the smallest cluster',
    check: durability.noCommitInOneStep,
    appliesTo: waitsForQuorum,
  },
  {
    title: '[K6] a crash leaves whole steps on the disk',
    check: durability.stepsAreAtomic,
    appliesTo: hasDisk,
  },
  { title: '[K7] every number, text and list in a message is limited', check: everyFieldIsBounded },
  {
    title: '[K8] its statements are invalid in another protocol, version, cluster or epoch',
    check: counting.statementsStayInTheirDomain,
  },
  {
    title: '[K8] a statement counts for nothing in a message of another kind',
    check: counting.statementsKeepTheirKind,
    appliesTo: isSigned,
  },
  { title: '[K9] votes of strangers count for nothing', check: counting.strangersDoNotCount },
  {
    title: '[K9] [K10] a member that sends the votes of all, and each twice, counts once',
    check: counting.aMemberCountsOnce,
  },
  {
    title: '[K10] duplicated and reordered messages break nothing',
    check: counting.duplicatesDoNoHarm,
  },
  {
    title: '[K11] a flood of one member fills neither memory nor disk',
    check: floodsUseBoundedMemory,
  },
  { title: '[K13] replicas that all sleep are told once, and go on', check: resumesAfterSleep },
  { title: '[K13] after a sleep, a replica sets its timers again', check: timersAreSetAgain },
];

/** The protocol with all switches off, and with as many on as fit together. */
export function switchVariantsOf(name: ProtocolName): ProtocolUnderTest[] {
  const harness = harnessOf(name);
  const offered = harness.protocol.switches;
  const all = offered.reduce<string[]>((on, one) => withSwitch(on, one.name, true, offered), []);
  return (all.length > 0 ? [[], all] : [[]]).map((switches) => ({ harness, switches }));
}
