/** The code that runs in the sandbox beside a lie, and gives it the API of `declarations.ts`. */
import type { FileRuntime } from '#protocols/shared/contract/sandbox.ts';

/**
 * The calling convention, all in JSON. The first call passes `{ me, voters }`, and returns whether the file declares
 * `lie`. Each later call passes `[to, message]`, and returns the result of `lie`. The sandbox calls a helper by sending
 * `[name, argument]` to its host.
 */
export const lieSandboxRuntime: FileRuntime = {
  globals: ['me', 'others', 'secondProposal', 'digestOf', 'signerOf', 'console'],
  functions: ['lie'],
  source: `({ load, host, show }) => {
    const { parse, stringify } = JSON;
    const ask = (name) => (value) => parse(host(stringify([name, value])));
    let lie;

    function start({ me, voters }) {
      ({ lie } = load({
        me,
        others: voters.map((_, place) => place + 1).filter((id) => id !== me),
        secondProposal: ask('secondProposal'),
        digestOf: ask('digestOf'),
        signerOf(id) {
          if (voters[id - 1]) return voters[id - 1];
          throw new RangeError('signerOf needs a number from 1 to ' + voters.length);
        },
        console: { log: (...values) => void ask('print')(show(values)) },
      }));
      return lie !== undefined;
    }

    return (text) => stringify((lie ? lie(...parse(text)) : start(parse(text))) ?? null);
  }`,
};
