/** Opens the link of a cell of the comparison, and says for each row what must then be in sight. */
import { expect } from 'vitest';
import type { ComparisonFault } from '#features/reference/explore/comparison/faults.ts';
import { messageDelayTicks } from '#features/reference/explore/comparison/measure-protocol.ts';
import type { ComparisonCell } from '#features/reference/explore/comparison/side-by-side.ts';
import { checkLinearizability } from '#protocols/shared/checking/linearizability/index.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { parseScriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { endpointNameIn, protocolOfScript } from '#ui/screens/alone/script/script-text.ts';
import { present } from '../../../setup/present.ts';

export function parseLink(href: string | null) {
  const [, , version = '', code = ''] = present(href).split('/');
  return parseScriptLink(version, code);
}

/** Plays a link up to its moment. `commits` has the ticks at which a command was first executed. */
export async function openLink(href: string | null) {
  const link = parseLink(href);
  const harness = await protocolOfScript(link.script).harness();
  const commits: number[] = [];
  const executed = new Set<number | string>();
  const sent: { at: number; name: string }[] = [];
  const playback = playbackOf(link.script, harness, {
    checkers: link.script.bug ? 'on' : 'off',
    trace({ effects }) {
      const at = playback.simulation.queue.now;
      for (const effect of effects) {
        if (effect.type === 'send')
          sent.push({ at, name: harness.protocol.summarizeMessage(effect.message).name });
        if ((effect.type !== 'apply' && effect.type !== 'take') || !effect.command) continue;
        const id = effect.type === 'apply' ? effect.index : effect.command.key;
        if (!executed.has(id)) commits.push(at);
        executed.add(id);
      }
    },
  });
  playback.simulation.start();
  while (playback.next <= link.script.until) playback.runNext();
  return { ...link, playback, commits, sent };
}

type OpenedLink = Awaited<ReturnType<typeof openLink>>;
type Claim = (cell: ComparisonCell, opened: OpenedLink, fault: ComparisonFault) => void;

/** The length of the stop that a commit has ended at the link's moment. */
function endedStopOf({ script, commits, view }: OpenedLink): number {
  expect([view, commits.at(-1)]).toEqual(['events', script.until]);
  return script.until - present(commits.findLast((at) => at < script.until));
}

/** The diagram ends at the link's moment, at which the last of the counted messages arrives. */
const messagesAreInSight: Claim = ({ parts = [] }, { script, view, sent }) => {
  expect(view).toBe('steps');
  expect(script.steps.filter(({ at }) => at > script.until)).toEqual([]);
  const counted = parts.map((part) => part.replace(/^\S+ /, ''));
  const arriving = sent.filter(({ at }) => at === script.until - messageDelayTicks);
  expect(arriving.some(({ name }) => counted.includes(name))).toBe(counted.length > 0);
};

export const claims: Readonly<Record<string, Claim>> = {
  'What held'({ text }, { view, script, playback }) {
    const { history } = playback.simulation.clients;
    const verdict = checkLinearizability(history);
    expect([view, verdict.verdict]).toEqual(['answers', text === 'Not all' ? 'violation' : 'ok']);
    if (verdict.verdict === 'violation') expect(verdict.unexplained.answeredAt).toBe(script.until);
    else expect(playback.simulation.clients.unanswered()).toBe(0);
  },
  'Longest stop': ({ amount }, opened) => expect(endedStopOf(opened)).toBe(amount),
  'All stops'({ amount = 0, parts }, opened) {
    const last = endedStopOf(opened);
    if (parts?.[0] === '0 stops') expect(last).toBeLessThanOrEqual(1_500);
    else expect(last > 1_500 && last <= amount).toBe(true);
  },
  'Commands during the fault'({ amount }, { view, script, commits }, fault) {
    const during = commits.filter((at) => at > script.until - fault.ticks);
    expect([view, during.length]).toEqual(['log', amount]);
  },
  Leader({ text }, { view, script, playback }) {
    const leader = playback.simulation.leader();
    const name = leader < 0 ? 'nobody' : endpointNameIn(script, leader);
    expect(view).toBe('events');
    expect(text).toMatch(new RegExp(`(${name}|all in turn)$`));
  },
  'Messages for a leader’s change': messagesAreInSight,
  'Messages for a command in a stream': messagesAreInSight,
  'Messages for a single command': messagesAreInSight,
  'Delays for that command'({ amount }, { view, script, playback, commits }) {
    const { clients, machines } = playback.simulation;
    const { calledAt, command } = present(clients.history.at(-1));
    const { key } = command as { key: string };
    const holders = machines.filter(({ service }) => service?.store.read(key) === 'tea');
    expect([view, holders.length]).toEqual(['steps', script.world.nodes]);
    expect(present(commits.at(-1)) - calledAt - messageDelayTicks).toBe(amount);
  },
};
