<script lang="ts">
  import { browserStorage } from '#runtime/platform/site-data.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Icon from '../graphics/Icon.svelte';

  /** Switches between light and dark, whatever the system prefers. The browser remembers the choice. */
  interface Props {
    /** Draws the button in the style of a toolbar, with a visible label. */
    readonly isTool?: boolean;
  }
  const { isTool = false }: Props = $props();
  const storeKey = 'synod.theme';
  const root = document.documentElement;

  const first = browserStorage.get(storeKey);
  if (first === 'light' || first === 'dark') root.dataset['theme'] = first;

  function toggle() {
    const dark = getComputedStyle(root).colorScheme === 'dark';
    const prefersDark = matchMedia('(prefers-color-scheme: dark)').matches;
    const isDark = root.dataset['theme'] === undefined ? prefersDark : dark;
    const next = isDark ? 'light' : 'dark';
    root.dataset['theme'] = next;
    browserStorage.set(storeKey, next);
  }
</script>

<button
  class={isTool ? 'tool' : 'icon quiet'}
  type="button"
  aria-label="Light or dark"
  title="Light or dark"
  onclick={toggle}
>
  <Icon name="theme" />{#if isTool}<Text value="Light or dark" />{/if}
</button>
