/** Style checks for all files. Each check takes one file and returns its violations with file and line. */
import ts from 'typescript';
import { findingAt, syntaxNodesOf, type ParsedSource } from './parsed-sources.ts';

/** Forbidden in protocols, which get time, random numbers and all input through events. */
const impureGlobals = new Set([
  'Date',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'requestAnimationFrame',
  'Promise',
  'window',
  'globalThis',
  'document',
  'console',
  'crypto',
  'process',
  'fetch',
  'indexedDB',
]);

/** Whether an identifier refers to a value or type in scope, not to a field. */
function isReference(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent)) return parent.expression === node;
  if (ts.isPropertyAssignment(parent)) return parent.initializer === node;
  if (ts.isQualifiedName(parent)) return parent.left === node;
  return !(
    ts.isPropertySignature(parent) ||
    ts.isPropertyDeclaration(parent) ||
    ts.isMethodSignature(parent) ||
    ts.isMethodDeclaration(parent)
  );
}

/** Cores, and the programs of clients. `protocol.ts` is not part of a step, so it may load the test harness. */
const pureCode = /^protocols\/(?!.*\/protocol\.ts$)|^src\/lib\/features\/[^/]+\/program\//;

export function purityFindings(source: ParsedSource): string[] {
  if (!pureCode.test(source.path)) return [];
  const findings: string[] = [];
  for (const node of syntaxNodesOf(source.tree)) {
    if (ts.isIdentifier(node) && impureGlobals.has(node.text) && isReference(node)) {
      findings.push(findingAt(source, node, node.text));
    } else if (node.kind === ts.SyntaxKind.AsyncKeyword || ts.isAwaitExpression(node)) {
      findings.push(findingAt(source, node, 'async'));
    } else if (ts.isPropertyAccessExpression(node) && node.getText(source.tree) === 'Math.random') {
      findings.push(findingAt(source, node, 'Math.random'));
    }
  }
  return findings;
}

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

const siteData = /^(localStorage|sessionStorage|BroadcastChannel|indexedDB|caches)$/;

const expectRefusal = [
  'src/lib/runtime/platform/browser-thread.ts',
  'src/lib/runtime/tab/storage/disk-probe.ts',
  'src/lib/runtime/tab/storage/site-data.ts',
  'src/lib/runtime/tab/storage/seat-db.ts',
  'src/lib/runtime/version/offline-copy.ts',
  'src/service-worker.ts',
];

/** A browser may refuse storage at every access. So only a few files may use it. */
export function siteDataFindings(source: ParsedSource): string[] {
  const { path, tree } = source;
  if (!path.startsWith('src/') || expectRefusal.includes(path)) return [];
  // `platform.indexedDB()` throws as the global does. A type does nothing.
  const isUse = (node: ts.Identifier): boolean =>
    ts.isPropertyAccessExpression(node.parent) ||
    (isReference(node) && !ts.isTypeReferenceNode(node.parent));
  return syntaxNodesOf(tree)
    .filter((node) => ts.isIdentifier(node) && siteData.test(node.text) && isUse(node))
    .map((node) => findingAt(source, node, node.getText(tree)));
}

/** The code that runs in a simulated room. */
const roomCode = [
  /^src\/lib\/runtime\/(hall|mesh|room|tab)\/.*\.ts$/,
  /^src\/lib\/ui\/(cluster\/status|panels|screens\/(lobby|room))\/.*\.ts$/,
  /^src\/lib\/features\/[^/]+\/(device|in-room|lessons)\b.*\.ts$/,
  /^src\/lib\/app\/(room|shell)\/.*\.ts$/,
];

/** They stand behind the platform, or measure the real device. */
const mayUseGlobals = [
  'src/lib/runtime/mesh/rtc-connection.ts',
  'src/lib/runtime/mesh/webrtc/ice-survey.ts',
  'src/lib/runtime/mesh/webrtc/peerjs-call.ts',
  'src/lib/runtime/mesh/webrtc/simple-peer-channel.ts',
  'src/lib/runtime/room/entry/preflight.ts',
  'src/lib/runtime/tab/clock.ts',
  'src/lib/runtime/tab/prefetch-workers.ts',
  'src/lib/runtime/tab/storage/disk-probe.ts',
];

const platformCalls =
  /^(Date\.now|performance\.now|Math\.random|setTimeout|setInterval|fetch|MessageChannel|WebSocket)$/;

/** A simulated room cannot be played again if its code reads a real clock, or reaches a real network. */
export function platformFindings(source: ParsedSource): string[] {
  const { path, tree } = source;
  if (!roomCode.some((pattern) => pattern.test(path)) || mayUseGlobals.includes(path)) return [];
  return syntaxNodesOf(tree)
    .filter((node) => ts.isCallExpression(node) || ts.isNewExpression(node))
    .filter(({ expression }) => platformCalls.test(expression.getText(tree)))
    .map((node) =>
      findingAt(source, node, 'get this from the platform (src/lib/runtime/platform/platform.ts)'),
    );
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
  'signaling/network/connections.ts',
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

/** Disabled tests. A test may only be skipped at run time, on a condition. */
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
