/** Turns the recordings of a file without a record (formats 3 and 4) into the events of a record. */
import * as v from 'valibot';
import type { RecordedEvent } from '#runtime/cluster/record-format.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { epochTimingOf } from '#runtime/room/epoch/genesis.ts';
import { emptyFaultDeclaration, roomMessageSchema } from '#runtime/room/messages.ts';
import { inCausalOrder } from './causal-order.ts';
import { readRecordingLines } from './recording-lines.ts';
import type { ReplayedRun } from './replay.ts';
import type { ReplayedIncarnation } from './replayed-incarnation.ts';
import { ReplayTracer } from './tracer.ts';

type Event = RecordedEvent['event'];

/**
 * Steps all recorded replicas in causal order.
 * @param done called many times a second with the progress, from 0 to 1
 */
export async function* recordOfRecordings(
  file: Bytes,
  { incarnations: all }: ReplayedRun,
  done: (share: number) => Promise<void> | void,
): AsyncGenerator<RecordedEvent> {
  const incarnations = all.filter(({ isRefused }) => !isRefused);
  const tracers = new Map<ReplayedIncarnation, ReplayTracer>();
  const steps = incarnations.reduce((sum, incarnation) => sum + incarnation.steps, 0);
  let order = 0;
  let epoch = 0;
  const pause = async (): Promise<void> => done(order / steps);
  for (const { incarnation: index, at } of inCausalOrder(incarnations)) {
    const incarnation = incarnations[index] as ReplayedIncarnation;
    const tracer =
      tracers.get(incarnation) ??
      new ReplayTracer(
        await incarnation.again(),
        readRecordingLines(file, incarnation.position, pause),
      );
    tracers.set(incarnation, tracer);
    const { genesis, member: from } = tracer;
    const events: Event[] = [];
    if (genesis.epoch > epoch)
      events.push({ type: 'epoch', genesis, timing: epochTimingOf(genesis), self: null });
    epoch = Math.max(epoch, genesis.epoch);
    const { event, behaviours } = await tracer.step(at, ++order);
    if (behaviours) {
      const declaration = { ...emptyFaultDeclaration, behaviours: [...behaviours] };
      events.push({ type: 'declared', from, declaration });
    }
    const common = { cluster: '', incarnation: tracer.incarnation };
    const moment = { at, lamport: order, heard: {}, sent: {} };
    const known = { summary: tracer.summary, digests: tracer.digests.nextReport() };
    const batch = { ...common, ...moment, ...known, events: event ? [event] : [] };
    events.push({ type: 'steps', from, batch: { type: 'steps', ...batch } });
    const store = tracer.store.nextReport(at);
    if (store) events.push({ type: 'store', from, entries: store.entries, total: store.total });
    const isLast = tracer.steps === incarnation.steps;
    const condition = isLast && incarnation.end === 'crashed' ? 'crashed' : 'running';
    const report = {
      ...common,
      ...noReplicaSettings,
      ...tracer.device,
      condition,
      lag: null,
    } as const;
    events.push({ type: 'machine', from, report: { type: 'machine', ...report } });
    for (const proof of incarnation.proofs.get(tracer.steps) ?? []) {
      const { success, output } = v.safeParse(roomMessageSchema, proof, { abortEarly: true });
      if (success && output.type === 'evidence')
        events.push({
          type: 'convicted',
          evidence: output.evidence,
          holders: output.isHeld ? [from] : [],
        });
      if (success && output.type === 'fork')
        events.push({ type: 'forked', fork: { sides: output.sides, verdict: output } });
    }
    if (isLast) tracers.delete(incarnation);
    if (genesis.epoch === epoch) for (const one of events) yield { at, event: one };
    await pause();
  }
}
