/** Parses the JSON messages that tabs send, and bounds the CPU time per byte. */
import * as v from 'valibot';
import { messageToServerSchema, type MessageToServer } from './messages.ts';

/** Keys that the schema's check for unknown keys overlooks, since every object inherits them. */
const prototypeKeys = ['__proto__', 'constructor', 'prototype'];
/** The nesting depth to search for prototype keys. The message schema rejects anything deeper anyway. */
const nestingMax = 4;

function hasPrototypeKey(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null || depth > nestingMax) return false;
  if (prototypeKeys.some((key) => Object.hasOwn(value, key))) return true;
  return Object.values(value).some((inner) => hasPrototypeKey(inner, depth + 1));
}

/** The most JSON values in one message. The longest policy has about 600, and a batch of 128 guests about 640. */
const valuesMax = 1_024;

/**
 * Parses JSON with at most `valuesMax` values; `undefined` for any other text. Budgets count bytes, and 64 KiB of tiny
 * values take hundreds of times as long to parse and check as one string of that size.
 */
export function parseSmallJson(text: string): unknown {
  let values = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '\\') at++;
    else if (character === '"') isInString = !isInString;
    else if (!isInString && (character === ',' || character === '[' || character === '{')) values++;
    if (values > valuesMax) return undefined;
  }
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The message in `text`, or `null` if it is malformed. Never throws; `text` is bounded by the socket. */
export function parseMessageToServer(text: string): MessageToServer | null {
  const value = parseSmallJson(text);
  if (hasPrototypeKey(value)) return null;
  const result = v.safeParse(messageToServerSchema, value, { abortEarly: true });
  return result.success ? result.output : null;
}
