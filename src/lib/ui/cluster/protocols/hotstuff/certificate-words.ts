/** What a screen says about the two forms of a certificate. */
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { CertificateCost, CertificateCosts } from '#runtime/host/crypto/certificate-costs.ts';

export interface FormRow {
  readonly form: string;
  readonly signatures: string;
  /** `193`. */
  readonly bytes: string;
  /** `0.39 ms`. */
  readonly check: string;
  readonly chosen: boolean;
}

/** `Certificates: lists of 3 signatures`. */
export function certificatesTitle(quorum: number, isAggregate: boolean): string {
  return isAggregate
    ? `Certificates: aggregates of ${quorum} shares`
    : `Certificates: lists of ${quorum} signatures`;
}

/** Both forms, with their measurements. */
export function formRows(costs: CertificateCosts, isAggregate: boolean): readonly FormRow[] {
  const { quorum, list, aggregate } = costs;
  return [
    rowOf('List', `${quorum} by Ed25519`, list, !isAggregate),
    rowOf('Aggregate', `1 by BLS, of ${quorum} shares`, aggregate, isAggregate),
  ];
}

function rowOf(
  form: string,
  signatures: string,
  { bytes, checkMs }: CertificateCost,
  chosen: boolean,
): FormRow {
  return { form, signatures, bytes: countText(bytes), check: `${msText(checkMs)} ms`, chosen };
}

/** What the bytes contain, and how many they are as JSON. */
export function bytesText({ list, aggregate }: CertificateCosts): string {
  return (
    'Medians, just measured on this device. The bytes are the signatures and a bitmap of the signers; ' +
    `as JSON, before compression, the votes take ${countText(list.jsonBytes)} and ${countText(aggregate.jsonBytes)}.`
  );
}

/** What forensics can prove with either form, and with an anonymous one. */
export function evidenceTexts(n: number): readonly string[] {
  const liars = faultsTolerated(n) + 1;
  return [
    'Both forms name the signers: a list by their signatures, an aggregate by its bitmap. An aggregate can convict each of its signers (E2, E9, E10, E11), because all have proved that they hold their secret keys. But its votes cannot be separated: evidence against one signer contains all of them, and takes longer to check.',
    `An anonymous threshold signature would be as small, but would only say that a quorum signed. From two that contradict each other, forensics would know that at least ${liars} lied, but could name nobody. Only proposals (E1, E12, E13) and contradictory timeouts (E11) could still convict.`,
  ];
}

function countText(count: number): string {
  return count.toLocaleString('en');
}

/** At least two significant digits below 10 ms. */
function msText(ms: number): string {
  if (ms < 1) return ms.toFixed(2);
  return ms < 10 ? ms.toFixed(1) : String(Math.round(ms));
}
