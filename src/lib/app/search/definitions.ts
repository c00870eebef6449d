/**
 * The terms that the search defines: those that the screens underline, the papers' further terms, and the messages.
 *
 * A row of `paper-terms.tsv` has a term's names, the page that shows it, if any, and its definition. A row with nothing
 * but names gives further names to the glossary's term that it begins with. A line that begins with `#` is a heading.
 */
import { readFileSync } from 'node:fs';
import { familyOf, protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { glossary } from '#ui/base/kit/glossary/glossary.ts';
import type { SearchEntry } from '#ui/base/search/search-entry.ts';
import { compactNameOf } from '#ui/base/search/words.ts';

const familyTitleOf = (name: ProtocolName): string =>
  protocolNamed(familyOf(name).forms[0].name).title;
const familyTitles = [...new Set(protocolNames.map(familyTitleOf))];

/** A definition is about the protocols that its text names. */
const definitionOf = (names: readonly string[], path: string, text: string): SearchEntry => ({
  kind: 'Definition',
  href: path && `#/${path}`,
  title: names[0] ?? '',
  context: '',
  names,
  passages: [text],
  protocols: familyTitles.filter((title) => text.includes(title)),
});

/** @throws if a row without a definition begins with no term of the glossary */
function readWrittenDefinitions(): SearchEntry[] {
  const rows = readFileSync(new URL('./paper-terms.tsv', import.meta.url), 'utf8')
    .split(/\r?\n/)
    .slice(1)
    .filter((line) => /^[^#]/.test(line))
    .map((line) => line.split('\t'))
    .map(([names = '', path = '', text]) => ({ names: names.split(', '), path, text }));
  const ofScreens = new Map(glossary.map((term) => [term.name, [term.name, ...term.also]]));
  const ofPapers = rows.flatMap(({ names, path, text }) => {
    if (text) return definitionOf(names, path, text);
    const known = ofScreens.get(names[0] ?? '');
    if (!known) throw new Error(`The term “${names[0]}” has no definition.`);
    known.push(...names);
    return [];
  });
  const ofGlossary = glossary.map(({ name, lesson, text }) =>
    definitionOf([...new Set(ofScreens.get(name))], `lessons/${lesson}`, text),
  );
  return [...ofGlossary, ...ofPapers];
}

/** The messages in a protocol's legend. */
async function messagesOf(name: ProtocolName): Promise<SearchEntry[]> {
  const { title, terms } = (await protocolNamed(name).harness()).protocol;
  return terms.letters.map((letter) => ({
    ...definitionOf([letter.name], '', `A message of ${title}: ${letter.meaning}.`),
    protocols: [familyTitleOf(name)],
  }));
}

/** Whether `definition` leaves nothing to say for `message`. */
const covers = ({ names, protocols = [] }: SearchEntry, message: SearchEntry): boolean =>
  names.some((name) => compactNameOf(name) === compactNameOf(message.title)) &&
  (protocols.length === 0 || protocols.some((one) => message.protocols?.includes(one)));

export async function collectDefinitions(): Promise<SearchEntry[]> {
  const definitions = readWrittenDefinitions();
  for (const message of (await Promise.all(protocolNames.map(messagesOf))).flat())
    if (!definitions.some((one) => covers(one, message))) definitions.push(message);
  return definitions;
}
