import { expect, test } from 'vitest';
import type { SignedCharter } from '#lib/room/charter.ts';
import { CharterKeeper, type Adopted, type KeeperOptions } from '#lib/room/charter-keeper.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newKeys } from '../mesh/members.ts';

test('an order is not lost if the next one arrives while the disk still writes it', async () => {
  const [ana, ben] = [newKeys(), newKeys()];
  const keeperOf = (keys: typeof ana, put: () => unknown, adopted: (news: Adopted) => void) =>
    new CharterKeeper({
      seat: { id: keys.id, signer: keys, put } as unknown as KeeperOptions['seat'],
      ...{
        code: 'ABCDEF',
        founder: ana.id,
        clock: new ManualClock(),
        adopted,
        heard: () => undefined,
      },
      attendance: {
        here: () => [],
        wasHere: () => false,
      } as unknown as KeeperOptions['attendance'],
    });
  const facilitator = keeperOf(
    ana,
    () => undefined,
    () => undefined,
  );
  const order = async (change: object): Promise<unknown> => {
    await facilitator.order(() => change);
    return guest.offer(facilitator.newest as SignedCharter);
  };
  let writes = 0;
  const told: Adopted[] = [];
  const guest = keeperOf(
    ben,
    () => ++writes === 2 && order({ locked: true }),
    (news) => told.push(news),
  );
  await order({});
  await order({ heals: 1 });
  expect(told.at(-1)).toMatchObject({ before: { heals: 0 }, charter: { heals: 1, locked: true } });
});
