import { expect, test } from 'vitest';
import { embedIframeHtml } from '#ui/base/share/share-links.ts';

test.each(['https://a.example/synod/#/learn', 'https://a.example/synod/index.html?x=1#/'])(
  'the frame of the page %s lies beside it',
  (page) => {
    const src = 'src="https://a.example/synod/embed.html#/lessons/x"';
    expect(embedIframeHtml(page, '#/lessons/x', 'X')).toContain(src);
  },
);

test('a title or an address from a stranger adds no markup to the page that gets the frame', () => {
  const evil = '" onload="alert(1)"><script>';
  const html = embedIframeHtml('https://a.example/', `#/alone/${evil}`, evil);
  expect(html).toMatch(/^<iframe( (src|title|width|height|style|loading)="[^"<>]*")+><\/iframe>$/);
});
