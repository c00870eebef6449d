/** The runs of each stage, in the order in which they play. */
import type { JudgedFiles } from '../playing/cluster.ts';
import { RunPlayer, type JudgedOutcome } from '../playing/player.ts';
import type { StageNumber } from '../run.ts';
import { Director, type Plot } from './director.ts';
import { calmElections, troubledElections } from './prepared-elections.ts';
import { calmLogs, crashPlots, troubledLogs } from './prepared-logs.ts';
import { crashAfterDeliveries, randomRun } from './tactics.ts';

/** The same template, and every follower crashes after each message. So whatever it has just learnt must be on its disk. */
const withCrashes = (plot: Plot): Plot => ({
  ...plot,
  direct(run) {
    crashAfterDeliveries(run, 1_000, (id) => run.at(id).role === 'follower');
    plot.direct(run);
  },
});

export const preparedPlots: Readonly<Record<StageNumber, readonly Plot[]>> = {
  1: calmElections,
  2: troubledElections,
  3: calmLogs,
  4: troubledLogs,
  5: [
    ...crashPlots,
    ...[...troubledElections, ...troubledLogs]
      .filter(({ replicas }) => replicas === 3)
      .map(withCrashes),
  ],
};

/** Small clusters give short runs. Some mistakes need an even size, or two followers that are not yet a majority. */
const randomSizes = [3, 5, 3, 4] as const;

/** @param seed from 0. The first seeds of a stage are its prepared runs, and all later ones are random. */
export function playSeed(judged: JudgedFiles, stage: StageNumber, seed: number): JudgedOutcome {
  const random = { replicas: randomSizes[seed % randomSizes.length] as number, direct: randomRun };
  const { direct, ...cluster } = preparedPlots[stage][seed] ?? random;
  const player = new RunPlayer(judged, { stage, seed, ...cluster });
  return player.play(() => direct(new Director(player)));
}
