/**
 * The terms that the search explains: those that the screens underline, and the papers' further terms. These stand in
 * `paper-terms.tsv`, each with its other names, the page that shows it, and a definition.
 */
import { readFileSync } from 'node:fs';
import { glossary } from '#ui/base/kit/glossary/glossary.ts';
import type { SearchEntry } from '#ui/base/search/search-entry.ts';

interface Term {
  readonly names: readonly string[];
  readonly href: string;
  readonly text: string;
}

function readPaperTerms(): Term[] {
  const [, ...rows] = readFileSync(new URL('./paper-terms.tsv', import.meta.url), 'utf8')
    .trim()
    .split(/\r?\n/);
  return rows.map((row) => {
    const [names = '', path = '', text = ''] = row.split('\t');
    return { names: names.split(', '), href: `#/${path}`, text };
  });
}

/** @throws if a term leads to none of `places` */
export function glossaryEntriesOf(places: readonly SearchEntry[]): SearchEntry[] {
  const screenTerms = glossary.map(({ name, also, lesson, text }): Term => ({
    names: [name, ...also],
    href: `#/lessons/${lesson}`,
    text,
  }));
  return [...screenTerms, ...readPaperTerms()].map(({ names, href, text }) => {
    const [title = ''] = names;
    const place = places.find((one) => one.href === href);
    if (!place) throw new Error(`The term “${title}” leads to ${href}, which does not exist.`);
    const context =
      place.kind === 'Rule'
        ? `opens rule ${place.title} of ${place.context}`
        : `opens the ${place.kind.toLowerCase()} “${place.title}”`;
    return { kind: 'Glossary', href, title, context, names, passages: [text] };
  });
}
