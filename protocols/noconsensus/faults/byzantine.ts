/** Byzantine behaviours (lies) for the store, which tolerates none. */
import {
  editSends,
  equivocationVictims,
  send,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { isStamped } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { StoreNote } from '../events.ts';
import type { StoreMessage, Version } from '../messages.ts';
import type { StoreEffect, StoreState } from '../state.ts';
import { storeLie } from './lie-ids.ts';

type LieKind = BehaviourKind<StoreMessage, StoreState, StoreNote>;

const hourMs = 3_600_000;

/** Changes the writes that the Byzantine replica passes on to `receivers`. */
const tamperWithWrites =
  (receivers: typeof victimsOf, change: (version: Version) => Version): LieKind['begin'] =>
  (behaviour, liar) =>
    editSends(receivers(behaviour, liar), (message, to) =>
      send(
        to,
        message.type === 'Write' ? { ...message, version: change(message.version) } : message,
      ),
    );

/** Acknowledges peers' writes and clients' puts without storing them. */
const ackWithoutStoring: LieKind['begin'] = () => (event, step) => {
  if (event.type === 'receive' && event.message.type === 'Write') {
    const { client, seq } = event.message.version;
    return send([event.from], { type: 'Written', client, seq });
  }
  if (event.type !== 'request') return step(event);
  return event.requests.filter(isStamped).flatMap((request): readonly StoreEffect[] => {
    const { client, seq, command } = request;
    if (command.op !== 'put') return step({ ...event, requests: [request] });
    const result = { ok: true, value: command.value } as const;
    return [
      { type: 'reply', to: client, reply: { type: 'done', seq, index: 0, result, leader: null } },
    ];
  });
};

export const behaviours: readonly LieKind[] = [
  {
    id: storeLie.ackWithoutStoring,
    attacks: 'clients',
    title: 'Say “I stored it”, and store nothing',
    waitsFor: 'command',
    forecast: () =>
      'A put that you get from a client vanishes. A later repair brings you the writes of the others.',
    convictedBy: [],
    begin: ackWithoutStoring,
  },
  {
    id: storeLie.futureTimestamps,
    attacks: 'proposals',
    title: 'Stamp your writes an hour ahead',
    waitsFor: 'command',
    forecast: () =>
      'For an hour, only a write through your replica can change a key that you wrote. Every write is still acknowledged.',
    convictedBy: [],
    begin: tamperWithWrites(victimsOf, (version) => ({
      ...version,
      time: Math.min(version.time + hourMs, limits.integerMax),
    })),
  },
  {
    id: storeLie.forgeValue,
    attacks: 'proposals',
    title: 'Pass a false value on to half of the others',
    waitsFor: 'command',
    targetsHalf: true,
    forecast: () => 'Repair spreads the false value to all, under the name of the true writer.',
    convictedBy: [],
    begin: tamperWithWrites(equivocationVictims, (version) => ({
      ...version,
      value: 'false',
      seq: version.seq + 1,
    })),
  },
];
