/** The budgets of the tab that hosts signaling. peer-server-connector.browser.test.ts has it with real calls. */
import { expect, test } from 'vitest';
import type { PeerCall } from '#runtime/mesh/webrtc/peerjs-call.ts';
import type { PeerLine } from '#runtime/mesh/webrtc/peerjs-line.ts';
import { callsPerSlot, SignalingHost, slotOf } from '#runtime/room/entry/signaling-host.ts';
import { peerIdOf, type ToTab } from '#signaling/rules/messages.ts';
import { rates } from '#signaling/rules/rate.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { identity, type Identity } from '../../signaling/identity.ts';

const ana = identity('Ana');
const ben = identity('Ben');
const eve = identity('Eve');
const room = { code: 'ABCDEF', founder: ana.member.id };

/** A call that is open at once. Its tab never reads what `heard` keeps. */
class Call {
  readonly heard: ToTab[] = [];
  bufferedAmount = 0;
  isCut = false;
  #receive: (bytes: Uint8Array) => void = () => undefined;
  #over = (): void => undefined;

  watch({ opened, over }: { opened(): void; over(): void }): void {
    this.#over = over;
    opened();
  }
  onMessage(receive: (bytes: Uint8Array) => void): void {
    this.#receive = receive;
  }
  onClose(): void {}
  send(bytes: Uint8Array): void {
    this.bufferedAmount += bytes.length;
    this.heard.push(JSON.parse(new TextDecoder().decode(bytes)) as ToTab);
  }
  fail(): void {
    this.isCut = true;
  }
  close(): void {
    this.#over();
  }

  say(message: object): void {
    this.#receive(new TextEncoder().encode(JSON.stringify(message)));
  }
  enter({ member, prove }: Identity, version = '1'): void {
    const nonce = this.heard[0]?.type === 'welcome' ? this.heard[0].nonce : '';
    const proof = prove(nonce, room.code);
    this.say({ type: 'resume', ...room, order: null, member, proof, version });
  }
}

/** Returns a function that calls the host from a place; `null`: it does not take the call. */
function host(): (slot: number) => Call | null {
  let takes: (from: string) => boolean;
  let called: (call: PeerCall, from: string) => void;
  const line = {
    onCall(asked: typeof takes, given: typeof called) {
      takes = asked;
      called = given;
    },
    onLost: () => undefined,
  };
  const clock = new ManualClock();
  void new SignalingHost({ line: line as unknown as PeerLine, room, iceServers: [], clock });
  return (slot) => {
    const from = peerIdOf(room.code, slot);
    if (!takes(from)) return null;
    const call = new Call();
    called(call as unknown as PeerCall, from);
    return call;
  };
}

test('[T8] a place that calls again and again gets only a few connections', () => {
  const call = host();
  for (let i = 0; i < callsPerSlot.burst; i += 1) call(1)?.close();
  expect(call(1)).toBeNull();
  expect(call(2)).not.toBeNull();
});

test('[T8] a flood of signals cuts nobody off, and calling again refills no budget', () => {
  const call = host();
  const anas = call(1);
  const bens = call(2);
  const eves = call(3);
  anas?.enter(ana);
  bens?.enter(ben);
  eves?.enter(eve);
  const signal = { type: 'signal', to: ben.member.id, data: 'x'.repeat(1_000) };
  for (let i = 0; i < rates.messagesPerMember.burst; i += 1) eves?.say(signal);
  expect(bens?.heard.at(-1)).toMatchObject({ type: 'signal' });
  expect(bens?.isCut).toBe(false);
  const again = call(3);
  again?.enter(eve);
  expect(again?.heard.map(({ type }) => type)).toEqual(['welcome']);
});

test('a tab of another version is told so, as at a server', () => {
  const call = host();
  call(1)?.enter(ana);
  const bens = call(2);
  bens?.enter(ben, '2');
  expect(bens?.heard.at(-1)).toEqual({ type: 'error', error: 'other-version' });
});

test('[T8] a second spelling of a place spends nothing of its budget', () => {
  const ids = ['1', '01', '10', '64'].map((slot) => `synod-${room.code}-${slot}`);
  expect(ids.map(slotOf)).toEqual([1, 0, 10, 64]);
});
