/** The store keys of the lock and the sessions, and the encoding of their values. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { commandBytesOf } from '#protocols/shared/contract/service/command-size.ts';

export const printerLockKey = 'printer';
export const sessionKeyPrefix = 'here/';

/** A short id for a member in keys and values. Names are unsuitable: they change, and a facilitator can hide them. */
const memberTagOf = (member: MemberId): string => member.slice(-8);
export const sessionKey = (member: MemberId): string => sessionKeyPrefix + memberTagOf(member);

/** A holder id for one run of a program: the member's tag and a random number. `random` is in [0, 1). */
export const lockHolderIdOf = (member: MemberId, random: number): string =>
  `${memberTagOf(member)}.${Math.floor(random * 36 ** 6).toString(36)}`;

export const isLockHolderOf = (member: MemberId, holder: string): boolean =>
  holder.startsWith(`${memberTagOf(member)}.`);

/** A held lock, stored as `holder token beat ttl`. `token` counts acquisitions; `beat` counts this one's renewals. */
export interface HeldLock {
  readonly holder: string;
  readonly token: number;
  readonly beat: number;
  /** How long waiters must see this value unchanged before they take over (LK15). Whole ms, at most {@link ttlMsMax}. */
  readonly ttl: Ticks;
}

export type LockState =
  | ({ readonly type: 'held' } & HeldLock)
  /** A free lock, stored as `free <token>`. An absent key is free, with token 0. */
  | { readonly type: 'free'; readonly token: number }
  /** A user has overwritten the key with other text. It counts as held, and is taken over after the time to live. */
  | { readonly type: 'foreign' };

/** The highest token; the next one wraps around to 1. Only a hand-written value can get this high. */
export const lockTokenMax = 999_999_999_999;

/** The largest time to live that can be encoded. It exceeds the real one under every protocol and pace. */
export const ttlMsMax = 99_999_999;

/** Lock values are padded to this length, so that only a key's first write needs free space in the store (LK17). */
const textLength = 50;

export const encodeHeldLock = ({ holder, token, beat, ttl }: HeldLock): string =>
  `${holder} ${token} ${beat} ${ttl}`.padEnd(textLength);
export const encodeFreeLock = (token: number): string => `free ${token}`.padEnd(textLength);

/** Replaces a guest's long text. It is foreign too, so it counts as held (LK19). */
export const shortForeignText = 'overwritten'.padEnd(textLength);

/** Whether a room would refuse a `cas` from `text` to one of the lock's own texts. */
export const isTooLongForCas = (key: string, text: string | null): boolean =>
  commandBytesOf({ op: 'cas', key, expected: text, value: shortForeignText }) >
  limits.roomCommandBytesMax;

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

/** The token in a lock's stored text; 0 if the text is malformed. */
export function lockTokenOf(text: string | null): number {
  const state = lockStateOf(text);
  return state.type === 'foreign' ? 0 : state.token;
}
