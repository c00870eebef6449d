/** The menu of lies: what it offers first, and what it does not offer. */
import { describe, expect, test } from 'vitest';
import { quietWorld, stepsAt, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { runScript } from '#runtime/simulator/run.ts';
import {
  frontLiesCount,
  lieGroupsOf,
  loadLieMenu,
} from '#ui/cluster/lies/menu/lie-and-bug-menus.ts';
import { lieInPresentTense } from '#ui/cluster/lies/lie-text.ts';
import { harnessOf, protocolsWithLies } from '../../../protocols/fixtures/harnesses.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { startLieStep } from '../../../runtime/simulator/checked-runs.ts';

const machines = [0, 1, 2, 3];
const room = { n: machines.length, f: 1, liarCount: 1 };

/** The machines that tell the lie `what` if they alone begin it, with one command or input and no fault. */
function tellers(name: ProtocolName, what: string): number[] {
  const harness = harnessOf(name);
  const command = { op: 'put', key: 'lunch', value: 'soup' } as const;
  const work: ScriptStep[] = harness.protocol.instances
    ? machines.flatMap((machine) => stepsAt(1_100, { type: 'propose', machine, value: 1 }))
    : stepsAt(1_100, { type: 'request', client: 0, command });
  const world = { ...quietWorld, nodes: machines.length };
  return machines.filter((machine) => {
    const steps = [{ ...startLieStep(machine, what), at: 1_000 }, ...work];
    const script = { title: what, protocol: name, bug: null, world, steps, until: 1_500 };
    return what in runScript({ harness }, script).lies;
  });
}

describe.each(protocolsWithLies)('%s', (name) => {
  test('the first lie on the menu is told with the next command, by a leader and by the others', async () => {
    const menu = await loadLieMenu(name);
    const first = (isLeader: boolean) => present(menu({ ...room, isLeader })[0]).id;
    const others = tellers(name, first(false));
    expect(others.length).toBeGreaterThanOrEqual(machines.length - 1);
    const leaders = tellers(name, first(true));
    expect(leaders.length).toBeGreaterThan(0);
    expect(new Set([...leaders, ...others])).toEqual(new Set(machines));
  });

  test('the first lie waits for nothing but a command, and every lie reads as a sentence', async () => {
    const menu = await loadLieMenu(name);
    for (const isLeader of [true, false]) {
      const { waitsFor, tellsWords } = present(menu({ ...room, isLeader })[0]);
      // Two words wait for no other client.
      expect(tellsWords !== undefined).toBe(hasLog(protocolNamed(name)));
      const usual = ['command', isLeader ? 'leading' : 'following'];
      expect(tellsWords ? ['message', 'leading'] : usual).toContain(waitsFor);
    }
    for (const { title } of nonEmpty(menu({ ...room, isLeader: true }))) {
      // An imperative: no article, no condition, and no verb in the third person.
      expect(lieInPresentTense(title)).toMatch(/^You (?!(an?|as|the|when) |\w*[^s]s )[a-z]+ /);
    }
  });

  test('More lies has each further lie in one group, and no group is long', async () => {
    const all = (await loadLieMenu(name))({ ...room, isLeader: false });
    const groups = lieGroupsOf(all.slice(frontLiesCount)).map(({ lies }) => lies);
    expect(new Set([...all.slice(0, frontLiesCount), ...groups.flat()])).toEqual(new Set(all));
    expect(Math.max(0, ...groups.map(({ length }) => length))).toBeLessThanOrEqual(12);
  });

  test('only a protocol with signatures offers a false signature, or a lie that can be proved', async () => {
    const lies = (await loadLieMenu(name))({ ...room, isLeader: false });
    const needSignatures = lies.filter(({ id, isProvable }) => id === 'G5' || isProvable);
    expect(needSignatures.length > 0).toBe(protocolNamed(name).signed);
  });
});

test.each(['raft', 'vr', 'pbft', 'hotstuff'] as const)(
  'the menu of %s begins with a dozen lies in plain words',
  async (name) => {
    const lies = (await loadLieMenu(name))({ ...room, isLeader: true });
    const titles = lies.slice(0, 12).map(({ title }) => title);
    expect(new Set(titles).size).toBe(12);
    expect(titles.join()).not.toMatch(/batch|view|term|quorum|certificate|primary|lock/i);
  },
);
