<script lang="ts">
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import type { BotsView } from './bot-seats.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Adds and removes bots, which fill seats that nobody takes. */
  interface Props {
    readonly view: BotsView;
    readonly onAdd: (more: number) => void;
    readonly onRemove: (bot: MemberId) => void;
  }
  const { view, onAdd, onRemove }: Props = $props();
  const last = $derived(view.bots.at(-1));
</script>

<fieldset class="stack">
  <legend>Bots</legend>
  <p class="small soft">
    Bots are replicas in this tab for seats that nobody takes. Each has its own key and disk. You
    can see their screens too.
  </p>
  <div class="row wrap">
    <button
      type="button"
      aria-label="One bot fewer"
      disabled={last === undefined}
      onclick={() => last && onRemove(last.id)}
    >
      −
    </button>
    <span class="number" role="status"><Text value={pluralize(view.bots.length, 'bot')} /></span>
    <button
      type="button"
      aria-label="One bot more"
      disabled={view.fullBecause !== null}
      onclick={() => onAdd(1)}
    >
      +
    </button>
    <button
      class="fill"
      type="button"
      disabled={view.missing === 0 || view.fullBecause !== null}
      onclick={() => onAdd(view.missing)}
    >
      <Text value="Fill up to {view.enough} seats" />
    </button>
  </div>
  {#if view.fullBecause !== null}<p class="small soft"><Text value={view.fullBecause} /></p>{/if}
</fieldset>

<style>
  .row span {
    min-width: 3.6em;
    text-align: center;
    font-weight: var(--semibold);
  }

  .row button {
    min-width: var(--touch);
    padding-inline: var(--s3);
  }

  .fill {
    flex: 1 0 auto;
  }
</style>
