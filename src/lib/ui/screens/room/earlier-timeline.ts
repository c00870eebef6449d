/** Gives a live room's timeline what its chronicle has from before the page was loaded. */
import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
import type { Chronicle } from '#runtime/chronicle/chronicle.ts';
import { ClusterPresenter } from '#ui/cluster/model/cluster-presenter.ts';
import { CommandHistory } from '#ui/cluster/model/events/command-history.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';

/** @param times in ms since 1970: the end of what is read, and the time 0 of the page's clock */
export async function readEarlierTimeline(
  chronicle: Chronicle,
  live: TimelineRecorder,
  { until, zeroAt }: Readonly<Record<'until' | 'zeroAt', number>>,
  onProgress: (share: number) => void,
): Promise<void> {
  const pause = createEventLoopYielder();
  const timeline = new TimelineRecorder(live.source, live.operations);
  let now = -Infinity;
  const options = {
    timeline,
    eventLog: new EventLog(() => now),
    commands: new CommandHistory(),
    name: live.source.name,
    isOurs: () => false,
  };
  let presenter: ClusterPresenter | null = null;
  for await (const { events, share } of chronicle.read()) {
    const earlier = events.filter(({ at }) => at < until);
    for (const { at, event } of earlier) {
      now = Math.max(now, at - zeroAt);
      if (event.type === 'epoch') presenter = ClusterPresenter.after(presenter, event, options);
      presenter?.add(event);
      presenter?.advance();
      await pause();
    }
    onProgress(share);
    if (earlier.length < events.length) break;
  }
  presenter?.advance(Infinity);
  live.prepend(timeline);
}
