/** Lies that change the content of messages: forged senders, malformed fields, corrupt state and small mutations. */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { markMalformed, editSends, send, victimsOf } from './edits.ts';
import { genericLie } from './lie-ids.ts';
import type { Mutator } from './mutator.ts';

type LieKind = BehaviourKind<unknown, unknown, unknown>;

/** How many received messages the liar keeps. Mutations copy values from them. */
const keptMessagesMax = 64;
/** Nesting depth, deeper than in any honest message. */
const nestingDepth = 500;

export function contentLies(mutator: Mutator<unknown>): readonly LieKind[] {
  return [
    impersonate(mutator),
    sendMalformed(),
    sendCorruptState(mutator),
    sendHugeView(mutator),
    mutateMessages(mutator),
  ];
}

function impersonate(mutator: Mutator<unknown>): LieKind {
  return {
    id: genericLie.impersonate,
    attacks: 'identity',
    title: 'Sign with the name of somebody else',
    waitsFor: 'message',
    forecast: () => 'The signature is false: every receiver refuses the message, and says so.',
    convictedBy: [],
    needsSignatures: true,
    begin: (behaviour, liar) => {
      const victims = victimsOf(behaviour, liar);
      return editSends(victims, (message, to) => {
        const other = liar.voters.find((id) => id !== liar.self && !to.includes(id));
        const impersonated = other ?? liar.voters.find((id) => id !== liar.self);
        const forged = impersonated === undefined ? null : mutator.forge(message, impersonated);
        return [...send(to, message), ...(forged === null ? [] : send(to, forged))];
      });
    },
  };
}

function sendMalformed(): LieKind {
  return {
    id: genericLie.malformed,
    attacks: 'network',
    title: 'Send malformed messages',
    waitsFor: 'message',
    forecast: () =>
      'They hold NaN or 2^53, or are nested too deeply. Every receiver drops and counts them.',
    convictedBy: [],
    begin: (behaviour, liar) => {
      let sentCount = 0;
      return editSends(victimsOf(behaviour, liar), (message, to) => {
        const fields = Object.entries(message as Record<string, unknown>);
        const badValue = [NaN, 2 ** 53, -1, 'x'.repeat(100_000), nestedArray(nestingDepth)][
          sentCount++ % 5
        ];
        const broken = fields.map(([name, value]) => [
          name,
          typeof value === 'number' || typeof value === 'object' ? badValue : value,
        ]);
        return send(to, markMalformed(Object.fromEntries(broken)));
      });
    },
  };
}

function nestedArray(levels: number): unknown {
  let value: unknown = 0;
  for (let i = 0; i < levels; i++) value = [value];
  return value;
}

function sendCorruptState(mutator: Mutator<unknown>): LieKind {
  return {
    id: genericLie.corruptState,
    attacks: 'catching up',
    title: 'Send corrupt state to replicas that are behind',
    waitsFor: 'catching up',
    forecast: ({ f }) =>
      f === 0
        ? 'Replicas that are behind accept it: one such liar is enough.'
        : 'A quorum signed another digest: the receiver asks someone else.',
    convictedBy: [],
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) =>
        send(to, mutator.corruptState(message) ?? message),
      ),
  };
}

function sendHugeView(mutator: Mutator<unknown>): LieKind {
  return {
    id: genericLie.hugeNumber,
    attacks: 'network',
    title: 'Send a huge number for the term, view, round or slot',
    waitsFor: 'message',
    forecast: ({ f }) =>
      f === 0
        ? 'A replica that adopts it cannot count further, and stops.'
        : 'Nobody moves for one replica: it takes f + 1.',
    convictedBy: ['E1', 'E2', 'E7', 'E8', 'E9', 'E10', 'E11', 'E13'],
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) => [
        ...send(to, message),
        ...send(to, mutator.withHugeView(message, liar.self)),
      ]),
  };
}

function mutateMessages(mutator: Mutator<unknown>): LieKind {
  return {
    id: genericLie.mutate,
    attacks: 'network',
    title: 'Make small changes: a number off by one, another’s value, old messages, few receivers',
    waitsFor: 'message',
    forecast: ({ f, liarCount }) =>
      liarCount <= f && f > 0
        ? 'Invalid messages are refused; a valid one is one vote of many.'
        : 'More liars than the protocol tolerates: anything may happen.',
    convictedBy: [
      'E1',
      'E2',
      'E3',
      'E4',
      'E5',
      'E6',
      'E7',
      'E8',
      'E9',
      'E10',
      'E11',
      'E13',
      'E14',
      'E15',
    ],
    begin: (behaviour, liar) => {
      const victims = victimsOf(behaviour, liar);
      const received: unknown[] = [];
      let sentCount = 0;
      const edit = editSends<unknown, unknown>(victims, (message, to) => {
        sentCount++;
        const changed = mutator.mutations(message, received, liar.self);
        // Every third message stays unchanged; the others get the possible changes in turn.
        const mutation = changed[Math.floor(sentCount / 3) % Math.max(1, changed.length)];
        if (mutation === undefined || sentCount % 3 === 0) return send(to, message);
        const mutatedTo = to.filter((_, i) => (i + sentCount) % 2 === 0);
        const honestTo = to.filter((_, i) => (i + sentCount) % 2 === 1);
        return [...send(mutatedTo, mutation), ...send(honestTo, message)];
      });
      return (event, step) => {
        if (event.type === 'receive' && event.from !== liar.self) {
          received[sentCount % keptMessagesMax] = event.message;
        }
        return edit(event, step);
      };
    },
  };
}
