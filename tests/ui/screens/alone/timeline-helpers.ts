/** Plays scripts as the page does, and reads their frames. */
import type { ScriptAction, Script } from '#protocols/shared/checking/schedule.ts';
import { putValueOf } from '#ui/cluster/model/batch-text.ts';
import type { TimelineFrame } from '#ui/screens/alone/frames/timeline-frame.ts';
import { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import { protocolOfScript } from '#ui/screens/alone/script/script-text.ts';

export function runToCompletion<T>(work: Generator<number, T>): T {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
  }
}

export async function playTimeline(
  script: Script,
  same?: { of: SimulationTimeline; until: number },
): Promise<SimulationTimeline> {
  const harness = await protocolOfScript(script).harness();
  const timeline = new SimulationTimeline(script, harness, same, true);
  runToCompletion(timeline.play());
  return timeline;
}

/** Takes one step after the other. */
export function applyActions(
  timeline: SimulationTimeline,
  ...actions: readonly ScriptAction[]
): TimelineFrame {
  for (const action of actions) timeline.act(timeline.now + 1, [action]);
  return timeline.last;
}

export const putAction = (client: number, value: string): ScriptAction => ({
  type: 'request',
  client,
  command: { op: 'put', key: 'x', value },
});

/** Each replica with the commands of its log, `!` after committed ones: `leads 3: pizza! | down: soup | pizza`. */
export function formatLogs({ replicas }: TimelineFrame): string {
  const texts = replicas.map(({ condition, summary }) => {
    const { log = [], commitIndex = 0, role, term } = summary ?? {};
    const values = log.flatMap(({ batch, index }) => {
      const value = putValueOf(batch);
      return value ? value + (index <= commitIndex ? '!' : '') : [];
    });
    const state = condition !== 'running' ? 'down: ' : role === 'leader' ? `leads ${term}: ` : '';
    return state + (values.join(' ') || '-');
  });
  return texts.join(' | ');
}
