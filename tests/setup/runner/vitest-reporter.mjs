/**
 * Shows Vitest's progress, with one character for each file, and writes the file that `--outputFile` names. Vitest's own
 * reporters print a line for each file or a dot for each test, and its JSON lacks the time that a file takes to load.
 */
import { writeFileSync } from 'node:fs';

/** @typedef {import('vitest/node').TestModule} TestModule */

const lineLength = 100;

/**
 * @param {TestModule} file
 * @returns {import('./results.mjs').VitestFile}
 */
function reportOf(file) {
  const { collectDuration, duration } = file.diagnostic();
  return {
    path: file.relativeModuleId,
    state: file.state(),
    ms: Math.round(collectDuration + duration),
    tests: [...file.children.allTests()].map((test) => ({
      name: test.fullName,
      state: test.result().state,
      ms: Math.round(test.diagnostic()?.duration ?? 0),
    })),
  };
}

export default class Reporter {
  #count = 0;
  #outputFile = '';

  /** @param {import('vitest/node').Vitest} vitest */
  onInit({ config }) {
    this.#outputFile = String(config.outputFile);
  }

  /** @param {TestModule} file */
  onTestModuleEnd(file) {
    this.#count += 1;
    process.stdout.write(file.ok() ? '.' : 'F');
    if (this.#count % lineLength === 0) process.stdout.write('\n');
  }

  /** @param {readonly TestModule[]} files */
  onTestRunEnd(files) {
    if (this.#count % lineLength !== 0) process.stdout.write('\n');
    writeFileSync(this.#outputFile, JSON.stringify({ files: files.map(reportOf) }));
  }
}
