<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Menu from '#ui/base/kit/overlays/Menu.svelte';
  import MenuGroup from '#ui/base/kit/overlays/MenuGroup.svelte';
  import ThemeToggle from '#ui/base/kit/controls/ThemeToggle.svelte';
  import { isEmbedded } from '#ui/base/share/embed-context.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The one menu of a `TopBar`. It ends with what concerns only this screen. */
  interface Props {
    /** `Room` in a live room, else `Menu`. */
    readonly label: 'Room' | 'Menu';
    /** How many things in it wait for a decision. */
    readonly waiting?: number;
    /** `MenuGroup`s. */
    readonly children?: Snippet;
    /** More buttons for the last group. */
    readonly screenItems?: Snippet;
    /** Absent where no cluster is drawn. */
    readonly onLegend?: () => void;
    readonly onLeave: () => void;
  }
  const { label, waiting = 0, children, screenItems, onLegend, onLeave }: Props = $props();
</script>

<Menu {label} icon="menu" {waiting}>
  {@render children?.()}
  <MenuGroup title="This screen">
    {@render screenItems?.()}
    {#if onLegend}
      <button type="button" aria-haspopup="dialog" aria-keyshortcuts="?" onclick={onLegend}>
        <Icon name="help" />Legend
      </button>
    {/if}
    <ThemeToggle isTool />
    {#if !isEmbedded()}
      <button type="button" onclick={onLeave}>
        <Icon name="out" /><Text value={label === 'Room' ? 'Leave the room' : 'Leave'} />
      </button>
    {/if}
  </MenuGroup>
</Menu>
