/** Reads the Markdown of the guides while the page is built: as HTML for the page, and as sections for the search. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import { imageMeta } from 'image-meta';
import { Marked, Renderer, type Token, type Tokens } from 'marked';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { guideAddress } from '#ui/base/site/guide-address.ts';
import { guideIdOf, type GuideHeading, type RenderedGuide } from './guide.ts';

export interface GuideSection extends GuideHeading {
  /** The plain text of each paragraph, item of a list and row of a table. */
  readonly passages: readonly string[];
}

/** A guide has no HTML of its own, so `<name>` is text. */
const markdown = new Marked({ tokenizer: { html: () => undefined, tag: () => undefined } });

const isHeading = (token: Token): token is Tokens.Heading => token.type === 'heading';

/** The text without its markup. */
function plainTextOf(tokens: readonly Token[]): string {
  const texts = tokens.map((token) => {
    if (token.type === 'image') return '';
    if ('tokens' in token && token.tokens) return plainTextOf(token.tokens);
    return 'text' in token ? String(token.text) : ' ';
  });
  return texts.join('').replaceAll(/\s+/g, ' ');
}

function passagesOf(token: Token): string[] {
  if (token.type === 'list')
    return (token as Tokens.List).items.flatMap(({ tokens }) => tokens.flatMap(passagesOf));
  if (token.type !== 'table') return [plainTextOf([token]).trim()].filter(Boolean);
  return (token as Tokens.Table).rows.map((row) =>
    row
      .map(({ tokens }) => plainTextOf(tokens))
      .filter(Boolean)
      .join(' · '),
  );
}

/** Splits a guide at its headings. The first section has the guide's title, and no anchor. */
export function guideSectionsOf(text: string): GuideSection[] {
  const slugger = new GithubSlugger();
  const sections: (GuideHeading & { passages: string[] })[] = [];
  for (const token of markdown.lexer(text)) {
    if (isHeading(token)) {
      const title = plainTextOf(token.tokens);
      const anchor = slugger.slug(title);
      sections.push({ title, anchor: token.depth === 1 ? '' : anchor, passages: [] });
    } else sections.at(-1)?.passages.push(...passagesOf(token));
  }
  return sections;
}

/** The page that shows a file of the repository; `null` if none does. The `label` chooses among the forms of a protocol. */
function addressOf(path: string, anchor: string, label: string): string | null {
  const id = guideIdOf(path);
  if (id !== null) return guideAddress(id, anchor);
  if (path === 'LICENSE') return 'licences.txt';
  if (path === 'protocols/own/api.d.ts') return 'synod.d.ts';
  if (path === 'protocols/README.md') return '#/protocols';
  const forms = protocolNames.filter(
    (name) => path === `protocols/${protocolNamed(name).folder}/README.md`,
  );
  const protocol = forms.find((name) => protocolNamed(name).title === label) ?? forms[0];
  return protocol ? `#/protocols/${protocol}` : null;
}

/** Writes links and pictures for the page. In the Markdown, they are paths that start at the guide's folder. */
class GuideRenderer extends Renderer {
  readonly headings: GuideHeading[] = [];
  title = '';
  readonly #path: string;
  readonly #slugger = new GithubSlugger();

  constructor(path: string) {
    super();
    this.#path = path;
  }

  override heading({ tokens, depth }: Tokens.Heading): string {
    const title = plainTextOf(tokens);
    const anchor = this.#slugger.slug(title);
    if (depth === 1) {
      this.title = title;
      return '';
    }
    if (depth === 2) this.headings.push({ title, anchor });
    return `<h${depth} id="${anchor}">${this.parser.parseInline(tokens)}</h${depth}>`;
  }

  override link(link: Tokens.Link): string {
    if (/^https?:/.test(link.href))
      return super.link(link).replace('<a', '<a target="_blank" rel="noreferrer"');
    const [file = '', anchor = ''] = link.href.split('#');
    const path = file ? this.#resolve(file) : this.#path;
    const label = plainTextOf(link.tokens);
    const href = addressOf(path, anchor, label);
    if (href?.startsWith('#')) return super.link({ ...link, href });
    if (href) return super.link({ ...link, href }).replace('<a', '<a rel="external"');
    const name = `<code translate="no">${path}</code>`;
    return path.endsWith(label) ? name : `${this.parser.parseInline(link.tokens)} (${name})`;
  }

  /** With its size, a picture that loads late does not move the heading that a link has led to. */
  override image(image: Tokens.Image): string {
    const path = this.#resolve(image.href);
    const { width, height } = imageMeta(readFileSync(path));
    return super
      .image({ ...image, href: posix.relative('static', path) })
      .replace('<img', `<img loading="lazy" width="${width}" height="${height}"`);
  }

  override codespan(code: Tokens.Codespan): string {
    return super.codespan(code).replace('<code', '<code translate="no"');
  }

  /** A block of code and a table may scroll sideways, so the keyboard must reach them. */
  override code(code: Tokens.Code): string {
    return super.code(code).replace('<pre', '<pre translate="no" tabindex="0"');
  }

  override table(table: Tokens.Table): string {
    const html = super.table(table).replaceAll('<th></th>', '<td></td>');
    return `<div class="table" tabindex="0">${html}</div>`;
  }

  #resolve(file: string): string {
    return posix.join(posix.dirname(this.#path), file);
  }
}

/** @param path the guide's path in the repository */
export function renderGuide(path: string, text: string): RenderedGuide {
  const renderer = new GuideRenderer(path);
  const html = markdown.parser(markdown.lexer(text), { renderer });
  return { title: renderer.title, headings: renderer.headings, html };
}
