/** What the timeline says about each operation, against all that the simulator knows. */
import { describe, expect, test } from 'vitest';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { chaptersOf } from '#ui/cluster/timeline/chapters.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { faultAt, healAt, playFaultyRun } from './faulty-runs.ts';

/** A message takes about 25 ms, and a calm commit at most twelve of them. */
const inFlightMs = 150;
const calmMs = 500;

const lengthOf = ({ from, to }) => to - from;
const executes = ({ effects }) => effects.some(({ type, command }) => type === 'apply' && command);

/** When each command was executed for the first time. */
function firstExecutionsOf(events) {
  const times = new Map();
  for (const { at, effects } of events)
    for (const { type, index, command } of effects)
      if (type === 'apply' && command && !times.has(index)) times.set(index, at);
  return [...times.values()];
}

function expectBars({ run, epoch }) {
  const seen = ({ client, calledAt, answeredAt }) => [client.id ?? client, calledAt, answeredAt];
  expect(epoch.operations.map(seen)).toEqual(run.simulation.clients.history.map(seen));
}

function expectWholeParts({ operation, parts }) {
  expect(parts.map(({ from }) => from)).toEqual([
    operation.calledAt,
    ...parts.slice(0, -1).map(({ to }) => to),
  ]);
  expect(parts.at(-1).to).toBe(operation.endAt);
}

function expectRealArrows({ events, epoch, sends }, { operation, phases }) {
  const { calledAt, endAt, client, reported } = operation;
  const during = events.filter(({ at }) => at >= calledAt - inFlightMs && at <= endAt + inFlightMs);
  const real = new Set(
    during.flatMap(({ replica, effects }) =>
      effects.flatMap(({ type, to, message, reply }) => {
        if (type === 'reply')
          return to === client.id && reply.seq === reported.request.seq
            ? `Reply null ${replica} client`
            : [];
        if (type !== 'send') return [];
        const { name, term } = epoch.protocol.summarizeMessage(message);
        return to.map((one) => `${name} ${term} ${replica} ${one}`);
      }),
    ),
  );
  for (const { call, to, at } of sends) {
    if (call.client === client.id && call.seq === reported.request.seq)
      real.add(`${at === calledAt ? 'Request' : 'Request again'} null client ${to}`);
  }
  const drawn = phases.flatMap(({ name, era, arrows }) =>
    arrows.map(({ from, to }) => `${name} ${era} ${from} ${to}`),
  );
  expect(drawn.filter((arrow) => !real.has(arrow))).toEqual([]);
}

function expectTrueCause({ events, epoch, victim }, fault, { operation }, part) {
  const { cause, from, to } = part;
  const timeouts = events.filter((event) => event.cause.type === 'timeout');
  const viewTimeouts = timeouts.filter((event) =>
    event.effects.some(({ type }) => type === 'note'),
  );
  const commits = firstExecutionsOf(events).filter(
    (at) => at > from + inFlightMs && at < to - inFlightMs,
  );
  const isTrue = {
    unknown: true,
    commit: fault === 'slow disk' || lengthOf(part) <= calmMs,
    timeout:
      commits.length === 0 && viewTimeouts.some(({ at }) => at >= to - 1 && at <= operation.endAt),
    change: commits.length === 0 && viewTimeouts.some(({ at }) => at <= from && at > faultAt),
    noQuorum: fault === 'partition' && operation.seat === victim && from >= faultAt && to <= healAt,
    leader: fault !== 'slow disk' && to === healAt && commits.length === 0,
    timer: timeouts.some(({ at }) => at === to),
    retry:
      operation.reported.request.again?.at <= to &&
      !events.some(
        (event) =>
          event.at < to &&
          event.effects.some(
            ({ type, command }) =>
              type === 'apply' && command?.value === operation.reported.command.value,
          ),
      ),
  }[cause];
  expect({ fault, call: operation.calledAt, ...part, isTrue, slowMs: epoch.slowMs }).toMatchObject({
    isTrue: true,
  });
}

const papers = {
  raft: ['AppendEntries', 'AppendEntriesResponse'],
  pbft: ['PRE-PREPARE', 'PREPARE', 'COMMIT'],
  hotstuff: ['PROPOSAL', 'VOTE', 'PROPOSAL', 'VOTE', 'PROPOSAL', 'VOTE', 'PROPOSAL'],
};
const sizes = bySuiteSize({ quick: [4], full: [4, 7] });
const cases = Object.keys(papers).flatMap((protocol) => sizes.map((nodes) => [protocol, nodes]));
const seeds = bySuiteSize({ quick: [2], full: [1, 2, 3] });

describe.each(cases.flatMap((one) => seeds.map((seed) => [...one, seed])))(
  '%s, %i seats, seed %i',
  (protocol, nodes, seed) => {
    test.each(['crash', 'slow disk', 'partition', 'lie'])('%s', async (fault) => {
      const played = await playFaultyRun(protocol, nodes, fault, { seed });
      const { explanations, timeline, wording, epoch, victim } = played;
      expectBars(played);
      for (const explanation of explanations) {
        expectWholeParts(explanation);
        expectRealArrows(played, explanation);
        for (const part of explanation.parts) expectTrueCause(played, fault, explanation, part);
      }

      const { phases } = explanations[1];
      const ofPaper = phases
        .map(({ name }) => name)
        .filter((name) => papers[protocol].includes(name));
      expect(ofPaper).toEqual(papers[protocol]);
      const kind = { crash: 'down', 'slow disk': 'slowDisk' }[fault] ?? fault;
      expect(epoch.spans).toContainEqual(
        expect.objectContaining({ kind, seats: [victim], from: faultAt, to: healAt }),
      );
      const during = explanations.filter(
        ({ operation }) => operation.endAt > faultAt && operation.calledAt < healAt,
      );
      const causes = during.map(({ parts }) => parts.map(({ cause }) => cause));
      if (fault === 'slow disk') return expect(new Set(causes.flat())).toEqual(new Set(['commit']));
      const outage = chaptersOf(timeline, wording).find((chapter) => chapter.kind === 'outage');
      expect(outage.detail).toContain(wording.nameOf(victim));
      expect(causes.flat()).toEqual(expect.arrayContaining(['timeout', 'change']));
      const known = causes.filter((ofOne) => !ofOne.includes('unknown'));
      expect(known.length).toBeGreaterThanOrEqual((fault === 'crash' ? 0.9 : 0.5) * during.length);
    });
  },
);

test.each(protocolNames.filter((name) => hasLog(protocolNamed(name)) && !papers[name]))(
  '%s is drawn too',
  async (protocol) => {
    const played = await playFaultyRun(protocol, 4, 'crash', { pauseMs: 1_900 });
    expectBars(played);
    expect(played.events.some(executes)).toBe(true);
    for (const explanation of played.explanations) {
      expectWholeParts(explanation);
      expectRealArrows(played, explanation);
    }
    expect(chaptersOf(played.timeline, played.wording)[0]).toMatchObject({
      kind: 'epoch',
      from: 0,
    });
  },
);
