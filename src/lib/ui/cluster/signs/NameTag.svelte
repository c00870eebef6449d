<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** The name of a replica, on one line. The user's own replica gets a dark, rounded background. */
  interface Props {
    readonly text: string;
    readonly isMine?: boolean;
    /** Whether the replica has the dock in place of the user's own. Its name then looks like the dock's title. */
    readonly hasDock?: boolean;
  }
  const { text, isMine = false, hasDock = false }: Props = $props();
</script>

<bdi class={['name ellipsis', { mine: isMine, docked: hasDock }]}><Text value={text} /></bdi>

<style>
  .name {
    display: block;
    max-width: 100%;
    font-weight: var(--bold);
    line-height: 1.35;
  }

  .mine,
  .docked {
    padding-inline: 0.5em;
    color: var(--surface);
    background: var(--ink);
    border-radius: 1em;
  }

  .docked {
    background: var(--ok);
  }
</style>
