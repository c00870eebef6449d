/** Planted bugs. Each is the honest protocol with a rule replaced, or with its steps changed. */
import type { Bug } from '#protocols/shared/checking/harness.ts';
import { isStamped } from '#protocols/shared/contract/service/client.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { recordKeyOf } from '../durable.ts';
import type { StoreNote } from '../events.ts';
import type { StoreMessage } from '../messages.ts';
import { createReplica, type StoreReplica } from '../replica.ts';
import { compareStamps, majoritiesSwitch } from '../rules.ts';
import { requestIdOf, type StoreEffect, type StoreState } from '../state.ts';
import { emptyVersionStore, setVersion } from '../versions.ts';
import { sameMillisecondWrites } from './schedules.ts';

type StoreBug = Bug<StoreMessage, StoreState, StoreNote>;

/** Creates a correct replica, and replaces its step function with the result of `change`. */
const replicaWithStep =
  (change: (honest: StoreReplica) => StoreReplica['step']): StoreBug['create'] =>
  (context) => {
    const honest = createReplica(context);
    return { state: honest.state, step: change(honest) };
  };

/** A buggy replica that keeps a tombstone only until its next heartbeat. */
const forgetsTombstones = replicaWithStep(({ state, step }) => (event) => {
  const effects = step(event);
  if (event.type !== 'timeout') return effects;
  const all = [...state.versions.byKey.values()];
  const removals = all
    .filter(({ value }) => value === null)
    .map(
      ({ key }) =>
        ({ type: 'deleteRange', from: recordKeyOf(key), to: `${recordKeyOf(key)}~` }) as const,
    );
  if (removals.length === 0) return effects;
  Object.assign(state.versions, emptyVersionStore());
  for (const version of all) if (version.value !== null) setVersion(state.versions, version);
  return [...effects, { type: 'persist', writes: removals }];
});

/** A buggy replica that gives a retry a new timestamp: just above the newest stored one, since it has no clock. */
const restampsRetries = replicaWithStep(({ state, step }) => {
  const seen = new Set<string>();
  return (event: Event<StoreMessage>) => {
    if (event.type === 'receive' && event.message.type === 'Write') {
      seen.add(requestIdOf(event.message.version));
    }
    if (event.type !== 'request') return step(event);
    const time = (state.versions.newestVersions[0]?.time ?? 0) + 1;
    const requests = event.requests.filter(isStamped).map((request) => {
      const isRetry = seen.has(requestIdOf(request));
      seen.add(requestIdOf(request));
      return isRetry ? { ...request, time } : request;
    });
    return step({ ...event, requests });
  };
});

const acksBeforeFsync = replicaWithStep(({ step }) => (event) => {
  const effects = step(event);
  if (event.type !== 'receive' || event.message.type !== 'Write') return effects;
  const isSend = ({ type }: StoreEffect) => type === 'send';
  return [...effects.filter(isSend), ...effects.filter((effect) => !isSend(effect))];
});

const repairsOneWay = replicaWithStep(({ state: { self, voters }, step }) => (event) => {
  if (event.type !== 'receive' || !('versions' in event.message)) return step(event);
  const isEarlier = voters.indexOf(event.from) < voters.indexOf(self);
  return step(isEarlier ? event : { ...event, message: { ...event.message, versions: [] } });
});

const readsOwnCopy = replicaWithStep(({ step }) => (event) => {
  if (event.type !== 'receive' || event.message.type !== 'Found') return step(event);
  return step({ ...event, message: { ...event.message, version: null } });
});

/** A buggy replica that drops its own acknowledgement, so a client waits while its replica is cut off. */
const dropsOwnAck = replicaWithStep(({ state: { self }, step }) => (event) => {
  const isOwn = event.type === 'receive' && event.from === self;
  return isOwn ? [] : step(event);
});

export const bugs: readonly StoreBug[] = [
  {
    name: 'last-to-arrive-wins',
    title: 'A replica takes every version that arrives, whatever its stamp',
    seenIn: 'leaves out NC3',
    breaks: 'safety',
    create: (context) =>
      createReplica(context, {
        replaces: (version, stored) => !stored || compareStamps(version, stored) !== 0,
      }),
    scripts: [],
  },
  {
    name: 'no-tie-break',
    title: 'Of two stamps with the same time, a replica keeps the one that it has',
    seenIn: 'leaves out client and number in NC1',
    breaks: 'liveness',
    create: (context) =>
      createReplica(context, {
        replaces: (version, stored) => !stored || version.time > stored.time,
      }),
    scripts: [sameMillisecondWrites],
  },
  {
    name: 'delete-removes-the-key',
    title: 'A delete soon removes the key with its stamp, so a repair can bring the value back',
    seenIn: 'leaves out NC6; Cassandra, if a replica is away for longer than tombstones are kept',
    breaks: 'safety',
    create: forgetsTombstones,
    scripts: [],
  },
  {
    name: 'retry-gets-a-new-stamp',
    title: 'A retry gets a new stamp, so it can overwrite a later write',
    seenIn: 'leaves out NC2',
    breaks: 'safety',
    create: restampsRetries,
    scripts: [],
  },
  {
    name: 'confirms-before-the-disk',
    title: 'A replica acknowledges a write before its disk has it',
    seenIn: 'leaves out K2',
    breaks: 'safety',
    switches: [majoritiesSwitch.name],
    create: acksBeforeFsync,
    scripts: [],
  },
  {
    name: 'repair-in-one-direction',
    title:
      'A repair brings versions only to later replicas, so the earlier side of a cut stays behind',
    seenIn: 'leaves out half of NC7',
    breaks: 'liveness',
    create: repairsOneWay,
    scripts: [],
  },
  {
    name: 'read-ignores-the-others',
    title: 'A read waits for a majority, and then answers with the replica’s own copy',
    seenIn: 'leaves out half of NC4',
    breaks: 'safety',
    switches: [majoritiesSwitch.name],
    create: readsOwnCopy,
    scripts: [],
  },
  {
    name: 'own-disk-does-not-count',
    title: 'With W = 1, a write still waits for another replica',
    seenIn: 'leaves out “its own included” in NC4',
    breaks: 'safety',
    create: dropsOwnAck,
    scripts: [],
  },
];
