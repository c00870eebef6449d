import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import adapter from '@sveltejs/adapter-static';

const page = 'build/index.html';
const toFiles = adapter({ fallback: 'index.html' });

/** @param {string} html */
const hashesOf = (html) =>
  [...html.matchAll(/<script>([\s\S]*?)<\/script>/g)].map(
    ([, script = '']) =>
      /** @type {const} */ (`sha256-${createHash('sha256').update(script).digest('base64')}`),
  );

/**
 * One page that routes in the browser by the address's hash. SvelteKit's fallback page looks for its files at the
 * host's root. This adapter makes those addresses relative, so the page works under any path.
 */
const anyPath = {
  name: toFiles.name,
  /** @param {import('@sveltejs/kit').Builder} builder */
  async adapt(builder) {
    await toFiles.adapt(builder);
    const text = readFileSync(page, 'utf8');
    const moved = text.replaceAll(/"\/(?=_app\/|favicon\.svg")/g, '"./');
    // The policy names the scripts of the page by their hashes.
    const hashes = hashesOf(text).map((hash, i) => [hash, hashesOf(moved)[i] ?? hash]);
    writeFileSync(
      page,
      hashes.reduce((html, [before = '', after = '']) => html.replace(before, after), moved),
    );
    // Writes a .gz and a .br beside each file, for servers that send compressed files.
    await builder.compress(dirname(page));
  },
};

/** @type {import('@sveltejs/kit').Config} */
export default {
  compilerOptions: { runes: true },
  kit: {
    adapter: anyPath,
    router: { type: 'hash' },
    paths: { relative: true },
    // The policy is in a meta element, so it works on any static host. Names and traces of strangers are drawn as text.
    // If one ever became markup, it could run no script, and could contact only signaling servers.
    csp: {
      mode: 'hash',
      directives: {
        'default-src': ['none'],
        'script-src': ['self', ...hashesOf(readFileSync('src/app.html', 'utf8'))],
        'worker-src': ['self'],
        // Svelte sets style attributes.
        'style-src': ['self', 'unsafe-inline'],
        'img-src': ['self', 'data:'],
        'font-src': ['self'],
        'manifest-src': ['self'],
        // A page on a static host may use any signaling server.
        'connect-src': ['self', 'http:', 'https:', 'ws:', 'wss:'],
        'base-uri': ['none'],
        'form-action': ['none'],
      },
    },
  },
};
