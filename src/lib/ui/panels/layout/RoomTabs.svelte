<script lang="ts" module>
  export type PanelTabId = 'mine' | 'write' | 'log' | 'state' | 'events' | 'run';
</script>

<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';

  /** On a phone: chooses the panel below the ring. */
  interface Props {
    readonly chosen: PanelTabId;
    readonly without: readonly PanelTabId[];
    readonly onChoose: (tab: PanelTabId) => void;
  }
  const { chosen, without, onChoose }: Props = $props();
  const room = getRoomProtocol();
  const { screen } = $derived(room);
  const all: readonly { id: PanelTabId; label: string }[] = $derived([
    { id: 'mine', label: 'Mine' },
    { id: 'write', label: screen.instances ? 'Input' : 'Write' },
    { id: 'log', label: screen.terms.logs },
    { id: 'state', label: 'State' },
    { id: 'events', label: 'Events' },
    { id: 'run', label: 'Run' },
  ]);
  const left = $derived(screen.instances ? [...without, 'state'] : without);
  const tabs = $derived(all.filter((tab) => !left.includes(tab.id)));
</script>

<nav aria-label="Panels">
  {#each tabs as tab (tab.id)}
    <button
      class="quiet"
      type="button"
      aria-current={tab.id === chosen ? 'true' : undefined}
      onclick={() => onChoose(tab.id)}
    >
      <Text value={tab.label} />
    </button>
  {/each}
</nav>

<style>
  nav {
    display: none;
  }

  @media (--phone) {
    nav {
      position: fixed;
      inset: auto 0 0;
      z-index: 5;
      display: flex;
      padding: var(--s1);
      padding-right: calc(var(--s1) + env(safe-area-inset-right));
      padding-bottom: calc(var(--s1) + env(safe-area-inset-bottom));
      padding-left: calc(var(--s1) + env(safe-area-inset-left));
      background: var(--surface);
      border-top: 1px solid var(--line-strong);
    }

    button {
      flex: 1;
      min-width: 0;
      min-height: 44px;
      padding: 0;
      font-size: var(--t-s);
      /* For the longer words of a translation. */
      line-height: 1.1;
      white-space: normal;
      overflow-wrap: anywhere;
      hyphens: auto;
      border-radius: var(--radius);
    }

    button[aria-current] {
      color: var(--surface);
      background: var(--ink);
    }
  }

  @media (--phone-sideways) {
    nav {
      inset: 0 0 0 auto;
      flex-direction: column;
      width: calc(64px + env(safe-area-inset-right));
      padding: var(--s1) calc(var(--s1) + env(safe-area-inset-right)) var(--s1) var(--s1);
      border-width: 0 0 0 1px;
    }

    button {
      min-height: 0;
    }
  }
</style>
