/** Checks the evidence of one room's tabs against Raft's guarantees. Pure, so that it can be tested. */
import type { TabEvidence, ProbedLogEntry, Vote } from './probe/types.ts';
import type { CheckResult } from './stress-report.ts';

const short = (replica: string): string => replica.slice(0, 6);

/** @param all evidence of all tabs, collected after all faults were healed and all replicas were idle */
export function verifyRaftSafety(all: readonly TabEvidence[]): CheckResult[] {
  return [
    acknowledged(all),
    executedOnce(all),
    sameLog(all),
    appliedPrefix(all),
    storeOfLog(all),
    oneVote(all),
    keptVotes(all),
    keptEntries(all),
    oneLeader(all),
    everyAnswer(all),
    noComplaint(all),
  ];
}

/** The longest committed log. All others must be prefixes of it. */
function longest(all: readonly TabEvidence[]): readonly ProbedLogEntry[] {
  const [first] = [...all].sort((a, b) => b.commitIndex - a.commitIndex);
  return first?.log.slice(0, first.commitIndex) ?? [];
}

function acknowledged(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  let checked = 0;
  for (const { key, value, index } of all.flatMap(({ acks }) => acks)) {
    for (const { replica, log, commitIndex } of all) {
      checked++;
      const row = log[index - 1];
      if (index <= commitIndex && row?.key === key && row.value === value) continue;
      problems.push(`${short(replica)} does not hold ${key}=${value} at ${index}`);
    }
  }
  const title = 'every replica has every acknowledged write at its index';
  return { title, checked, problems };
}

/** A retried request may be in the log twice. It must be executed and answered at its first index. */
function executedOnce(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  const first = new Map<string, number>();
  const owner = new Map<string, string>();
  for (const [i, { client, seq, value }] of longest(all).entries()) {
    if (client === null) continue;
    const request = `${client} ${seq}`;
    if (!first.has(value)) first.set(value, i + 1);
    if ((owner.get(value) ?? request) !== request) problems.push(`${value} has two requests`);
    owner.set(value, request);
  }
  const acks = all.flatMap((evidence) => evidence.acks);
  for (const { value, index } of acks) {
    const place = first.get(value);
    if (place !== index) problems.push(`${value} answered at ${index}, is first at ${place}`);
  }
  const title = 'every write is executed once, where it was acknowledged';
  return { title, checked: acks.length, problems };
}

const asText = ({ term, client, seq, key, value }: ProbedLogEntry): string =>
  JSON.stringify([term, client, seq, key, value]);

function sameLog(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  const expected = longest(all).map(asText);
  let checked = 0;
  for (const { replica, log, commitIndex } of all) {
    for (let i = 0; i < commitIndex; i++) {
      checked++;
      const row = log[i];
      if (row && asText(row) === expected[i]) continue;
      problems.push(`${short(replica)} differs at ${i + 1}`);
    }
  }
  return { title: 'all logs agree up to what is committed', checked, problems };
}

/** The longest log must have everything that any replica ever applied or showed as committed. */
function appliedPrefix(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  const log = longest(all);
  let checked = 0;
  for (const { replica, applied, positions, contradictions } of all) {
    problems.push(...contradictions.map((text) => `${short(replica)}: ${text}`));
    for (const [index, value] of applied) {
      checked++;
      const row = log[index - 1];
      if (row && (row.client === null ? null : row.value) === value) continue;
      problems.push(`${short(replica)} applied ${value} at ${index}, not ${row?.value}`);
    }
    for (const [index, term] of positions) {
      checked++;
      if (log[index - 1]?.term === term) continue;
      problems.push(`${short(replica)} had committed ${index} of term ${term}`);
    }
  }
  const title = "every replica's applied sequence is a prefix of the longest";
  return { title, checked, problems };
}

function storeOfLog(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  const executed = new Set<string>();
  const state = new Map<string, string>();
  for (const { client, seq, key, value } of longest(all)) {
    if (client === null || executed.has(`${client} ${seq}`)) continue;
    executed.add(`${client} ${seq}`);
    state.set(key, value);
  }
  let checked = 0;
  for (const { replica, store, storeTotal } of all) {
    if (storeTotal !== state.size) {
      problems.push(`${short(replica)} has ${storeTotal} keys, not ${state.size}`);
    }
    for (const [key, value] of store) {
      checked++;
      if (state.get(key) === value) continue;
      problems.push(`${short(replica)} has ${key}=${value}, not ${state.get(key)}`);
    }
  }
  return { title: "every replica's store is what the log says", checked, problems };
}

function oneVote(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  let checked = 0;
  for (const { replica, votesSent, votesOnDisk } of all) {
    const given = new Map<number, string>();
    for (const [term, candidate] of [...votesOnDisk, ...votesSent]) {
      checked++;
      const before = given.get(term) ?? candidate;
      if (before !== candidate) {
        const both = `${short(before)} and ${short(candidate)}`;
        problems.push(`${short(replica)} voted in term ${term} for ${both}`);
      }
      given.set(term, before);
    }
  }
  return { title: 'no replica votes twice in a term (sent, and on the disk)', checked, problems };
}

function keptVotes(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  let checked = 0;
  for (const { replica, votesSent, votesOnDisk } of all) {
    const nameOf = ([term, candidate]: Vote): string => `${term} for ${short(candidate)}`;
    const kept = new Set(votesOnDisk.map(nameOf));
    for (const vote of votesSent) {
      checked++;
      if (kept.has(nameOf(vote))) continue;
      problems.push(`${short(replica)} sent a vote in term ${nameOf(vote)} without keeping it`);
    }
  }
  return { title: 'every vote that left a worker is on its disk', checked, problems };
}

/** Checked whenever a disk is read, especially after each crash. */
function keptEntries(all: readonly TabEvidence[]): CheckResult {
  const problems = all.flatMap(({ replica, promises }) =>
    promises.broken.map((text) => `${short(replica)}: ${text}`),
  );
  const checked = all.reduce((sum, { promises }) => sum + promises.checked, 0);
  return { title: 'every entry that a follower acknowledged is on its disk', checked, problems };
}

function oneLeader(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  const leaders = new Map<number, string>();
  for (const { replica, led } of all) {
    for (const term of led) {
      const other = leaders.get(term);
      if (other) problems.push(`${short(other)} and ${short(replica)} led term ${term}`);
      leaders.set(term, replica);
    }
  }
  return { title: 'at most one leader in a term', checked: leaders.size, problems };
}

function everyAnswer(all: readonly TabEvidence[]): CheckResult {
  const problems: string[] = [];
  let checked = 0;
  for (const { replica, submitted, acks, refusals } of all) {
    checked += submitted;
    const open = submitted - acks.length - refusals.length;
    if (open > 0) problems.push(`${open} writes of ${short(replica)} were never answered`);
    problems.push(...refusals.map((error) => `a write of ${short(replica)} gave ${error}`));
  }
  return { title: 'every write is answered in the end', checked, problems };
}

function noComplaint(all: readonly TabEvidence[]): CheckResult {
  const problems = all.flatMap(({ replica, complaints }) =>
    complaints.map((text) => `${short(replica)}: ${text}`),
  );
  const title = 'no halt, no refusal, no broken assumption';
  return { title, checked: all.length, problems };
}
