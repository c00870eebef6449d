/** The presenter of one epoch, under a clock that the test sets. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { ClusterPresenter } from '#ui/cluster/model/cluster-presenter.ts';
import { CommandHistory } from '#ui/cluster/model/events/command-history.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';

export function presenterFixture(
  { protocol, timing, voters }: Pick<EpochConfig, 'protocol' | 'timing' | 'voters'>,
  self: ReplicaId | null,
  now: () => number,
  name: (id: ReplicaId) => string = () => '?',
) {
  const roster = voters.map((id) => ({ id }));
  const genesis = { protocol, roster, switches: [], bug: null } as unknown as Genesis;
  const eventLog = new EventLog(now, () => 0);
  const timeline = new TimelineRecorder({ name });
  const options = { eventLog, timeline, commands: new CommandHistory(), name, isOurs: () => false };
  return { eventLog, presenter: new ClusterPresenter({ genesis, timing, self }, options) };
}
