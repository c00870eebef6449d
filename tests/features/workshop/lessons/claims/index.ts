/** Finds the claims of a result's sentence, and looks for each in its picture. A new kind of claim needs a row in one of these files. */
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import { bankClaims } from './banks.ts';
import { ballotClaims } from './ballots.ts';
import { coinClaims } from './coins.ts';
import { recoveryClaims } from './recovery.ts';
import { logClaims } from './logs.ts';
import { majorityClaims } from './majorities.ts';
import { messageClaims } from './messages.ts';
import { orderClaims } from './orders.ts';
import { outageClaims } from './outages.ts';
import { operationClaims } from './operations.ts';
import { printerClaims } from './printer.ts';
import { seatClaims } from './seats.ts';
import { storeClaims } from './stores.ts';
import { voteClaims } from './votes.ts';

const claims = [
  ...seatClaims,
  ...logClaims,
  ...majorityClaims,
  ...messageClaims,
  ...orderClaims,
  ...outageClaims,
  ...storeClaims,
  ...bankClaims,
  ...voteClaims,
  ...operationClaims,
  ...printerClaims,
  ...ballotClaims,
  ...coinClaims,
  ...recoveryClaims,
];

const escaped = (text: string): string => text.replace(/[^\w ]/g, '\\$&');

/** @param names of all players */
export function claimsIn(sentence: string, scene: ClusterScene, names: readonly string[]) {
  const name = `(?:${names.map(escaped).join('|')})`;
  const nameList = `(?<who>(?:${name}, )*(?:${name} and )?${name})`;
  return claims.flatMap(([pattern, holds]) =>
    [...sentence.matchAll(new RegExp(pattern.source.replace('WHO', nameList), 'gi'))].map(
      (match) => {
        const list = match.groups?.['who'];
        const named = list?.split(/, | and /) ?? [];
        const who = scene.seats.filter((seat) => named.includes(seat.name));
        const words = match
          .slice(1)
          .filter((word) => word !== list)
          .map((word = '') => word.toLowerCase());
        return {
          words: match[0],
          isShown: who.length === named.length && holds({ scene, who, words }),
        };
      },
    ),
  );
}
