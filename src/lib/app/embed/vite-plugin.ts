/** Adds `embed.html` to the build and to the dev server. It has its own entry, and shares chunks with the main page. */
import { readFileSync } from 'node:fs';
import type { Plugin, Rolldown } from 'vite';
import { browserCheckHash, withBrowserCheck } from '#runtime/version/browsers.mjs';

const entry = 'src/lib/app/embed/main.ts';

function documentWith(script: string, styles: readonly string[]): string {
  const links = styles.map((path) => `<link rel="stylesheet" href="./${path}" />`);
  return withBrowserCheck(readFileSync('src/lib/app/embed/embed.html', 'utf8'))
    .replace("script-src 'self'", `$& '${browserCheckHash}'`)
    .replace('<!-- styles -->', links.join('\n'))
    .replace('<!-- script -->', `<script type="module" src="./${script}"></script>`);
}

/** The style sheets of the chunk `name` and of its static imports, those of the imports first. */
function stylesOf(bundle: Rolldown.OutputBundle, name: string, seen = new Set<string>()): string[] {
  const chunk = bundle[name];
  if (chunk?.type !== 'chunk' || seen.has(name)) return [];
  seen.add(name);
  const imported = chunk.imports.flatMap((other) => stylesOf(bundle, other, seen));
  return [...imported, ...(chunk.viteMetadata?.importedCss ?? [])];
}

export function embedPlugin(): Plugin {
  let chunk: string | null = null;
  return {
    name: 'synod-embed',
    // SvelteKit also builds a server and the service worker.
    applyToEnvironment: ({ name }) => name === 'client',
    buildStart() {
      if (this.environment.mode === 'build') chunk = this.emitFile({ type: 'chunk', id: entry });
    },
    generateBundle: {
      // Run after Vite's own plugins, because they determine each chunk's style sheets.
      order: 'post',
      handler(_options, bundle) {
        if (chunk === null) return;
        const script = this.getFileName(chunk);
        const source = documentWith(script, stylesOf(bundle, script));
        this.emitFile({ type: 'asset', fileName: 'embed.html', source });
      },
    },
    configureServer({ middlewares }) {
      middlewares.use('/embed.html', (_request, response) => {
        response.setHeader('Content-Type', 'text/html');
        // Vite's hot reload needs a WebSocket.
        const html = documentWith(entry, []);
        response.end(html.replace("default-src 'none';", "$& connect-src 'self';"));
      });
    },
  };
}
