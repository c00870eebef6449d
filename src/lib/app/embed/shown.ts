/** What an address of `embed.html` shows. The part after `#` is that of the main page. */
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { withLie, withMistake } from '#ui/screens/alone/broken.ts';
import { atWork, linked, scenarioNamed } from '#ui/screens/alone/scenarios.ts';
import type { Opening } from '#ui/screens/alone/world.svelte.ts';

export type EmbeddedContent =
  | { readonly kind: 'lesson'; readonly id: string }
  | { readonly kind: 'cluster'; readonly open: () => Promise<Opening> };

/** `null` for all addresses but those of a lesson, a scenario, a run and *Try alone*. */
export function embeddedAt(hash: string): EmbeddedContent | null {
  const [, route, first = '', second = '', third = ''] = hash.replace(/\?.*/s, '').split('/');
  const protocol = protocolNames.find((name) => name === first);
  if (route === 'lessons') return { kind: 'lesson', id: first };
  if (route === 'scenarios') return { kind: 'cluster', open: () => scenarioNamed(first, second) };
  if (route === 'run') return { kind: 'cluster', open: () => linked(first, second) };
  if (route === 'alone' && protocol)
    return { kind: 'cluster', open: () => aloneWith(protocol, second, third) };
  return null;
}

/** @throws if the protocol has no such lie or mistake */
async function aloneWith(protocol: ProtocolName, kind: string, name: string): Promise<Opening> {
  if (kind !== 'lie' && kind !== 'mistake') return atWork(protocol);
  const opening = await (kind === 'lie' ? withLie : withMistake)(protocol, name);
  if (!opening) throw new Error(`There is no such ${kind}.`);
  return opening;
}
