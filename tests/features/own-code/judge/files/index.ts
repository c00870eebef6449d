/** Students' files for testing the judge. README.md says how to add one. */
import { changed, readFile, type Mistake, type Replacement, type RightName } from './change.ts';
import { copyMistakes } from './wrong/copy.ts';
import { crashMistakes } from './wrong/crashes.ts';
import { electionMistakes } from './wrong/election.ts';
import { networkMistakes } from './wrong/network.ts';
import { repairMistakes } from './wrong/repair.ts';

export interface RightFile {
  readonly name: string;
  readonly source: string;
  /** The last stage that it passes, from 1. */
  readonly passes: number;
}

export interface WrongFile extends Omit<Mistake, 'replace' | 'isAboutVotes'> {
  readonly source: string;
  /** The stage that teaches its mistake, from 1. */
  readonly stage: number;
  readonly isAboutVotes: boolean;
}

const rightNames: readonly RightName[] = [
  'textbook',
  'class',
  'one-entry',
  'optimistic',
  'ticking',
  'states',
  'placeholder',
  'patient',
  'probing',
  'resigning',
];

/** Whole Rafts. They also work together in one cluster. */
export const rightFiles: readonly RightFile[] = rightNames.map((name) => ({
  name,
  source: readFile(`right/${name}`),
  passes: 5,
}));

const textbookWith = (...replacements: Replacement[]): string =>
  changed(readFile('right/textbook'), replacements);

/** The files of students who are on their way. Each fails the stage after its last. */
export const partialFiles: readonly RightFile[] = [
  { name: 'election-only', source: readFile('partial/election'), passes: 2 },
  {
    name: 'copies-only',
    source: textbookWith(
      ['if (!isUpToDate(m.lastLogIndex, m.lastLogTerm)) granted = false;', ''],
      [
        'if (termAt(m.prevLogIndex) !== m.prevLogTerm) return reply(false, m.prevLogIndex - 1);',
        '',
      ],
      [
        'if (index <= state.log.length && termAt(index) !== entry.term) state.log.splice(index - 1);',
        '',
      ],
      [' && termAt(n) === state.currentTerm', ''],
    ),
    passes: 3,
  },
  {
    name: 'only-log-on-disk',
    source: textbookWith([
      'disk({ currentTerm: 0, votedFor: null as Id | null, log: [] as Entry[] })',
      '{ currentTerm: 0, votedFor: null as Id | null, log: disk({ log: [] as Entry[] }).log }',
    ]),
    passes: 4,
  },
];

const byStage = [electionMistakes, networkMistakes, copyMistakes, repairMistakes, crashMistakes];

/** Each has one mistake. */
export const wrongFiles: readonly WrongFile[] = byStage.flatMap((mistakes, i) =>
  mistakes.map(({ replace, isAboutVotes = false, ...described }) => ({
    ...described,
    source: changed(readFile(`right/${described.base}`), replace),
    stage: i + 1,
    isAboutVotes,
  })),
);
