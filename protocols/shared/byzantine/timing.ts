/** Timing attacks: delayed, replayed and duplicated messages. They leave no evidence, because timing is not signed. */
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { editSends, send, victimsOf } from './edits.ts';
import { isSend } from './liar.ts';
import { genericLie } from './lie-ids.ts';

const delayTimer = 'byzantine slow';
/** How many old messages a replay keeps, and how many steps pass between two replays. */
const replayBufferSize = 64;
const stepsPerReplay = 4;
/** How often a flood sends each message. */
const floodCopies = 8;

export const timingLies: readonly BehaviourKind<unknown, unknown, unknown>[] = [
  {
    id: genericLie.delay,
    attacks: 'network',
    title: 'Send everything almost too late',
    waitsFor: 'message',
    forecast: () =>
      'Nothing false is decided. But whoever needs its messages waits, and no timeout helps.',
    convictedBy: [],
    begin: (behaviour, liar) => {
      const victims = victimsOf(behaviour, liar);
      const ticks = Math.max(1, Math.floor((liar.timing.electionTicksMin * 2) / 3));
      let delayed: Effect<unknown, unknown>[] = [];
      return (event, step) => {
        if (event.type === 'timeout' && event.timer === delayTimer) {
          const due = delayed;
          delayed = [];
          return due;
        }
        const delayedBefore = delayed.length;
        // After a sleep the timer is lost, so held messages leave at once.
        const due = event.type === 'wake' ? delayed.splice(0) : [];
        const effects = editSends<unknown, unknown>(victims, (message, to) => {
          delayed.push(...send<unknown, unknown>(to, message));
          return [];
        })(event, step);
        const timerEffects: Effect<unknown, unknown>[] =
          delayedBefore === 0 && delayed.length > 0
            ? [{ type: 'setTimer', timer: delayTimer, ticksMin: ticks, ticksMax: ticks }]
            : [];
        return [...due, ...effects, ...timerEffects];
      };
    },
  },
  {
    id: genericLie.replay,
    attacks: 'network',
    title: 'Replay old messages',
    waitsFor: 'message',
    forecast: () => 'Nothing: a repeated message has no further effect.',
    convictedBy: [],
    begin: (behaviour, liar) => {
      const victims = victimsOf(behaviour, liar);
      const replayBuffer: Effect<unknown, unknown>[] = [];
      let steps = 0;
      return (event, step) => {
        const effects = step(event);
        steps++;
        const replayed = replayBuffer[(steps * 7) % replayBufferSize];
        for (const effect of effects) {
          if (!isSend(effect)) continue;
          const to = effect.to.filter((id) => victims.includes(id));
          replayBuffer[steps % replayBufferSize] = { ...effect, to };
        }
        return steps % stepsPerReplay === 0 && replayed ? [...effects, replayed] : effects;
      };
    },
  },
  {
    id: genericLie.flood,
    attacks: 'network',
    title: 'Flood the others',
    waitsFor: 'message',
    forecast: () => `It sends everything ${floodCopies} times, but each of its votes counts once.`,
    convictedBy: [],
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) =>
        Array.from({ length: floodCopies }, () => send(to, message)).flat(),
      ),
  },
];
