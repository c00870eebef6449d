/** `npm run lab -- bench watching`: the real processor time that simulated phones take in a group of five that writes by itself. */
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { formOneGroup } from '../../room-simulation/one-group.ts';
import { seedsIn } from '../../room-simulation/seeds.ts';
import { SimulatedRoom } from '../../room-simulation/simulated-room.ts';
import type { BenchOptions, ResultRow } from '../core/measure.ts';

const phones = 5;
const warmUpMs = 30_000;
const seconds = 120;

function measureWritingGroup(protocol: ProtocolName, seed: number): Promise<ResultRow> {
  return SimulatedRoom.play(seed, async (room) => {
    await room.open({
      people: Array.from({ length: 1 + phones }, () => ({})),
      bots: 0,
      keepWriting: true,
    });
    room.founder.screen?.seatChoice.choose(false);
    void room.facilitatorActions.setHall(true);
    await room.pass(5_000);
    const group = await formOneGroup(room, protocol);
    room.founder.screen?.show(false);
    await room.pass(warmUpMs);
    let batches = 0;
    for (const { screen } of group)
      screen?.session.listen(({ type }) => type === 'steps' && batches++);
    const before = process.cpuUsage();
    for (let second = 0; second < seconds; second++) {
      // Automatic writes rest in a room where nobody presses anything.
      group[0]?.screen?.session.writer.idle.note();
      await room.pass(1_000);
    }
    const { user, system } = process.cpuUsage(before);
    const each = (total: number): string => (total / phones / seconds).toFixed(2);
    return {
      protocol,
      seed,
      'processor, ms/s': each((user + system) / 1_000),
      'batches/s': each(batches),
    };
  });
}

export async function* measureWritingGroups(options: BenchOptions): AsyncGenerator<ResultRow> {
  for (const protocol of options.protocol ?? (['raft', 'pbft'] as const)) {
    // A protocol that decides single values has no writes.
    if (protocolNamed(protocol).instances) continue;
    for (const seed of seedsIn(options.seeds ?? [1, 1])) {
      options.progress(`${protocol}, seed ${seed}`);
      yield await measureWritingGroup(protocol, seed);
    }
  }
}
