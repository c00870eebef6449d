/** No lie leaves anything behind that keeps its replica out of a quorum. */
import { describe, expect, test } from 'vitest';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { hotStuffLie } from '#protocols/hotstuff/faults/lie-ids.ts';
import { defaultRoomSwitches, type ProtocolName } from '#protocols/registry.ts';
import { pbftLie } from '#protocols/pbft/faults/lie-ids.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { harnessOf, logProtocols } from '../fixtures/harnesses.ts';
import { ProgressCluster } from './cluster.ts';

const situations = [0, 1].flatMap((liar) => [
  { liar, crash: 'before the lie' },
  { liar, crash: 'after the lie' },
]);

/** The situations in which a quorum of two honest replicas and a former liar does not answer. */
function stallsAfter(what: string, name: ProtocolName, switches = defaultRoomSwitches(name)) {
  // Without views, no slot is tried again. One that a crash and a lie have spoilt together needs the crashed replica.
  const hasViews = harnessOf(name).protocol.terms.roleLegend.leader !== null;
  const promised = situations.filter(({ crash }) => hasViews || crash === 'after the lie');
  return promised.filter(({ liar, crash }) => {
    const cluster = new ProgressCluster(name, { nodes: 4, switches: [...switches] });
    if (crash === 'before the lie') cluster.crash(1 - liar);
    // The lie begins in the middle of a decision, while timers run.
    cluster.ask(2);
    cluster.run(cluster.roundTrip);
    cluster.turn(liar, what);
    for (const seat of [3, 2, 3]) {
      cluster.ask(seat);
      cluster.run(cluster.timeout);
    }
    cluster.act({ type: 'turn', machine: liar, behaviour: null });
    if (crash === 'after the lie') cluster.crash(1 - liar);
    return [2, 3, liar].some((seat) => cluster.write(seat) === Infinity);
  });
}

describe.each(logProtocols.filter((name) => harnessOf(name).protocol.signed))('%s', (name) => {
  const lies = bySuiteSize<readonly string[]>({
    quick: [genericLie.hugeNumber, genericLie.amnesia],
    full: harnessOf(name).behaviours.map(({ id }) => id),
  });

  test.each(lies)('[K26] a replica counts again after %s', (what) => {
    expect(stallsAfter(what, name)).toEqual([]);
  });
});

test('[K26] a replica of HotStuff counts again after false shares for aggregates', () => {
  expect(stallsAfter(hotStuffLie.falseShares, 'hotstuff', ['aggregate-certificates'])).toEqual([]);
});

test('[K26] PBFT needs one view change also with a replica that has asked for far views', () => {
  const cluster = new ProgressCluster('pbft', { nodes: 4, switches: ['complaints'] });
  cluster.turn(3, pbftLie.spamViewChanges);
  for (let i = 0; i < 10; i++) cluster.write(2);
  cluster.act({ type: 'turn', machine: 3, behaviour: null });
  cluster.crash(0);
  expect(cluster.write(2)).toBeLessThan(Infinity);
  expect(cluster.simulation.summary(2)?.term).toBe(1);
});
