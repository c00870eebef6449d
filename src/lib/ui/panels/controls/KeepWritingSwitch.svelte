<script lang="ts">
  import type { WritingBlocker } from '#runtime/room/writing/room-writer.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The switch that makes the cluster's clients send commands automatically. */
  interface Props {
    readonly isOn: boolean;
    /** The reason why automatic writing is unavailable, if any. The switch then shows it and is disabled. */
    readonly blocker?: WritingBlocker | null;
    readonly onChange: (isOn: boolean) => void;
  }
  const { isOn, blocker = null, onChange }: Props = $props();

  const reasons = {
    lesson: 'not in a lesson',
    activity: 'not in an activity',
    groups: 'not with groups',
  } as const;
</script>

<button
  class="quiet"
  type="button"
  role="switch"
  aria-checked={isOn}
  aria-disabled={blocker !== null}
  onclick={() => blocker === null && onChange(!isOn)}
>
  <i aria-hidden="true"></i>
  <span>
    <Text value="Keep writing" />
    {#if blocker}
      <small class="soft"><Text value={reasons[blocker]} /></small>
    {/if}
  </span>
</button>

<style>
  button {
    padding-inline: var(--s2);
    white-space: nowrap;
  }

  span {
    line-height: 1.1;
    text-align: left;
  }

  /* Give the "disabled because" text zero width, so that the field beside the switch keeps its size. */
  small {
    display: block;
    width: 0;
    font-size: var(--t-xs);
    font-weight: var(--regular);
  }

  i {
    flex: none;
    width: 34px;
    height: 20px;
    padding: 2px;
    border: 1.5px solid currentColor;
    border-radius: 10px;
  }

  i::after {
    display: block;
    height: 100%;
    aspect-ratio: 1;
    background: currentColor;
    border-radius: 50%;
    content: '';
  }

  [aria-checked='true'] i {
    background: currentColor;
  }

  [aria-checked='true'] i::after {
    margin-left: auto;
    background: var(--surface);
  }
</style>
