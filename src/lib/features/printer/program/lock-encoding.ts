/** The keys of locks and sessions, and their texts. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';

export const printerLockKey = 'printer';
export const sessionKeyPrefix = 'here/';

/** Stands for a member in keys and texts. A name would not do: it can change, and a facilitator can hide it. */
const memberTagOf = (member: MemberId): string => member.slice(-8);
export const sessionKey = (member: MemberId): string => sessionKeyPrefix + memberTagOf(member);

/** One run of a program: its member's tag, and a random number. `random` is in [0, 1). */
export const lockHolderIdOf = (member: MemberId, random: number): string =>
  `${memberTagOf(member)}.${Math.floor(random * 36 ** 6).toString(36)}`;

export const isLockHolderOf = (member: MemberId, holder: string): boolean =>
  holder.startsWith(`${memberTagOf(member)}.`);

/** `holder token beat ttl`. The token counts the takes of this key, and the beat counts the renewals of this take. */
export interface HeldLock {
  readonly holder: string;
  readonly token: number;
  readonly beat: number;
  /** How long others must see this text before they take over (LK15). Whole ms, at most {@link ttlMsMax}. */
  readonly ttl: Ticks;
}

export type LockState =
  | ({ readonly type: 'held' } & HeldLock)
  /** `free token`. An absent key is free, with token 0. */
  | { readonly type: 'free'; readonly token: number }
  /** A person has written something else into the key. It counts as held, and so it is taken over after T. */
  | { readonly type: 'foreign' };

/** The highest token that a text can have. Only a text that a person has written leads there; 1 follows it. */
export const lockTokenMax = 999_999_999_999;

/** More than T is under any protocol and pace. */
export const ttlMsMax = 99_999_999;

/** LK17: all texts are padded to the longest one, so that only the first write of a key needs room in the store. */
const textLength = 50;

export const encodeHeldLock = ({ holder, token, beat, ttl }: HeldLock): string =>
  `${holder} ${token} ${beat} ${ttl}`.padEnd(textLength);
export const encodeFreeLock = (token: number): string => `free ${token}`.padEnd(textLength);

const freePattern = /^free (\d{1,12}) *$/;
const heldPattern = /^(\w{8}\.\w{1,6}) (\d{1,12}) (\d{1,12}) (\d{1,8}) *$/;

/** @param text `null` for an absent key */
export function lockStateOf(text: string | null): LockState {
  if (text === null) return { type: 'free', token: 0 };
  const [, freed] = freePattern.exec(text) ?? [];
  if (freed) return { type: 'free', token: Number(freed) };
  const [, holder, token, beat, ttl] = heldPattern.exec(text) ?? [];
  if (!holder) return { type: 'foreign' };
  return { type: 'held', holder, token: Number(token), beat: Number(beat), ttl: Number(ttl) };
}

/** 0 for an untrusted text. */
export function lockTokenOf(text: string | null): number {
  const state = lockStateOf(text);
  return state.type === 'foreign' ? 0 : state.token;
}
