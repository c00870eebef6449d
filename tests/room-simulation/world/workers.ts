/** Workers and their ports. The programs are the real ones. */
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { Platform, WorkerHandle } from '#runtime/platform/platform.ts';
import type { SettledCommand } from '#runtime/tab/client/client-machine.ts';
import { ClientProcess } from '#runtime/tab/client/client-process.ts';
import { checkHistory } from '#runtime/tab/client/history-check.ts';
import { createClockWorkerHandler } from '#runtime/platform/clock.ts';
import { ReplicaProcess } from '#runtime/tab/replica/replica-process.ts';
import {
  type EpochConfig,
  type ToClientWorker,
  type ToReplicaWorker,
} from '#runtime/tab/worker-messages.ts';
import type { WorkerKind } from '#runtime/tab/member-platform.ts';
import type { CodePart } from '#runtime/version/member-files.ts';
import type { SimulatedCodeCache } from './code-cache.ts';
import type { AnsweredGet } from './device.ts';
import { SimulatedThread } from './thread.ts';

/** Time for a message between two threads, in ms. */
const hopMs = 0.125;

type Receiver = (event: { readonly data: never }) => void;

/** One end of a MessageChannel. It keeps its messages until it has a receiver. */
export class SimulatedPort {
  #thread: SimulatedThread;
  #other: SimulatedPort | null = null;
  #receiver: Receiver | null = null;
  readonly #inbox: unknown[] = [];

  private constructor(thread: SimulatedThread) {
    this.#thread = thread;
  }

  static pair(
    near: SimulatedThread,
    far: SimulatedThread,
  ): readonly [SimulatedPort, SimulatedPort] {
    const ports = [new SimulatedPort(near), new SimulatedPort(far)] as const;
    ports[0].#other = ports[1];
    ports[1].#other = ports[0];
    return ports;
  }

  set onmessage(receiver: Receiver) {
    this.#receiver = receiver;
    for (let i = 0; i < this.#inbox.length; i++) this.#thread.post(0, () => this.#deliver());
  }

  /** A port that is transferred must be the field `port` of the message. */
  postMessage(message: unknown, transfer: readonly unknown[] = []): void {
    const other = this.#other;
    if (!other || !this.#thread.isAlive) return;
    const port = transfer.find((item) => item instanceof SimulatedPort);
    if (port) port.#thread = other.#thread;
    const data = port ? { ...(message as object), port } : copyOf(message);
    // The other end may move to another thread meanwhile.
    this.#thread.device.scheduler.after(hopMs, () =>
      other.#thread.enter(() => other.#receive(data)),
    );
  }

  close(): void {
    this.#other = null;
    this.#receiver = () => undefined;
  }

  #receive(data: unknown): void {
    this.#inbox.push(data);
    this.#deliver();
  }

  #deliver(): void {
    if (this.#inbox.length > 0) this.#receiver?.({ data: this.#inbox.shift() as never });
  }
}

const copyOf = (message: unknown): unknown =>
  typeof message === 'object' && message !== null ? structuredClone(message) : message;

interface SentCommand extends Pick<AnsweredGet, 'mode' | 'sentAt'> {
  readonly command: Command;
}

type Program = (
  platform: Platform,
  post: (message: unknown) => void,
  thread: SimulatedThread,
  code: SimulatedCodeCache,
) => (data: never) => void;

const programs: Readonly<Record<WorkerKind, Program>> = {
  clock: ({ clock }, post) => createClockWorkerHandler(clock, () => post(null)),
  replica(platform, post, thread, code) {
    let parts: CodePart[] = [];
    const load: Platform['load'] = async (importing) => {
      await new Promise<void>((resolve, reject) => code.load(parts, resolve, reject));
      return platform.load(importing);
    };
    const replica = new ReplicaProcess({ ...platform, load }, post);
    thread.device.replicas.add(replica);
    thread.onEnd(() => thread.device.replicas.delete(replica));
    return (data: ToReplicaWorker) => {
      if (data.type === 'boot') {
        const { protocol, shareKeys } = data.epoch;
        parts = shareKeys.length > 0 ? [protocol, 'bls'] : [protocol];
      }
      replica.onMessage(data);
    };
  },
  client(platform, post, { device }) {
    let epoch: EpochConfig | null = null;
    /** By the id of the command. */
    const submitted = new Map<number, SentCommand>();
    const noteAnswer = ({ id, index, result }: SettledCommand): void => {
      const sent = submitted.get(id);
      if (!epoch || !sent || !result.ok) return;
      const { cluster, protocol } = epoch;
      const { command, mode, sentAt } = sent;
      const at = device.scheduler.now;
      if (command.op === 'put')
        device.acknowledgedPuts.push({ cluster, protocol, key: command.key, index, at });
      if (command.op === 'get')
        device.answeredGets.push({ cluster, key: command.key, value: result.value, mode, sentAt });
    };
    const client = new ClientProcess(platform, (message) => {
      if (message.type === 'settled') noteAnswer(message);
      post(message);
    });
    return (data: ToClientWorker) => {
      if (data.type === 'boot') epoch = data.epoch;
      const sentAt = device.scheduler.now;
      if (data.type === 'submit')
        submitted.set(data.id, { command: data.command, mode: 'log', sentAt });
      if (data.type === 'query')
        submitted.set(data.id, { command: { op: 'get', key: data.key }, mode: data.read, sentAt });
      client.onMessage(data);
    };
  },
  history: (_, post) => (data) => post(checkHistory(data)),
};

/** Starts `program` in a new thread below `page`. After `terminate`, the page gets no message from it. */
export function startWorker(
  page: SimulatedThread,
  program: WorkerKind,
  code: SimulatedCodeCache,
  platformOf: (thread: SimulatedThread) => Platform,
): WorkerHandle {
  const thread = new SimulatedThread(page.device, page);
  const [outer, inner] = SimulatedPort.pair(page, thread);
  const loadMs = page.device.randomFor(`${program} worker`).between(10, 150);
  const run = (): void => {
    const receive = programs[program](
      platformOf(thread),
      (message) => inner.postMessage(message),
      thread,
      code,
    );
    inner.onmessage = ({ data }) => receive(data);
  };
  // A browser gives no message for a script that does not load.
  const fail = (): void =>
    page.post(loadMs, () => worker.onerror?.call(worker as Worker, { message: '' } as ErrorEvent));
  // The clock's program fits one packet, and does not wait for the others.
  code.load([program === 'clock' ? 'page' : 'workers'], () => thread.post(loadMs, run), fail);
  if (!page.isAlive) thread.end();
  const terminate = (): void => {
    thread.end();
    outer.close();
  };
  const worker = Object.assign(outer, { terminate, onerror: null }) as unknown as WorkerHandle;
  return worker;
}
