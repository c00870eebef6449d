/** The words around a saved picture, and the name of its file. */
import type { CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { headlineOf } from '#ui/cluster/headline/headline.ts';
import { titleText } from '#ui/cluster/headline/line.ts';
import type { HeadlineContext } from '#ui/cluster/headline/situation.ts';
import { quorumCountsOf } from '#ui/cluster/status/status-text.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';

/** The scenario that a picture is from. */
export interface PictureScenario {
  /** Its id, which is never a person's text; empty for the script of a link. */
  readonly name: string;
  readonly title: string;
  /** The title of the chosen version; empty if there is only one. */
  readonly version: string;
  /** The stop on the stage, if any. */
  readonly stop: CaptionedStop | undefined;
  readonly showsLogRows: boolean;
}

export interface PictureCaption {
  readonly title: string;
  readonly text: string;
  /** The small line that says what cluster this is. */
  readonly source: string;
}

interface CaptionContext {
  readonly history: NonNullable<HeadlineContext['history']>;
  readonly scenario: PictureScenario | undefined;
  /** Whether the picture shows only what one simulated replica can know. */
  readonly isSubjective: boolean;
}

/** The caption of the scenario's stop, or else the headline as a wall words it: without "you". */
export function pictureCaptionOf(picture: StagePicture, context: CaptionContext): PictureCaption {
  const { history, scenario, isSubjective } = context;
  const { header, seats } = picture;
  const { quorum, voters } = quorumCountsOf(seats, header.quorum);
  const stop = scenario?.stop;
  // A stop such as “(c)” is no title, and its text begins with it.
  const isLabel = stop?.text.startsWith(`${stop.title} `) && stop.title.startsWith('(');
  const facts = [
    protocolNamed(header.protocol).title,
    `${quorum} of ${voters} needed`,
    !isLabel && scenario?.title,
    scenario?.version,
    isSubjective && `as ${seats.find(({ mine }) => mine)?.name} sees it`,
  ];
  const source = facts.filter(Boolean).join(' · ');
  if (stop) return { title: isLabel ? scenario.title : stop.title, text: stop.text, source };
  const headline = isSubjective
    ? headlineOf({ ...picture, lie: null, isForked: false }, { isPublic: true })
    : headlineOf(picture, { history, isPublic: true });
  return { title: titleText(headline), text: headline.reason, source };
}

/** `synod-raft-figure-8-c-logs`, without an extension. It has only our own words, so no hidden text can be in it. */
export function pictureFileName(
  { header }: StagePicture,
  scenario: PictureScenario | undefined,
  kind: string,
): string {
  const parts = ['synod', header.protocol, scenario?.name, scenario?.stop?.title, kind];
  const slugs = parts.flatMap(
    (part) =>
      part
        ?.toLowerCase()
        .match(/[a-z\d]+/g)
        ?.join('-') ?? [],
  );
  return [...new Set(slugs)].join('-');
}
