/** Saved runs of simulated replicas play again; whatever differs is reported at its step. */
import { beforeAll, describe, expect, test } from 'vitest';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { descriptionText } from '#runtime/tab/message-description.ts';
import { findRecordedStep } from '#runtime/replay/recorded-step.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { replayReportOf, type ReplayReport } from '#runtime/replay/report.ts';
import type { SavedRunHeader } from '#runtime/room/recording/saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { encodeJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { ReplicaRecorder } from '#runtime/tab/replica/recorder.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import { makeLiar } from '#runtime/tab/replica/make-liar.ts';
import { SwitchableReplica, type AnyReplica } from '#runtime/tab/replica/switchable-replica.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { harnessOf, protocolsWithLies } from '../../protocols/fixtures/harnesses.ts';
import { recordedStepsOf, type RecordedIncarnation } from '../../protocols/fixtures/recordings.ts';
import {
  testCodeVersion,
  savedRunFileOf,
  incarnationNumberOf,
  recordLikeTabs,
} from './saved-run-fixtures.ts';
import { changeCore } from '../../formats/releases.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { gzip } from '#runtime/platform/gzip.ts';

async function play(file: Bytes): Promise<ReplayReport | string> {
  const outcome = await replaySavedRun(file, () => undefined);
  return outcome.ok ? replayReportOf(outcome, testCodeVersion) : outcome.error;
}

async function played(...given: Parameters<typeof savedRunFileOf>): Promise<ReplayReport> {
  const report = await play(await savedRunFileOf(...given));
  if (typeof report === 'string') throw new Error(report);
  return report;
}

describe.each(bySuiteSize<readonly ProtocolName[]>({ quick: ['pbft'], full: protocolNames }))(
  'a saved run of %s',
  (name) => {
    let incarnations: readonly RecordedIncarnation[] = [];
    beforeAll(() => {
      const hasInput = ({ text }: RecordedIncarnation): boolean => changedRequest(text) !== null;
      for (let seed = 1; seed <= 10 && !incarnations.some(hasInput); seed++) {
        incarnations = recordLikeTabs(name, { eventsMax: 1_500, seed });
      }
    });

    test('plays again: every effect is equal', async () => {
      const report = await played(name, incarnations);
      expect(report).toMatchObject({ state: 'equal', difference: null });
      expect(report.incarnations).toHaveLength(incarnations.length);
    });

    test('a single step is found, with the state before and after it', async () => {
      // The longest one, because a crash may end an incarnation right after that step.
      const longest = incarnations.toSorted((a, b) => b.text.length - a.text.length);
      const incarnation = longest.find(
        ({ text }) => changedRequest(text) !== null,
      ) as RecordedIncarnation;
      const file = await savedRunFileOf(name, [incarnation]);
      const number = changedRequest(incarnation.text)?.step ?? 0;
      const place = {
        member: incarnation.createArgs[0].self,
        incarnation: incarnationNumberOf(incarnation),
      };
      const found = await findRecordedStep(file, { ...place, number });
      expect(descriptionText(present(found).input)).toMatch(/put|get|cas|delete|instance/);
      const next = await findRecordedStep(file, { ...place, number: number + 1 });
      expect(next?.before).toEqual(present(found).after);
      expect(await findRecordedStep(file, { ...place, incarnation: 99, number })).toBeNull();
      expect(await findRecordedStep(file, { ...place, number: 1e6 })).toBeNull();
    });

    test('one changed input is reported at the step that took it in', async () => {
      const place = incarnations.findIndex(({ text }) => changedRequest(text) !== null);
      const incarnation = incarnations[place] as RecordedIncarnation;
      const change = changedRequest(incarnation.text) as NonNullable<
        ReturnType<typeof changedRequest>
      >;
      const report = await played(
        name,
        incarnations.with(place, { ...incarnation, text: change.text }),
      );
      expect(report.state).toBe('different');
      const others = report.incarnations.filter((_, i) => i !== place);
      expect(nonEmpty(others).every(({ state }) => state === 'equal')).toBe(true);
      expect(report.difference?.title).toContain(`, step ${change.step} at `);
      expect(report.difference?.event).toContain(mark);
      expect(report.difference?.now).toContain(mark);
      expect(present(report.difference).recorded).not.toContain(mark);
    });

    test('of a busy replica has checksums, which show a changed input at the same step', async () => {
      const incarnation = incarnations.find(
        ({ text }) => changedRequest(text) !== null,
      ) as RecordedIncarnation;
      const recorder = new ReplicaRecorder(browserThreadPlatform.clock, 0);
      const core = harnessOf(name).protocol.create({
        ...incarnation.createArgs[0],
        service: new Service(incarnation.rights),
      });
      for (const { event } of recordedStepsOf(incarnation)) recorder.over(core).step(event);
      const text = recorder.flushLine();
      expect(await played(name, [{ ...incarnation, text }])).toMatchObject({ state: 'equal' });
      const step = changedRequest(incarnation.text)?.step ?? 0;
      const change = (line: string, i: number): string =>
        i === step - 1 ? changedLine(line) : line;
      const changed = text.split('\n').map(change).join('\n');
      const { difference } = await played(name, [{ ...incarnation, text: changed }]);
      expect(difference?.title).toContain(`, step ${step} at `);
      expect(difference?.recorded).toContain('only its checksum');
      expect(difference?.now).toContain(mark);
    });

    /** For each incarnation, the first step that `bug` changes, from 1; 0 if it changes none. */
    function firstStepsChangedBy(
      bug: AnyHarness['bugs'][number],
      steps: ReturnType<typeof recordedStepsOf>[],
    ): number[] {
      return incarnations.map((incarnation, i) => {
        const [context] = incarnation.createArgs;
        const core = bug.create(
          { ...context, service: new Service(incarnation.rights) },
          { every: 0, kept: 0 },
        );
        const differs = ({ event, effects }: ReturnType<typeof recordedStepsOf>[number]): boolean =>
          JSON.stringify(core.step(event)) !== JSON.stringify(effects);
        return present(steps[i]).findIndex(differs) + 1;
      });
    }

    test('a planted bug is reported at the first step that it changes', async () => {
      const { bugs } = harnessOf(name);
      const steps = incarnations.map(recordedStepsOf);
      const bug = bugs.find((one) => firstStepsChangedBy(one, steps).some((step) => step > 0));
      if (!bug) return expect(bugs).toEqual([]);
      const report = await played(name, incarnations, { genesis: { bug: bug.name } });
      const results = report.incarnations.map(({ result }) =>
        Number(/at step (\d+)/.exec(result)?.[1] ?? 0),
      );
      expect(results).toEqual(firstStepsChangedBy(bug, steps));
    });

    if (protocolsWithLies.includes(name)) {
      test('lies that begin in mid-run play again, each of the menu', async () => {
        const longest = incarnations.toSorted(
          (a, b) => b.text.length - a.text.length,
        )[0] as RecordedIncarnation;
        const events = recordedStepsOf(longest)
          .map(({ event }) => event)
          .filter((event) => event.type !== 'receive' || event.from !== longest.createArgs[0].self)
          .slice(0, bySuiteSize({ quick: 30, full: 120 }));
        for (const { id } of nonEmpty(harnessOf(name).behaviours)) {
          const text = await lyingIncarnation(name, longest, events, id);
          expect(text).toContain('"type":"lies"');
          const report = await played(name, [{ ...longest, text }]);
          expect(report, id).toMatchObject({ state: 'equal', difference: null });
        }
      });
    }
  },
);

/** No run has this as a value, or as the number of an instance. */
const mark = '987654321';

const changedLine = (line: string): string =>
  line.includes('"type":"propose"')
    ? line.replace(/"instance":\d+/, `"instance":${mark}`)
    : line.replace(/("op":"put".*?"value":)"[^"]+"/, `$1"${mark}"`);

/** The text with a change in the first request or input that its replica does something with; `null` if there is none. */
function changedRequest(text: string): { readonly text: string; readonly step: number } | null {
  const lines = text.split('\n');
  for (const [i, line] of lines.entries()) {
    const [event = '', effects = ''] = line.split('"effects":');
    const [, value] =
      /"event":\{"type":"request".*?"op":"put".*?"value":("[^"]+")/.exec(event) ?? [];
    // The effects have the value itself, or an event that names the command.
    const isNew =
      value && !lines.slice(0, i).some((earlier) => earlier.includes(`"value":${value}`));
    const isUsed = isNew && [value, `=${value.slice(1)}`].some((one) => effects.includes(one));
    if (!isUsed && !effects.includes('"inputTaken"')) continue;
    return { text: lines.with(i, changedLine(line)).join('\n'), step: i + 1 };
  }
  return null;
}

/** The `events` of `incarnation` once more, for a replica that lies in the second half. */
async function lyingIncarnation(
  protocol: ProtocolName,
  incarnation: RecordedIncarnation,
  events: readonly Event<unknown>[],
  what: string,
): Promise<string> {
  const [context] = incarnation.createArgs;
  const create = (): AnyReplica =>
    harnessOf(protocol).protocol.create({ ...context, service: new Service(incarnation.rights) });
  const recorder = new ReplicaRecorder(browserThreadPlatform.clock);
  const core = new SwitchableReplica(create(), (behaviours) => recorder.lies(behaviours));
  const replica = recorder.over(core);
  const { self, voters, timing } = context;
  /** What the liar caused itself: its own messages, and the timers of its lie. */
  let own: Event<unknown>[] = [];
  const step = (event: Event<unknown>): void => {
    for (const effect of replica.step(event)) {
      if (effect.type === 'send' && effect.to.includes(self)) {
        own.push({ type: 'receive', from: self, message: effect.message });
      }
      if (effect.type === 'setTimer' && /^(byzantine|twin) /.test(effect.timer)) {
        own.push({ type: 'timeout', timer: effect.timer });
      }
    }
  };
  for (const [i, event] of events.entries()) {
    if (i === events.length >> 1) {
      const disk = new Map([['a record', 'of the disk']]);
      const tools = {
        self,
        voters,
        timing,
        createTwin: create,
        readDisk: () => recorder.read(disk),
      };
      const behaviours = [{ what, to: null, with: [], when: null }];
      const tell = () => undefined;
      await core.behave(behaviours, (honest) =>
        makeLiar(honest, {
          protocol: harnessOf(protocol).protocol,
          behaviours,
          tools,
          tell,
          sandbox: loadSandbox,
        }),
      );
    }
    step(event);
    const due = own;
    own = [];
    due.forEach(step);
  }
  return recorder.flushLine();
}

describe('a file', () => {
  const raft = recordLikeTabs('raft');
  const incarnation = raft.slice(0, 1);

  test('of another version of the protocol is replayed, and says so if it differs', async () => {
    const changes = { genesis: { protocolVersion: 1 } };
    expect((await played('raft', incarnation, changes)).state).toBe('equal');
    await changeCore('raft');
    expect((await played('raft', incarnation, changes)).difference?.because).toMatch(
      /It ran version 1 of Raft; this is version \d+\./,
    );
  });

  test('without values says that it cannot be replayed', async () => {
    const report = await played('raft', incarnation, { run: { anonymous: true } });
    expect(report.incarnations[0]?.result).toContain('Names and values were left out');
  });

  test('that is no run, or damaged, is refused', async () => {
    const file = await savedRunFileOf('raft', incarnation);
    const flipped = file.slice();
    flipped.fill(7, 300, 400);
    for (const bad of [
      new Uint8Array(),
      new Uint8Array([1, 2, 3]),
      await gzip([encodeJsonLine({})]),
    ]) {
      expect(await play(bad)).toContain('no saved run of Synod');
    }
    for (const bad of [file.slice(0, -100), flipped]) expect(await play(bad)).toContain('damaged');
  });

  test('of other code says so where it differs', async () => {
    const incarnations = raft.flatMap((one) => {
      const changed = changedRequest(one.text);
      return changed ? { ...one, text: changed.text } : [];
    });
    const report = await played('raft', incarnations, { code: 'fedcba9876543210' });
    expect(report.difference?.because).toContain('another version of the protocols’ code');
  });

  test('names the tabs whose recordings are missing', async () => {
    const member = raft[0]?.createArgs[0].self as ReplicaId;
    const missing: SavedRunHeader['missing'] = [{ member, name: 'Dan', why: 'left' }];
    const report = await played('raft', incarnation, { run: { missing } });
    expect(report.gaps).toEqual(['The recording of Dan is missing: the tab had left the room.']);
  });
});
