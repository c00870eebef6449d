<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { LessonCompletion } from './completion.ts';

  /** Shows a lesson as new (empty circle), begun (half full) or done (check mark). Callers must also say it in text. */
  const { completion }: { completion: LessonCompletion } = $props();
</script>

<span class={completion}>
  {#if completion === 'done'}<Icon name="check" size={14} />{/if}
</span>

<style>
  span {
    display: grid;
    flex: none;
    place-items: center;
    width: 20px;
    height: 20px;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 50%;
  }

  .begun {
    background: linear-gradient(90deg, var(--raised) 50%, var(--ink) 50%);
    border-color: var(--ink);
  }

  .done {
    color: var(--surface);
    background: var(--ok);
    border-color: var(--ok);
  }
</style>
