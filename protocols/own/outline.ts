/** The description of the protocol `own`, without the code that runs files. Keep it small: every page loads it. */
import { clientRequestSchema } from '#protocols/shared/contract/service/client.ts';
import {
  epochEnded,
  event,
  eventTable,
  type NoteOf,
  number,
} from '#protocols/shared/contract/display/events.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { crashTerms } from '#protocols/shared/contract/display/terms.ts';
import { type OwnMessage, ownMessageSchema } from './messages.ts';
import type { OwnState } from './state.ts';
import { summarize, summarizeMessage } from './summary.ts';

/** No event carries text from the student's file, because events are shown on the projector. */
const events = {
  stands: event('election', { term: number }, '{who} stands for term {term}'),
  leads: event('election', { term: number }, '{who} leads term {term}'),
  epochEnded,
};
export type OwnNote = NoteOf<typeof events>;

export const ownOutline: ProtocolOutline<OwnMessage, OwnState, OwnNote> = {
  name: 'own',
  folder: 'own',
  title: 'Your own Raft',
  tagline: 'Each replica runs its own file',
  whenToChoose: 'For people who have written Raft. It does what they wrote.',
  terms: { ...crashTerms, heartbeatMessage: 'Append' },
  version: 2,
  message: ownMessageSchema,
  clientMessage: clientRequestSchema,
  events: eventTable(events),
  signed: false,
  accountability: null,
  // A student's file counts votes only when a message arrives, so a single replica could never become leader.
  votersMin: 3,
  votersMax: limits.votersMax,
  quorum: majority,
  switches: [],
  repliesNeeded: () => 1,
  readModes: () => [],
  operations: [],
  summarize,
  summarizeMessage,
};
