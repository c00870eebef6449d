import { getAllContexts, mount, unmount, type ComponentProps } from 'svelte';
import ExplanationSheet from './ExplanationSheet.svelte';

/**
 * Returns a function that opens an explanation over the page. The explanation stays open when the line that it explains
 * changes or goes away. Call this while a component starts, because the explanation gets that component's context.
 */
export function createExplanationOpener(): (
  what: Omit<ComponentProps<typeof ExplanationSheet>, 'onClose'>,
) => void {
  const context = getAllContexts();
  return (what) => {
    const onClose = (): void => void unmount(sheet);
    const sheet = mount(ExplanationSheet, {
      target: document.body,
      context,
      props: { ...what, onClose },
    });
  };
}
