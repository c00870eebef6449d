/** At each stop of each scenario, the picture agrees with its caption, and with what the replicas have really sent. */
import { expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import type { CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';
import { formatMessage } from '#runtime/tab/message-description.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { disputedEntryOf } from '#ui/cluster/headline/dispute.ts';
import { headlineOf } from '#ui/cluster/headline/headline.ts';
import { wordsOf } from '#ui/cluster/headline/line.ts';
import { describeFace } from '#ui/cluster/model/faces.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import DisputeNote from '#ui/cluster/stage/DisputeNote.svelte';
import { stripLogsOf } from '#ui/cluster/stage/log/log-strip.ts';
import type { Point } from '#ui/cluster/stage/ring/geometry.ts';
import { lieLayoutOf } from '#ui/cluster/stage/ring/lie-layout.ts';
import { RingState } from '#ui/cluster/stage/ring/ring-state.svelte.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import LogTab from '#ui/panels/inspector/LogTab.svelte';
import LogsDrawing from '#ui/panels/picture/LogsDrawing.svelte';
import { simulatedControlsView } from '#ui/screens/alone/views/controls-view.ts';
import { SimulatedCluster } from '#ui/screens/alone/simulated-cluster.svelte.ts';
import { simulatedMomentOf } from '#ui/screens/alone/views/simulated-moment.ts';
import { renderToText } from '../../../room-simulation/stories/helpers/components.ts';
import { nonEmpty } from '../../../setup/present.ts';
import Explained from '../../base/kit/ExplainedStub.svelte';
import InScreen from '../InScreen.svelte';

/** The words that a caption names and no picture can show, with the reason. */
const invisible: Readonly<Record<string, readonly [word: string, reason: string]>> = {
  'paxos/chosen-and-unknown: Eva asks': ['soup', 'Eva may not propose it yet'],
  'zab/four-phases: S5 returns': ['soup', 'it was removed'],
  'tendermint/lock-opens: Decided': ['pizza', 'it waits for a later height'],
  'honeybadger/left-out: Three are enough': ['pizza', 'it is encrypted'],
  'honeybadger/left-out: Without S4': ['pizza', 'it is encrypted'],
  'honeybadger/two-batches: Two versions': ['soup', 'it is encrypted'],
  'honeybadger/two-batches: One version': ['soup', 'it is encrypted'],
  'noconsensus/two-lunches: One lunch': ['soup', 'it is lost'],
  'noconsensus/one-car: Sold twice': ['for sale', 'it was overwritten'],
  'noconsensus/clock-ahead: Still soup': ['pizza', 'it is lost'],
  'noconsensus/smaller-side-waits: Healed': ['soup', 'it was overwritten'],
};

/** What the ring of a laptop draws. */
function ringOf({ seats, header, lie }: StagePicture) {
  const input = { seats: () => seats, partition: () => header.partition, lie: () => lie };
  const ring = Object.assign(new RingState(input), { width: 1_300, height: 420, em: 12 });
  const { area, placeOf, taken, forkMark } = ring;
  const stage = { area, placeOf, taken, font: 12, signature: '' };
  const seatAt = ({ x, y }: Point) =>
    [...placeOf].find(([, place]) => place.x === x && place.y === y)?.[0] ?? '';
  const faceOf = new Map<string, string>();
  for (const [id, face] of ring.faces.bySeat) faceOf.set(id, describeFace(face));
  const cards = (lie && lieLayoutOf(lie, stage)?.cards) ?? [];
  return {
    faces: [...faceOf.values()],
    besideSign: forkMark?.between.map((place) => faceOf.get(seatAt(place))) ?? null,
    cards: cards.map(({ version, to }) => ({ version, to: to.map(seatAt) })),
  };
}

function stripTextsOf({ picture, timeTravel }: SimulatedCluster): readonly string[] {
  const disputed = disputedEntryOf({ picture, history: timeTravel.history });
  const { header, seats } = picture;
  const logs = stripLogsOf({ ...header, seats, disputed }, protocolUiOf(header.protocol), () => 4);
  return logs.flatMap(({ cards }) => cards.flatMap(({ versions }) => versions.map((v) => v.text)));
}

/** The words in the caption that some client writes in the script. */
function writtenWordsIn(caption: string, { timeline }: SimulatedCluster): readonly string[] {
  const written = timeline.script.steps.flatMap((step) =>
    step.type === 'request' && 'value' in step.command ? step.command.value : [],
  );
  return [...new Set(written)].filter((word) => caption.toLowerCase().includes(word.toLowerCase()));
}

/** A message, and the statements in it as a proof words them. A trace has them before they are signed. */
function textOf(message: unknown): string {
  const signed = signatureClaimsIn(message).statements.map(({ body }) => formatMessage(body));
  return [JSON.stringify(message), ...signed].join('\n');
}

/** Plays the script again, and returns each message of `from` until tick `until`, as text. */
function messagesOf({ timeline }: SimulatedCluster, from: string, until: number) {
  const sent: { readonly to: readonly string[]; readonly text: string }[] = [];
  const playback = playbackOf(timeline.script, timeline.harness, {
    checkers: 'off',
    spend: () => undefined,
    trace({ replica, effects }) {
      for (const effect of replica === from ? effects : []) {
        if (effect.type === 'send') sent.push({ to: effect.to, text: textOf(effect.message) });
      }
    },
  });
  playback.simulation.start();
  while (playback.next <= until) playback.runNext();
  return sent;
}

/** The arrows for which the liar has sent no such message to that replica. */
function falseArrowsOf(cluster: SimulatedCluster, cards: ReturnType<typeof ringOf>['cards']) {
  const { lie, convictions, header } = cluster.picture;
  if (!lie?.liar) return [];
  const sent = messagesOf(cluster, lie.liar, cluster.frame.at);
  return cards.flatMap(({ version, to }) => {
    const proof = convictions.find(({ versions }) => versions.some((one) => isSame(one, version)));
    const statement = proof?.statements.find((_, i) => isSame(proof.versions[i], version));
    const signed = statement?.text.replace(/, share .*/, '');
    const word = protocolNamed(header.protocol).instances ? undefined : version.value;
    const isSentTo = (id: string): boolean =>
      !version.isWithheld &&
      sent.some((one) => one.to.includes(id) && one.text.includes(signed ?? word ?? ''));
    return to.flatMap((id) =>
      isSentTo(id) ? [] : `an arrow takes “${version.text}” to ${cluster.viewContext.name(id)}`,
    );
  });
}

function contradictionsAt(cluster: SimulatedCluster, stop: CaptionedStop, excused?: string) {
  const { picture } = cluster;
  const { faces, besideSign, cards } = ringOf(picture);
  const onRing = [...faces, ...cards.map(({ version }) => version.text)].join();
  const shown = [onRing, ...stripTextsOf(cluster)].join();
  const words = writtenWordsIn(stop.text, cluster);
  const problems = words.flatMap((word) =>
    shown.includes(word) === (word === excused) ? `“${word}” and the picture: ${shown}` : [],
  );
  if (besideSign && besideSign[0] === besideSign[1]) problems.push(`≠ between ${besideSign}`);
  const isForked = picture.seats.some(({ fork }) => fork);
  if (isForked || picture.lie?.outcomes) {
    // A caption about one slot names its words, so the ring itself must show them.
    const missing = words.filter((word) => !onRing.includes(word));
    problems.push(...missing.map((word) => `“${word}” is not on the ring: ${onRing}`));
  }
  if (isForked && words.length > 0 && !besideSign) problems.push('the fork has no sign');
  return [...problems, ...falseArrowsOf(cluster, cards)];
}

/** What *Details* and the saved pictures lack of the caption's words and slot. The saved stage is the ring and the strip. */
async function gapsInPanels(cluster: SimulatedCluster, stop: CaptionedStop, excused?: string) {
  const moment = simulatedMomentOf(cluster, null);
  const { seats, header, slot: wantedSlot } = moment;
  const { closeUp, copies } = protocolUiOf(header.protocol);
  const textOf = (Part, props) =>
    renderToText(InScreen, { Part, props, protocol: header.protocol, screen: cluster });
  const detail = { seats, wantedSlot, switches: header.switches, time: cluster.timeTravel };
  const own = closeUp ? textOf((await closeUp()).default, { ...detail, Explained }) : '';
  // A server does not wait for the parts that load, so they are drawn beside their panels.
  const table = copies ? textOf((await copies()).default, { seats, rowsMax: 8 }) : '';
  const dispute = textOf(DisputeNote, { moment });
  const logs = textOf(LogsDrawing, { seats, isInRows: false }) + table + dispute;
  const texts = {
    'the tab Log': textOf(LogTab, { moment }) + table + own,
    'the saved logs or the protocol’s picture': logs + own,
    'the protocol’s picture': own + dispute,
  };
  const isForked = seats.some(({ fork }) => fork);
  const words = writtenWordsIn(stop.text, cluster).filter((word) => word !== excused);
  const gaps = Object.entries(texts)
    .slice(0, isForked && own ? 3 : 2)
    .flatMap(([name, text]) =>
      words.flatMap((word) => (text.includes(word) ? [] : `${name} lacks “${word}”`)),
    );
  const slotsIn = (text: string) => [...text.matchAll(/\bslot (\d+)/gi)].map(([, slot]) => slot);
  const [named, [drawn]] = [stop.text, own].map(slotsIn);
  const isOtherSlot = named.length > 0 && drawn && !named.includes(drawn);
  return isOtherSlot ? [...gaps, `slot ${drawn} is drawn`] : gaps;
}

const harnesses = await Promise.all(protocolNames.map((name) => protocolNamed(name).harness()));
const scenarios = harnesses
  .flatMap(({ scenarios }) => scenarios)
  .filter(({ versions }) => versions.some(({ stops }) => stops.length > 0))
  .map((scenario) => ({ scenario, route: `${scenario.script.protocol}/${scenario.name}` }));

test.each(scenarios)('no picture of $route contradicts its words', async ({ scenario, route }) => {
  const cluster = new SimulatedCluster();
  await cluster.open({ scenario, at: 'start' });
  // The screen cannot open a script whose rules are those of no version.
  expect(scenario.versions).toContain(cluster.version);
  const { frame, viewContext, timeline, timeTravel } = cluster;
  const view = simulatedControlsView(frame, viewContext, timeline.harness.behaviours);
  const context = { history: timeTravel.history, liar: view.forensics?.liar ?? null };
  // A write would leave the prepared script.
  expect(wordsOf(headlineOf(cluster.picture, context))).not.toContain('Write');

  for (const version of nonEmpty(scenario.versions)) {
    if (version !== cluster.version) await cluster.choose(version);
    for (const stop of nonEmpty(version.stops)) {
      await cluster.goToStop(stop);
      const place = `${route}: ${stop.title}`;
      expect([cluster.problem, cluster.timeTravel.position]).toEqual(['', stop.at]);
      const excused = invisible[place]?.[0];
      expect.soft(contradictionsAt(cluster, stop, excused), place).toEqual([]);
      expect.soft(await gapsInPanels(cluster, stop, excused), place).toEqual([]);
    }
  }
  cluster.close();
});
