import { describe, expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { wholeMessagesOf } from '#runtime/replay/recorded-step.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { messageFields, partAt, type Field } from '#ui/cluster/message/fields.ts';
import { digestOriginText, moderatedCommand } from '#ui/cluster/message/message-text.ts';
import { put } from '../../../runtime/desk/desk-cluster.ts';
import { nonEmpty, present } from '../../../setup/present.ts';

const secret = 'secret-word';

/** The messages of a run with two writes, between which the leader crashes. */
async function messagesOf(name, switches = []) {
  const protocol = protocolNamed(name);
  const world = { ...quietWorld, seed: 1, nodes: 4, clients: 4, pace: 'wifi', switches };
  const script = { title: '', protocol: name, bug: null, world, steps: [], until: 0 };
  const messages = [];
  const playback = playbackOf(script as never, await protocol.harness(), {
    checkers: 'off',
    trace({ cause, effects }) {
      messages.push(...wholeMessagesOf(protocol, cause, effects).map((one) => one.message));
    },
  });
  const { simulation } = playback;
  const run = (until, ...steps) => {
    script.steps.push(...steps.map((step) => ({ ...step, at: script.until + 1 })));
    script.until = until;
    while (playback.next <= until) playback.runNext();
  };
  const inputs = [0, 1, 2, 3].map((machine) => ({ type: 'propose', machine, value: 1 }));
  const write = (client) =>
    protocol.instances ? inputs : [{ type: 'request', client, command: put(secret) }];
  simulation.start();
  run(5_000);
  run(7_000, ...write(1));
  const leader = Math.max(0, simulation.leader());
  run(17_000, { type: 'crash', machine: leader }, ...write((leader + 1) % 4));
  const source = { protocol, voters: simulation.machines.map(({ self }) => self) };
  return {
    messages,
    source,
    last: (type) => present(messages.findLast((one) => one.type === type)),
  };
}

const unfolded = (fields: readonly Field[]): Field[] =>
  fields.flatMap((field) =>
    field.content.type === 'group' ? [field, ...unfolded(field.content.fields(Infinity))] : field,
  );
const named = (fields, name) => present(fields.find((field) => field.name === name)).content;

describe('the fields of a whole message', () => {
  test.each(protocolNames)(
    '%s: each has its path, and only a command has free text',
    async (name) => {
      const { messages, source } = await messagesOf(name);
      const kinds = new Map(
        messages.map((one) => [`${one.type} ${JSON.stringify(one).length}`, one]),
      );
      for (const message of nonEmpty([...kinds.values()])) {
        for (const { path, name: label, content } of nonEmpty(
          unfolded(messageFields(message, source)),
        )) {
          const part = partAt(message, path);
          expect('value' in content ? content.value : part).toBe(part);
          expect(part).toBeDefined();
          const shown = JSON.stringify([label, content], (key, one) =>
            key === 'command' ? '' : one,
          );
          expect(shown).not.toMatch(/secret|[0-9a-f]{65}/);
        }
      }
    },
  );

  test('a VIEW-CHANGE unfolds into certificates, and each statement names its signer', async () => {
    const { last, source } = await messagesOf('pbft');
    const message = last('VIEW-CHANGE');
    const fields = messageFields(message, source);
    expect(fields.map(({ name }) => name)).toEqual([
      'view',
      'stable',
      'checkpoints',
      'prepared',
      'signer',
    ]);
    const { prePrepare, prepares } = message.statement.body.prepared[0];
    const [certificate] = named(fields, 'prepared').fields(1);
    expect(certificate.content).toMatchObject({
      summary: 'view 0, n 1',
      subject: { type: 'digest', value: prePrepare.body.digest },
    });
    const parts = certificate.content.fields(2);
    expect(named(parts, 'prePrepare').signers).toEqual([source.voters[0]]);
    expect(
      named(parts, 'prepares')
        .fields(9)
        .map(({ name, content }) => [name, content.signers]),
    ).toEqual(prepares.map(({ signer }) => ['PREPARE', [signer]]));
    const viewChanges = named(messageFields(last('NEW-VIEW'), source), 'viewChanges');
    expect(viewChanges).toMatchObject({ summary: '3 VIEW-CHANGEs', length: 3 });
    expect(viewChanges.fields(2)).toHaveLength(2);
  });

  test('an aggregate names its signers, and a block its command and client', async () => {
    const { messages, source } = await messagesOf('hotstuff');
    const message = present(messages.find((one) => one.block?.batch?.length > 0));
    const votes = { body: { kind: 'VOTE', view: 1 }, signers: 0b1101, aggregate: 'a'.repeat(96) };
    const block = { ...message.block, justify: { ...message.block.justify, votes } };
    const all = unfolded(messageFields({ ...message, block }, source));
    expect(named(all, 'votes').signers).toEqual(source.voters.toSpliced(1, 1));
    expect(named(all, 'batch').subject).toEqual({
      type: 'command',
      command: put(secret),
      writer: message.block.batch[0].client.slice(0, 32),
    });
  });

  test('[T6] other text is only counted, and a command is moderated before it is cut off', () => {
    const source = { protocol: protocolNamed('hotstuff'), voters: [] };
    const message = { type: 'DATA', height: 1, piece: 0, data: secret };
    expect(named(messageFields(message, source), 'data')).toEqual({
      type: 'opaque',
      characters: 11,
    });
    const written = { writer: null, command: put('x'.repeat(500) + secret) };
    const hide = (_, data) =>
      data.command.value.includes(secret) ? { ...data, command: put('(hidden)') } : data;
    expect(moderatedCommand(written, hide)).toEqual(put('(hidden)'));
  });

  test('a digest without known commands is named after a message', () => {
    const known = { digest: '', batch: null, kind: 'PREPARE', from: 'd' as never };
    expect(digestOriginText(known, () => 'Dan')).toBe('as in Dan’s PREPARE');
    expect(digestOriginText(known, () => 'you')).toBe('as in your PREPARE');
  });

  test('a step of a forged recording has only the messages that fit the schema', () => {
    const from = 'a'.repeat(32);
    const valid = { type: 'FETCH-BATCH', n: 1, digest: 'b'.repeat(64) };
    const effects = [
      { type: 'send', to: [from], message: valid },
      { type: 'send', to: [secret], message: valid },
      { type: 'send', to: [from], message: { ...valid, [secret]: 1 } },
      7,
    ];
    expect(wholeMessagesOf(protocolNamed('pbft'), { from, message: null }, effects)).toEqual([
      { direction: 'out', peers: [from], message: valid },
    ]);
  });
});
