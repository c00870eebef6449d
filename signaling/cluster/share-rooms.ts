/** Lets the hubs of several processes serve the same rooms. */
import { Counter, type Registry } from 'prom-client';
import { gaugesOf } from '../hosting/metrics.ts';
import type { Hub, Middleware } from '../hub.ts';
import { findRoom } from '../rules/directory.ts';
import { hallBroadcastId, relayHeaderBytes } from '../rules/messages.ts';
import { errorOutput } from '../rules/room.ts';
import { receiversOf, roomPresenceOf } from '../rules/room-state.ts';
import {
  decodeBusEnvelope,
  encodeBusEnvelope,
  serverProcessOf,
  type BusEnvelope,
} from './bus-messages.ts';
import type { RoomBus } from './bus.ts';
import { RoomReplication } from './replication.ts';

/** Starts `bus`, and adds its metrics to `registry`. The hub's `name` must be `bus.process`. */
export function shareRooms(bus: RoomBus, registry: Registry): Middleware {
  const gauge = gaugesOf(registry);
  gauge('synod_bus_connected', 'Whether the bus is connected.', () => Number(bus.status.connected));
  gauge('synod_bus_others', 'Other processes with a recent heartbeat.', () => bus.status.others);
  const malformed = new Counter({
    name: 'synod_bus_malformed_total',
    help: 'Malformed messages on the bus.',
    registers: [registry],
  });
  return (next, hub) => {
    const replication = new RoomReplication(hub, next, bus, () => malformed.inc());
    bus.start({
      received(bytes) {
        const envelope = decodeBusEnvelope(bytes);
        const room = envelope && findRoom(hub.directory, envelope);
        if (room) next.forward(room, envelope.to, envelope.payload);
      },
      lost: (process) => replication.onProcessLost(process),
      found: () => replication.onPartitionHealed(),
    });
    return {
      enter: (tab, entry) => replication.enter(tab, entry),
      dispatch: (event) => replication.publish(event),
      forget: (room) => replication.forget(room),
      // A payload travels once to each process that has some of its receivers.
      forward(room, to, payload) {
        const envelope = { code: room.code, founder: room.founder, to, payload };
        const processes = new Set(
          receiversOf(room, to).map(({ connection }) => serverProcessOf(connection)),
        );
        if (processes.delete(bus.process)) next.forward(room, to, payload);
        for (const process of processes) {
          bus.sendTo(process, encodeBusEnvelope(envelope), (isReached) => {
            if (!isReached && to !== hallBroadcastId) answerNotThere(hub, envelope);
          });
        }
      },
    };
  };
}

function answerNotThere(hub: Hub, { to, payload, ...identity }: BusEnvelope): void {
  const from = Buffer.isBuffer(payload)
    ? payload.toString('hex', 0, relayHeaderBytes)
    : payload.from;
  const room = findRoom(hub.directory, identity);
  const sender = room && roomPresenceOf(room, from);
  if (sender) hub.deliver(errorOutput(sender.connection, 'not-there', { about: to }));
}
