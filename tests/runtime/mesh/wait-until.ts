/** Waits for a condition, and fails the test if it does not come. */
import { expect } from 'vitest';
import type { TestMember } from './test-member.ts';

const nextTurn = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 2));

export async function waitUntil(what: string, holds: () => boolean, ms = 15_000): Promise<void> {
  const end = performance.now() + ms;
  let isSo = holds();
  while (!isSo && performance.now() <= end) {
    await nextTurn();
    isSo = holds();
  }
  expect(isSo, `waited ${ms} ms in vain until ${what}`).toBe(true);
}

export async function waitUntilLinked(...members: readonly TestMember[]): Promise<void> {
  await waitUntil('all are linked', () =>
    members.every((one) =>
      members.every((other) => one === other || one.link(other)?.state === 'up'),
    ),
  );
}

/** Waits until each has noticed that `sever` broke its link, and all are linked again. They need not notice together. */
export async function waitUntilRelinked(
  sever: () => void,
  ...members: readonly TestMember[]
): Promise<void> {
  for (const { statuses } of members) statuses.length = 0;
  sever();
  await waitUntil('all have noticed', () =>
    members.every(({ statuses }) => statuses.some(({ state }) => state !== 'up')),
  );
  await waitUntilLinked(...members);
}

/** Lets what is under way in this page arrive. It counts turns, because one long timer could pass in a stall. */
export async function flushPendingTasks(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) await nextTurn();
}
