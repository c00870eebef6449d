/** What must hold for every row in the table of commands. A new row is tested without a change here. */
import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import {
  checkLinearizability,
  type HistoryOperation,
} from '#protocols/shared/checking/linearizability/index.ts';
import { commandSchema } from '#protocols/shared/contract/service/client.ts';
import { batchSummarySchema, summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import {
  describeCommand,
  parseTemplate,
  shortCommand,
} from '#protocols/shared/contract/service/command-text.ts';
import {
  type Command,
  commandOps,
  commandSpecOf,
  evaluateCommand,
  commandFieldValue,
  fieldsOf,
  type StoreCommand,
  storeOps,
  commandTexts,
  mapCommandTexts,
  templatesOf,
} from '#protocols/shared/contract/service/commands.ts';
import { memberIdLength } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { KeyValueStore } from '#protocols/shared/contract/service/state-machine.ts';
import { Reader, Writer } from '#protocols/shared/kit/encoding/binary.ts';
import { requestBytes } from '#protocols/shared/kit/requests/batches.ts';
import { writeBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { requestCodec } from '#protocols/shared/log/messages.ts';
import { parseCommand } from '#ui/panels/controls/commands/parse-command.ts';
import { answeredOp, isLinearizableByBruteForce, pendingOp } from '../../fixtures/histories.ts';
import { c } from '../../fixtures/ids.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { commonQuota } from '#protocols/shared/contract/service/rights.ts';

/** The command whose field number `i` was typed as `textFor(i)`. Digits suit keys, values and numbers alike. */
function commandOf<Op extends Command['op']>(op: Op, textFor = (i: number) => `1${i}`) {
  const fields = fieldsOf(op).map(({ name, kind, fromText }, i) => [
    name,
    fromText(kind === 'member' ? textFor(i).padStart(memberIdLength, '0') : textFor(i)),
  ]);
  return { op, ...Object.fromEntries(fields) } as Extract<Command, { op: Op }>;
}

const requestOf = (command: Command) => ({ client: c(0), seq: 2, ackedBelow: 1, command });

function bytesOf(write: (out: Writer) => void): Uint8Array {
  const out = new Writer();
  write(out);
  return out.bytes.slice(0, out.length);
}
const onWire = (command: Command) => bytesOf((out) => requestCodec.write(out, requestOf(command)));
const inDigest = (command: Command) =>
  bytesOf((out) => writeBatch(out, [{ ...requestOf(command), proof: { key: '', signature: '' } }]));

describe.each(commandOps)('%s', (op) => {
  const command = commandOf(op);
  const names = fieldsOf(op).map(({ name }) => name);
  /** A member's id says nothing to people. */
  const textNames = fieldsOf(op).flatMap(({ name, kind }) => (kind === 'member' ? [] : name));

  test('passes the schema, but not with a field less or a field more', () => {
    expect(v.parse(commandSchema, command)).toEqual(command);
    for (const name of [...names, 'more']) {
      expect(v.is(commandSchema, { ...command, [name]: undefined }), name).toBe(false);
    }
  });

  test('its name and each of its fields change what is signed', () => {
    const otherOps = commandOps.filter((other) => other !== op).map((other) => commandOf(other));
    const changed = names.map((_, k) => commandOf(op, (i) => (i === k ? '99' : `1${i}`)));
    for (const other of nonEmpty([...otherOps, ...changed])) {
      expect(inDigest(other), JSON.stringify(other)).not.toEqual(inDigest(command));
    }
  });

  test('comes back from its bytes', () => {
    for (const sent of [command, mapCommandTexts(command, (text) => `${text} 🙂`)]) {
      const from = new Reader(onWire(sent));
      expect(requestCodec.read(from)).toEqual(requestOf(sent));
      expect([from.error, from.bytesLeft]).toEqual([null, 0]);
    }
  });

  test('its largest log entry stays below the bound of its size', () => {
    const longest = mapCommandTexts(command, () => '\u0001'.repeat(limits.keyCharactersMax));
    const { integerMax } = limits;
    const request = { ...requestOf(longest), seq: integerMax, ackedBelow: integerMax };
    const entry = JSON.stringify({ kind: 'command', term: integerMax, request });
    expect(entry.length).toBeLessThanOrEqual(requestBytes(request));
  });

  test('a summary accepts it only once its long texts are cut off', () => {
    const long = mapCommandTexts(command, () => '1'.repeat(limits.keyCharactersMax));
    expect(v.is(batchSummarySchema, { command: long })).toBe(textNames.length === 0);
    expect(v.is(batchSummarySchema, summarizeBatch([{ command: long }]))).toBe(true);
  });

  test('its texts name every key and value, and the short one begins with its name', () => {
    const { short, long } = templatesOf(op);
    for (const text of [short, long]) {
      expect(parseTemplate(text).fields.map(({ name }) => name)).toEqual(textNames);
    }
    expect(short.split(' ')[0]).toBe(op);
  });
});

/** Commands on two keys with few values, so that they meet. */
const drawn = (op: StoreCommand['op']): fc.Arbitrary<StoreCommand> =>
  fc
    .tuple(...fieldsOf(op).map(() => fc.constantFrom('1', '2')))
    .map((texts) => commandOf(op, (i) => texts[i] as string));

describe.each(storeOps)('%s in the store', (op) => {
  const command = commandOf(op);

  test('can be typed', () => {
    const line = commandSpecOf(op).syntax.replace(/\{(\w+)\}/g, (_, name: string) =>
      String(commandFieldValue(command, name)),
    );
    expect(parseCommand(line, ['log'])).toMatchObject({ ok: true, command });
  });

  test('touches only the keys in its fields, and writes none of them twice', async () => {
    const touches = (one: StoreCommand, held: string | null): void => {
      const read: string[] = [];
      const { result, writes } = evaluateCommand(one, (key) => (read.push(key), held));
      const written = writes.map(({ key }) => key);
      expect(commandTexts(one, 'key')).toEqual(expect.arrayContaining([...read, ...written]));
      expect(written).toEqual([...new Set(written)]);
      if (!result.ok || commandSpecOf(op).isReadOnly) expect(writes).toEqual([]);
    };
    await fc.assert(fc.property(drawn(op), fc.constantFrom(null, '1', 'text'), touches));
  });

  test('the check of linearizability agrees with all orders on the store itself', async () => {
    const step = fc.record({
      command: fc.oneof(
        drawn(op),
        fc.oneof(...[op, 'put', 'get'].map((one) => drawn(one as never))),
      ),
      lasts: fc.constantFrom(1, 15, 35),
      fate: fc.constantFrom('answered', 'answered', 'answered', 'answer lost', 'lost', 'misread'),
    });
    const verdicts = new Set<string>();
    const agrees = fc.property(fc.array(step, { minLength: 3, maxLength: 6 }), (steps) => {
      const store = new KeyValueStore();
      const history = steps.map(({ command: one, lasts, fate }, i): HistoryOperation => {
        if (fate === 'lost') return pendingOp('a', 10 * i, one);
        const result = store.apply(one, commonQuota);
        if (fate === 'answer lost') return pendingOp('a', 10 * i, one);
        const told = fate === 'misread' ? { ...result, value: '2' } : result;
        return answeredOp('a', [10 * i, 10 * i + lasts], one, told);
      });
      const { verdict } = checkLinearizability(history);
      verdicts.add(verdict);
      expect(verdict).toBe(isLinearizableByBruteForce(history) ? 'ok' : 'violation');
    });
    await fc.assert(agrees, { seed: 1, numRuns: 300 });
    expect([...verdicts].sort()).toEqual(['ok', 'violation']);
  });
});

describe('the forms of commands', () => {
  const cas = { op: 'cas', key: 'k', expected: 'a', value: 'b' } as const;
  const commands: readonly Command[] = [
    { op: 'put', key: 'k', value: 'é' },
    { op: 'get', key: 'k' },
    cas,
    { ...cas, expected: null },
    { op: 'delete', key: 'k' },
    { op: 'stop', successor: 's' },
  ];
  /** The bytes before the command are those of the client and of the request's numbers. */
  const hexFrom = (start: number, bytes: Uint8Array) => Buffer.from(bytes).toString('hex', start);

  test('on the wire', () => {
    expect(commands.map((command) => hexFrom(45, onWire(command)))).toEqual([
      '00016b02c3a9',
      '01016b',
      '02016b0101610162',
      '02016b000162',
      '03016b',
      '040173',
    ]);
  });

  test('in the digest of a batch', () => {
    expect(commands.map((command) => hexFrom(23, inDigest(command)))).toEqual([
      '03707574016b02c3a9',
      '03676574016b',
      '03636173016b0101610162',
      '03636173016b000162',
      '0664656c657465016b',
      '0473746f700173',
    ]);
  });

  test('their sizes', () => {
    expect(commands.map(requestOf).map(requestBytes)).toEqual([396, 390, 402, 396, 390, 390]);
  });

  test('their texts', () => {
    expect(commands.map((command) => [shortCommand(command), describeCommand(command)])).toEqual([
      ['put k=é', 'put k = é'],
      ['get k', 'get k'],
      ['cas k: a → b', 'cas k: a → b'],
      ['cas k: absent → b', 'cas k: (absent) → b'],
      ['delete k', 'delete k'],
      ['stop → s', 'stop, and hand over to s'],
    ]);
  });
});
