/** The guides as the page shows them. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { guideIdOf, rootGuides } from '#app/guides/guide.ts';
import { guideSectionsOf, renderGuide } from '#app/guides/markdown.ts';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { guideAddress } from '#ui/base/site/guide-address.ts';
import { nonEmpty } from '../../setup/present.ts';

const htmlOf = (text: string) => renderGuide('src/docs/a.md', `# A\n\n${text}`).html;

const guides = [...listFilesUnder('src/docs'), ...Object.keys(rootGuides)].map((path) => ({
  id: guideIdOf(path),
  html: renderGuide(path, readFileSync(path, 'utf8')).html,
}));
const allHtml = guides.map(({ html }) => html).join('');
const addresses = guides.flatMap(({ id, html }) =>
  ['', ...(html.match(/(?<= id=")[^"]+/g) ?? [])].map((anchor) => guideAddress(id, anchor)),
);

test.each([
  ['[b](b.md#the-end)', '<a href="#/guides/b#the-end">b</a>'],
  ['[here](#the-end)', '<a href="#/guides/a#the-end">here</a>'],
  ['[risks](../../SECURITY.md)', '<a href="#/guides/security">risks</a>'],
  ['[Raft](../../protocols/raft/README.md)', '<a href="#/protocols/raft">Raft</a>'],
  ['[Jolteon](../../protocols/hotstuff/README.md)', '<a href="#/protocols/jolteon">'],
  ['[MIT](../../LICENSE)', '<a rel="external" href="licences.txt">MIT</a>'],
  ['[Node](https://nodejs.org)', '<a target="_blank" rel="noreferrer" href="https://nodejs.org">'],
  [
    '[tests](../../tests/README.md#x)',
    '<p>tests (<code translate="no">tests/README.md</code>)</p>',
  ],
  [
    '![a](../../static/pictures/preview.png)',
    'width="1200" height="630" src="pictures/preview.png"',
  ],
  ['<script>go()</script> or <name>', '&lt;script&gt;go()&lt;/script&gt; or &lt;name&gt;'],
])('%s becomes %s', (text, html) => {
  expect(htmlOf(text)).toContain(html);
});

test('the search and the page give a repeated heading the same anchor', () => {
  const text =
    '# A\n\nFirst.\n\n## Node’s `npm`\n\n- one\n- *two*\n\n## Node’s `npm`\n\n| a | b |\n|---|---|\n| c | d |';
  expect(guideSectionsOf(text)).toEqual([
    { title: 'A', anchor: '', passages: ['First.'] },
    { title: 'Node’s npm', anchor: 'nodes-npm', passages: ['one', 'two'] },
    { title: 'Node’s npm', anchor: 'nodes-npm-1', passages: ['c · d'] },
  ]);
  const { headings } = renderGuide('src/docs/a.md', text);
  expect(headings.map(({ anchor }) => anchor)).toEqual(['nodes-npm', 'nodes-npm-1']);
});

test('the guides link only to guides, headings and pictures that the page has', () => {
  const links = nonEmpty(allHtml.match(/(?<=href=")#\/guides[^"]*/g) ?? []);
  expect(links.filter((link) => !addresses.includes(link))).toEqual([]);
  const pictures = nonEmpty(allHtml.match(/(?<=src=")[^"]+/g) ?? []);
  expect(pictures.filter((path) => !existsSync(`static/${path}`))).toEqual([]);
});

test('screens link only to headings that exist, and to each guide that explains one', () => {
  const components = listFilesUnder('src').filter((path) => path.endsWith('.svelte'));
  const target = /(?<=<GuideLink\s+to="|\sguide="|href="#\/guides\/)[\w#-]+/g;
  const links = components.flatMap((path) => readFileSync(path, 'utf8').match(target) ?? []);
  expect(links.filter((link) => !addresses.includes(`#/guides/${link}`))).toEqual([]);
  const linked = links.map((link) => link.split('#')[0]);
  const unlinked = guides.map(({ id }) => id).filter((id) => !linked.includes(id));
  expect(unlinked.toSorted()).toEqual(['', 'changelog', 'overview', 'prior-work']);
});
