/** Why a VR replica refuses, removes or asks for something: the purpose of each rule, in plain words. */
import type { RationaleTable } from '#protocols/shared/contract/display/events.ts';
import { sharedReasons } from '#protocols/shared/contract/display/reasons.ts';
import type { VrNote } from './events.ts';

const lesson = 'whose-log';

export const reasons: RationaleTable<VrNote> = {
  ...sharedReasons,
  viewWanted: {
    lesson: 'i-am-healthy',
    text: 'The replica stays in its view until a majority asks too. Otherwise one replica with a bad link could force view changes again and again.',
  },
  'viewChangeStarted restarted': {
    lesson: 'power-cut',
    text: 'A primary sends an operation before its own disk has it. After a crash it could give the same number to another operation, so it must leave its view.',
  },
  viewStarted: {
    lesson,
    text: 'The log with the newest label wins; among equal labels, the longest. A longer log with an older label may lack what a later view committed.',
  },
  truncated: {
    lesson,
    text: 'The chosen log has every committed operation, so the removed ones were never committed. Their clients still wait, and send them again.',
  },
  'stateAsked missed-start': {
    lesson,
    text: 'The replica keeps its log and its label until the whole new log has arrived. A short log with a new label could win the next view change, and erase committed operations.',
  },
  recoveryStarted: {
    lesson: 'empty-disk',
    text: 'The replica has forgotten what it acknowledged. So it takes part in nothing until a majority has answered, with the newest primary among them.',
  },
  formerLifeIgnored: {
    lesson: 'empty-disk',
    text: 'A replica without a disk forgets its promises when it crashes. It may have acknowledged more operations since, which its old message does not show.',
  },
  queriesRefused: {
    lesson: 'fresh-reads',
    text: 'Only a working primary can confirm that a value is the newest. The client asks again, so that it does not get an old value.',
  },
  operationRefused: {
    lesson: 'who-counts',
    text: 'The replicas are the primary in turn. Only the primary can hand over, and only a facilitator can change the replicas.',
  },
};
