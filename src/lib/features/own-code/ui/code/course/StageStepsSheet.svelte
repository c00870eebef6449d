<script lang="ts">
  import type { StageNumber } from '#features/own-code/judge/run-schema.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { codeSkeletonOf } from './skeleton.ts';
  import { stageTexts } from './stage-texts.ts';
  import { missingSkeletonSteps, skeletonSteps, insertStepComments } from './skeleton-steps.ts';

  /** A dialog that lists a stage's steps. It can insert them as comments, or replace the file with a skeleton. */
  interface Props {
    readonly stage: StageNumber;
    readonly source: string;
    readonly onEdit: (text: string) => void;
    readonly onReplace: (text: string) => void;
    readonly onClose: () => void;
  }
  const { stage, source, onEdit, onReplace, onClose }: Props = $props();
  const hasAll = $derived(missingSkeletonSteps(source, stage).length === 0);

  function add() {
    onEdit(insertStepComments(source, stage));
    onClose();
  }

  function replace() {
    onReplace(codeSkeletonOf(stage));
    onClose();
  }
</script>

<Sheet title="Stage {stage}: {stageTexts[stage].title}" wide {onClose}>
  <ol class="stack">
    {#each skeletonSteps(stage) as { number, place, text } (number)}
      <li>
        <strong class="number"><Text value={number} /></strong>
        <p>
          {#if place}<code class="soft" translate="no">{place}:</code>{/if}
          <Text value={text} />
        </p>
      </li>
    {/each}
  </ol>
  <div class="ways">
    <div class="stack tight">
      <button class="primary" type="button" disabled={hasAll} onclick={add}>
        Add these steps to my file
      </button>
      <p class="small soft">
        <Text
          value={
            hasAll
              ? 'Your file has these steps already.'
              : 'They become comments in your functions, in place of earlier steps. Your code stays as it is.'
          }
        />
      </p>
    </div>
    <div class="stack tight">
      <ConfirmButton
        label="Start from the skeleton"
        confirm="Replace my file"
        onConfirm={replace}
      />
      <p class="small soft">
        <Text
          value="{stage === 1
            ? 'A new file with these steps replaces yours.'
            : 'A new file replaces yours. It has these steps, and solves the earlier stages. Those then count as given, not passed.'}
          Your text stays under “Earlier texts”."
        />
      </p>
    </div>
  </div>
</Sheet>

<style>
  li {
    display: grid;
    grid-template-columns: 2.2em minmax(0, 1fr);
  }

  .ways {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
    gap: var(--s4);
    align-items: start;
  }
</style>
