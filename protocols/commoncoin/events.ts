/** What a replica tells the screens. */
import { eventTable, type NoteOf } from '../contract/events.ts';
import { instanceEvents } from '../instances/events.ts';
import { agreementEvents } from '../kit/agreement/events.ts';
import { reasons } from './reasons.ts';
import { instances } from './setting.ts';

const events = { ...instanceEvents(instances, 'round'), ...agreementEvents(instances.values) };

export const coinEvents = eventTable(events, reasons);
export type CoinNote = NoteOf<typeof events>;
