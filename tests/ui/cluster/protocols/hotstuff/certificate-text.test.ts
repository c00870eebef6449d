/** What a screen says about the two forms of a certificate. */
import { expect, test } from 'vitest';
import {
  certificatesTitle,
  certificateEvidenceTexts,
  certificateFormRows,
} from '#ui/cluster/protocols/hotstuff/certificate-text.ts';
import { certificateCosts } from '../../../../bench/core/certificate-costs.ts';
import { isFullSize } from '../../../../setup/suite-size.ts';

test('both forms are shown, and the one in use is marked', () => {
  expect(certificateFormRows(4, 3, true)).toEqual([
    { form: 'List', signatures: '3 by Ed25519', bytes: '193', chosen: false },
    { form: 'Aggregate', signatures: '1 by BLS, of 3 shares', bytes: '49', chosen: true },
  ]);
  expect(certificateFormRows(4, 3, false).map(({ chosen }) => chosen)).toEqual([true, false]);
  expect(certificatesTitle(3, true)).toBe('Certificates: aggregates of 3 shares');
  expect(certificatesTitle(3, false)).toBe('Certificates: lists of 3 signatures');
});

test('a list grows with the quorum, and an aggregate only by its bitmap', () => {
  expect(certificateFormRows(31, 21, false).map(({ bytes }) => bytes)).toEqual(['1,348', '52']);
});

test('[V2] the text says how many liars anonymous signatures would hide', () => {
  expect(certificateEvidenceTexts(7)[1]).toContain('at least 3 lied, but could name nobody');
});

// Real aggregate signatures take seconds.
if (isFullSize) {
  test.each([4, 10])('the sizes shown for %i voters are those of real signatures', async (n) => {
    const { quorum, list, aggregate } = await certificateCosts(n, { times: 1, subtle: null });
    const shown = certificateFormRows(n, quorum, false).map(({ bytes }) => Number(bytes));
    expect(shown).toEqual([list.bytes, aggregate.bytes]);
  });
}
