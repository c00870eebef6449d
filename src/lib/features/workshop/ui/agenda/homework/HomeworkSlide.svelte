<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import type { Homework } from './homework.svelte.ts';

  /** The layout for any homework item other than a lesson: a heading, the content, and navigation buttons. */
  interface Props {
    readonly homework: Homework;
    readonly title: string;
    /** A short note under the title, such as the item's author or its current step. */
    readonly remark: string;
    /** The label of the button that goes on. */
    readonly next: string;
    readonly onBack: () => void;
    readonly onNext: () => void;
    readonly children: Snippet;
    readonly caption: Snippet;
  }
  const { homework, title, remark, next, onBack, onNext, children, caption }: Props = $props();
  const { index, step } = $derived(homework.progress);
</script>

<SlideLayout isWall={false} {children} {caption}>
  {#snippet head()}
    <div>
      <h1 dir="auto"><Text value={title} /></h1>
      <p class="small soft">
        <Text value="Item {index + 1} of {homework.agenda.items.length} · {remark}" />
      </p>
    </div>
  {/snippet}
  {#snippet foot()}
    <button class="quiet" type="button" onclick={() => homework.change({ isOpen: false })}>
      Overview
    </button>
    <button class="back" type="button" disabled={index === 0 && step === 0} onclick={onBack}>
      Back
    </button>
    <button class={{ primary: next !== 'Skip' }} type="button" data-advances onclick={onNext}>
      <Text value={next} />
    </button>
  {/snippet}
</SlideLayout>

<style>
  div {
    min-width: 0;
  }

  .back {
    margin-inline: auto var(--s2);
  }
</style>
