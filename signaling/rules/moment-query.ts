/**
 * The URL query for *Watch this moment* in a saved workshop. That page gets its run from `window.opener`, so servers
 * must omit `Cross-Origin-Opener-Policy` for it. It is a query because servers never see the route after `#`. The page
 * shows no other route under this query (src/routes/+layout.ts).
 */
export const momentQuery = '?moment';
