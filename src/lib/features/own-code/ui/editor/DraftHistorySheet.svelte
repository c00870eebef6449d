<script lang="ts">
  import { formatLastSeen } from '#ui/base/kit/text/amounts.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { CodeDraft } from './draft.svelte.ts';
  import type { DraftHistoryEntry } from './draft-storage.ts';

  /** Lists the earlier texts of a draft, which the user can restore or delete. */
  interface Props {
    readonly draft: CodeDraft;
    readonly onClose: () => void;
  }
  const { draft, onClose }: Props = $props();
  const openedAt = Date.now();

  function restore(text: DraftHistoryEntry) {
    draft.restore(text);
    onClose();
  }
</script>

<Sheet title="Earlier texts" {onClose} wide>
  <p class="soft">
    When another text takes the place of yours, yours is kept here. That also holds if you bring one
    of these back.
  </p>
  <ul class="stack loose">
    {#each draft.earlier as text, index (text.source)}
      <li class="stack">
        <div class="row wrap">
          <strong>
            <Text
              value={`Lines: ${text.source.split('\n').length}. Replaced ${formatLastSeen(text.until, openedAt)}.`}
            />
          </strong>
          <button type="button" onclick={() => restore(text)}>Bring it back</button>
          <ConfirmButton
            label="Delete"
            confirm="Delete it?"
            onConfirm={() => draft.discard(text)}
          />
        </div>
        <ScrollRegion label="Earlier text {index + 1}" framed style="max-height: 10rem">
          <pre class="mono" translate="no">{text.source}</pre>
        </ScrollRegion>
      </li>
    {:else}
      <li>No text has been replaced yet.</li>
    {/each}
  </ul>
</Sheet>

<style>
  ul,
  li {
    grid-template-columns: minmax(0, 1fr);
  }

  strong {
    flex: auto;
    font-weight: var(--semibold);
  }

  pre {
    margin: var(--s2);
    font-size: var(--t-xs);
  }
</style>
