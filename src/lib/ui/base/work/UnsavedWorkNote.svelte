<script lang="ts" module>
  /** The labels of the work whose note the person has closed. */
  let closed = $state.raw<readonly string[]>([]);
</script>

<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { refusedWork } from './stored-work.ts';

  /** Says which work the browser does not store, and offers its files. */
  const refused = $derived(refusedWork());
  const labels = $derived([...new Set(refused.map(({ label }) => label))]);
  const files = $derived(refused.filter(({ saveFile }) => saveFile));
  const advice = $derived([...new Set(refused.flatMap((work) => work.advice ?? []))].join(' '));
  const list = $derived(new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(labels));

  // After the storage has recovered, the next refusal shows again.
  $effect(() => {
    if (labels.length === 0) closed = [];
  });
</script>

{#if labels.some((label) => !closed.includes(label))}
  <aside class="row small wash-fail" aria-label="Storage">
    <div class="row wrap spread">
      <p role="alert">
        <strong><Text value="This browser does not save {list}." /></strong>
        <Text value="Its storage is full or switched off. {advice}" />
      </p>
      {#each files as { label, saveFile }, i (i)}
        <button class="compact" type="button" onclick={saveFile}>
          <Icon name="disk" />
          <Text value={files.length === 1 ? 'Save a file' : `Save ${label}`} />
        </button>
      {/each}
    </div>
    <button
      class="icon quiet"
      type="button"
      aria-label="Close this note"
      onclick={() => (closed = labels)}
    >
      <Icon name="close" />
    </button>
  </aside>
{/if}

<style>
  aside {
    padding: var(--s1) var(--s1) var(--s1) var(--s4);
    color: var(--ink);
  }

  div {
    flex: 1;
  }

  p {
    flex: 1 1 12em;
  }

  .icon {
    flex: none;
  }

  @media print {
    aside {
      display: none;
    }
  }
</style>
