/** Scripts of strangers. */
import { gzipSync } from 'node:zlib';
import {
  pastVersion,
  quietWorld,
  type Script,
  type ScriptStep,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { noRights } from '#protocols/shared/contract/service/rights.ts';

export function scriptWith(more: Partial<Script> = {}, world: Partial<ScriptWorld> = {}): Script {
  const plain = { title: 't', protocol: 'raft', bug: null, steps: [], until: 1_000 };
  return { ...plain, ...more, world: { ...quietWorld, ...world } };
}

export const repeatedStep = (count: number, step: ScriptStep): ScriptStep[] =>
  Array<ScriptStep>(count).fill(step);

export const putStep: ScriptStep = {
  type: 'request',
  at: 1,
  client: 0,
  command: { op: 'put', key: 'a', value: 'b' },
};

const writer: ScriptStep = { type: 'writer', at: 1, client: 0, pauseTicks: 1 };

/** Thirty-one replicas of PBFT, for a day. Its client never stops: a cluster at rest would reach the end at once. */
export const longPbftScript = scriptWith(
  { protocol: 'pbft', until: 86_000_000, steps: [writer] },
  { nodes: 31 },
);

export const startEvent = { type: 'start', incarnation: 1, durable: [] };

/** No host would pass this message on. A core of Multi-Paxos takes its values for a list, and loops for ever. */
export const endlessLoopEvent = {
  type: 'receive',
  from: r(2),
  message: {
    type: 'Accept',
    ballot: 2,
    slot: 2,
    values: { length: 2 ** 52 },
    decidedUpTo: 0,
    round: 1,
    anyFrom: 0,
  },
};

/** Continues a room whose first replica had taken `events`. */
export function scriptWithPast(...events: readonly { type: string }[]): Script {
  const lives = [0, 1, 2].map((i) => {
    const inputs = i === 0 ? events.map((event) => ({ event })) : [];
    return { id: r(i), incarnation: 1, inputs, sent: [] };
  });
  return scriptWith(
    { protocol: 'multipaxos' },
    { past: { version: pastVersion, rights: noRights, base: null, lives } },
  );
}

export const linkPayloadOf = (text: string | object): string =>
  gzipSync(typeof text === 'string' ? text : JSON.stringify(text)).toString('base64url');
