/**
 * Tests signaling and hosts with hostile input: 100,000 malformed messages to the signaling server while honest members
 * use it, and a million hostile frames to running hosts of three protocols.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { parseChoiceOption } from '#cli/options.ts';
import {
  socketCloseCodes,
  signalingLimits,
  signalingSocketPath,
} from '#signaling/rules/messages.ts';
import { connectedClientLimits } from '#signaling/server/connected-client.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { attackHosts, framesPerProgress } from '../runtime/host/hostile-frames.ts';
import { testIdentity } from '../signaling/test-identity.ts';
import { joinedRoomCode, TestTab } from '../signaling/live-server.ts';
import { ServerProcess } from '../setup/server-process.ts';
import type { StressOptions } from './options.ts';
import { residentMemoryOf, type StressReport } from './stress-report.ts';

type FuzzOptions = StressOptions<'runs' | 'seed', 'protocol'>;

const messagesCount = 100_000;
const attackersCount = 8;
/** Connections of each attacker; a server limits them per address. */
const connectionsPerAddress = 200;
const protocols: readonly ProtocolName[] = ['raft', 'pbft', 'hotstuff'];
/** Allowed growth of the memory, compared with a tenth of the messages, when all bounded tables are full. */
const growthMax = 1.3;

export async function checkMalformedInput(
  options: FuzzOptions,
  report: StressReport,
): Promise<void> {
  const chosen = options.protocol
    ? [parseChoiceOption('--protocol', options.protocol, protocols)]
    : protocols;
  if (!options.protocol) await fuzzDirectory(options, report);
  const runs = Math.ceil(options.runs / chosen.length);
  for (const protocol of chosen) fuzzHosts(protocol, { runs, seed: options.seed }, report);
}

async function fuzzDirectory({ seed }: FuzzOptions, report: StressReport): Promise<void> {
  const server = await ServerProcess.start();
  const url = `${server.url.replace('http', 'ws')}${signalingSocketPath}`;
  try {
    const honest = await Honest.open(url);
    const talking = honest.talk();
    const counts = { sent: 0, hungUp: 0, wrong: [] as string[] };
    const memory: number[] = [await residentMemoryOf(server.pid)];
    const attackers = Array.from({ length: attackersCount }, (_, i) =>
      attack(url, new SeededRandom(seed, `directory/${i}`), { number: i, counts }),
    );
    const tenths = watchTenths(counts, async () => {
      memory.push(await residentMemoryOf(server.pid));
      report.progress(`${counts.sent} malformed messages, ${memory.at(-1)?.toFixed(0)} MiB`);
    });
    await Promise.all([...attackers, tenths]);
    honest.stop();
    await talking;
    const metrics = await (await fetch(`${server.url}/metrics`)).text();
    const refused = Number(/messages_total\{type="malformed"\} (\d+)/.exec(metrics)?.[1] ?? 0);
    report.figure('memory of the server', `${memory.map((mib) => mib.toFixed(0)).join(', ')} MiB`);
    report.figure('connections hung up on', counts.hungUp);
    report.verdict({
      title: 'each malformed message is refused, by the sentence or the end of its connection',
      checked: refused,
      problems: [
        ...counts.wrong,
        ...(refused < counts.sent ? [`${refused} of ${counts.sent}`] : []),
      ],
    });
    report.verdict({
      title: 'no message of an honest member is lost',
      checked: honest.received,
      problems: honest.received === honest.sent ? [] : [`${honest.sent - honest.received} are`],
    });
    const [, tenth = 0] = memory;
    const grown = memory.slice(2).filter((mib) => mib > tenth * growthMax);
    report.verdict({
      title: `memory stays within ${growthMax} times that after a tenth`,
      checked: memory.length,
      problems: grown.map((mib) => `${mib.toFixed(0)} MiB after ${tenth.toFixed(0)}`),
    });
  } finally {
    await server.kill();
  }
}

/** Calls `look` after each tenth of the messages. */
async function watchTenths(counts: { sent: number }, look: () => Promise<void>): Promise<void> {
  for (let tenth = 1; tenth <= 10; tenth += 1) {
    while (counts.sent < (messagesCount * tenth) / 10) {
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    await look();
  }
}

/** Two honest members of one room that answer each other until the end. */
class Honest {
  sent = 0;
  received = 0;
  #going = true;

  private constructor(
    private readonly tabs: readonly [TestTab, TestTab],
    private readonly ids: readonly [string, string],
  ) {}

  static async open(url: string): Promise<Honest> {
    const ana = testIdentity('Ana');
    const ben = testIdentity('Ben');
    const one = await TestTab.connect(url);
    const two = await TestTab.connect(url);
    await two.join(joinedRoomCode(await one.create(ana)), ben);
    await one.next();
    return new Honest([one, two], [ana.member.id, ben.member.id]);
  }

  stop(): void {
    this.#going = false;
  }

  async talk(): Promise<void> {
    while (this.#going) {
      for (const [from, to] of [
        [0, 1],
        [1, 0],
      ] as const) {
        const data = `message ${this.sent++}`;
        this.tabs[from].send({ type: 'signal', to: this.ids[to], data });
        const received = await this.tabs[to].next();
        if (received.type === 'signal' && received.data === data) this.received++;
      }
      await new Promise((resolve) => setTimeout(resolve, 30));
    }
  }
}

interface Attacker {
  readonly number: number;
  readonly counts: { sent: number; hungUp: number; readonly wrong: string[] };
}

/** Connects, sends malformed messages until the server disconnects, and connects again. */
async function attack(
  url: string,
  random: SeededRandom,
  { number, counts }: Attacker,
): Promise<void> {
  for (let connection = 0; counts.sent < messagesCount; connection += 1) {
    const address = number * 250 + Math.floor(connection / connectionsPerAddress);
    const localAddress = `127.0.${2 + Math.floor(address / 250)}.${1 + (address % 250)}`;
    const tab = await TestTab.connect(url, { localAddress });
    if (tab.nonce === '') {
      counts.wrong.push('a connection was refused wrongly');
      return;
    }
    for (let i = 0; i < connectedClientLimits.badMessagesMax; i += 1) {
      counts.sent++;
      tab.socket.send(malformed(random));
    }
    const code = await tab.ended();
    if (code === socketCloseCodes.misbehaved) counts.hungUp++;
    else counts.wrong.push(`a connection ended with ${code}`);
  }
}

const bad = (member: object): string =>
  JSON.stringify({ type: 'create', member, proof: '00'.repeat(64), version: '' });
const member = testIdentity('Mallory').member;

/** Creates a malformed message, some of them almost valid. */
function malformed(random: SeededRandom): string | Buffer {
  const noise = (bytes: number): Buffer =>
    Buffer.from(Array.from({ length: bytes }, () => random.next() & 0xff));
  switch (random.between(0, 8)) {
    case 0:
      return noise(random.between(0, 300));
    case 1:
      return noise(random.between(1, 300)).toString('latin1');
    case 2:
      return '['.repeat(random.between(1, 20_000));
    case 3:
      return bad({ ...member, name: String.fromCharCode(random.between(0, 31)) });
    case 4:
      return bad({ ...member, id: random.next() });
    case 5:
      return JSON.stringify({
        type: 'signal',
        to: member.id,
        data: 'x'.repeat(signalingLimits.signalCharactersMax + 1),
      });
    case 6:
      return `{"type":"leave","__proto__":{"x":${random.next()}}}`;
    case 7: {
      const text = bad(member);
      return text.slice(0, random.between(0, text.length - 1));
    }
    default:
      return JSON.stringify({ type: random.pick(['constructor', 'toString', '', 'joined']) });
  }
}

/** Memory in use after garbage collection, MiB. */
function heapMiB(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed / 1_048_576;
}

function fuzzHosts(
  protocol: ProtocolName,
  { runs: frames, seed }: FuzzOptions,
  report: StressReport,
): void {
  const heap: number[] = [];
  const outcome = attackHosts({
    protocol,
    frames,
    seed,
    progress: (sent) => {
      if (sent % Math.ceil(frames / 10) >= framesPerProgress) return;
      heap.push(heapMiB());
      report.progress(`${protocol}: ${sent} frames, ${heap.at(-1)?.toFixed(0)} MiB in use`);
    },
  });
  const { malformed: unframed, undecoded, handed, asked, unanswered, wrong } = outcome;
  report.figure(
    protocol,
    `${outcome.frames} frames: ${unframed} no frame, ${undecoded} no message, ${handed} handed to the host; ` +
      `memory of the whole simulation ${heap.map((mib) => mib.toFixed(0)).join(', ')} MiB`,
  );
  report.verdict({
    title: `hosts of ${protocol} throw nothing and violate nothing`,
    checked: outcome.frames,
    problems: wrong === null ? [] : [wrong],
  });
  report.verdict({
    title: `clients of ${protocol} are answered`,
    checked: asked,
    problems: unanswered === 0 ? [] : [`${unanswered} of ${asked} are not`],
  });
}
