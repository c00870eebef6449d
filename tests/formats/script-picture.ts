/** What a played script shows, in the words of `0.6.0-scripts/expected.json`. */
import type { ScriptPlayback } from '#runtime/simulator/scripts/playback.ts';

/** Plays up to and including `tick`, and describes the cluster. Each list has one item for each machine or call. */
export function pictureAt(playback: ScriptPlayback, tick: number) {
  while (playback.next <= tick) playback.runNext();
  const { simulation, forensics } = playback;
  const { machines, clients, network, monitor } = simulation;
  const summaries = machines.map((_, i) => simulation.summary(i));
  const calls = clients.history.map(({ client, command, result }) => {
    const { key = '', value = '' } = command as { key?: string; value?: string };
    const asked = [command.op, key, value.slice(0, 12)].join(' ').trim();
    const answer = result && (result.ok ? `ok ${result.value?.slice(0, 12) ?? ''}` : 'refused');
    return `client ${clients.seatOf(client)}: ${asked} → ${answer?.trim() ?? 'no answer'}`;
  });
  return {
    conditions: machines.map(({ lost, isUp, paused }) => {
      if (!isUp) return lost ? 'lost' : 'crashed';
      return paused ? 'paused' : 'running';
    }),
    leader: simulation.leader(),
    hasLeader: simulation.leader() >= 0,
    voters: summaries[simulation.leader()]?.configuration.voters.length ?? null,
    newestInLog: summaries.map((summary) => {
      const command = summary?.log.findLast(({ batch }) => batch.command)?.batch.command;
      return command?.op === 'put' ? command.value : null;
    }),
    stores: machines.map(({ service }) => {
      const entries = service?.store.entries().map(([key, text]) => `${key}=${text.slice(0, 12)}`);
      return entries?.join(', ') ?? null;
    }),
    decisions: summaries.map((summary) => {
      const past = summary?.instances?.past ?? [];
      return past.map(({ input, decision }) => `${input}→${decision}`).join(' ');
    }),
    inFlight: network.transit.map(({ from, to }) => `${from}→${to}`).join(' '),
    calls,
    lastCall: calls.at(-1) ?? null,
    calledAt: clients.history.map(({ calledAt }) => calledAt),
    convicted: machines.flatMap(({ self }, i) => (forensics?.convicted().has(self) ? i : [])),
    isForked: Boolean(forensics?.fork),
    violation: monitor.violation?.id ?? null,
  };
}
