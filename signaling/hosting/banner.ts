/** The banner that the server prints in the terminal at its start. */
import { renderUnicodeCompact } from 'uqr';
import { addressWarning, describeInterface, type LanAddress } from '../rules/lan-address.ts';

/** Builds the startup banner from this machine's URL (`local`) and the LAN addresses, best first (`lan`). */
export function bannerOf(local: string, lan: readonly LanAddress[]): string {
  return [
    '',
    `  Synod is open on this machine:  ${local}`,
    ...networkLines(lan),
    '',
    '  Ctrl+C stops it. Direct links between devices work without it.',
    '  Links through this server, halls and newcomers need it.',
  ].join('\n');
}

function networkLines([best, ...others]: readonly LanAddress[]): string[] {
  if (!best) return ['  No network address found: phones cannot come in.'];
  const warning = addressWarning(best);
  return [
    `  and on this network:            ${best.url} (${describeInterface(best)})`,
    ...(warning === '' ? [] : [`  ${warning}`]),
    ...others.map(
      (one) => `  The lobby also offers:          ${one.url} (${describeInterface(one)})`,
    ),
    '',
    renderUnicodeCompact(best.url, { border: 2 }),
  ];
}
