/**
 * The baseline: the bare platform in the same tabs that run the room: data channels, IndexedDB and workers, with the message
 * pattern of one Raft commit, but without a protocol. These functions run inside the pages, so each must be
 * self-contained; they share `window.bare`.
 */
import type { Page } from '@playwright/test';

export interface BaselineProbe {
  /** One channel per peer, by its number. */
  readonly channels: Map<number, RTCDataChannel>;
  /** Takes frames of another pattern on the same channels. */
  onProtocol: (from: number, bytes: ArrayBuffer) => void;
  /** Commits one after the other for `ms`. Resolves to their median time in ms. */
  commitMs(ms: number): Promise<number>;
}

/** Bytes of a frame with one AppendEntries, and of one acknowledgement. */
const frameBytes = 420;

declare global {
  interface Window {
    bare: BaselineProbe;
    barePeers: Map<number, RTCPeerConnection>;
  }
}

/** Connects every pair of `pages` with a channel. Session descriptions go through this process. */
export async function connectBaseline(pages: readonly Page[]): Promise<void> {
  for (const page of pages) await page.evaluate(install, frameBytes);
  for (const [a, dialling] of pages.entries()) {
    for (const [b, answering] of pages.entries()) {
      if (b <= a) continue;
      const offer = await dialling.evaluate(describe, { peer: b, remote: '' });
      const answer = await answering.evaluate(describe, { peer: a, remote: offer });
      await dialling.evaluate(accept, { peer: b, remote: answer });
    }
  }
}

async function describe({ peer, remote }: { peer: number; remote: string }): Promise<string> {
  const connection = new RTCPeerConnection();
  window.barePeers.set(peer, connection);
  const channel = connection.createDataChannel('bare', { negotiated: true, id: 0 });
  channel.binaryType = 'arraybuffer';
  window.bare.channels.set(peer, channel);
  if (remote) await connection.setRemoteDescription(JSON.parse(remote));
  const own = remote ? await connection.createAnswer() : await connection.createOffer();
  await connection.setLocalDescription(own);
  await new Promise<void>((resolve) => {
    const check = (): void => {
      if (connection.iceGatheringState === 'complete') resolve();
    };
    connection.onicegatheringstatechange = check;
    check();
  });
  return JSON.stringify(connection.localDescription);
}

async function accept({ peer, remote }: { peer: number; remote: string }): Promise<void> {
  const channel = window.bare.channels.get(peer) as RTCDataChannel;
  await window.barePeers.get(peer)?.setRemoteDescription(JSON.parse(remote));
  if (channel.readyState === 'open') return;
  await new Promise<void>((resolve) => (channel.onopen = () => resolve()));
}

function install(bytes: number): void {
  const kinds = { append: 2, protocol: 7, answer: 9 };
  const frameOf = (kind: number, seq: number): Uint8Array<ArrayBuffer> => {
    const frame = new Uint8Array(bytes);
    frame[0] = kind;
    new DataView(frame.buffer).setUint32(1, seq);
    return frame;
  };
  // Group commit, as in a replica: all requests during a write share the next one.
  const groupCommit = (write: (done: () => void) => void, done: (seq: number) => void) => {
    let last = 0;
    let busy = false;
    const go = (): void => {
      busy = true;
      const covers = last;
      write(() => {
        done(covers);
        if (last > covers) go();
        else busy = false;
      });
    };
    return (seq: number): void => {
      last = seq;
      if (!busy) go();
    };
  };
  // The acknowledgements of each peer. An answer to an earlier append does not count for a later one.
  const tally = () => {
    const held = new Map<number, number>();
    let waiting: { seq: number; needed: number; resolve: () => void } | null = null;
    const check = (): void => {
      if (!waiting) return;
      let count = 0;
      for (const seq of held.values()) if (seq >= waiting.seq) count++;
      if (count >= waiting.needed) waiting.resolve();
    };
    return {
      acknowledge: (who: number, seq: number): void => {
        held.set(who, Math.max(seq, held.get(who) ?? 0));
        check();
      },
      reached: (seq: number, needed: number): Promise<void> =>
        new Promise((resolve) => {
          waiting = { seq, needed, resolve };
          check();
        }),
    };
  };
  const openJournal = (): Promise<(done: () => void) => void> =>
    new Promise((resolve) => {
      const request = indexedDB.open(`bare-${Math.random()}`);
      request.onupgradeneeded = () => request.result.createObjectStore('journal');
      let n = 0;
      request.onsuccess = () =>
        resolve((done) => {
          const options = { durability: 'strict' } as const;
          const transaction = request.result.transaction('journal', 'readwrite', options);
          transaction.objectStore('journal').add({ body: 'x'.repeat(bytes) }, n++);
          transaction.commit();
          transaction.oncomplete = done;
        });
    });
  const own = -1;
  // One command at a time: the appends leave while this tab's disk writes, and a majority commits. At the end, wait for
  // all messages in flight, or they would disturb the next measurement.
  const commitsFor = async (
    { ms, acks, peers }: { ms: number; acks: number; peers: number },
    counted: ReturnType<typeof tally>,
    { first, append }: { first: number; append: (seq: number) => void },
  ): Promise<{ times: number[]; last: number }> => {
    const times: number[] = [];
    const end = performance.now() + ms;
    let seq = first;
    while (performance.now() < end) {
      const at = performance.now();
      append(++seq);
      await counted.reached(seq, acks + 1);
      times.push(performance.now() - at);
    }
    await counted.reached(seq, peers + 1);
    return { times, last: seq };
  };

  const workerCode = `
    const bytes = ${bytes}, own = ${own};
    const groupCommit = ${groupCommit.toString()};
    const tally = ${tally.toString()};
    const commitsFor = ${commitsFor.toString()};
    const opened = (${openJournal.toString()})();
    const followed = new Map();
    const counted = tally();
    let last = 0;
    onmessage = async ({ data }) => {
      const write = await opened;
      if (data.type === 'append') {
        const { from } = data;
        const acknowledge = (seq) => {
          const { buffer } = new Uint8Array(bytes);
          postMessage({ type: 'ack', from, seq, bytes: buffer }, [buffer]);
        };
        if (!followed.has(from)) followed.set(from, groupCommit(write, acknowledge));
        followed.get(from)(data.seq);
      }
      else if (data.type === 'ack') counted.acknowledge(data.from, data.seq);
      else if (data.type === 'run') {
        const disk = groupCommit(write, (seq) => counted.acknowledge(own, seq));
        const append = (seq) => {
          const { buffer } = new Uint8Array(bytes);
          postMessage({ type: 'send', seq, bytes: buffer }, [buffer]);
          disk(seq);
        };
        const ran = await commitsFor(data, counted, { first: last, append });
        last = ran.last;
        postMessage({ type: 'ran', times: ran.times });
      }
    };`;
  const worker = new Worker(URL.createObjectURL(new Blob([workerCode])));
  const channels = new Map<number, RTCDataChannel>();
  window.barePeers = new Map();
  const median = (values: number[]): number =>
    values.sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
  const answered = (type: string): Promise<{ times: number[] }> =>
    new Promise((resolve) => {
      const listen = ({ data }: MessageEvent<{ type: string; times: number[] }>): void => {
        if (data.type !== type) return;
        worker.removeEventListener('message', listen);
        resolve(data);
      };
      worker.addEventListener('message', listen);
    });
  const send = (to: number, frame: Uint8Array<ArrayBuffer>): void => channels.get(to)?.send(frame);
  const sendAll = (frame: Uint8Array<ArrayBuffer>): void => {
    for (const to of channels.keys()) send(to, frame);
  };
  worker.addEventListener('message', ({ data }) => {
    if (data.type === 'ack') send(data.from, frameOf(kinds.answer, data.seq));
    if (data.type === 'send') sendAll(frameOf(kinds.append, data.seq));
  });
  const receive = (from: number, data: ArrayBuffer): void => {
    const view = new DataView(data);
    const kind = view.getUint8(0);
    if (kind === kinds.protocol) return window.bare.onProtocol(from, data);
    const type = kind === kinds.answer ? 'ack' : 'append';
    worker.postMessage({ type, from, seq: view.getUint32(1), bytes: data }, [data]);
  };
  const set = channels.set.bind(channels);
  channels.set = (peer, channel) => {
    channel.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => receive(peer, data);
    return set(peer, channel);
  };
  window.bare = {
    channels,
    onProtocol: () => undefined,
    commitMs: async (ms) => {
      const peers = channels.size;
      worker.postMessage({ type: 'run', ms, acks: Math.floor((peers + 1) / 2), peers });
      return median((await answered('ran')).times);
    },
  };
}
