/** Maps an address of `embed.html` to its content. The part after `#` has the same format as on the main page. */
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { setupWithLie, setupWithBug } from '#ui/screens/alone/setups/faulty-setups.ts';
import {
  runningClusterSetup,
  setupFromLink,
  loadScenario,
} from '#ui/screens/alone/setups/scenarios.ts';
import type { SimulationSetup } from '#ui/screens/alone/simulated-cluster.svelte.ts';

export type EmbeddedContent =
  | { readonly kind: 'lesson'; readonly id: string; readonly step: string }
  | { readonly kind: 'cluster'; readonly open: () => Promise<SimulationSetup> };

/** Parses an embed's address. Returns `null` unless it names a lesson, a scenario, a run or *Try alone*. */
export function embeddedContentAt(hash: string): EmbeddedContent | null {
  const [, route, first = '', second = '', third = ''] = hash.replace(/\?.*/s, '').split('/');
  const protocol = protocolNames.find((name) => name === first);
  if (route === 'lessons') return { kind: 'lesson', id: first, step: second };
  if (route === 'scenarios') return { kind: 'cluster', open: () => loadScenario(first, second) };
  if (route === 'run') return { kind: 'cluster', open: () => setupFromLink(first, second) };
  if (route === 'alone' && protocol)
    return { kind: 'cluster', open: () => simulationSetupFor(protocol, second, third) };
  return null;
}

/** @throws if the protocol has no such lie or mistake */
async function simulationSetupFor(
  protocol: ProtocolName,
  kind: string,
  name: string,
): Promise<SimulationSetup> {
  if (kind !== 'lie' && kind !== 'mistake') return runningClusterSetup(protocol);
  const setup = await (kind === 'lie' ? setupWithLie : setupWithBug)(protocol, name);
  if (!setup) throw new Error(`There is no such ${kind}.`);
  return setup;
}
