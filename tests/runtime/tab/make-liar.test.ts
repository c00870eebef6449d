/** A lying replica: its messages, the report on its own screen, and its return to honesty. */
import { describe, expect, test } from 'vitest';
import { pbft } from '#protocols/pbft/protocol.ts';
import { notYetSigned } from '#protocols/shared/kit/signatures/signed.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { clientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { RequestPool } from '#protocols/shared/kit/requests/request-pool.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import { makeLiar } from '#runtime/tab/replica/make-liar.ts';
import { descriptionText, formatMessage } from '#runtime/tab/message-description.ts';
import { SwitchableReplica, type AnyReplica } from '#runtime/tab/replica/switchable-replica.ts';
import type { LieReport, LieReportMessage } from '#runtime/tab/worker-messages.ts';
import { reportedVersionsOf } from '#ui/cluster/lies/told/lie-versions.ts';
import { present } from '../../setup/present.ts';
import { batch, commit, prePrepare } from '../../protocols/pbft/statements.ts';
import { roster } from '../../protocols/fixtures/ids.ts';

const voters = roster(4);
const [self = voters[0], ...others] = voters;
// A core leaves the signing to its host.
const statement = { ...prePrepare(0, 1, batch(1)), signature: notYetSigned };
const proposal = { type: 'PRE-PREPARE', statement, batch: batch(1) };
const state = { view: 0, requests: new RequestPool() } as unknown as AnyReplica['state'];
const honest: AnyReplica = {
  state,
  step: () => [{ type: 'send', to: others, message: proposal }],
};
const behaviour = (what: string, more: Partial<Behaviour> = {}): Behaviour => ({
  what,
  to: null,
  with: [],
  when: null,
  ...more,
});
const wake = { type: 'wake', elapsedTicks: 0 } as const;

async function turn(behaviours: readonly Behaviour[], step: AnyReplica['step'] = honest.step) {
  const lies: LieReport[] = [];
  const tools = {
    self: self as (typeof voters)[number],
    voters,
    timing: profiles.fast,
    createTwin: () => honest,
    readDisk: () => new Map(),
  };
  const tell = (lie: LieReport) => lies.push(lie);
  const order = { protocol: pbft, behaviours, tools, tell } as const;
  return { liar: await makeLiar({ state, step }, { ...order, sandbox: loadSandbox }), lies };
}

/** The messages with their descriptions as text. */
const withText = (messages: readonly LieReportMessage[] = []) =>
  messages.map((message) => ({ ...message, text: descriptionText(message.description) }));

const lieWithText = ({ what, instead, sent, heard, taken }: LieReport) => ({
  what,
  instead: withText(instead),
  sent: withText(sent),
  heard: withText(heard),
  taken: withText(taken),
});

const receivers = (effects: readonly Effect<unknown, unknown>[]) =>
  effects.flatMap((effect) => (effect.type === 'send' ? effect.to : []));

describe('a lying replica', () => {
  test('[G2] omits messages, and its screen shows the missing ones', async () => {
    const { liar, lies } = await turn([behaviour('G2', { to: [1] })]);
    expect(receivers(liar.step(wake))).toEqual(voters.slice(2));
    const [lie] = lies;
    expect(lie).toMatchObject({ what: 'G2', instead: [{ with: others, name: 'PRE-PREPARE' }] });
    expect(lie?.sent).toMatchObject([{ with: voters.slice(2) }]);
  });

  test('[PB1] sends two versions, and its screen shows the false and the honest one', async () => {
    const { liar, lies } = await turn([behaviour('PB1')]);
    liar.step(wake);
    const texts = new Set(lies.flatMap(({ sent }) => withText(sent).map(({ text }) => text)));
    expect(texts.size).toBe(2);
    expect(texts).toContain(withText(lies[0]?.instead)[0]?.text);
  });

  test('[PB1, G2] its screen says who got which command, and who was left out', async () => {
    const rowsOf = async (lie: ReturnType<typeof behaviour>) => {
      const { liar, lies } = await turn([lie]);
      liar.step(wake);
      const versions = reportedVersionsOf(present(lies[0]), present(voters[0]));
      const name = (id: MemberId) => `S${voters.indexOf(id) + 1}`;
      return versions.map(({ to, text }) => `${to.map(name).join(' and ')}: ${text}`);
    };
    expect(await rowsOf(behaviour('PB1', { to: [1] }))).toEqual([
      'S3 and S4: x = 1',
      'S2: no command',
    ]);
    expect(await rowsOf(behaviour('G2', { to: [1] }))).toEqual([
      'S3 and S4: x = 1',
      'S2: no PRE-PREPARE',
    ]);
  });

  test('[G6] can send a malformed message, and its screen shows this', async () => {
    const { liar, lies } = await turn([behaviour('G6')]);
    for (let turns = 0; turns < 5; turns++) liar.step(wake);
    const said = lies.flatMap(({ sent }) => sent.map(({ name }) => name));
    expect(said.length).toBeGreaterThanOrEqual(5);
    expect(said).toContain('malformed');
  });

  const requests = [1, 2].map((seq) => {
    const command = { op: 'put', key: `k${seq}`, value: 'x' } as const;
    return { client: clientId(others[seq] as MemberId, '00000000'), seq, ackedBelow: 1, command };
  });

  test('[G11] can ignore clients, and its screen shows which', async () => {
    const { liar, lies } = await turn([behaviour('G11')]);
    liar.step({ type: 'request', requests });
    expect(lies.map(lieWithText)).toMatchObject([
      {
        what: 'G11',
        instead: [],
        sent: [],
        heard: [{ with: [others[1], others[2]], name: 'requests', text: 'put k1=x, put k2=x' }],
        taken: [{ with: [others[2]], text: 'put k2=x' }],
      },
    ]);
    liar.step({ type: 'request', requests: requests.slice(1) });
    expect(lies).toHaveLength(1);
  });

  test('[G12] can reverse the order of requests; with a single request, no lie is shown', async () => {
    const { liar, lies } = await turn([behaviour('G12')]);
    liar.step({ type: 'request', requests: requests.slice(1) });
    expect(lies).toEqual([]);
    liar.step({ type: 'request', requests });
    expect(withText(lies[0]?.taken)).toMatchObject([{ text: 'put k2=x, put k1=x' }]);
  });

  test('[G13] can send a false answer, and its screen shows both answers', async () => {
    const to = clientId(others[1] as MemberId, '00000000');
    const result = { ok: true, value: 'x' } as const;
    const reply = { type: 'done', seq: 3, index: 7, result, leader: null } as const;
    const { liar, lies } = await turn([behaviour('G13')], () => [{ type: 'reply', to, reply }]);
    liar.step(wake);
    expect(lies.map(lieWithText)).toMatchObject([
      {
        instead: [{ with: [others[1]], name: 'answer', text: 'its command 3: x' }],
        sent: [{ with: [others[1]], text: 'its command 3: no value' }],
        heard: [],
      },
    ]);
  });

  test('a lie that is not on the menu has no effect', async () => {
    const { liar, lies } = await turn([behaviour('Z9')]);
    expect(liar.step(wake)).toEqual(honest.step(wake));
    expect(lies).toEqual([]);
  });

  test('becomes honest again on command, and keeps its state', async () => {
    const replica = new SwitchableReplica(honest, () => undefined);
    const silent = { state, step: () => [] };
    await replica.behave([behaviour('G1')], () => Promise.resolve(silent));
    expect(replica.step(wake)).toEqual([]);
    await replica.behave([], () => Promise.resolve(silent));
    expect(replica.step(wake)).toEqual(honest.step(wake));
  });

  test('follows the last request, even if the lies of an earlier one are loaded later', async () => {
    const replica = new SwitchableReplica(honest, () => undefined);
    const late = replica.behave([behaviour('G1')], async () => {
      await new Promise((resolve) => setTimeout(resolve));
      return { state, step: () => [] };
    });
    await replica.behave([], () => Promise.resolve(honest));
    await late;
    expect(replica.step(wake)).toEqual(honest.step(wake));
  });
});

describe('a message as text', () => {
  test('shows numbers, the first digits of digests, and commands', () => {
    const words = formatMessage(proposal);
    expect(words).toMatch(/^view 0, n 1, digest [0-9a-f]{8}, batch put x=1$/);
  });

  test('shows the values of a protocol without a log as its words', () => {
    const instances = { values: ['tea', 'soup'], inputs: 'all' } as const;
    const report = { type: 'REPORT', statement: { body: { phase: 1, value: 1 } } };
    expect(formatMessage(report, instances)).toBe('phase 1, value soup');
  });

  test('shows no signatures and no unknown values', () => {
    const message = { type: 'COMMIT', statement: commit(voters[1] as never, 2, 3, batch(1)) };
    expect(formatMessage(message)).toMatch(/^view 2, n 3, digest [0-9a-f]{8}$/);
    expect([
      formatMessage(null),
      formatMessage('text'),
      formatMessage({ type: 'X', deep: {} }),
    ]).toEqual(['', '', '']);
  });
});
