<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { RunFrame } from './frames.ts';
  import { describeRunStep } from './step-text.ts';

  /** The list of steps. Only the current one is a stop for the Tab key; the arrow keys move on from there. */
  interface Props {
    readonly frames: readonly RunFrame[];
    readonly current: number;
    readonly onShow: (number: number) => void;
  }
  const { frames, current, onShow }: Props = $props();
  let height = $state(0);

  /** Scrolls only the list: `scrollIntoView` would move the page of a phone too. */
  function follow(list: HTMLElement) {
    const item = list.children[Math.min(current, frames.length - 1)];
    if (!(item instanceof HTMLElement)) return;
    list.scrollTop = item.offsetTop - (height - item.offsetHeight) / 2;
    if (list.contains(document.activeElement))
      item.querySelector('button')?.focus({ preventScroll: true });
  }
</script>

<ol aria-label="Steps of the run" bind:clientHeight={height} {@attach follow}>
  {#each frames as frame (frame.number)}
    {const { number, failure } = $derived(frame)}
    {const { cause, effect } = $derived(describeRunStep(frame))}
    <li>
      <button
        class={['quiet', { fails: failure }]}
        type="button"
        aria-current={number === current ? 'step' : undefined}
        tabindex={number === current ? 0 : -1}
        onclick={() => onShow(number)}
      >
        <span class="number soft"><Text value={number} /></span>
        <span>
          <Text value={cause} />
          <span class="effect"><Text value={effect} /></span>
          {#if failure}<span class="unseen">This step breaks a rule.</span>{/if}
        </span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    position: relative;
    min-height: 0;
    overflow: auto;
  }

  button {
    display: grid;
    grid-template-columns: 1.5em minmax(0, 1fr);
    gap: var(--s1);
    align-content: center;
    align-items: baseline;
    width: 100%;
    padding: 3px var(--s2);
    font-size: var(--t-s);
    font-weight: var(--regular);
    line-height: 1.25;
    text-align: left;
    border: 0;
    border-left: 3px solid transparent;
    border-radius: 0;
    outline-offset: -3px;
  }

  .effect {
    font-weight: var(--semibold);
  }

  button[aria-current] {
    background: var(--unknown-wash);
    border-color: var(--unknown);
  }

  .fails {
    color: var(--fail);
  }

  .fails[aria-current] {
    background: var(--fail-wash);
    border-color: var(--fail);
  }

  @media (pointer: fine) {
    button {
      min-height: 26px;
    }
  }
</style>
