/** What a binary agreement tells the screens. */
import * as v from 'valibot';
import { event, number, oneOf, replicas, type Field, type NoteOf } from '../../contract/events.ts';
import type { Bit } from '../../contract/instances.ts';

const bit: Field<Bit> = { schema: v.picklist([0, 1]), say: String };
const bits: Field<readonly Bit[]> = {
  schema: v.pipe(v.array(bit.schema), v.maxLength(2)),
  say: (values) => (values.length === 1 ? `only ${values[0]}` : 'both values'),
};
const inRound = { instance: number, round: number };

export const agreementEvents = {
  shareReleased: event(
    'plain',
    { ...inRound, values: bits },
    '{who} is left with {values} in round {round}, and releases its share of the coin',
    { rule: 'CC7' },
  ),
  coinOpened: event(
    'election',
    { ...inRound, coin: bit },
    'The coin of round {round} is open: it shows {coin}',
    { rule: 'CC10', once: ['instance', 'round'] },
  ),
  sharesRefused: event(
    'warning',
    { ...inRound, of: replicas() },
    '{who} finds a false share of the coin of round {round}, from {of}',
    { rule: 'CC7' },
  ),
  agreed: event(
    'commit',
    {
      ...inRound,
      value: bit,
      reason: oneOf({
        coin: 'only this value was left in round {round}, and the coin shows it',
        told: 'f + 1 replicas have decided it, and one of them is honest',
      }),
    },
    '{who} decides {value}: {reason}',
    { rule: { coin: 'CC8', told: 'CC9' } },
  ),
};

export type AgreementNote = NoteOf<typeof agreementEvents>;
