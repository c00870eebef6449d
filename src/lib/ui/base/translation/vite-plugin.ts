/** Makes Svelte's runtime change the page through operations.ts. Svelte has no public hook for this. */
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

const svelteModule = /\/svelte\/src\/internal\/client\/dom\/operations\.js(\?|$)/;

/** Svelte's functions that touch nodes which are on the page already, and ours in their place. */
const replacements = {
  append_child: 'appendChild',
  clear_text_content: 'removeChildren',
  get_next_sibling: 'nextSiblingOf',
  get_parent_node: 'parentNodeOf',
  insert_before: 'insertBefore',
  remove_node: 'removeNode',
  set_node_value: 'setText',
};

/** Inside that module, Svelte keeps its own functions: there they only walk through new templates. */
function rerouted(code: string): string {
  const ours = JSON.stringify(fileURLToPath(new URL('operations.ts', import.meta.url)));
  return Object.entries(replacements).reduce((text, [name, replacement]) => {
    const declaration = `export function ${name}(`;
    if (!text.includes(declaration)) {
      throw new Error(`Svelte no longer has ${name}. See src/lib/ui/base/translation/README.md.`);
    }
    const unexported = text.replace(declaration, `function ${name}(`);
    return `${unexported}\nexport { ${replacement} as ${name} } from ${ours};`;
  }, code);
}

export function translationPlugin(): Plugin {
  let isRerouted = false;
  return {
    name: 'synod-translation',
    applyToEnvironment: ({ name }) => name === 'client',
    transform: {
      filter: { id: svelteModule },
      handler(code) {
        isRerouted = true;
        return { code: rerouted(code), map: null };
      },
    },
    generateBundle() {
      if (!isRerouted)
        this.error('Svelte has moved its operations. See src/lib/ui/base/translation/README.md.');
    },
  };
}
