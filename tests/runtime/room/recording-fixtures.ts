/** The recordings of members in a page without a room. */
import { gzip } from '#runtime/platform/gzip.ts';
import { UnsavedWork } from '#runtime/platform/unsaved-work.ts';
import { RecordingExchange } from '#runtime/room/recording/recording-exchange.ts';
import { r } from '../../protocols/fixtures/ids.ts';

/** A page whose browser has no storage. */
export const pageWithoutStorage = (clock) => ({
  clock,
  gzip,
  tabStorage: { get: () => null, drop: () => undefined },
  unsavedWork: new UnsavedWork(),
  onTabEvent: () => undefined,
  indexedDB: () => {
    throw new DOMException('Denied', 'SecurityError');
  },
});

export const recordingExchangeOf = ({ clock, id = r(0), ...options }) =>
  new RecordingExchange({
    clock,
    platform: pageWithoutStorage(clock),
    seat: { id, isHeld: true },
    code: 'K7PQ2X',
    order: () => ({ recorded: true }),
    send: () => undefined,
    isLinked: () => true,
    ...options,
  });
