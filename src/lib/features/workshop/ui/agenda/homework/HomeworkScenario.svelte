<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ScenarioPlayer } from '#features/workshop/ui/lessons/scenario/scenario-player.svelte.ts';
  import ScenarioBoard from '#features/workshop/ui/lessons/scenario/ScenarioBoard.svelte';
  import type { Homework } from './homework.svelte.ts';
  import HomeworkSlide from './HomeworkSlide.svelte';

  /** Plays a scenario as homework. A scenario with tasks needs all controls, so it opens in a tab of its own. */
  interface Props {
    readonly homework: Homework;
    readonly player: ScenarioPlayer;
    readonly href: string;
    readonly next: string;
  }
  const { homework, player, href, next }: Props = $props();
  const { title, tasks } = $derived(player.cluster.scenario);
  const last = $derived(tasks ? 0 : player.stops.length - 1);
  const step = $derived(Math.min(homework.progress.step, last));
  const isUnsolved = $derived(tasks && !homework.isItemDone);

  function onNext() {
    if (step < last) return homework.goToStep(step + 1);
    if (!tasks) homework.finishItem();
    homework.go(1);
  }
</script>

<HomeworkSlide
  {homework}
  {title}
  remark="step {step + 1} of {last + 1}"
  next={step < last ? 'Next step' : isUnsolved ? 'Skip' : next}
  onBack={() => (step > 0 ? homework.goToStep(step - 1) : homework.go(-1))}
  {onNext}
>
  <ScenarioBoard {player} stop={step} large={false} />
  {#snippet caption()}
    <p role="status">
      {#if isUnsolved}
        <Text value="You play this scenario by hand. Open it, do its tasks, and come back." />
      {:else if tasks}
        <Text value="You have done all its tasks." />
      {:else}
        <Explained text={player.stops[step]?.text ?? ''} />
      {/if}
    </p>
    <a class="small" {href} target="_blank">Open it with all controls, in a new tab</a>
  {/snippet}
</HomeworkSlide>

<style>
  p {
    min-height: 3.9em;
    font-weight: var(--semibold);
    line-height: 1.3;
  }
</style>
