<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { getPeopleOpener } from './context.ts';

  /** Opens the sheet *People*. Only facilitators see it. */
  interface Props {
    /** Without its word on a phone, for a bar that is full. */
    readonly tight?: boolean;
  }
  const { tight = false }: Props = $props();
  const opener = getPeopleOpener();
  const open = $derived(opener());
</script>

{#if open}
  <button
    class="quiet"
    class:tight
    type="button"
    aria-label="People"
    aria-haspopup="dialog"
    aria-keyshortcuts="p"
    title="Rename, remove, hide a value, blank the wall (p)"
    onclick={open}
  >
    <Icon name="groups" /><span>People</span>
  </button>
{/if}

<style>
  button {
    flex: none;
    padding-inline: var(--s2);
  }

  @media (max-width: 760px), (max-height: 500px) and (orientation: landscape) {
    .tight {
      min-width: var(--touch);
      padding: 0;
    }

    .tight span {
      display: none;
    }
  }
</style>
