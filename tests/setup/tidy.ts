/** Checks of the design, for all files. Each check takes one file and returns its violations with file and line. */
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
