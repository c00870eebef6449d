/** A guest with a console attacks the room. Bad input is dropped, counted and shown, and the room goes on. */
import { deflateRawSync } from 'node:zlib';
import { describe, expect, test, vi } from 'vitest';
import type { FrameSectionKind } from '#runtime/mesh/transport.ts';
import { valueColour } from '#ui/base/kit/graphics/colours.ts';
import { facesOf } from '#ui/cluster/model/faces.ts';
import MessageFloodNote from '#ui/panels/people/MessageFloodNote.svelte';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { headlineOn } from '../../fuzzer/headline-check.ts';
import type { Person } from '../../person.ts';
import { startNextEpoch, sendCommand, writeKey } from '../helpers/actions.ts';
import {
  eventsOn,
  expectSameScreens,
  storeKeysOn,
  commandLineOn,
  sessionOf,
  storeOn,
  viewOf,
  waitForLeader,
  peopleExcept,
} from '../helpers/screen.ts';
import { renderToText } from '../helpers/components.ts';
import { expectOnScreens, expectWithin, inRoom, plainDevices, waitFor } from '../helpers/story.ts';

const encode = (text: string) => new TextEncoder().encode(text);
const runOf = (person: Person) => present(sessionOf(person).run);

/** Somebody comes late, has no seat, and is linked with everybody. */
async function comeLate(room: SimulatedRoom): Promise<Person> {
  const late = room.invite();
  const links = () => late.view?.members.filter(({ link }) => link?.state === 'up').length;
  await expectWithin(room, 5_000, links, room.people.length - 1);
  await waitFor(room, 5_000, () => late.view?.seats.every(({ summary }) => summary));
  return late;
}

/** No election of a story reaches this term. */
const forgedTerm = 9_000;

/** Texts that are no valid consensus message. */
function hostileTexts(cluster: string, voters: number): readonly string[] {
  const clock = `[${Array.from({ length: voters }, () => '1').join(',')}]`;
  const envelope = (messages: string, extra = '') =>
    `{"cluster":"${cluster}","incarnation":1,"lamport":1,"clock":${clock},` +
    `"steps":[1],"messages":[${messages}]${extra}}`;
  const rest = '"lastLogIndex":1,"lastLogTerm":1,"preVote":false,"transfer":false';
  const vote = (term: string, extra = '') =>
    envelope(`{"type":"RequestVote","term":${term},${rest}${extra}}`);
  return [
    'not json',
    'null',
    '[]',
    `${'['.repeat(25_000)}${']'.repeat(25_000)}`,
    `${'{"a":'.repeat(10_000)}1${'}'.repeat(10_000)}`,
    '{"__proto__":{"polluted":true}}',
    '{"constructor":{"prototype":{"polluted":true}}}',
    envelope(`{"type":"RequestVote","__proto__":{"term":${forgedTerm}},${rest}}`),
    vote('NaN'),
    vote('1e999'),
    vote('-1'),
    vote('1.5'),
    vote('"2"'),
    vote(String(2 ** 53)),
    vote(String(forgedTerm), ',"__proto__":{"a":1}'),
    vote(String(forgedTerm), ',"extra":1'),
    envelope('{"type":"toString"}'),
    envelope('', ',"extra":true'),
    envelope(Array.from({ length: 5_000 }, () => '{"type":"x"}').join(',')),
  ];
}

describe('bad input', () => {
  test('malformed messages of a voter are dropped, counted and shown', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      await writeKey(room, ana, 'before');
      const terms = () => viewOf(ana).seats.map(({ summary }) => present(summary).term);
      await expectSameScreens(room, room.people);
      const termsBefore = terms();
      const texts = hostileTexts(runOf(ben).setting.cluster, 3);
      // One of each other kind is too few to be muted.
      const bytes = encode('{"type":"member","__proto__":{"polluted":true}}');
      const sections = [
        ...texts.map((text) => ({ kind: 'consensus', bytes: encode(text) }) as const),
        ...(['room', 'request', 'reply', 'trace'] as const).map((kind) => ({ kind, bytes })),
        { kind: 'consensus', bytes: new Uint8Array(1_572_864) } as const,
      ];
      for (const other of [ana, cleo]) sessionOf(ben).mesh.send(sessionOf(other).id, sections);
      await expectOnScreens(room, [ana, cleo], (one) => viewOf(one).vitals.refusedByPeer, [
        { peer: 'Ben', count: sections.length },
      ]);
      expect('polluted' in {}).toBe(false);
      await writeKey(room, ben, 'after');
      await expectOnScreens(room, room.people, storeKeysOn, ['after', 'before']);
      await expectSameScreens(room, room.people);
      expect(terms()).toEqual(termsBefore);
    }));

  test('garbage sent to the signaling server ends the connection, and the tab comes back', () =>
    inRoom(
      async (room, [, ben]) => {
        const { sockets } = present(ben.tab.page);
        const socket = present(sockets.find(({ isOpen }) => isOpen));
        const texts = ['x', 'null', '{"__proto__":1}', '{"type":"signal","to":"x","data":NaN}'];
        for (let n = 0; n < 50; n++) for (const text of texts) socket.send(text);
        socket.send('x'.repeat(200_000));
        socket.send(new Uint8Array([0xff, 0]));
        await expectWithin(room, 1_000, () => socket.isOpen, false);
        await waitFor(room, 15_000, () => sockets.some(({ isOpen }) => isOpen));
        await room.pass(1_000);
        expect(viewOf(ben).header.signaling.state).toBe('connected');
        await writeKey(room, ben, 'back');
        await expectOnScreens(room, room.people, storeKeysOn, ['back']);
      },
      { people: plainDevices(2) },
    ));

  test('[T1] only a facilitator ends an epoch', () =>
    inRoom(
      async (room, [, ben]) => {
        await writeKey(room, ben, 'before');
        runOf(ben).submit({ op: 'stop', successor: 'mine' });
        await writeKey(room, ben, 'lunch');
        await startNextEpoch(room);
        await expectOnScreens(room, [ben], (one) => viewOf(one).header.epoch, 2);
        await expectOnScreens(room, room.people, storeKeysOn, ['before', 'lunch']);
      },
      { people: plainDevices(2) },
    ));
});

/** `text` in the packing of host/packing.ts. */
function packed(text: string): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt32LE(Buffer.byteLength(text), 1);
  return Buffer.concat([head, deflateRawSync(text)]);
}

/** Sends the section again and again, until the victim has closed the link. The victim must say so on its console. */
async function flood(
  room: SimulatedRoom,
  [sender, victim]: readonly [Person, Person],
  { kind, bytes }: { readonly kind: FrameSectionKind; readonly bytes: Buffer },
): Promise<void> {
  const warn = vi.spyOn(sessionOf(victim).platform, 'warn').mockReturnValue();
  const sections = [{ kind, bytes: new Uint8Array(bytes) }];
  const sendOnce = () => sessionOf(sender).mesh.send(sessionOf(victim).id, sections);
  await waitFor(room, 10_000, () => Array.from({ length: 100 }, sendOnce).includes('no-link'));
  expect(warn.mock.calls).toEqual([[expect.stringContaining('sent too much')]]);
}

/** What the sheet *People* says below the name of `person`; empty if it says nothing. */
function floodNoteOn(viewer: Person, person: Person): string {
  const flood = viewOf(viewer).people.all.find(({ name }) => name === person.name)?.flood;
  return flood ? renderToText(MessageFloodNote, { flood, isMasked: false }).trim() : '';
}

describe('floods', () => {
  test('[T5] a guest stops listening to a watcher that floods it with valid requests, and the facilitator sees who it is', () =>
    inRoom(
      async (room, [ana, ben]) => {
        const cleo = await comeLate(room);
        // Half a MB in each message.
        const { setting, client } = runOf(cleo);
        const requests = Array.from({ length: 300 }, (_, i) => ({
          client,
          seq: i + 1,
          ackedBelow: 0,
          command: { op: 'put', key: 'flood', value: 'x'.repeat(1_500) },
        }));
        const bytes = packed(JSON.stringify({ cluster: setting.cluster, requests }));
        sendCommand(ben, 'put during = x');
        await flood(room, [cleo, ben], { kind: 'request', bytes });
        await expectOnScreens(
          room,
          [ben],
          (one) => commandLineOn(one, 'put during = x')?.state,
          'done',
        );
        expect(sessionOf(ben).network.guard.budgets.isMuted(sessionOf(cleo).id)).toBe(true);
        expect(viewOf(ben).vitals.refusedByPeer).toEqual([]);
        const note = 'Sent too much, says Ben. Your tab did not see it.';
        await expectOnScreens(room, [ana], (one) => floodNoteOn(one, cleo), note);
      },
      { people: plainDevices(2) },
    ));

  test('[T5] the facilitator stops listening to a watcher that packs 8 MB of JSON into 8 kB, and removes it', () =>
    inRoom(
      async (room, [ana, ben]) => {
        const cleo = await comeLate(room);
        const bomb = packed(`[${'{},'.repeat(2_700_000)}0]`);
        const bytes = Buffer.concat([encode('{"type":"evidence"'), bomb]);
        await flood(room, [cleo, ana], { kind: 'room', bytes });
        const note = 'Sent too much. Your tab does not listen to this person for a while.';
        await expectOnScreens(room, [ana], (one) => floodNoteOn(one, cleo), note);
        void room.facilitatorActions.remove(sessionOf(cleo).id);
        await expectOnScreens(room, [ana, ben], (one) => floodNoteOn(one, cleo), '');
        await writeKey(room, ana, 'after');
        await expectOnScreens(room, [ana, ben], (one) => storeOn(one)['after'], 'x');
      },
      { people: plainDevices(2) },
    ));
});

const huge = 2 ** 50;

/** Claims the only seat, the lead, a commit and the store, and names 6,000 replicas that do not exist. */
function forgeTraces(forger: Person): void {
  const { id, mesh } = sessionOf(forger);
  const known = present(viewOf(forger).seats[0]?.summary);
  const { cluster } = runOf(forger).setting;
  const configuration = { voters: [id], votersOld: [], learners: [] };
  const claimed = { role: 'leader', term: huge, commitIndex: huge, lastIndex: huge, configuration };
  const command = { op: 'put', key: 'tea', value: 'RUDE' };
  const effects = [
    { type: 'apply', index: known.commitIndex + 1, command, result: { ok: true, value: null } },
    { type: 'note', note: { note: 'becameLeader', term: huge, votes: [id] } },
  ];
  const cause = { type: 'wake', elapsedTicks: 0 };
  const events = [{ number: huge, at: huge, lamport: huge, cause, effects, elided: 0 }];
  const moment = { incarnation: huge, at: huge, lamport: huge };
  const summary = { ...known, ...claimed, lastWrite: { key: 'tea', value: 'FALSE' } };
  const batch = { type: 'steps', cluster, ...moment, heard: {}, sent: {}, summary, events };
  const heard = Object.fromEntries(
    Array.from({ length: 6_000 }, (_, i) => [i.toString(36), [1, 1]]),
  );
  const messages = [
    ['room', { type: 'seats', cluster, latest: { configuration, term: huge, index: huge } }],
    ['trace', { type: 'store', cluster, entries: [['tea', 'RUDE']], writers: [], total: 1 }],
    ['trace', { ...batch, heard }],
    ['trace', { ...batch, heard }],
    ['trace', batch],
  ] as const;
  for (const { peer } of mesh.links()) {
    for (const [kind, message] of messages) {
      mesh.send(peer, [{ kind, bytes: encode(JSON.stringify(message)) }]);
    }
  }
}

test('[T4] false traces spoil only the circle of their sender, until it is removed', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const wall = await comeLate(room);
    const watcher = await comeLate(room);
    await writeKey(room, ana, 'tea');
    await expectOnScreens(room, room.people, storeOn, { tea: 'x' });
    const liar = present(peopleExcept([ben, cleo], await waitForLeader(room, [ana, ben, cleo]))[0]);
    const { name } = liar;

    forgeTraces(watcher);
    forgeTraces(liar);
    await room.pass(3_000);
    for (const viewer of [ana, wall]) {
      const { seats } = viewOf(viewer);
      expect(eventsOn(viewer).join()).toContain(`${name} says: ${name} leads term`);
      const { claims, reason } = present(headlineOn(viewer));
      expect(reason).toContain(`${name} claims to lead`);
      expect(claims.leader).not.toBe(sessionOf(liar).id);
      expect(storeOn(viewer)).toEqual({ tea: 'x' });
      expect(seats.map((seat) => seat.name).sort()).toEqual(['Ana', 'Ben', 'Cleo']);
      const faces = facesOf(seats).bySeat;
      const honest = { key: 'tea', word: 'x', colour: valueColour('x'), isBehind: false };
      expect(seats.map(({ id }) => faces.get(id))).toMatchObject(
        seats.map((seat) => (seat.name === name ? { word: 'FALSE' } : honest)),
      );
    }
    await writeKey(room, wall, 'coffee');
    await waitFor(room, 3_000, () => eventsOn(wall).join().includes('put coffee = x'));
    expect([ana, wall].flatMap(eventsOn).join()).not.toContain('RUDE');

    const showsLie = () => JSON.stringify(viewOf(wall)).includes(String(huge));
    expect(showsLie()).toBe(true);
    const { id } = sessionOf(liar);
    void room.facilitatorActions.remove(id);
    const seat = () => present(viewOf(wall).seats.find((one) => one.id === id));
    await expectWithin(room, 3_000, () => seat().condition, 'removed');
    expect(seat().summary).toBeNull();
    expect(showsLie()).toBe(false);
    expect(storeOn(wall)).toEqual({ tea: 'x', coffee: 'x' });
  }));
