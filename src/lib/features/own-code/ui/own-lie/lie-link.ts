/** Builds and parses the lie editor's URLs: `#/code/lie/` followed by a protocol, a challenge, or an encoded lie. */
import * as v from 'valibot';
import { lieCharactersMax } from '#protocols/shared/checking/behaviour.ts';
import { familyOf, protocolNames } from '#protocols/registry.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { encodeLinkPayload, decodeLinkPayload } from '#runtime/budget/link-payload.ts';
import { lieChallenges, type LieChallenge } from './challenges.ts';
import { defaultLieTrialCluster } from './trial-cluster.ts';
import type { LieTrialCluster } from './trial-types.ts';

const linkSchema = v.strictObject({
  /** A protocol's name, or a challenge's id. */
  subject: v.string(),
  liars: v.pipe(v.array(v.number()), v.maxLength(64)),
  source: v.pipe(v.string(), v.maxLength(lieCharactersMax)),
});

export type LieLinkPayload = v.InferOutput<typeof linkSchema>;

/** The initial settings of the page, parsed from its URL. */
export interface LiePageParams {
  readonly subject: string;
  readonly cluster: LieTrialCluster;
  readonly challenge: LieChallenge | null;
  /** The untrusted text from a link, or `null` to use the draft that this browser has stored. */
  readonly source: string | null;
}

export const defaultLieSubject = 'pbft';

/** The name under which the browser stores the text for a protocol or a challenge. */
export function lieDraftName(subject: string): string {
  const challenge = lieChallenges.find(({ id }) => id === subject);
  return challenge?.draftName ?? `lie-${subject}`;
}

export const lieAddress = (subject: string): string => `#/code/lie/${subject}`;

/** Returns an address that contains the whole lie, or `null` if the lie is too long. */
export function lieLink(lie: LieLinkPayload): string | null {
  const payload = v.is(linkSchema, lie) ? encodeLinkPayload(JSON.stringify(lie)) : null;
  return payload && lieAddress(payload);
}

/** @param rest the address after `#/code/lie/` @returns `null` if it is damaged or too large */
export function parseLieAddress(rest: string): LiePageParams | null {
  const plain = paramsOf(rest || defaultLieSubject, []);
  if (plain) return { ...plain, source: null };
  try {
    const { subject, liars, source } = v.parse(
      linkSchema,
      parseBoundedJson(decodeLinkPayload(rest)),
    );
    const params = paramsOf(subject, liars);
    return params && { ...params, source };
  } catch {
    return null;
  }
}

/** The cluster for a challenge or a protocol. For a protocol, if `wanted` names no replica or all, only S1 lies. */
function paramsOf(
  subject: string,
  wanted: readonly number[],
): Omit<LiePageParams, 'source'> | null {
  const challenge = lieChallenges.find(({ id }) => id === subject);
  if (challenge) return { subject, cluster: challenge.cluster, challenge };
  const protocol = protocolNames.find((name) => name === subject);
  if (!protocol) return null;
  const all = Array.from({ length: familyOf(protocol).demoSeats }, (_, i) => i + 1);
  const liars = all.filter((id) => wanted.includes(id));
  const doFit = liars.length > 0 && liars.length < all.length;
  return {
    subject,
    cluster: defaultLieTrialCluster(protocol, doFit ? liars : [1]),
    challenge: null,
  };
}
