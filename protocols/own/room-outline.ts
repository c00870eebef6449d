/** The outline of `own` in a room: each summary also has the rule that its replica has broken. Everybody loads it. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/client.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import { placesSchema } from '#protocols/shared/contract/summary.ts';
import type { OwnMessage } from './messages.ts';
import { ownOutline, type OwnNote } from './protocol.ts';
import type { OwnState } from './state.ts';

/** It has no field for a culprit, so a false one can accuse only its sender. `audit.ts` explains the rules. */
const breachSchema = v.strictObject({
  rule: v.picklist([
    'two votes',
    'outdated candidate',
    'old term',
    'no votes',
    'mismatch',
    'not stored',
    'no majority',
    'earlier term',
    'unconfirmed',
  ]),
  /** The term of the message or of the commit. */
  term: integerSchema,
  /** Of the entry; 0 if the rule is about none. */
  index: integerSchema,
  /** The candidates that got the votes, by their places in the roster. */
  candidates: placesSchema,
});
export type Breach = v.InferOutput<typeof breachSchema>;

export interface AuditedState extends OwnState {
  /** The first in this life. */
  breach: Breach | null;
}

export const ownInRoom: ProtocolOutline<OwnMessage, AuditedState, OwnNote> = {
  ...ownOutline,
  detail: breachSchema,
  summarize: (state) => ({
    ...ownOutline.summarize(state),
    ...(state.breach && { detail: state.breach }),
  }),
};
