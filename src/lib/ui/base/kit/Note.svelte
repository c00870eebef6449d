<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import Icon from './graphics/Icon.svelte';
  import type { IconName } from './graphics/icons.ts';

  /** A short notice below a cluster's status sentence, with at most one button. */
  interface Props {
    readonly text: string;
    /** The note's accessible name, for screen readers. */
    readonly label: string;
    readonly icon: IconName;
    readonly tone: 'ok' | 'unknown' | 'fail';
    readonly action?: { readonly label: string; readonly onPress: () => void };
  }
  const { text, label, icon, tone, action }: Props = $props();
</script>

<div class="row small wash-{tone}" role={tone === 'fail' ? 'alert' : 'status'} aria-label={label}>
  <Icon name={icon} size={16} />
  <p><Text value={text} /></p>
  {#if action}
    <button class="quiet" type="button" onclick={action.onPress}>
      <Text value={action.label} />
    </button>
  {/if}
</div>

<style>
  div {
    padding-left: var(--s2);
    line-height: 1.25;
    border-radius: var(--radius);
  }

  p {
    flex: 1;
    padding: var(--s1) var(--s2) var(--s1) 0;
    color: var(--ink);
  }

  button {
    flex: none;
    align-self: stretch;
    min-height: 30px;
    padding: 0 var(--s2);
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }

  @media (--phone) {
    div {
      font-size: var(--t-xs);
    }
  }
</style>
