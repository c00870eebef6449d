/** Lets the page import a Markdown file as a `RenderedGuide`, with the query `?guide`. */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { renderGuide } from './markdown.ts';

const query = /\?(import&)?guide$/;

export const guidesPlugin: Plugin = {
  name: 'synod-guides',
  enforce: 'pre',
  load: {
    filter: { id: query },
    handler(id) {
      const file = id.replace(query, '');
      const guide = renderGuide(normalizePath(relative('.', file)), readFileSync(file, 'utf8'));
      return { code: `export default ${JSON.stringify(guide)};`, moduleType: 'js' };
    },
  },
};
