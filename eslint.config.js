import { fileURLToPath } from 'node:url';
import js from '@eslint/js';
import prettier from 'eslint-config-prettier';
import svelte from 'eslint-plugin-svelte';
import globals from 'globals';
import typescript from 'typescript';
import ts from 'typescript-eslint';

// The file has comments, which TypeScript's reader accepts.
const oxlintPath = fileURLToPath(new URL('.oxlintrc.json', import.meta.url));
/** @type {{ overrides: { files: string[], excludeFiles?: string[], rules: object }[] }} */
const oxlint = typescript.readConfigFile(oxlintPath, typescript.sys.readFile).config;

/** The globals, properties and imports that Oxlint forbids in a folder are also forbidden in its Svelte files. */
const restrictions = oxlint.overrides.map(({ files, excludeFiles = [], rules }) => ({
  files,
  ignores: excludeFiles,
  rules: Object.fromEntries(
    Object.entries(rules).filter(([name]) => name.startsWith('no-restricted-')),
  ),
}));

export default ts.config(
  // ESLint reads only Svelte's files. Oxlint is much faster and checks all scripts, but it cannot read templates.
  { ignores: ['**/*.{js,mjs,ts}', '!**/*.svelte.ts'] },
  js.configs.recommended,
  ...ts.configs.strict,
  ...svelte.configs.recommended,
  prettier,
  ...svelte.configs.prettier,
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    languageOptions: {
      parserOptions: {
        extraFileExtensions: ['.svelte'],
        parser: ts.parser,
        svelteConfig: { compilerOptions: { runes: true } },
      },
    },
  },
  {
    rules: {
      'max-lines-per-function': ['error', { max: 70, skipBlankLines: true, skipComments: true }],
      'max-params': ['error', 4],
      'no-warning-comments': 'error',
      'no-undef': 'off',
      'no-console': 'off',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_' }],
      'svelte/no-navigation-without-resolve': 'off',
    },
  },
  ...restrictions,
);
