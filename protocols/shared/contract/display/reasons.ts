/** Answers to "Why?" that hold for several protocols. */
import type { Rationale } from './events.ts';

export const unprovenReason: Rationale = {
  lesson: 'find-the-liar',
  text: 'Any one replica may lie. So a replica checks every claim against signatures and digests, and refuses what they do not prove.',
};

export const equivocationReason: Rationale = {
  lesson: 'find-the-liar',
  text: 'An honest replica signs only one proposal or vote for each place. If others accepted a second one, two different commands could both get a quorum.',
};

export const sharedReasons = {
  repeated: {
    lesson: 'no-answer-yet',
    text: 'The client got no answer in time, so it sent the command again. Each command has a serial number. The replicas know that number, and execute the command only once.',
  },
  requestsRefused: {
    lesson: 'no-answer-yet',
    text: 'A replica takes a command only if it can work on it now. The command is not lost: its client sends it again until it gets an answer.',
  },
  assumptionBroken: {
    lesson: 'two-ledgers',
    text: 'The replica saw something that cannot happen with the faults that this protocol tolerates. It stops, because further votes could do more damage.',
  },
};

/** The explanations that all BFT protocols use. */
export const byzantineReasons = {
  ...sharedReasons,
  stateRefused: unprovenReason,
  operationRefused: {
    lesson: 'who-counts',
    text: 'In this protocol, a fixed rule chooses the leader, and only a facilitator can change the replicas.',
  },
};
