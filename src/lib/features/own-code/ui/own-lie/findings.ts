/** Describes the outcome of a lie's simulated trial in sentences for the user. */
import { protocolNamed } from '#protocols/registry.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import type { LieTrialCluster, LieOutcome } from './trial-types.ts';

export interface LieFinding {
  readonly tone: 'ok' | 'unknown' | 'fail';
  readonly title: string;
  readonly text: string;
  /** The time of the finding in the trace, if it belongs to one moment. */
  readonly at?: number;
}

/** Describes the outcome of a trial as a list of findings, the most serious first. */
export function lieFindings(outcome: LieOutcome, cluster: LieTrialCluster): LieFinding[] {
  const { protocol, names, liars } = cluster;
  const { problem, changed, seen, fork, violation, refused, leader } = outcome;
  const { instances, accountability } = protocolNamed(protocol);
  const findings: LieFinding[] = [];
  if (problem !== '') findings.push({ tone: 'unknown', title: 'The run is short', text: problem });
  if (changed === 0) {
    const who = leader && !liars.includes(leader) ? ` ${names[leader - 1]} leads in this run.` : '';
    const text = `Your lie saw ${pluralize(seen, 'message')}, and changed none.${who} Change what it returns, or open “Examples”.`;
    return [...findings, { tone: 'ok', title: 'Nobody has lied', text }];
  }
  if (fork) findings.push({ tone: 'fail', title: 'A fork', ...fork });
  else if (violation) findings.push({ tone: 'fail', title: 'A rule is broken', ...violation });
  findings.push(progressOf(outcome, instances ? 'value' : 'command'));
  findings.push(evidenceOf(outcome, accountability !== null));
  if (refused > 0) {
    const text = `Receivers dropped ${pluralize(refused, 'packet')} with a false signature.`;
    findings.push({ tone: 'ok', title: 'Refused', text });
  }
  return findings;
}

function progressOf({ decided, decidedHonestly }: LieOutcome, what: string): LieFinding {
  const text = `Honest replicas decided ${pluralize(decided, what)}. Without the lie: ${decidedHonestly}.`;
  if (decided === 0 && decidedHonestly > 0)
    return { tone: 'fail', title: 'The cluster stops', text };
  // Tolerate one missing decision, because the run may have ended just before it.
  if (decided < decidedHonestly - 1)
    return { tone: 'unknown', title: 'The cluster is slower', text };
  return { tone: 'ok', title: 'The cluster goes on', text };
}

function evidenceOf({ convictions }: LieOutcome, isSigned: boolean): LieFinding {
  const [first] = convictions;
  if (first) {
    const text = convictions.map((one) => one.text).join(' ');
    return { tone: 'fail', title: 'Convicted', text, at: first.at };
  }
  const text = isSigned
    ? 'The signatures in this run prove no lie.'
    : 'Nothing is signed, so nobody can prove a lie.';
  return { tone: 'ok', title: 'Nobody is convicted', text };
}
