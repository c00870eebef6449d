/** Publishes the API of Raft files as `synod.d.ts` beside the page, for students who use their own editor. */
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

const fileName = 'synod.d.ts';
const api = (): string => readFileSync('protocols/own/api.d.ts', 'utf8');

export function raftApiPlugin(): Plugin {
  return {
    name: 'synod-api',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName, source: api() });
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${fileName}`, (_request, response) => {
        response.setHeader('Content-Type', 'text/plain; charset=utf-8');
        response.end(api());
      });
    },
  };
}
