/** One process of a campaign: gets a seed, plays it, shrinks a failure, and answers with the outcome. */
import { roomsArguments } from './arguments.ts';
import { outcomeOf } from './campaign.ts';

const options = roomsArguments(process.argv.slice(2));

process.on('message', (seed: number) => {
  void outcomeOf(seed, options).then((outcome) => process.send?.(outcome));
});
