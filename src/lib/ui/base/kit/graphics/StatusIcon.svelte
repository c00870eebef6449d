<script lang="ts">
  import Icon from './Icon.svelte';

  /** How far a stage or a lesson is, as a circle. The text beside it gives the status too. */
  interface Props {
    readonly status: keyof typeof icons | 'plain' | 'new' | 'begun';
  }
  const { status }: Props = $props();
  const icons = {
    ok: 'check',
    done: 'check',
    earlier: 'check',
    fail: 'close',
    given: 'book',
  } as const;
</script>

<span class={status}>
  {#if status in icons}<Icon name={icons[status as keyof typeof icons]} size={14} />{/if}
</span>

<style>
  span {
    display: grid;
    flex: none;
    place-items: center;
    width: 20px;
    height: 20px;
    color: var(--ink-soft);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 50%;
  }

  .begun {
    background: linear-gradient(90deg, var(--raised) 50%, var(--ink) 50%);
    border-color: var(--ink);
  }

  .ok,
  .done,
  .fail {
    color: var(--surface);
    background: var(--ok);
    border: 0;
  }

  .fail {
    background: var(--fail);
  }
</style>
