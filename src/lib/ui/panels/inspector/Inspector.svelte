<script lang="ts">
  import type { Snippet } from 'svelte';
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { radioGroupStep } from '#ui/base/kit/shortcuts.ts';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { setStageCover } from '#ui/cluster/time/time-travel-context.ts';
  import { inspectorTabs, type InspectorState } from './inspector-state.svelte.ts';

  /** The inspector *Details*: its row of tabs, and the chosen one. The other tabs are not drawn. */
  interface Props {
    readonly inspector: InspectorState;
    /** The number of convicted replicas, on the tab *Lies*. */
    readonly convicted: number;
    /** The chosen tab. */
    readonly children: Snippet;
    readonly onClose: () => void;
  }
  const { inspector, convicted, children, onClose }: Props = $props();
  const id = $props.id();
  let tabList: HTMLElement;
  let tabPanel = $state<HTMLElement>();

  setStageCover(() => {
    if (matchMedia(media.phone).matches) onClose();
  });

  /** Moves the focus to the chosen tab, and shows the top of its panel. */
  export function focus() {
    tabPanel?.scrollTo(0, 0);
    tabList.querySelectorAll('button')[inspectorTabs.indexOf(inspector.tab)]?.focus();
  }

  function onTabKey(event: KeyboardEvent, index: number) {
    const count = inspectorTabs.length;
    const step = radioGroupStep(event);
    const next = step === null ? { Home: 0, End: count - 1 }[event.key] : index + step;
    if (next === undefined) return;
    // Stop the event here, because the time bar uses the same keys.
    event.stopPropagation();
    event.preventDefault();
    inspector.open(inspectorTabs[(next + count) % count]);
    focus();
  }

  function onkeydown(event: KeyboardEvent) {
    if (event.key !== 'Escape' || (event.target as Element).closest('dialog')) return;
    event.stopPropagation();
    onClose();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Esc closes it, wherever the focus is inside it) -->
<section class="inspector surface" aria-label="Details" {onkeydown}>
  <div class="top">
    <div role="tablist" aria-label="Details" bind:this={tabList}>
      {#each inspectorTabs as tab, index (tab)}
        <button
          id="{id}-{tab}"
          class="quiet"
          type="button"
          role="tab"
          aria-selected={tab === inspector.tab}
          aria-controls="{id}-panel"
          tabindex={tab === inspector.tab ? 0 : -1}
          onclick={() => inspector.open(tab)}
          onkeydown={(event) => onTabKey(event, index)}
        >
          <Text value={tab} />
          {#if tab === 'Lies' && convicted > 0}
            <b class="count number">
              <Text value={convicted} /><span class="unseen">convicted</span>
            </b>
          {/if}
        </button>
      {/each}
    </div>
    <button class="icon quiet" type="button" aria-label="Close the details" onclick={onClose}>
      <Icon name="close" />
    </button>
  </div>
  {#key inspector.tab}
    <div
      id="{id}-panel"
      bind:this={tabPanel}
      role="tabpanel"
      aria-labelledby="{id}-{inspector.tab}"
      tabindex="0"
    >
      <h2 class="unseen"><Text value={inspector.tab} /></h2>
      <ErrorBoundary>{@render children()}</ErrorBoundary>
    </div>
  {/key}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
    container-type: inline-size;
  }

  .top {
    display: flex;
    flex: none;
    align-items: center;
    padding-inline: var(--s1);
    border-bottom: 1px solid var(--line);
  }

  [role='tablist'] {
    display: flex;
    flex: 1;
    min-width: 0;
    overflow-x: auto;
    scrollbar-width: thin;
  }

  [role='tab'] {
    flex: 1 0 auto;
    gap: 3px;
    min-height: calc(var(--touch) + var(--s1));
    padding: 0 var(--s1);
    color: var(--ink-soft);
    border-width: 0 0 2px;
    border-radius: 0;
    outline-offset: -4px;
  }

  [role='tab'][aria-selected='true'] {
    color: var(--ink);
    border-color: var(--ink);
  }

  .count {
    background: var(--fail);
  }

  [role='tabpanel'] {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--s4);
    min-height: 0;
    padding: var(--s3) var(--s4);
    overflow: auto;
    overscroll-behavior: contain;
    outline-offset: -3px;
    scrollbar-width: thin;
  }

  @container (max-width: 450px) {
    [role='tab'] {
      padding: 0 2px;
      font-size: var(--t-xs);
    }

    .icon {
      min-width: 36px;
    }

    [role='tabpanel'] {
      gap: var(--s3);
      padding: var(--s2) var(--s3);
    }
  }

  @media (--phone) {
    section {
      border-width: 0;
      border-radius: 0;
    }
  }
</style>
