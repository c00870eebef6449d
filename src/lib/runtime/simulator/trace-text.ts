/** Describes a run line by line: what each replica received and did. The same script always gives the same text. */
import type { ClientMessage, ClientReply } from '#protocols/shared/contract/service/client.ts';
import type { TracedCause, TracedEffect, TraceEvent } from '#runtime/host/trace/trace.ts';

type Effect = TracedEffect<unknown, unknown>;

/** Shortens ids: `r0` for replica 0, `c1.2` for the second client created in the run, which is in seat 1. */
export function shortenSimulatedIds(text: string): string {
  return text
    .replace(/c000([0-9a-f]{28})\/([0-9a-f]{8})/g, (_, seat: string, incarnation: string) => {
      return `c${parseInt(seat, 16)}.${parseInt(incarnation, 16)}`;
    })
    .replace(/0{24}([0-9a-f]{8})/g, (_, i: string) => `r${parseInt(i, 16)}`);
}

/** One event as one line: time, replica, input and outputs. */
export function formatTraceEvent(event: TraceEvent<unknown, unknown>): string {
  const done = event.effects.map(effectText).filter((text) => text !== '');
  const what = done.length > 0 ? ` → ${done.join('; ')}` : '';
  const line = shortenSimulatedIds(`${event.at} ${event.replica} ${causeText(event.cause)}${what}`);
  return line.replace(/\b([0-9a-f]{8})[0-9a-f]{56}\b/g, '$1…');
}

function causeText(cause: TracedCause<unknown>): string {
  switch (cause.type) {
    case 'start':
      return `starts with ${cause.records} records`;
    case 'receive':
      return `hears ${cause.from}: ${messageText(cause.message)}`;
    case 'timeout':
      return `timer ${cause.timer}`;
    case 'wake':
      return `wakes after ${cause.elapsedTicks}`;
    case 'request':
      return `is asked ${cause.requests.map(requestText).join(' ')}`;
    case 'operate':
      return `is told ${JSON.stringify(cause.operation)}`;
    case 'edit':
      return 'edits by hand';
    case 'answer':
      return `has its answer: ${cause.answer.type}`;
  }
}

function requestText(message: ClientMessage): string {
  return `${message.client}${numberText(message)}`;
}

/** `#3` for the third request of a client, `?3` for its third query. */
function numberText(message: ClientMessage | ClientReply): string {
  return 'query' in message ? `?${message.query}` : `#${message.seq}`;
}

function effectText(effect: Effect): string {
  switch (effect.type) {
    case 'persist':
      return `writes ${effect.records}`;
    case 'send':
      return `to ${effect.to.join(',')}: ${messageText(effect.message)}`;
    case 'apply':
      return `applies ${effect.index}`;
    case 'reply':
      return `answers ${effect.to}${numberText(effect.reply)}: ${effect.reply.type}`;
    case 'restore':
      return `restores up to ${effect.index}`;
    case 'note':
      return JSON.stringify(effect.note).replaceAll('"', '');
    case 'take':
      return `takes ${effect.command.key}`;
    case 'ask':
      return `asks for ${effect.job.type}`;
    case 'setTimer':
    case 'cancelTimer':
      return '';
  }
}

/** Longer fields, such as parts of a state, are cut. */
const fieldCharactersMax = 400;

function shortened(text: string): string {
  if (text.length <= fieldCharactersMax) return text;
  return `${text.slice(0, fieldCharactersMax)}… of ${text.length} characters`;
}

/** Leaves out signatures, which do not help a reader. */
const unsigned = (field: string, value: unknown) => (field === 'signature' ? undefined : value);

/** The message's fields. Lists are shown by their length. */
function messageText(message: unknown): string {
  const { type, ...fields } = message as Record<string, unknown>;
  const texts = Object.entries(fields).map(([field, value]) => {
    if (Array.isArray(value)) return `${field} ${value.length}`;
    return `${field} ${shortened(JSON.stringify(value, unsigned)).replaceAll('"', '')}`;
  });
  return `${String(type)} (${texts.join(', ')})`;
}
