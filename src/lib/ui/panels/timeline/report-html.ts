/** The report about a run: one page with no script, which needs neither Synod nor a network. */
import type { SvgFile } from '#ui/base/svg-export/element-to-svg.ts';
import { escapeXml } from '#ui/base/svg-export/markup.ts';
import { svgDataUrl } from '#ui/base/svg-export/png.ts';
import { formatChapterLength, formatRunTime } from '#ui/cluster/timeline/chapters.ts';
import type { Figure } from './figures.ts';

const style = `body{max-width:68rem;margin:2rem auto;padding:0 1rem;font:1rem/1.45 system-ui,sans-serif;color:#131e27;background:#fff}
figure{margin:1rem 0;overflow-x:auto}img{display:block;width:100%;min-width:44rem}table{border-collapse:collapse}
td,th{padding:.3rem .8rem .3rem 0;text-align:left;vertical-align:top;border-bottom:1px solid #d0d8dd}`;

const element = (name: string, text: string): string => `<${name}>${escapeXml(text)}</${name}>`;

function figureHtml({ caption, explanation }: Figure, file: SvgFile): string {
  const parts = explanation?.parts.map(({ text }) => text).join(', ') ?? caption.text;
  const alt = escapeXml(`${caption.title} ${parts}`);
  return `<figure><img src="${escapeXml(svgDataUrl(file))}" alt="${alt}"></figure>`;
}

/**
 * @param drawn the whole timeline, and then the slowest operations
 * @param verdicts a sentence for each cluster that was checked
 */
export function reportHtml(
  drawn: readonly (readonly [Figure, SvgFile])[],
  verdicts: readonly string[],
): string {
  const [whole, ...operations] = drawn.map(([figure, file]) => figureHtml(figure, file));
  const { chapters = [], timeline } = drawn[0]?.[0] ?? {};
  const rows = chapters.map((chapter) => {
    const time = formatRunTime(chapter.from - (timeline?.from ?? 0));
    const cells = [time, chapter.title, formatChapterLength(chapter), chapter.detail];
    return `<tr>${cells.map((cell) => element('td', cell)).join('')}</tr>`;
  });
  const heads = ['Time', 'Chapter', 'Length', 'Details'].map((head) => element('th', head));
  return [
    '<!doctype html><html lang="en"><meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">`,
    `<title>Synod: what happened</title><style>${style}</style><h1>A run of Synod</h1>`,
    whole,
    `<h2>Chapters</h2><table><tr>${heads.join('')}</tr>${rows.join('\n')}</table>`,
    verdicts.length > 0 ? '<h2>What clients saw</h2>' : '',
    ...verdicts.map((verdict) => element('p', verdict)),
    operations.length > 0 ? '<h2>The slowest operations</h2>' : '',
    ...operations,
    '</html>\n',
  ].join('\n');
}
