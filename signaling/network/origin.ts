/** Which pages may use this server: those that it serves itself, and those that its operator names. */
export interface OriginRule {
  /** Whether to admit a page of `origin` that reached us under the name `host`. Both are headers. */
  readonly admits: (origin: string | undefined, host: string | undefined) => boolean;
}

/** Browsers send the true origin of a page. A client without one is no page, so nobody can be lured into running it. */
function isOwn(origin: string | undefined, host: string | undefined): boolean {
  if (origin === undefined) return true;
  try {
    return host !== undefined && new URL(origin).host === host.toLowerCase();
  } catch {
    // `null`: a file, a sandbox.
    return false;
  }
}

/**
 * `https://synod.example,http://10.0.0.5:8080`: pages of these origins besides our own. `*`: all.
 *
 * @returns the rule, or a sentence about what is wrong
 */
export function parseOriginRule(text: string | undefined): OriginRule | string {
  const named = (text ?? '')
    .split(',')
    .map((entry) => entry.trim().replace(/\/$/, ''))
    .filter(Boolean);
  if (named.includes('*')) return { admits: () => true };
  for (const entry of named) {
    if (!URL.canParse(entry) || new URL(entry).origin !== entry.toLowerCase()) {
      return `ORIGINS has "${entry}", which is no origin such as https://synod.example.`;
    }
  }
  const allowed = new Set(named.map((entry) => entry.toLowerCase()));
  return {
    admits: (origin, host) => isOwn(origin, host) || allowed.has((origin ?? '').toLowerCase()),
  };
}
