/** Each check of the conformance suite can fail: it finds a flaw that is planted around, or in, an honest protocol. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { variantNamed } from '#protocols/shared/checking/harness.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { ViolationError } from '../fixtures/simulation-driver.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import { r } from '../fixtures/ids.ts';
import { everyFieldIsBounded, floodsUseBoundedMemory } from './bounds.ts';
import {
  withReplicaWrapper,
  type AnyEffect,
  type ConformanceCheck,
  type ProtocolUnderTest,
  type ReplicaWrapper,
} from './recording-cluster.ts';
import * as counting from './vote-counting.ts';
import * as durability from './durability.ts';
import { withSender, type ReceiveEvent } from './replay.ts';
import { conformanceRules } from './rules.ts';
import { resumesAfterSleep, timersAreSetAgain } from './sleep.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const honest = (name: ProtocolName): ProtocolUnderTest => ({
  harness: harnessOf(name),
  switches: [],
});
const isWrite = ({ type }: AnyEffect) => type === 'persist';

/** Without checkers, so that only the check itself can notice. */
function flawed(name: ProtocolName, flaw: ReplicaWrapper): ProtocolUnderTest {
  const { harness, switches } = withReplicaWrapper(honest(name), flaw);
  return { harness: { ...harness, createChecker: () => durability.noChecker }, switches };
}

const editing =
  (edit: (effects: readonly AnyEffect[]) => readonly AnyEffect[]): ReplicaWrapper =>
  (replica) =>
  (event) =>
    edit(replica.step(event));

/** A replica that changes each message before it handles it. */
const mishearing =
  (
    begin: (self: ReplicaId, voters: readonly ReplicaId[]) => (heard: ReceiveEvent) => ReceiveEvent,
  ): ReplicaWrapper =>
  (replica, { self, voters }) => {
    const mishear = begin(self, voters);
    return (event) => replica.step(event.type === 'receive' ? mishear(event) : event);
  };

const writesLast = editing((effects) => [
  ...effects.filter((effect) => !isWrite(effect)),
  ...effects.filter(isWrite),
]);
const neverWrites = editing((effects) => effects.filter((effect) => !isWrite(effect)));

const hearsItselfAtOnce: ReplicaWrapper = (replica, { self }) =>
  function step(event): AnyEffect[] {
    return replica.step(event).flatMap((effect) => {
      if (effect.type !== 'send' || !effect.to.includes(self)) return effect;
      const toOthers = { ...effect, to: effect.to.filter((id) => id !== self) };
      return [toOthers, ...step({ type: 'receive', from: self, message: effect.message })];
    });
  };

const ignoresTheTerm: ReplicaWrapper = (replica) => (event) => {
  if (event.type !== 'receive') return replica.step(event);
  const message = event.message as { readonly type: string };
  const { term } = harnessOf('raft').protocol.summarize(replica.state);
  const isAnswer = message.type === 'AppendEntriesResponse';
  return replica.step(isAnswer ? { ...event, message: { ...message, term } } : event);
};

/** Takes a COMMIT for the digest that the primary proposed. */
const ignoresTheDigest = mishearing(() => {
  const proposed = new Map<number, string>();
  return (heard) => {
    const message = heard.message as {
      statement?: { body: { kind: string; n: number; digest: string } };
    };
    const { statement } = message;
    if (statement?.body.kind === 'PRE-PREPARE')
      proposed.set(statement.body.n, statement.body.digest);
    if (statement?.body.kind !== 'COMMIT') return heard;
    const body = {
      ...statement.body,
      digest: proposed.get(statement.body.n) ?? statement.body.digest,
    };
    return { ...heard, message: { ...message, statement: { ...statement, body } } };
  };
});

const takesStrangersForMembers = mishearing((_, voters) => (heard) => {
  const isMember = voters.includes(heard.from);
  return isMember ? heard : withSender(r(parseInt(heard.from, 16) - 100), heard);
});

/** Counts a repeated message for another member. */
const countsMessages = mishearing((self, voters) => {
  let last = '';
  return (heard) => {
    const text = JSON.stringify(heard);
    const isRepeated = text === last && heard.from !== self;
    last = text;
    const other = voters.findLast((id) => id !== self && id !== heard.from) as ReplicaId;
    return isRepeated ? withSender(other, heard) : heard;
  };
});

/** Stops at the first packet that comes twice. */
const failsAtDuplicates: ReplicaWrapper = (replica) => {
  const seen = new Set<unknown>();
  let hasFailed = false;
  return (event) => {
    if (event.type === 'receive') {
      hasFailed ||= seen.has(event.message);
      seen.add(event.message);
    }
    return hasFailed ? [] : replica.step(event);
  };
};

const keepsEverything: ReplicaWrapper = (replica) => {
  let count = 0;
  return (event) => {
    const writes = [{ type: 'put', key: `~${count++}`, value: 0 }] as const;
    return [...replica.step(event), { type: 'persist', writes }];
  };
};

const ignoresWake: ReplicaWrapper = (replica) => (event) =>
  event.type === 'wake' ? [] : replica.step(event);

/** Believes for ever that its timers from before a sleep still run. */
const countsOnOldTimers: ReplicaWrapper = (replica) => {
  let hasSlept = false;
  return (event) => {
    hasSlept ||= event.type === 'wake';
    return replica.step(event).filter(({ type }) => !hasSlept || type !== 'setTimer');
  };
};

/** A host that performs only the last write of each step. */
const halfSteps: ConformanceCheck = (subject) =>
  durability.stepsAreAtomic(subject, (recording) =>
    withReplicaWrapper(
      recording,
      editing((effects) =>
        effects.filter((one) => !isWrite(one) || one === effects.findLast(isWrite)),
      ),
    ),
  );

function withBug(name: ProtocolName, bug: string): ProtocolUnderTest {
  const harness = harnessOf(name);
  const create = variantNamed(harness, bug)?.create;
  if (!create) throw new Error(`${name} has no bug ${bug}`);
  return { harness: { ...harness, create }, switches: [] };
}

/** Its hosts neither sign nor verify. */
function unverified(name: ProtocolName): ProtocolUnderTest {
  const { harness, switches } = honest(name);
  return { harness: { ...harness, protocol: { ...harness.protocol, signed: false } }, switches };
}

/** Ben-Or, if its schema does not tie the type of a message to the signed kind. */
function withAnyType(): ProtocolUnderTest {
  const { harness, switches } = honest('benor');
  const types = ['REPORT', 'PROPOSAL', 'DECIDED'];
  const loose = types.map((type) => v.looseObject({ type: v.literal(type) }));
  const message = v.variant('type', [
    ...loose,
    v.looseObject({ type: v.literal('STATUS'), phase: v.number() }),
  ]);
  return { harness: { ...harness, protocol: { ...harness.protocol, message } }, switches };
}

const flaws: readonly [string, ConformanceCheck, () => ProtocolUnderTest, RegExp][] = [
  [
    'Raft writes last',
    durability.writesComeFirst,
    () => flawed('raft', writesLast),
    /before the write/,
  ],
  [
    'PBFT writes last',
    durability.writesComeFirst,
    () => flawed('pbft', writesLast),
    /PREPARE leaves/,
  ],
  ['Zab never writes', durability.crashesLoseNothing, () => flawed('zab', neverWrites), /are lost/],
  [
    'Ben-Or loses a proposal',
    durability.crashesLoseNothing,
    () => withBug('benor', 'proposal-not-persisted'),
    /K2/,
  ],
  [
    'Raft ignores the term',
    counting.acknowledgementsNameTheirTerm,
    () => flawed('raft', ignoresTheTerm),
    /executes/,
  ],
  [
    'PBFT ignores the digest',
    counting.votesNameTheirDigest,
    () => flawed('pbft', ignoresTheDigest),
    /executes/,
  ],
  ['VR writes last', durability.everyDiskCounts, () => flawed('vr', writesLast), /does not wait/],
  [
    'Raft hears itself at once',
    durability.noCommitInOneStep,
    () => flawed('raft', hearsItselfAtOnce),
    /cluster of 1/,
  ],
  [
    'a host performs half a step',
    halfSteps,
    () =>
      flawed(
        'benor',
        editing((all) => all),
      ),
    /part of a step/,
  ],
  [
    'nobody verifies',
    counting.statementsStayInTheirDomain,
    () => unverified('benor'),
    /No host checks/,
  ],
  [
    'any content fits',
    everyFieldIsBounded,
    withAnyType,
    /REPORT.statement.body.phase has no limit/,
  ],
  ['any type fits', counting.statementsKeepTheirKind, withAnyType, /REPORT/],
  [
    'Paxos counts strangers',
    counting.strangersDoNotCount,
    () => flawed('multipaxos', takesStrangersForMembers),
    /a replica/,
  ],
  [
    'Tendermint counts strangers',
    counting.strangersDoNotCount,
    () => flawed('tendermint', takesStrangersForMembers),
    /a replica/,
  ],
  [
    'Raft counts messages',
    counting.aMemberCountsOnce,
    () => flawed('raft', countsMessages),
    /a replica/,
  ],
  [
    'HotStuff counts messages',
    counting.aMemberCountsOnce,
    () => flawed('hotstuff', countsMessages),
    /a replica/,
  ],
  [
    'VR fails at duplicates',
    counting.duplicatesDoNoHarm,
    () => flawed('vr', failsAtDuplicates),
    /never comes/,
  ],
  [
    'Ben-Or keeps everything',
    floodsUseBoundedMemory,
    () => flawed('benor', keepsEverything),
    /without end/,
  ],
  [
    'the generals ignore their sleep',
    resumesAfterSleep,
    () => flawed('generals', ignoresWake),
    /no decision/,
  ],
  [
    'Ben-Or ignores its sleep',
    timersAreSetAgain,
    () => flawed('benor', ignoresWake),
    /does nothing on waking/,
  ],
  [
    'Ben-Or counts on an old timer',
    timersAreSetAgain,
    () => flawed('benor', countsOnOldTimers),
    /“status” is lost/,
  ],
];

/** What the check finds, or the invariant that fails while it runs. */
function findings(check: ConformanceCheck, subject: ProtocolUnderTest): string {
  try {
    return check(subject).join(' ');
  } catch (error) {
    if (error instanceof ViolationError) return error.message;
    throw error;
  }
}

// A flood must exceed the limits of a replica, which takes seconds.
const cheapFlaws = flaws.filter(([, check]) => check !== floodsUseBoundedMemory);

test.each(bySuiteSize({ quick: cheapFlaws, full: flaws }))(
  'found: %s',
  (_, check, subject, expected) => {
    expect(findings(check, subject())).toMatch(expected);
  },
);

test('every check has a flaw that it finds', () => {
  const proved = [durability.stepsAreAtomic, ...flaws.map(([, check]) => check)];
  expect(conformanceRules.filter(({ check }) => !proved.includes(check))).toEqual([]);
});
