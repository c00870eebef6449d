/** Builds the HTML that embeds a scenario, a lesson or a run. `page` is this page's URL; `hash` starts at the `#`. */

/** Escapes an HTML attribute. A run's title may come from an untrusted link, and the HTML goes into another site. */
const attribute = (text: string): string =>
  text.replaceAll(/[&"<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/**
 * The HTML of an iframe that embeds `hash` in another page. It has the shape of a slide, and shrinks to fit its
 * container.
 */
export function embedIframeHtml(page: string, hash: string, title: string): string {
  const { href } = new URL(`embed.html${hash}`, page);
  const size = 'width="1024" height="576" style="max-width: 100%; border: 0"';
  return `<iframe src="${attribute(href)}" title="Synod: ${attribute(title)}" ${size} loading="lazy"></iframe>`;
}
