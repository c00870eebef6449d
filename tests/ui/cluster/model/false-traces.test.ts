/**
 * Every protocol runs in the simulator, and a watcher's screen gets its traces. Those of one seat are replaced by false
 * ones that the schema accepts. A new protocol or panel is checked here without any change to this file.
 */
import { render } from 'svelte/server';
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { logRows, twiceIn } from '#ui/cluster/stage/log/logs.ts';
import { clusterSentence, seatSentence } from '#ui/cluster/stage/words.ts';
import { show, traceBatchSchema, type TraceBatch } from '#runtime/host/trace-wire.ts';
import { settingOf } from '#runtime/room/epoch/genesis.ts';
import { Membership } from '#runtime/room/membership.ts';
import { witnessesAmong } from '#runtime/room/witnesses.ts';
import { Random } from '#runtime/simulator/random.ts';
import type { EpochSetting } from '#runtime/tab/worker-messages.ts';
import { committedIn } from '#ui/cluster/model/backed.ts';
import { HeardCluster } from '#ui/screens/room/heard-cluster.ts';
import { instanceRows } from '#ui/cluster/model/instances.ts';
import type { CloseUpProps } from '#ui/cluster/protocols/protocol-screen.ts';
import { screenOf } from '#ui/cluster/protocols/registry.ts';
import { RequestLines } from '#ui/cluster/model/story/asked.ts';
import { EventBook } from '#ui/cluster/model/story/event-book.ts';
import { EventWriter } from '#ui/cluster/model/story/event-writer.ts';
import type { SeatView } from '#ui/cluster/model/seat.ts';
import { alone } from '#ui/screens/alone/scenarios.ts';
import { Timeline } from '#ui/screens/alone/timeline.ts';
import { idOf, seatOf } from './fixtures.ts';
import { batchOf } from './cuts.ts';
import { Extremes, huge, rude, unboundedIn } from './extremes.ts';
import { sampled } from '../../../protocols/fixtures/harnesses.ts';
import Explained from '../../base/kit/Unexplained.svelte';

type Batch = TraceBatch<unknown>;
const sliceMs = 250;
const slices = 48;

interface Honest {
  readonly setting: EpochSetting;
  /** For each slice of time, the batches of all seats. */
  readonly batches: readonly (readonly Batch[])[];
}

async function honestRun(name: ProtocolName): Promise<Honest> {
  const protocol = protocolNamed(name);
  const timeline = new Timeline(alone(name).scenario.script, await protocol.harness());
  const events = new Map<ReplicaId, Batch['events']>();
  timeline.onEvent = (event) => {
    events.set(event.replica, [...(events.get(event.replica) ?? []), show(protocol, event)]);
  };
  const batches = Array.from({ length: slices }, (_, i) => {
    events.clear();
    const at = (i + 1) * sliceMs;
    timeline.advance(at);
    return timeline.last.replicas.map(({ id, summary }) =>
      batchOf({
        at,
        lamport: at * 1_000,
        events: events.get(id) ?? [],
        ...(summary && { summary }),
      }),
    );
  });
  return { setting: settingOf(timeline.genesis), batches };
}

interface Watched {
  /** How far each seat is trusted; absent: as a seat in another tab. */
  readonly witnessesNeeded?: number;
  /** The place of the seat that is called Eve, and what it sends instead of an honest batch. */
  readonly liar?: { readonly place: number; readonly says: (honest: Batch) => Batch | null };
}

/** What a watcher's screen holds at the end of the run. */
function watch({ setting, batches }: Honest, { witnessesNeeded, liar }: Watched = {}) {
  const { voters } = setting;
  const name = (id: ReplicaId) =>
    voters.indexOf(id) === liar?.place ? 'Eve' : `S${voters.indexOf(id)}`;
  const witness = { witnessesNeeded: witnessesNeeded ?? witnessesAmong(voters.length, setting) };
  let now = 0;
  const book = new EventBook(
    () => now,
    () => 0,
  );
  const cluster = new HeardCluster(
    { setting, membership: new Membership(voters) },
    {
      self: idOf(99),
      eventWriter: new EventWriter(book, name, () => witness),
      asked: new RequestLines(() => false, name),
    },
  );
  for (const slice of batches) {
    now += sliceMs;
    for (const [place, from] of voters.entries()) {
      const honest = slice[place] as Batch;
      const batch = place === liar?.place ? liar.says(honest) : honest;
      if (batch) cluster.hear({ type: 'steps', from, batch }, now);
    }
    cluster.advance(now);
  }
  const seats = () =>
    voters.map((id, i) =>
      seatOf(i, { id, name: name(id), summary: cluster.fold.seats.of(id).summary, ...witness }),
    );
  return { cluster, book, seats };
}

async function panelOf(name: ProtocolName, seats: readonly SeatView[]): Promise<string> {
  const panel = await screenOf(name).closeUp?.();
  const time = {
    run: { moments: [], events: [] },
    clock: { rate: 0 },
  } as unknown as CloseUpProps['time'];
  const props = { seats, time, switches: [], Explained };
  return panel ? render(panel.default, { props }).body.replace(/<!--.*?-->/g, '') : '';
}

/** The headings and the sentences of a panel. */
const sentencesIn = (html: string): string =>
  [...html.matchAll(/<(h3|p|header)\b[^>]*>(.*?)<\/\1>/gs)]
    .map(([, , inner = '']) => inner.replace(/<select.*?<\/select>|<[^>]*>/gs, ''))
    .join(' ');

/** The sentences of `text` that do not name the liar. */
const withoutEve = (text: string): string[] =>
  text.split(/(?<=\.) /).filter((sentence) => !sentence.includes('Eve'));

const forged = new RegExp(`${rude}|${String(huge).slice(0, 12)}`);

describe.each(protocolNames)('%s', (name) => {
  const protocol = protocolNamed(name);
  const screen = screenOf(name);
  const schema = traceBatchSchema(protocol);
  let honestOnce: Promise<Honest> | undefined;
  const honest = () => (honestOnce ??= honestRun(name));

  test('[T3] every list, record and text of a trace has a bound', () => {
    expect(unboundedIn(schema)).toEqual([]);
  });

  if (!sampled(protocolNames).includes(name)) return;

  test('[T4] an honest room reads as if the screen believed every seat', async () => {
    const careful = watch(await honest());
    const trusting = watch(await honest(), { witnessesNeeded: 1 });
    const textsOf = ({ book }: typeof careful) => book.lines.map(({ text }) => text).sort();
    expect(textsOf(careful)).toEqual(textsOf(trusting));
    expect(clusterSentence(careful.seats(), screen)).toBe(
      clusterSentence(trusting.seats(), screen),
    );
    const keys = careful.seats().map(({ summary }) => summary?.keys ?? 0);
    expect(Math.max(committedIn(careful.seats()), ...keys)).toBeGreaterThan(0);
    expect(await panelOf(name, careful.seats())).toBe(await panelOf(name, trusting.seats()));
  });

  test.each([
    { place: 0, numbers: [huge] },
    { place: 2, numbers: [huge, 0, 1, 2, 3] },
  ])(
    '[T4] false traces of seat $place spoil only its own circle and column',
    async ({ place, numbers }) => {
      const run = await honest();
      const { voters } = run.setting;
      const extremes = new Extremes(new Random(place, name), [...voters, idOf(77)], numbers);
      const lies = Array.from({ length: 6 }, () => ({ ...extremes.of(schema), incarnation: 1 }));
      let sent = 0;
      const lied = watch(run, { liar: { place, says: () => lies[sent++ % lies.length] as Batch } });
      const silent = watch(run, { liar: { place, says: () => null } });

      const others = (seats: readonly SeatView[]) => seats.filter((seat) => seat.name !== 'Eve');
      expect(others(lied.seats())).toEqual(others(silent.seats()));
      const unnamed = ({ book }: typeof lied) =>
        book.lines.filter(({ text }) => !text.includes('Eve')).map(({ text }) => text);
      const commits = ({ book }: typeof lied) =>
        book.lines
          .filter(({ tone, saidBy }) => tone === 'commit' && !saidBy)
          .map(({ text }) => text);
      expect(unnamed(lied).filter((text) => forged.test(text) || text.includes('late)'))).toEqual(
        [],
      );
      expect(commits(lied)).toEqual(commits(silent));
      expect(lied.book.lines.length).toBeLessThan(silent.book.lines.length + 70);

      for (const { summary } of lies) {
        lied.cluster.hear(
          { type: 'steps', from: voters[place] as ReplicaId, batch: batchOf({ summary }) },
          0,
        );
        lied.cluster.advance(Infinity, 0);
        const seats = lied.seats();
        for (const seat of seats) seatSentence(seat, 3, screen);
        expect(withoutEve(clusterSentence(seats, screen)).join(' ')).not.toMatch(forged);
        expect(committedIn(seats)).toBe(committedIn(silent.seats()));
        expect(twiceIn(seats)).toBeNull();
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

      lied.cluster.remove(voters[place] as ReplicaId);
      expect(JSON.stringify([lied.seats(), lied.book.lines])).not.toMatch(forged);
      expect(lied.cluster.fold.steps.chart.of(voters[place] as ReplicaId)).toEqual([]);
    },
  );
});
