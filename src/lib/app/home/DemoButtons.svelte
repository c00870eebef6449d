<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { demos, demoSizeText, type DemoActions } from '#ui/screens/entry/demos.ts';

  /** The first page's main button, which runs the first demo. The other demos stand small below it. */
  const { actions }: { readonly actions: DemoActions } = $props();
</script>

<section
  aria-label="Run a real cluster"
  onpointerenter={actions.prefetch}
  onfocusin={actions.prefetch}
>
  {#each demos as demo, i (demo.protocol)}
    <button
      class={i === 0 ? 'primary' : 'quiet small soft'}
      type="button"
      onclick={() => actions.run(demo)}
    >
      {#if i === 0}<Icon name="play" />{/if}
      <Text value="Run {demo.title} {demoSizeText(demo)}" />
    </button>
  {/each}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s1) 0;
    max-width: 26rem;
  }

  .primary {
    grid-column: 1 / -1;
    min-height: 56px;
    font-size: 1.25rem;
    border-radius: var(--radius-l);
  }

  .quiet {
    padding-inline: var(--s1);
    font-weight: var(--regular);
    text-decoration: underline;
    text-decoration-color: var(--line-strong);
    text-underline-offset: 0.2em;
  }

  @media (--narrow) {
    section {
      max-width: none;
    }
  }
</style>
