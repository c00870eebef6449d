<script lang="ts" module>
  export type SheetKind = 'invite' | 'legend' | 'vitals' | 'measured' | 'answers' | 'steps';
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import Icon from '#ui/base/kit/Icon.svelte';
  import type { IconName } from '#ui/base/kit/icons.ts';
  import Menu from '#ui/base/kit/Menu.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import ThemeToggle from '#ui/base/kit/ThemeToggle.svelte';
  import { isEmbedded } from '#ui/base/share/embed-context.ts';
  import OpenInSynod from '#ui/base/share/OpenInSynod.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The tools at the end of the bar, each with its word. A bar that is not wide keeps most of them in a menu. */
  interface Props {
    readonly onSheet: (kind: SheetKind) => void;
    readonly onLeave: () => void;
    /** A sheet that this screen does not have. */
    readonly without?: SheetKind;
    /** More tools, before the usual ones. */
    readonly first?: Snippet;
    /** Tools that stay in the bar at every width. */
    readonly children?: Snippet;
  }
  const { onSheet, onLeave, without, first, children }: Props = $props();
  const wide = new MediaQuery(media.wide);

  interface Tool {
    readonly kind: SheetKind;
    readonly icon: IconName;
    readonly label: string;
    /** If the word does not say enough. It begins with the word. */
    readonly name?: string;
    readonly key?: string;
  }
  const tools: readonly Tool[] = [
    { kind: 'steps', icon: 'steps', label: 'Steps', name: 'Steps and messages', key: 'w' },
    { kind: 'measured', icon: 'gauge', label: 'Measured', key: 'm' },
    { kind: 'vitals', icon: 'pulse', label: 'Health' },
    { kind: 'legend', icon: 'help', label: 'Legend', key: '?' },
  ];
</script>

{#snippet usual()}
  {@render first?.()}
  {#each tools.filter(({ kind }) => kind !== without) as { kind, icon, label, name, key } (kind)}
    <button
      class="tool"
      type="button"
      aria-label={name}
      title={key && `${name ?? label} (${key})`}
      aria-keyshortcuts={key}
      onclick={() => onSheet(kind)}
    >
      <Icon name={icon} /><Text value={label} />
    </button>
  {/each}
  <ThemeToggle isTool />
{/snippet}

{#snippet leave()}
  {#if !isEmbedded()}
    <button class="tool" type="button" aria-label="Leave the room" onclick={onLeave}>
      <Icon name="out" />Leave
    </button>
  {/if}
{/snippet}

<nav aria-label="Tools">
  {#if wide.current}{@render usual()}{/if}
  {@render children?.()}
  {#if isEmbedded()}<OpenInSynod />{/if}
  {#if wide.current}
    {@render leave()}
  {:else}
    <Menu label="Menu" icon="menu">{@render usual()}{@render leave()}</Menu>
  {/if}
</nav>

<style>
  nav {
    display: flex;
    flex: none;
    align-items: center;
    margin-left: auto;
  }
</style>
