/**
 * Sybil attacks: correctly signed requests, under the liar's own key or under new keys that it generates (Sybil
 * identities). Message validation cannot reject them. Only the service can, when it executes them
 * (`contract/service/rights.ts`).
 *
 * The liar sends its requests to its victims, and gives them to its own replica, which proposes them like any others.
 * Only a real client's command triggers a burst, so an idle cluster stays idle (K22).
 */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { adminQuorum } from '#protocols/shared/contract/service/rights.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { RequestDraft } from '#protocols/shared/kit/signatures/request-jobs.ts';
import { send, victimsOf } from './edits.ts';
import { genericLie } from './lie-ids.ts';

type LieKind = BehaviourKind<unknown, unknown, unknown>;

/** New Sybil identities in one burst. Every other tab needs a few milliseconds to check each key. */
export const keysPerBurst = 32;
/** How many Sybil identities of a burst write a long value. The others read. */
const writersPerBurst = 11;
/** How many requests of the first burst each later burst replays. */
const replaysPerBurst = 4;
/** With its key, it stays within `limits.roomCommandBytesMax`. Otherwise a room's replicas would refuse the burst. */
const longValue = 'x'.repeat(1_500);

/** Marks the sessions of these lies, so that two liars do not answer each other's requests for ever. */
const noncePrefix = 'ffff';
const nonceOf = (session: number): string =>
  noncePrefix + (session % 0x1_0000).toString(16).padStart(4, '0');

/** The real client's command that triggers a burst. */
interface BurstTrigger {
  /** The command's log index. The burst's keys and request numbers derive from it, so a restart repeats none. */
  readonly index: number;
  readonly writer: MemberId;
}

interface RequestBurst extends BurstTrigger {
  /** The log index of the command that triggered the previous burst; 0 before the first burst. */
  readonly previousIndex: number;
  /** The requests of the first burst; empty until they are signed. */
  readonly firstBurst: Batch;
  readonly seatCount: number;
}

const sybilFlood = injectRequests(floodRequestDrafts, {
  id: genericLie.sybilFlood,
  attacks: 'identity',
  title: 'Send commands under keys that you make up',
  forecast: () =>
    'This is a Sybil attack. All your false identities together get one small share of the store.',
});

/** Tries to fill the client table with keys and with sessions, and the store with long values. */
function floodRequestDrafts({ index, previousIndex }: RequestBurst): RequestDraft[] {
  const put = (key: string): Command => ({ op: 'put', key: `made-up ${key}`, value: longValue });
  const firstRequest = { nonce: nonceOf(0), seq: 1, ackedBelow: 1 };
  const sybilDrafts = Array.from({ length: keysPerBurst }, (_, i): RequestDraft => {
    const key = index * keysPerBurst + i;
    const command: Command =
      i < writersPerBurst ? put(`key ${key}`) : { op: 'get', key: 'made-up' };
    return { ...firstRequest, key, command };
  });
  return [
    { key: 'own', nonce: nonceOf(0), seq: index, ackedBelow: index, command: put(`seat ${index}`) },
    // A Sybil identity overwrites the seat's last write, to try to free the seat's quota.
    { ...firstRequest, key: 0, nonce: nonceOf(index), command: put(`seat ${previousIndex}`) },
    ...sybilDrafts,
  ];
}

const unauthorizedAdmin = injectRequests(adminRequestDrafts, {
  id: genericLie.unauthorizedAdmin,
  attacks: 'identity',
  title: 'End the epoch without the right to do so',
  forecast: ({ n, f, liarCount }) => {
    const needed = adminQuorum(n, f);
    return liarCount < needed
      ? `Every replica refuses it. It takes the founder or ${needed} seats, and a false identity is no seat.`
      : 'So many seats can stand in for the founder: if all liars do this, the epoch ends.';
  },
});

/** Admin commands from the liar's seat and f + 1 Sybil identities. All liars send the same ones, so their seats add up. */
function adminRequestDrafts({
  index,
  writer,
  firstBurst,
  seatCount,
}: RequestBurst): RequestDraft[] {
  const sybils = firstBurst.slice(-1).map(({ client }) => ownerOf(client));
  const commands: Command[] = [
    { op: 'withdraw', member: writer },
    ...sybils.map((member): Command => ({ op: 'grant', member })),
    { op: 'stop', successor: 'a lie' },
  ];
  const keys = ['own' as const, ...Array(faultsTolerated(seatCount) + 1).keys()];
  // A burst has at most three commands, so `3 * index + i` never repeats a sequence number.
  const session = { nonce: nonceOf(0xffff), ackedBelow: 3 * index };
  return keys.flatMap((key) =>
    commands.map((command, i) => ({ ...session, key, seq: 3 * index + i, command })),
  );
}

/** The Sybil attacks, which every protocol with a log and signed requests offers. */
export function sybilLies<M, S, N>(): readonly BehaviourKind<M, S, N>[] {
  const lies: readonly unknown[] = [sybilFlood, unauthorizedAdmin];
  return lies as readonly BehaviourKind<M, S, N>[];
}

/** Builds a lie that follows the protocol, but injects at most one burst of requests per election timeout. */
function injectRequests(
  draftsOf: (burst: RequestBurst) => RequestDraft[],
  card: Pick<LieKind, 'id' | 'attacks' | 'title' | 'forecast'>,
): LieKind {
  const timer = `byzantine ${card.id}`;
  const begin: LieKind['begin'] = (behaviour, liar) => {
    const victims = victimsOf(behaviour, liar);
    const ticks = liar.timing.electionTicksMax;
    let isPausing = false;
    let previousIndex = 0;
    let firstBurst: Batch = [];
    return (event, step) => {
      if (event.type === 'timeout' && event.timer === timer) {
        isPausing = false;
        return [];
      }
      // The timer that ends the pause is lost when the machine sleeps, so end the pause now.
      if (event.type === 'wake') isPausing = false;
      const answer = event.type === 'answer' ? event.answer : null;
      if (answer?.type === 'requestsSigned' && answer.lie === card.id) {
        const requests = [...answer.requests, ...firstBurst.slice(0, replaysPerBurst)];
        if (firstBurst.length === 0) firstBurst = answer.requests;
        const message = { type: 'REQUEST', requests };
        return [...send(victims, message), ...step({ type: 'receive', from: liar.self, message })];
      }
      const effects = step(event);
      const trigger = isPausing ? null : findBurstTrigger(effects, previousIndex);
      if (!trigger) return effects;
      const drafts = draftsOf({
        ...trigger,
        previousIndex,
        firstBurst,
        seatCount: liar.voters.length,
      });
      isPausing = true;
      previousIndex = trigger.index;
      return [
        ...effects,
        { type: 'setTimer', timer, ticksMin: ticks, ticksMax: ticks },
        { type: 'ask', job: { type: 'signRequests', lie: card.id, drafts } },
      ];
    };
  };
  return { ...card, waitsFor: 'command', convictedBy: [], begin };
}

/** The first command of a real client that these effects answer, if it executed after `lastIndex`. */
function findBurstTrigger(
  effects: readonly Effect<unknown, unknown>[],
  lastIndex: number,
): BurstTrigger | null {
  for (const effect of effects) {
    if (effect.type !== 'reply' || effect.reply.type !== 'done') continue;
    const { to, reply } = effect;
    const isInjected = to.includes(`/${noncePrefix}`);
    if (!isInjected && reply.index > lastIndex) return { index: reply.index, writer: ownerOf(to) };
  }
  return null;
}
