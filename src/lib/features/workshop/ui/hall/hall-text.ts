/** The sentences of a guest's screen in the hall. */
import type { HallGuestState, HallWrite } from '#runtime/hall/guest.ts';
import type {
  HallCluster,
  HallWriteOutcome,
  HallWriteAvailability,
} from '#runtime/hall/messages.ts';
import type { SignalingState } from '#runtime/room/entry/signaling-client.ts';
import { describeCommandError } from '#ui/cluster/model/events/command-error-text.ts';

/** Explains why this guest is not connected to the room, and what happens next; empty if it is connected. */
export function connectionProblemText(signaling: SignalingState, state: HallGuestState): string {
  switch (signaling.state) {
    case 'connected':
      if (state.isHostReachable) return '';
      return 'The lecturer’s tab is not connected. This page goes on by itself when it is back.';
    case 'refused':
      return signaling.why;
    case 'other version':
      return 'The room runs another version of Synod.';
    default:
      return 'This device is not connected to the room. It tries again by itself.';
  }
}

export function hallCountText(people: number): string {
  return people === 1 ? '1 person is in the hall.' : `${people} people are in the hall.`;
}

export const raiseHandLabels = {
  lowered:
    'Raise your hand if you want a seat. Your device then runs a replica, and you can make that fail. The device itself is safe.',
  raised: 'Your hand is up for a seat. Keep this page open, so that you can get one.',
} as const;

/** Why nobody in the hall can write now. */
export const writesClosedLabels: Readonly<Record<Exclude<HallWriteAvailability, 'open'>, string>> =
  {
    'no cluster': 'No cluster runs yet.',
    lesson: 'Writing pauses while a lesson runs, because it would change the result.',
    frozen: 'The lecturer has frozen the room.',
    off: 'The lecturer has switched off writing for the hall.',
  };

const refusalLabels = {
  ...writesClosedLabels,
  quota: 'You wrote a moment ago.',
  busy: 'Too many others are writing. Try again soon.',
  full: 'The hall’s part of the store is full. The lecturer can start an empty cluster.',
} as const;

export function describeHallWrite(
  { outcome, lossId }: HallWrite,
  cluster: HallCluster | null,
): string {
  if (lossId === undefined) return describeOutcome(outcome);
  const loss = cluster?.losses.find(({ id }) => id === lossId);
  return `Acknowledged, and then lost to ${loss?.winner ?? 'another write'}.`;
}

function describeOutcome(outcome: HallWriteOutcome): string {
  switch (outcome.type) {
    case 'waiting':
      return 'Waiting for the cluster…';
    case 'answered':
      if (!outcome.result.ok)
        return `The cluster answered: ${describeCommandError(outcome.result)}.`;
      return outcome.index === 0
        ? 'Acknowledged. This cluster has no log, so another write may overwrite it unseen.'
        : `Acknowledged. The cluster has committed it, at place ${outcome.index} of its log.`;
    case 'refused':
      return `Not sent. ${refusalLabels[outcome.why]}`;
    case 'unknown':
      return 'No answer came. The cluster may have stored it, or may still do so.';
  }
}
