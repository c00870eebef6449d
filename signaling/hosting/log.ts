/**
 * The server's log, as text or as JSON lines. Attackers can trigger entries and choose part of their text, so entries
 * are sanitized, truncated and rate-limited.
 */
import type { Middleware, Tab } from '../hub.ts';
import { createTokenBucket, spendTokens, type TokenBucket } from '../rules/token-bucket.ts';

type Fields = Readonly<Record<string, string | number | boolean>>;

/** Log entries never contain a room's code, a name, a key or a token. Untrusted text belongs in `fields`. */
export interface ServerLog {
  /** Logs an event of normal operation. Only the JSON log records these events. */
  info(event: string, fields?: Fields): void;
  /** Logs a warning for the operator. `message` is a complete sentence. */
  warn(message: string, fields?: Fields): void;
  /** Logs an internal error with its stack trace. */
  error(message: string, error: unknown): void;
}

/** The log's output function. It writes one entry, without sanitizing or rate-limiting it. */
export type LogWriter = (level: keyof ServerLog, message: string, fields: Fields) => void;

export const logLimits = {
  /** The rate limit for each distinct message. The next entry that is written reports how many were skipped. */
  repeats: { burst: 10, perSecond: 0.1 },
  /** Distinct messages that are tracked. Some include an error's text, so their number needs a bound. */
  messagesMax: 256,
  fieldCharactersMax: 200,
  stackCharactersMax: 2_000,
} as const;

/** Characters that could manipulate a terminal: controls, bidi formatting, line breaks and lone surrogates. */
const unprintable = /[\p{C}\p{Zl}\p{Zp}]/gu;

const printable = (text: string, charactersMax: number): string =>
  text.slice(0, charactersMax).replace(unprintable, '?');

/** @param now monotonic, in ms */
export function createServerLog(write: LogWriter, now = () => performance.now()): ServerLog {
  const repeats = new Map<string, { readonly bucket: TokenBucket; skipped: number }>();
  const writeLimited = (
    level: keyof ServerLog,
    message: string,
    fields: Fields,
    charactersMax: number,
  ): void => {
    if (repeats.size > logLimits.messagesMax) repeats.clear();
    const limiter = repeats.get(message) ?? {
      bucket: createTokenBucket(logLimits.repeats, now()),
      skipped: 0,
    };
    repeats.set(message, limiter);
    if (!spendTokens(limiter.bucket, logLimits.repeats, now())) return void limiter.skipped++;
    const clean: Record<string, string | number | boolean> = {};
    for (const [name, value] of Object.entries(fields)) {
      clean[name] = typeof value === 'string' ? printable(value, charactersMax) : value;
    }
    if (limiter.skipped > 0) clean['skipped'] = limiter.skipped;
    limiter.skipped = 0;
    write(level, printable(message, logLimits.fieldCharactersMax), clean);
  };
  return {
    info: (event, fields = {}) => writeLimited('info', event, fields, logLimits.fieldCharactersMax),
    warn: (message, fields = {}) =>
      writeLimited('warn', message, fields, logLimits.fieldCharactersMax),
    error(message, error) {
      const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
      writeLimited(
        'error',
        message,
        { error: text.replace(/\n */g, ' ') },
        logLimits.stackCharactersMax,
      );
    },
  };
}

export const textLog: ServerLog = createServerLog((level, message, fields) => {
  const details = Object.entries(fields).map(([name, value]) => ` ${name}=${value}`);
  if (level !== 'info') console.error('%s', message + details.join(''));
});

/** Creates a log that writes JSON lines to stdout. Only this function loads pino. */
export async function openJsonLog(): Promise<ServerLog> {
  const { pino, stdTimeFunctions } = await import('pino');
  const logger = pino({ name: 'synod', timestamp: stdTimeFunctions.isoTime });
  return createServerLog((level, message, fields) => logger[level](fields, message));
}

/** If a tab triggers an internal error, this logs it, and closes only that tab's connection. */
export function logInternalErrors(log: ServerLog): Middleware {
  return (next, hub) => {
    const closeOnError = (tab: Tab | undefined, act: () => void): void => {
      try {
        act();
      } catch (error) {
        log.error('Closed a connection after an internal error:', error);
        if (tab) hub.steps.close(tab, 'our-mistake');
      }
    };
    return {
      receive: (tab, data, isBinary) => closeOnError(tab, () => next.receive(tab, data, isBinary)),
      dispatch: (event) => closeOnError(hub.tabs.get(event.connection), () => next.dispatch(event)),
    };
  };
}
