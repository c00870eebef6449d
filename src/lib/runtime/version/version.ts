/** The version of this tab, and the one that its site serves now. */

/** Set by the build (`vite.config.ts`). */
declare const __VERSION__: string | undefined;

/** The release and a digest of the sources, such as `0.4.0+5f0c2a91d7e4`. Empty in code that was not built. */
export const buildVersion = typeof __VERSION__ === 'string' ? __VERSION__ : '';

/** The version in package.json, such as `0.2.0`. CHANGELOG.md says what it contains. */
export const releaseVersion = buildVersion.replace(/\+.*/, '');

/**
 * How the version that the site serves compares with this tab's. Versions are not ordered, so a rollback counts as an
 * upgrade like any other.
 */
export type SiteVersion = 'same' | 'other' | 'unreachable';

const answerMs = 5_000;

/** Compares this tab's version with the one that its site serves now. Never rejects. */
export async function siteVersion(): Promise<SiteVersion> {
  // The dev server has no `version.json`, and reloads its tabs itself.
  if (import.meta.env.DEV) return 'same';
  try {
    const signal = AbortSignal.timeout(answerMs);
    const answer = await fetch('_app/version.json', { cache: 'no-cache', signal });
    const served = (await answer.json()) as { readonly version: unknown };
    // A tunnel may refuse in JSON.
    if (!answer.ok || typeof served.version !== 'string') return 'unreachable';
    return served.version === buildVersion ? 'same' : 'other';
  } catch {
    return 'unreachable';
  }
}
