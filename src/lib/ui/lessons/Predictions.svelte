<script lang="ts">
  import type { Poll } from '#lib/lessons/messages.ts';

  /** What people had predicted. Wrong answers are normal: they get no colour. */
  const { poll, chosen, isAlone }: { poll: Poll; chosen: number | null; isAlone: boolean } =
    $props();
</script>

<div>
  <p class="soft">{poll.text}</p>
  <ul aria-label="Predictions">
    {#each poll.answers as { text, count, before }, i (i)}
      {#if poll.answers.length <= 3 || count > 0 || i === poll.right}
        <li class:right={i === poll.right}>
          {#if !isAlone}<span class="count number">
              {before === null ? '' : `${before} → `}{count} ×
            </span>{/if}
          <span>
            {text}
            {#if i === poll.right}<span class="tag tone-ok">✓ right</span>{/if}
            {#if i === chosen}<span class="tag">your answer</span>{/if}
          </span>
        </li>
      {/if}
    {/each}
  </ul>
</div>

<style>
  div {
    font-size: 0.88em;
  }

  li {
    display: flex;
    align-items: baseline;
    gap: 0.5em;
    padding-block: 0.12em;
  }

  .count {
    flex: none;
  }

  .right {
    font-weight: var(--bold);
  }

  .soft {
    font-weight: var(--regular);
  }

  .tag {
    padding: 0 0.5em;
    font-size: 0.85em;
    white-space: nowrap;
    border: 1px solid;
    border-radius: 1em;
  }

  @media (--not-phone) {
    div {
      flex: 0 0 36%;
    }
  }
</style>
