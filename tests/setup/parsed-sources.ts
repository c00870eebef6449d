/** The project's own source files, parsed, for the tests that read code. */
import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { listFilesUnder, projectRoot } from '#cli/setup/files.mjs';

const folders = ['protocols', 'signaling', 'src', 'tests'];
/** It describes the sandbox, where other rules hold. */
const studentsApi = 'protocols/own/api.d.ts';
const extensions = /\.(ts|mjs|js|svelte)$/;

export interface ParsedSource {
  /** From the repository's root, with forward slashes. */
  readonly path: string;
  readonly text: string;
  /** Of a `.svelte` file, only the scripts and the imports in its markup, with their original line numbers. */
  readonly tree: ts.SourceFile;
}

export function parseSource(path: string, text: string): ParsedSource {
  let tree: ts.SourceFile | undefined;
  return {
    path,
    text,
    // Parsing all files takes seconds, and some tests need only their text.
    get tree() {
      const code = (): string => (path.endsWith('.svelte') ? scriptsOf(text) : text);
      return (tree ??= ts.createSourceFile(path, code(), ts.ScriptTarget.Latest, true));
    },
  };
}

/** Markup becomes blanks, so that line numbers stay the same. Its imports stay, as in `{#await import('…')}`. */
function blank(markup: string): string {
  return markup.replace(/(import\(\s*'[^']+'\s*\))|[^\n]/g, (_, call?: string) =>
    call ? `${call};` : ' ',
  );
}

function scriptsOf(text: string): string {
  let code = '';
  let end = 0;
  for (const match of text.matchAll(/(<script[^>]*>)([\s\S]*?)<\/script>/g)) {
    const start = match.index + (match[1]?.length ?? 0);
    code += blank(text.slice(end, start)) + (match[2] ?? '') + '\n';
    end = start + (match[2]?.length ?? 0) + 1;
  }
  return code + blank(text.slice(end));
}

export function readSources(): ParsedSource[] {
  return folders
    .flatMap(listFilesUnder)
    .filter((path) => extensions.test(path) && !path.includes('/node_modules/'))
    .filter((path) => path !== studentsApi)
    .sort()
    .map((path) => parseSource(path, readFileSync(`${projectRoot}/${path}`, 'utf8')));
}

const walked = new WeakMap<ts.Node, readonly ts.Node[]>();

/** Every node of the tree, parents first. Many checks ask for the same tree, so it is walked only once. */
export function syntaxNodesOf(tree: ts.Node): readonly ts.Node[] {
  const known = walked.get(tree);
  if (known) return known;
  const nodes: ts.Node[] = [];
  const waiting: ts.Node[] = [tree];
  for (let node = waiting.pop(); node; node = waiting.pop()) {
    nodes.push(node);
    node.forEachChild((child) => void waiting.push(child));
  }
  walked.set(tree, nodes);
  return nodes;
}

/** `what` with its file and line. */
export function findingAt(source: ParsedSource, node: ts.Node, what: string): string {
  const { line } = source.tree.getLineAndCharacterOfPosition(node.getStart(source.tree));
  return `${source.path}:${line + 1} ${what}`;
}
