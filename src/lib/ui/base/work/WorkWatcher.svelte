<script lang="ts">
  import { on } from 'svelte/events';
  import { unsavedWork } from '#runtime/platform/site-data.ts';
  import { onStorageEvent, refreshWork, refusedWork } from './stored-work.ts';
  import UnsavedWorkNote from './UnsavedWorkNote.svelte';

  /** Runs on every page: follows the work of other tabs, and shows above the page what the browser has refused. */
  let height = $state(0);
  $effect(() => document.documentElement.style.setProperty('--note-height', `${height}px`));

  /** A page gets no events while it is in the browser's cache. The person may also have made room meanwhile. */
  function onReturn() {
    unsavedWork.retry();
    refreshWork();
  }

  const asksBeforeClosing = (): boolean => refusedWork().some((work) => work.asksBeforeClosing);

  function onBeforeUnload(event: BeforeUnloadEvent) {
    unsavedWork.retry();
    if (asksBeforeClosing()) event.preventDefault();
  }
  $effect(() => (asksBeforeClosing() ? on(window, 'beforeunload', onBeforeUnload) : undefined));
</script>

<svelte:window onstorage={onStorageEvent} onfocus={onReturn} onpageshow={onReturn} />

<div bind:offsetHeight={height}><UnsavedWorkNote /></div>

<style>
  div {
    position: sticky;
    top: 0;
    z-index: 20;
  }

  /* An open sheet makes the page inert, so it shows the note itself. */
  :global(body):has(:global(dialog[open])) div {
    visibility: hidden;
  }
</style>
