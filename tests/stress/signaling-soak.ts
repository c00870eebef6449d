/**
 * A thousand rooms use one signaling server at the same time. Each has eight scripted members that exchange signals,
 * relay some bytes, and leave and return for some rounds. Every message must arrive, and the server's memory must not
 * grow.
 */
import { signalingSocketPath, type MessageToTab } from '#signaling/rules/messages.ts';
import { testIdentity, type TestIdentity } from '../signaling/test-identity.ts';
import { joinedRoomCode, TestTab } from '../signaling/live-server.ts';
import { ServerProcess } from '../setup/server-process.ts';
import type { StressOptions } from './options.ts';
import { residentMemoryOf, formatPercentiles, type StressReport } from './stress-report.ts';

const roomsCount = 1_000;
const membersCount = 8;
/** Rooms that enter at the same time. */
const atOnce = 40;
/** As long as a WebRTC session description. */
const signal = 'x'.repeat(3_000);
const relayed = Buffer.alloc(1_000, 7);
/** A server limits sockets per address, so this machine uses several addresses. */
const roomsPerAddress = 25;
/** Allowed growth of the memory since the second round; the first round fills all bounded tables. */
const growthMax = 1.3;

interface Member {
  readonly tab: TestTab;
  readonly who: TestIdentity;
}

class Rooms {
  readonly entries: number[] = [];
  messages = 0;

  constructor(
    private readonly url: string,
    private readonly identities: readonly TestIdentity[],
  ) {}

  /** Opens all rooms. Resolves to their members when each has heard all others. */
  async fill(): Promise<Member[][]> {
    const rooms: Member[][] = [];
    let next = 0;
    const worker = async (): Promise<void> => {
      while (next < roomsCount) rooms.push(await this.#open(next++));
    };
    await Promise.all(Array.from({ length: atOnce }, worker));
    return rooms;
  }

  async #open(number: number): Promise<Member[]> {
    const localAddress = `127.0.1.${1 + Math.floor(number / roomsPerAddress)}`;
    const members: Member[] = [];
    let code = '';
    for (const who of this.identities) {
      const startedAt = performance.now();
      const tab = await TestTab.connect(this.url, { localAddress });
      const answer = members.length === 0 ? await tab.create(who) : await tab.join(code, who);
      code = joinedRoomCode(answer);
      this.entries.push(performance.now() - startedAt);
      members.push({ tab, who });
    }
    await this.#talk(members);
    return members;
  }

  async #talk(members: readonly Member[]): Promise<void> {
    for (const { tab, who } of members) {
      for (const other of members) {
        if (other.who === who) continue;
        tab.send({ type: 'signal', to: other.who.member.id, data: signal });
        tab.socket.send(Buffer.concat([Buffer.from(other.who.member.id, 'hex'), relayed]));
      }
    }
    for (const [i, { tab }] of members.entries()) {
      const others = membersCount - 1;
      // Each gets one message for every later arrival, and a signal from every other member. Relayed bytes count
      // separately.
      const expected = others - i + others;
      const received: MessageToTab[] = [];
      while (received.length < expected) received.push(await tab.next());
      const wrong = received.find(({ type }) => type !== 'arrived' && type !== 'signal');
      if (wrong) throw new Error(`a member heard ${JSON.stringify(wrong).slice(0, 200)}`);
      await tab.relayed(others);
      this.messages += expected + others;
    }
  }
}

export async function checkSignalingSoak(
  { runs: rounds }: StressOptions<'runs'>,
  report: StressReport,
): Promise<void> {
  const server = await ServerProcess.start();
  const identities = Array.from({ length: membersCount }, (_, i) => testIdentity(`member ${i}`));
  const memory: number[] = [];
  const rooms = new Rooms(`${server.url.replace('http', 'ws')}${signalingSocketPath}`, identities);
  try {
    const idle = await residentMemoryOf(server.pid);
    while (memory.length < rounds) {
      const open = await rooms.fill();
      memory.push(await residentMemoryOf(server.pid));
      const full = memory.at(-1)?.toFixed(0);
      report.progress(`${memory.length}/${rounds}: ${roomsCount} rooms open, ${full} MiB`);
      // Half of them say goodbye; the others disappear, like a phone that lost its network.
      for (const [i, { tab }] of open.flat().entries()) {
        if (i % 2 === 0) tab.send({ type: 'leave' });
        tab.socket.terminate();
      }
      const health = async () => (await fetch(`${server.url}/health`)).json();
      while (((await health()) as { connections: number }).connections > 0) {
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    }
    report.figure(
      'memory of the server',
      `${idle.toFixed(0)} MiB idle, ${memory.map((mib) => mib.toFixed(0)).join(', ')} MiB with all rooms open`,
    );
  } finally {
    await server.kill();
  }
  report.figure('configuration', `${rounds} rounds of ${roomsCount} rooms of ${membersCount}`);
  report.figure('from opening the socket to entry', formatPercentiles(rooms.entries));
  const expected = rounds * roomsCount * membersCount;
  const missing = expected - rooms.entries.length;
  report.verdict({
    title: 'all members entered and heard all others',
    checked: rooms.messages,
    problems: missing === 0 ? [] : [`${missing} did not`],
  });
  const [, second = 0] = memory;
  const grown = memory.slice(2).filter((mib) => mib > second * growthMax);
  report.verdict({
    title: `memory stays within ${growthMax} times that of the second round`,
    checked: memory.length - 2,
    problems: grown.map((mib) => `${mib.toFixed(0)} MiB after ${second.toFixed(0)}`),
  });
}
