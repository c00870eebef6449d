/** Captioned scenarios of VR. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario, CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import { longestLogLoses, oneMissesStartView, disklessRecovery } from './schedules.ts';

const openingCaptions: readonly CaptionedStop[] = [
  {
    at: 39,
    title: 'A long log',
    text: 'All five have committed “bread”. Now the primary S1 is cut off. It takes three more commands, but nobody acknowledges them.',
  },
  {
    at: 100,
    title: 'A new label',
    text: 'The others have started view 1, so their logs have the label “view 1”. Three of them have “soup”. So S2 has committed it, and answered its client. S3 and S4 do not know that yet.',
  },
];

const committedCaption: CaptionedStop = {
  at: 29,
  title: 'Committed',
  text: 'S1 has committed “pizza”, and its client got the answer. All three have it, but S2 and S3 do not know yet that it is committed.',
};

export const scenarios: readonly Scenario[] = [
  {
    name: 'whose-log',
    title: 'Whose log does the new primary choose?',
    script: longestLogLoses,
    versions: [
      {
        title: 'By label',
        bug: null,
        stops: [
          ...openingCaptions,
          {
            at: 150,
            title: 'The choice',
            text: 'S2 has crashed, and S1 is back. S3 compares three logs. That of S1 is the longest, but has the oldest label, so it loses. “Soup” stays. S1 removes three commands that were never answered, and hands them to S3, which orders them after “soup”.',
          },
        ],
      },
      {
        title: 'By length',
        bug: 'longest-log-wins',
        stops: [
          ...openingCaptions,
          {
            at: 150,
            title: 'The choice',
            text: 'S2 has crashed, and S1 is back. S3 chooses the longest log, that of S1, which has “pizza” as operation 2. But S2 has executed “soup” there, and answered its client. That write is lost.',
          },
        ],
      },
    ],
  },
  {
    name: 'state-transfer',
    title: 'The mistake in the paper: state transfer loses a committed command',
    script: oneMissesStartView,
    versions: [
      {
        title: 'As published',
        bug: 'transfer-as-published',
        stops: [
          committedCaption,
          {
            at: 79,
            title: 'The cut',
            text: 'S2 has started view 1, but its StartView was lost, and S1 has restarted. S3 hears of view 1 by a Prepare. As the paper says, it cuts its log to what it knows to be committed, takes the label “view 1”, and asks for the rest. The question is lost.',
          },
          {
            at: 150,
            title: 'Two ledgers',
            text: 'S2 is cut off. In the next view change, the empty log of S3 has the newest label, and wins. S1 and S3 execute “soup” as operation 1, where S2 has executed “pizza”.',
          },
        ],
      },
      {
        title: 'Repaired',
        bug: null,
        stops: [
          committedCaption,
          {
            at: 79,
            title: 'No cut',
            text: 'S2 has started view 1, but its StartView was lost, and S1 has restarted. S3 hears of view 1 by a Prepare, and asks for its log. The question is lost. S3 keeps its log and its old label.',
          },
          {
            at: 150,
            title: 'One ledger',
            text: 'S2 is cut off. Both logs in the next view change have “pizza”, so it stays operation 1, and “soup” follows.',
          },
        ],
      },
    ],
  },
  {
    name: 'without-disks',
    title: 'Without disks: one replica may crash, but not two at once',
    script: disklessRecovery,
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 41,
            title: 'Forgotten',
            text: 'No replica writes its log to a disk. S3 has crashed and restarted, and its log is empty. It takes part in nothing, and asks the others.',
          },
          {
            at: 70,
            title: 'Recovered',
            text: 'Both others have answered, and the primary has sent its log. S3 has “pizza” again.',
          },
          {
            at: 2_000,
            title: 'Two at once',
            text: 'S2 and S3 have crashed together. Each needs two answers, but only S1 can answer. They cannot know whether S1 has the newest log, so they wait for good, and “soup” is never committed.',
          },
        ],
      },
    ],
  },
];
