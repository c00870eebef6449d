/** Scripts of strangers. */
import { quietWorld, type Script, type Step, type World } from '#protocols/checking/schedule.ts';
import { r } from '../protocols/fixtures/ids.ts';

export function script(more: Partial<Script> = {}, world: Partial<World> = {}): Script {
  const plain = { title: 't', protocol: 'raft', bug: null, steps: [], until: 1_000 };
  return { ...plain, ...more, world: { ...quietWorld, ...world } };
}

export const times = (count: number, step: Step): Step[] => Array<Step>(count).fill(step);

export const write: Step = {
  type: 'request',
  at: 1,
  client: 0,
  command: { op: 'put', key: 'a', value: 'b' },
};

/** Thirty-one replicas of PBFT, for a day. */
export const wide = script(
  { protocol: 'pbft', until: 86_000_000, steps: times(300, write) },
  { nodes: 31 },
);

/** A record that makes Raft's `start` loop for ever. */
export const endlessStart = {
  type: 'start',
  incarnation: 1,
  durable: [['commit', 2 ** 52]],
};

/** Continues a room whose first replica had taken `event`. */
export const withPast = (event: { type: string }): Script => {
  const lives = [0, 1, 2].map((i) => {
    return { id: r(i), incarnation: 1, inputs: i === 0 ? [{ event }] : [], sent: [] };
  });
  return script({}, { past: { base: null, lives } });
};
