/** The report names the faults and delays under which a protocol keeps its promises. */
import { expect, test } from 'vitest';
import { parseSimulateArgs } from '../../cli/parse-command-line.ts';
import { formatCampaignReport } from '#cli/simulation/campaign-report.ts';
import { emptyRunSummary } from '#runtime/simulator/summary.ts';

test.each([
  ['raft', 5, /2 of 5 may crash, none may lie; disks survive crashes; partially synchronous/],
  ['vr --switches memory-only', 3, /a crash erases the state/],
  ['pbft', 4, /1 of 4 may crash or lie/],
  ['benor', 6, /2 of 6 may crash, none may lie.*; asynchronous.*probability 1/],
  ['benor --switches byzantine', 6, /1 of 6 may crash or lie/],
])('--protocol %s', async (rest, n, model) => {
  const args = await parseSimulateArgs(`--nodes ${n} --protocol ${rest}`.split(' '));
  expect(formatCampaignReport(args, [emptyRunSummary(n)], { cpu: 1, wall: 1 }).join('\n')).toMatch(
    model,
  );
});

test('a switch can ask for more machines', async () => {
  const args = '--protocol benor --switches byzantine --nodes 5'.split(' ');
  await expect(parseSimulateArgs(args)).rejects.toThrow('--nodes');
});
