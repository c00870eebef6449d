/**
 * The query of the address that a workshop's file opens for *Watch this moment*. That page asks its opener for the run,
 * and `Cross-Origin-Opener-Policy` would take the opener away. A server never sees the route behind `#`, so it leaves
 * the header off for this query. In return, the page shows no other route under it (src/routes/+layout.ts).
 */
export const momentQuery = '?moment';
