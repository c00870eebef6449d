/**
 * The job with which a Sybil attack asks its host to sign requests. No honest core uses it. A recording contains the
 * results of jobs, so a replay needs no key.
 */
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/service/client.ts';

/** A request whose client is not named yet: its id derives from the key. */
export interface RequestDraft extends Omit<ClientRequest, 'client'> {
  /**
   * `own`: the key of the Byzantine replica's seat. A number from 0 names a Sybil identity, the same for all Byzantine
   * replicas.
   */
  readonly key: 'own' | number;
  /** The client's session: 8 lowercase hex digits. */
  readonly nonce: string;
}

export interface SignRequestsJob {
  readonly type: 'signRequests';
  /** The id of the lie that asks. The answer repeats it. */
  readonly lie: string;
  readonly drafts: readonly RequestDraft[];
}

export interface SignRequestsResult {
  readonly type: 'requestsSigned';
  readonly lie: string;
  /** The signed requests, in the order of the drafts. */
  readonly requests: readonly SignedRequest[];
}
