/**
 * The job with which a lie has requests signed. No honest core asks for it. It is a job, so that a recording has the
 * signatures, and a replay needs no key.
 */
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/service/client.ts';

/** A request whose client is not named yet: its id derives from the key. */
export interface RequestDraft extends Omit<ClientRequest, 'client'> {
  /** `own`: the key of the liar's seat. A number from 0 names a made-up key, the same for all liars. */
  readonly key: 'own' | number;
  /** The client's session: 8 lowercase hex digits. */
  readonly nonce: string;
}

export interface SignRequests {
  readonly type: 'signRequests';
  /** The id of the lie that asks. The answer repeats it. */
  readonly lie: string;
  readonly drafts: readonly RequestDraft[];
}

export interface RequestsSigned {
  readonly type: 'requestsSigned';
  readonly lie: string;
  /** In the order of the drafts. */
  readonly requests: readonly SignedRequest[];
}
