/** A link between two tabs in words: its path, its state and its faults. */
import type { LinkPath, LinkStatus } from '#runtime/mesh/transport.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import { formatLatency } from '#ui/base/kit/text/durations.ts';

/** A phrase for each kind of path, to follow the word `connected` or `linked`. */
export const linkPathLabels: Readonly<Record<LinkPath, string>> = {
  memory: 'in this tab',
  direct: 'directly',
  stun: 'directly (found by STUN)',
  turn: 'through a TURN server',
  carried: 'through its tab’s link',
  relayed: 'through the server, because no direct link works',
};

/** Whether a path is indirect, so that it is worth a mention even in little space. */
export const isIndirectPath = (path: LinkStatus['path']): boolean =>
  path === 'turn' || path === 'relayed';

/** The state of a link, as a phrase after a name. */
export function describeLink(link: LinkStatus | null): string {
  if (link === null) return 'in this tab';
  const why = link.why === '' ? '' : `: ${link.why}`;
  const trip = link.roundTripMs === null ? '' : `, round trip ${formatLatency(link.roundTripMs)}`;
  switch (link.state) {
    case 'up':
      return `connected${link.path === null ? '' : ` ${linkPathLabels[link.path]}`}${trip}`;
    case 'connecting':
      return `connecting${why}`;
    case 'suspect':
      if (link.deviceAnswers) return 'silent, but its device answers: slow, not dead';
      return `silent${why === '' ? ': a sleeping phone or a dead network' : why}`;
    case 'down':
      return `not connected${why}`;
  }
}

export const linkTones: Readonly<Record<LinkStatus['state'], 'ok' | 'unknown' | 'fail'>> = {
  up: 'ok',
  connecting: 'unknown',
  suspect: 'unknown',
  down: 'fail',
};

const percent = (perMille: number) => `${Math.round(perMille / 10)} %`;

/** Describes a link's faults: `sends nothing, 200 ms late, loses 5 %`. Empty if it has none. */
export function describeLinkFault(fault: LinkFault): string {
  const parts: string[] = [];
  if (fault.cut === 'both') parts.push('cut both ways');
  if (fault.cut === 'out') parts.push('sends nothing');
  if (fault.cut === 'in') parts.push('hears nothing');
  if (fault.delayMs > 0 || fault.jitterMs > 0) {
    parts.push(`${fault.delayMs}${fault.jitterMs > 0 ? ` ± ${fault.jitterMs}` : ''} ms late`);
  }
  if (fault.loss > 0) parts.push(`loses ${percent(fault.loss)}`);
  if (fault.duplicate > 0) parts.push(`doubles ${percent(fault.duplicate)}`);
  if (fault.reorder > 0) parts.push(`reorders ${percent(fault.reorder)}`);
  return parts.join(', ');
}
