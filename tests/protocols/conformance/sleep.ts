/** K13: a sleep stops all timers, and the replica gets one `wake`. */
import {
  RecordingCluster,
  standardRunOf,
  type AnyEffect,
  type ConformanceCheck,
} from './recording-cluster.ts';
import { quorumActionsOf, inputEventsOf, CoreReplay } from './replay.ts';

const sleepTicks = 600_000;

/** All sleep in the middle of a decision. Each is told once, decides nothing on waking, and the cluster goes on. */
export const resumesAfterSleep: ConformanceCheck = (subject) => {
  const cluster = new RecordingCluster(subject);
  cluster.decides();
  const isDone = cluster.ask();
  cluster.run(5, isDone);
  for (const machine of cluster.seats) cluster.act({ type: 'pause', machine });
  const before = cluster.incarnations.map(({ steps }) => steps.length);
  cluster.simulation.clients.freeze();
  cluster.run(sleepTicks);
  cluster.simulation.clients.unfreeze();
  for (const machine of cluster.seats) cluster.act({ type: 'wake', machine });
  const goesOn = cluster.run(30 * cluster.timeout, isDone);
  cluster.crash(cluster.dispensable);
  const found = goesOn && cluster.decides() ? [] : ['After the sleep, no decision comes.'];
  cluster.incarnations.forEach(({ self, steps }, i) => {
    const [first, ...later] = steps.slice(before[i]);
    const isTold = first?.event.type === 'wake' && first.event.elapsedTicks >= sleepTicks;
    if (!isTold || later.some(({ event }) => event.type === 'wake')) {
      found.push(`Seat ${i} is not told exactly once.`);
    }
    const actions = [...quorumActionsOf(subject, self, first?.effects ?? [])];
    const action = actions.find((one) => !one.startsWith('sends'));
    if (action) found.push(`Seat ${i} ${action} on waking.`);
  });
  return found;
};

const timersSetIn = (effects: readonly AnyEffect[]): Set<string> =>
  new Set(effects.flatMap((effect) => (effect.type === 'setTimer' ? effect.timer : [])));

/**
 * A replica that still counts on a timer from before its sleep never sets that timer again. So the standard run is replayed
 * with a short sleep while each timer runs. The replica must act on waking. And if it sets the timer again later
 * without the sleep, it must also do so with it.
 */
export const timersAreSetAgain: ConformanceCheck = (subject) => {
  const found = new Set<string>();
  const tried = new Set<string>();
  const placeOf = ({ replica }: CoreReplay): string => {
    const { role, term, commitIndex } = subject.harness.protocol.summarize(replica.state);
    return `${role} ${term} ${commitIndex}`;
  };
  for (const incarnation of standardRunOf(subject)) {
    const inputs = inputEventsOf(incarnation);
    const awake = new CoreReplay(subject, incarnation);
    const moments = inputs.map((event) => ({
      running: [...awake.play([event]).timers],
      done: awake.effects.length,
    }));
    moments.forEach(({ running, done }, i) => {
      const untried = running.filter((timer) => !tried.has(`${incarnation.self} ${timer}`));
      if (untried.length === 0) return;
      for (const timer of untried) tried.add(`${incarnation.self} ${timer}`);
      const sleeper = new CoreReplay(subject, incarnation).play(inputs.slice(0, i + 1));
      const woken = sleeper.play([{ type: 'wake', elapsedTicks: 1 }]).effects.slice(done);
      if (!woken.some(({ type }) => type === 'setTimer' || type === 'send')) {
        found.add(`It slept while “${running[0]}” ran, and does nothing on waking.`);
      }
      sleeper.play(inputs.slice(i + 1));
      // A replica that gives up its role after a sleep has another future than the recorded one.
      if (placeOf(sleeper) !== placeOf(awake)) return;
      const setAgain = timersSetIn(sleeper.effects.slice(done));
      const needed = timersSetIn(awake.effects.slice(done));
      for (const timer of untried) {
        if (needed.has(timer) && !setAgain.has(timer)) found.add(`The timer “${timer}” is lost.`);
      }
    });
  }
  return [...found];
};
