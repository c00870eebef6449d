<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { LessonView } from '../view.ts';

  /** Back and forward, for one person alone. */
  interface Props {
    readonly view: LessonView;
    /** The label of what follows the verdict. */
    readonly after: string;
    readonly onBack: () => void;
    readonly onNext: () => void;
  }
  const { view, after, onBack, onNext }: Props = $props();
  const label = $derived.by(() => {
    const { phase, step, steps } = view;
    if (phase === 'verdict') return after;
    if (view.isUnexpected) return 'Try again';
    if (phase === 'result') return step + 1 < steps.length ? 'Next step' : 'See the verdict';
    return 'Skip';
  });
  const isDue = $derived(view.phase === 'result' || view.phase === 'verdict');
</script>

<div>
  <button type="button" onclick={onBack}><Text value={view.record ? 'Again' : 'Back'} /></button>
  <!-- The second click of a double click would skip what the first has begun. -->
  <button type="button" class:primary={isDue} onclick={({ detail }) => detail < 2 && onNext()}>
    <Text value={label} />
  </button>
</div>

<style>
  div {
    display: flex;
    gap: var(--s2);
    margin-left: auto;
  }
</style>
