import { mount, unmount, type ComponentProps } from 'svelte';
import Explanation from './Explanation.svelte';

/** Opens an explanation over the page. It stays open when the line that it explains changes or goes away. */
export function explain(what: Omit<ComponentProps<typeof Explanation>, 'onClose'>): void {
  const onClose = (): void => void unmount(sheet);
  const sheet = mount(Explanation, { target: document.body, props: { ...what, onClose } });
}
