/**
 * Every protocol runs in the simulator, and a watcher's screen gets its traces. Those of one seat are replaced by false
 * ones that the schema accepts. A new protocol or panel is checked here without any change to this file.
 */
import { render } from 'svelte/server';
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { logRows, findDuplicateCommand } from '#ui/cluster/stage/log/log-rows.ts';
import { stripLogsOf } from '#ui/cluster/stage/log/log-strip.ts';
import { headlineOf } from '#ui/cluster/headline/headline.ts';
import { titleText } from '#ui/cluster/headline/line.ts';
import { seatSentence } from '#ui/cluster/stage/captions.ts';
import {
  toWireTraceEvent,
  traceBatchSchema,
  type TraceBatch,
} from '#runtime/host/trace/trace-wire.ts';
import { epochSettingOf } from '#runtime/membership/genesis.ts';
import { confirmationsNeededAmong } from '#runtime/membership/corroboration.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { clusterCommitIndex } from '#ui/cluster/model/confirmed-state.ts';
import { instanceRows } from '#ui/cluster/model/consensus-instances.ts';
import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { clusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import { testMemberId, seatFixture } from './fixtures.ts';
import { traceBatchOf } from './trace-fixtures.ts';
import {
  ExtremeValueGenerator,
  forgedNumber,
  forgedText,
  unboundedSchemaPaths,
} from './extreme-values.ts';
import { sampleProtocols } from '../../../protocols/fixtures/protocol-rows.ts';
import Explained from '../../base/kit/ExplainedStub.svelte';
import { presenterFixture } from './presenter-fixture.ts';

type Batch = TraceBatch<unknown>;
const sliceMs = 250;
const slices = 48;

interface Honest {
  readonly setting: EpochConfig;
  /** For each slice of time, the batches of all seats. */
  readonly batches: readonly (readonly Batch[])[];
}

async function honestRun(name: ProtocolName): Promise<Honest> {
  const protocol = protocolNamed(name);
  const timeline = new SimulationTimeline(
    clusterSetup(name).scenario.script,
    await protocol.harness(),
  );
  const events = new Map<ReplicaId, Batch['events']>();
  timeline.onEvent = (event) => {
    events.set(event.replica, [
      ...(events.get(event.replica) ?? []),
      toWireTraceEvent(protocol, event),
    ]);
  };
  const batches = Array.from({ length: slices }, (_, i) => {
    events.clear();
    const at = (i + 1) * sliceMs;
    timeline.advance(at);
    return timeline.last.replicas.map(({ id, summary }) =>
      traceBatchOf({
        at,
        lamport: at * 1_000,
        events: events.get(id) ?? [],
        ...(summary && { summary }),
      }),
    );
  });
  return { setting: epochSettingOf(timeline.genesis), batches };
}

interface Watched {
  /** How far each seat is trusted; absent: as a seat in another tab. */
  readonly confirmationsNeeded?: number;
  /** The place of the seat that is called Eve, and what it sends instead of an honest batch. */
  readonly liar?: { readonly place: number; readonly says: (honest: Batch) => Batch | null };
}

/** What a watcher's screen holds at the end of the run. */
function watch({ setting, batches }: Honest, { confirmationsNeeded, liar }: Watched = {}) {
  const { voters } = setting;
  const name = (id: ReplicaId) =>
    voters.indexOf(id) === liar?.place ? 'Eve' : `S${voters.indexOf(id)}`;
  const claimSource = {
    confirmationsNeeded: confirmationsNeeded ?? confirmationsNeededAmong(voters.length, setting),
  };
  let now = 0;
  const self = confirmationsNeeded === 1 ? null : testMemberId(99);
  const { eventLog, presenter: cluster } = presenterFixture(setting, self, () => now, name);
  for (const slice of batches) {
    now += sliceMs;
    for (const [place, from] of voters.entries()) {
      const honest = slice[place] as Batch;
      const batch = place === liar?.place ? liar.says(honest) : honest;
      if (batch) cluster.add({ type: 'steps', from, batch });
    }
    cluster.advance(now);
  }
  const seats = () =>
    voters.map((id, i) =>
      seatFixture(i, {
        id,
        name: name(id),
        summary: cluster.state.seats[id]?.summary ?? null,
        ...claimSource,
      }),
    );
  return { cluster, eventLog, seats };
}

async function panelOf(name: ProtocolName, seats: readonly SeatView[]): Promise<string> {
  const panel = await protocolUiOf(name).closeUp?.();
  const time = {
    run: { moments: [], events: [] },
    clock: { rate: 0 },
  } as unknown as ProtocolDetailProps['time'];
  const props = { seats, time, switches: [], Explained };
  return panel ? render(panel.default, { props }).body.replace(/<!--.*?-->/g, '') : '';
}

function headlineFor(protocol: ProtocolName, seats: readonly SeatView[]) {
  const quorum = protocolNamed(protocol).quorum(seats.length);
  const header = { epoch: 1, protocol, quorum, switches: [], partition: null };
  return headlineOf({ header, seats, convictions: [], lie: null, isForked: false });
}

/** The versions that the log strip calls committed, decided or a fork. */
function settledOnStrip(protocol: ProtocolName, seats: readonly SeatView[]): string[] {
  return stripLogsOf({ seats }, protocolUiOf(protocol), () => 30)
    .flatMap(({ cards }) => cards)
    .filter(({ state }) => ['committed', 'decided', 'fork'].includes(state))
    .flatMap(({ place, versions, state }) =>
      versions.flatMap(({ text, hasLost }) => (hasLost ? [] : `${place} ${text} ${state}`)),
    );
}

/** The headings and the sentences of a panel. */
const sentencesIn = (html: string): string =>
  [...html.matchAll(/<(h3|p|header)\b[^>]*>(.*?)<\/\1>/gs)]
    .map(([, , inner = '']) => inner.replace(/<select.*?<\/select>|<[^>]*>/gs, ''))
    .join(' ');

/** The sentences of `text` that do not name the liar. */
const withoutEve = (text: string): string[] =>
  text.split(/(?<=\.) /).filter((sentence) => !sentence.includes('Eve'));

const forged = new RegExp(`${forgedText}|${String(forgedNumber).slice(0, 12)}`);

describe.each(protocolNames)('%s', (name) => {
  const protocol = protocolNamed(name);
  const screen = protocolUiOf(name);
  const schema = traceBatchSchema(protocol);
  let honestOnce: Promise<Honest> | undefined;
  const honest = () => (honestOnce ??= honestRun(name));

  test('[T3] every list, record and text of a trace has a bound', () => {
    expect(unboundedSchemaPaths(schema)).toEqual([]);
  });

  if (!sampleProtocols(protocolNames).includes(name)) return;

  test('[T4] an honest room reads as if the screen believed every seat', async () => {
    const careful = watch(await honest());
    const trusting = watch(await honest(), { confirmationsNeeded: 1 });
    const textsOf = ({ eventLog }: typeof careful) => eventLog.lines.map(({ text }) => text).sort();
    expect(textsOf(careful)).toEqual(textsOf(trusting));
    expect(headlineFor(name, careful.seats())).toEqual(headlineFor(name, trusting.seats()));
    const keys = careful.seats().map(({ summary }) => summary?.keys ?? 0);
    expect(Math.max(clusterCommitIndex(careful.seats()), ...keys)).toBeGreaterThan(0);
    expect(await panelOf(name, careful.seats())).toBe(await panelOf(name, trusting.seats()));
  });

  test.each([
    { place: 0, numbers: [forgedNumber] },
    { place: 2, numbers: [forgedNumber, 0, 1, 2, 3] },
  ])(
    '[T4] false traces of seat $place spoil only its own circle and column',
    async ({ place, numbers }) => {
      const run = await honest();
      const { voters } = run.setting;
      const extremes = new ExtremeValueGenerator(
        new SeededRandom(place, name),
        [...voters, testMemberId(77)],
        numbers,
      );
      const lies = Array.from({ length: 6 }, () => ({ ...extremes.of(schema), incarnation: 1 }));
      let sent = 0;
      const lied = watch(run, { liar: { place, says: () => lies[sent++ % lies.length] as Batch } });
      const silent = watch(run, { liar: { place, says: () => null } });

      const others = (seats: readonly SeatView[]) => seats.filter((seat) => seat.name !== 'Eve');
      expect(others(lied.seats())).toEqual(others(silent.seats()));
      const unnamed = ({ eventLog }: typeof lied) =>
        eventLog.lines.filter(({ text }) => !text.includes('Eve')).map(({ text }) => text);
      const commits = ({ eventLog }: typeof lied) =>
        eventLog.lines
          .filter(({ tone, reportedBy }) => tone === 'commit' && !reportedBy)
          .map(({ text }) => text);
      expect(unnamed(lied).filter((text) => forged.test(text) || text.includes('late)'))).toEqual(
        [],
      );
      expect(commits(lied)).toEqual(commits(silent));
      expect(lied.eventLog.lines.length).toBeLessThan(silent.eventLog.lines.length + 70);

      const trueLeader = headlineFor(name, watch(run).seats()).claims.leader;
      for (const { summary } of lies) {
        lied.cluster.add({
          type: 'steps',
          from: voters[place] as ReplicaId,
          batch: traceBatchOf({ summary }),
        });
        lied.cluster.advance(Infinity);
        const seats = lied.seats();
        for (const seat of seats) seatSentence(seat, 3, screen);
        const headline = headlineFor(name, seats);
        const words = `${titleText(headline)} ${headline.reason}`;
        expect(withoutEve(words).join(' ')).not.toMatch(forged);
        expect(['harm', 'no quorum', 'frozen'].includes(headline.topic), words).toBe(false);
        expect(headline.claims).toMatchObject({ cannotCommit: [], convicted: [] });
        // Eve can make the screen doubt the leader, but cannot put anybody in its place.
        expect([null, trueLeader]).toContain(headline.claims.leader);
        expect(clusterCommitIndex(seats)).toBe(clusterCommitIndex(silent.seats()));
        expect(settledOnStrip(name, seats).join()).not.toMatch(new RegExp(`${forged.source}|fork`));
        expect(findDuplicateCommand(seats)).toBeNull();
        const rowsOf = (of: readonly SeatView[]) =>
          protocol.instances
            ? instanceRows(of, 8).map(({ instance }) => instance)
            : logRows(of, 24).map(({ index }) => index);
        expect(rowsOf(seats)).toEqual(expect.arrayContaining(rowsOf(silent.seats())));
        const panel = await panelOf(name, seats);
        expect(panel.length).toBeLessThan(100_000);
        const unattributed = panel.includes('as Eve sees it') ? [] : withoutEve(sentencesIn(panel));
        expect(unattributed.join(' ')).not.toMatch(forged);
      }

      lied.cluster.add({ type: 'removed', members: [voters[place] as ReplicaId] });
      expect(JSON.stringify([lied.seats(), lied.eventLog.lines])).not.toMatch(forged);
      expect(lied.cluster.steps.chart.of(voters[place] as ReplicaId)).toEqual([]);
    },
  );
});
