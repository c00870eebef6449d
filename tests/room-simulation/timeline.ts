/** What the sheet *What happened* shows on a simulated screen. */
import { chaptersOf } from '#ui/cluster/timeline/chapters.ts';
import { explanationOf } from '#ui/cluster/timeline/explanation.ts';
import { checkEpoch, describeVerdict, historiesOf } from '#ui/cluster/timeline/timeline-check.ts';
import { timelineOf } from '#ui/cluster/timeline/timeline.ts';
import { wordingOf } from '#ui/cluster/timeline/wording.ts';
import { present } from '../setup/present.ts';
import type { Person } from './person.ts';

type Viewer = Pick<Person, 'screen'>;

/** Without the invisible marks around names and values. */
const plain = (text: string) => text.replaceAll(/[\u2066-\u2069]/g, '');

function modelOn(viewer: Viewer) {
  const screen = present(viewer.screen);
  const recorder = screen.cluster.timeline;
  const wording = wordingOf(recorder, (data) => screen.filterText(data));
  return { timeline: timelineOf(recorder, screen.timeTravel.end), wording };
}

/** The chapters, and what a press on each operation shows. */
export function timelineOn(viewer: Viewer) {
  const { timeline, wording } = modelOn(viewer);
  const chapters = chaptersOf(timeline, wording).map((chapter) => ({
    ...chapter,
    text: plain(`${chapter.title}: ${chapter.detail}`),
  }));
  const operations = timeline.epochs.flatMap((epoch) =>
    epoch.operations.map((operation) => {
      const { title, parts, notes, phases } = explanationOf(epoch, operation, wording);
      const { state, calledAt, endAt } = operation;
      return {
        title: plain(title),
        state,
        calledAt,
        endAt,
        parts,
        notes: notes.map(plain),
        phases,
      };
    }),
  );
  return { chapters, operations };
}

/** Does what opening the sheet does: it fetches what the screen lacks, and checks each epoch that has operations. */
async function check(viewer: Viewer, options: { judgesLocalReads?: boolean }) {
  const { cluster, session } = present(viewer.screen);
  await cluster.timeline.source.complete?.(() => undefined);
  const { timeline, wording } = modelOn(viewer);
  const verdicts = [];
  for (const history of historiesOf(timeline, wording, options)) {
    const found = await checkEpoch(session.platform, history);
    const { title, notes } = describeVerdict(found, timeline, wording);
    const { genesis } = history.epoch.observed.cluster;
    verdicts.push({ ...found, genesis, title: plain(title), notes: plain(notes.join(' ')) });
  }
  return verdicts;
}

const lastVerdicts = new WeakMap<object, Awaited<ReturnType<typeof check>>>();

export async function startCheck({ screen }: Viewer, options = {}): Promise<void> {
  if (!screen) return;
  lastVerdicts.delete(screen);
  lastVerdicts.set(screen, await check({ screen }, options));
}

/** `undefined` until the last check has ended. */
export const verdictsOn = ({ screen }: Viewer) => (screen ? lastVerdicts.get(screen) : undefined);

/** The verdict on the epoch that runs. */
export const verdictOn = (viewer: Viewer) =>
  verdictsOn(viewer)?.find(
    ({ genesis }) => genesis.createdAt === viewer.screen?.session.run?.genesis.createdAt,
  );
