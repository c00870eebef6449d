/** Texts that compare the two forms of a certificate: a list of signatures, and an aggregate signature. */
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';

export interface CertificateFormRow {
  readonly form: string;
  readonly signatures: string;
  /** The size in bytes, formatted for display: `1,348`. */
  readonly bytes: string;
  readonly chosen: boolean;
}

const ed25519SignatureBytes = 64;
/** The size of a BLS signature, which is a compressed point of the group G1. */
const blsSignatureBytes = 48;

/** The heading that names the form in use: `Certificates: lists of 3 signatures`. */
export function certificatesTitle(quorum: number, isAggregate: boolean): string {
  return isAggregate
    ? `Certificates: aggregates of ${quorum} shares`
    : `Certificates: lists of ${quorum} signatures`;
}

/** Both forms of a certificate by `quorum` of `n` voters. A size counts the signatures, and one bit for each voter. */
export function certificateFormRows(
  n: number,
  quorum: number,
  isAggregate: boolean,
): readonly CertificateFormRow[] {
  const bitmapBytes = Math.ceil(n / 8);
  return [
    {
      form: 'List',
      signatures: `${quorum} by Ed25519`,
      bytes: countText(quorum * ed25519SignatureBytes + bitmapBytes),
      chosen: !isAggregate,
    },
    {
      form: 'Aggregate',
      signatures: `1 by BLS, of ${quorum} shares`,
      bytes: countText(blsSignatureBytes + bitmapBytes),
      chosen: isAggregate,
    },
  ];
}

/** Explains what forensics can prove with a list, an aggregate, and an anonymous threshold signature. */
export function certificateEvidenceTexts(n: number): readonly string[] {
  const liars = faultsTolerated(n) + 1;
  return [
    'Both forms name the signers: a list by their signatures, an aggregate by its bitmap. An aggregate can convict each of its signers (E2, E9, E10, E11), because all have proved that they hold their secret keys. But its votes cannot be separated: evidence against one signer contains all of them, and takes longer to check.',
    `An anonymous threshold signature would be as small, but would only say that a quorum signed. From two that contradict each other, forensics would know that at least ${liars} lied, but could name nobody. Only proposals (E1, E12, E13) and contradictory timeouts (E11) could still convict.`,
  ];
}

function countText(count: number): string {
  return count.toLocaleString('en');
}
