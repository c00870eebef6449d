/**
 * K3, K8, K9, K10: which votes count. The checks replay the standard run. They replace the votes of one kind by votes that
 * must not count. The replica must then do nothing that it would not also do without them.
 */
import * as v from 'valibot';
import { messageTypesIn } from '#protocols/shared/checking/harness.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';
import { SymbolicKeys } from '#runtime/simulator/signatures/symbolic.ts';
import { r } from '../fixtures/ids.ts';
import {
  RecordingCluster,
  standardRunOf,
  type AnyEvent,
  type ConformanceCheck,
  type Incarnation,
  type ProtocolUnderTest,
} from './recording-cluster.ts';
import {
  quorumActionsOf,
  hasCommands,
  inputEventsOf,
  isAcknowledgement,
  isVote,
  messageNameOf,
  CoreReplay,
  withSender,
  statementsBy,
  numberMutationsOf,
  type ReceiveEvent,
} from './replay.ts';

interface Trial {
  /** The votes to replace. */
  readonly isTried: (vote: ReceiveEvent) => boolean;
  /** What comes in place of a vote. `member` is one other replica, the same for all votes. */
  readonly replace: (vote: ReceiveEvent, member: ReplicaId) => readonly ReceiveEvent[];
  /** How much the replaced votes may count: as none, or as those of any one replica. */
  readonly worth: 'none' | 'one';
  /** The actions to look at; all by default. */
  readonly isForbidden?: (action: string) => boolean;
}

/** What a replica does with the replaced votes beyond their worth, for each kind of vote. */
function excess(subject: ProtocolUnderTest, trial: Trial): string[] {
  const { isTried, replace, worth, isForbidden = () => true } = trial;
  const incarnations = standardRunOf(subject);
  const neverCrashed = ({ self }: Incarnation) =>
    incarnations.filter((incarnation) => incarnation.self === self).length === 1;
  const survivors = incarnations.filter(neverCrashed).slice(0, 3);
  return survivors.flatMap((incarnation) => {
    const member = (survivors.find((other) => other !== incarnation) as Incarnation).self;
    const inputs = inputEventsOf(incarnation);
    const votes = inputs.filter(
      (event): event is ReceiveEvent =>
        event.type === 'receive' && isVote(subject, event.from, event.message) && isTried(event),
    );
    const names = new Set(votes.map(({ message }) => messageNameOf(subject, message)));
    return [...names].flatMap((name) => {
      const ofKind = votes.filter(({ message }) => messageNameOf(subject, message) === name);
      const isReplaced = (event: AnyEvent): event is ReceiveEvent =>
        ofKind.includes(event as ReceiveEvent);
      const actionsWith = (instead: (vote: ReceiveEvent) => readonly ReceiveEvent[]) => {
        const events = inputs.flatMap<AnyEvent>((event) =>
          isReplaced(event) ? instead(event) : event,
        );
        return quorumActionsOf(
          subject,
          incarnation.self,
          new CoreReplay(subject, incarnation).play(events).effects,
        );
      };
      let actions = [...actionsWith((vote) => replace(vote, member))].filter(isForbidden);
      for (const only of worth === 'one' ? new Set(ofKind.map(({ from }) => from)) : [null]) {
        if (actions.length === 0) break;
        const allowed = actionsWith((vote) => (vote.from === only ? [vote] : []));
        actions = actions.filter((action) => !allowed.has(action));
      }
      return actions.slice(0, 1).map((action) => `With these ${name}, a replica ${action}.`);
    });
  });
}

/** K3: an unsigned acknowledgement names its term, view or ballot, and counts for no later one. */
export const acknowledgementsNameTheirTerm: ConformanceCheck = (subject) => {
  const { message: schema, summarizeMessage } = subject.harness.protocol;
  const nameless = new Set<string>();
  const found = excess(subject, {
    isTried: ({ from, message }) => statementsBy(from, message).length === 0,
    worth: 'none',
    replace(vote) {
      const { name, term } = summarizeMessage(vote.message);
      if (term === null || term === 0) return [];
      const isOlder = (other: unknown) =>
        v.is(schema, other) && summarizeMessage(other).term === term - 1;
      const older = numberMutationsOf(vote.message, (number) => number - 1).find(isOlder);
      if (older === undefined) nameless.add(`${name} does not name its term.`);
      return older === undefined ? [] : [{ ...vote, message: older }];
    },
  });
  return [...nameless, ...found];
};

const digests = /"[0-9a-f]{64}"/g;

/** K3: a signed vote names a digest, and executes nothing else. */
export const votesNameTheirDigest: ConformanceCheck = (subject) =>
  excess(subject, {
    isTried: ({ message }) =>
      isAcknowledgement(subject, message) && JSON.stringify(message).search(digests) >= 0,
    isForbidden: (action) => action.startsWith('executes'),
    worth: 'none',
    replace(vote) {
      const text = JSON.stringify(vote.message).replaceAll(digests, `"${'e'.repeat(64)}"`);
      return [{ ...vote, message: JSON.parse(text) }];
    },
  });

/** K8: no signature of the standard run is valid in another domain. */
export const statementsStayInTheirDomain: ConformanceCheck = (subject) => {
  const incarnations = standardRunOf(subject);
  const { voters, domain } = new RecordingCluster(subject).simulation.verification ?? {};
  const messages = incarnations
    .flatMap(inputEventsOf)
    .flatMap((event) => (event.type === 'receive' ? [event.message as { type: string }] : []));
  const signed = new Map(
    messages
      .filter((one) => signatureClaimsIn(one).statements.length > 0)
      .map((one) => [one.type, one]),
  );
  if (!voters || !domain) return signed.size > 0 ? ['No host checks its statements.'] : [];
  const others: Partial<SigningDomain>[] = [
    { protocol: 'other' },
    { version: domain.version + 1 },
    { cluster: '0'.repeat(64) },
    { epoch: domain.epoch + 1 },
  ];
  return [...signed].flatMap(([type, message]) => {
    const isValidIn = (other: Partial<SigningDomain>) => {
      const keys = new SymbolicKeys(1, { ...domain, ...other }, voters);
      return signatureClaimsIn(message).statements.every((statement) => keys.verify(statement));
    };
    return [
      ...(isValidIn({}) ? [] : [`${type} is not valid in its own domain.`]),
      ...others.filter(isValidIn).map((other) => `${type} is valid with ${JSON.stringify(other)}.`),
    ];
  });
};

/** K8: a statement counts for nothing in a message of another kind, if the schema accepts it there at all. */
export const statementsKeepTheirKind: ConformanceCheck = (subject) => {
  const { message: schema } = subject.harness.protocol;
  const relabelled = (vote: ReceiveEvent): ReceiveEvent[] => {
    const message = vote.message as { readonly type: string };
    const others = messageTypesIn(schema).filter((type) => type !== message.type);
    const all = others.map((type) => ({ ...vote, message: { ...message, type } }));
    return all.filter((one) => v.is(schema, one.message));
  };
  return excess(subject, {
    isTried: (vote) =>
      statementsBy(vote.from, vote.message).length > 0 && relabelled(vote).length > 0,
    worth: 'none',
    replace: relabelled,
  });
};

/** K9: votes of strangers count for nothing. Commands may come from anybody, because a digest names them. */
export const strangersDoNotCount: ConformanceCheck = (subject) =>
  excess(subject, {
    isTried: ({ message }) => !hasCommands(message),
    replace: (vote) => [withSender(r(100 + parseInt(vote.from, 16)), vote)],
    worth: 'none',
  });

/** K9, K10: one member sends the votes of all as its own, and each twice. It counts once, whatever their fields say. */
export const aMemberCountsOnce: ConformanceCheck = (subject) =>
  excess(subject, {
    isTried: ({ message }) => !hasCommands(message),
    replace: (vote, member) => [withSender(member, vote), withSender(member, vote)],
    worth: 'one',
  });

/** K10: links duplicate half of all packets, and reorder many. The invariants hold, and decisions go on. */
export const duplicatesDoNoHarm: ConformanceCheck = (subject) => {
  const cluster = new RecordingCluster(subject, { snapshots: { every: 4, kept: 0 } });
  const faults = { delay: 0, jitter: 20, loss: 0, duplicate: 500, reorder: 300 };
  for (const machine of cluster.seats) {
    cluster.act({ type: 'link', machine, peers: [...cluster.seats], cut: null, faults });
  }
  for (let i = 1; i <= 6; i++) {
    if (i === 4) cluster.crash(cluster.dispensable);
    if (!cluster.decides()) return [`Decision ${i} never comes.`];
  }
  return [];
};
