/** The drawings of a timeline that people take away, each with its caption. */
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatDuration } from '#ui/base/kit/text/durations.ts';
import { chaptersOf, formatChapterLength, type RunChapter } from '#ui/cluster/timeline/chapters.ts';
import { explanationOf, type Explanation } from '#ui/cluster/timeline/explanation.ts';
import {
  shownOperationsOf,
  type findOperation,
  type Timeline,
} from '#ui/cluster/timeline/timeline.ts';
import type { Wording } from '#ui/cluster/timeline/wording.ts';
import type { PictureCaption } from '#ui/panels/picture/picture-caption.ts';

export interface Figure {
  readonly caption: PictureCaption;
  /** The width of its page, in px. */
  readonly width: number;
  readonly timeline: Timeline;
  readonly chapters: readonly RunChapter[];
  /** `null` for the drawing of the whole timeline. */
  readonly explanation: Explanation | null;
}

export function figureOf(
  timeline: Timeline,
  found: ReturnType<typeof findOperation>,
  wording: Wording,
): Figure {
  if (found) {
    const explanation = explanationOf(found.epoch, found.operation, wording);
    const caption = {
      title: `${explanation.title}.`,
      text: '',
      source: found.epoch.protocol.title,
    };
    const width = Math.max(960, 200 + 104 * explanation.phases.length);
    return { caption, width, timeline, chapters: [], explanation };
  }
  const chapters = chaptersOf(timeline, wording);
  const outages = chapters.filter(({ kind, title }) => kind === 'outage' && title === 'Outage');
  const [longest] = outages.sort((a, b) => b.to - b.from - (a.to - a.from));
  const count = pluralize(shownOperationsOf(timeline).length, 'operation');
  const outage = longest
    ? ` ${outages.length > 1 ? 'The longest' : 'An'} outage took ${formatChapterLength(longest)}: ${longest.detail}.`
    : '';
  const caption = {
    title: 'What happened',
    text: `${count} in ${formatDuration(timeline.to - timeline.from)}.${outage}`,
    source: [...new Set(timeline.epochs.map(({ protocol }) => protocol.title))].join(' · '),
  };
  return { caption, width: 1_100, timeline, chapters, explanation: null };
}
