/** The words around a whole message: its meaning, its commands, and what its digests stand for. */
import * as v from 'valibot';
import type { BatchSummary, MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { commandSchema, writerSchema } from '#protocols/shared/contract/service/client.ts';
import { shortenCommand } from '#protocols/shared/contract/service/command-text.ts';
import { type Command, mapCommandTexts } from '#protocols/shared/contract/service/commands.ts';
import { capitalized } from '#ui/base/kit/text/names.ts';
import type { LieVersion } from '#ui/cluster/lies/told/lie-versions.ts';
import { batchText, noCommandLabel, putValueOf } from '#ui/cluster/model/batch-text.ts';
import { colouredValueIn } from '#ui/cluster/model/value-labels.ts';

/** A copy of `data` with its untrusted text as the room's moderation shows it. */
export type Moderate = <T>(schema: v.GenericSchema<unknown, T>, data: T) => T;

/** What a screen knows about a digest: its moderated commands, or else a message that names it. */
export interface DigestMeaning {
  /** The digest, or its first digits. */
  readonly digest: string;
  readonly batch: BatchSummary | null;
  readonly kind?: string;
  readonly from?: MemberId;
}

/** All that is needed to show the fields of one message. */
export interface MessageReader {
  readonly nameOf: (id: MemberId) => string;
  readonly moderate: Moderate;
  readonly digests: readonly DigestMeaning[];
}

/** A command may have thousands of characters. */
const commandTextCharactersMax = 200;

const writtenSchema = v.strictObject({ writer: v.nullable(writerSchema), command: commandSchema });

/** `command` after moderation, which sees all of its text. Only then is it cut off. */
export function moderatedCommand(
  written: { readonly writer: MemberId | null; readonly command: Command },
  moderate: Moderate,
): Command {
  const { writer, command } = written;
  return mapCommandTexts(moderate(writtenSchema, { writer, command }).command, (text) =>
    shorten(text, commandTextCharactersMax),
  );
}

/** The shortest name of a moderated batch, for a coloured label: `soup` for `put lunch = soup`. */
export function batchLabelOf(batch: BatchSummary): Omit<LieVersion, 'to'> {
  const short = batch.command ? { ...batch, command: shortenCommand(batch.command) } : batch;
  const text = putValueOf(short) ?? batchText(short);
  if (text === '') return { text: noCommandLabel, isVerbatim: false };
  return { text, isVerbatim: true, value: colouredValueIn(batch) ?? text };
}

/** Says where a digest without known commands comes from: `as in Dan’s PREPARE`. Empty if that is unknown too. */
export function digestOriginText(
  { kind, from }: DigestMeaning,
  nameOf: MessageReader['nameOf'],
): string {
  if (!kind || !from) return '';
  const name = nameOf(from);
  return `as in ${name === 'you' ? 'your' : `${name}’s`} ${kind}`;
}

/** What a message is good for, as a sentence; empty if the protocol's terms do not say. */
export function meaningOf(message: MessageSummary, terms: Terms): string {
  const action = terms.describeMessage?.(message);
  const meaning =
    terms.letters.find(({ messageType }) => messageType === message.name)?.meaning ??
    (action && `its sender ${action}`);
  return meaning ? `${capitalized(meaning)}.` : '';
}
