/**
 * The server's log: sentences for people, or JSON lines for machines. Strangers can cause entries, and choose some of
 * their text. So no entry has a control character, each is short, and the same sentence is not repeated without end.
 */
import { createTokenBucket, spendTokens, type TokenBucket } from '../rules/token-bucket.ts';

type Fields = Readonly<Record<string, string | number | boolean>>;

/** Log entries never contain a room's code, a name, a key or a token. Untrusted text belongs into `fields`. */
export interface ServerLog {
  /** Normal operation. Only the JSON log has it. */
  info(event: string, fields?: Fields): void;
  /** A sentence for the operator. */
  warn(sentence: string, fields?: Fields): void;
  /** An internal error. */
  error(sentence: string, error: unknown): void;
}

/** Writes an entry as it is. */
export type LogWriter = (level: keyof ServerLog, sentence: string, fields: Fields) => void;

export const logLimits = {
  /** Entries with the same sentence. The next one that is written says how many were skipped. */
  repeats: { burst: 10, perSecond: 0.1 },
  /** Sentences whose repeats are counted. They are our own, but some name a cause. */
  sentencesMax: 256,
  fieldCharactersMax: 200,
  stackCharactersMax: 2_000,
} as const;

/** Control characters, format characters (bidi), line breaks and broken pairs: a terminal obeys them. */
const unprintable = /[\p{C}\p{Zl}\p{Zp}]/gu;

const printable = (text: string, charactersMax: number): string =>
  text.slice(0, charactersMax).replace(unprintable, '?');

/** @param now monotonic, in ms */
export function createServerLog(write: LogWriter, now = () => performance.now()): ServerLog {
  const repeats = new Map<string, { readonly bucket: TokenBucket; skipped: number }>();
  const put = (
    level: keyof ServerLog,
    sentence: string,
    fields: Fields,
    charactersMax: number,
  ): void => {
    if (repeats.size > logLimits.sentencesMax) repeats.clear();
    const own = repeats.get(sentence) ?? {
      bucket: createTokenBucket(logLimits.repeats, now()),
      skipped: 0,
    };
    repeats.set(sentence, own);
    if (!spendTokens(own.bucket, logLimits.repeats, now())) return void own.skipped++;
    const clean: Record<string, string | number | boolean> = {};
    for (const [name, value] of Object.entries(fields)) {
      clean[name] = typeof value === 'string' ? printable(value, charactersMax) : value;
    }
    if (own.skipped > 0) clean['skipped'] = own.skipped;
    own.skipped = 0;
    write(level, printable(sentence, logLimits.fieldCharactersMax), clean);
  };
  return {
    info: (event, fields = {}) => put('info', event, fields, logLimits.fieldCharactersMax),
    warn: (sentence, fields = {}) => put('warn', sentence, fields, logLimits.fieldCharactersMax),
    error(sentence, error) {
      const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
      put('error', sentence, { error: text.replace(/\n */g, ' ') }, logLimits.stackCharactersMax);
    },
  };
}

export const textLog: ServerLog = createServerLog((level, sentence, fields) => {
  const details = Object.entries(fields).map(([name, value]) => ` ${name}=${value}`);
  if (level !== 'info') console.error('%s', sentence + details.join(''));
});

/** One JSON object a line on stdout, by pino, which is loaded only here. */
export async function openJsonLog(): Promise<ServerLog> {
  const { pino, stdTimeFunctions } = await import('pino');
  const logger = pino({ name: 'synod', timestamp: stdTimeFunctions.isoTime });
  return createServerLog((level, sentence, fields) => logger[level](fields, sentence));
}
