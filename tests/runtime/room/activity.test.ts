/** What a room does with the list of activities that it is given. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Section } from '#runtime/mesh/transport.ts';
import type { Activity } from '#runtime/room/activity.ts';
import { senders } from '#runtime/room/guard/rule.ts';
import { sectionOf, typed } from '#runtime/room/guard/sections.ts';
import { MessageTable } from '#runtime/room/guard/table.ts';
import { roomConfigMessageSchemaOf } from '#runtime/room/messages.ts';
import { RoomRouter, type Routes } from '#runtime/room/router.ts';
import { present } from '../../setup/present.ts';
import { newKeys } from '../mesh/members.ts';
import { firstOrder } from './first-order.ts';

const rule = { from: senders.all, kB: 0.1, rate: [1, 1], travels: 'to all' } as const;
const rowOf = <Type extends string>(type: Type) => ({
  schema: v.strictObject({ type: v.literal(type), face: v.picklist([1, 2, 3]) }),
  rule,
});
const dice: Activity<{ sides: number }, { type: 'roll'; face: number }> = {
  name: 'dice',
  scope: 'room',
  config: v.strictObject({ sides: v.picklist([3, 6]) }),
  messages: [rowOf('roll')],
};
const ben = newKeys().id;

test('[T3] a room config passes only with known activities, each with a valid config', async () => {
  const signed = await firstOrder('ABCDEF', {}, newKeys());
  const passes = (activities: unknown, known: readonly Activity[]): boolean =>
    v.is(roomConfigMessageSchemaOf(known), {
      type: 'roomConfig',
      signed: { ...signed, roomConfig: { ...signed.roomConfig, activities } },
    });
  expect([passes({}, [dice]), passes({ dice: { sides: 6 } }, [dice])]).toEqual([true, true]);
  expect(passes({ dice: { sides: 7 } }, [dice])).toBe(false);
  expect(passes({ dice: { sides: 6 } }, [])).toBe(false);
});

test('[T3] a message of an unknown activity has no row', () => {
  const section = sectionOf({ type: 'roll', face: 1 });
  expect(typed(section, new MessageTable([dice]))).toMatchObject({ type: 'roll', rule });
  expect(typed(section, new MessageTable([]))).toBeNull();
});

test.each(['roll', 'roomConfig', 'steps'])(
  'no activity can take the type %s from another',
  (type) => {
    const thief = { ...dice, name: 'thief', messages: [rowOf(type)] };
    expect(() => new MessageTable([dice, thief])).toThrow(`two messages have the type ${type}`);
  },
);

describe('the router', () => {
  function routerWith(routes: Partial<Routes>) {
    const table = new MessageTable([dice]);
    const sent: Section[] = [];
    const router = new RoomRouter({
      messenger: {
        say: (_to, all) => void sent.push(...all),
        broadcast: (one) => void sent.push(one),
      },
      table,
      routes: routes as Routes,
      activities: [dice],
    });
    /** The last message comes back, from Ben. */
    const echo = () => router.dispatch(ben, present(typed(present(sent.at(-1)), table)));
    return { router, echo };
  }

  test('gives an activity its valid messages, for as long as it listens', async () => {
    const { router, echo } = routerWith({});
    const channel = router.channel(dice);
    const heard: [MemberId, number][] = [];
    const stop = channel.listen((from, { face }) => heard.push([from, face]));
    channel.send(ben, { type: 'roll', face: 2 });
    expect(await echo()).toBeNull();
    channel.broadcast({ type: 'roll', face: 9 });
    expect(await echo()).toBe('misfit');
    stop();
    channel.broadcast({ type: 'roll', face: 3 });
    expect(await echo()).toBeNull();
    expect(heard).toEqual([[ben, 2]]);
  });

  test('refuses a message whose handler names a problem', async () => {
    const { router, echo } = routerWith({ stepped: () => 'wrong', shareKeyWanted: () => null });
    router.broadcast({ type: 'stepped' });
    expect(await echo()).toBe('invalid');
    router.broadcast({ type: 'shareKeyWanted' });
    expect(await echo()).toBeNull();
  });
});
