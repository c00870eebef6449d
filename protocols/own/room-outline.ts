/** The outline of `own` in a room, whose summaries also report the replica's violations. Every page loads it. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import {
  voterIndicesSchema,
  type ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import type { OwnMessage } from './messages.ts';
import { ownOutline, type OwnNote } from './outline.ts';
import type { OwnState } from './state.ts';

/** A safety violation, as `audit.ts` finds it. It names no culprit, so a false report can accuse only its sender. */
const breachSchema = v.strictObject({
  rule: v.picklist([
    'two votes',
    'outdated candidate',
    'old term',
    'no votes',
    'mismatch',
    'not stored',
    'no majority',
    'earlier term',
    'unconfirmed',
  ]),
  /** The term of the message or commit that broke the rule. */
  term: integerSchema,
  /** The index of the entry; 0 if the rule is about none. */
  index: integerSchema,
  /** The roster indices of the candidates that the replica voted for, if the breach is about votes. */
  candidates: voterIndicesSchema,
});
export type RuleBreach = v.InferOutput<typeof breachSchema>;

/** What a file must do for progress, the most important first. `liveness.ts` explains them. */
export const livenessDuties = [
  'waits',
  'heartbeats',
  'stores',
  'describes',
  'sends',
  'repairs',
  'commits',
  'tells',
  'answers',
  'confirms',
  'applies',
  'leads',
  'votes',
  'varies',
  'stands',
  'standsAgain',
] as const;
export type Duty = (typeof livenessDuties)[number];

const findingsSchema = v.strictObject({
  /** The first safety violation of this incarnation. */
  breach: v.nullable(breachSchema),
  /** The most important liveness duty that is overdue now. */
  missedDuty: v.nullable(v.picklist(livenessDuties)),
});
type AuditFindings = v.InferOutput<typeof findingsSchema>;

export interface AuditedState extends OwnState, AuditFindings {}

/** The safety and liveness findings in a summary, which must be of the protocol `own`. */
export const findingsIn = (summary: ReplicaSummary | null): AuditFindings =>
  (summary?.detail as AuditFindings | undefined) ?? { breach: null, missedDuty: null };

export const ownRoomOutline: ProtocolOutline<OwnMessage, AuditedState, OwnNote> = {
  ...ownOutline,
  // A file names its own timers, and the audit compares their lengths.
  timeouts: 'all',
  detail: findingsSchema,
  summarize(state) {
    const { breach, missedDuty } = state;
    const summary = ownOutline.summarize(state);
    return breach || missedDuty ? { ...summary, detail: { breach, missedDuty } } : summary;
  },
};
