/** Liars for the scenarios: honest replicas with changed messages or rules. */
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Event, Replica } from '#protocols/shared/contract/replica.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import type { PbftNote } from '#protocols/pbft/events.ts';
import { createReplica } from '#protocols/pbft/replica.ts';
import type { PbftEffect, PbftState } from '#protocols/pbft/state.ts';

type Pbft = Replica<PbftMessage, PbftState, PbftNote>;
type Send = Extract<PbftEffect, { type: 'send' }>;

/** An honest replica, but `change` replaces each message that it sends. */
export function liarThatRewrites(change: (send: Send, self: Pbft) => readonly Send[]) {
  return (context: ReplicaContext): Pbft => {
    const honest = createReplica(context);
    return {
      state: honest.state,
      step: (event: Event<PbftMessage>) =>
        honest
          .step(event)
          .flatMap((effect): readonly PbftEffect[] =>
            effect.type === 'send' ? change(effect, honest) : [effect],
          ),
    };
  };
}

/** Sends nothing. */
export const silentLiar = liarThatRewrites(() => []);

/** As primary it sends every second backup another batch (PB1). */
export const equivocatingLiar = liarThatRewrites((send, { state }) => {
  const { message } = send;
  if (message.type !== 'PRE-PREPARE' || message.statement.signer !== state.self) return [send];
  const { view, n } = message.statement.body;
  const batch = [...message.batch].reverse().slice(1);
  const body = { kind: 'PRE-PREPARE', view, n, digest: digestOf(batch) } as const;
  const other = { type: 'PRE-PREPARE', statement: toBeSigned(state.self, body), batch } as const;
  const odd = state.setting.voters.filter((id, i) => i % 2 === 1 && id !== state.self);
  return [
    { ...send, to: send.to.filter((id) => !odd.includes(id)) },
    { type: 'send', to: odd, message: other },
  ];
});

/** As primary it orders nothing (PB13, G11). */
export const censoringLiar = liarThatRewrites((send, { state }) =>
  send.message.type === 'PRE-PREPARE' && send.message.statement.signer === state.self ? [] : [send],
);

/** Sends false pieces of a state (PB17). */
export const falseStateLiar = liarThatRewrites((send) => {
  const { message } = send;
  if (message.type !== 'DATA') return [send];
  return [{ ...send, message: { ...message, data: '{"index":9}' } }];
});

/** Sends a false list of the digests of all pieces (PB17). */
export const falseDigestsLiar = liarThatRewrites((send) => {
  const { message } = send;
  if (message.type !== 'STATE') return [send];
  return [{ ...send, message: { ...message, pieces: message.pieces.map(() => '0'.repeat(64)) } }];
});

/** Its VIEW-CHANGEs contain no certificates (PB8). */
export const emptyViewChangeLiar = liarThatRewrites((send, { state }) => {
  const { message } = send;
  if (message.type !== 'VIEW-CHANGE' || message.statement.signer !== state.self) return [send];
  const body = { ...message.statement.body, prepared: [] };
  return [{ ...send, message: { type: 'VIEW-CHANGE', statement: toBeSigned(state.self, body) } }];
});

/** Sends each vote many times, with false signatures (G5, G15). */
export const forgingLiar = liarThatRewrites((send, { state }) => {
  const { message } = send;
  if (message.type !== 'PREPARE' && message.type !== 'COMMIT') return [send];
  const statement = { ...message.statement, signature: 'f'.repeat(128) };
  const to = send.to.filter((id) => id !== state.self);
  const forged: Send = { type: 'send', to, message: { ...message, statement } as PbftMessage };
  return [...Array<Send>(8).fill(forged), { ...send, to: [state.self] }];
});
