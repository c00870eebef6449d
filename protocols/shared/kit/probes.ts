/**
 * Tells a lost answer from one that is still arriving, as TCP's tail loss probe does (K24). A replica that waits for an
 * answer sends its peer a short PROBE, and the peer returns it. A link keeps the order of its messages, unless it has
 * a fault. So if the PROBE returns first, no answer is on its way. A Byzantine replica can only end its own turn with it.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { type Responder, mayAnswer, retryPeriodOf } from './answers.ts';

export const probeSchema = v.strictObject({
  type: v.literal('PROBE'),
  /**
   * The id of the sender's pending request; `first` or `later` after a retransmission (`../slots/resending.ts`); a period
   * while a grown timer runs (`grown-timers.ts`).
   */
  tag: v.union([
    integerSchema,
    v.picklist(['first', 'later']),
    v.strictObject({ period: integerSchema }),
  ]),
  isReply: v.boolean(),
});

export type Probe = Readonly<v.InferOutput<typeof probeSchema>>;

export const probeTimer = 'probe';

export interface ProbeState {
  /** The number of the last request. */
  requestId: number;
  /** The peer that was sent the pending request; `null` if no answer is awaited. */
  awaitedPeer: ReplicaId | null;
}

/** Starts the probe timer. Call it after each request to `peer`. */
export function startProbing(replica: Responder, probing: ProbeState, peer: ReplicaId): void {
  probing.requestId++;
  probing.awaitedPeer = peer;
  armProbeTimer(replica);
}

const probesPerPeriod = 3;

function armProbeTimer({ context: { timing }, effects }: Responder): void {
  const ticks = Math.ceil(retryPeriodOf(timing) / probesPerPeriod) + 2 * timing.flightTicks;
  effects.push({ type: 'setTimer', timer: probeTimer, ticksMin: ticks, ticksMax: ticks });
}

export function stopProbing({ effects }: Responder, probing: ProbeState): void {
  if (probing.awaitedPeer === null) return;
  probing.awaitedPeer = null;
  effects.push({ type: 'cancelTimer', timer: probeTimer });
}

/** Sends a PROBE, again and again until the answer comes or the turn ends. Our addition (K24). */
export function onProbeTimeout(
  replica: Responder<Probe>,
  { requestId, awaitedPeer }: ProbeState,
): void {
  if (awaitedPeer === null) return;
  const message: Probe = { type: 'PROBE', tag: requestId, isReply: false };
  replica.effects.push({ type: 'send', to: [awaitedPeer], message });
  armProbeTimer(replica);
}

/** The rate limit on PROBEs: an honest replica probes for its own requests, for each STATUS, and for a grown timer (K11). */
const probesAnsweredMax = probesPerPeriod + limits.statusesAnsweredMax + 1;

/** Echoes the PROBE of another replica. For an echo of its own, returns whether the pending request was lost. */
export function handleProbe(
  replica: Responder<Probe>,
  probing: ProbeState,
  from: ReplicaId,
  probe: Probe,
): boolean {
  if (probe.isReply) return from === probing.awaitedPeer && probe.tag === probing.requestId;
  if (mayAnswer(replica, from, 'probe', probesAnsweredMax)) {
    replica.effects.push({ type: 'send', to: [from], message: { ...probe, isReply: true } });
  }
  return false;
}
