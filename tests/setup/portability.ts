/** Checks that the code and its tests do not depend on one system, or on luck. */
import ts from 'typescript';
import { findingAt, syntaxNodesOf, type ParsedSource } from './parsed-sources.ts';

/** They need Linux for other reasons too. */
const onlyLinux = /^tests\/stress\/|\.system\.test\.ts$/;

const identifiers = ({ tree }: ParsedSource, name: RegExp): ts.Node[] =>
  syntaxNodesOf(tree).filter((node) => ts.isIdentifier(node) && name.test(node.text));

/** macOS has only 127.0.0.1, not all of 127.0.0.0/8. */
export function loopbackFindings(source: ParsedSource): string[] {
  if (!source.path.startsWith('tests/') || onlyLinux.test(source.path)) return [];
  const otherLoopback = /(^|\/\/)127\.(?!0\.0\.1\b)\d/;
  return syntaxNodesOf(source.tree)
    .filter((node) => ts.isStringLiteral(node) || ts.isTemplateHead(node))
    .filter(({ text }) => otherLoopback.test(text))
    .map((node) => findingAt(source, node, 'use fromAddress of tests/signaling/live-server.ts'));
}

/** The path of a file's URL begins with `/C:` on Windows, and has `%20` for a blank. */
export function filePathFindings(source: ParsedSource): string[] {
  return identifiers(source, /^pathname$/)
    .filter(({ parent }) => parent.getText(source.tree).includes('import.meta'))
    .map((node) => findingAt(source, node, 'use fileURLToPath'));
}

/** The sources of randomness that tests/setup/random does not seed. */
export function unseededRandomFindings(source: ParsedSource): string[] {
  return identifiers(source, /^(randomUUID|randomFill(Sync)?|generateKey(Pair)?(Sync)?)$/)
    .filter(() => !/^tests\/(bench|stress|e2e)\//.test(source.path))
    .map((node) => findingAt(source, node, 'has no seed in tests; use getRandomValues'));
}

const invalidOnWindows = /[<>:"|?*\\]|[. ](\/|$)|(^|\/)(con|prn|aux|nul|com\d|lpt\d)(\.|\/|$)/i;

/**
 * The paths that Windows refuses, and the files and folders that are the same where case is ignored. For TypeScript,
 * `./Foo.svelte` may also mean `foo.svelte.ts`.
 */
export function fileNameFindings(files: readonly string[]): string[] {
  const withFolders = files.flatMap((file) =>
    file.split('/').map((_, i, names) => names.slice(0, i + 1).join('/')),
  );
  const findings = files.filter((file) => invalidOnWindows.test(file));
  const seen = new Map<string, string>();
  for (const path of new Set(withFolders)) {
    const key = path.toLowerCase().replace(/\.svelte\.[jt]s$/, '.svelte');
    if (seen.has(key)) findings.push(`${seen.get(key)} and ${path}`);
    seen.set(key, path);
  }
  return findings;
}
