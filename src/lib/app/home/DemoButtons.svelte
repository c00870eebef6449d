<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import {
    demos,
    demoSizeText,
    hiddenTabsSleep,
    type DemoActions,
  } from '#ui/screens/entry/demos.ts';
  import DemoSketch from '#ui/screens/entry/DemoSketch.svelte';

  /** The demos on the first page: each is one button with its picture. */
  const { actions }: { readonly actions: DemoActions } = $props();
</script>

<section
  class="stack"
  aria-label="Run a real cluster"
  onpointerenter={actions.prefetch}
  onfocusin={actions.prefetch}
>
  <div>
    {#each demos as demo (demo.protocol)}
      <button type="button" onclick={() => actions.run(demo)}>
        <span class="sketch"><DemoSketch {demo} /></span>
        <Text value="Run {demo.title}" />
        <span class="size soft"><Text value={demoSizeText(demo)} /></span>
      </button>
    {/each}
  </div>
  <p class="small soft">
    <Text
      value={
        hiddenTabsSleep.current
          ? 'Hidden tabs sleep here, so the other replicas are bots in this tab.'
          : 'If the browser blocks a tab, a bot takes that seat.'
      }
    />
  </p>
</section>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: var(--s2);
  }

  button {
    flex-direction: column;
    gap: 0;
    padding: var(--s3) var(--s1) var(--s2);
    line-height: 1.3;
    border-radius: var(--radius-l);
  }

  .sketch {
    width: min(85%, 116px, 15dvh);
    margin-bottom: var(--s2);
  }

  .size {
    font-weight: var(--regular);
  }

  @media (--very-narrow) {
    button {
      font-size: var(--t-s);
    }
  }
</style>
