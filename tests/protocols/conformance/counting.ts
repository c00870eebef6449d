/**
 * K3, K8, K9, K10: which votes count. The checks replay the standard run. They replace the votes of one kind by votes that
 * must not count. The replica must then do nothing that it would not also do without them.
 */
import * as v from 'valibot';
import { typesIn } from '#protocols/shared/checking/harness.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import { claimsIn } from '#runtime/host/crypto/claims.ts';
import { SymbolicKeys } from '#runtime/simulator/signatures/symbolic.ts';
import { r } from '../fixtures/ids.ts';
import {
  Cluster,
  usualLives,
  type AnyEvent,
  type Check,
  type Life,
  type Subject,
} from './cluster.ts';
import {
  deedsOf,
  hasCommands,
  inputsOf,
  isAcknowledgement,
  isVote,
  nameOf,
  Replay,
  sentBy,
  statementsBy,
  withEachNumber,
  type Received,
} from './replay.ts';

interface Trial {
  /** The votes to replace. */
  readonly isTried: (vote: Received) => boolean;
  /** What comes in place of a vote. `member` is one other replica, the same for all votes. */
  readonly replace: (vote: Received, member: ReplicaId) => readonly Received[];
  /** How much the replaced votes may count: as none, or as those of any one replica. */
  readonly worth: 'none' | 'one';
  /** The actions to look at; all by default. */
  readonly isForbidden?: (deed: string) => boolean;
}

/** What a replica does with the replaced votes beyond their worth, for each kind of vote. */
function excess(subject: Subject, trial: Trial): string[] {
  const { isTried, replace, worth, isForbidden = () => true } = trial;
  const lives = usualLives(subject);
  const hasOneLife = ({ self }: Life) => lives.filter((life) => life.self === self).length === 1;
  const survivors = lives.filter(hasOneLife).slice(0, 3);
  return survivors.flatMap((life) => {
    const member = (survivors.find((other) => other !== life) as Life).self;
    const inputs = inputsOf(life);
    const votes = inputs.filter(
      (event): event is Received =>
        event.type === 'receive' && isVote(subject, event.from, event.message) && isTried(event),
    );
    const names = new Set(votes.map(({ message }) => nameOf(subject, message)));
    return [...names].flatMap((name) => {
      const ofKind = votes.filter(({ message }) => nameOf(subject, message) === name);
      const isReplaced = (event: AnyEvent): event is Received => ofKind.includes(event as Received);
      const deedsWith = (instead: (vote: Received) => readonly Received[]) => {
        const events = inputs.flatMap<AnyEvent>((event) =>
          isReplaced(event) ? instead(event) : event,
        );
        return deedsOf(subject, life.self, new Replay(subject, life).play(events).effects);
      };
      let deeds = [...deedsWith((vote) => replace(vote, member))].filter(isForbidden);
      for (const only of worth === 'one' ? new Set(ofKind.map(({ from }) => from)) : [null]) {
        if (deeds.length === 0) break;
        const allowed = deedsWith((vote) => (vote.from === only ? [vote] : []));
        deeds = deeds.filter((deed) => !allowed.has(deed));
      }
      return deeds.slice(0, 1).map((deed) => `With these ${name}, a replica ${deed}.`);
    });
  });
}

/** K3: an unsigned acknowledgement names its term, view or ballot, and counts for no later one. */
export const acknowledgementsNameTheirTerm: Check = (subject) => {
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
      const older = withEachNumber(vote.message, (number) => number - 1).find(isOlder);
      if (older === undefined) nameless.add(`${name} does not name its term.`);
      return older === undefined ? [] : [{ ...vote, message: older }];
    },
  });
  return [...nameless, ...found];
};

const digests = /"[0-9a-f]{64}"/g;

/** K3: a signed vote names a digest, and executes nothing else. */
export const votesNameTheirDigest: Check = (subject) =>
  excess(subject, {
    isTried: ({ message }) =>
      isAcknowledgement(subject, message) && JSON.stringify(message).search(digests) >= 0,
    isForbidden: (deed) => deed.startsWith('executes'),
    worth: 'none',
    replace(vote) {
      const text = JSON.stringify(vote.message).replaceAll(digests, `"${'e'.repeat(64)}"`);
      return [{ ...vote, message: JSON.parse(text) }];
    },
  });

/** K8: no signature of the standard run is valid in another domain. */
export const statementsStayInTheirDomain: Check = (subject) => {
  const lives = usualLives(subject);
  const { voters, domain } = new Cluster(subject).simulation.verification ?? {};
  const messages = lives
    .flatMap(inputsOf)
    .flatMap((event) => (event.type === 'receive' ? [event.message as { type: string }] : []));
  const signed = new Map(
    messages.filter((one) => claimsIn(one).statements.length > 0).map((one) => [one.type, one]),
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
      return claimsIn(message).statements.every((statement) => keys.verify(statement));
    };
    return [
      ...(isValidIn({}) ? [] : [`${type} is not valid in its own domain.`]),
      ...others.filter(isValidIn).map((other) => `${type} is valid with ${JSON.stringify(other)}.`),
    ];
  });
};

/** K8: a statement counts for nothing in a message of another kind, if the schema accepts it there at all. */
export const statementsKeepTheirKind: Check = (subject) => {
  const { message: schema } = subject.harness.protocol;
  const relabelled = (vote: Received): Received[] => {
    const message = vote.message as { readonly type: string };
    const others = typesIn(schema).filter((type) => type !== message.type);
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
export const strangersDoNotCount: Check = (subject) =>
  excess(subject, {
    isTried: ({ message }) => !hasCommands(message),
    replace: (vote) => [sentBy(r(100 + parseInt(vote.from, 16)), vote)],
    worth: 'none',
  });

/** K9, K10: one member sends the votes of all as its own, and each twice. It counts once, whatever their fields say. */
export const aMemberCountsOnce: Check = (subject) =>
  excess(subject, {
    isTried: ({ message }) => !hasCommands(message),
    replace: (vote, member) => [sentBy(member, vote), sentBy(member, vote)],
    worth: 'one',
  });

/** K10: links duplicate half of all packets, and reorder many. The invariants hold, and decisions go on. */
export const duplicatesDoNoHarm: Check = (subject) => {
  const cluster = new Cluster(subject, { snapshots: { every: 4, kept: 0 } });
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
