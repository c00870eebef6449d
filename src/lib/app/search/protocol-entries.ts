/** What the search finds of one protocol: its page with its rules, lies and uses, and its scenarios. */
import { readFileSync } from 'node:fs';
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import type { Guide } from '#protocols/shared/contract/display/guide.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import {
  loadProtocolArticle,
  type ProtocolArticleData,
} from '#features/reference/protocol-pages/article.ts';
import { protocolAddress, usesAnchor } from '#features/reference/protocol-pages/groups.ts';
import type { SearchEntry } from '#ui/base/search/search-entry.ts';
import { selectReadmeRules } from '#ui/cluster/diagram/readme-rules.ts';

/** An entry without its context, which is the protocol. */
type Part = Omit<SearchEntry, 'context'>;

function pageOf(href: string, { harness, guide, keyFigures }: ProtocolArticleData): Part {
  const { title, tagline } = harness.protocol;
  const papers = guide.firstPaper ? [guide.firstPaper, guide.paper] : [guide.paper];
  return {
    kind: 'Protocol',
    href,
    title,
    names: [title, harness.protocol.name, guide.paper.title],
    passages: [
      guide.overview,
      tagline,
      ...papers.map((paper) => `${paper.title}, by ${paper.authors}, ${paper.year}`),
      ...Object.entries(guide.messages ?? {}).map(([name, meaning]) => `${name}: ${meaning}`),
      ...keyFigures.map((figure) => `${figure.title}: ${figure.value}; ${figure.remark}`),
      ...(guide.usesRemark ? [guide.usesRemark] : []),
    ],
  };
}

const usesOf = (page: string, { realWorldUses }: Guide): Part[] =>
  realWorldUses.map(({ system, usage }) => ({
    kind: 'Protocol',
    href: `${page}#${usesAnchor}`,
    title: system,
    names: [system],
    passages: [usage],
  }));

function rulesOf(page: string, { rules }: Guide): Part[] {
  if (!rules) return [];
  const readme = readFileSync(`protocols/${rules.folder}/README.md`, 'utf8');
  return selectReadmeRules(readme, rules).map(({ id, text, code }) => ({
    kind: 'Rule',
    href: `${page}#${id}`,
    title: id,
    names: [id],
    passages: [text],
    hiddenText: code,
  }));
}

function scenarioOf(protocol: string, { name, title, intro, versions, tasks }: Scenario): Part {
  const stops = versions.flatMap((version) => version.stops);
  return {
    kind: 'Scenario',
    href: `#/scenarios/${protocol}/${name}`,
    title,
    names: [title, name],
    passages: [...(intro ? [intro] : []), ...[...stops, ...(tasks ?? [])].map(({ text }) => text)],
    hiddenText: stops.map((stop) => stop.title).join(' '),
  };
}

export async function protocolEntriesOf(name: ProtocolName): Promise<SearchEntry[]> {
  const article = await loadProtocolArticle(name);
  const { harness, guide, lies, mistakes } = article;
  const page = protocolAddress(name);
  const partsOf = (kind: Part['kind'], { links }: typeof lies): Part[] =>
    links.map(({ href, title, remark = '' }) => ({
      kind,
      href,
      title,
      names: [title],
      passages: [remark],
    }));
  const parts = [
    ...usesOf(page, guide),
    ...rulesOf(page, guide),
    ...harness.scenarios.map((scenario) => scenarioOf(name, scenario)),
    ...(mistakes.borrowedFrom ? [] : partsOf('Mistake', mistakes)),
    ...partsOf('Lie', lies),
  ];
  const context = harness.protocol.title;
  return [
    { ...pageOf(page, article), context: '' },
    ...parts.map((part) => ({ ...part, context })),
  ];
}
