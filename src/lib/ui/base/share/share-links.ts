/** Embeds a scenario, a lesson or a run. `page`: this page's address; `hash`: the part from `#` on. */

/** The title of a run may come from a stranger's link, and this text goes into somebody's page. */
const attribute = (text: string): string =>
  text.replaceAll(/[&"<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** HTML for another page. The frame has the shape of a slide, and the width of its place. */
export function embedIframeHtml(page: string, hash: string, title: string): string {
  const { href } = new URL(`embed.html${hash}`, page);
  const size = 'width="1024" height="576" style="max-width: 100%; border: 0"';
  return `<iframe src="${attribute(href)}" title="Synod: ${attribute(title)}" ${size} loading="lazy"></iframe>`;
}
