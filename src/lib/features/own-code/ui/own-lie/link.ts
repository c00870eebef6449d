/** The addresses of the page: `#/code/lie/` and a protocol, a challenge, or the payload of a whole lie. */
import * as v from 'valibot';
import { lieCharactersMax } from '#protocols/shared/checking/behaviour.ts';
import { familyOf, protocolNames } from '#protocols/registry.ts';
import { parseJson } from '#runtime/budget/json.ts';
import { linkLetters, linkText } from '#runtime/budget/packed.ts';
import { challenges, type Challenge } from './challenges.ts';
import { lieCluster } from './clusters.ts';
import type { LieCluster } from './outcome.ts';

const linkSchema = v.strictObject({
  /** A protocol's name, or a challenge's id. */
  subject: v.string(),
  liars: v.pipe(v.array(v.number()), v.maxLength(64)),
  source: v.pipe(v.string(), v.maxLength(lieCharactersMax)),
});

export type SharedLie = v.InferOutput<typeof linkSchema>;

/** What the page opens with. */
export interface LieOpening {
  readonly subject: string;
  readonly cluster: LieCluster;
  readonly challenge: Challenge | null;
  /** A stranger's text; `null`: the browser's own. */
  readonly source: string | null;
}

export const firstSubject = 'pbft';

export const lieAddress = (subject: string): string => `#/code/lie/${subject}`;

/** `null` if the lie is too long. */
export function lieLink(lie: SharedLie): string | null {
  const letters = v.is(linkSchema, lie) ? linkLetters(JSON.stringify(lie)) : null;
  return letters && lieAddress(letters);
}

/** @param rest the address after `#/code/lie/` @returns `null` if it is damaged or too large */
export function lieOpening(rest: string): LieOpening | null {
  const plain = openingOf(rest || firstSubject, []);
  if (plain) return plain;
  try {
    const { subject, liars, source } = v.parse(linkSchema, parseJson(linkText(rest)));
    const opening = openingOf(subject, liars);
    return opening && { ...opening, source };
  } catch {
    return null;
  }
}

/** Without fitting `wanted` liars, the first replica lies. */
function openingOf(subject: string, wanted: readonly number[]): LieOpening | null {
  const challenge = challenges.find(({ id }) => id === subject);
  if (challenge) return { subject, cluster: challenge.cluster, challenge, source: null };
  const protocol = protocolNames.find((name) => name === subject);
  if (!protocol) return null;
  const all = Array.from({ length: familyOf(protocol).alone }, (_, i) => i + 1);
  const liars = all.filter((id) => wanted.includes(id));
  const doFit = liars.length > 0 && liars.length < all.length;
  return {
    subject,
    cluster: lieCluster(protocol, doFit ? liars : [1]),
    challenge: null,
    source: null,
  };
}
