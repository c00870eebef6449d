/** The events that a replica of the common-coin agreement reports to the screens. */
import { eventTable, type NoteOf } from '#protocols/shared/contract/display/events.ts';
import { instanceEvents } from '#protocols/shared/instances/events.ts';
import { agreementEvents } from '#protocols/shared/kit/agreement/events.ts';
import { reasons } from './reasons.ts';
import { instances } from './setting.ts';

const events = { ...instanceEvents(instances, 'round'), ...agreementEvents(instances.values) };

export const coinEvents = eventTable(events, reasons);
export type CoinNote = NoteOf<typeof events>;
