<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import type { RecordedStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
  import SpaceTimeDiagram from '#ui/cluster/diagram/SpaceTimeDiagram.svelte';
  import type { SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';

  /** The space–time diagram. It can fill the screen. */
  interface Props {
    /** `null` if nothing has run yet. */
    readonly steps: SpaceTimeView | null;
    readonly picture: StagePicture;
    readonly findStep: RecordedStepFinder;
  }
  const { steps, picture, findStep }: Props = $props();
  let isFull = $state(false);
  const onClose = () => (isFull = false);
</script>

{#if steps}
  <button class="compact" type="button" aria-haspopup="dialog" onclick={() => (isFull = true)}>
    <Icon name="open" size={16} />Fill the screen
  </button>
  {#if isFull}
    <Sheet title="Steps and messages" {onClose} full>
      <SpaceTimeDiagram {steps} view={picture} {findStep} {onClose} />
    </Sheet>
  {:else}
    <SpaceTimeDiagram {steps} view={picture} {findStep} />
  {/if}
{:else}
  <p class="soft">No replica has taken a step yet.</p>
{/if}

<style>
  button {
    flex: none;
    align-self: end;
  }
</style>
