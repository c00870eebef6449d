/** Style checks for all files. Each check takes one file and returns its violations with file and line. */
import ts from 'typescript';
import { findingAt, syntaxNodesOf, type ParsedSource } from './parsed-sources.ts';

/** Only the mesh may use WebRTC. (ICE servers are only addresses, so other code may pass them on.) */
export function webRtcFindings(source: ParsedSource): string[] {
  const { path } = source;
  if (path.startsWith('src/lib/runtime/mesh/') || !/^(src|protocols|signaling)\//.test(path))
    return [];
  return syntaxNodesOf(source.tree)
    .filter(
      (node) =>
        (ts.isIdentifier(node) && /^RTC(?!IceServer$)[A-Z]/.test(node.text)) ||
        (ts.isStringLiteral(node) && /^(simple-peer|peerjs$)/.test(node.text)),
    )
    .map((node) => findingAt(source, node, node.getText(source.tree)));
}

/** "The paper" alone is no such word: it mostly means the paper of a protocol. */
const featureWords = [
  /bank|teller|printer|printout|printed.?page|fencing.?token/i,
  /['"]paper['"]|--paper|[a-z]Paper|paper[A-Z]/,
];

/** The rule for imports does not notice a feature's schema, picture or text that is written inside the playground. */
export function featureWordFindings({ path, text }: ParsedSource): string[] {
  if (!/^src\/lib\/(ui|runtime)\//.test(path)) return [];
  return featureWords
    .flatMap((words) => words.exec(`${path} ${text}`)?.[0] ?? [])
    .map((word) => `${path}: “${word}” belongs in src/lib/features`);
}

/** After an upgrade, a worker's program may be gone. The person learns that only if somebody listens. */
export function workerFindings(source: ParsedSource): string[] {
  const { path, tree } = source;
  if (!path.startsWith('src/lib/')) return [];
  const isWatched = ({ parent }: ts.Node): boolean =>
    ts.isCallExpression(parent) && parent.expression.getText(tree) === 'watchLoading';
  return syntaxNodesOf(tree)
    .filter((node) => ts.isNewExpression(node) && node.expression.getText(tree) === 'Worker')
    .filter((node) => !isWatched(node))
    .map((node) => findingAt(source, node, 'write watchLoading(new Worker(…))'));
}

/** The bounded map itself, and the limit on connections, which passes over those that are open WebSockets. */
const mayEvictByHand = [
  'protocols/shared/kit/collections/bounded-map.ts',
  'signaling/limits/connections.ts',
];

/** Ways to get the oldest entry of the collection `c`. */
const readsOldest = [
  // const [oldest] = c.keys();
  /const \[\w+\] = (?<c>[\w.#]+?)(\.(keys|values)\(\))?;/g,
  // c.keys().next()
  /(?<c>[\w.#]+)\.(keys|values|entries)\(\)\.next\(\)/g,
  // [...c.keys()][0]
  /\[\.\.\.(?<c>[\w.#]+?)(\.keys\(\))?\]\[0\]/g,
  // for (const key of c.keys()), if its first statement asks for the size, or its second one leaves the loop
  /of (?<c>[\w.#]+?)(\.keys\(\))?\)\s+(\{\s+)?(if \(\k<c>\.size|\k<c>\.delete\(\w+\);\s+break)/g,
];

/** Code that gets the oldest entry of a collection, and within a few lines compares its size and deletes from it. */
export function evictionFindings({ path, text }: ParsedSource): string[] {
  if (path.startsWith('tests/') || mayEvictByHand.includes(path)) return [];
  const lines = text.split('\n');
  return readsOldest
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .flatMap(({ index, groups }) => {
      const line = text.slice(0, index).split('\n').length;
      const near = lines.slice(Math.max(0, line - 3), line + 3).join('\n');
      const has = (use: string): boolean => near.includes(`${groups?.c}.${use}`);
      const evicts = (has('size >') || has('size <')) && has('delete(');
      return evicts ? [`${path}:${line} use BoundedMap or evictOldest (bounded-map.ts)`] : [];
    });
}

const runners = new Set(['it', 'test', 'describe', 'suite']);

/**
 * Disabled tests. A test may only be skipped at run time, on a condition. Oxlint's rules for Vitest do not see the
 * tests of Playwright.
 */
export function disabledTestFindings(source: ParsedSource): string[] {
  return syntaxNodesOf(source.tree)
    .filter(isPutAside)
    .map((node) => findingAt(source, node, 'put aside'));
}

function isPutAside(node: ts.Node): boolean {
  if (!ts.isPropertyAccessExpression(node)) return false;
  let runner: ts.Expression = node.expression;
  while (ts.isPropertyAccessExpression(runner)) runner = runner.expression;
  if (!ts.isIdentifier(runner) || !runners.has(runner.text)) return false;
  if (['only', 'todo', 'fixme', 'fails'].includes(node.name.text)) return true;
  if (node.name.text !== 'skip') return false;
  const first = ts.isCallExpression(node.parent) ? node.parent.arguments[0] : undefined;
  return first === undefined || ts.isStringLiteralLike(first);
}
