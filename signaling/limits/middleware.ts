/** Limits the size and the rate of each kind of message, before the hub acts on it. */
import type { ServerCounters } from '../hosting/metrics.ts';
import type { Middleware, Tab } from '../hub.ts';
import { findRoom, roomForTypedCode } from '../rules/directory.ts';
import { hallBroadcastId, relayHeaderBytes, signalingLimits } from '../rules/messages.ts';
import { isFacilitator, personIdAt, type SignalingRoom } from '../rules/room-state.ts';
import {
  createAddressBuckets,
  messageTokenCost,
  pruneAddressBuckets,
  refundAddressToken,
  signalingRates,
  takeAddressToken,
} from '../rules/token-bucket.ts';
import { workCostsInBytes } from './budgets.ts';
import type { ConnectedClient } from './connected-client.ts';
import { copyFrameIfShared } from './outbox.ts';

type ClientOf = (tab: Tab) => ConnectedClient;

/** Limits what a tab sends, and puts what it gets into its bounded send queue. */
export function limitTraffic(clientOf: ClientOf, counters: ServerCounters): Middleware {
  return (next, hub) => {
    const receiveFrame = (client: ConnectedClient, frame: Buffer): void => {
      const { tab, meter } = client;
      const room = hub.roomOf(tab);
      const from = room && personIdAt(room, tab.id);
      // The hub refuses these.
      if (!room || !from || frame.length <= relayHeaderBytes) return next.receive(tab, frame, true);
      const to = frame.toString('hex', 0, relayHeaderBytes);
      if (frame.length > frameBytesMax(room, from, to)) return hub.refuse(tab, 'bad-message');
      if (room.hall.has(from) && !meter.takeFrame()) return client.rejectTooFast();
      if (to !== hallBroadcastId) {
        if (room.hall.has(to) && isFacilitator(room, from)) meter.refundAnswer(frame.length);
        counters.messages.inc({ type: room.hall.has(from) ? 'from-hall' : 'relayed' });
      } else if (isFacilitator(room, from)) {
        if (!meter.chargeBroadcast(frame.length, room.hall.size)) return client.rejectTooFast();
        counters.messages.inc({ type: 'to-hall' });
      }
      next.receive(tab, frame, true);
    };
    return {
      receive(tab, data, isBinary) {
        const client = clientOf(tab);
        if (isBinary) receiveFrame(client, data);
        else if (client.meter.takeMessages(messageTokenCost(data.length)))
          next.receive(tab, data, false);
        else client.rejectTooFast();
      },
      forward(room, to, payload) {
        // All send queues share one copy.
        next.forward(room, to, Buffer.isBuffer(payload) ? copyFrameIfShared(payload) : payload);
      },
      send(tab, message) {
        if (Buffer.isBuffer(message)) return clientOf(tab).sendFrame(message);
        if (message.type !== 'welcome') return clientOf(tab).send(message);
        // The hub sends its first message before the tab has a send queue.
        counters.sentBytes.inc(Buffer.byteLength(JSON.stringify(message)));
        next.send(tab, message);
      },
    };
  };
}

function frameBytesMax(room: SignalingRoom, from: string, to: string): number {
  if (room.hall.has(from)) return signalingLimits.guestFrameBytesMax;
  // Treat any receiver that is not a member as a hall guest, because the guest may have just left the hall.
  const isForHall = isFacilitator(room, from) && !room.present.has(to);
  return isForHall ? signalingLimits.messageBytesMax : signalingLimits.relayBytesMax;
}

/**
 * Limits entry requests and policies, whose signatures cost CPU time. A whole audience may share one address, so the
 * per-address limit applies only to typed codes.
 */
export function limitEntries(clientOf: ClientOf): Middleware {
  const guesses = createAddressBuckets(signalingRates.guessesPerAddress);
  return (next, hub) => ({
    handle(tab, message) {
      const client = clientOf(tab);
      const isEntry = 'member' in message;
      const isPolicy =
        message.type === 'policy' && hub.roomOf(tab)?.membersByConnection.has(tab.id);
      if ((isEntry || isPolicy) && !client.takeEntry()) return client.rejectTooFast();
      if (isEntry) client.meter.charge(workCostsInBytes.signature);
      next.handle(tab, message);
    },
    verifyPolicy(tab, policy, room) {
      const { meter } = clientOf(tab);
      meter.charge(2 * workCostsInBytes.signature);
      if (!next.verifyPolicy(tab, policy, room)) return false;
      // Charge for the work of checking and notifying each hall guest.
      meter.charge((findRoom(hub.directory, room)?.hall.size ?? 0) * workCostsInBytes.text);
      return true;
    },
    enter(tab, entry) {
      if (entry.founder) return next.enter(tab, entry);
      const { address } = clientOf(tab);
      const now = hub.platform.now();
      // Beyond the limit even a correct code is refused, or the answer would confirm the guess.
      if (!takeAddressToken(guesses, address, now)) return hub.refuse(tab, 'too-many-codes');
      const room = roomForTypedCode(hub.directory, entry.code);
      // No refund for a rebuilt room: an attacker could rebuild one under any code, and then probe that code for free.
      if (typeof room !== 'string' && !room.rebuilt) refundAddressToken(guesses, address, now);
      next.enter(tab, entry);
    },
    heartbeat() {
      next.heartbeat();
      pruneAddressBuckets(guesses, hub.platform.now());
    },
  });
}
