/** A guide: a Markdown file for users, which the page shows at `#/guides/<id>`. */

export interface GuideHeading {
  /** The anchor that GitHub gives to the heading, so one link works there and in the page. */
  readonly anchor: string;
  readonly title: string;
}

export interface RenderedGuide {
  readonly title: string;
  /** The headings of the second level. */
  readonly headings: readonly GuideHeading[];
  /** Everything below the title. */
  readonly html: string;
}

/** The guides outside `src/docs`, with their ids. */
export const rootGuides: Readonly<Record<string, string>> = {
  'README.md': 'overview',
  'SECURITY.md': 'security',
  'CHANGELOG.md': 'changelog',
};

/** The id of the guide at this path of the repository: empty for the list of guides, and `null` for any other file. */
export function guideIdOf(path: string): string | null {
  const name = /^src\/docs\/([\w-]+)\.md$/.exec(path)?.[1];
  return name === 'README' ? '' : (name ?? rootGuides[path] ?? null);
}
