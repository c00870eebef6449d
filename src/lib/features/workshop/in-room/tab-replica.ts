/** This tab's replica, as a lesson uses it: by the same controls as its owner, and seen by its own trace. */
import { hasSettings } from '#runtime/controls/actions.ts';
import type { TraceBatch } from '#runtime/host/trace-wire.ts';
import type {
  ControlledState,
  LessonReplica,
  OnAnswer,
  ProtocolEvent,
} from '#features/workshop/lessons/replica.ts';
import type { RoomSession } from '#runtime/room/session.ts';

interface Hooks {
  readonly noted: (event: ProtocolEvent) => void;
  /** Takes the place of `restartWiped`, because a lesson may not wipe every disk. */
  readonly wipe: () => void;
  readonly desk: NonNullable<LessonReplica['desk']>;
}

/** It listens as long as the session lives. */
export function tabReplica(session: RoomSession, { noted, wipe, desk }: Hooks): LessonReplica {
  /** By the id of a command. */
  const waiting = new Map<number, OnAnswer>();
  let lastSent: number | null = null;
  let batch: TraceBatch<unknown> | null = null;
  let store: ControlledState['store'] = [];

  session.listen((news) => {
    switch (news.type) {
      case 'epoch':
        batch = null;
        store = [];
        waiting.clear();
        break;
      case 'sent':
        lastSent = news.id;
        break;
      case 'settled':
        waiting.get(news.id)?.(news.result, news.latencyMs);
        break;
      case 'store':
        if (news.from === session.id) store = news.entries;
        break;
      case 'steps':
        if (news.from !== session.id) break;
        batch = news.batch;
        for (const effect of batch.events.flatMap(({ effects }) => effects)) {
          if (effect.type === 'note') noted(effect.note as ProtocolEvent);
        }
    }
  });

  return {
    desk,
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
        hasSettings: hasSettings(controls.settings),
        settings: controls.settings,
        lies: forensics.lying,
      };
    },
    perform(action) {
      if (action.type === 'restartWiped') wipe();
      else session.controls.perform(action);
    },
    awaitAnswer(onAnswer) {
      if (lastSent !== null) waiting.set(lastSent, onAnswer);
    },
  };
}
