/** The binary form of statements. A vote takes about 120 bytes in it, and about 330 as JSON. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { hexCodec, strictRecordCodec } from '../encoding/binary-blocks.ts';
import type { Codec } from '../encoding/binary.ts';
import type { Signed, Statement } from './signed.ts';

/** The binary codec of a signed statement that carries no signature share. */
export function signedCodec<B extends Statement>(body: Codec<B>): Codec<Signed<B>> {
  return strictRecordCodec<Omit<Signed<B>, 'share'>>({
    body,
    signer: hexCodec(16) as Codec<MemberId>,
    signature: hexCodec(64),
  });
}
