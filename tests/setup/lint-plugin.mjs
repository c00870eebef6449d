/** Oxlint's rule `synod/imports`. It reports each import that import-rules.mjs forbids. */
import { realpathSync } from 'node:fs';
import { posix, relative } from 'node:path';
import { projectRoot } from '#cli/setup/files.mjs';
import { importProblem, specifierProblem } from './import-rules.mjs';

/** The nodes whose `source` names a module. */
const importTypes = [
  'ImportDeclaration',
  'ImportExpression',
  'TSImportType',
  'ExportNamedDeclaration',
  'ExportAllDeclaration',
];
const specifier = `:matches(${importTypes.join(', ')}) > Literal.source`;

/** Selects the address in `new URL('./a.worker.ts', import.meta.url)`. It cannot use an alias. */
const workerAddress =
  'NewExpression[callee.name=URL][arguments.1.object.type=MetaProperty] > Literal[value=/[.](ts|js|svelte)$/]';

/** @typedef {import('eslint').Rule.Node & { value: string }} StringLiteral */

const imports = {
  /** @param {import('eslint').Rule.RuleContext} context Oxlint has the same interface as ESLint. */
  create(context) {
    const from = relative(projectRoot, realpathSync(context.filename)).replaceAll('\\', '/');
    return {
      /** @param {StringLiteral} node */
      [specifier](node) {
        const message = specifierProblem(from, node.value);
        if (message) context.report({ node, message });
      },
      /** @param {StringLiteral} node */
      [workerAddress](node) {
        const message = importProblem(from, posix.join(posix.dirname(from), node.value));
        if (message) context.report({ node, message });
      },
    };
  },
};

export default { meta: { name: 'synod' }, rules: { imports } };
