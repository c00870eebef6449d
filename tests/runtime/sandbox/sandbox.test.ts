import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { quickJsExportNames, quickJsImportNames } from '#runtime/sandbox/engine.ts';
import {
  FileError,
  type FileRuntime,
  sourceCharactersMax,
} from '#protocols/shared/contract/sandbox.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { startupFailureOf, sandbox } from './sandbox-fixtures.ts';

/** Calls the file's `main` with the text, and lets it `ask` the host. */
const runtime: FileRuntime = {
  globals: ['ask'],
  functions: ['main'],
  source: `({ load, host, show }) => {
    let file;
    return (text) => show([(file ??= load({ ask: host })).main(text)]);
  }`,
};
const compiled = (source: string) => sandbox.compile(source, runtime);

function answerOf(source: string, seed = 1): string {
  const instance = compiled(source).startIncarnation(seed);
  const answer = instance.call('');
  instance.close();
  return answer;
}

test('the short names are those of the installed build', () => {
  const folder = 'node_modules/@jitl/quickjs-wasmfile-release-sync/dist';
  const glue = readFileSync(`${folder}/emscripten-module.browser.mjs`, 'utf8').replaceAll('\n', '');
  const pairs = [...glue.matchAll(/c\._(\w+)=b\.([\w$]+)/g)].map(([, name, short]) => [
    name,
    short,
  ]);
  expect(Object.fromEntries(pairs)).toMatchObject(quickJsExportNames);
  expect(glue).toContain(
    `${quickJsImportNames.callHost}:function(a,d,b,e,f){return c.callbacks.callFunction`,
  );
});

describe('an instance of a file', () => {
  test('keeps its state between calls, and shares none with another', () => {
    const file = compiled(
      'let n = 0; function main() { Object.prototype.seen ??= n; return [++n, {}.seen]; }',
    );
    const first = file.startIncarnation(1);
    const second = file.startIncarnation(1);
    expect([first.call(''), first.call(''), second.call('')]).toEqual(['[1,0]', '[2,0]', '[1,0]']);
  });

  test('finds nothing of the instance that had its memory', () => {
    answerOf('function main() { globalThis.left = Array.prototype.left = 1; }');
    expect(answerOf('function main() { return [typeof left, typeof [].left]; }')).toBe(
      '["undefined","undefined"]',
    );
  });

  test('exchanges any text with the host', () => {
    const instance = compiled('const main = (text) => ask(text + "ß") + "😀"').startIncarnation(1);
    expect(instance.call('é', (text) => `<${text}>`)).toBe('<éß>😀');
  });

  test('cannot catch the refusal of the host', () => {
    const instance = compiled('function main() {\n  try { ask(""); } catch {}\n}').startIncarnation(
      1,
    );
    const refuse = () => {
      throw new FileError('No.', instance.currentLine());
    };
    expect(() => instance.call('', refuse)).toThrow(new FileError('No.', 2));
    expect(() => instance.call('')).toThrow('this incarnation has ended');
  });

  test('draws random numbers from its seed', () => {
    const source = 'const main = () => [Math.random(), Math.random()]';
    expect(answerOf(source, 7)).toBe(answerOf(source, 7));
    expect(answerOf(source, 7)).not.toBe(answerOf(source, 8));
    expect(new Set(JSON.parse(answerOf(source)) as number[]).size).toBe(2);
  });

  if (isFullSize) {
    test('ends at the same point every time, whether or not its lines are read', () => {
      const file = compiled(
        'function main() { for (let i = 0; ; i++) if (i % 1000 === 0) ask(`${i}`); }',
      );
      const lastHeard = (isReading: boolean) => {
        const instance = file.startIncarnation(1);
        let last = '';
        const host = (text: string) => void (isReading && instance.executedLines(), (last = text));
        expect(() => instance.call('', host)).toThrow('does not end');
        return Number(last);
      };
      const first = lastHeard(false);
      expect(first).toBeGreaterThan(1_000_000);
      expect(lastHeard(true)).toBe(first);
    });

    test('may work hard in one call, but not in every call', () => {
      const instance = compiled(
        'function main() { for (let i = 0; i < 1e6; i++); return 1; }',
      ).startIncarnation(1);
      expect(instance.call('')).toBe('1');
      expect(() => Array.from({ length: 100 }, () => instance.call(''))).toThrow('too much work');
    });
  }
});

describe('lines', () => {
  const source = `interface Unused {
  a: number;
}
function main(text: string): void {
  if (text === 'a')
    half(1);
  else {
    [2].forEach((n) =>
      half(n));
  }
}
function half(n: number) {
  return n / 2;
}`;

  test('are those that ran in the last call, also below types', () => {
    const instance = compiled(source).startIncarnation(1);
    instance.call('a');
    expect(instance.executedLines()).toEqual([5, 6, 13]);
    instance.call('b');
    expect(instance.executedLines()).toEqual([5, 8, 9, 13]);
  });

  test('have a probe for each part that runs only sometimes', () => {
    const file = compiled(
      'let n = 0;\nfunction main(t: string) { if (t === "a") n++; t === "b" && [].push(t ? 1 : 2); }',
    );
    const instance = file.startIncarnation(1);
    const ranFor = (text: string) => {
      instance.call(text);
      return instance
        .executedProbes()
        .map(({ kind, isWriting }) => (isWriting ? `writing ${kind}` : kind));
    };
    ranFor('');
    expect(ranFor('c')).toEqual(['statement', 'statement']);
    expect(ranFor('a')).toEqual(['statement', 'writing statement', 'statement']);
    expect(ranFor('b')).toEqual(['statement', 'statement', 'writing operand', 'operand']);
    expect(instance.executedLines()).toEqual([2]);
  });

  test('that write to a name are known', () => {
    const file = compiled('s.term++;\ns.log[0].term = 1;\nlog.push(s.term);\ns.log.slice(1);');
    expect([file.linesWriting('term'), file.linesWriting('log')]).toEqual([[1], [2, 3]]);
  });

  test.each([
    [
      'a label',
      'let n = 0; outer: for (;;) { for (;;) { if (++n > 2) break outer; continue outer; } } return n',
      '3',
    ],
    [
      'no semicolons',
      'const f = () => 1\nlet a = 2\nf()\nif (a) a = f()\nelse a = 5\ndo a++\nwhile (a < 3)\nreturn a',
      '3',
    ],
    ['an else of the inner if', 'if (true) if (false) return 1; else return 2; return 3', '2'],
    [
      'optional chains',
      'const a = null, b = { c() { return this; }, d: 4 }; return [a?.b().c(), b?.c().d, b.c().c?.().d]',
      '[null,4,4]',
    ],
    [
      'classes',
      'class A { constructor(public n: number) {} static m = String(1)\n f() { return this.n } } class B extends A { constructor() { super(2) } f() { return super.f() + A.m } } return new B().f()',
      '21',
    ],
    [
      'generators and loops',
      'function* g() { yield Math.abs(yield 1) } let s = 0; for (const x of g()) s += x || 0; for (const k in { a: 1 }) s++; return s',
      '2',
    ],
    [
      'a switch and an enum',
      'enum E { A, B } switch (E.B) { case E.A: return 0; case E.B: default: return E[1] }',
      'B',
    ],
    [
      'defaults and templates',
      'const { a = String(1), b } = { b: (() => ({ c: 2 }))() }; return `${a}${JSON.stringify({ b })}`',
      '1{"b":{"c":2}}',
    ],
  ])('leave the meaning of %s as it is', (_name, body, answer) => {
    expect(answerOf(`function main() { ${body} }`)).toBe(answer);
  });
});

test.each([
  'export function main() { return 1; }',
  'export const main = () => 1',
  'const main = () => 1\nexport { main };\nexport type { A };',
  `import type { A } from './a';\nexport default function main() { return 1; }`,
  'const ask = 1;\r\nfunction main() { return ask; } // the end',
])('natural code runs: %j', (source) => {
  expect(answerOf(source)).toBe('1');
});

test.each([
  ['let a = 1;\nlet b = ;', 'The syntax is wrong: Unexpected token.', 2],
  ['function f() {}\nfunction f() {}', `'f' has already been declared`, 2],
  ['1;\n})(); (() => {', 'The syntax is wrong', 2],
  [`1;\nimport { a } from 'a';`, 'cannot import', 2],
  [`1;\nimport('a');`, 'cannot import', 2],
  ['1;\nasync function onTimer() {}', 'cannot use async', 2],
  ['1;\nawait 1;', 'cannot use async', 2],
  ['1;\nexport default { a: 1 };', 'without export default', 2],
  [`1;\n${'['.repeat(65)}${']'.repeat(65)}`, 'nested too deeply', 2],
  [`1;\n${'1+'.repeat(200)}1`, 'nested too deeply', 2],
  [`1;\n${' '.repeat(sourceCharactersMax)}`, 'too long', 2],
  ['1;\nDate.now();', 'A file has no clock.', 2],
  ['1;\nsetTimeout(() => 1);', 'has setTimer', 2],
  [
    'f();\nfunction f() {\n  a++;\n}\nlet a = 0;',
    'This uses a before the line that declares it',
    3,
  ],
  ['const f = () => [];\nf()[0].term;', `Cannot read property 'term' of undefined.`, 2],
  ['1;\nthrow new Error("Not yet");', 'The file throws an error: Not yet.', 2],
  ['1;\nthrow Object.create(null);', 'The file throws an error', 2],
])('a mistake has a sentence and a line: %#', (source, expectedText, line) => {
  expect(startupFailureOf(source)).toEqual({ text: expect.stringContaining(expectedText), line });
});

describe('a snapshot', () => {
  test('starts copies that go on as the incarnation itself does, and do not touch each other', () => {
    const instance = compiled(
      'const seen: string[] = [];\nfunction main(t: string) { seen.push(t); return seen.join() + Math.random(); }',
    ).startIncarnation(1);
    instance.call('a');
    const open = present(instance.save());
    const expected = instance.call('b');
    expect(open().call('c')).toMatch(/^a,c0\./);
    expect(open().call('b')).toBe(expected);
  });

  test.each([
    ['a large heap', 'kept = new ArrayBuffer(2 ** 21);'],
    ['a full memory', 'kept = new ArrayBuffer(24 * 2 ** 20);'],
    ['data behind a gap', 'kept = [new ArrayBuffer(2 ** 24), new ArrayBuffer(2 ** 20)].pop();'],
  ])('is refused for %s, and the incarnation goes on', (_, code) => {
    const instance = compiled(
      `let kept: any;\nfunction main(t: string) { if (t) { ${code} } return String(kept.byteLength); }`,
    ).startIncarnation(1);
    const size = instance.call('fill');
    expect(instance.save()).toBeNull();
    expect(instance.call('')).toBe(size);
  });
});
