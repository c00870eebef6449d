<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import type { RecordedStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
  import SpaceTimeDiagram from '#ui/cluster/diagram/SpaceTimeDiagram.svelte';
  import { stepsShownAt } from '#ui/cluster/model/events/space-time-chart.ts';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';

  /** The space–time diagram up to the shown moment. It can fill the screen. */
  interface Props {
    readonly moment: ShownMoment;
    readonly findStep: RecordedStepFinder;
  }
  const { moment, findStep }: Props = $props();
  const timeTravel = getTimeTravel();
  const steps = $derived(moment.steps && stepsShownAt(moment.steps, timeTravel().shownAt));
  let isFull = $state(false);
  const onClose = () => (isFull = false);
</script>

{#if steps && steps.chart.points.length > 0}
  <button class="compact" type="button" aria-haspopup="dialog" onclick={() => (isFull = true)}>
    <Icon name="open" size={16} />Fill the screen
  </button>
  {#if isFull}
    <Sheet title="Steps and messages" {onClose} full>
      <SpaceTimeDiagram {steps} view={moment} {findStep} {onClose} />
    </Sheet>
  {:else}
    <SpaceTimeDiagram {steps} view={moment} {findStep} />
  {/if}
{:else if moment.steps?.end}
  <p class="soft">The diagram no longer reaches back so far.</p>
{:else}
  <p class="soft">This screen knows no step yet.</p>
{/if}

<style>
  button {
    flex: none;
    align-self: end;
  }
</style>
