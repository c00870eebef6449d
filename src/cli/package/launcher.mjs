#!/usr/bin/env node
/** The command `synod`. With `ignore-scripts`, npm makes a package without building it, and no script of ours can object. */
import { existsSync } from 'node:fs';

// oxlint-disable-next-line synod/imports -- the built program belongs to no layer
const program = new URL('../../../dist/synod.js', import.meta.url);

if (existsSync(program)) {
  await import(program.href);
} else {
  console.error(
    'This package has no program, because npm made it with the setting "ignore-scripts".\n' +
      'Run "npm pack --ignore-scripts=false" in a checkout of Synod, and install that tarball.',
  );
  process.exitCode = 1;
}
