/** Shows Vitest's progress, with one character for each file. Its own reporters print a line for each file, or a dot for each test. */

const lineLength = 100;

export default class Dots {
  #count = 0;

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleEnd(file) {
    this.#count += 1;
    process.stdout.write(file.ok() ? '.' : 'F');
    if (this.#count % lineLength === 0) process.stdout.write('\n');
  }

  onTestRunEnd() {
    if (this.#count % lineLength !== 0) process.stdout.write('\n');
  }
}
