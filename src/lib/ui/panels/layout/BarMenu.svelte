<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Menu from '#ui/base/kit/overlays/Menu.svelte';
  import MenuGroup from '#ui/base/kit/overlays/MenuGroup.svelte';
  import ThemeToggle from '#ui/base/kit/controls/ThemeToggle.svelte';
  import { isEmbedded } from '#ui/base/share/embed-context.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import SavePictureButton from '#ui/panels/picture/SavePictureButton.svelte';

  /** The menu of a `TopBar`. Its last group holds the items that affect only this screen. */
  interface Props {
    /** `Room` in a live room, else `Menu`. */
    readonly label: 'Room' | 'Menu';
    /** The number of items that wait for the user's decision, shown as a badge. */
    readonly waiting?: number;
    /** The `MenuGroup`s that come before the last group. */
    readonly children?: Snippet;
    /** More buttons for the last group. */
    readonly screenItems?: Snippet;
    /** Opens the legend. Omit it on screens that draw no cluster. */
    readonly onLegend?: () => void;
    /** Opens *Save the picture*. Omit it if the screen draws no cluster, or has the button in its bar. */
    readonly onPicture?: (() => void) | undefined;
    /** The guide to this screen, as in `GuideLink`. These screens have no footer that would lead there. */
    readonly guide: string;
    readonly onLeave: () => void;
  }
  const {
    label,
    waiting = 0,
    children,
    screenItems,
    onLegend,
    onPicture,
    guide,
    onLeave,
  }: Props = $props();
</script>

<Menu {label} icon="menu" {waiting}>
  {@render children?.()}
  <MenuGroup title="This screen">
    {#if onPicture}<SavePictureButton onclick={onPicture} />{/if}
    {@render screenItems?.()}
    {#if onLegend}
      <button type="button" aria-haspopup="dialog" aria-keyshortcuts="?" onclick={onLegend}>
        <Icon name="help" />Legend
      </button>
    {/if}
    <GuideLink to={guide} />
    <ThemeToggle isTool />
    {#if !isEmbedded()}
      <button type="button" onclick={onLeave}>
        <Icon name="out" /><Text value={label === 'Room' ? 'Leave the room' : 'Leave'} />
      </button>
    {/if}
  </MenuGroup>
</Menu>
