import { getAllContexts, mount, unmount, type ComponentProps } from 'svelte';
import Explanation from './Explanation.svelte';

/**
 * Returns a function that opens an explanation over the page. The explanation stays open when the line that it explains
 * changes or goes away. Call this while a component starts, because the explanation gets that component's context.
 */
export function createExplain(): (
  what: Omit<ComponentProps<typeof Explanation>, 'onClose'>,
) => void {
  const context = getAllContexts();
  return (what) => {
    const onClose = (): void => void unmount(sheet);
    const sheet = mount(Explanation, {
      target: document.body,
      context,
      props: { ...what, onClose },
    });
  };
}
