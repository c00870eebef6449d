/** Adapts this tab's replica for lessons, which drive it with its owner's controls and observe it by its trace. */
import { hasReplicaSettings } from '#runtime/controls/actions.ts';
import type { SummarizedStep } from '#runtime/host/trace/trace.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type {
  LessonReplicaState,
  LessonReplica,
  AnswerCallback,
  ProtocolEvent,
} from '#features/workshop/lessons/participant/lesson-replica.ts';
import type { LessonReplicaHooks } from '#features/workshop/in-room/workshop-room.ts';

/** Wipes the replica's disk, except a facilitator's: a wipe also destroys the key and its rights (T1). */
async function wipeDisk({ session, seat, bots }: JoinedRoom): Promise<void> {
  if (seat.role !== 'bot' && session.isFacilitator) return;
  if (session.controls.onWipe) return session.controls.perform({ type: 'restartWiped' });
  await session.forensics.loseDisk();
  await bots.remove(session.id);
}

/** Creates the adapter. Its listener stays registered until the session ends. */
export function tabLessonReplica(joined: JoinedRoom, hooks: LessonReplicaHooks): LessonReplica {
  const { session } = joined;
  /** The callbacks that wait for an answer, by command id. */
  const waiting = new Map<number, AnswerCallback>();
  let lastSent: number | null = null;
  let batch: TraceBatch<unknown> | null = null;
  let store: LessonReplicaState['store'] = [];
  let onStep: ((step: SummarizedStep) => void) | null = null;

  session.listen((event) => {
    switch (event.type) {
      case 'epoch':
        batch = null;
        store = [];
        onStep = null;
        waiting.clear();
        break;
      case 'sent':
        lastSent = event.id;
        break;
      case 'settled':
        waiting.get(event.id)?.(event.result, event.latencyMs, event.sends);
        break;
      case 'store':
        if (event.from === session.id) store = event.entries;
        break;
      case 'steps':
        if (event.from === session.id) batch = event.batch;
        break;
      case 'stepped':
        onStep?.(event);
        break;
      case 'noted':
        for (const note of event.notes) hooks.onNote(note as ProtocolEvent);
    }
  });

  return {
    application: hooks.application,
    random: () => new DataView(session.platform.randomBytes(4).buffer).getUint32(0),
    state() {
      const { run, machine, controls, forensics } = session;
      if (!run || !machine || !batch) return null;
      // Just after a restart, the summary is still that from before the crash.
      const isOld =
        machine.condition === 'running' && batch.incarnation !== run.machine?.incarnation;
      return {
        epoch: run.genesis.epoch,
        summary: batch.summary,
        sent: batch.sent,
        store,
        condition: isOld ? 'starting' : machine.condition,
        hasSettings: hasReplicaSettings(controls.settings) || run.counts.held > 0,
        settings: controls.settings,
        unstored: run.lostWrites.unstored,
        lies: forensics.lying,
        isLoadingLies: run.machine?.isLoadingLies ?? false,
      };
    },
    perform(action) {
      if (action.type === 'restartWiped') void wipeDisk(joined);
      else session.controls.perform(action);
    },
    watchSteps(listener) {
      onStep = listener;
      session.run?.machine?.reportSteps();
    },
    awaitAnswer(onAnswer) {
      if (lastSent !== null) waiting.set(lastSent, onAnswer);
    },
  };
}
