/** The contract of what the pages of one browser share: Web Locks, broadcast channels and notes. */
import { expect } from 'vitest';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import { present } from '../../setup/present.ts';
import {
  collectMessages,
  quietPeriodMs,
  range,
  waitUntil,
  type ContractTest,
} from './platform-test-rig.ts';

interface LockRequest {
  /** `refused` stands with the name of the error. */
  state: 'waiting' | 'held' | 'released' | `refused: ${string}`;
  release(): void;
  abort(): void;
}

function requestLock(platform: MemberPlatform, name: string): LockRequest {
  const patience = new AbortController();
  const request: LockRequest = {
    state: 'waiting',
    release: () => undefined,
    abort: () => patience.abort(),
  };
  const hold = (): Promise<void> =>
    new Promise((release) => Object.assign(request, { state: 'held', release }));
  present(platform.locks())
    .request(name, { signal: patience.signal }, hold)
    .then(
      () => (request.state = 'released'),
      (error: Error) => (request.state = `refused: ${error.name}`),
    );
  return request;
}

async function countsOf(platform: MemberPlatform, name: string) {
  const { held, pending } = await present(platform.locks()).query();
  const count = (locks?: LockInfo[]) => present(locks).filter((lock) => lock.name === name).length;
  return { held: count(held), pending: count(pending) };
}

export function lockSuite(test: ContractTest): void {
  test('a lock has one holder, and the others get it in the order of their requests', async (rig) => {
    const requests = range(3).map(() => requestLock(rig.platform, 'queue'));
    const states: string[] = [];
    for (const request of requests) {
      await waitUntil(rig, () => request.state === 'held');
      await rig.wait(20);
      states.push(requests.map(({ state }) => state).join(' '));
      request.release();
    }
    expect(states).toEqual([
      'held waiting waiting',
      'released held waiting',
      'released released held',
    ]);
  });

  test('an abort takes a request out of the queue, and does not end a held lock', async (rig) => {
    const ask = (): LockRequest => requestLock(rig.platform, 'abort');
    const holder = ask();
    const aborted = ask();
    const last = ask();
    await waitUntil(rig, () => holder.state === 'held');
    holder.abort();
    aborted.abort();
    await rig.wait(quietPeriodMs);
    expect([holder.state, last.state]).toEqual(['held', 'waiting']);
    holder.release();
    await waitUntil(rig, () => last.state === 'held');
    last.release();
    expect(aborted.state).toBe('refused: AbortError');
  });

  test('an abort refuses even a free lock, until the page has heard of the grant', async (rig) => {
    const aborted = requestLock(rig.platform, 'free');
    aborted.abort();
    const next = requestLock(rig.platform, 'free');
    await waitUntil(rig, () => next.state === 'held' || aborted.state === 'held');
    next.release();
    expect(aborted.state).toBe('refused: AbortError');
  });

  test('another page sees a lock, and gets it when the page of its holder ends', async (rig) => {
    const other = await rig.openPage();
    const holder = requestLock(other.platform, 'page');
    await waitUntil(rig, () => holder.state === 'held');
    const next = requestLock(rig.platform, 'page');
    const unrelated = requestLock(rig.platform, 'other');
    await waitUntil(rig, () => unrelated.state === 'held');
    unrelated.release();
    expect(await countsOf(rig.platform, 'page')).toEqual({ held: 1, pending: 1 });
    expect(next.state).toBe('waiting');
    other.end();
    await waitUntil(rig, () => next.state === 'held');
    next.release();
    await waitUntil(rig, async () => (await countsOf(rig.platform, 'page')).held === 0);
  });
}

export function broadcastSuite(test: ContractTest): void {
  const open = (platform: MemberPlatform, name: string) => present(platform.openChannel(name));

  test('all other channels of that name get copies, in order', async (rig) => {
    const sender = open(rig.platform, 'news');
    const channels = [sender, open(rig.platform, 'news'), open(rig.platform, 'other')];
    const inboxes = channels.map((channel) => collectMessages(channel));
    const message = { count: 0 };
    while (message.count++ < 2) sender.postMessage(message);
    await waitUntil(rig, () => inboxes.flat().length >= 2);
    await rig.wait(quietPeriodMs);
    for (const channel of channels) channel.close();
    expect(inboxes).toEqual([[], [{ count: 1 }, { count: 2 }], []]);
  });

  test('a message reaches another page, even if its channel closes at once', async (rig) => {
    const other = await rig.openPage();
    const inbox = collectMessages(open(other.platform, 'pages'));
    // A channel of another page listens only when the browser has heard of it.
    const sender = open(rig.platform, 'pages');
    await waitUntil(rig, () => (sender.postMessage('hello'), inbox.length > 0));
    sender.postMessage('last');
    sender.close();
    await waitUntil(rig, () => inbox.includes('last'));
    expect(inbox.at(-1)).toBe('last');
  });

  test('a closed channel gets nothing, and throws if it is used', async (rig) => {
    const sender = open(rig.platform, 'closed');
    const closed = open(rig.platform, 'closed');
    const inbox = collectMessages(closed);
    sender.postMessage('in flight');
    closed.close();
    await rig.wait(quietPeriodMs);
    sender.close();
    expect(inbox).toEqual([]);
    expect(() => closed.postMessage('late')).toThrow('Channel is closed');
  });
}

export function keyValueStorageSuite(test: ContractTest): void {
  for (const [kind, otherKind] of [
    ['browserStorage', 'tabStorage'],
    ['tabStorage', 'browserStorage'],
  ] as const) {
    test(`${kind} are set, listed and dropped, and outlast their page`, async (rig) => {
      const notes = rig.platform[kind];
      const other = await rig.openPage();
      expect(notes.set('note', 'old')).toBe(true);
      expect(other.platform[kind].set('note', 'new')).toBe(true);
      other.end();
      expect([notes.get('note'), rig.platform[otherKind].get('note')]).toEqual(['new', null]);
      expect(notes.keys()).toContain('note');
      notes.drop('note');
      expect(notes.get('note')).toBeNull();
      expect(notes.keys()).not.toContain('note');
    });
  }
}
