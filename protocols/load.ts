/** Loads one protocol with its core. It does not import the registry, so a replica's worker has no other protocol. */
import { more } from '#more-protocols';
import type { AnyProtocol } from './registry.ts';

/**
 * Loads the built-in protocol with this outline. Rejects if its files do not load, or if `protocol.ts` in its folder
 * exports no protocol of that name.
 */
export async function loadProtocol({
  name,
  folder,
}: Pick<AnyProtocol, 'name' | 'folder'>): Promise<AnyProtocol> {
  // The bundler makes one chunk of each file that fits this pattern.
  const exported: object = name in more ? more : await import(`./${folder}/protocol.ts`);
  const protocol = Object.values(exported).find((one: AnyProtocol) => one.name === name);
  if (!protocol) throw new Error(`${folder}/protocol.ts does not export the protocol ${name}.`);
  return protocol;
}
