/**
 * Builds the file that people take home: a self-contained web page with the questions, votes and results. It does not
 * say who answered what. It embeds the recorded run: see replay/workshop-file.ts.
 */
import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
import type { LessonRecord, Poll } from '#features/workshop/lessons/messages.ts';
import type { RealWorldCase } from '#features/workshop/lessons/real-world-case.ts';
import { letteredAnswersOf } from '#features/workshop/lessons/votes/answer-letters.ts';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import { momentQuery } from '#signaling/rules/moment-query.ts';
import { embeddedRunHtml } from '#runtime/replay/workshop-file.ts';

/** The scenes of the records, each as one `figure`, and their styles. */
export interface RenderedScenes {
  readonly html: ReadonlyMap<ClusterScene, string>;
  readonly styles: string;
}

const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** Wraps untrusted text, in any language, in an HTML element, and escapes it. Empty text gives an empty string. */
const element = (tag: string, text: string): string =>
  text && `<${tag} dir="auto">${escaped(text)}</${tag}>`;

const styles = `body{background:Canvas;color:CanvasText;font:1rem/1.5 system-ui;max-width:52rem;margin:auto;padding:1rem;overflow-wrap:anywhere}
main>section>h2{margin-top:2.5em;border-top:1px solid;padding-top:1em}main h3{font-size:1em}
figure{display:flex;margin:.5em 0 1.5em;padding:.8em;border-radius:.5em;background:var(--surface);overflow-wrap:normal}
.votes{width:100%;border-collapse:collapse;table-layout:fixed}
.votes :is(th,td){padding:.3em .8em .3em 0;text-align:start;font:inherit}
.votes .bar{height:.7em;background:#8883}.votes .bar div{height:100%;background:currentColor}`;

function barsOf(poll: Poll): string {
  const { answers, right, turns } = poll;
  const rounds = [
    ...(turns.length > 1 ? [answers.map(({ before }) => before ?? 0)] : []),
    answers.map(({ count }) => count),
  ];
  const bar = (counts: readonly number[], answer: number): string => {
    const count = counts[answer] ?? 0;
    const percent = Math.round((100 * count) / (counts.reduce((a, b) => a + b, 0) || 1));
    return `<td>${count} (${percent} %)<div class="bar"><div style="width:${percent}%"></div></div>`;
  };
  const rows = letteredAnswersOf(poll).map(({ answer, letter, text }) => {
    const bars = rounds.map((counts) => bar(counts, answer)).join('');
    return answer === right
      ? `<tr><th scope="row"><b>${letter}: ${element('span', text)} (right)</b>${bars}`
      : `<tr><th scope="row">${letter}: ${element('span', text)}${bars}`;
  });
  const heads = ['Answer', ...(rounds.length > 1 ? ['First vote', 'Second vote'] : ['Votes'])];
  const head = heads.map((title) => `<th scope="col"><small>${title}</small>`).join('');
  return `<table class="votes"><tr>${head}${rows.join('')}</table>`;
}

function realCaseOf({ text, systems, model, sources }: RealWorldCase): string {
  const settings = systems.map(
    ({ product, version, setting }) =>
      `<li>${element('b', `${product} (${version}):`)} ${element('span', setting)}`,
  );
  const links = sources.map(
    ({ title, href }) => `<li><a href="${escaped(href)}">${escaped(title)}</a>`,
  );
  return `<h3>The real case</h3>${element('p', text)}
<h3>What changes the outcome</h3><ul>${settings.join('')}</ul>
<h3>Where our model differs</h3>${element('p', model)}<ul>${links.join('')}</ul>`;
}

function sectionOf(
  { lesson, title, verdict, polls, results }: LessonRecord,
  site: string | null,
  rendered: RenderedScenes,
): string {
  const questions = polls.map(
    (poll) =>
      element('p', poll.given) + element('h3', poll.text) + barsOf(poll) + element('p', poll.why),
  );
  const moments = results.map(({ text, source, at, scene, isSimulated }) => {
    // A simulated result gets no link, because the recording contains only the room's real clusters.
    const link =
      site &&
      !isSimulated &&
      `<a target="_blank" rel="opener" href="${escaped(site)}${momentQuery}#/moment/${at}">Watch this moment</a>`;
    const picture = scene && rendered.html.get(scene);
    return `<li>${element('span', text)} ${element('small', source)} ${link || ''}${picture ?? ''}`;
  });
  const happened = moments.length > 0 ? `<h3>What happened</h3><ol>${moments.join('')}</ol>` : '';
  const realCase = lessonNamed(lesson)?.realCase;
  return `<section>${element('h2', title)}${questions.join('')}${happened}<p>${element('b', verdict)}</p>${realCase ? realCaseOf(realCase) : ''}</section>`;
}

/**
 * Builds the HTML of the workshop's saved page.
 * @param records the lessons' records, with mentions already replaced by names
 * @param site the address of Synod, without a query or a hash
 * @param run a saved run; `null` if the room was not recorded
 */
export function workshopPageHtml(
  records: readonly LessonRecord[],
  site: string,
  run: Uint8Array | null,
  rendered: RenderedScenes,
): string {
  const note = run
    ? 'You can read this file without a network. It also contains the recorded run. If its links no longer work, drop it on the page “Rooms” of any Synod.'
    : 'You can read this file without a network. The room was not recorded.';
  return `<!doctype html><html lang="en"><meta charset="utf-8"><title>Our Synod workshop</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<style>${styles}${rendered.styles}</style>
<main><h1>Our Synod workshop</h1><p>${note}
${records.map((record) => sectionOf(record, run && site, rendered)).join('\n')}</main>
${embeddedRunHtml(run)}</html>`;
}
