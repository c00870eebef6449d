/**
 * T1: only a facilitator ends an epoch. A `stop` is a command like any other, and the service executes nothing after
 * it. So a replica does not let the `stop` of any other member in.
 */
import { isQuery, type ClientMessage } from '#protocols/shared/contract/client.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';

/**
 * The facilitators, or anybody once they have ordered the end. The `stop` of a deputy who was withdrawn since may be in
 * a proposal, and replicas that refused every message with it could commit nothing more.
 */
export type AllowedStopSenders = readonly MemberId[] | 'anybody';

export const isUnauthorizedStop = (request: ClientMessage, stoppers: AllowedStopSenders): boolean =>
  !isQuery(request) &&
  request.command.op === 'stop' &&
  stoppers !== 'anybody' &&
  !stoppers.includes(ownerOf(request.client));

/** Whether a replica's message passes on such a request, with its client's signature. */
export const hasUnauthorizedStop = (message: unknown, stoppers: AllowedStopSenders): boolean =>
  signatureClaimsIn(message).requests.some((request) => isUnauthorizedStop(request, stoppers));
