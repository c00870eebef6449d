/** A scene in words: under each seat, and for screen readers. */
import type { ClusterScene, SceneLogEntry, SceneSeat } from '#runtime/hall/cluster-scene.ts';
import { layoutPartitionSides } from './layout.ts';
import { describePrintedPages } from './printed-pages.ts';

const sceneConditionLabels = {
  running: '',
  crashed: 'crashed',
  paused: 'asleep',
  starting: 'starting',
  halted: 'stopped',
  wiped: 'lost its disk',
  unknown: 'not known',
} as const;
const leadLabels = { leads: 'leads', claims: 'thinks it leads' } as const;
const sceneLiarLabels = { lies: 'lying', convicted: 'convicted' } as const;

/** `leads, cannot send`. Empty for a seat that simply runs. */
export const sceneSeatStatusText = ({ condition, lead, liar, remarks }: SceneSeat): string =>
  [
    sceneConditionLabels[condition],
    lead && leadLabels[lead],
    liar && sceneLiarLabels[liar],
    ...remarks,
  ]
    .filter(Boolean)
    .join(', ');

/** A scene does not repeat what a liar says about its log. */
export const isLogKnown = ({ condition, liar }: SceneSeat): boolean =>
  condition !== 'unknown' && liar === null;

function entryText(
  { index, text, isCommitted }: SceneLogEntry,
  { logLabels }: ClusterScene,
): string {
  const place = logLabels?.place ? ` in ${logLabels.place} ${index}` : '';
  return `${text}${place} (${isCommitted ? '' : 'not '}${logLabels?.final})`;
}

function seatSentence(seat: SceneSeat, scene: ClusterScene): string {
  const entries = seat.log.flatMap((entry) => (entry ? entryText(entry, scene) : []));
  const hasLog = scene.logLabels && isLogKnown(seat);
  const parts = [
    sceneSeatStatusText(seat) || 'runs',
    seat.era !== null && `${scene.eraLabel} ${seat.era}`,
    hasLog && `its log has ${entries.join(', ') || 'no command'}`,
    ...seat.facts.map(({ text }) => text),
  ];
  return `${seat.name}: ${parts.filter(Boolean).join('; ')}.`;
}

/** All that the picture shows. The seats that the result names come first. */
export function describeScene(scene: ClusterScene): readonly string[] {
  const { seats, cuts, arrows, headline, figures } = scene;
  const name = (place: number): string => seats[place]?.name ?? '';
  const sides = layoutPartitionSides(scene).map((side) =>
    side.map(({ seat }) => seat.name).join(', '),
  );
  return [
    headline,
    ...(scene.paper ? describePrintedPages(scene.paper) : []),
    sides.length > 1 ? `These sides cannot reach each other: ${sides.join('; ')}.` : '',
    ...cuts.map(([a, b]) => `The link between ${name(a)} and ${name(b)} is cut.`),
    ...seats
      .toSorted((a, b) => Number(b.isMarked) - Number(a.isMarked))
      .map((seat) => seatSentence(seat, scene)),
    ...arrows.map(({ from, to, text }) => `From ${name(from)} to ${name(to)}: ${text}.`),
    ...figures.map(({ label, value }) => `${label}: ${value}.`),
  ].filter(Boolean);
}
