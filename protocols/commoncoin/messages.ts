/** The messages of the agreement, and the request to retransmit lost ones. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import {
  agreementMessageSchemas,
  type AgreementMessage,
} from '#protocols/shared/kit/agreement/messages.ts';

/** Asks the receiver to resend all its statements from this instance on. It is no vote, so it is unsigned (CC12). */
interface ResendRequest {
  readonly type: 'AGAIN';
  readonly instance: number;
}

export type CoinMessage = AgreementMessage | ResendRequest;

export const messageSchema: v.GenericSchema<unknown, CoinMessage> = v.variant('type', [
  ...agreementMessageSchemas,
  v.strictObject({ type: v.literal('AGAIN'), instance: integerSchema }),
]);
